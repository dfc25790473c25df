// The daily tasks with disks, datastores, backups and imports.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { bootable } from "../buttons/manager.mjs";
import { billing } from "./guest.mjs";
import { datastore } from "./scene.mjs";
import { named } from "./vms.mjs";

function vmdk(folder) {
  writeFileSync(join(folder, "disk.raw"), bootable(Buffer.alloc(4 << 20)));
  execFileSync("qemu-img", ["convert", "-O", "vmdk", "disk.raw", "accounting.vmdk"], { cwd: folder });
  return join(folder, "accounting.vmdk");
}

async function backedUpByPolicy(manager, name) {
  const isIt = ({ kind, vm, stage }) => kind === "backup" && vm === name && stage === "done";
  await manager.until("/backup-jobs", ({ items }) => items.some(isIt));
  const { items } = await manager.get("/backup-repositories/vault/backups");
  assert.equal(items.find(({ vm }) => vm.name === name).policy, "nightly");
}

const path = `/vms/${billing.name}`;

export const diskTasks = {
  async datastore({ part, meanwhile, enter, send, person, manager }) {
    async function add() {
      await enter("storage");
      await person.button("datastores.add").click();
      await person.tick("datastores.directory", person.dialog());
      await person.fill({ "table.name": "nas-02", "datastores.path": manager.directory("nas-02") });
      await send();
      await person.row("nas-02").waitFor();
    }
    await part("add", add, { remark: "the share is mounted on the hosts beforehand" });
    meanwhile("every host has it", () => manager.datastoreIsReady("nas-02"));
  },

  async "add disk"({ part, openVm, send, guest, person, manager }) {
    await part("add a disk", async () => {
      await openVm(billing.name, "hardware");
      await person.button("vmHardware.addDisk").click();
      await person.fill({ "newVm.disk": 0.25 });
      await send();
      await manager.until(path, (vm) => vm.disks[1]?.sizeBytes === 256 << 20);
      await guest().says("sizes", "256 256");
      await guest().write(1, "data");
    });
  },

  async "grow disk"({ part, openVm, send, guest, person, manager }) {
    await part("grow a disk", async () => {
      await openVm(billing.name, "hardware");
      await person.button("vmHardware.grow", person.row("disk1")).click();
      await person.fill({ "vmHardware.newSize": 0.5 });
      await send();
      await manager.until(path, (vm) => vm.disks[1].sizeBytes === 512 << 20);
      await guest().says("sizes", "256 512");
      assert.equal(await guest().read(1), "data");
    });
  },
};

export const datastoreTasks = {
  async "hot-add a disk on another datastore"({ part, enter, openVm, send, guest, person, manager }) {
    await part("its free space", async () => {
      await manager.datastoreIsReady("nas-02");
      await enter("storage");
      await person.sees(/[GT]iB/, person.row("nas-02"));
    });
    await part("hot-add", async () => {
      const boot = await guest().boot();
      await openVm(billing.name, "hardware");
      await person.button("vmHardware.addDisk").click();
      await person.fill({ "newVm.disk": 0.125 });
      await person.choose(person.field("volume.datastore"), "nas-02");
      await send();
      await manager.until(path, (vm) => vm.disks[2]?.datastore.name === "nas-02");
      await guest().says("sizes", "256 512 128");
      await guest().write(2, "logs");
      assert.equal(await guest().boot(), boot);
    });
  },

  async "move a disk"({ part, openVm, send, guest, person, manager }) {
    await part("storage migration", async () => {
      const boot = await guest().boot();
      await openVm(billing.name, "hardware");
      await person.button("datastores.move", person.row("disk1")).click();
      await person.choose(person.field("volume.datastore"), "nas-02");
      await send();
      await manager.until(path, (vm) => vm.disks[1].datastore.name === "nas-02");
      assert.deepEqual([await guest().boot(), await guest().read(1)], [boot, "data"]);
      await guest().write(1, "moved");
    });
  },
};

export const backupTasks = {
  async repository({ part, enter, send, person, manager }) {
    await part("repository", async () => {
      const [location, password] = [join(manager.directory("backups"), "vault"), "a long passphrase"];
      await enter("protection", "/backups");
      await person.button("backups.addRepository").click();
      await person.fill({ "backups.name": "vault", "backups.location": location });
      await person.fill({ "backups.password": password, "backups.passwordAgain": password });
      await send();
      await manager.until("/backup-repositories", ({ items }) => items.length === 1);
    });
  },

  async "back up"({ part, onVm, send, person, manager }) {
    await part("back up", async () => {
      await onVm(billing.name, "running", "backUp");
      await person.field("backups.repository").waitFor();
      await send();
      await manager.until("/backup-jobs", ({ items }) => items.some(({ stage }) => stage === "done"));
      assert.equal((await manager.get("/backup-repositories/vault/backups")).items[0].vm.name, billing.name);
    });
  },

  async restore({ part, meanwhile, onVm, openVm, send, guest, person, manager }) {
    const restored = () => named(manager, "/vms", person.text("backups.restoredName", { name: billing.displayName }));
    await part("restore", async () => {
      await guest().write(1, "after-the-backup");
      await openVm(billing.name, "backups");
      await person.button("backups.restore").click();
      await person.choose(person.field("backups.datastore"), datastore);
      await send();
      const isRestored = ({ kind, state }) => kind === "restore" && state === "done";
      await manager.until("/tasks", ({ items }) => items.some(isRestored));
      await manager.disksAreReady((await restored()).name);
    });
    const { name } = await restored();
    await part("start the restored VM", () => onVm(name, "stopped", "start"));
    meanwhile("its guest", () => guest(name).says("get 0 0; get 1 0; get 2 0", "system moved logs"));
  },

  async "backup policy"({ part, meanwhile, enter, send, person, manager }) {
    await part("policy", async () => {
      await enter("protection", "/backups");
      await person.tab("backups.policies");
      await person.button("backups.addPolicy").click();
      // With a window of a whole day, its first backups begin at once.
      await person.fill({ "backups.name": "nightly", "backups.tag": "postgres", "backups.windowHours": 24 });
      await send();
      await manager.until("/backup-policies", ({ items }) => items[0]?.tag === "postgres");
    });
    meanwhile("its first backup", () => backedUpByPolicy(manager, "orders"));
  },

  async "tags for a policy"({ part, meanwhile, onVm, send, person, manager }) {
    await part("tag", async () => {
      await onVm("files", "running", "tags");
      await person.enter(person.field("list.addTags"), "postgres");
      await send();
    });
    meanwhile("the policy backs it up", () => backedUpByPolicy(manager, "files"));
  },

  async "import a VMDK"({ part, enter, look, person, page, manager }) {
    await part("import", async () => {
      await enter("vms");
      await page.getByRole("link", { name: person.text("imports.title"), exact: true }).click();
      const [chooser] = await Promise.all([page.waitForEvent("filechooser"), person.button("imports.choose").click()]);
      await chooser.setFiles(vmdk(manager.directory("export")));
      await person.fill({ "table.cpu": 1, "newVm.memory": 0.25 }, page);
      await look();
      await person.button("imports.title").click();
      await person.sees(`${person.text("imports.done")} accounting`);
      await manager.disksAreReady("accounting");
      assert.equal((await manager.get("/vms/accounting")).disks[0].sizeBytes, 4 << 20);
    });
  },
};
