// Presses every button that writes, in real Chromium, at a real manager with real hosts. The lab's ButtonsTest runs it.
// Every exported function in buttons/trials is a trial. In the end, every writing call of the console must have succeeded.
//
// Environment: HOLDFAST_URL, HOLDFAST_TOKEN, HOLDFAST_ADDRESS (the manager's own in the lab), HOLDFAST_FOLDER (every host
// has it), HOLDFAST_SHOTS. Optional: HOLDFAST_LOCALE (zh), HOLDFAST_TIMEOUT (seconds for one wait, 90),
// HOLDFAST_TRIALS (only these, with commas).
//
// Lines on standard output: OK <trial>, FAIL <trial> <message>, RESULT passed|failed. Exit code: 0 passed, 1 failed.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { advice, elsewhere, trialFolder, writingCalls } from "./buttons/calls.mjs";
import { labScene as scene, sitDown } from "./buttons/desk.mjs";
import { managerAt } from "./buttons/manager.mjs";

const only = process.env.HOLDFAST_TRIALS?.split(",");
const files = await Promise.all(readdirSync(trialFolder).map((name) => import(join(trialFolder, name))));
// A trial that is marked `apart` has a story of its own.
const trials = files.flatMap(Object.values).filter(({ name, apart }) => only?.includes(name) ?? !apart);
assert.equal(trials.length, only?.length ?? trials.length, "HOLDFAST_TRIALS names a trial that does not exist");
// A trial that is marked `last` disturbs the others.
trials.sort((one, other) => Number(one.last ?? false) - Number(other.last ?? false));

const manager = await managerAt(scene);
const { page, close, person } = await sitDown(scene, 900);
const errors = [];
page.on("pageerror", (error) => errors.push(error.message));

/** Each trial begins as the administrator, and with no VM running. */
async function tidyUp() {
  for (const vm of (await manager.get("/vms")).items) {
    if (vm.state !== "stopped") await manager.powerOff(vm.name);
    // Only to keep the list on one page, so a refusal does no harm.
    await manager.ask("DELETE", `/vms/${vm.id}`);
  }
  const session = await page.request.get(`${scene.base}/api/v1/session`, { maxRetries: 1 });
  if (session.ok() && (await session.json()).name === "admin") return;
  await page.goto("about:blank");
  await page.context().clearCookies();
  await person.followLink(await manager.post("/accounts/admin/link", {}));
}

let failed = 0;
await manager.addDatastore("files");
for (const trial of trials) {
  const began = Date.now();
  try {
    await tidyUp();
    await trial({ person, manager, scene });
    assert.deepEqual(errors, [], "the page has thrown");
    console.log(`OK ${trial.name} ${((Date.now() - began) / 1000).toFixed(1)} s`);
  } catch (error) {
    failed++;
    const place = /trials\/(\S+:\d+):/.exec(error.stack)?.[1] ?? "";
    const shown = await page.locator('[role="alert"], .ant-form-item-explain-error').allTextContents();
    console.log(`FAIL ${trial.name} ${place} ${error.message.slice(0, 1200)}\n  the page says: ${shown.join(" | ")}`);
    await person.picture(`failed-${trial.name}`);
  }
  errors.length = 0;
}
await close();

const untried = only ? [] : writingCalls().filter((call) => !person.pressed.has(call) && !elsewhere[call]);
for (const call of untried) console.log(`FAIL no press has made "${call}" succeed`);
if (untried.length > 0 && failed === 0) console.log(advice);
const passed = failed === 0 && untried.length === 0;
console.log(`RESULT ${passed ? "passed" : "failed"}: ${person.pressed.size} calls in ${trials.length} trials`);
process.exit(passed ? 0 : 1);
