import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { keyServer } from "../servers.mjs";

export async function encryption({ person, manager }) {
  await person.open("/encryption");
  await person.action("create");
  await person.press("KeyDialogs POST /encryption/recovery-key", person.ok);
  const [file] = await Promise.all([
    person.page.waitForEvent("download"),
    person.button("volumeAction.download").click(),
  ]);
  const recoveryKey = readFileSync(await file.path(), "utf8");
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

  await manager.addVm("payroll");
  await person.open("/vms/payroll");
  await person.action("encrypt");
  await person.press("vmActions POST /vms/{vm}/actions/encrypt", person.agree);
  await person.sees(person.text("encryption.originals", { names: "payroll-disk0-old" }));
  await person.picture("encrypted-vm");
  await manager.until("/vms/payroll", (vm) => vm.encryption === "full");
  await manager.delete("/volumes/payroll-disk0-old");

  await person.open("/vms");
  await person.button("newVm.button").click();
  await person.fill({ "table.name": "sealed", "table.cpu": 1, "newVm.memory": 0.25, "newVm.disk": 0.5 });
  await person.choose(person.field("volume.datastore"), "files");
  await person.tick("encryption.option", person.dialog());
  await person.tick("vmPage.startNow", person.dialog());
  await person.picture("new-vm-encrypted");
  assert.equal((await (await person.submit("NewVm POST /vms")).json()).encryption, "full");
  for (const vm of ["payroll", "sealed"]) await manager.delete(`/vms/${vm}?disks=true`);
}
