import assert from "node:assert/strict";

const service = "/clusters/default/services/pay";

export async function services({ person, manager, scene }) {
  await manager.addVm("teller");
  await manager.start("teller");
  await person.open("/services");
  await person.button("services.add").click();
  await person.fill({ "table.name": "pay" });
  await person.choose(person.field("thing.vms"), "teller");
  await person.choose(person.field("services.from"), person.text("services.origin.manager"));
  // The guest has no system, so the manager's own port answers for it.
  await person.field("services.address", person.dialog(), { name: "teller" }).fill(scene.address);
  await person.fill({ "services.port": new URL(scene.base).port, "services.recoverySeconds": 60 });
  await person.picture("service-form");
  await person.submit("ServiceDialog PUT /clusters/{cluster}/services/{service}");
  await person.page.locator('[data-service-state="up"]').waitFor();
  assert.equal((await manager.get(service)).recoveryMillis, 60_000);
  await person.picture("services");

  await person.open("/vms/teller");
  await person.action("fence");
  await person.press("vmActions POST /vms/{vm}/actions/fence", person.agree);
  await manager.until("/vms/teller/fence", ({ ended, held }) => ended && held);
  await person.sees(person.text("services.held", { actor: "admin" }));
  await person.picture("held");
  await person.action("release");
  await person.press("vmActions POST /vms/{vm}/actions/release", person.agree);
  await manager.vmIs("teller", "running");

  await person.open("/services");
  await person.rightClick(person.row("pay"), "remove");
  await person.press("ServicesPage DELETE /clusters/{cluster}/services/{service}", person.agree);
  await manager.gone(service);
}
