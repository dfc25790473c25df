import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

const change = "useVmDetail PATCH /vms/{vm}";

/** A selection gets a tag and a priority. The list is saved as CSV, and the audit tells of the change. */
export async function selection({ person, manager }) {
  const { page } = person;
  await manager.addVm("l-one", { displayName: "网银 一" });
  await manager.addVm("l-two");
  await manager.patch("/vms/l-two", { tags: ["old"] });
  await person.open("/vms");
  const tools = page.getByTestId("vm-tools");
  for (const name of ["网银 一", "l-two"]) await person.row(name).getByRole("checkbox").check();
  await person.action("tags", tools);
  await person.enter(person.field("list.addTags"), "tier1");
  await person.choose(person.field("list.removeTags"), "old");
  await person.submit(change);
  await person.action("priority", tools);
  await person.choose(person.field("vmHa.priority"), person.text("vmHa.priorities.high"));
  await person.submit(change);
  for (const name of ["l-one", "l-two"])
    await manager.until(`/vms/${name}`, (vm) => vm.priority === "high" && String(vm.tags) === "tier1");

  await person.open("/vms?vms.tag=tier1");
  await person.row("l-two").waitFor();
  await person.row("网银 一").waitFor();
  const [file] = await Promise.all([page.waitForEvent("download"), person.button("list.csv").click()]);
  assert.match(readFileSync(await file.path(), "utf8"), /^\uFEFF.*\r\n(.*,tier1,.*\r\n){2}$/);
  await person.picture("vm-tags");
  await person.open("/vms/l-one?tab=audit");
  await person.sees(/admin .*网银 一.*tier1/);
  await person.picture("vm-audit");
}

export async function allSnapshots({ person, manager }) {
  await manager.addVm("l-album");
  await manager.start("l-album");
  for (const name of ["l-first", "l-second"]) {
    await manager.post("/vms/l-album/snapshots", { name });
    await manager.until("/vms/l-album/snapshots", ({ items }) => items.every(({ stage }) => stage === "ready"));
  }
  await manager.until("/snapshots?vm=l-album", ({ items }) => items.every(({ sizeBytes }) => sizeBytes >= 0));
  await person.open("/snapshots");
  for (const name of ["l-first", "l-second"]) await person.row(name).getByRole("checkbox").check();
  await person.picture("all-snapshots");
  await person.action("delete", person.page.locator(".toolbar-chosen"));
  await person.press("SnapshotsPage DELETE /vms/{vm}/snapshots/{snapshot}", person.agree);
  await manager.until("/vms/l-album/snapshots", ({ items }) => items.length === 0);
}
