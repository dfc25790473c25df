import assert from "node:assert/strict";

export async function alarms({ person, manager }) {
  const { page } = person;
  const freeze = "/alarms/alarm-ha-freeze";
  await manager.patch("/clusters/default", { haMode: "freeze" });
  try {
    await person.open("/alarms");
    const row = page.locator("tr.ant-table-row", { has: page.locator('[data-alarm="alarm-ha-freeze"]') });
    await person.sees(person.text("clusterAction.resume"), row.locator(".alarm-remedy"));
    await person.button("alarms.acknowledge", row).click();
    await person.fill({ "alarms.comment": "Until noon" });
    await person.submit("ActiveAlarms PUT /alarms/{alarm}/acknowledgement");
    await person.sees("Until noon", row);
    assert.equal((await manager.get(freeze)).acknowledgement.by, "admin");

    await person.button("alarms.silence", row).click();
    await person.submit("SilenceDialog POST /silences");
    assert.ok((await manager.get(freeze)).silencedUntil);
    await person.picture("alarms");
    const takeBack = person.button("alarms.unacknowledge", row);
    await person.press("ActiveAlarms DELETE /alarms/{alarm}/acknowledgement", takeBack);

    await person.tab("alarms.silences");
    await person.press("Silences DELETE /silences/{silence}", person.button("alarms.endSilence"));
    assert.deepEqual((await manager.get("/silences")).items, []);
  } finally {
    await manager.patch("/clusters/default", { haMode: "active" });
  }
}

export async function thresholds({ person, manager }) {
  const own = async () => (await manager.get("/thresholds")).items.filter(({ custom }) => custom);
  await person.open("/alarms");
  await person.tab("alarms.thresholds");
  await person.button("alarms.override", person.row(person.text("alarms.names.host-cpu"))).click();
  await person.choose(person.field("alarms.kinds.host"), "host1");
  await person.fill({ "alarms.limitIn.percent": 99 });
  await person.submit("Thresholds PATCH /thresholds/{threshold}");
  assert.deepEqual(
    (await own()).map(({ object, limit }) => [object.name, limit]),
    [["host1", 99]],
  );
  await person.picture("thresholds");
  await person.press("Thresholds DELETE /thresholds/{threshold}", person.button("alarms.removeOverride"));
  assert.deepEqual(await own(), []);
}
