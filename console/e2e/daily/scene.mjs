// The small company that the day begins with. Only the mail server has a system; the others idle in their BIOS.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { billing } from "./guest.mjs";

export const datastore = "nas-01";
const diskBytes = 16 << 20;

const vms = [
  { name: "web-01", displayName: "Web shop 01", folder: "Shop", tags: ["shop"], runs: true, host: "host1" },
  { name: "web-02", displayName: "Web shop 02", folder: "Shop", tags: ["shop"], runs: true, host: "host2" },
  { name: "orders", displayName: "Orders database", folder: "Shop", tags: ["postgres"], runs: true },
  { name: "files", displayName: "File server", folder: "Office", runs: true },
  { name: "mail", displayName: "Mail server", folder: "Office", isLinux: true },
  { name: "build", displayName: "Build agent", folder: "Test", runs: true },
  { name: "old-wiki", displayName: "Old wiki", folder: "Test" },
];

const diskOf = (manager, vm) => join(manager.directory(datastore), `${vm}.raw`);

/** How often the Linux guest has booted. It writes each boot's id into its journal; see the lab's init.c. */
export function bootsOf(manager, vm) {
  const disk = readFileSync(diskOf(manager, vm));
  const ids = new Set();
  for (let at = 0; disk.toString("latin1", at, at + 4) === "HFJ1"; at += 512)
    ids.add(disk.toString("latin1", at + 40, at + 76));
  return ids.size;
}

export const hostIsWell = (manager, name) =>
  manager.until(
    `/hosts/${name}`,
    ({ state, planes, work }) => state === "ok" && !work && planes.storage.datastores.every(({ held }) => held),
  );

/** A host takes no guest in its first second on a new datastore, and a start that names it is refused. */
const canStartOn = (manager, vm, name) =>
  manager.until(`/vms/${vm}/start-targets`, ({ items }) => items.some(({ host, fits }) => fits && host.name === name));

export async function prepare(manager, { boot }) {
  await manager.until("/hosts", ({ items }) => items.every(({ agent }) => agent.state === "connected"));
  await manager.addDatastore(datastore);
  for (const host of ["host1", "host2"]) await hostIsWell(manager, host);
  const folders = {};
  for (const { name, displayName, folder, tags = [], runs, host, isLinux } of vms) {
    folders[folder] ??= await manager.post("/folders", { name: folder });
    if (isLinux) writeFileSync(diskOf(manager, name), Buffer.alloc(diskBytes));
    await manager.addVm(name, {
      displayName,
      folder: folders[folder].id,
      memoryBytes: 128 << 20,
      nics: [{ network: "business" }],
      hardware: { drive: true },
      ...(isLinux
        ? { boot, disks: [{ datastore, volume: `${name}.raw`, sizeBytes: diskBytes }] }
        : { disks: [{ datastore, sizeBytes: diskBytes }] }),
    });
    await manager.patch(`/vms/${name}`, { tags });
    if (host) await canStartOn(manager, name, host);
    if (runs) await manager.post(`/vms/${name}/actions/start`, { host });
  }
  for (const { name, runs } of vms) if (runs) await manager.vmIs(name, "running");
}

/** Their guests have been asked, and would only slow the work on hosts down. */
export async function powerOffCopies(manager) {
  const isCopy = ({ displayName }) => displayName !== billing.displayName && displayName.startsWith("Billing");
  await Promise.all((await manager.get("/vms")).items.filter(isCopy).map(({ name }) => manager.powerOff(name)));
}
