// The daily tasks with virtual machines.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { labScene } from "../buttons/desk.mjs";
import { webServer } from "../buttons/servers.mjs";
import { billing } from "./guest.mjs";
import { bootsOf } from "./scene.mjs";

export const disc = "Rescue CD (x64) 2026.iso";
export const newVm = "Intranet portal";

/** The manager derives the identifier from the name that a person has typed. */
export async function named(manager, list, displayName, fits = () => true) {
  const isIt = (item) => item.displayName === displayName && fits(item);
  return (await manager.until(list, ({ items }) => items.some(isIt))).items.find(isIt);
}

export const isReady = ({ stage }) => stage === "ready";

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

const booted = (manager, times) =>
  manager.until("/vms/mail", ({ state }) => state === "running" && bootsOf(manager, "mail") === times);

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

  async "find a VM"({ part, find, manager }) {
    const vm = await manager.get("/vms/orders");
    const { tags, nics } = vm;
    for (const [name, text] of Object.entries({ "by name": "orders data", "by tag": tags[0], "by MAC": nics[0].mac }))
      await part(name, () => find(text, vm));
  },

  async ISO({ part, enter, send, person, page, manager, scene }) {
    await part("upload", async () => {
      const buffer = readFileSync(scene.disc);
      await enter("storage", "/volumes");
      const [chooser] = await Promise.all([page.waitForEvent("filechooser"), person.button("volume.upload").click()]);
      await chooser.setFiles({ name: disc, mimeType: "", buffer });
      await send();
      assert.equal((await named(manager, "/volumes", disc, isReady)).sizeBytes, buffer.length);
    });
  },

  async "VM from ISO"({ part, enter, send, person, manager }) {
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

  async screen({ part, onVm, send, person, page, manager }) {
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

  async image({ part, enter, send, guest, person, manager, scene }) {
    const image = "Small Debian.qcow2";
    await part("fetch", async () => {
      using web = await webServer(scene.address, () => readFileSync(scene.image));
      await enter("storage", "/volumes");
      await person.button("volume.fetch").click();
      await person.fill({ "volume.url": `${web.url}/${encodeURIComponent(image)}` });
      await send();
      await named(manager, "/volumes", image, isReady);
    });
    await part("VM from the image", async () => {
      await enter("vms");
      await person.button("newVm.button").click();
      await person.choose(person.field("newVm.begin"), image);
      await person.fill({
        "table.name": billing.displayName,
        "table.cpu": 1,
        "newVm.memory": 0.25,
        "newVm.disk": 0.25,
      });
      await person.tick("customization.none", person.dialog());
      await send();
      assert.equal(await guest().ask("uname; cat /sys/devices/system/cpu/present; sizes"), "Linux 0 256");
      await guest().write(0, "system");
    });
  },

  async "start on a chosen host"({ part, onVm, send, person, manager }) {
    await part("start on", async () => {
      // The dialog proposes the first one.
      const { host } = (await manager.get("/vms/mail/start-targets")).items[1];
      await onVm("mail", "stopped", "startOn");
      await person.row(host.name, person.dialog()).click();
      await send();
      assert.equal((await booted(manager, 1)).host.id, host.id);
    });
  },

  async "reset, shut down"({ part, onVm, send, manager }) {
    await part("reset", async () => {
      await onVm("mail", "running", "reset");
      await send();
      await booted(manager, 2);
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

  async "change the ISO"({ part, openVm, person, page, manager }) {
    await part("disc", async () => {
      const { file } = await named(manager, "/volumes", disc);
      await openVm("build", "hardware");
      await person.choose(person.field("hardware.cdrom", page), disc);
      await manager.until("/vms/build", (vm) => vm.hardware.disc?.volume === file);
    });
  },

  async rename({ part, onVm, send, person, manager }) {
    await part("rename", async () => {
      await onVm("files", "running", "rename");
      await person.fill({ "table.name": "Team files" });
      await send();
      await manager.until("/vms/files", (vm) => vm.displayName === "Team files");
    });
  },

  async delete({ part, onVm, send, person, manager }) {
    await part("delete", async () => {
      await onVm("old-wiki", "stopped", "delete");
      await person.sees(person.text("vmDelete.goes"), person.dialog());
      await send();
      await manager.gone("/vms/old-wiki");
      await manager.gone("/volumes/old-wiki-disk0");
    });
  },
};
