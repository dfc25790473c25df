// What the mock answers for the report: invented figures in the shapes of openapi.yaml.
const gib = 1024 ** 3;
const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString();
const cluster = { id: "c1", name: "lab" };

const datastore = (id, name, usedGib, growthGib) => ({
  datastore: { id, name },
  cluster,
  capacityBytes: 2048 * gib,
  freeBytes: (2048 - usedGib) * gib,
  growthBytesPerDay: growthGib * gib,
  ...(growthGib ? { fullAt: inDays((2048 - usedGib) / growthGib) } : {}),
  days: Array.from({ length: 90 }, (_, day) => ({
    at: inDays(day - 89),
    usedBytes: (usedGib - (89 - day) * growthGib + 20 * Math.sin(day)) * gib,
    capacityBytes: 2048 * gib,
  })),
});

const vm = (name, index, findings) => ({
  id: `v${index}`,
  name,
  displayName: name,
  cluster: "lab",
  folder: "/Shop",
  state: "running",
  cpuCores: 4,
  cpuAverageCores: 0.02 * index,
  cpuPeakCores: 0.9 * index,
  memoryBytes: 8 * gib,
  memoryPeakBytes: 1.5 * index * gib,
  findings,
});

export const report = {
  clusters: [
    {
      cluster,
      hosts: 3,
      vms: 4,
      sums: { memoryBytes: 384 * gib },
      averageCpuCores: 4,
      averageMemoryBytes: 8 * gib,
      moreVms: 26,
      moreVmsWithoutReserve: 41,
    },
  ],
  datastores: [datastore("d1", "shared", 1500, 9), datastore("d2", "nfs", 600, 0)],
  orphans: [
    { id: "o1", name: "mail-disk0-old", datastore: { id: "d2", name: "nfs" }, sizeBytes: 40 * gib, replaced: true },
  ],
  folders: [
    {
      cluster,
      id: "o1",
      path: "/Shop",
      vmHours: 2880,
      vcpuHours: 11_520,
      busyCoreHours: 144.5,
      memoryGibHours: 23_040,
      diskGibHours: 115_200,
    },
  ],
  vms: [
    vm("billing", 1, ["idle", "oversized-cpu", "oversized-memory"]),
    vm("ledger", 3, []),
    vm("gateway", 4, ["no-agent"]),
  ],
};
