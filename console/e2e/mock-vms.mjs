// What the mock has for the pages and dialogs of a VM.
import { pageAnswer } from "./mock-pages.mjs";

const gib = 1024 ** 3;
const systems = ["Debian GNU/Linux 13 (trixie)", "Windows Server 2022", "Rocky Linux 9.6"];
const hardware = {
  machine: "q35",
  firmware: "uefi",
  drive: true,
  discFirst: false,
  disc: null,
  tpm: false,
  bootOrder: ["disk", "cdrom"],
  bootDisks: [],
  machineVersion: "10.0",
  cpuModel: "EPYC",
  diskBus: "virtio-scsi",
  nicModel: "virtio",
  windows: false,
  tuning: { fast: true, hugePages: false, numaNodes: 1, maxCpuCores: 8, maxMemoryBytes: 32 * gib },
};
const tooFull = {
  code: "no-memory",
  text: { en: "host3 has too little free memory.", zh: "host3 的空闲内存不足。" },
};

/** Changes the mock's cluster before the first request. */
export function prepare(cluster) {
  for (const [index, vm] of cluster.vms.entries()) {
    Object.assign(vm, { hardware, tags: [], notes: "", contact: "" });
    vm.limits = { diskIops: 5000, diskBytesPerSecond: 0, networkBytesPerSecond: 0 };
    vm.disks[0].id = "disk0";
    if (!vm.host) continue;
    vm.addresses = [`192.0.2.${11 + index}`];
    vm.system = systems[index % systems.length];
    vm.use = {
      cpuCores: (vm.cpuCores * ((index * 17 + 23) % 70)) / 100,
      memoryBytes: vm.memoryBytes * (0.4 + index / 15),
    };
  }
  Object.assign(cluster.vms[0], {
    tags: ["shop", "production"],
    contact: "Finance team",
    notes: "Patch on Sundays only.",
  });
}

/** The answer to `{ method, path, parts, query, cluster }`, or undefined to leave it to the rest of the mock. */
export function answer({ path, parts, query, cluster }) {
  if (path === "/events" && query.has("vm"))
    return { items: cluster.events.filter(({ vm }) => vm === query.get("vm")).toReversed(), next: null };
  if (parts[2] === "host-work") {
    const [moved, tied] = cluster.vms.map((vm) => ({ vm: cluster.reference(vm), mayPowerOff: false }));
    return {
      complete: true,
      vms: [
        { ...moved, fate: "migrate" },
        { ...tied, fate: "blocks", why: tooFull },
      ],
    };
  }
  if (parts[0] !== "vms") return undefined;
  if (parts[2] === "deletion") return { disks: [{ id: "disk0", volume: "vm1-disk0" }], detached: ["vm1-disk1"] };
  if (parts[2] === "operations") return { items: [] };
  if (parts[2] === "policy") return pageAnswer("/clusters/lab/policy");
  if (parts[2] !== "move-targets" && parts[2] !== "start-targets") return undefined;
  const target = (index, freeGib, reason = null) => ({
    host: cluster.reference(cluster.hosts[index]),
    fits: index === 1,
    reason,
    freeMemoryBytes: freeGib * gib,
  });
  return { items: [target(1, 14), target(2, 1, tooFull)], total: 2 };
}

/** Dialogs that are checked as pages: by route and name, the selector of what opens one, or `{ action: KEY }`. */
export const dialogs = {
  "/vms": { "new-vm": ".page-head .ant-btn-primary" },
  "/vms/$vmName": {
    "vm-move": { action: "move" },
    "vm-restart": { action: "restart" },
    "vm-snapshot": { action: "snapshot" },
    "vm-clone": { action: "clone" },
    "vm-power-off": { action: "powerOff" },
  },
};
