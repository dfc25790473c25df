// The daily tasks with alarms, events, charts and services.
import assert from "node:assert/strict";
import { billing } from "./guest.mjs";
import { mailServer } from "./mail.mjs";

/** The alarm about the BMC that the lab has cut off. */
async function bmcAlarm(manager) {
  const { id } = await manager.get("/hosts/host1");
  const isIt = ({ host, code }) => host === id && code.includes("bmc");
  return (await manager.until("/alarms", ({ items }) => items.some(isIt))).items.find(isIt);
}

const isOfCpu = ({ code }) => code === "alarm-host-cpu";

async function openAlarms({ page }) {
  await page.getByTestId("alarms").click();
  await page.locator(".alarm-all").click();
}

export const watchTasks = {
  async events({ part, enter, openVm, person, page, manager, scene }) {
    await part("events", async () => {
      await enter("administration");
      const { text } = (await manager.get("/events")).items.find((event) => event.text.en.includes("accounting"));
      await person.sees(text[scene.locale], page.locator("main"));
    });
    await part("events of a VM", async () => {
      await openVm("web-01", "events");
      const { items } = await manager.get(`/events?vm=${(await manager.get("/vms/web-01")).id}`);
      const { text } = items.find(({ code }) => code === "operator-did");
      await person.sees(text[scene.locale].replaceAll("web-01", "Web shop 01"), page.locator("main .ant-table"));
    });
  },

  async "alarms by mail"({ part, meanwhile, enter, send, person, manager, scene, lab }) {
    const { address, mails } = await mailServer(scene.address);
    await part("mail", async () => {
      await enter("administration", "/notifications");
      await person.button("notifications.add").click();
      await person.fill({ "table.name": "on-call", "notifications.from": "holdfast@example.com" });
      await person.fill({ "notifications.server": address });
      await person.enter(person.field("notifications.to"), "on-call@example.com");
      await person.choose(person.field("notifications.security"), person.text("notifications.none"));
      await send();
      await lab("bmc-dead host1");
    });
    meanwhile("an alarm is sent", async () => {
      await bmcAlarm(manager);
      await manager.until("/receivers", ({ items }) => items.length === 1 && mails.length > 0);
      assert.match(mails[0], /^To: on-call@example.com$/m);
    });
  },

  async charts({ part, openVm, page, manager }) {
    await part("charts", async () => {
      await openVm(billing.name, "charts");
      const chart = page.locator(".time-chart canvas").first();
      const drawn = await chart.evaluate((canvas) => canvas.toDataURL());
      await page.waitForFunction((old) => document.querySelector(".time-chart canvas")?.toDataURL() !== old, drawn, {
        polling: 500,
      });
      const { memoryBytes } = await manager.get(`/vms/${billing.name}/performance?period=live`);
      assert.ok(memoryBytes.some((bytes) => bytes > 0));
    });
  },

  async "service with a probe"({ part, enter, send, guest, person, page, manager }) {
    await part("service", async () => {
      const path = "/clusters/default/services/billing";
      await enter("protection", "/services");
      await person.button("services.add").click();
      await person.fill({ "table.name": "billing" });
      await person.choose(person.field("thing.vms"), billing.displayName);
      await person.choose(person.field("services.probe"), person.text("services.kinds.command"));
      await person.fill({ "services.command": "/bin/pidof\nhttpd" });
      await send();
      await manager.until(path, ({ vms }) => vms[0].state === "silent");
      await guest().ask("httpd");
      await page.locator('[data-service-state="up"]').waitFor();
    });
  },

  async alarms({ part, person, page, manager, scene, lab }) {
    await part("alarms", async () => {
      await page.getByTestId("alarms").click();
      await person.sees((await bmcAlarm(manager)).text[scene.locale], page.locator(".alarm-list"));
    });
    await lab("bmc-back host1");
  },

  async "alarm on CPU"({ part, send, person, manager }) {
    await part("threshold", async () => {
      await openAlarms(person);
      await person.tab("alarms.thresholds");
      await person.button("alarms.override", person.row(person.text("alarms.names.host-cpu"))).click();
      await person.choose(person.field("alarms.kinds.host"), "host1");
      // The lab's hosts share their processor with this browser, so they are always busier than that.
      await person.fill({ "alarms.limitIn.percent": 1, "alarms.lastingMinutes": 0 });
      await send();
      const { items } = await manager.until("/alarms", (alarms) => alarms.items.some(isOfCpu));
      assert.match(items.find(isOfCpu).text.en, /host1/);
      await person.tab("alarms.active");
      await person.page.locator('[data-alarm="alarm-host-cpu"]').waitFor();
    });
  },

  async "acknowledge an alarm"({ part, send, person, page, manager }) {
    await part("acknowledge", async () => {
      const comment = "Month-end run, until noon";
      const row = page.locator("tr.ant-table-row", { has: page.locator('[data-alarm="alarm-host-cpu"]') });
      await openAlarms(person);
      await person.button("alarms.acknowledge", row).click();
      await person.fill({ "alarms.comment": comment });
      await send();
      await person.sees(comment, row);
      const { acknowledgement } = (await manager.get("/alarm-overview")).items.find(isOfCpu);
      assert.deepEqual([acknowledgement.by, acknowledgement.comment], ["admin", comment]);
    });
    await part("end of the alarm", async () => {
      await openAlarms(person);
      await person.tab("alarms.thresholds");
      const row = person.row("host1");
      await person.button("alarms.edit", row).click();
      await person.tick("alarms.enabled", person.dialog());
      await send();
      await manager.until("/alarms", ({ items }) => !items.some(isOfCpu));
    });
  },
};
