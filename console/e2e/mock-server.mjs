// A manager that is not one: openapi-shaped data and a scripted failover over server-sent events, for work on the console
// and for its component check in a real browser. It serves dist/ too.
//   node e2e/mock-server.mjs [--port 7489] [--dist dist] [--pace 1] [--cut-after MILLIS] [--no-bmc] [--stay-dead]
// POST /mock/cut?host=host2 cuts a host's power; POST /mock/restore brings it back; POST /mock/hang?millis=8000 goes silent;
// POST /mock/lose-node takes the leading management node away; POST /mock/crowd makes 5,000 VMs that keep changing.
import { createReadStream, existsSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join, normalize } from "node:path";
import * as admin from "./mock-admin.mjs";
import { MockCluster } from "./mock-cluster.mjs";
import * as folders from "./mock-folders.mjs";
import { MockManagement } from "./mock-management.mjs";
import { pageAnswer } from "./mock-pages.mjs";
import * as sites from "./mock-sites.mjs";
import { cancelTask, tasks } from "./mock-tasks.mjs";
import * as vms from "./mock-vms.mjs";

const flags = process.argv.slice(2);
const value = (name, fallback) => (flags.includes(name) ? flags[flags.indexOf(name) + 1] : fallback);
const port = Number(value("--port", "7489"));
const dist = value("--dist", "dist");
const cluster = new MockCluster({ pace: Number(value("--pace", "1")), hasBmc: !flags.includes("--no-bmc") });
const topics = [vms, admin, folders, sites];
for (const topic of topics) topic.prepare?.(cluster);
const management = new MockManagement();
const cutAfter = value("--cut-after", null);
if (cutAfter) setTimeout(() => cluster.cut("host2"), Number(cutAfter));

/** The mock lets everybody in. */
const roles = ["viewer", "operator", "administrator", "security-officer", "auditor"];
const identity = {
  name: "mock",
  kind: "account",
  ends: null,
  hasPassword: true,
  secondFactor: false,
  source: "local",
  roles,
};
const created = new Date().toISOString();
const person = { roles: ["operator"], enabled: true, locked: false, hasPassword: false, secondFactor: false, created };
const accounts = [
  { ...person, name: "mock", source: "local", roles, hasPassword: true },
  { ...person, name: "li.na", source: "directory" },
  { ...person, name: "wang.wei", source: "directory", roles: [] },
];
const directory = {
  servers: ["ldaps://dc1.example.com", "ldaps://dc2.example.com"],
  authority: "",
  bindName: "holdfast@example.com",
  base: "dc=example,dc=com",
  nameAttribute: "",
  filter: "(objectClass=person)",
  roles: [{ group: "cn=vm-team,ou=groups,dc=example,dc=com", role: "operator" }],
  problem: "",
};

const problemText = {
  en: "The work on snapshot trial of vm1 broke off: no space left on device. Repeat it, or delete the snapshot.",
  zh: "vm1 的快照 trial 操作中断：no space left on device。请重试，或删除该快照。",
};
const snapshots = [
  { id: "s1", name: "before-upgrade", stage: "ready", frozen: true, problem: null },
  {
    id: "s2",
    name: "trial",
    stage: "creating",
    frozen: false,
    problem: { code: "snapshot-broke-off", text: problemText },
  },
].map((snapshot, index) => ({ ...snapshot, takenAt: new Date(Date.now() - (2 - index) * 86_400_000).toISOString() }));

const openId = {
  issuer: "https://login.example.com/realms/staff",
  clientId: "holdfast",
  authority: "",
  scopes: ["profile"],
  nameClaim: "preferred_username",
  groupsClaim: "groups",
  roles: [{ group: "vm-team", role: "operator" }],
};

const certificate = { installed: false, subject: "CN=lab", names: ["lab"], ends: created, fingerprint: "AB:CD" };
let silentUntil = 0;
const streams = new Set();

cluster.onMessage((message) => {
  if (Date.now() < silentUntil) return;
  for (const response of streams) if (response.withVms || message.kind !== "vm") send(response, message);
});

function send(response, { id, kind, data }) {
  response.write(`id: ${id}\nevent: ${kind}\ndata: ${JSON.stringify(data)}\n\n`);
}

function stream(request, query, response) {
  response.writeHead(200, { "content-type": "text/event-stream", "cache-control": "no-store" });
  response.withVms = cluster.vms.length <= Number(query.get("mostVms") ?? Number.POSITIVE_INFINITY);
  const missed = response.withVms ? cluster.after(request.headers["last-event-id"]) : null;
  for (const message of missed ?? [cluster.snapshotMessage(response.withVms)]) send(response, message);
  streams.add(response);
  const beat = setInterval(() => Date.now() < silentUntil || response.write(":\n\n"), 5000);
  request.on("close", () => {
    streams.delete(response);
    clearInterval(beat);
  });
}

function json(response, data, status = 200) {
  response.writeHead(status, {
    "content-type": status < 300 ? "application/json" : "application/problem+json",
    "cache-control": "no-store",
  });
  response.end(JSON.stringify(data));
}

const problem = (response, detail) =>
  json(response, { type: "about:blank", title: "Not found", status: 404, detail, code: "not-found" }, 404);

function api(path, query, request, response) {
  const parts = path.split("/").filter(Boolean);
  for (const topic of topics) {
    const own = topic.answer({ method: request.method, path, parts, query, cluster });
    if (own !== undefined) return json(response, own);
  }
  if (path === "/session") return json(response, identity);
  if (path === "/accounts") return json(response, { items: accounts });
  if (path === "/tokens" || path === "/session/passkeys") return json(response, { items: [] });
  if (path === "/certificate") return json(response, certificate);
  if (path === "/directory") return json(response, directory);
  if (path === "/openid") return json(response, openId);
  if (path === "/session/openid") return json(response, { offered: true });
  if (path === "/management") return json(response, management.answer());
  if (path === "/management/switch-over") return json(response, management.change("planned", 400), 202);
  if (path === "/readiness") return json(response, cluster.readiness());
  if (/^\/clusters\/[^/]+\/shutdown$/.test(path))
    return json(response, { hostsAwaited: [], vmsRunning: [], vmsToStart: 0 });
  if (path === "/status") return json(response, cluster.status());
  if (path === "/events/stream") return stream(request, query, response);
  if (path === "/vms") return json(response, cluster.vmPage(query));
  if (path === "/events") return json(response, cluster.eventPage(query));
  if (path === "/tasks") return json(response, { items: tasks, active: tasks.filter((task) => !task.endedAt).length });
  if (parts[0] === "tasks" && parts[3] === "cancel") {
    const task = cancelTask(parts[1]);
    if (task) cluster.publish("task", task);
    return task ? json(response, task, 202) : problem(response, `There is no task ${parts[1]}.`);
  }
  if (parts[0] === "failovers" && parts[1]) {
    const found = cluster.failovers.find((item) => item.id === parts[1]);
    return found ? json(response, found) : problem(response, `There is no failover ${parts[1]}.`);
  }
  if (parts[0] === "vms" && parts[2] === "snapshot-plan") return json(response, { everyMinutes: 1440, keep: 7 });
  if (parts[0] === "vms" && parts[2] === "snapshots") return json(response, { items: snapshots });
  if (parts[0] === "vms" && parts.length === 2)
    return json(
      response,
      cluster.vms.find((vm) => vm.id === parts[1] || vm.name === parts[1]),
    );
  if (parts[2] === "screen" || parts[2] === "console") return problem(response, "The mock runs no guests.");
  const items = path === "/datastores" ? undefined : cluster.lists()[path.slice(1)];
  const answer = items ? { items } : pageAnswer(path);
  return answer ? json(response, answer) : problem(response, `There is no ${path}.`);
}

function control(path, query, response) {
  if (path === "/mock/cut") cluster.cut(query.get("host") ?? "host2");
  if (path === "/mock/lose-node") management.change("takeover", 6000, management.leader);
  if (path === "/mock/crowd") cluster.crowd();
  if (path === "/mock/restore") cluster.restore();
  if (path === "/mock/hang") silentUntil = Date.now() + Number(query.get("millis") ?? 8000);
  if (path === "/mock/drop") for (const open of streams) open.destroy();
  json(response, { done: path });
}

const types = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".css": "text/css",
  ".svg": "image/svg+xml",
  ".woff2": "font/woff2",
};

function file(path, response) {
  const wanted = join(dist, normalize(path));
  const isFile = existsSync(wanted) && statSync(wanted).isFile();
  const found = isFile ? wanted : join(dist, "index.html");
  if (!existsSync(found)) return problem(response, "The console is not built; run console/build.sh.");
  response.writeHead(200, { "content-type": types[extname(found)] ?? "application/octet-stream" });
  createReadStream(found).pipe(response);
}

const server = createServer((request, response) => {
  const url = new URL(request.url, "http://mock");
  if (url.pathname.startsWith("/mock/")) return control(url.pathname, url.searchParams, response);
  if ((Date.now() < silentUntil || management.isSilent()) && url.pathname.startsWith("/api/")) return;
  if (url.pathname.startsWith("/api/v1/")) return api(url.pathname.slice(7), url.searchParams, request, response);
  if (url.pathname === "/help/search.json") return json(response, { items: [] });
  file(url.pathname, response);
});
server.listen(port, "127.0.0.1", () => console.log(`LISTENING http://127.0.0.1:${server.address().port}`));
