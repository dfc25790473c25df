// How a task is done and counted. Each of its parts begins on the first page, and goes on by clicks and keys alone.
import assert from "node:assert/strict";
import { stripVTControlCharacters } from "node:util";
import { cameraAt } from "../picture.mjs";

export async function dayOf(person, { base, shots, locale }) {
  const { page } = person;
  const shoot = await cameraAt(page);
  const errors = [];
  let parts = [];
  let clicks = 0;
  let pictures = 0;
  let current = "";
  let failures = 0;
  page.on("pageerror", (error) => errors.push(error.message));
  // The browser itself reports each press of a mouse button, so no helper can hide one.
  await page.exposeFunction("countClick", () => clicks++);
  await page.addInitScript(() => addEventListener("pointerdown", () => window.countClick(), true));

  async function look(suffix = "") {
    if (!shots) return;
    const number = String(++pictures).padStart(3, "0");
    await shoot(shots, `daily-${locale}-${number}-${current.replace(/\W+/g, "-")}${suffix}`);
  }

  async function firstPage() {
    await page.$$eval(".notice button", (buttons) => buttons.map((button) => button.click()));
    await page.locator(".brand").click();
    await page.locator("article[data-host]").first().waitFor();
  }

  function failure(name, error, shown = []) {
    failures++;
    const place = /daily\/(\S+:\d+):/.exec(error.stack)?.[1] ?? "";
    const message = stripVTControlCharacters(error.message).slice(0, 600);
    return { name, done: false, remark: [place, message, ...shown].join(" | ") };
  }

  async function failed(error) {
    const shown = await page.locator('[role="alert"], .ant-form-item-explain-error').allTextContents();
    parts.push({ ...failure(current, error, shown), clicks });
    await look("-failed");
    // A dialog may be open.
    await page.goto(`${base}/?locale=${locale}`);
  }

  /** `work` throws unless it has seen the effect. `remark` says what is needed beside the console. */
  async function part(name, work, { remark = "", done = true } = {}) {
    console.log(`NOW ${name}`);
    current = name;
    try {
      await firstPage();
      clicks = 0;
      await work();
      await look();
      assert.deepEqual(errors.splice(0), [], "the page has thrown");
      parts.push({ name, done, clicks, remark });
    } catch (error) {
      await failed(error);
    }
  }

  /** A last part that only waits for an effect, without the browser. The next tasks go on meanwhile. */
  function meanwhile(name, check) {
    const outcome = check().then(
      () => ({ name, done: true }),
      (error) => failure(name, error),
    );
    parts.push(outcome.then((part) => ({ ...part, clicks: 0 })));
  }

  const tile = (vm) => page.locator(`[data-vm="${vm}"] a`);
  const card = (host) => page.locator(`article[data-host="${host}"] h3 a`);
  return {
    part,
    meanwhile,
    look,
    shoot,
    firstPage,
    tile,
    card,
    hasFailed: () => failures > 0,
    /** A part that is still awaited is a promise. */
    async partsOf(name, task) {
      [parts, current] = [[], name];
      await task().catch(failed);
      return parts;
    },
    /** Chooses an action by a right click on a VM, once the first page shows it in this state. */
    async onVm(vm, state, action) {
      await page.locator(`[data-vm="${vm}"][data-vm-state="${state}"]`).waitFor();
      await person.rightClick(tile(vm), action);
    },
    async openVm(vm, tab) {
      await tile(vm).click();
      await person.tab(`vmTab.${tab}`);
    },
    /** Types into the search, and opens the VM that it must find. */
    async find(text, { name, displayName }) {
      await page.getByTestId("search").click();
      await page.keyboard.type(text);
      const found = page.locator(`.found[data-fresh="true"] [data-found="vm ${name}"]`);
      await found.waitFor();
      await look();
      await found.click();
      await page.locator("h1", { hasText: displayName }).waitFor();
    },
    /** Opens a main entry, and one of its further pages. */
    async enter(entry, path) {
      await page.locator(`[data-entry="${entry}"]`).click();
      if (path) await page.locator(`.entry-pages a[href="${path}"]`).click();
    },
    /** Presses the main button of a dialog or a question, which must then close. */
    async send() {
      const dialog = await person.dialog().elementHandle();
      await look("-dialog");
      await person.ok();
      await page.waitForFunction((element) => !element.checkVisibility(), dialog);
    },
  };
}
