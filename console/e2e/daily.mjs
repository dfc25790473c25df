// Does an administrator's daily tasks in real Chromium, and counts the clicks. `./holdfast lab run daily-tasks` runs
// it, and judges the result.
//
// Environment: as for buttons.mjs, and HOLDFAST_DISC (a disc that shows what is typed), HOLDFAST_BOOT (the field `boot`
// of a Linux guest that writes a journal), HOLDFAST_IMAGE (a disk with a Linux that answers questions),
// HOLDFAST_NEIGHBOUR (an address that guests can ping), HOLDFAST_HOSTS (the folder of the lab's hosts).
// Optional: HOLDFAST_SHOTS (for a picture of each step), HOLDFAST_PICTURES (for the README's).
//
// Lines on standard output: BEGIN <title>, NOW <detail>, and then END <result> or TASK <JSON>.
// After LAB <words> it waits for a line on standard input: "ok", or why the lab could not do that.
import assert from "node:assert/strict";
import { createInterface } from "node:readline";
import { labScene, sitDown } from "./buttons/desk.mjs";
import { managerAt } from "./buttons/manager.mjs";
import { clusterTasks, failoverTasks } from "./daily/cluster.mjs";
import { cloneTasks, snapshotTasks, templateTasks } from "./daily/copies.mjs";
import { dayOf } from "./daily/day.mjs";
import { estateTasks } from "./daily/estate.mjs";
import { guestsOf } from "./daily/guest.mjs";
import { hardwareTasks } from "./daily/hardware.mjs";
import { pictureCluster, pictureFailover } from "./daily/pictures.mjs";
import { powerOffCopies, prepare } from "./daily/scene.mjs";
import { backupTasks, datastoreTasks, diskTasks } from "./daily/storage.mjs";
import { vmTasks } from "./daily/vms.mjs";
import { watchTasks } from "./daily/watching.mjs";

const { env } = process;
const scene = {
  ...labScene,
  disc: env.HOLDFAST_DISC,
  boot: JSON.parse(env.HOLDFAST_BOOT),
  image: env.HOLDFAST_IMAGE,
  neighbour: env.HOLDFAST_NEIGHBOUR,
  hosts: env.HOLDFAST_HOSTS,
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

const given = { ...day, person, page, manager, scene, lab, guest: guestsOf(manager, scene) };

/** Ends when all their effects are there. */
async function doTasks(...groups) {
  const report = async (name, parts) =>
    console.log(`TASK ${JSON.stringify({ name, parts: await Promise.all(parts) })}`);
  const awaited = [];
  for (const [name, work] of groups.flatMap(Object.entries)) {
    console.log(`BEGIN ${name}`);
    const parts = await day.partsOf(name, () => work(given));
    if (parts.at(-1) instanceof Promise) {
      awaited.push([name, parts]);
      console.log("END its effect is awaited");
    } else await report(name, parts);
  }
  for (const [name, parts] of awaited) {
    console.log(`BEGIN ${name}`);
    await report(name, parts);
  }
}

async function takePictures(take) {
  if (!scene.pictures) return;
  console.log("BEGIN the README's pictures");
  await take(given);
  console.log(`END ${scene.pictures}`);
}

// Later tasks use what earlier ones have made.
await doTasks(vmTasks, diskTasks, templateTasks, hardwareTasks, datastoreTasks, snapshotTasks);
await doTasks(cloneTasks, backupTasks, watchTasks, estateTasks);
await powerOffCopies(manager);
await doTasks(clusterTasks);
await takePictures(pictureCluster);
await doTasks(failoverTasks);
await takePictures(pictureFailover);
await close();
process.exit(day.hasFailed() ? 1 : 0);
