import assert from "node:assert/strict";
import { mkdirSync, renameSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const setLabel = "deviceActions POST /hosts/{host}/actions/label-devices";
const changeVm = "useVmDetail PATCH /vms/{vm}";
const [card, first, second, gpu, nvme] = ["01:00.0", "01:10.0", "01:10.2", "05:00.0", "06:00.0"].map(
  (at) => `0000:${at}`,
);

/** The lab's agents read this folder instead of /sys. No VM can start with such a device. */
function inventDevices(root) {
  const draft = `${root}.new`;
  const devices = [
    [card, "8086", "10c9", "020000"],
    [first, "8086", "10ca", "020000"],
    [second, "8086", "10ca", "020000"],
    [gpu, "10de", "1eb8", "030200"],
    [nvme, "144d", "a808", "010802"],
  ];
  const at = (address, file = "") => join(draft, "bus/pci/devices", address, file);
  for (const [group, [address, ...ids]] of devices.entries()) {
    mkdirSync(at(address), { recursive: true });
    for (const file of ["vendor", "device", "class"]) writeFileSync(at(address, file), `0x${ids.shift()}\n`);
    mkdirSync(join(draft, `kernel/iommu_groups/${group}/devices`, address), { recursive: true });
    symlinkSync(join(root, `kernel/iommu_groups/${group}`), at(address, "iommu_group"));
  }
  mkdirSync(at(card, "net/eth0"), { recursive: true });
  writeFileSync(at(card, "net/eth0/flags"), "0x1003\n");
  symlinkSync(`../${first}`, at(card, "virtfn0"));
  for (const address of [first, second]) symlinkSync(`../${card}`, at(address, "physfn"));
  renameSync(draft, root);
}

export async function passthrough(desk) {
  inventDevices("/run/lab/devices");
  await desk.manager.until("/devices", ({ items }) => items.length === 10);
  await labels(desk);
  await vm(desk);
  await folder(desk);
}
passthrough.apart = true;

async function labels({ person, manager }) {
  await person.open("/hosts/host1");
  await person.tab("passthrough.tab");
  for (const address of [first, second]) await person.labelled(address).check();
  assert.equal(await person.row(nvme).count(), 0);
  await person.button("passthrough.setLabel").click();
  await person.fill({ "passthrough.label": "trading", "passthrough.vlan": 30 });
  await person.picture("device-label");
  await person.submit(setLabel);
  await person.sees("VLAN 30", person.row(second));
  await person.action("label", person.row(gpu));
  await person.fill({ "passthrough.label": "gpu" });
  await person.submit(setLabel);
  await person.action("unlabel", person.row(second));
  await person.press(setLabel, person.agree);
  await person.page.getByLabel(person.text("passthrough.showAll", { number: 2 })).check();
  await person.sees(person.text("passthrough.states.refused"), person.row(nvme));
  await person.picture("host-devices");

  // An empty field keeps the label's VLAN.
  await person.open("/hosts/host2?tab=devices");
  await person.action("label", person.row(first));
  await person.fill({ "passthrough.label": "trading" });
  await person.submit(setLabel);
  await person.sees("VLAN 30", person.row(first));

  await person.open(`/clusters/${(await manager.get("/hosts/host1")).cluster.name}?tab=devices`);
  await person.sees(person.text("passthrough.freeOf", { free: 2, total: 2 }), person.row("trading"));
  await person.sees(person.text("passthrough.oneHost"), person.row("gpu"));
  await person.picture("device-labels");
}

async function vm({ person, manager }) {
  await manager.addVm("quotes");
  await person.open("/vms/quotes?tab=hardware");
  for (const [label, total] of Object.entries({ gpu: 1, trading: 2 })) {
    await person.button("passthrough.add").click();
    const option = `${label} · ${person.text("passthrough.freeOf", { free: total, total })}`;
    await person.choose(person.field("passthrough.label"), option);
    await person.picture("add-device");
    await person.submit(changeVm);
  }
  await person.sees((await manager.get("/vms/quotes")).devices[1].mac, person.row("trading"));
  await person.picture("vm-devices");
  await person.press(changeVm, person.confirmed(person.button("vmHardware.remove", person.row("gpu"))));
  assert.deepEqual((await manager.get("/vms/quotes")).hardware.passthrough, ["trading"]);
}

async function folder({ person, manager }) {
  const { id } = await manager.post("/folders", { name: "Research" });
  await person.open(`/folders/${id}`);
  await person.action("allowed");
  await person.choose(person.field("folders.deviceLabels"), "gpu");
  await person.picture("folder-devices");
  await person.submit("folders PATCH /folders/{folder}");
  assert.deepEqual((await manager.get(`/folders/${id}`)).allowed.deviceLabels, ["gpu"]);
}
