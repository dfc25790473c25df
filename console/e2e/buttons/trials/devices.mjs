import assert from "node:assert/strict";

/** The VM stays off: a lab's hosts have no CPU controller, and would raise an alarm for its shares. */
export async function adapterAndCpuShares({ person, manager }) {
  const { page } = person;
  const change = "Cards PATCH /vms/{vm}/nics/{mac}";
  const { nics } = await manager.addVm("cable", { cpuCores: 2, nics: [{ network: "business" }] });
  const row = () => person.row(nics[0].mac);
  const isConnected = (wanted) => manager.until("/vms/cable", (vm) => vm.nics[0].connected === wanted);
  await person.open("/vms/cable");
  await person.tab("vmTab.hardware");

  await person.press(change, person.confirmed(person.button("devices.disconnect", row())));
  await isConnected(false);
  await person.press(change, person.button("devices.connect", row()));
  await isConnected(true);
  await person.button("devices.disconnect", row()).waitFor();
  await person.button("devices.edit", row()).click();
  await person.tick("devices.connected", person.dialog());
  await person.picture("vm-adapter");
  await person.submit(change);
  await isConnected(false);

  const cpu = page.locator("section.panel", {
    has: page.getByRole("heading", { name: person.text("devices.cpu"), exact: true }),
  });
  await person.fill({ "devices.shares": 200, "devices.reservation": 0.25 }, page);
  await person.press("useVmDetail PATCH /vms/{vm}", person.button("vmCard.save", cpu));
  const vm = await manager.get("/vms/cable");
  assert.deepEqual([vm.cpuShares, vm.cpuReservationMillicores, vm.nics[0].mac], [200, 250, nics[0].mac]);
}

export async function lendDisk({ person, manager }) {
  await manager.addVm("lender");
  await manager.addVm("borrower");
  await person.open("/vms/lender");
  await person.tab("vmTab.hardware");
  await person.button("rescue.lend").click();
  await person.field("rescue.borrower").fill("borrower");
  await person.page.locator(".ant-select-dropdown:visible .ant-select-item-option", { hasText: /^borrower$/ }).click();
  await person.submit("RescueDialogs POST /vms/{vm}/disks/{disk}/actions/lend");
  assert.equal((await manager.get("/vms/borrower")).disks[1].borrowed, true);
  await person.open("/vms/borrower");
  await person.tab("vmTab.hardware");
  await person.confirmed(person.button("vmHardware.remove", person.row("lent0")))();
  await manager.until("/vms/lender", (vm) => vm.disks.length === 1);
}
