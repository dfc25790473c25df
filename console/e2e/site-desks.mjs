// A person at each of two real sites: the east in English, the west in Chinese. The lab's SiteConsoles starts the scripts.
//
// Environment: HOLDFAST_FOLDER, HOLDFAST_SHOTS, HOLDFAST_REPOSITORY,
// and HOLDFAST_EAST and HOLDFAST_WEST, each as "URL TOKEN ADDRESS_FOR_THE_PEER".
// A script prints "ASK <deed>" for what the lab must do, and waits for a line. It ends with "RESULT passed".
import assert from "node:assert/strict";
import { once } from "node:events";
import { labScene, sitDown } from "./buttons/desk.mjs";
import { managerAt } from "./buttons/manager.mjs";
import { personAt } from "./buttons/person.mjs";

const { page, close } = await sitDown(labScene, 900);
const errors = [];

/** Gives the lab's answer. */
export async function lab(deed) {
  console.log(`ASK ${deed}`);
  return String(await once(process.stdin, "data")).trim();
}

async function site(name, locale, tab) {
  const [base, token, address] = process.env[`HOLDFAST_${name.toUpperCase()}`].split(" ");
  const scene = { ...labScene, base, token, locale };
  tab.setDefaultTimeout(scene.limitMillis);
  tab.on("pageerror", (error) => errors.push(error.message));
  const manager = await managerAt(scene);
  const person = await personAt(tab, scene);
  await person.followLink(await manager.post("/accounts/admin/link", {}));
  await person.open("/disaster-recovery");
  const panel = (plan) => tab.getByRole("region", { name: plan, exact: true });
  async function order(action, plan = "shop") {
    await person.action(action, panel(plan));
    await person.fill({ "sites.confirm": plan });
  }
  /** Waits until the plan has this role, meets its RPO, and has no run. */
  async function is(role, plan = "shop") {
    const fits = (now) => now?.role === role && now.rpoMet && now.runs.every(({ state }) => state !== "running");
    await manager.until("/recovery-plans", ({ items }) => fits(items.find((one) => one.name === plan)?.replication));
    await panel(plan).locator(`[data-plan-role="${role}"]`).waitFor();
  }
  return { ...person, name, address, manager, panel, plan: panel("shop"), order, is };
}

export const east = await site("east", "en", page);
export const west = await site("west", "zh", await page.context().newPage());

export async function typeTime(here, field, instant) {
  await here.choose(here.field(field), /A time since|任意时刻/);
  const time = await here.page.evaluate((at) => new Date(at).toLocaleString("sv").replace(" ", "T"), instant);
  await here.dialog().locator('[type="datetime-local"]').fill(time.replace(/:00$/, ""));
}

/** Runs the trials in their order until one fails, and ends the process. */
export async function play(trials) {
  try {
    for (const trial of trials) {
      const began = Date.now();
      await trial();
      assert.deepEqual(errors, [], "the page has thrown");
      console.log(`OK ${trial.name} ${((Date.now() - began) / 1000).toFixed(1)} s`);
    }
    console.log("RESULT passed");
  } catch (error) {
    console.log(`FAIL ${error.stack}`);
    for (const here of [east, west]) await here.picture("failed-sites");
    process.exitCode = 1;
  }
  await close();
  process.exit();
}
