import assert from "node:assert/strict";

export async function restart({ person, manager }) {
  await manager.addVm("phoenix");
  await manager.patch("/vms/phoenix", { shutdownGraceMillis: 1000 });
  const { items } = await manager.until("/vms/phoenix/start-targets", (hosts) => hosts.items?.[1]?.fits);
  // The dialog has chosen the first one.
  const { host } = items[1];
  await person.open("/vms/phoenix");
  await person.action("startOn");
  await person.row(host.name, person.dialog()).getByText(person.text("vmStartOn.fits"), { exact: true }).click();
  await person.button("vmStartOn.on", person.dialog(), { host: host.name }).waitFor();
  await person.picture("vm-start-on");
  await person.submit("StartOnDialog POST /vms/{vm}/actions/start");
  const first = await manager.until("/vms/phoenix", (vm) => vm.state === "running" && !vm.recovery);
  assert.equal(first.host.id, host.id);

  await manager.patch("/vms/phoenix", { memoryBytes: 128 << 20 });
  await person.action("restart");
  // Without a system, the guest does not react.
  await person.tick("vmRestart.kill", person.dialog());
  await person.picture("vm-restart");
  await person.submit("RestartDialog POST /vms/{vm}/actions/restart");
  const second = await manager.until("/vms/phoenix", (vm) => vm.run > first.run && vm.state === "running");
  assert.deepEqual([second.host.id, second.memoryBytes], [host.id, 128 << 20]);

  await manager.powerOff("phoenix");
  await manager.delete("/vms/phoenix?disks=true");
}
