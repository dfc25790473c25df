// The daily tasks with hosts, and with the whole cluster.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { billing } from "./guest.mjs";
import { hostIsWell } from "./scene.mjs";

const cluster = "/clusters/default";
const path = `/vms/${billing.name}`;

export const clusterTasks = {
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

  async "find by address"({ part, find, manager }) {
    await part("by address", async () => {
      // A host tells its guests' addresses once a minute, and a migration forgets them.
      await manager.until(path, ({ addresses }) => addresses?.includes(billing.address));
      await find(billing.address, billing);
    });
  },

  async "live move"({ part, onVm, send, guest, person, manager }) {
    await part("move", async () => {
      const boot = await guest().boot();
      await onVm(billing.name, "running", "move");
      await person.row("host3", person.dialog()).click();
      await send();
      await manager.until(path, (vm) => vm.host?.name === "host3" && vm.state === "running" && !vm.move);
      assert.equal(await guest().boot(), boot);
      await guest().reaches(true);
    });
  },

  async maintenance({ part, card, send, guest, person, page, manager, lab }) {
    const emptied = () => manager.until("/hosts/host3", ({ work, vmCount }) => work?.empty && vmCount === 0);
    await part("maintenance", async () => {
      const boot = await guest().boot();
      await person.rightClick(card("host3"), "maintenance");
      await person.dialog().locator('[data-fate="migrate"]').waitFor();
      await send();
      assert.ok((await emptied()).maintenance);
      assert.equal(await guest().boot(), boot);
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

  async "anti-affinity"({ part, onVm, look, send, person, page, manager }) {
    await part("rule", async () => {
      await person.action("rules");
      await person.button("rules.add").click();
      await person.fill({ "table.name": "shops-apart" });
      const vms = person.field("thing.vms");
      for (const vm of ["Web shop 01", "Web shop 02"]) {
        // The list shows only its first VMs.
        await vms.fill(vm);
        await page.locator(".ant-select-item-option:visible", { hasText: vm }).click();
      }
      await vms.blur();
      await send();
      const rule = await manager.get(`${cluster}/rules/shops-apart`);
      assert.deepEqual(rule.vms.map(({ name }) => name).sort(), ["web-01", "web-02"]);
    });
    await part("the rule holds", async () => {
      const { host } = await manager.get("/vms/web-02");
      await onVm("web-01", "running", "move");
      await person.sees("shops-apart", person.row(host.name, person.dialog()));
      await look();
      await page.locator(".ant-modal-close:visible").click();
    });
  },

  async "restart priority, pause HA"({ part, openVm, send, person, page, manager }) {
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
      const last = person.dialog().locator(".net-row").last();
      for (const name of ["office", "quarantine"]) {
        await person.button("networks.addPortGroup").click();
        await person.fill({ "table.name": name }, last);
      }
      await last.getByLabel("VLAN", { exact: true }).fill("99");
      await send();
      const isApplied = ({ items }) => items[0]?.hosts.every(({ state }) => state === "applied");
      const { items } = await manager.until(`${cluster}/switches`, isApplied);
      assert.equal(items[0].definition.portGroups[0].name, "office");
    });
  },

  async "change a card's network"({ part, openVm, send, guest, person, manager }) {
    // It returns by itself after the maintenance.
    const [{ mac }] = (await manager.until(path, (vm) => vm.host?.name === "host3" && !vm.move)).nics;
    const boot = await guest().boot();
    // Only the untagged port group leads to the guest's neighbour.
    for (const [network, isReached] of Object.entries({ quarantine: false, office: true }))
      await part(`to ${network}`, async () => {
        await openVm(billing.name, "hardware");
        await person.button("devices.edit", person.row(mac)).click();
        await person.choose(person.field("newVm.network"), network);
        await send();
        await manager.until(path, ({ nics }) => nics[0].network === network);
        // An older libvirt gives the guest the adapter anew.
        const configure = `ip link set eth0 up; ip address replace ${billing.address}/24 dev eth0`;
        await guest().says(`${configure}; cd /sys/class/net/eth0; cat address carrier; boot`, `${mac} 1 ${boot}`);
        await guest().reaches(isReached);
      });
  },

  async "accounts, roles"({ part, enter, person, page, manager }) {
    await part("account", async () => {
      await enter("administration", "/accounts");
      const adder = page.locator(".adder", { hasText: person.text("access.addAccount") });
      await person.labelled(person.text("access.name"), adder).fill("helpdesk");
      await person.choose(adder.getByRole("combobox"), person.text("access.role.viewer"));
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

export const failoverTasks = {
  async "read a failover"({ part, enter, openVm, guest, person, page, manager, scene, lab }) {
    const { id: vm, host } = await manager.get(path);
    await part("the story", async () => {
      const boot = await guest().boot();
      await guest().write(1, "before-the-cut");
      await lab(`power-cut ${host.name}`);
      await enter("protection", "/failovers");
      await person.row(host.name).first().getByRole("link").click();
      await page.locator(`main [data-lane-vm="${billing.name}"][data-recovery="running"]`).waitFor();
      await page.locator('main [data-testid="failover-result"][data-result="complete"]').waitFor();
      await manager.until(path, (now) => now.state === "running" && now.host.id !== host.id);
      assert.notEqual(await guest().boot(), boot);
      assert.equal(await guest().read(1), "before-the-cut");
    });
    await part("the VM's history", async () => {
      await openVm(billing.name, "events");
      const { text } = (await manager.get(`/events?vm=${vm}`)).items.find(({ code }) => code === "vm-restarted-by-ha");
      assert.ok(text.en.includes(`${host.name} failed`), text.en);
      await person.sees(text[scene.locale].replaceAll(billing.name, billing.displayName), page.locator("main"));
    });
  },
};
