import assert from "node:assert/strict";

const plug = "SharedDisk POST /vms/{vm}/disks";
/** That of the lab's own VM, which is deleted before the first trial. */
const freeLun = 11;

export async function sharedDisks({ person, manager }) {
  const target = (await manager.get("/datastores")).items.find(({ iscsi }) => iscsi);
  for (const vm of ["node1", "node2"]) await manager.addVm(vm);

  await person.open("/vms/node1");
  await person.tab("vmTab.hardware");
  await person.button("sharedDisk.add").click();
  await person.fill({ "newVm.disk": 1 });
  await person.submit(plug);
  await manager.volumeIsReady("node1-disk1");

  await person.open("/vms/node2");
  await person.tab("vmTab.hardware");
  await person.button("sharedDisk.add").click();
  await person.tick("sharedDisk.volume", person.dialog());
  await person.choose(person.field("sharedDisk.kind"), "node1-disk1 · files · 1 GiB");
  await person.picture("shared-volume");
  await person.submit(plug);
  await person.row("disk1").getByRole("link", { name: "node1" }).waitFor();

  await person.button("sharedDisk.add").click();
  await person.tick("sharedDisk.lun", person.dialog());
  await person.fill({ "sharedDisk.lunNumber": freeLun });
  await person.choose(person.field("sharedDisk.target"), target.name);
  await person.tick("sharedDisk.reservations", person.dialog());
  await person.picture("shared-lun");
  await person.submit(plug);
  await person.sees(person.text("sharedDisk.reservations"), person.row("disk2"));
  await person.picture("shared-disks");

  await manager.delete("/vms/node1?disks=true");
  assert.equal((await manager.get("/volumes/node1-disk1")).stage, "ready");
  await manager.delete("/vms/node2?disks=true");
}
