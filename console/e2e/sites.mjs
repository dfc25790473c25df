// Presses the buttons of disaster recovery at two real sites. The lab's SiteButtonsTest runs it, with the running VM
// "web" in the east.
import assert from "node:assert/strict";
import { east, lab, play, typeTime, west } from "./site-desks.mjs";

async function addPeer(here, peer, code) {
  await here.action("addSite");
  await here.fill({
    "table.name": peer.name,
    "sites.address": peer.address,
    "sites.code": code,
    "sites.bandwidth": 10,
  });
  await here.submit("SiteDialog PUT /peer-sites/{site}");
}

async function pair() {
  await addPeer(east, west, "");
  await addPeer(west, east, await east.dialog().locator("code").innerText());
  await east.picture("sites-code");
  await east.ok();
  for (const here of [east, west]) await here.sees(here.text("sites.state.connected"), here.page.locator("main"));
  assert.equal((await east.manager.get("/peer-sites")).items[0].bytesPerSecond, 10 << 20);
}

async function replicate() {
  await east.action("addPlan");
  await east.fill({ "table.name": "shop", "sites.waitSeconds": 10 });
  await east.choose(east.field("sites.networks", east.dialog()), "east=west");
  await east.choose(east.field("sites.groupOf", east.dialog(), { number: 1 }), "web");
  await east.tick("sites.beginPaused");
  await east.submit("ReplicationDialog PUT /recovery-plans/{plan}");
}

async function seed() {
  const repository = { location: process.env.HOLDFAST_REPOSITORY, password: "a long passphrase" };
  await east.manager.put("/backup-repositories/nas", repository);
  const job = await east.manager.post("/vms/web/backups", { repository: "nas" });
  await east.manager.until(`/backup-jobs/${job.id}`, ({ stage }) => stage === "done");
  await west.manager.put("/backup-repositories/nas", repository);
  await west.action("seed", west.row("web", west.page.getByRole("region", { name: west.text("sites.replicas") })));
  await west.choose(west.field("sites.repository"), "nas");
  await west.choose(west.field("sites.backup"), /\d:\d/);
  await west.picture("sites-seed");
  await west.submit("PointDialogs POST /vms/{vm}/actions/seed");
  await west.manager.until("/tasks", ({ items }) =>
    items.some(({ kind, state }) => kind === "restore" && state === "done"),
  );
}

async function pause() {
  const resume = () =>
    east.press("siteActions POST /recovery-plans/{plan}/actions/resume", () => east.action("resume", east.plan));
  await resume();
  await east.is("primary");
  await east.action("pause", east.plan);
  await east.press("siteActions POST /recovery-plans/{plan}/actions/pause", east.agree);
  await west.sees(/请在主站点/, west.plan);
  await east.plan.getByText(east.text("sites.rpoHistory")).click();
  await east.sees(/missed for/, east.plan);
  await east.picture("sites-paused");
  await resume();
}

/** The points of the last replication have outlived the failover. */
async function revert() {
  const { name, history } = (await east.manager.get("/vms/web/snapshots")).items.find((one) => one.history);
  await east.open("/vms/web?tab=snapshots");
  await east.button("vmSnapshot.revert", east.row(name)).click();
  await typeTime(east, "snapshot.point", Date.parse(history.allSince) + 1000);
  await east.picture("sites-revert");
  await east.submit("Snapshots POST /vms/{vm}/snapshots/{snapshot}/actions/revert");
  await east.manager.until("/tasks", ({ items }) =>
    items.some(({ kind, state }) => kind === "revert" && state === "done"),
  );
}

async function witness() {
  await lab("witness");
  await east.sees(/:7440/);
  await east.action("setWitness", east.row("west"));
  await east.submit("SiteDialog PUT /peer-sites/{site}/witness");
  await east.action("removeWitness", east.row("west"));
  await east.press("siteActions DELETE /peer-sites/{site}/witness", east.agree);
  await east.manager.until("/peer-sites", ({ items }) => !items[0].witness);
}

async function thaw() {
  const plan = { site: "west", groups: [{ vms: ["web"] }], networks: ["east=west"], waitSeconds: 10 };
  await east.manager.put("/recovery-plans/shop", { ...plan, witness: true });
  await east.open("/disaster-recovery");
  await east.order("thaw");
  await east.submit("RunDialogs POST /site-leases/{lease}/actions/thaw");
  await east.manager.put("/recovery-plans/shop", plan);
}

async function replica() {
  await west.is("standby");
  await west.plan.getByRole("link", { name: "web" }).click();
  await west.sees(west.text("vm.replicaMeans"));
  await west.picture("sites-replica");
  await west.open("/disaster-recovery");
}

async function verify() {
  await east.action("verify", east.plan);
  await east.press("siteActions POST /recovery-plans/{plan}/actions/verify", east.agree);
  await west.manager.until("/recovery-plans", ({ items }) => items[0].replication.vms[0].verifiedAt);
  assert.equal((await east.manager.get("/recovery-plans")).items[0].replication.vms[0].differedAt, null);
}

async function points() {
  const replicas = west.page.getByRole("region", { name: west.text("sites.replicas") });
  await west.action("retention", replicas.locator("header"));
  await west.fill({ "sites.keepDays": 7, "sites.budget": 2 });
  await west.submit("PointDialogs PATCH /replica-retention");
  assert.deepEqual(await west.manager.get("/replica-retention"), {
    hours: 24,
    days: 7,
    minutes: 60,
    budgetBytes: 2 ** 31,
  });
  await west.action("keepPoint", west.row("web", replicas));
  await west.fill({ "table.name": "patch" });
  await west.submit("PointDialogs POST /vms/{vm}/points");
  await west.sees("patch", replicas);
  await west.action("deletePoint", west.row("web", replicas));
  await west.choose(west.field("sites.point"), "patch");
  await west.submit("PointDialogs DELETE /vms/{vm}/points/{point}");
}

async function drill() {
  await west.action("drill", west.plan);
  await typeTime(west, "sites.point", Date.parse((await west.manager.get("/replicas")).items[0].allSince) + 1000);
  await west.picture("sites-time");
  await west.fill({ "sites.keep": 10 });
  await west.submit("RunDialogs POST /recovery-plans/{plan}/actions/test-failover");
  await west.manager.until("/vms", ({ items }) =>
    items.some(({ name, state }) => name.startsWith("drill-") && state === "running"),
  );
  await west.picture("sites-drill");
  await west.confirmed(west.button("tasks.cancel", west.plan))();
  await west.is("standby");
}

async function switchOver() {
  await east.order("switchOver");
  await east.submit("RunDialogs POST /recovery-plans/{plan}/actions/switch-over");
  await west.manager.vmIs("web", "running");
  await west.is("primary");
  await east.is("standby");
}

async function confirmHome() {
  for (const deed of ["cut", "blackout", "power"]) await lab(deed);
  await west.order("confirmHome");
  await west.picture("sites-home");
  await west.submit("RunDialogs POST /recovery-plans/{plan}/actions/confirm-home");
  await west.manager.vmIs("web", "running");
}

async function failover() {
  await east.order("failover");
  await east.sees(east.text("sites.noProof", { site: "west" }));
  assert.ok(await east.dialog().locator('[type="submit"]').isDisabled());
  await west.manager.powerOff("web");
  await east.tick("sites.madeSure");
  await east.picture("sites-failover");
  await east.submit("RunDialogs POST /recovery-plans/{plan}/actions/failover");
  await east.manager.vmIs("web", "running");
  await lab("mend");
  await west.is("standby");
  await east.is("primary");
  await east.sees(east.text("sites.proven.person"));
  for (const here of [east, west]) await here.picture("sites-reports");
}

async function part() {
  await east.action("removePlan", east.plan);
  await east.submit("ReplicationDialog DELETE /recovery-plans/{plan}");
  for (const here of [east, west]) await here.sees(here.text("sites.noPlans"));
  const saved = east.page.waitForEvent("download");
  await east.page.locator('a[download="recovery-reports.json"]').click();
  assert.equal(await (await saved).failure(), null);
  await east.action("removeSite", east.row("west"));
  await east.press("siteActions DELETE /peer-sites/{site}", east.agree);
  await east.sees(east.text("sites.noSites"));
  await east.manager.vmIs("web", "running");
}

async function recover() {
  await west.action("recover", west.row("web"));
  await west.fill({ "sites.newName": "copy" });
  await west.picture("sites-recover");
  await west.submit("Replicas POST /vms/{vm}/actions/recover");
  await west.manager.until("/vms", ({ items }) =>
    items.some(({ name, state }) => name === "copy" && state === "running"),
  );
}

await play([
  pair,
  replicate,
  seed,
  pause,
  witness,
  thaw,
  replica,
  verify,
  points,
  drill,
  switchOver,
  confirmHome,
  failover,
  part,
  recover,
  revert,
]);
