// The daily tasks with hosts, and with the whole cluster.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { mailServer } from "./mail.mjs";
import { hostIsWell } from "./scene.mjs";

const cluster = "/clusters/default";

/** The alarm about the BMC that the lab has cut off. */
async function bmcAlarm(manager) {
  const { id } = await manager.get("/hosts/host1");
  const isIt = ({ host, code }) => host === id && code.includes("bmc");
  return (await manager.until("/alarms", ({ items }) => items.some(isIt))).items.find(isIt);
}

export const clusterTasks = {
  async "alarms by mail"({ part, enter, send, person, manager, scene, lab }) {
    await part("mail", async () => {
      const { address, mails } = await mailServer(scene.address);
      await enter("administration", "/notifications");
      await person.button("notifications.add").click();
      await person.fill({ "table.name": "on-call", "notifications.from": "holdfast@example.com" });
      await person.fill({ "notifications.server": address });
      await person.enter(person.field("notifications.to"), "on-call@example.com");
      await person.choose(person.field("notifications.security"), person.text("notifications.none"));
      await send();
      await lab("bmc-dead host1");
      await bmcAlarm(manager);
      await manager.until("/receivers", ({ items }) => items.length === 1 && mails.length > 0);
      assert.match(mails[0], /^To: on-call@example.com$/m);
    });
  },

  async "charts, events, alarms"({ part, enter, openVm, person, page, manager, scene, lab }) {
    await part("alarms", async () => {
      await page.getByTestId("alarms").click();
      await person.sees((await bmcAlarm(manager)).text[scene.locale], page.locator(".alarm-list"));
    });
    await lab("bmc-back host1");
    await part("events", async () => {
      await enter("administration");
      const { text } = (await manager.get("/events")).items.find((event) => event.text.en.includes("nas-02"));
      await person.sees(text[scene.locale], page.locator("main"));
    });
    await part("events of a VM", async () => {
      await openVm("web-01", "events");
      const { items } = await manager.get(`/events?vm=${(await manager.get("/vms/web-01")).id}`);
      const { text } = items.find(({ code }) => code === "operator-did");
      await person.sees(text[scene.locale].replaceAll("web-01", "Web shop 01"), page.locator("main .ant-table"));
    });
    await part("charts", async () => {
      await openVm("web-01", "charts");
      const chart = page.locator(".time-chart canvas").first();
      const drawn = await chart.evaluate((canvas) => canvas.toDataURL());
      await page.waitForFunction((old) => document.querySelector(".time-chart canvas")?.toDataURL() !== old, drawn, {
        polling: 500,
      });
      const { memoryBytes } = await manager.get("/vms/web-01/performance?period=live");
      assert.ok(memoryBytes.some((bytes) => bytes > 0));
    });
  },

  async "add a host, set its BMC"({ part, enter, card, look, send, person, page, manager, lab }) {
    // The lab numbers its hosts and their BMCs in the last part of their addresses.
    const { address, bmc, networks } = await manager.get("/hosts/host2");
    const next = (one) => one.replace(/\d+$/, (last) => Number(last) + 1);
    async function add() {
      await enter("hosts");
      // The first page has a menu of actions, too.
      await person.row("host2").waitFor();
      await person.action("addHost");
      await person.button("addHost.byHand").waitFor();
      await look();
      await person.button("addHost.byHand").click();
      await person.button("addHost.register").waitFor();
      await person.fill({ "table.name": "host3", "table.address": next(address) });
      await person.tick("table.bmc", person.dialog());
      await person.button("hostForm.addNetwork").click();
      const [{ name, bridge, uplinks }] = networks;
      await person.fill({ "hostForm.network": name, "hostPage.bridge": bridge }, page.locator(".host-network"));
      await person.enter(person.field("hostPage.uplinks"), uplinks[0]);
      await send();
      await person.sees("holdfast host enrol host3");
      await lab("enrol host3");
      await hostIsWell(manager, "host3");
    }
    await part("add a host", add, { remark: "its agent gets its keys by the command that the console shows" });
    await part("BMC", async () => {
      await person.rightClick(card("host3"), "bmc");
      await person.fill({ "hostBmc.address": next(bmc.address), "hostBmc.username": bmc.username });
      await person.fill({ "hostBmc.password": "secret" });
      await send();
      await manager.until("/hosts/host3", (host) => host.bmc?.address === next(bmc.address));
      await person.sees(person.text("hostBmc.answers", { name: "host3", power: person.text("fact.on") }));
    });
  },

  async "move a VM live"({ part, onVm, send, person, manager }) {
    await part("move", async () => {
      await onVm("web-01", "running", "move");
      await person.row("host3", person.dialog()).click();
      await send();
      await manager.until("/vms/web-01", (vm) => vm.host?.name === "host3" && vm.state === "running" && !vm.move);
    });
  },

  async "host maintenance, reboot"({ part, card, send, person, page, manager, lab }) {
    const emptied = () => manager.until("/hosts/host3", ({ work, vmCount }) => work?.empty && vmCount === 0);
    await part("maintenance", async () => {
      await person.rightClick(card("host3"), "maintenance");
      await person.dialog().locator('[data-fate="migrate"]').waitFor();
      await send();
      assert.ok((await emptied()).maintenance);
      await manager.vmIs("web-01", "running");
    });
    async function reboot() {
      const { agent } = await manager.get("/hosts/host3");
      await card("host3").click();
      await page.locator("h1", { hasText: "host3" }).waitFor();
      await person.action("reboot");
      await send();
      await person.sees("systemctl reboot");
      await lab("reboot host3");
      await manager.until("/hosts/host3", (host) => host.agent.bootId !== agent.bootId && host.state === "ok");
    }
    await part("reboot", reboot, { remark: "the console empties the host; `systemctl reboot` is typed there" });
    await part("end of maintenance", async () => {
      await person.rightClick(card("host3"), "endMaintenance");
      assert.equal((await hostIsWell(manager, "host3")).maintenance, false);
    });
  },

  async "affinity rules, restart priority, pause HA"({ part, openVm, send, person, page, manager }) {
    await part("rule", async () => {
      await person.action("rules");
      await person.button("rules.add").click();
      await person.fill({ "table.name": "shops-apart" });
      for (const vm of ["Web shop 01", "Web shop 02"]) await person.choose(person.field("thing.vms"), vm);
      await send();
      const { vms } = await manager.get(`${cluster}/rules/shops-apart`);
      assert.deepEqual(vms.map(({ name }) => name).sort(), ["web-01", "web-02"]);
    });
    await part("priority", async () => {
      await openVm("orders", "ha");
      await person.choose(person.field("vmHa.priority", page), person.text("vmHa.priorities.high"));
      await person.button("vmCard.save").first().click();
      await manager.until("/vms/orders", (vm) => vm.priority === "high");
    });
    await part("pause HA", async () => {
      await person.action("pauseHa");
      await send();
      await manager.until(cluster, ({ haMode }) => haMode === "freeze");
    });
    await part("resume HA", async () => {
      await person.action("resumeHa", page.getByTestId("ha-paused"));
      await send();
      await manager.until(cluster, ({ haMode }) => haMode === "active");
    });
  },

  async networks({ part, enter, send, person, manager, lab }) {
    await lab("open-vswitch");
    await part("see the networks", async () => {
      await enter("networks");
      for (const name of (await manager.get(cluster)).networks) await person.row(name).waitFor();
    });
    await part("add a network", async () => {
      await enter("networks");
      await person.button("networks.add").click();
      await person.fill({ "table.name": "vms" });
      await person.enter(person.field("networks.uplinks"), "nic1");
      await person.button("networks.addPortGroup").click();
      await person.fill({ "table.name": "office" }, person.dialog().locator(".net-row"));
      await send();
      const isApplied = ({ items }) => items[0]?.hosts.every(({ state }) => state === "applied");
      const { items } = await manager.until(`${cluster}/switches`, isApplied);
      assert.equal(items[0].definition.portGroups[0].name, "office");
    });
  },

  async "accounts, roles"({ part, enter, person, page, manager }) {
    await part("account", async () => {
      await enter("administration", "/accounts");
      const adder = page.locator(".adder", { hasText: person.text("access.addAccount") });
      await person.labelled(person.text("access.name"), adder).fill("helpdesk");
      await person.button("access.addAccount").click();
      await person.sees("/sign-in#");
      assert.deepEqual((await manager.get("/accounts/helpdesk")).roles, ["viewer"]);
    });
    await part("role", async () => {
      await enter("administration", "/accounts");
      await person.choose(person.row("helpdesk").locator("input"), person.text("access.role.operator"));
      await person.button("vmCard.save", person.row("helpdesk")).click();
      await manager.until("/accounts/helpdesk", ({ roles }) => roles.includes("operator"));
    });
  },

  async "collect logs for support"({ part, send, person, page }) {
    await part("support bundle", async () => {
      await person.action("supportBundle");
      const [download] = await Promise.all([page.waitForEvent("download"), send()]);
      const bundle = readFileSync(await download.path());
      for (const host of ["host1", "host2", "host3"]) assert.ok(bundle.includes(`default/hosts/${host}.txt`), host);
    });
  },

  /** The lab's hosts have no packages. So the script makes the calls by which `holdfast upgrade` tells of its work. */
  async update({ part, person, page, manager }) {
    const remark = "only watched, in the panel of tasks; `holdfast upgrade` is typed on a server";
    async function watch() {
      const { id } = await manager.post("/tasks", { kind: "upgrade", detail: "9.0.0" });
      await page.getByTestId("tasks").click();
      const row = page.locator(`[data-task="${id}"]`);
      await person.sees("Holdfast 9.0.0", row);
      for (const host of ["host1", "host2"]) {
        await manager.patch(`/tasks/${id}`, { step: { en: `Upgrading ${host}`, zh: `正在升级 ${host}` } });
        await person.sees(host, row);
      }
      await manager.patch(`/tasks/${id}`, { state: "done" });
      await person.sees(person.text("tasks.done"), row);
      await page.getByTestId("tasks").click();
    }
    await part("update", watch, { done: false, remark });
  },
};
