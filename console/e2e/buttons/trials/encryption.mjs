import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { bootable } from "../manager.mjs";
import { keyServer } from "../servers.mjs";

export async function encryption(desk) {
  await keys(desk);
  await vms(desk);
}
encryption.apart = true;

async function downloaded(person, press) {
  const [file] = await Promise.all([person.page.waitForEvent("download"), press()]);
  return readFileSync(await file.path());
}

async function keys({ person, manager }) {
  await person.open("/encryption");
  await person.action("create");
  await person.press("KeyDialogs POST /encryption/recovery-key", person.ok);
  const recoveryKey = String(await downloaded(person, () => person.button("volumeAction.download").click()));
  await person.picture("recovery-key");
  await person.button("keys.saved").click();
  await person.fill({ "keys.recoveryKey": "something else" });
  await person.ok();
  await person.sees(person.text("keys.other"));
  await person.fill({ "keys.recoveryKey": recoveryKey });
  await person.dialog().getByText(person.text("keys.other")).waitFor({ state: "detached" });
  await person.submit("KeyDialogs PUT /encryption/recovery-key");

  using server = await keyServer(manager.directory("kmip"));
  await person.action("setServer");
  await person.fill({
    "keys.addresses": server.address,
    "keys.serverName": server.address.split(":")[0],
    "keys.username": "holdfast",
    "keys.password": "a password",
    "keys.caCertificate": server.pem("ca.crt"),
    "keys.clientCertificate": server.pem("client.crt"),
    "keys.clientKey": server.pem("client.key"),
  });
  await person.submit("KeyDialogs PUT /encryption/key-server");
  // The new button moves the others.
  await person.button("keys.removeServer").waitFor();
  await person.action("rotate");
  await person.submit("KeyDialogs POST /encryption/rotate");
  await person.picture("encryption");
  await person.action("unlock");
  await person.fill({ "keys.recoveryKey": recoveryKey });
  await person.submit("KeyDialogs POST /encryption/unlock");
  await person.action("removeServer");
  await person.submit("KeyDialogs DELETE /encryption/key-server");

  await person.button("keys.removeServer").waitFor({ state: "detached" });
  await person.action("replace");
  const next = await (await person.press("KeyDialogs POST /encryption/recovery-key", person.ok)).json();
  await person.button("keys.saved").click();
  await person.fill({ "keys.recoveryKey": next.recoveryKey.toLowerCase() });
  await person.submit("KeyDialogs PUT /encryption/recovery-key");
  await person.sees(next.id);
}

async function vms({ person, manager }) {
  await manager.addVm("payroll");
  await person.open("/vms/payroll");
  await person.action("encrypt");
  await person.press("vmActions POST /vms/{vm}/actions/encrypt", person.agree);
  await manager.until("/vms/payroll", (vm) => vm.encryption === "full");
  await person.picture("encrypted-vm");
  await manager.until("/volumes", ({ items }) => items.every((volume) => volume.name !== "payroll-disk0-old"));

  await person.open("/vms");
  await person.button("newVm.button").click();
  await person.fill({ "table.name": "sealed", "table.cpu": 1, "newVm.memory": 0.25, "newVm.disk": 0.5 });
  await person.choose(person.field("volume.datastore"), "files");
  await person.tick("encryption.option", person.dialog());
  await person.tick("vmPage.startNow", person.dialog());
  await person.picture("new-vm-encrypted");
  assert.equal((await (await person.submit("NewVm POST /vms")).json()).encryption, "full");

  await manager.addVm("model");
  await person.open("/vms/model");
  await person.action("clone");
  await person.tick("encryption.option", person.dialog());
  assert.equal((await (await person.submit("CloneVm POST /vms")).json()).encryption, "full");

  await person.open("/vms/import");
  const disk = bootable(Buffer.alloc(1 << 20));
  await person.page.setInputFiles('input[type="file"]', { name: "ledger.raw", mimeType: "", buffer: disk });
  await person.tick("encryption.option");
  await person.page.getByText(person.text("imports.driversHint")).waitFor({ state: "detached" });
  await person.press("takeVm POST /vms", person.button("imports.title"));
  assert.equal((await manager.get("/vms/ledger")).encryption, "full");

  await person.open("/vms/ledger");
  await person.action("export");
  await person.tick("encryption.decrypt");
  assert.ok((await downloaded(person, person.ok)).includes("ledger.mf"));
}
