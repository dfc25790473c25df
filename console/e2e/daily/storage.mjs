// The daily tasks with datastores, backups and imports.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { bootable } from "../buttons/manager.mjs";
import { datastore } from "./scene.mjs";
import { named } from "./vms.mjs";

function vmdk(folder) {
  writeFileSync(join(folder, "disk.raw"), bootable(Buffer.alloc(4 << 20)));
  execFileSync("qemu-img", ["convert", "-O", "vmdk", "disk.raw", "accounting.vmdk"], { cwd: folder });
  return join(folder, "accounting.vmdk");
}

export const storageTasks = {
  async "back up, policy, restore"({ part, enter, onVm, openVm, send, person, manager }) {
    await part("repository", async () => {
      const [location, password] = [join(manager.directory("backups"), "vault"), "a long passphrase"];
      await enter("protection", "/backups");
      await person.button("backups.addRepository").click();
      await person.fill({ "backups.name": "vault", "backups.location": location });
      await person.fill({ "backups.password": password, "backups.passwordAgain": password });
      await send();
      await manager.until("/backup-repositories", ({ items }) => items.length === 1);
    });
    await part("back up", async () => {
      await onVm("web-02", "running", "backUp");
      await person.field("backups.repository").waitFor();
      await send();
      await manager.until("/backup-jobs", ({ items }) => items.some(({ stage }) => stage === "done"));
      assert.equal((await manager.get("/backup-repositories/vault/backups")).items[0].vm.name, "web-02");
    });
    await part("policy", async () => {
      await enter("protection", "/backups");
      await person.tab("backups.policies");
      await person.button("backups.addPolicy").click();
      await person.fill({ "backups.name": "nightly", "backups.tag": "postgres" });
      await send();
      await manager.until("/backup-policies", ({ items }) => items[0]?.tag === "postgres");
    });
    await part("restore", async () => {
      await openVm("web-02", "backups");
      await person.button("backups.restore").click();
      await person.choose(person.field("backups.datastore"), datastore);
      await send();
      const isRestored = ({ kind, state }) => kind === "restore" && state === "done";
      await manager.until("/tasks", ({ items }) => items.some(isRestored));
      const copy = await named(manager, "/vms", person.text("backups.restoredName", { name: "Web shop 02" }));
      await manager.disksAreReady(copy.name);
    });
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

  async "add a datastore"({ part, enter, send, person, manager }) {
    const remark = "the share is mounted on the hosts beforehand";
    await part(
      "add",
      async () => {
        await enter("storage");
        await person.button("datastores.add").click();
        await person.tick("datastores.directory", person.dialog());
        await person.fill({ "table.name": "nas-02", "datastores.path": manager.directory("nas-02") });
        await send();
        await manager.datastoreIsReady("nas-02");
        await person
          .row("nas-02")
          .getByText(/[GT]iB/)
          .first()
          .waitFor();
      },
      { remark },
    );
  },
};
