import assert from "node:assert/strict";

export async function suspend({ person, manager }) {
  await manager.addVm("sleeper");
  await manager.start("sleeper");
  await person.open("/vms/sleeper?tab=snapshots");
  const agreed = (key) => async () => {
    await person.action(key);
    await person.agree();
  };
  const suspended = async () => {
    await person.press("vmActions POST /vms/{vm}/actions/suspend", agreed("suspend"));
    await manager.until("/vms/sleeper", (vm) => vm.suspended && vm.state === "stopped");
    await person.sees(person.text("suspend.notice"));
  };
  const runs = (after) =>
    manager.until("/vms/sleeper", (vm) => vm.run > after && vm.state === "running" && !vm.suspended && !vm.recovery);

  await suspended();
  await person.picture("suspended");
  await person.press("vmActions POST /vms/{vm}/actions/start", () => person.action("resume"));
  const { run } = await runs(0);

  // The dialog keeps the state that the page had when it was opened.
  await person.sees(person.text("vm.running"), person.page.locator("main .page-head"));
  await person.action("snapshot");
  await person.tick("suspend.include", person.dialog());
  const taken = await (await person.submit("SnapshotDialog POST /vms/{vm}/snapshots")).json();
  assert.equal(taken.holdsMemory, true);
  await person.button("vmSnapshot.revert", person.row(taken.displayName)).click();
  await person.sees(person.text("suspend.revertMeans"), person.dialog());
  await person.picture("revert-memory");
  await person.submit("Snapshots POST /vms/{vm}/snapshots/{snapshot}/actions/revert");
  await runs(run);

  await suspended();
  await person.press("vmActions POST /vms/{vm}/actions/discard-memory", agreed("discardMemory"));
  await manager.until("/vms/sleeper/snapshots", ({ items }) => items.length === 1);
  await manager.until("/vms/sleeper", (vm) => vm.state === "stopped" && !vm.suspended);
  await manager.delete("/vms/sleeper?disks=true");
}
