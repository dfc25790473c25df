import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { webServer } from "../servers.mjs";

const cluster = "/clusters/default";

export async function policy({ person, manager }) {
  await person.open("/policy");
  const row = person.page.locator('input[aria-label="ok-ok-fault"]');
  await person.press("PolicyPage POST /clusters/{cluster}/policy/preview", () =>
    person.choose(row, person.text("policy.keep")),
  );
  await person.press("PolicyPage PATCH /clusters/{cluster}/policy", person.button("policy.save"));
  const { rows } = await manager.get(`${cluster}/policy`);
  assert.equal(rows.find((one) => one.row === "ok-ok-fault").action, "keep");
}

export async function reserveAndWhatIf({ person, manager }) {
  await person.open("/readiness");
  await person.button("reserve.set").click();
  await person.dialog().locator("label.ant-radio-button-wrapper", { hasText: "0" }).click();
  await person.submit("ReserveForm PATCH /clusters/{cluster}");
  assert.equal((await manager.get(cluster)).reserve.hosts, 0);

  const { hostMemory } = await manager.get(cluster);
  await person.button("hostMemory.set").click();
  await person.fill({ "hostMemory.perVm": "1" });
  await person.submit("HostMemoryForm PATCH /clusters/{cluster}");
  assert.deepEqual((await manager.get(cluster)).hostMemory, { ...hostMemory, perVmBytes: 2 ** 20 });

  await person.open("/what-if");
  await person.choose(person.field("whatIf.hosts", person.page), "host1");
  await person.press("WhatIfPage POST /clusters/{cluster}/what-if/preview", person.button("whatIf.play"));
  await person.sees(person.text("whatIf.unaffected"));
}

export async function drills({ person, manager }) {
  await manager.addVm("volunteer");
  await manager.patch("/vms/volunteer", { tags: ["allow-drill"] });
  await manager.start("volunteer");
  await person.open("/drills");
  await person.choose(person.page.locator("#drill-target"), "volunteer");
  await person.page.fill("#drill-first", new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 16));
  // A drill is refused until the cluster is well.
  await manager.until(`${cluster}/drills/preview`, (answer) => answer.kind, { kind: "vm", target: "volunteer" });
  await person.button("drill.schedule").click();
  await person.submit("DrillsPage POST /clusters/{cluster}/drill-schedules");
  await person.press("DrillsPage DELETE /clusters/{cluster}/drill-schedules/{schedule}", person.button("drill.remove"));
  await person.press("DrillsPage POST /clusters/{cluster}/drills/preview", person.button("drill.check"));
  await person.submit("DrillsPage POST /clusters/{cluster}/drills");
  const after = await manager.until(`${cluster}/drills`, (answer) => answer.drills[0].ended);
  assert.deepEqual([after.drills[0].result, after.schedules], ["passed", []]);

  await person.open("/failovers/latest");
  const record = person.page.locator('a[href*="/failover-records/"]').first();
  const [download] = await Promise.all([person.page.waitForEvent("download"), record.click()]);
  assert.match(readFileSync(await download.path(), "latin1"), /^holdfast-failover-record 1\n/);
}

export async function balancing({ person, manager }) {
  const { cpuOvercommit, reserve } = await manager.get(cluster);
  const { cpuCores } = (await manager.get("/hosts/host1")).capacity;
  await manager.post("/hosts/host2/actions/maintenance", { enabled: true });
  try {
    for (const name of ["left", "right"]) {
      await manager.addVm(name, { cpuCores });
      await manager.start(name);
    }
  } finally {
    await manager.post("/hosts/host2/actions/maintenance", { enabled: false });
  }
  // Now host1 has twice its cores in use. That outweighs the real load, which the lab's hosts share.
  await manager.patch(cluster, { cpuOvercommit: 1, reserve: { hosts: 0 } });
  await manager.until(`${cluster}/balance`, ({ moves }) => moves.length > 0);
  await person.open("/balance");
  await person.press("BalancePage POST /clusters/{cluster}/actions/balance", person.button("balance.apply").first());
  await manager.until("/vms", ({ items }) => items.some((vm) => vm.host?.name === "host2" && vm.state === "running"));
  await person.press("BalancePage PATCH /clusters/{cluster}", () => person.tick("balance.automatic"));
  assert.equal((await manager.get(`${cluster}/balance`)).mode, "automatic");
  await manager.patch(cluster, { balancing: "manual", cpuOvercommit, reserve });
}

export async function cpuBaseline({ person, manager }) {
  await manager.addVm("own-cpu");
  await manager.patch("/vms/own-cpu", { hardware: { cpuModel: "host-model" } });
  await person.open("/clusters/default");
  await person.tab("clusterCpu.tab");
  await person.button("clusterCpu.raise").click();
  await person.tick("clusterCpu.allVms", person.dialog());
  await person.submit("ClusterCpu POST /clusters/{cluster}/actions/raise-cpu");
  assert.equal((await manager.get("/vms/own-cpu")).hardware.cpuModel, "auto");
}

export async function switches({ person, manager }) {
  const put = "NetworksPage PUT /clusters/{cluster}/switches/{switch}";
  const applied = () =>
    manager.until(`${cluster}/switches`, ({ items }) => items[0].hosts.every(({ state }) => state === "applied"));
  await person.open("/networks");
  await person.button("networks.add").click();
  await person.fill({ "table.name": "vms" });
  await person.enter(person.field("networks.uplinks"), "nic1");
  await person.submit(put);
  await applied();
  await person.button("networks.edit").click();
  await person.button("networks.addPortGroup").click();
  await person.fill({ "table.name": "office" }, person.dialog().locator(".net-row"));
  await person.submit(put);
  assert.equal((await applied()).items[0].definition.portGroups[0].name, "office");
  const remove = person.confirmed(person.button("networks.remove"));
  await person.press("NetworksPage DELETE /clusters/{cluster}/switches/{switch}", remove);
  await manager.until(`${cluster}/switches`, ({ items }) => items.length === 0);

  await person.open("/networks/business");
  for (const [button, on] of [
    ["networkPage.unfilter", false],
    ["networkPage.filter", true],
  ]) {
    await person.button(button).click();
    await person.submit("AntiSpoofing PATCH /clusters/{cluster}");
    assert.equal((await manager.get(cluster)).antiSpoofing.business, on);
  }
}

export async function notifications({ person, manager, scene }) {
  using hook = await webServer(scene.address, () => "");
  await person.open("/notifications");
  await person.button("notifications.add").click();
  await person.tick("notifications.webhook", person.dialog());
  await person.fill({ "table.name": "chat", "notifications.url": hook.url });
  await person.submit("ReceiverForm PUT /receivers/{receiver}");
  await person.press("NotificationsPage POST /receivers/{receiver}/actions/test", person.button("notifications.test"));
  await person.sees(person.text("notifications.tested"));
  const remove = person.confirmed(person.button("notifications.remove"));
  await person.press("NotificationsPage DELETE /receivers/{receiver}", remove);
  assert.deepEqual((await manager.get("/receivers")).items, []);

  await person.button("notifications.add").click();
  await person.tick("notifications.snmp", person.dialog());
  await person.fill({
    "table.name": "noc",
    "notifications.snmpServer": scene.address,
    "notifications.community": "noc-only",
  });
  await person.tick("notifications.acknowledged", person.dialog());
  await person.submit("ReceiverForm PUT /receivers/{receiver}");
  await person.sees(`snmp://${scene.address}:162`);
  assert.equal((await manager.get("/receivers/noc")).snmp.acknowledged, false);
  await manager.delete("/receivers/noc");
}

export async function wholeCluster({ person, manager }) {
  await person.open("/readiness");
  const link = person.page.locator("a[download]", { hasText: person.text("readiness.supportBundle") });
  const bundle = await person.page.request.get(await link.evaluate(({ href }) => href), { timeout: 0 });
  assert.ok((await bundle.body()).includes("default/hosts/host1.txt"), "the bundle has the part of host1");

  await person.open("/cluster");
  await person.action("shutDown");
  await person.fill({ "clusterPower.confirm": "default" });
  await person.submit("ClusterPower POST /clusters/{cluster}/actions/shutdown");
  assert.ok((await manager.get(`${cluster}/shutdown`)).hostsAwaited.includes("host1"));
  await person.press("ClusterPower POST /clusters/{cluster}/actions/start", person.button("clusterPower.start"));
  assert.deepEqual((await manager.get(`${cluster}/shutdown`)).hostsAwaited, []);
}

export async function rulesAndPriorities({ person, manager }) {
  for (const name of ["one", "two"]) await manager.addVm(name);
  const put = "RuleDialog PUT /clusters/{cluster}/rules/{rule}";
  await person.open(`${cluster}?tab=rules`);
  await person.button("rules.add").click();
  await person.fill({ "table.name": "twins" });
  for (const name of ["one", "two"]) await person.choose(person.field("thing.vms"), name);
  await person.picture("rule");
  await person.submit(put);
  await person.rightClick(person.row("twins"), "edit");
  await person.choose(person.field("rules.kind"), person.text("rules.kinds.vm-host"));
  await person.choose(person.field("thing.hosts"), "host2");
  await person.tick("rules.soft", person.dialog());
  await person.submit(put);
  const { kind, strict, vms, hosts } = await manager.get(`${cluster}/rules/twins`);
  assert.deepEqual([kind, strict, vms.length, hosts[0].host.name], ["vm-host", false, 2, "host2"]);
  await person.action("remove", person.row("twins"));
  await person.press("RulesOf DELETE /clusters/{cluster}/rules/{rule}", person.agree);
  await manager.gone(`${cluster}/rules/twins`);

  await person.tab("clusterPage.ha");
  const priority = person.row("one").locator("input");
  await person.press("ClusterHa PATCH /vms/{vm}", () =>
    person.choose(priority, person.text("clusterPage.priority.high")),
  );
  assert.equal((await manager.get("/vms/one")).priority, "high");
}

export async function stretchedCluster({ person, manager }) {
  await manager.addVm("resident");
  await manager.patch("/hosts/host2", { site: "south" });
  try {
    await person.open("/hosts");
    await person.rightClick(person.row("host1"), "site");
    await person.fill({ "hostPage.site": "north" });
    await person.submit("HostForms PATCH /hosts/{host}");
    await person.open(`${cluster}?tab=rules`);
    await person.button("rules.add").click();
    await person.fill({ "table.name": "at-home" });
    await person.choose(person.field("rules.kind"), person.text("rules.kinds.vm-site"));
    await person.choose(person.field("thing.vms"), "resident");
    await person.choose(person.field("rules.sites"), "north");
    await person.submit("RuleDialog PUT /clusters/{cluster}/rules/{rule}");
    assert.deepEqual((await manager.get(`${cluster}/rules/at-home`)).sites, [{ site: "north", priority: 0 }]);
    await manager.delete(`${cluster}/rules/at-home`);

    await person.tab("clusterPage.ha");
    await person.button("clusterPage.managementSite").click();
    await person.fill({ "table.address": "10.77.1.4", "hostPage.site": "third" });
    await person.submit("ClusterSites PATCH /clusters/{cluster}");
    await person.sees("10.77.1.4");
  } finally {
    for (const host of ["host1", "host2"]) await manager.patch(`/hosts/${host}`, { site: "" });
  }
}

export async function pauseAndSettings({ person, manager }) {
  const before = await manager.get(cluster);
  await person.open(`${cluster}?tab=settings`);
  await person.action("pauseHa");
  await person.submit("ClusterDialogs PATCH /clusters/{cluster}");
  assert.equal((await manager.get(cluster)).haMode, "freeze");
  await person.page.getByTestId("ha-paused").waitFor();
  await person.picture("ha-paused");
  await person.action("resumeHa", person.page.getByTestId("ha-paused"));
  await person.press("clusterActions PATCH /clusters/{cluster}", person.agree);

  await person.labelled(person.text("thing.changeOf", { what: person.text("clusterSettings.brake") })).click();
  await person.fill({ "clusterSettings.windowMillis": 90 });
  await person.submit("ClusterSettings PATCH /clusters/{cluster}");
  assert.deepEqual(await manager.get(cluster), { ...before, brake: { ...before.brake, windowMillis: 90_000 } });
  await person.labelled(person.text("thing.changeOf", { what: person.text("clusterSettings.moves") })).click();
  await person.fill({ "clusterSettings.streams": 2, "clusterSettings.longestPauseMillis": 1.5 });
  await person.submit("ClusterSettings PATCH /clusters/{cluster}");
  assert.deepEqual((await manager.get(cluster)).moves, { network: "", streams: 2, longestPauseMillis: 1500 });
  await person.labelled(person.text("thing.changeOf", { what: person.text("clusterSettings.failures") })).click();
  await person.fill({ "clusterSettings.patienceMillis": 20 });
  await person.field("clusterSettings.powerOnAfterFence").click();
  await person.field("clusterSettings.powerOffOnHang").click();
  await person.submit("ClusterSettings PATCH /clusters/{cluster}");
  const { patienceMillis, powerOnAfterFence, powerOffOnHang } = await manager.get(cluster);
  assert.deepEqual([patienceMillis, powerOnAfterFence, powerOffOnHang], [20_000, false, true]);
}

export async function newCluster({ person, manager }) {
  await person.open("/hosts");
  await person.action("addCluster");
  await person.fill({ "table.name": "west" });
  await person.submit("ClusterDialogs POST /clusters");
  await person.sees(person.text("nextSteps.welcome", { name: "west" }));
  await person.picture("new-cluster");
  assert.equal((await manager.get("/clusters/west")).haMode, "active");
  await person.open("/clusters/west");
  await person.action("removeCluster");
  await person.press("clusterActions DELETE /clusters/{cluster}", person.agree);
  await person.page.waitForURL("**/cluster");
  await manager.gone("/clusters/west");
}
// Other trials count on a single cluster.
newCluster.last = true;
