// What the mock has for disaster recovery: one plan that it stands by for, and one that it sends.
const hourMillis = 3_600_000;
const began = Date.now();
const ago = (millis) => new Date(began - millis).toISOString();

const site = {
  name: "east",
  ownName: "west",
  address: "https://10.2.0.10:7480",
  cluster: "lab",
  subnet: "",
  bytesPerSecond: 10 << 20,
  state: "connected",
  version: "1.0.0",
  heardAt: ago(0),
  problem: null,
  witness: { address: "10.3.0.10:7440", reachable: true, problem: null },
};

const vm = (name, ageMillis, more) => ({
  name,
  id: "",
  stage: "steady",
  percent: 0,
  pointAt: ago(ageMillis),
  ageMillis,
  backlogBytes: 300 << 10,
  verifiedAt: ago(40 * hourMillis),
  sentBytes: 0,
  comparedBytes: 0,
  allSince: ago(hourMillis),
  points: [3, 2, 1].map((hours) => ago(hours * hourMillis + ageMillis)),
  problem: null,
  ...more,
});

const run = (kind, hours, proof, lostMillis) => ({
  kind,
  task: kind,
  plan: "shop",
  actor: "admin",
  state: "done",
  startedAt: ago(hours * hourMillis),
  proof,
  lostMillis,
  rtoMillis: 41_300,
  failure: null,
  vms: [{ name: "orders", pointAt: ago(hours * hourMillis), lostMillis, startedMillis: 4100, answeredMillis: 41_300 }],
});

const plan = (name, vms, more) => ({
  name,
  site: "east",
  repository: "",
  groups: vms.map((one) => ({ vms: [one.name] })),
  datastore: "",
  networks: [],
  addresses: [],
  drillNetwork: "isolated",
  waitSeconds: 300,
  rpoSeconds: 60,
  witness: more.failoverProof === "witness",
  replication: {
    home: 1,
    homeProof: "",
    startsHeld: false,
    rpoMet: true,
    ageMillis: 4200,
    problems: [],
    vms,
    runs: [],
    ...more,
  },
});

const plans = [
  plan("shop", [vm("orders", 4200), vm("storefront", 1800)], {
    role: "standby",
    failoverProof: "none",
    runs: [run("switch-over", 30, "given-away", 0), run("failover", 52, "person", 3900)],
  }),
  plan("accounts", [vm("ledger", 95_000, { stage: "catching-up", percent: 62, backlogBytes: 700 << 20, points: [] })], {
    role: "primary",
    failoverProof: "witness",
    rpoMet: false,
    ageMillis: 95_000,
  }),
];

const replicas = plans[0].replication.vms.map(({ name, points, pointAt }) => ({
  id: name,
  name,
  plan: "shop",
  site: "east",
  whole: false,
  allSince: ago(hourMillis),
  history: { points: 720, sizeBytes: 1400 << 20, budgetBytes: 2 ** 36 },
  points: [...points, pointAt],
  kept: points.map((at, index) => ({ id: String(index), at, name: index ? "" : "before-patch" })),
}));

export function answer({ method, path }) {
  if (method !== "GET") return undefined;
  return {
    "/peer-sites": { items: [site] },
    "/recovery-plans": { items: plans },
    "/replicas": { items: replicas },
    "/replica-retention": { hours: 24, days: 7, minutes: 60, budgetBytes: 0 },
    "/recovery-reports": { items: plans[0].replication.runs },
  }[path];
}

export const dialogs = {
  "/disaster-recovery": { "site-failover": '[data-action="failover"]', "new-recovery-plan": { action: "addPlan" } },
};
