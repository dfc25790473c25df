// The daily tasks with virtual machines.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { labScene } from "../buttons/desk.mjs";
import { bootsOf } from "./scene.mjs";

export const disc = "Rescue CD (x64) 2026.iso";
export const newVm = "Intranet portal";

/** The manager derives the identifier from the name that a person has typed. */
export async function named(manager, list, displayName, fits = () => true) {
  const isIt = (item) => item.displayName === displayName && fits(item);
  return (await manager.until(list, ({ items }) => items.some(isIt))).items.find(isIt);
}

const isReady = ({ stage }) => stage === "ready";

/** How many pixels of the guest's screen are lit. */
function litPixels() {
  const canvas = document.querySelector('[data-testid="screen"] canvas');
  if (!canvas?.width) return 0;
  const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
  return data.filter((value, at) => at % 4 === 0 && value > 100).length;
}

/** The cursor blinks with fewer pixels than this. */
const wordPixels = 60;

/** Asked from here, for the console's content security policy lets no page evaluate a text. */
async function lights(page, least, most = Number.POSITIVE_INFINITY) {
  let lit = 0;
  for (const end = Date.now() + labScene.limitMillis; Date.now() < end; await page.waitForTimeout(300)) {
    lit = await page.evaluate(litPixels);
    if (lit > least && lit < most) return lit;
  }
  assert.fail(`${lit} pixels are lit, not between ${least} and ${most}`);
}

async function showsMore(page, typing) {
  const before = await page.evaluate(litPixels);
  await typing();
  await lights(page, before + wordPixels);
}

export const vmTasks = {
  async "see the cluster's health"({ part, enter, page, manager }) {
    await part("hosts and VMs", async () => {
      for (const { name, state } of (await manager.get("/hosts")).items)
        await page.locator(`article[data-host="${name}"][data-state="${state}"]`).waitFor();
      for (const { name, state } of (await manager.get("/vms")).items)
        await page.locator(`[data-vm="${name}"][data-vm-state="${state}"]`).waitFor();
    });
    await part("protection", async () => {
      await enter("protection");
      await page.locator(`.ready-verdict[data-state="${(await manager.get("/readiness")).state}"]`).waitFor();
    });
  },

  async "find a VM"({ part, look, page, manager }) {
    const { displayName, tags, nics } = await manager.get("/vms/orders");
    for (const [name, text] of Object.entries({ "by name": "orders data", "by tag": tags[0], "by MAC": nics[0].mac }))
      await part(name, async () => {
        await page.getByTestId("search").click();
        await page.keyboard.type(text);
        const found = page.locator('.found[data-fresh="true"] [data-found="vm orders"]');
        await found.waitFor();
        await look();
        await found.click();
        await page.locator("h1", { hasText: displayName }).waitFor();
      });
  },

  async "upload an ISO"({ part, enter, send, person, page, manager, scene }) {
    await part("upload", async () => {
      const buffer = readFileSync(scene.disc);
      await enter("storage", "/volumes");
      const [chooser] = await Promise.all([page.waitForEvent("filechooser"), person.button("volume.upload").click()]);
      await chooser.setFiles({ name: disc, mimeType: "", buffer });
      await send();
      assert.equal((await named(manager, "/volumes", disc, isReady)).sizeBytes, buffer.length);
    });
  },

  async "create a VM"({ part, enter, send, person, manager }) {
    await part("create", async () => {
      await enter("vms");
      await person.button("newVm.button").click();
      await person.fill({ "table.name": newVm, "table.cpu": 1, "newVm.memory": 0.25, "newVm.disk": 1 });
      await person.choose(person.field("vmPage.folder"), "/Office");
      await person.choose(person.field("newVm.begin"), disc);
      await send();
      const vm = await named(manager, "/vms", newVm, ({ state }) => state === "running");
      assert.deepEqual([vm.folder.name, vm.memoryBytes, vm.disks[0].sizeBytes], ["Office", 256 << 20, 1 << 30]);
      assert.ok(vm.hardware.disc);
    });
  },

  async "use the screen"({ part, onVm, send, person, page, manager }) {
    const { name } = await named(manager, "/vms", newVm);
    async function open() {
      await onVm(name, "running", "screen");
      const { host } = await manager.get(`/vms/${name}`);
      await page.locator(`[data-testid="screen"][data-host="${host.name}"] canvas`).waitFor();
      // The BIOS has written more than this, and the disc's program has then cleared the screen.
      await lights(page, wordPixels, 800);
    }
    await part("screen", async () => {
      await open();
      await page.locator('[data-testid="screen"] canvas').click();
      await showsMore(page, () => page.keyboard.type("mount ", { delay: 50 }));
    });
    await part("paste", async () => {
      await open();
      await person.button("vmScreen.paste").click();
      await person.dialog().locator("textarea").fill("/dev/vda1 /mnt");
      await showsMore(page, send);
    });
    await part("Ctrl-Alt-Del", async () => {
      await onVm(name, "running", "screen");
      const typed = await lights(page, wordPixels);
      await person.button("screen.ctrlAltDel").click();
      // The BIOS boots the disc again, and what was typed is gone.
      await lights(page, wordPixels, typed - 2 * wordPixels);
    });
  },

  async "start, shut down, reset"({ part, onVm, send, manager }) {
    const booted = (times) =>
      manager.until("/vms/mail", ({ state }) => state === "running" && bootsOf(manager, "mail") === times);
    await part("start", async () => {
      await onVm("mail", "stopped", "start");
      await booted(1);
    });
    await part("reset", async () => {
      await onVm("mail", "running", "reset");
      await send();
      await booted(2);
    });
    await part("shut down", async () => {
      await onVm("mail", "running", "shutDown");
      await send();
      await manager.vmIs("mail", "stopped");
    });
  },

  async "power off a hung VM"({ part, onVm, send, manager }) {
    await part("power off", async () => {
      await onVm("build", "running", "powerOff");
      await send();
      await manager.vmIs("build", "stopped");
    });
  },

  async "change CPU, memory, cards, disc"({ part, openVm, send, person, page, manager }) {
    await part("CPU and memory", async () => {
      await openVm("build", "hardware");
      await person.fill({ "table.cpu": 2, "newVm.memory": 0.25 }, page);
      await person.button("vmCard.save").first().click();
      await manager.until("/vms/build", (vm) => vm.cpuCores === 2 && vm.memoryBytes === 256 << 20);
    });
    await part("card", async () => {
      await openVm("files", "hardware");
      await person.button("vmHardware.addCard").click();
      await send();
      await manager.until("/vms/files", (vm) => vm.nics.length === 2);
    });
    await part("disc", async () => {
      const { file } = await named(manager, "/volumes", disc);
      await openVm("build", "hardware");
      await person.choose(person.field("hardware.cdrom", page), disc);
      await manager.until("/vms/build", (vm) => vm.hardware.disc?.volume === file);
    });
  },

  async "add or grow a disk"({ part, openVm, send, person, manager }) {
    const hasDisk = (bytes) => manager.until("/vms/files", (vm) => vm.disks[1]?.sizeBytes === bytes);
    await part("add a disk", async () => {
      await openVm("files", "hardware");
      await person.button("vmHardware.addDisk").click();
      await person.fill({ "newVm.disk": 1 });
      await send();
      await hasDisk(2 ** 30);
    });
    await part("grow a disk", async () => {
      await openVm("files", "hardware");
      await person.button("vmHardware.grow", person.row("disk1")).click();
      await person.fill({ "vmHardware.newSize": 2 });
      await send();
      await hasDisk(2 ** 31);
    });
  },

  async "snapshot, revert"({ part, onVm, openVm, send, person, manager }) {
    const [name, description] = ["Before patch 12/26", "Kernel and database, before the monthly patches."];
    const taken = () => named(manager, "/vms/orders/snapshots", name, isReady);
    await part("snapshot", async () => {
      await onVm("orders", "running", "snapshot");
      await person.fill({ "table.name": name, "vmSnapshot.description": description });
      await send();
      assert.equal((await taken()).description, description);
    });
    await part("revert", async () => {
      const { run } = await manager.get("/vms/orders");
      await openVm("orders", "snapshots");
      await person.button("vmSnapshot.revert", person.row(name)).click();
      await send();
      await manager.until("/vms/orders", (vm) => vm.run > run && vm.state === "running");
      await taken();
    });
  },

  async "clone, template"({ part, onVm, send, person, manager }) {
    await part("clone", async () => {
      await onVm("web-01", "running", "clone");
      await person.fill({ "table.name": "Web shop 03" });
      await send();
      await manager.disksAreReady((await named(manager, "/vms", "Web shop 03")).name);
      assert.equal((await manager.get("/vms/web-01")).state, "running");
    });
    await part("template", async () => {
      await onVm("build", "stopped", "template");
      await person.fill({ "table.name": "Build agent 2026" });
      await send();
      assert.equal((await named(manager, "/volumes", "Build agent 2026", isReady)).template.cpuCores, 2);
    });
  },

  async "rename or delete a VM"({ part, onVm, send, person, manager }) {
    await part("rename", async () => {
      await onVm("files", "running", "rename");
      await person.fill({ "table.name": "Team files" });
      await send();
      await manager.until("/vms/files", (vm) => vm.displayName === "Team files");
    });
    await part("delete", async () => {
      await onVm("old-wiki", "stopped", "delete");
      await person.sees(person.text("vmDelete.goes"), person.dialog());
      await send();
      await manager.gone("/vms/old-wiki");
      await manager.gone("/volumes/old-wiki-disk0");
    });
  },
};
