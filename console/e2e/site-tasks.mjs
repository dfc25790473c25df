// What an administrator of disaster recovery does, beyond the single buttons of sites.mjs. The lab's SiteTasksTest runs
// it at two paired sites, with the writing guests db, web, files, mail and vault in the east.
import assert from "node:assert/strict";
import { east, lab, play, typeTime, west } from "./site-desks.mjs";

const page = "/disaster-recovery";
const patch = "useVmDetail PATCH /vms/{vm}";
const store = "ReplicationDialog PUT /recovery-plans/{plan}";

/** Waits until the guest writes at that site, from whole disks. Gives the number of its first write and of its last. */
async function writes(vm, here) {
  const [first, last] = (await lab(`writes ${vm} ${here.name}`)).split(" ").map(Number);
  return { first, last };
}

async function plan(here, name) {
  return (await here.manager.get("/recovery-plans")).items.find((one) => one.name === name);
}

/** Waits until the standby has a point of this VM from after now. */
async function replicated(vm, standby = west) {
  const now = Date.now();
  await standby.manager.until("/replicas", ({ items }) =>
    items.some(({ name, points }) => name === vm && Date.parse(points.at(-1)) > now),
  );
}

const group = (number) => east.field("sites.groupOf", east.dialog(), { number });
const replica = (vm) => west.row(vm, west.panel(west.text("sites.replicas")));

async function addPlan(name, vm) {
  await east.open(page);
  await east.action("addPlan");
  await east.fill({ "table.name": name, "sites.waitSeconds": 10 });
  await east.choose(east.field("sites.networks"), "east=west");
  await east.choose(group(1), vm);
}

async function editPlan(name, change) {
  await east.open(page);
  await east.action("editPlan", east.panel(name));
  await change();
  await east.submit(store);
}

async function protectInTheOrderOfTheirBoots() {
  const [{ datastore }] = (await east.manager.get("/vms/db")).disks;
  const disks = [1, 2].map(() => ({ datastore: datastore.name, sizeBytes: 16 << 20 }));
  for (const name of ["retired", "spare"]) await east.manager.addVm(name, { disks });
  await addPlan("shop", "db");
  await east.button("sites.addGroup").click();
  for (const vm of ["web", "mail", "retired"]) await east.choose(group(2), vm);
  await east.choose(east.field("sites.stayOff"), "retired");
  await east.submit(store);
  await west.is("standby");
}

async function protectANewVm() {
  await east.open("/vms/files");
  await east.sees(east.text("glance.none"));
  await editPlan("shop", () => east.choose(group(2), "files"));
  await replicated("files");
  await east.open("/vms/files");
  await east.sees(east.text("glance.met", { plan: "shop" }));
}

async function protectAnEncryptedVm() {
  for (const { manager } of [east, west]) {
    const { recoveryKey } = await manager.post("/encryption/recovery-key", {});
    await manager.put("/encryption/recovery-key", { recoveryKey });
  }
  await east.manager.powerOff("vault");
  await east.open("/vms/vault");
  await east.action("encrypt");
  await east.press("vmActions POST /vms/{vm}/actions/encrypt", east.agree);
  await east.manager.until("/vms/vault", (vm) => vm.encryption === "full");
  await east.press("vmActions POST /vms/{vm}/actions/start", () => east.action("start"));
  await editPlan("shop", () => east.choose(group(2), "vault"));
  await replicated("vault");
  assert.equal((await west.manager.get("/vms/vault")).encryption, "full");
}

async function addAndGrowADisk() {
  await east.open("/vms/web?tab=hardware");
  await east.button("vmHardware.addDisk").click();
  await east.fill({ "newVm.disk": 1 });
  await east.submit("Disks POST /vms/{vm}/disks");
  await east.button("vmHardware.grow", east.row("disk2")).click();
  await east.fill({ "vmHardware.newSize": 2 });
  await east.submit("Disks POST /volumes/{volume}/actions/resize");
  await west.manager.until("/vms/web", ({ disks }) => disks.some(({ sizeBytes }) => sizeBytes === 2 ** 31));
  await replicated("web");
}

async function changeAVmThatIsOff() {
  await east.open("/vms/retired?tab=hardware");
  const size = east.panel(east.text("vmHardware.size"));
  await east.fill({ "table.cpu": 2 }, size);
  await east.press(patch, east.button("vmCard.save", size));
  const remove = east.confirmed(east.button("vmHardware.remove", east.row("disk1")));
  await east.press("Disks DELETE /vms/{vm}/disks/{disk}", remove);
  await east.action("rename");
  await east.fill({ "table.name": "旧服务器" });
  await east.submit(patch);
  await west.manager.until("/vms/retired", (vm) => vm.cpuCores === 2 && vm.displayName === "旧服务器");
}

async function snapshotAndRevert() {
  await east.open("/vms/db?tab=snapshots");
  await east.action("snapshot");
  await east.fill({ "table.name": "patch" });
  await east.submit("SnapshotDialog POST /vms/{vm}/snapshots");
  await east.manager.until("/vms/db/snapshots", ({ items }) => items[0]?.stage === "ready");
  await replicated("db");
  const { run } = await east.manager.get("/vms/db");
  await east.button("vmSnapshot.revert", east.row("patch")).click();
  await east.submit("Snapshots POST /vms/{vm}/snapshots/{snapshot}/actions/revert");
  await east.manager.until("/vms/db", (vm) => vm.run > run && vm.state === "running");
  await replicated("db");
}

async function migrateLive() {
  const { host } = await east.manager.get("/vms/mail");
  await east.open("/vms/mail");
  await east.action("move");
  await east.sees(east.text("vmMove.fits"), east.dialog());
  await east.submit("MoveDialog POST /vms/{vm}/actions/move");
  await east.manager.until("/vms/mail", (vm) => vm.host.id !== host.id && !vm.move && vm.state === "running");
  await replicated("mail");
}

async function acknowledgeAnAlarm() {
  await east.manager.post("/recovery-plans/shop/actions/pause");
  const isPause = (alarm) => JSON.stringify(alarm).includes("recovery-plan resume shop");
  const { code } = (await west.manager.until("/alarms", ({ items }) => items.some(isPause))).items.find(isPause);
  await west.open("/alarms");
  const row = west.page.locator("tr.ant-table-row", { has: west.page.locator(`[data-alarm="${code}"]`) }).first();
  await west.button("alarms.acknowledge", row).click();
  await west.fill({ "alarms.comment": "线路维护" });
  await west.submit("ActiveAlarms PUT /alarms/{alarm}/acknowledgement");
  await west.sees("线路维护");
  await east.manager.post("/recovery-plans/shop/actions/resume");
}

async function recover(vm, confirm) {
  await west.open(page);
  await west.action("recover", replica(vm));
  if (confirm) await west.tick("sites.originalOff");
  await west.submit("Replicas POST /vms/{vm}/actions/recover");
  return writes(vm, west);
}

async function getADeletedVmBack() {
  const { last } = await writes("files", east);
  await replicated("files");
  await east.manager.powerOff("files");
  await east.open("/vms/files");
  await east.action("delete");
  await east.sees(east.text("vmDelete.replicated", { plans: "shop" }));
  await east.submit("DeleteDialog DELETE /vms/{vm}");
  assert.ok((await recover("files", false)).first >= last);
  await west.is("standby");
}

async function failOneVmOver() {
  await east.manager.powerOff("mail");
  await recover("mail", true);
  await east.manager.until("/vms/mail", (vm) => vm.replica);
  await writes("web", east);
  await west.is("standby");
}

async function moveOneVmAndFailBack() {
  await editPlan("shop", () => east.choose(group(2), "vault"));
  await addPlan("solo", "vault");
  await east.choose(group(1), "spare");
  await east.enter(east.field("sites.excludedDisks"), "spare:disk1");
  await east.enter(east.field("sites.ipAddresses"), "vault:10.1.0.5=10.2.0.5");
  await east.submit(store);
  await replicated("vault");
  await east.is("primary", "solo");
  await east.order("switchOver", "solo");
  await east.sees(east.text("sites.staysBehind", { names: "spare:disk1" }));
  await east.submit("RunDialogs POST /recovery-plans/{plan}/actions/switch-over");

  await east.action("removePlan", east.panel("solo"));
  await east.ok();
  await east.dialog().locator(".ant-alert-error").waitFor();
  await east.picture("tasks-refused-removal");
  await east.page.keyboard.press("Escape");

  await writes("vault", west);
  await west.open(page);
  await west.is("primary", "solo");
  // This guest has no guest agent.
  await west.manager.until("/tasks", ({ items }) => items.some((task) => /IP address/.test(JSON.stringify(task))));
  await writes("web", east);
  await west.order("switchOver", "solo");
  await west.submit("RunDialogs POST /recovery-plans/{plan}/actions/switch-over");
  await writes("vault", east);
  await west.is("standby", "solo");
}

async function failOverToAnOlderPoint() {
  const clean = await writes("web", east);
  await replicated("web");
  const instant = Math.ceil(Date.now() / 1000) * 1000;
  await replicated("web");
  const infected = await writes("web", east);
  await replicated("web");
  await lab("lose east");
  await west.open(page);
  await west.sees(west.text("sites.state.unreachable"));
  await west.picture("tasks-standby");
  await west.order("failover");
  await typeTime(west, "sites.point", instant);
  await west.tick("sites.madeSure");
  await west.row("旧服务器", west.dialog()).waitFor();
  await west.picture("tasks-failover");
  await west.submit("RunDialogs POST /recovery-plans/{plan}/actions/failover");
  const { first } = await writes("web", west);
  assert.ok(clean.last <= first && first < infected.last, `${clean.last} <= ${first} < ${infected.last}`);
  await writes("db", west);
  await west.manager.until("/recovery-reports", ({ items }) => items[0].kind === "failover");
  const [{ vms }] = (await plan(west, "shop")).replication.runs;
  const started = (name) => vms.find((vm) => vm.name === name).startedMillis;
  assert.ok(started("db") < started("web"));
  const retired = await west.manager.get("/vms/retired");
  assert.deepEqual([retired.state, retired.disks.length], ["stopped", 1]);
}

async function tellAnAuditor() {
  await west.open("/");
  await west.sees(west.text("glance.failedOver", { plan: "shop" }));
  await west.picture("tasks-first-page");
  await west.open("/audit");
  await west.sees(/admin.*下令对恢复计划 shop 执行故障切换/);
  await west.sees(/完成恢复计划 shop 的故障切换/);
  await west.picture("tasks-audit");
  await west.open(page);
  const report = west.row(west.text("sites.kind.failover"), west.panel(west.text("sites.reports")));
  for (const text of ["admin", west.text("sites.proven.person")]) await west.sees(text, report);
  await west.sees("east 还没有主机接收该虚拟机", west.plan);
}

async function removeAPlanOfALostPrimary() {
  await west.action("removePlan", west.panel("solo"));
  await west.dialog().getByRole("checkbox").check();
  await west.picture("tasks-forced-removal");
  await west.submit("ReplicationDialog DELETE /recovery-plans/{plan}");
  await recover("vault", true);
}

async function deleteAReplica() {
  await west.open("/vms/spare");
  await west.action("delete");
  await west.sees(west.text("vmDelete.goes"));
  await west.submit("DeleteDialog DELETE /vms/{vm}");
  await west.manager.gone("/vms/spare");
  await west.manager.until("/volumes", ({ items }) => items.every(({ name }) => !name.startsWith("spare")));
}

async function findTheGuide() {
  for (const [here, query] of [
    [east, "planned migration"],
    [west, "灾备"],
  ]) {
    const answer = await here.page.request.get(new URL("/help/guides/replication?locale=zh", here.page.url()).href);
    assert.match(await answer.text(), /故障切换/);
    await here.page.getByTestId("search").fill(query);
    await here.page.locator('[data-found^="manual guides/replication"]').first().waitFor();
    await here.page.keyboard.press("Escape");
  }
}

await play([
  findTheGuide,
  protectInTheOrderOfTheirBoots,
  protectANewVm,
  protectAnEncryptedVm,
  addAndGrowADisk,
  changeAVmThatIsOff,
  snapshotAndRevert,
  migrateLive,
  acknowledgeAnAlarm,
  getADeletedVmBack,
  failOneVmOver,
  moveOneVmAndFailBack,
  failOverToAnOlderPoint,
  tellAnAuditor,
  removeAPlanOfALostPrimary,
  deleteAReplica,
]);
