// What the mock has for hosts, clusters, datastores and networks.
import { pageAnswer } from "./mock-pages.mjs";

const settings = {
  haMode: "active",
  shutdownPolicy: "conditional",
  degradedAction: "alarm",
  hardwareAction: "evacuate",
  moves: { network: "198.51.100.0/24", streams: 4, longestPauseMillis: 2000 },
  placementScore: "configured-size",
  balancing: "manual",
  missedReports: 3,
  startsPerHost: 4,
  startTimeoutMillis: 10_000,
  storageWaitMillis: 30_000,
  patienceMillis: 15_000,
  powerOnAfterFence: true,
  powerOffOnHang: false,
  cpuOvercommit: 4,
  memoryOvercommit: 1,
  brake: { sharePercent: 33, minimumHosts: 2, windowMillis: 60_000 },
  reserve: { hosts: 1, rack: false, admission: "warn" },
};

const firstHost = {
  moveAddress: "198.51.100.11",
  hardware: { faults: [{ kind: "fan", part: "Fan 3" }], correctedMemoryErrors: 2, hugePagePoolBytes: 0 },
  bmc: {
    kind: "redfish",
    address: "192.0.2.111",
    port: 443,
    username: "holdfast",
    certificate: "5d41c0a7".repeat(8),
    timeoutMillis: 20_000,
    outlets: [{ agent: "apc_snmp", address: "192.0.2.201", port: 0, username: "", plug: "4" }],
  },
  qualification: {
    at: new Date().toISOString(),
    watchdogAskedMillis: 10_000,
    watchdogResetMillis: 10_400,
    bmcAnswerMillis: 310,
    leaseWrites: [{ datastore: { id: "d1", name: "nfs" }, medianMicros: 800, worstMicros: 14_200 }],
    moveBytesPerSecond: 1.1 * 1024 ** 3,
  },
};

const said = (en, zh) => ({ code: "mock", text: { en, zh } });
const report = {
  id: "q1",
  host: "host1",
  actor: "li.na",
  began: new Date().toISOString(),
  result: "passed",
  steps: [
    {
      kind: "bmc",
      title: said("BMC", "BMC"),
      result: "passed",
      finding: said("It answers in 310 ms.", "310 毫秒内应答。"),
    },
    {
      kind: "power-off",
      title: said("Power-off", "断电"),
      result: "skipped",
      finding: said("Nobody has asked for it.", "未要求此项。"),
    },
  ],
};

/** Changes the mock's cluster before the first request. */
export function prepare(cluster) {
  Object.assign(cluster.cluster, settings, { racks: ["A1"] });
  for (const host of cluster.hosts) {
    Object.assign(host, { rack: "A1", initiator: `iqn.2026-01.io.holdfast:${host.name}` });
    host.hardware = { faults: [], correctedMemoryErrors: 0, hugePagePoolBytes: 0 };
  }
  Object.assign(cluster.hosts[0], firstHost);
  Object.assign(cluster.hosts[0].power, { signOfLife: true, fencedAt: "2026-11-02T03:14:00Z" });
}

function rules(cluster) {
  const [first, second, third] = cluster.vms.map(cluster.reference);
  const hosts = cluster.hosts
    .slice(0, 2)
    .map((host, at) => ({ host: cluster.reference(host), priority: 10 - 10 * at }));
  return [
    { name: "books-apart", kind: "apart", strict: true, vms: [first, second] },
    { name: "licence", kind: "vm-host", strict: false, vms: [third], hosts },
    { name: "ledger-first", kind: "depends-on", vm: first, dependsOn: [second] },
  ].map((rule) => ({ ...rule, cluster: cluster.reference(cluster.cluster) }));
}

/** The answer to `{ method, path, parts, query, cluster }`, or undefined to leave it to the rest of the mock. */
export function answer({ method, parts: [kind, key, part], cluster }) {
  if (method !== "GET" || !key) return undefined;
  if (kind === "clusters" && part === "rules") return { items: rules(cluster) };
  if (kind === "hosts" && part === "qualify") return report;
  if (part) return undefined;
  const things = { hosts: cluster.hosts, clusters: [cluster.cluster] }[kind];
  return (kind === "datastores" ? pageAnswer("/datastores").items : things)?.find(({ id, name }) =>
    [id, name].includes(key),
  );
}

/** Dialogs that are checked as pages: by route and name, the selector of what opens one, or `{ action: KEY }`. */
export const dialogs = {
  "/hosts": { "add-host": '[data-action="addHost"]' },
  "/hosts/$hostName": {
    "host-maintenance": { action: "maintenance" },
    "host-bmc": { action: "bmc" },
    "host-networks": { action: "networks" },
  },
  "/clusters/$clusterName": { "pause-ha": { action: "pauseHa" } },
  "/datastores": { "new-datastore": "main .ant-btn-primary" },
  "/networks": { "new-switch": "main .ant-btn-primary" },
  "/notifications": { "new-receiver": "main .ant-btn-primary" },
  "/services": { "new-service": "main .ant-btn-primary" },
};
