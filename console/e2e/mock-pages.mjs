// What the mock answers for the pages that only read: invented figures in the shapes of openapi.yaml.
import { readFileSync } from "node:fs";
import yaml from "js-yaml";
import { report } from "./mock-report.mjs";

const gib = 1024 ** 3;
const ago = (hours) => new Date(Date.now() - hours * 3_600_000).toISOString();
const cluster = { id: "c1", name: "lab" };
const hosts = [1, 2, 3].map((number) => ({ id: `h${number}`, name: `host${number}` }));
const vms = ["billing", "ledger", "gateway", "mail"].map((name, index) => ({ id: `v${index + 1}`, name }));
const cpuFeatures = ["aes", "avx", "avx2", "ibpb", "sse4.2", "xsaves"];
const nfs = { id: "d2", name: "nfs" };
const goldenTemplate = {
  id: "t1",
  name: "web-2026",
  datastore: nfs,
  image: true,
  format: "qcow2",
  sizeBytes: 20 * 2 ** 30,
  stage: "ready",
  template: {
    cpuCores: 2,
    memoryBytes: 4 * 2 ** 30,
    networks: ["business"],
    otherDisks: [{ id: "t2", name: "web-2026-disk1", sizeBytes: 100 * 2 ** 30, ready: true }],
  },
};
const reached = hosts.map((host) => ({ host, state: "ok", lastWriteMillis: 4 }));
const sum = (unplannedMillis, percent) => ({ serviceMillis: 172_800_000, unplannedMillis, plannedMillis: 0, percent });
const said = (en, zh) => ({ code: en, text: { en, zh } });
const actions = ["keep", "migrate-or-keep", "migrate-or-restart", "stop-and-restart"];
const heldUp = said(
  "The copy from vSphere is held up: HTTP 503. It is tried again.",
  "从 vSphere 复制受阻：HTTP 503。稍后将重试。",
);

function performance() {
  const line = (size, phase, swing = 1) =>
    Array.from({ length: 60 }, (_, at) =>
      at === 41 ? null : size * (1 + swing * (0.4 * Math.sin(at / 7 + phase) + 0.12 * Math.sin(at * at + phase))),
    );
  return {
    from: ago(1),
    stepMillis: 60_000,
    cpuCores: line(1.2, 0),
    memoryBytes: line(3.4 * gib, 4, 0.1),
    readBytesPerSecond: line(2e7, 1),
    writtenBytesPerSecond: line(8e6, 3),
    receivedBytesPerSecond: line(3e6, 2),
    sentBytesPerSecond: line(5e6, 0),
    iops: line(900, 1),
    latencyMillis: line(1.4, 2),
  };
}

const answers = {
  "/report": report,
  "/hosts/{host}/performance": performance(),
  "/vms/{vm}/performance": {
    ...performance(),
    guestMemoryBytes: performance().memoryBytes.map((bytes) => bytes && bytes / 2),
  },
  "/devices": {
    items: [
      {
        address: "0000:3b:00.0",
        name: "NVIDIA Tesla T4",
        vendorId: "10de",
        productId: "1eb8",
        iommuGroup: "41",
        label: "gpu",
        state: "in-use",
        vmName: "billing",
      },
    ],
  },
  "/device-labels": { items: [{ name: "gpu", total: 3, free: 2, hostCount: 3 }] },
  "/encryption": {
    state: "ready",
    recoveryKeyId: "5c1e07a94b3d",
    recoveryKeySavedAt: ago(900),
    provider: "kmip",
    keyServer: { addresses: ["kms1.example.com:5696"], keyId: "17", reachable: true },
    rotatedAt: ago(70),
    keys: 5,
    encryptedVms: 4,
  },
  "/authority": { subject: "CN=Holdfast lab", ends: ago(-80_000), step: "done" },
  "/audit": {
    items: vms.map((vm, id) => ({
      id,
      at: ago(id),
      actor: "li.na",
      text: { en: `li.na started ${vm.name}`, zh: `li.na 已启动 ${vm.name}` },
      details: {
        from: "192.0.2.7",
        roles: ["operator"],
        operation: "POST /vms/{vm}/actions/start",
        path: `/vms/${vm.name}/actions/start`,
        status: 202,
      },
    })),
  },
  "/idle-limits": { consoleMinutes: 30, loginMinutes: 0 },
  "/snapshots": {
    total: vms.length,
    items: vms.map((vm, index) => ({
      snapshot: {
        id: `s${index + 1}`,
        name: "before-upgrade",
        takenAt: ago(900 - index),
        stage: "ready",
        problem: null,
      },
      vm,
      datastores: [{ id: "nas", name: "nas" }],
      measurable: index !== 1,
      sizeBytes: index === 1 ? undefined : (index + 1) * gib,
    })),
  },
  "/audit/settings": { retentionDays: 365 },
  "/backup-repositories": { items: [{ name: "vault", location: "sftp:backup.example.com:/holdfast" }] },
  "/backup-policies": {
    items: [
      {
        name: "nightly",
        repository: "vault",
        start: "01:00",
        timeZone: "UTC",
        everyHours: 24,
        windowHours: 5,
        keepDaily: 7,
        keepWeekly: 4,
        testEveryDays: 30,
      },
    ],
  },
  "/backup-status": { items: vms.map((vm) => ({ vm, policy: "nightly", recent: true })) },
  "/backup-repositories/{repository}/backups": {
    items: vms.map((vm) => ({
      id: `5e1f07${vm.id}`,
      vm,
      policy: "nightly",
      frozen: true,
      readBytes: gib,
      disks: [{ sizeBytes: 40 * gib }],
    })),
  },
  "/clusters/{cluster}": { ...cluster, reserve: { hosts: 1, rack: false, admission: "warn" } },
  "/clusters/{cluster}/services": {
    items: [
      {
        name: "payments",
        cluster,
        state: "up",
        vms: vms.slice(0, 2).map((vm) => ({ vm, state: "answers", bootMillis: 21_400 })),
        probe: { kind: "tcp", port: 5432 },
        recoveryMillis: 60_000,
        prediction: {
          state: "ok",
          text: {
            en: "After the loss of host2, payments answers again in 33 s. Its recovery time is 60 s.",
            zh: "主机 host2 故障后，payments 将在 33 秒内恢复应答，目标为 60 秒。",
          },
        },
      },
      {
        name: "portal",
        cluster,
        state: "down",
        vms: [{ vm: vms[2], state: "silent", why: said("gateway: HTTP 503", "gateway：HTTP 503") }],
        probe: { kind: "https", port: 443, path: "/health" },
      },
    ],
  },
  "/failover-records": { key: "5e".repeat(32), items: [{ id: "20261229-041500-f1", sizeBytes: 18_400 }] },
  "/clusters/{cluster}/drills": {
    schedules: [{ id: "s1", kind: "host", target: "host2", next: ago(-600), everyDays: 28 }],
    drills: [
      {
        id: "d1",
        kind: "host",
        target: "host2",
        actor: "li.na",
        ended: ago(8.9),
        result: "passed",
        expectedMillis: 2900,
        actualMillis: 3400,
        vms: [
          {
            name: "ledger",
            from: "host2",
            expectedHost: "host1",
            expectedMillis: 2900,
            actualHost: "host1",
            actualMillis: 3400,
            failover: "f1",
          },
        ],
      },
    ],
  },
  "/clusters/{cluster}/forecast": {
    played: 10,
    possible: 10,
    historyDays: 2,
    year: {
      percent: 99.9997,
      downMillis: 72_000,
      lowMillis: 9000,
      highMillis: 201_000,
      badYearMillis: 7_200_000,
      fourNines: 0.99,
    },
    causes: [
      {
        failure: said("A whole datastore fails", "数据存储整体故障"),
        source: said("assumption", "假设值"),
        defaultPerYear: 0.01,
        perYear: 0.01,
        repairMillis: 7_200_000,
        downMillis: 72_000,
      },
    ],
    improvements: [
      {
        change: said("Put datastore nfs on redundant storage.", "请将数据存储 nfs 改用冗余存储。"),
        savedMillis: 64_800,
      },
    ],
  },
  "/clusters/{cluster}/availability": {
    cluster,
    month: ago(0).slice(0, 7),
    zone: "UTC",
    from: ago(48),
    to: ago(0),
    sum: { ...sum(14_900, 99.998), serviceMillis: 691_200_000 },
    vms: vms.map((vm) => ({ vm, sum: vm === vms[1] ? sum(14_900, 99.991) : sum(0, 100) })),
    causes: [{ downMillis: 14_900 }],
    downtimes: [{ vm: vms[1], downMillis: 14_900, failover: "f1" }],
  },
  "/clusters/{cluster}/cpu": {
    baselines: [{ vendor: "AMD", pinned: true, model: "EPYC-Rome", features: cpuFeatures, gains: ["gds-no"] }],
    hosts: hosts.map((host, at) => ({
      host,
      vendor: "AMD",
      qemuVersion: at ? "7.2.22" : "10.0.13",
      libvirtVersion: at ? "9.0.0" : "11.3.0",
      features: cpuFeatures.filter((name) => at || name !== "xsaves"),
      lacks: at ? [] : ["xsaves"],
    })),
    untoldHosts: [],
    restarts: [
      {
        vm: vms[1],
        host: hosts[1],
        tied: false,
        reason: {
          code: "wait-cpu",
          arguments: [],
          text: {
            en: "host host1 cannot take it live, because that host lacks a part of the guest's CPU: xsaves",
            zh: "主机 host1 无法接收其热迁移，因为该主机缺少虚拟机 CPU 的部分特性：xsaves",
          },
        },
      },
    ],
    restartsForQemu10: [vms[0]],
    vmsWithOwnModel: 1,
  },
  "/clusters/{cluster}/balance": {
    hosts: [
      [0.72, 0.53],
      [0.2, 0.39],
      [0.45, 0.45],
    ].map(([before, after], at) => ({
      host: hosts[at],
      memory: before,
      cpu: before / 2,
      busy: before / 3,
      before,
      after,
    })),
    moves: [
      {
        vm: vms[1],
        from: { host: hosts[0], before: 0.72, after: 0.53 },
        to: { host: hosts[1], before: 0.2, after: 0.39 },
        gain: 0.19,
        memoryBytes: 6 * gib,
      },
    ],
  },
  "/clusters/{cluster}/policy": {
    rows: Array.from({ length: 8 }, (_, bits) => {
      const [management, storage, business] = [4, 2, 1].map((bit) => (bits & bit ? "fault" : "ok"));
      const action = bits > 5 ? "restart-when-proven" : actions[[0, 1, 3, 3, 0, 3][bits]];
      return {
        row: `${management}-${storage}-${business}`,
        management,
        storage,
        business,
        action,
        choices: actions,
        locked: bits % 4 !== 1,
      };
    }),
  },
  "/clusters/{cluster}/host-networks": { hosts: [] },
  "/clusters/{cluster}/switches": {
    items: [
      {
        name: "vms",
        definition: {
          uplinks: ["eno3", "eno4"],
          bond: "lacp",
          mtu: 1500,
          portGroups: [{ name: "office", vlan: 20, antiSpoofing: true }],
        },
        vms: { office: ["billing", "mail"] },
        hosts: hosts.map(({ name }, port) => ({
          name,
          state: "applied",
          uplinks: [1, 2].map((side) => ({
            name: `eno${side + 2}`,
            active: true,
            speedMegabits: 10_000,
            switchPort: `tor${side} ${port + 1}`,
          })),
        })),
      },
    ],
  },
  "/datastores": {
    items: [
      { id: "d1", name: "san", iscsi: { portal: "10.77.2.2:3260", target: "iqn.2026-01.com.example:san" } },
      {
        ...nfs,
        nfs: { server: "192.0.2.50", export: "/vms", version: "" },
        sharedPath: { path: "/var/lib/holdfast-mounts/d2" },
        space: { capacityBytes: 4096 * gib, freeBytes: 2500 * gib },
      },
      {
        id: "d3",
        name: "fast",
        ceph: { pool: "holdfast", monitors: [11, 12, 13].map((last) => `10.77.2.${last}:3300`) },
        cephStatus: {
          health: "degraded",
          reasons: ["1 osds down"],
          replicas: 3,
          minReplicas: 2,
          degradedShare: 0.08,
          recoveryBytesPerSecond: gib / 8,
          osds: [0, 1, 2, 3, 4, 5].map((id) => ({ id, host: hosts[id % 3].name, up: id !== 4 })),
        },
      },
      {
        id: "d4",
        name: "array",
        san: { wwid: "3600a098038304437415d4b6a59684a52", thin: true, reservations: true },
        hosts: reached.map((each, index) => ({
          ...each,
          state: index === 2 ? "degraded" : "ok",
          canBeLockedOut: true,
          paths: [4, 5].map((net) => ({
            from: `10.77.${net}.${11 + index}`,
            to: `10.77.${net}.2`,
            up: index !== 2 || net === 4,
          })),
        })),
      },
    ].map((store) => ({
      cluster,
      hosts: reached,
      leaseProfile: "array",
      survivesMillis: 39_000,
      inFlightMillis: 2000,
      ...store,
    })),
  },
  "/alarm-overview": {
    total: 2,
    items: [
      {
        id: "c1/ALARM_HOST_DOWN/h2",
        key: "5f0c2a91be",
        code: "alarm-host-down",
        severity: "error",
        since: ago(1),
        text: { en: "Host host2 is down.", zh: "主机 host2 已宕机。" },
        remedy: {
          en: "Read `holdfast failover show`, and repair the host.",
          zh: "请查看 `holdfast failover show`，并修复主机。",
        },
        object: { kind: "host", ...hosts[1] },
        mayChange: true,
      },
      {
        id: "c1/ALARM_SNAPSHOT_AGE/v1",
        key: "c41d7e0863",
        code: "alarm-snapshot-age",
        severity: "warning",
        since: ago(30),
        text: { en: "Snapshot patch of billing is older than 7 days.", zh: "billing 的快照 patch 已保留超过 7 天。" },
        remedy: { en: "Delete it when nobody needs it.", zh: "如不再需要，请将其删除。" },
        object: { kind: "vm", ...vms[0] },
        acknowledgement: { by: "li.na", at: ago(5), comment: "Until the audit is over" },
        silencedUntil: ago(-48),
        mayChange: true,
      },
    ],
  },
  "/silences": {
    items: [
      {
        id: "s1",
        code: "",
        object: { kind: "vm", ...vms[0] },
        by: "li.na",
        from: ago(5),
        until: ago(-48),
        mayChange: true,
      },
    ],
  },
  "/thresholds": {
    items: [
      { name: "host-cpu", objectKind: "host", limit: 90, unit: "percent" },
      {
        name: "host-cpu",
        objectKind: "host",
        limit: 70,
        unit: "percent",
        object: { kind: "host", ...hosts[0] },
        custom: true,
      },
      { name: "snapshot-age", objectKind: "vm", limit: 7, unit: "days" },
    ].map((threshold) => ({ ...threshold, enabled: true, lastingMinutes: 30, mayChange: true })),
  },
  "/receivers": {
    items: [
      {
        name: "on-call",
        webhook: { url: "https://alerts.example.com/holdfast" },
        delivery: { state: "ok", lastDelivered: ago(2) },
      },
    ],
  },
  "/imports": {
    items: [
      { name: "shop", state: "running", step: "copy", percent: 40 },
      { name: "wiki", state: "running", step: "drivers", percent: 55 },
      { name: "crm", state: "running", step: "shutdown", percent: 0 },
      { name: "mail", state: "running", step: "copy-behind", percent: 72, note: heldUp },
    ],
  },
  "/waves": {
    items: [
      {
        name: "payments",
        stage: "starting",
        testedMillis: Date.parse(ago(26)),
        vms: [
          { vm: "Ledger DB", group: 1, state: "started", made: vms[1], percent: 100, downtimeMillis: 41_300 },
          {
            vm: "Billing",
            group: 2,
            after: ["Ledger DB"],
            state: "copying-behind",
            made: vms[0],
            percent: 35,
            downtimeMillis: 83_000,
            note: heldUp,
          },
          { vm: "Gateway", group: 3, after: ["Billing"], state: "waiting", made: vms[2], percent: 12 },
        ],
      },
      {
        name: "intranet",
        stage: "planned",
        networks: [{ there: "VM Network", here: "business" }],
        datastores: [{ there: "gold", here: "fast" }],
        failure: said("Portal has not shut down within 10 minutes.", "Portal 在 10 分钟内未能关机。"),
        vms: [
          { vm: "Directory", group: 1 },
          { vm: "Portal", group: 2, after: ["Directory"] },
        ],
      },
    ].map((wave) => ({
      cluster: "lab",
      url: "https://vc.example.com",
      user: "mover",
      datastore: "nfs",
      pauseSeconds: 30,
      sinceMillis: Date.parse(ago(0.1)),
      ...wave,
    })),
  },
  "/volumes": {
    items: [
      goldenTemplate,
      ...vms.map((vm) => ({
        id: vm.id,
        name: `${vm.name}-disk1`,
        datastore: nfs,
        format: "qcow2",
        sizeBytes: 40 * gib,
        stage: "ready",
        vms: [vm],
      })),
    ],
  },
};

export const dialogs = {
  "/encryption": { "key-server": '[data-action="setServer"]' },
  "/vms/import": {
    "wave-plan": '[data-action="edit"]',
    "wave-cut-over": '[data-action="cutOver"]',
    "import-resume": '[data-action="resume"]',
  },
};

let contract;

/** Adds each required field that `given` lacks, with the emptiest value that the schema allows. */
function complete(schema, given) {
  if (schema.$ref) return complete(contract.components.schemas[schema.$ref.split("/").at(-1)], given);
  if (schema.allOf) return schema.allOf.reduce((value, part) => complete(part, value), given);
  if (schema.oneOf) return given ?? complete(schema.oneOf[0]);
  if ([schema.type].flat().includes("null") && schema.format !== "date-time") return given ?? null;
  if (schema.items) return (given ?? []).map((item) => complete(schema.items, item));
  if (schema.properties) {
    const fields = Object.entries(schema.properties).filter(
      ([name]) => schema.required?.includes(name) || given?.[name],
    );
    return { ...given, ...Object.fromEntries(fields.map(([name, field]) => [name, complete(field, given?.[name])])) };
  }
  if (schema.format === "date-time") return given ?? ago(9);
  return given ?? schema.enum?.[0] ?? { string: "", boolean: false, object: {} }[schema.type] ?? 0;
}

/** The answer to any GET of the contract, so that a new page opens without work here. Undefined: no such path. */
export function pageAnswer(path, given) {
  contract ??= yaml.load(readFileSync(`${import.meta.dirname}/../../manager/src/main/resources/openapi.yaml`, "utf8"));
  const route = Object.keys(contract.paths).find((known) =>
    new RegExp(`^${known.replace(/{\w+}/g, "[^/]+")}$`).test(path),
  );
  const schema = contract.paths[route]?.get?.responses[200]?.content?.["application/json"]?.schema;
  return schema && complete(schema, given ?? answers[route]);
}
