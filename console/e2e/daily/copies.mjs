// The daily tasks with templates, snapshots and clones.
import assert from "node:assert/strict";
import { billing } from "./guest.mjs";
import { isReady, named } from "./vms.mjs";

const path = `/vms/${billing.name}`;
const template = "Billing 2026";
const [cold, warm] = ["Before patch 12/26", "With memory"];

const taken = (manager, name) => named(manager, `${path}/snapshots`, name, isReady);
const runsAfter = (manager, run) =>
  manager.until(path, (vm) => vm.run > run && vm.state === "running" && !vm.suspended && !vm.recovery);

async function revertTo(name, { openVm, send, person, manager }) {
  const { run } = await manager.get(path);
  await openVm(billing.name, "snapshots");
  await person.button("vmSnapshot.revert", person.row(name)).click();
  await send();
  await runsAfter(manager, run);
  await taken(manager, name);
}

export const templateTasks = {
  async "template with two disks"({ part, onVm, send, person, manager }) {
    await part("shut the original down", async () => {
      await onVm(billing.name, "running", "shutDown");
      await send();
      await manager.vmIs(billing.name, "stopped");
    });
    await part("template", async () => {
      await onVm(billing.name, "stopped", "template");
      await person.fill({ "table.name": template });
      await send();
      const made = await named(manager, "/volumes", template, isReady);
      assert.deepEqual([made.template.cpuCores, made.template.memoryBytes], [1, 256 << 20]);
      assert.equal((await manager.volumeIsReady(`${made.name}-disk1`)).sizeBytes, 512 << 20);
    });
  },

  async "deploy a template"({ part, meanwhile, enter, send, guest, person, manager }) {
    await part("deploy", async () => {
      await enter("vms", "/templates");
      await person.button("templates.deploy", person.row(template)).click();
      await person.fill({ "table.name": "Billing test" });
      await person.tick("customization.customize", person.dialog());
      await person.fill({ "guest.hostName": "billing7", "newVm.address": "10.77.3.51/24" });
      await send();
    });
    meanwhile("its guest", async () => {
      const { name } = await named(manager, "/vms", "Billing test");
      await guest(name).says("sizes; get 0 0; get 1 0", "256 512 system data");
      await manager.until(`/vms/${name}/customization`, ({ state }) => state === "done");
      assert.match(await guest(name).ask("hostname; ip -o address"), /^billing7 .* 10\.77\.3\.51\/24 /);
      await guest(name).reaches(true);
    });
  },
};

export const snapshotTasks = {
  async snapshot({ part, onVm, send, guest, person, manager }) {
    await part("snapshot", async () => {
      const [boot, description] = [await guest().boot(), "Kernel and database, before the monthly patches."];
      await onVm(billing.name, "running", "snapshot");
      await person.fill({ "table.name": cold, "vmSnapshot.description": description });
      await send();
      assert.equal((await taken(manager, cold)).description, description);
      assert.equal(await guest().boot(), boot);
    });
  },

  async revert(given) {
    const { part, guest } = given;
    await part("revert", async () => {
      const boot = await guest().boot();
      for (const disk of [0, 1, 2]) await guest().write(disk, "patched");
      await revertTo(cold, given);
      assert.notEqual(await guest().boot(), boot);
      await guest().says("get 0 0; get 1 0; get 2 0", "system moved logs");
      await guest().setAddress(billing.address);
    });
  },

  async "snapshot with memory"(given) {
    const { part, onVm, send, guest, person, manager } = given;
    // The guest's files lie in its memory.
    const before = await guest().ask("echo open >/tmp/note; boot; cat /tmp/note; get 0 0");
    await part("take it", async () => {
      await onVm(billing.name, "running", "snapshot");
      await person.fill({ "table.name": warm });
      await person.tick("suspend.include", person.dialog());
      await send();
      assert.ok((await taken(manager, warm)).holdsMemory);
    });
    await part("revert to it", async () => {
      await guest().says("echo lost >/tmp/note; cat /tmp/note", "lost");
      await guest().write(0, "patched");
      await revertTo(warm, given);
      assert.equal(await guest().ask("boot; cat /tmp/note; get 0 0"), before);
    });
  },

  async "list all snapshots"({ part, enter, person, manager }) {
    await part("list", async () => {
      await manager.post("/vms/orders/snapshots", { name: "forgotten" });
      await named(manager, "/vms/orders/snapshots", "forgotten", isReady);
      await enter("storage", "/snapshots");
      for (const name of [cold, warm]) await person.sees(billing.displayName, person.row(name));
      await person.sees("Orders database", person.row("forgotten"));
    });
  },

  async suspend({ part, onVm, send, guest, manager }) {
    const [{ run }, boot] = [await manager.get(path), await guest().boot()];
    await part("suspend", async () => {
      await guest().ask("echo asleep >/tmp/note");
      await onVm(billing.name, "running", "suspend");
      await send();
      await manager.until(path, (vm) => vm.suspended && vm.state === "stopped" && !vm.host);
    });
    await part("resume", async () => {
      await onVm(billing.name, "stopped", "resume");
      await runsAfter(manager, run);
      assert.equal(await guest().ask("boot; cat /tmp/note"), `${boot} asleep`);
      await guest().reaches(true);
    });
  },
};

export const cloneTasks = {
  async clone({ part, meanwhile, onVm, send, guest, person, manager }) {
    const [boot, copy] = [await guest().boot(), "Billing copy"];
    await part("clone", async () => {
      await onVm(billing.name, "running", "clone");
      await person.fill({ "table.name": copy });
      await send();
      const { name } = await named(manager, "/vms", copy);
      for (const disk of [0, 1, 2]) await manager.volumeIsReady(`${name}-disk${disk}`);
      assert.equal(await guest().boot(), boot);
    });
    const { name } = await named(manager, "/vms", copy);
    await part("start the clone", () => onVm(name, "stopped", "start"));
    meanwhile("its guest", async () => {
      await guest(name).says("get 0 0; get 1 0; get 2 0", "system moved logs");
      assert.notEqual(await guest(name).ask("cat /sys/class/net/eth0/address"), (await manager.get(path)).nics[0].mac);
    });
  },
};
