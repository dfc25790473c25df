import assert from "node:assert/strict";
import { existsSync, renameSync } from "node:fs";
import { join } from "node:path";

const patch = "useVmDetail PATCH /vms/{vm}";

/** The card of a VM's page that has this title. */
const section = (person, key) =>
  person.page.locator("section.panel", {
    has: person.page.getByRole("heading", { name: person.text(key), exact: true }),
  });

/** Chooses an action that asks first, and says yes. */
const agreed = (person, key, within) => async () => {
  await person.action(key, within);
  await person.agree();
};

/** By a person whose only role is on a folder, and who sees neither datastores nor clusters. */
export async function newVm({ person, manager }) {
  const folder = await manager.post("/folders", { name: "财务" });
  await manager.post("/accounts", { name: "qian", roles: [`operator@default:${folder.path}`] });
  await person.page.goto("about:blank");
  await person.page.context().clearCookies();
  await person.followLink(await manager.post("/accounts/qian/link", {}));
  await person.open("/vms");
  await person.button("newVm.button").click();
  await person.fill({ "table.name": "数据库 01", "table.cpu": 1, "newVm.memory": 0.25, "newVm.disk": 0.5 });
  await person.choose(person.field("volume.datastore"), "files");
  await person.choose(person.field("vmPage.folder"), folder.path);
  await person.tick("vmPage.startNow", person.dialog());
  await person.picture("new-vm");
  const { id } = await (await person.submit("NewVm POST /vms")).json();
  await person.row("数据库 01").waitFor();
  const vm = await manager.get(`/vms/${id}`);
  assert.deepEqual(
    [vm.displayName, vm.folder.id, vm.desired, vm.memoryBytes, vm.disks[0].sizeBytes],
    ["数据库 01", folder.id, "stopped", 256 << 20, 512 << 20],
  );
  await person.row("数据库 01").getByText("数据库 01").click();
  await person.tab("vmTab.hardware");
  await person.row("disk0").waitFor();
  await person.picture("vm-in-folder");
  await person.action("delete");
  await person.sees(person.text("vmDelete.goes"));
  await person.submit("DeleteDialog DELETE /vms/{vm}");
  await manager.delete("/accounts/qian");
  await manager.delete(`/folders/${folder.id}`);
}

async function screens(person) {
  const { page } = person;
  await person.press("useScreen POST /vms/{vm}/screen", () => person.action("screen"));
  await page.waitForSelector('[data-testid="screen-state"][data-state="shown"]');
  await person.button("vmScreen.paste").click();
  await person.dialog().locator("textarea").fill("密码 Ab1!");
  await person.sees(person.text("vmScreen.missing", { characters: "密 码" }));
  await person.picture("paste");
  await person.dialog().locator("textarea").fill("Ab1!");
  await person.ok();
  await person.dialog().waitFor({ state: "hidden" });
  await person.press("useSerial POST /vms/{vm}/console", () => person.open("/vms/lamp/console"));
  await page.waitForSelector('[data-testid="console-state"][data-state="shown"]');
}

export async function power({ person, manager }) {
  await manager.addVm("lamp");
  await person.open("/vms/lamp");
  const started = ["vmActions POST /vms/{vm}/actions/start", "ScreenPicture POST /vms/{vm}/screen"];
  await person.press(started, () => person.action("start"));
  await person.page.getByTestId("screen-picture").locator("img").waitFor();
  const { host, run } = await manager.vmIs("lamp", "running");
  await person.picture("vm-summary");
  await person.action("move");
  await person.sees(person.text("vmMove.fits"), person.dialog());
  await person.picture("vm-move");
  await person.submit("MoveDialog POST /vms/{vm}/actions/move");
  await manager.until(
    "/vms/lamp",
    (vm) => vm.run > run && vm.host.id !== host.id && !vm.move && vm.state === "running",
  );
  await screens(person);

  await person.press("vmActions POST /vms/{vm}/actions/reset", agreed(person, "reset"));
  const stop = "vmActions POST /vms/{vm}/actions/stop";
  await person.open("/vms/lamp?tab=ha");
  await person.press(patch, person.confirmed(person.button("vmHa.pause")));
  await person.sees(person.text("vmHa.ignored"));
  await person.press(patch, person.button("vmHa.resume"));
  await manager.until("/vms/lamp", (vm) => vm.desired === "started" && vm.state === "running");
  await person.press(stop, agreed(person, "shutDown"));
  // Without a system, the guest does not react.
  await person.sees(person.text("shutdown.waits"));
  await person.press(stop, agreed(person, "powerOff"));
  await manager.vmIs("lamp", "stopped");
}

async function haSettings(person, manager) {
  const { page } = person;
  const save = (key) => person.press(patch, person.button("vmCard.save", section(person, key)));
  await person.tab("vmTab.ha");
  await person.choose(person.field("vmHa.priority", page), person.text("vmHa.priorities.high"));
  await person.fill({ "vmHa.patience": 5 }, page);
  await save("vmHa.restart");
  await person.fill({ "shutdown.grace": 300 }, page);
  await save("vmHa.moves");
  await manager.until("/vms/box", (vm) => vm.priority === "high" && vm.shutdownGraceMillis === 300_000);
  assert.equal((await manager.get("/vms/box")).patienceMillis, 5000);

  const row = page.locator('input[aria-label="ok-ok-fault"]');
  await person.press("VmPolicy POST /vms/{vm}/policy/preview", () => person.choose(row, person.text("policy.keep")));
  await person.press("VmPolicy PATCH /vms/{vm}/policy", person.button("policy.save", section(person, "vmHa.policy")));
  const { rows } = await manager.get("/vms/box/policy");
  assert.deepEqual(
    rows.filter(({ source }) => source === "vm").map(({ row, action }) => [row, action]),
    [["ok-ok-fault", "keep"]],
  );

  await person.fill({ "schedule.stop": "22:30" }, page);
  await person.press(patch, person.button("schedule.save"));
  await manager.until("/vms/box", (vm) => vm.schedule?.stop === "22:30");
  await person.press(patch, person.button("schedule.remove"));
  await manager.until("/vms/box", (vm) => !vm.schedule);
}

async function disks(person, manager) {
  const remove = (row) => person.confirmed(person.button("vmHardware.remove", person.row(row)));
  await person.button("vmHardware.addDisk").click();
  await person.fill({ "newVm.disk": 1 });
  await person.submit("Disks POST /vms/{vm}/disks");
  await person.press("Disks DELETE /vms/{vm}/disks/{disk}", remove("disk1"));
  await person.button("vmHardware.addDisk").click();
  await person.tick("vmHardware.oldDisk", person.dialog());
  await person.field("hardware.disk").fill("box-disk1");
  await person.choose(person.field("hardware.disk"), "box-disk1 · files · 1 GiB");
  await person.choose(person.field("hardware.replaces"), "disk1");
  await person.submit("Disks POST /vms/{vm}/disks");
  await person.button("vmHardware.grow", person.row("disk1")).click();
  await person.fill({ "vmHardware.newSize": 2 });
  await person.submit("Disks POST /volumes/{volume}/actions/resize");
  await manager.until("/vms/box", (vm) => vm.disks[1]?.id === "disk1" && vm.disks[1].sizeBytes === 2 ** 31);

  await person.button("vmHardware.addCard").click();
  await person.submit("Cards POST /vms/{vm}/nics");
  await person.row("business").waitFor();
  await person.picture("vm-hardware");
  await person.press("Cards DELETE /vms/{vm}/nics/{mac}", remove("business"));
  await manager.until("/vms/box", (vm) => vm.nics.length === 0);
}

async function addDisc(manager, name) {
  const content = Buffer.alloc(1 << 16, "disc");
  const { id } = await manager.post("/volumes", { datastore: "files", name, sizeBytes: content.length, image: true });
  await manager.put(`/volumes/${id}/content`, content);
  return manager.volumeIsReady(id);
}

export async function settingsAndDevices({ person, manager }) {
  const { page } = person;
  await manager.addDatastore("other");
  const disc = await addDisc(manager, "tools.iso");
  await manager.addVm("box", { hardware: { drive: true } });
  await person.open("/vms/box");
  await person.button("vmPage.edit").click();
  await person.fill({ "vmCard.notes": "<b>账务</b>", "vmCard.contact": "Shop team" });
  await person.submit(patch);
  await person.sees("<b>账务</b>");
  assert.equal((await manager.get("/vms/box")).contact, "Shop team");
  await haSettings(person, manager);

  await person.tab("vmTab.hardware");
  await person.fill({ "newVm.memory": 0.125 }, page);
  await person.press(patch, person.button("vmCard.save", section(person, "vmHardware.size")));
  await manager.until("/vms/box", (vm) => vm.memoryBytes === 128 << 20);
  await disks(person, manager);
  await person.choose(person.field("hardware.bootDisks", page), "disk1");
  await person.tick("hardware.nested");
  await person.press(patch, person.button("vmCard.save", section(person, "vmHardware.boot")));
  await manager.until("/vms/box", (vm) => vm.hardware.bootDisks.join() === "disk1" && vm.nestedVirtualization);

  const change = "Drives POST /vms/{vm}/actions/disc";
  await person.press(change, () => person.choose(person.field("hardware.cdrom", page), "tools.iso"));
  await manager.until("/vms/box", (vm) => vm.hardware.disc?.volume === disc.file);
  await person.press(change, person.button("vmHardware.eject"));
  await manager.until("/vms/box", (vm) => !vm.hardware.disc);

  await person.button("datastores.move", person.row("disk0")).click();
  await person.choose(person.field("volume.datastore"), "other");
  await person.submit("MoveDisk POST /volumes");
  await manager.until("/vms/box", (vm) => vm.disks[0].datastore.name === "other");
  await oldCopy(person, manager);
}

/** The copy that the move has left is plugged only with consent. */
async function oldCopy(person, manager) {
  const { file } = await manager.volumeIsReady("box-disk0-old");
  await person.button("vmHardware.addDisk").click();
  await person.tick("vmHardware.oldDisk", person.dialog());
  await person.field("hardware.disk").fill("box-disk0-old");
  const age = person.text("volume.oldCopy", { name: "box-disk0" });
  await person.choose(person.field("hardware.disk"), `box-disk0-old · files · 16 MiB · ${age}`);
  await person.ok();
  await person.sees(person.text("vmHardware.oldDataNeeded"), person.dialog());
  await person.picture("vm-old-copy");
  await person.tick("vmHardware.oldData", person.dialog());
  await person.submit("Disks POST /vms/{vm}/disks");
  await manager.until("/vms/box", (vm) => vm.disks[2]?.volume === file);
}

/** A TPM stays with the disks that it opens, and a new VM begins with it. */
export async function keptFirmware({ person, manager }) {
  await manager.addVm("vault", { hardware: { firmware: "uefi", tpm: true } });
  await person.open("/vms/vault");
  await person.action("delete");
  await person.tick("vmDelete.disks", person.dialog());
  await person.sees(person.text("vmDelete.meansKept"), person.dialog());
  await person.picture("vm-keep-firmware");
  await person.submit("DeleteDialog DELETE /vms/{vm}");
  await person.page.waitForURL(/\/vms(\?|$)/);
  const kept = await manager.volumeIsReady("vault-firmware");

  await person.button("newVm.button").click();
  await person.fill({ "table.name": "heir", "table.cpu": 1, "newVm.memory": 0.25, "newVm.disk": 0.5 });
  await person.choose(person.field("volume.datastore"), "files");
  await person.choose(person.field("newVm.firmware"), "UEFI");
  await person.choose(person.field("hardware.keptFirmware"), "vault-firmware · files");
  await person.tick("vmPage.startNow", person.dialog());
  await person.picture("new-vm-firmware");
  const { firmwareVolume, hardware } = (await person.submit("NewVm POST /vms")).request().postDataJSON();
  assert.deepEqual([firmwareVolume, hardware.tpm], [kept.id, true]);
  await manager.volumeIsReady("heir-firmware");
  for (const volume of ["vault-firmware", "vault-disk0"]) await manager.delete(`/volumes/${volume}`);
}

export async function tuning({ person, manager }) {
  const save = async (key, values) => {
    await person.fill(values, section(person, key));
    await person.press(patch, person.button("vmCard.save", section(person, key)));
  };
  await manager.addVm("sapling", { memoryBytes: 128 << 20 });
  await person.open("/vms/sapling?tab=hardware");
  await save("tuning.title", { "tuning.maxCpuCores": 2, "tuning.maxMemory": 0.5 });
  const { run } = await manager.start("sapling");
  await person.sees(person.text("tuning.grows", { cpu: 2, memory: "512 MiB" }));
  await save("vmHardware.size", { "table.cpu": 2, "newVm.memory": 0.25 });
  await save("tuning.limits", { "tuning.diskIops": 500, "tuning.diskRate": 10 });
  await person.picture("vm-tuning");
  const { limits, ...vm } = await manager.get("/vms/sapling");
  assert.deepEqual([vm.run, vm.cpuCores, vm.memoryBytes], [run, 2, 256 << 20]);
  assert.deepEqual(limits, { diskIops: 500, diskBytesPerSecond: 10 << 20, networkBytesPerSecond: 0 });
}

export async function coldMove({ person, manager }) {
  await manager.addVm("crate", { shutdownGraceMillis: 1000, mayPowerOff: true });
  const { host, run } = await manager.start("crate");
  await person.open("/vms/crate");
  await person.action("move");
  await person.tick("vmMove.cold", person.dialog());
  await person.sees(person.text("vmMove.coldMeans"), person.dialog());
  const answer = await person.submit("MoveDialog POST /vms/{vm}/actions/move");
  assert.equal(answer.request().postDataJSON().live, false);
  await manager.until("/vms/crate", (vm) => vm.run > run && vm.state === "running" && vm.host.id !== host.id);
}

export async function snapshots({ person, manager }) {
  await manager.addVm("album");
  const { run } = await manager.start("album");
  await person.open("/vms/album?tab=snapshots");
  const settled = (count) =>
    manager.until(
      "/vms/album/snapshots",
      ({ items }) => items.length === count && items.every(({ stage }) => stage === "ready"),
    );
  const answered = async (key, call) => {
    await person.button(key, person.row("补丁前 12/26")).click();
    await person.submit(call);
  };
  await person.action("snapshot");
  await person.submit("SnapshotDialog POST /vms/{vm}/snapshots");
  await settled(1);
  await person.button("vmPage.edit").click();
  await person.fill({ "table.name": "补丁前 12/26", "vmSnapshot.description": "Kernel 6.1" });
  await person.submit("SnapshotDialog PATCH /vms/{vm}/snapshots/{snapshot}");
  await person.sees("Kernel 6.1");
  await person.picture("snapshot");
  await manager.post("/vms/album/disks", { datastore: "files", sizeBytes: 1024 * 1024 });
  await person.button("vmSnapshot.revert", person.row("补丁前 12/26")).click();
  await person.dialog().getByText("disk1").first().waitFor();
  await person.dialog().getByRole("checkbox").check();
  await person.picture("revert");
  await person.submit("Snapshots POST /vms/{vm}/snapshots/{snapshot}/actions/revert");
  await manager.until("/vms/album", (vm) => vm.run > run && vm.state === "running" && vm.disks.length === 1);
  await manager.powerOff("album");
  const [{ id }] = (await settled(1)).items;

  // A revert breaks off while its disk is away.
  const disk = join(manager.directory("files"), (await manager.get("/vms/album")).disks[0].volume);
  renameSync(disk, `${disk}.away`);
  await manager.post(`/vms/album/snapshots/${id}/actions/revert`, {});
  await manager.until("/vms/album/snapshots", ({ items }) => items[0].problem);
  renameSync(`${disk}.away`, disk);
  await answered("vmSnapshot.giveUp", "Snapshots POST /vms/{vm}/snapshots/{snapshot}/actions/give-up-revert");
  await settled(1);
  await manager.vmIs("album", "stopped");
  await answered("vmSnapshot.delete", "Snapshots DELETE /vms/{vm}/snapshots/{snapshot}");
  await settled(0);
  await person.press("Snapshots PUT /vms/{vm}/snapshot-plan", person.button("snapshot.planBegin"));
  await person.press("Snapshots DELETE /vms/{vm}/snapshot-plan", person.button("snapshot.planEnd"));
  await manager.gone("/vms/album/snapshot-plan");
}

/** In the list: by right click, by the menu of a row, and for a selection. */
export async function copies({ person, manager }) {
  const model = await manager.addVm("model");
  await person.open("/vms");
  await person.rightClick(person.row("model"), "template");
  await person.fill({ "table.name": "pattern" });
  await person.submit("CloneVm POST /volumes");
  assert.ok((await manager.volumeIsReady("pattern")).image);
  await manager.start("model");
  await person.action("clone", person.row("model"));
  await person.fill({ "table.name": "twin" });
  await person.submit("CloneVm POST /vms");
  await manager.volumeIsReady("twin-disk0");
  await person.rightClick(person.row("twin"), "rename");
  await person.fill({ "table.name": "双胞胎 2" });
  await person.submit(patch);
  const twin = await manager.until("/vms/twin", (vm) => vm.displayName === "双胞胎 2");

  const tools = person.page.getByTestId("vm-tools");
  const select = (name) => person.row(name).getByRole("checkbox").check();
  await select("model");
  await select("双胞胎 2");
  await person.picture("vm-list");
  await person.press("vmActions POST /vms/{vm}/actions/stop", agreed(person, "powerOff", tools));
  await person.row("model").locator('[data-vm-state="stopped"]').waitFor();
  const remove = "DeleteDialog DELETE /vms/{vm}";
  const fileOf = (vm) => join(manager.directory("files"), vm.disks[0].volume);
  await person.action("delete", tools);
  await person.row("twin-disk0", person.dialog()).getByText(person.text("vmDelete.goes")).waitFor();
  await person.picture("vm-delete");
  await person.submit(remove);
  for (const vm of [model, twin])
    await manager.until(`/vms/${vm.id}`, ({ status }) => status === 404 && !existsSync(fileOf(vm)));

  const keeper = await manager.addVm("keeper");
  await person.open("/vms/keeper");
  await person.action("delete");
  await person.tick("vmDelete.disks", person.dialog());
  await person.submit(remove);
  await person.page.waitForURL(/\/vms(\?|$)/);
  await manager.gone("/vms/keeper");
  await manager.volumeIsReady("keeper-disk0");
  assert.ok(existsSync(fileOf(keeper)));
}
