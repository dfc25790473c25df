import assert from "node:assert/strict";
import { vCenter } from "../servers.mjs";

/** The simulator's disks have a mebibyte each, so a copy lasts long enough for a press. */
const crawl = "rate,20000";

const loginOf = (source) => ({
  "imports.server": source.address,
  "imports.user": source.user,
  "imports.password": source.password,
  "imports.thumbprint": source.thumbprint,
});

async function plan(person, source) {
  await person.open("/vms/import");
  await person.tab("imports.waves");
  await person.button("waves.add").click();
  await person.fill({ "table.name": "shop", ...loginOf(source), "waves.pause": 1 });
  const look = "Members POST /vsphere/vms/preview";
  await person.press(look, person.button("imports.connect", person.dialog()));
  for (const vm of ["ledger", "web"]) await person.press(look, () => person.choose(person.field("thing.vms"), vm));
  await person.choose(person.field("waves.after").last(), "ledger");
  await person.choose(person.labelled(person.text("waves.networks.here")), "business");
  await person.choose(person.field("waves.datastore"), "files");
  // Only a full copy lasts long enough to be cancelled.
  await person.tick("waves.fullCopy");
  await person.picture("wave-plan");
  await person.submit("PlanDialog PUT /waves/{wave}");
}

export async function waves({ person, manager, scene }) {
  using source = await vCenter(scene.address);
  const panel = person.page.locator("section.panel");
  const reaches = (stage) => panel.locator(`[data-stage="${stage}"]`).waitFor();
  const act = (key, call) => person.press(call, () => person.action(key, panel).then(person.agree));
  await plan(person, source);
  await person.press("CheckDialog POST /waves/{wave}/preview", () => person.action("check", panel));
  await person.sees(person.text("waves.ready"));
  await person.picture("wave-check");
  await person.dialog().locator(".ant-modal-close").click();

  await act("test", "waveActions POST /waves/{wave}/actions/test");
  await reaches("testing");
  await manager.vmIs("web-test", "running");
  await act("endTest", "waveActions POST /waves/{wave}/actions/end-test");
  await reaches("planned");
  await manager.gone("/vms/web-test");

  await source.ask(crawl);
  await act("cutOver", "waveActions POST /waves/{wave}/actions/cut-over");
  await reaches("copying");
  await act("cancel", "waveActions POST /waves/{wave}/actions/cancel");
  await source.ask("rate,0");
  await reaches("planned");
  assert.equal(await source.ask("state,web"), "poweredOn,0");

  await act("cutOver", "waveActions POST /waves/{wave}/actions/cut-over");
  await reaches("done");
  await panel.locator('a[href^="/vms/web"]').waitFor();
  await person.picture("wave-report");
  await act("delete", "waveActions DELETE /waves/{wave}");
  await manager.gone("/waves/shop");
}

export async function resumeImport({ person, manager, scene }) {
  using source = await vCenter(scene.address);
  const { address, user, password, thumbprint } = source;
  await source.ask(crawl);
  const wanted = { vm: "old shop", name: "resumed", datastore: "files", networks: ["business"] };
  await manager.post("/imports", { url: `https://${address}`, user, password, thumbprint, ...wanted });
  await person.open("/vms/import");
  await person.button("imports.resume", person.row("resumed")).click();
  await person.fill(loginOf(source));
  await person.submit("ResumeDialog POST /imports/{import}/actions/resume");
  await source.ask("rate,0");
  await manager.until("/imports/resumed", ({ state }) => state === "done");
}
