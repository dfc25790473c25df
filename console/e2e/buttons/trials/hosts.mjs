import assert from "node:assert/strict";

const maintenanceOff = "hostActions POST /hosts/{host}/actions/maintenance";
const change = "HostForms PATCH /hosts/{host}";
/** Of the lab's simulated BMCs. */
const bmcPassword = "secret";

export async function maintenance({ person, manager }) {
  await manager.addVm("tenant");
  const { host } = await manager.start("tenant");
  // A guest can migrate only once its host has reported its CPU.
  const work = { hosts: [host.id], work: "maintenance" };
  await manager.until("/clusters/default/host-work/preview", ({ vms }) => vms?.[0]?.fate === "migrate", work);
  await person.open("/cluster");
  await person.press("DrainDialogs POST /clusters/{cluster}/host-work/preview", () =>
    person.rightClick(person.page.locator(`article[data-host="${host.name}"] h3`), "maintenance"),
  );
  await person.sees("tenant", person.dialog().locator('[data-fate="migrate"]'));
  await person.picture("maintenance");
  await person.submit("DrainDialogs POST /hosts/{host}/actions/maintenance");
  await person.page.locator(`article[data-host="${host.name}"] h3 a`).click();
  await person.sees(person.text("hostWork.empty.maintenance"));
  assert.notEqual((await manager.get("/vms/tenant")).host.name, host.name);
  await person.picture("host-in-maintenance");
  await manager.powerOff("tenant");
  await person.press(maintenanceOff, () => person.action("endMaintenance"));
  assert.equal((await manager.get(`/hosts/${host.id}`)).maintenance, false);

  await person.action("reboot");
  await person.submit("DrainDialogs POST /hosts/{host}/actions/shutdown");
  await person.sees("systemctl reboot");
  await person.press(maintenanceOff, () => person.action("endMaintenance"));
  await manager.until(`/hosts/${host.id}`, ({ work }) => !work);
}

export async function bmc({ person, manager }) {
  const { bmc } = await manager.get("/hosts/host2");
  await person.open("/hosts/host2");
  await person.action("removeBmc");
  await person.press("hostActions PATCH /hosts/{host}", person.agree);
  assert.ok(!(await manager.get("/hosts/host2")).bmc);
  await person.action("bmc");
  await person.fill({
    "hostBmc.address": bmc.address,
    "hostBmc.username": bmc.username,
    "hostBmc.password": bmcPassword,
  });
  await person.submit(change);
  await person.sees(person.text("hostBmc.answers", { name: "host2", power: person.text("fact.on") }));

  // Once the BMC answers, its action leaves the head of the page for the menu.
  await person.page.locator('main .page-head [data-action="bmc"]').waitFor({ state: "hidden" });
  await person.action("bmc");
  await person.fill({ "hostBmc.timeout": 30 });
  await person.submit(change);
  assert.equal((await manager.get("/hosts/host2")).bmc.timeoutMillis, 30_000);
}

/** A real power cut would take half a minute. The trial shows the host as off; the call is real. */
export async function powerOn({ person, manager }) {
  const host = await manager.get("/hosts/host2");
  await person.page.route(`**/api/v1/hosts/{host2,${host.id}}`, (asked) =>
    asked.fulfill({ json: { ...host, power: { state: "off" } } }),
  );
  try {
    await person.open("/hosts/host2");
    await person.press("hostActions POST /hosts/{host}/actions/power-on", () => person.action("powerOn"));
  } finally {
    await person.page.unrouteAll();
  }
}

export async function qualify({ person, manager }) {
  const maintain = (enabled) => manager.post("/hosts/host2/actions/maintenance", { enabled });
  await maintain(true);
  try {
    await person.open("/hosts/host2");
    await person.action("qualify");
    await person.button("qualify.measure").waitFor();
    await person.picture("qualify");
    const answer = await person.submit("QualifyDialog POST /hosts/{host}/qualify");
    assert.deepEqual(answer.request().postDataJSON(), { watchdog: false, powerOff: false });
    const { taskId } = await answer.json();
    assert.equal((await manager.until(`/tasks/${taskId}`, ({ endedAt }) => endedAt)).state, "done");
    await person.sees(person.text("qualify.results.passed"));
    await person.sees(person.text("qualify.leaseWrites"));
    await person.picture("measurements");
  } finally {
    await maintain(false);
  }
}

export async function addHost({ person, manager }) {
  const { address } = await manager.get("/hosts/host1");
  await person.open("/hosts");
  await person.action("addHost");
  await person.button("addHost.byHand").click();
  await person.button("addHost.register").waitFor();
  await person.fill({ "table.name": "spare", "table.address": address.replace(/\d+$/, "99") });
  await person.tick("table.bmc", person.dialog());
  await person.submit("AddHost POST /hosts");
  await person.sees("holdfast host enrol spare");

  await person.action("edit");
  await person.fill({ "table.name": "reserve" });
  await person.submit(change);
  await person.page.waitForURL("**/hosts/reserve*");
  await person.action("replace");
  const join = `holdfast join ${address} --code ${"a".repeat(16)}-${"b".repeat(32)}`;
  await person.fill({ "addHost.printed": join });
  await person.sees(`${join} --name reserve --replace`, person.dialog());
  await person.sees(person.text("addHost.waiting"), person.dialog());
  await person.button("thing.close", person.dialog()).click();
  await person.action("remove");
  await person.press("hostActions DELETE /hosts/{host}", person.agree);
  await person.page.waitForURL("**/hosts");
  await manager.gone("/hosts/reserve");
}

/** Real alarms of these kinds need several dead hosts. The trial adds them to the stream; the calls are real. */
export async function holdAndBrake({ person, manager, scene }) {
  const { id, cluster } = await manager.get("/hosts/host1");
  await person.page.addInitScript(() => {
    window.EventSource = new Proxy(EventSource, {
      construct: (Plain, given) => Reflect.set(window, "stream", new Plain(...given)) && window.stream,
    });
  });
  await person.page.goto(`${scene.base}/cluster?locale=${scene.locale}`);
  await person.page.locator('article[data-host="host1"] h3 a').click();
  const raise = (code, active) =>
    person.page.evaluate(
      (data) => window.stream.dispatchEvent(new MessageEvent("alarm", { data })),
      JSON.stringify({
        id: code,
        code,
        active,
        severity: "warning",
        text: { en: code, zh: code },
        host: id,
        cluster: cluster.id,
      }),
    );
  await raise("alarm-flapping", true);
  await person.press("hostActions POST /hosts/{host}/actions/lift-hold", () => person.action("liftHold"));
  await raise("alarm-flapping", false);
  await raise("alarm-brake", true);
  await person.action("releaseBrake", person.page.getByTestId("ha-braked"));
  await person.press("clusterActions POST /clusters/{cluster}/actions/release-brake", person.agree);
  await raise("alarm-brake", false);
}
