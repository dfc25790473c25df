import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { webServer } from "../servers.mjs";

const disc = Buffer.alloc(1 << 20, "disc");

export async function datastores({ person, manager, scene }) {
  await person.open("/datastores");
  await person.button("datastores.add").click();
  await person.tick("datastores.directory", person.dialog());
  await person.fill({ "table.name": "files", "datastores.path": manager.directory("nas") });
  await person.ok();
  // The manager refuses in the console's language, not in the browser's.
  await person.sees({ en: "is taken", zh: "已被占用" }[scene.locale], person.dialog());
  await person.picture("datastore");
  await person.fill({ "table.name": "nas" });
  await person.submit("DatastoreDialog POST /datastores");
  await manager.datastoreIsReady("nas");
  await person.rightClick(person.row("nas"), "change");
  await person.fill({ "datastores.inFlight": 1500 });
  await person.submit("DatastoreDialog PATCH /datastores/{datastore}");
  assert.equal((await manager.get("/datastores/nas")).inFlightMillis, 1500);
}

/** The manager's machine is no NFS server. So the hosts try the export, and the dialog says why they could not. */
export async function nfsWithoutServer({ person, manager, scene }) {
  await person.open("/datastores");
  await person.button("datastores.add").click();
  await person.fill({ "table.name": "filer", "datastores.server": scene.address, "datastores.export": "/vms" });
  await person.ok();
  await person
    .dialog()
    .locator(".ant-alert-error", { hasText: /host[12]/ })
    .waitFor();
  await person.picture("datastore-nfs");
  await manager.gone("/datastores/filer");
}

export async function datastoreImport({ person, manager, scene }) {
  await manager.addDatastore("attic");
  await person.open("/datastores/attic");
  await person.action("remove");
  await person.press("datastoreActions DELETE /datastores/{datastore}", person.agree);
  await person.button("datastores.import").click();
  await person.tick("datastores.directory", person.dialog());
  await person.fill({ "table.name": "loft", "datastores.path": manager.directory("attic") });
  await person.ok();
  await person.sees({ en: "only cut off", zh: "仅与存储断开" }[scene.locale], person.dialog());
  await person.tick("datastores.formerHostsOff", person.dialog());
  await person.picture("datastore-import");
  await person.press("ImportDatastore POST /datastore-imports", () => person.ok());
  await person.sees(person.text("datastores.imported", { name: "loft", volumes: 0 }), person.dialog());
  await person.picture("datastore-imported");
  await manager.datastoreIsReady("loft");
  await manager.ask("DELETE", "/datastores/loft");
}

export async function datastoreMovesAndIsLost({ person, manager }) {
  await manager.addDatastore("cellar");
  await manager.addVm("cellared", { disks: [{ datastore: "cellar", sizeBytes: 16 << 20 }] });
  await manager.disksAreReady("cellared");
  await person.open("/datastores");
  await person.rightClick(person.row("cellar"), "address");
  await person.fill({ "datastores.path": manager.directory("vault") });
  await person.ok();
  await person.dialog().locator(".ant-alert-error", { hasText: "cellar" }).waitFor();
  cpSync(manager.directory("cellar"), manager.directory("vault"), { recursive: true });
  await person.submit("DatastoreAddress PATCH /datastores/{datastore}");
  assert.equal((await manager.get("/datastores/cellar")).sharedPath.path, manager.directory("vault"));

  await person.rightClick(person.row("cellar"), "forget");
  await person.sees(person.text("datastorePage.forgetVms", { names: "cellared" }), person.dialog());
  await person.fill({ "datastorePage.forgetName": "cellar" });
  await person.picture("datastore-forget");
  await person.submit("ForgetDatastore POST /datastores/{datastore}/actions/forget");
  await manager.gone("/datastores/cellar");
  await manager.gone("/vms/cellared");
}

export async function datastoreIsEvacuated({ person, manager }) {
  await manager.addDatastore("garret");
  await manager.addDatastore("annex");
  await manager.ask("POST", "/volumes", { datastore: "annex", name: "trunk", sizeBytes: 16 << 20 });
  await person.open("/volumes");
  await person.rightClick(person.row("trunk"), "move");
  await person.choose(person.field("volume.datastore"), "garret");
  await person.submit("MoveVolume POST /volumes/{volume}/actions/move");
  await manager.volumeIsReady("trunk-old");
  await manager.ask("DELETE", "/volumes/trunk-old");

  await person.open("/datastores");
  await person.rightClick(person.row("garret"), "evacuate");
  await person.choose(person.field("datastorePage.evacuateTo"), "annex");
  await person.dialog().locator(".ant-alert-info").waitFor();
  await person.submit("EvacuateDatastore POST /datastores/{datastore}/actions/evacuate");
  await manager.until("/datastores/garret", (store) => !store.evacuating);
  assert.equal((await manager.get("/volumes/trunk")).datastore.name, "annex");
  await manager.ask("DELETE", "/volumes/trunk");
  await manager.ask("DELETE", "/datastores/garret");
  await manager.ask("DELETE", "/datastores/annex");
}

export async function snapshotsOfADeletedVm({ person, manager }) {
  await manager.addVm("bygone");
  await manager.disksAreReady("bygone");
  await manager.post("/vms/bygone/snapshots", { name: "relic" });
  await manager.until("/vms/bygone/snapshots", ({ items }) => items[0]?.stage === "ready");
  await manager.vmIs("bygone", "stopped");
  await manager.delete("/vms/bygone");
  await person.open("/volumes");
  await person.rightClick(person.row("bygone-disk0"), "deleteLeftovers");
  await person.dialog().getByRole("checkbox", { name: "relic" }).check();
  await person.submit("DeleteLeftovers POST /volumes/{volume}/actions/delete-snapshots");
  await manager.until(
    "/volumes?search=bygone",
    ({ items }) => items.length === 1 && !items[0].leftoverSnapshots.length,
  );
  await manager.delete("/volumes/bygone-disk0");
}

export async function images({ person, manager, scene }) {
  await person.open("/volumes");
  const chooser = person.page.waitForEvent("filechooser");
  await Promise.all([chooser, person.button("volume.upload").click()]);
  await (await chooser).setFiles({ name: "Rescue CD (x64) 2026.iso", mimeType: "", buffer: disc });
  assert.equal(await person.field("table.name").inputValue(), "Rescue CD (x64) 2026.iso");
  await person.fill({ "table.name": "救援盘 2026" });
  await person.choose(person.field("volume.datastore"), "files");
  await person.picture("upload");
  await person.page.route(/\/content\?.*offset=0/, (request) => request.abort(), { times: 1 });
  await person.submit([
    "volumes POST /volumes",
    "upload POST /volumes/{volume}/actions/resume-upload",
    "upload PUT /volumes/{volume}/content",
  ]);
  const { name } = (await manager.get("/volumes")).items.find(({ displayName }) => displayName === "救援盘 2026.iso");
  const { file, datastore } = await manager.volumeIsReady(name);
  assert.equal(datastore.name, "files");
  assert.match(file, /\.iso$/);
  await person.page.locator(".notice", { hasText: person.text("tasks.done") }).waitFor();
  assert.equal(await person.page.locator(".notice", { hasText: "救援盘" }).count(), 1);

  using web = await webServer(scene.address, () => disc);
  await person.button("volume.fetch").click();
  await person.fill({ "volume.url": `${web.url}/net%20install.iso` });
  const { id } = await (await person.submit("FetchImage POST /volumes")).json();
  await manager.volumeIsReady(id);
  await person.rightClick(person.row("net install.iso"), "rename");
  await person.fill({ "table.name": "网络安装" });
  await person.submit("volumeActions PATCH /volumes/{volume}");
  await person.action("delete", person.row("网络安装"));
  await person.press("volumeActions DELETE /volumes/{volume}", person.agree);
  await manager.gone(`/volumes/${id}`);
}
