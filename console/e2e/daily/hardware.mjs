// The daily tasks with a guest's CPU and network adapters, and its restart.
import assert from "node:assert/strict";
import { billing } from "./guest.mjs";

const path = `/vms/${billing.name}`;

export const hardwareTasks = {
  async "change CPU"({ part, onVm, openVm, guest, person, page, manager }) {
    await part("CPU and memory", async () => {
      await openVm(billing.name, "hardware");
      await person.fill({ "table.cpu": 2, "newVm.memory": 0.375 }, page);
      await person.button("vmCard.save").first().click();
      await manager.until(path, (vm) => vm.cpuCores === 2 && vm.memoryBytes === 384 << 20);
    });
    await part("start", async () => {
      await onVm(billing.name, "stopped", "start");
      assert.equal(await guest().ask("cat /sys/devices/system/cpu/present"), "0-1");
      assert.ok(Number(await guest().ask("awk '/MemTotal/ { print $2 }' /proc/meminfo")) > 256 << 10);
    });
  },

  async "restart a guest"({ part, onVm, send, guest, manager }) {
    await part("restart", async () => {
      const [{ run }, boot] = [await manager.get(path), await guest().boot()];
      await onVm(billing.name, "running", "restart");
      await send();
      await manager.until(path, (vm) => vm.run > run && vm.state === "running");
      assert.notEqual(await guest().boot(), boot);
      assert.equal(await guest().lastShutdown(), boot);
    });
  },

  async "add card"({ part, openVm, send, guest, person, manager }) {
    await part("card", async () => {
      await openVm(billing.name, "hardware");
      await person.button("vmHardware.addCard").click();
      await send();
      const { nics } = await manager.until(path, (vm) => vm.nics.length === 2);
      await guest().says("cat /sys/class/net/eth*/address", nics.map(({ mac }) => mac).join(" "));
    });
  },

  async "disconnect a card"({ part, openVm, guest, person, manager }) {
    const row = person.row((await manager.get(path)).nics[0].mac);
    const carrier = "cat /sys/class/net/eth0/carrier";
    await part("disconnect", async () => {
      await guest().setAddress(billing.address);
      await guest().reaches(true);
      await openVm(billing.name, "hardware");
      await person.confirmed(person.button("devices.disconnect", row))();
      await guest().says(carrier, 0);
      await guest().reaches(false);
    });
    await part("connect", async () => {
      await openVm(billing.name, "hardware");
      await person.button("devices.connect", row).click();
      await guest().says(carrier, 1);
      await guest().reaches(true);
    });
  },
};
