import assert from "node:assert/strict";

/** From a VM with two disks to a customized copy. The guest never runs, so its customization waits. */
export async function templates({ person, manager }) {
  const disks = [16, 32].map((mebibytes) => ({ datastore: "files", sizeBytes: mebibytes << 20 }));
  await manager.addVm("mould", { disks });
  await manager.volumeIsReady("mould-disk0");
  await manager.volumeIsReady("mould-disk1");
  await person.open("/vms");
  await person.rightClick(person.row("mould"), "template");
  await person.fill({ "table.name": "golden" });
  await person.submit("CloneVm POST /volumes");
  await manager.volumeIsReady("golden");
  await manager.volumeIsReady("golden-disk1");

  await person.open("/templates");
  await person.button("templates.deploy", person.row("golden")).click();
  await person.fill({ "table.name": "cast" });
  await person.tick("customization.customize", person.dialog());
  await person.fill({ "guest.hostName": "cast7", "customization.dnsDomain": "example.com" });
  await person.tick("vmPage.startNow", person.dialog());
  await person.picture("template-deploy");
  const made = await (await person.submit("NewVm POST /vms")).json();
  assert.deepEqual(
    made.disks.map(({ sizeBytes }) => sizeBytes),
    [16 << 20, 32 << 20],
  );
  await manager.volumeIsReady("cast-disk0");
  await manager.volumeIsReady("cast-disk1");

  await person.button("templates.deploy", person.row("golden")).click();
  await person.fill({ "table.name": "swift" });
  await person.tick("newVm.atOnce", person.dialog());
  const atOnce = await person.submit("NewVm POST /vms");
  assert.equal(atOnce.request().postDataJSON().copyWhileRunning, true);
  await manager.volumeIsReady("swift-disk0");
  await manager.volumeIsReady("swift-disk1");
  await manager.until("/vms/swift", (vm) => vm.state === "running");
  await manager.powerOff("swift");
  await manager.delete("/vms/swift?disks=true");

  await person.rightClick(person.row("golden"), "describe");
  await person.fill({ "templates.version": "2027.01" });
  await person.submit("volumeActions PATCH /volumes/{volume}");
  assert.equal((await manager.get("/volumes/golden")).template.version, "2027.01");
  await person.rightClick(person.row("golden"), "rename");
  await person.fill({ "table.name": "黄金模板" });
  await person.submit("volumeActions PATCH /volumes/{volume}");
  await person.row("黄金模板").waitFor();
  await person.picture("templates");
  await person.action("delete", person.row("黄金模板"));
  await person.press("volumeActions DELETE /volumes/{volume}", person.agree);
  await manager.gone("/volumes/golden-disk1");

  await person.open("/vms/cast");
  await person.sees("cast7");
  await person.press(
    "CustomizationNotice DELETE /vms/{vm}/customization",
    person.confirmed(person.button("customization.dismiss", person.page.locator(".vm-notices"))),
  );
  assert.equal((await manager.get("/vms/cast/customization")).state, "none");
  for (const vm of ["cast", "mould"]) await manager.delete(`/vms/${vm}?disks=true`);
}
