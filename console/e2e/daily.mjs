// Does an administrator's 25 daily tasks in real Chromium, and counts the clicks. `./holdfast lab run daily-tasks` runs
// it, and judges the result.
//
// Environment: as for buttons.mjs, and HOLDFAST_DISC (a disc that shows what is typed), HOLDFAST_BOOT (the field `boot`
// of a Linux guest). Optional: HOLDFAST_SHOTS (for a picture of each step), HOLDFAST_PICTURES (for the README's).
//
// Lines on standard output: BEGIN <title>, NOW <detail>, and then END <result> or TASK <JSON>.
// After LAB <words> it waits for a line on standard input: "ok", or why the lab could not do that.
import assert from "node:assert/strict";
import { createInterface } from "node:readline";
import { labScene, sitDown } from "./buttons/desk.mjs";
import { managerAt } from "./buttons/manager.mjs";
import { clusterTasks } from "./daily/cluster.mjs";
import { dayOf } from "./daily/day.mjs";
import { takePictures } from "./daily/pictures.mjs";
import { prepare } from "./daily/scene.mjs";
import { storageTasks } from "./daily/storage.mjs";
import { vmTasks } from "./daily/vms.mjs";

const { env } = process;
const scene = {
  ...labScene,
  disc: env.HOLDFAST_DISC,
  boot: JSON.parse(env.HOLDFAST_BOOT),
  pictures: env.HOLDFAST_PICTURES,
};

const answers = createInterface(process.stdin)[Symbol.asyncIterator]();
async function lab(words) {
  console.log(`LAB ${words}`);
  assert.equal((await answers.next()).value, "ok");
}

const manager = await managerAt(scene);
console.log("BEGIN folders and virtual machines");
await prepare(manager, scene);
const { page, close, person } = await sitDown(scene, 800);
const day = await dayOf(person, scene);
await person.followLink(await manager.post("/accounts/admin/link", {}));
console.log("END the console is open");

const given = { ...day, person, page, manager, scene, lab };
// Later tasks use what earlier ones have made.
for (const [name, work] of Object.entries({ ...vmTasks, ...storageTasks, ...clusterTasks })) {
  console.log(`BEGIN ${name}`);
  console.log(`TASK ${JSON.stringify({ name, parts: await day.partsOf(name, () => work(given)) })}`);
}
if (scene.pictures) {
  console.log("BEGIN the README's pictures");
  await takePictures(given);
  console.log(`END ${scene.pictures}`);
}
await close();
process.exit(day.hasFailed() ? 1 : 0);
