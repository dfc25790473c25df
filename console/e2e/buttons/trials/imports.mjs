import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { bootable } from "../manager.mjs";
import { vCenter } from "../servers.mjs";

const disk = bootable(Buffer.alloc(1 << 20));

function damagedOva(folder) {
  const files = {
    "vm.ovf": `<Envelope><File id="f" href="vm.raw"/><Disk diskId="d" fileRef="f"/><VirtualSystem id="damaged">
      <Item><ResourceType>17</ResourceType><HostResource>/disk/d</HostResource></Item></VirtualSystem></Envelope>`,
    "vm.mf": `SHA256(vm.raw)= ${"0".repeat(64)}\n`,
    "vm.raw": disk,
  };
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  execFileSync("tar", ["-cf", "vm.ova", ...Object.keys(files)], { cwd: folder });
  return join(folder, "vm.ova");
}

/** Two VMs in two sizes. The first has a disk in a file, an empty one, a card, and a sound card. */
function exportedFiles() {
  const item = (type, fields, size = "") =>
    `<Item configuration="${size}"><ResourceType>${type}</ResourceType>${fields}</Item>`;
  const descriptor = `<Envelope><File id="f" href="front.raw.gz"/><Disk diskId="d" fileRef="f"/>
    <Disk diskId="e" capacity="4194304"/>
    <DeploymentOptionSection><Configuration id="small"/><Configuration id="large"/></DeploymentOptionSection>
    <VirtualSystem id="front">
      ${item(3, "<VirtualQuantity>1</VirtualQuantity>", "small")}
      ${item(3, "<VirtualQuantity>2</VirtualQuantity>", "large")}
      ${item(4, "<VirtualQuantity>64</VirtualQuantity>")}
      ${item(17, "<HostResource>/disk/d</HostResource>")}
      ${item(17, "<HostResource>/disk/e</HostResource>")}
      ${item(10, "<Connection>business</Connection><Address>00:50:56:01:02:03</Address>")}
      ${item(35, "<ElementName>Loudspeaker</ElementName>")}
    </VirtualSystem><VirtualSystem id="back"/></Envelope>`;
  return [
    { name: "front.raw.gz", mimeType: "", buffer: gzipSync(disk) },
    { name: "shop.ovf", mimeType: "", buffer: Buffer.from(descriptor) },
  ];
}

function cutOffDisk(folder) {
  const half = join(folder, "half.qcow2");
  writeFileSync(join(folder, "whole.raw"), bootable(Buffer.alloc(1 << 20, 7)));
  execFileSync("qemu-img", ["convert", "-O", "qcow2", join(folder, "whole.raw"), half]);
  truncateSync(half, 600_000);
  return half;
}

/** A linked clone, in the folder that somebody has copied from a Proxmox node. */
function proxmoxFolder(folder) {
  writeFileSync(join(folder, "base.raw"), disk);
  const overlay = ["create", "-f", "qcow2", "-F", "raw", "-b", "base.raw", "vm-7-disk-0.qcow2"];
  execFileSync("qemu-img", overlay, { cwd: folder });
  writeFileSync(
    join(folder, "7.conf"),
    "name: linked\nmemory: 64\nvirtio0: local:7/vm-7-disk-0.qcow2\nnet0: virtio=BC:24:11:00:00:07,bridge=business\n",
  );
  return folder;
}

export async function importFiles({ person, manager }) {
  await person.open("/vms/import");
  const take = (file) => person.page.setInputFiles('input[type="file"]', file);
  const shows = (key, value) =>
    person
      .field(key, person.page)
      .and(person.page.locator(`[value="${value}"]`))
      .waitFor();
  const offer = (file, name) => take(file).then(() => shows("table.name", name));
  const begin = person.button("imports.title");
  await person.press("appliance POST /imports/files/preview", () =>
    take({ name: "old mail.raw", mimeType: "", buffer: disk }),
  );
  await person.fill({ "table.cpu": 3, "newVm.memory": 0.5 }, person.page);
  await person.press(["takeVm POST /vms/preview", "takeVm POST /volumes", "takeVm POST /vms"], begin);
  await person.sees(`${person.text("imports.done")} old mail`);
  const { disks, cpuCores, memoryBytes, nics } = await manager.get("/vms/old-mail");
  assert.deepEqual([disks.length, cpuCores, memoryBytes, nics[0].network], [1, 3, 512 << 20, "business"]);

  await take(exportedFiles());
  await person.choose(person.field("imports.size", person.page), "large");
  await shows("table.cpu", 2);
  await person.sees("Loudspeaker");
  await person.picture("import-preview");
  await person.press("takeVm POST /vms", begin);
  const front = await manager.get("/vms/front");
  assert.deepEqual(
    [front.cpuCores, front.disks.map(({ sizeBytes }) => sizeBytes), front.nics[0].mac],
    [2, [1 << 20, 4 << 20], "00:50:56:01:02:03"],
  );
  await shows("table.name", "back");

  await person.page.setInputFiles("input[webkitdirectory]", proxmoxFolder(manager.directory("pve")));
  await shows("table.name", "linked");
  await person.press("takeVm POST /vms", begin);
  const linked = await manager.get("/vms/linked");
  assert.deepEqual(
    [linked.hardware.machine, linked.disks[0].sizeBytes, linked.nics[0].address],
    ["pc", 1 << 20, "pci-0000:00:12.0"],
  );

  // The hosts' virt-v2v is a stand-in that never ends.
  await offer({ name: "slow.raw", mimeType: "", buffer: disk }, "slow");
  await person.tick("imports.drivers");
  await person.press(["takeVm POST /imports/drivers/preview", "takeVm POST /imports/uploaded"], begin);
  const cancel = person.button("imports.cancel", person.row("slow"));
  await person.press("ImportJobs POST /imports/{import}/actions/cancel", cancel);
  await manager.until("/imports/slow", ({ state }) => state === "cancelled");

  await offer(damagedOva(manager.directory("ova")), "damaged");
  await person.press("volumes DELETE /volumes/{volume}", begin);
  await person.sees("0".repeat(64));
  await manager.gone("/volumes/damaged-disk0");

  await offer(cutOffDisk(manager.directory("cut")), "half");
  await person.press("volumes DELETE /volumes/{volume}", begin);
  await person.sees(/is cut off|文件不完整/);
  await manager.gone("/volumes/half-disk0");
}

export async function importFromVsphere({ person, manager, scene }) {
  using source = await vCenter(scene.address);
  const { page } = person;
  await person.open("/vms/import");
  await person.tab("imports.vsphere");
  const login = {
    "imports.server": source.address,
    "imports.user": source.user,
    "imports.password": source.password,
    "imports.thumbprint": source.thumbprint,
  };
  await person.fill(login, page);
  await person.press("ImportPage POST /vsphere/vms/preview", person.button("imports.connect"));
  const choice = page.locator(`input[aria-label="${person.text("imports.source")}"]`);
  await person.press("VsphereVms POST /vsphere/vms/preview", () => person.choose(choice, "old shop"));
  await person.choose(person.field("imports.card", page, { name: "DC0_DVPG0" }), "business");
  await person.press("VsphereVms POST /imports", person.button("imports.title"));
  await manager.until("/imports/old-shop", ({ state }) => state === "done");

  await person.tab("imports.rules");
  await person.enter(person.field("imports.names", page), "DC0_C0_RP0_VM0=old-shop");
  await person.press("VsphereRules POST /vsphere/rules/preview", person.button("imports.compare"));
  await person.press("VsphereRules PATCH /vms/{vm}", person.confirmed(person.button("imports.apply")));
  await person.button("imports.apply").waitFor();
  await manager.until("/vms/old-shop", (vm) => JSON.stringify(vm).includes('"priority":"highest"'));
  assert.deepEqual(await page.locator(".ant-tabs td .text-fault:not(:empty)").allTextContents(), []);
  await manager.patch("/clusters/default/policy", { actions: { "fault-ok-ok": "keep" } });
}
