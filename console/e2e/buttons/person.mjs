// A person at the console. Controls are found by the keys of their texts, so a trial runs in either language.

import assert from "node:assert/strict";
import { registerHooks } from "node:module";
import { join } from "node:path";
import { keysEn, keysZh } from "../../src/i18n/keyTexts.ts";
import { sitesEn, sitesZh } from "../../src/i18n/siteTexts.ts";
import { wavesEn, wavesZh } from "../../src/i18n/waveTexts.ts";
import { againstSecondWriter, isSharedEdit, showsConflict } from "./second-writer.mjs";

// The console's texts import each other without an ending, as Vite allows.
registerHooks({
  resolve: (name, from, next) => next(from.parentURL?.includes("/src/i18n/") ? `${name}.ts` : name, from),
});

/** Ant Design puts a blank between the two characters of a short Chinese button. */
const exactly = (text) => new RegExp(`^\\s*${[...text].map((one) => RegExp.escape(one)).join(" ?")}\\s*$`);

function isAnswerTo(call) {
  const [, method, path] = call.split(" ");
  const pattern = new RegExp(`^/api/v1${path.replace(/\{\w+\}/g, "[^/]+")}$`);
  return (answer) => answer.request().method() === method && pattern.test(new URL(answer.url()).pathname);
}

export async function personAt(page, { base, locale, shots, limitMillis }) {
  const texts = {
    ...(await import(`../../src/i18n/${locale}.ts`))[locale],
    keys: { en: keysEn, zh: keysZh }[locale],
    sites: { en: sitesEn, zh: sitesZh }[locale],
    waves: { en: wavesEn, zh: wavesZh }[locale],
  };
  const pressed = new Set();
  const act = (action) => (typeof action === "function" ? action() : action.click());
  /** Closes the menu when it does not offer the action. */
  async function chooseItem(key) {
    const menu = page.locator(".action-menu:visible");
    await menu.waitFor();
    const item = menu.locator(`[data-action="${key}"]:not([aria-disabled="true"])`);
    const isOffered = (await item.count()) > 0;
    await (isOffered ? item.click() : page.keyboard.press("Escape"));
    await menu.waitFor({ state: "hidden" });
    return isOffered;
  }
  async function pressAlone(calls, action) {
    const expected = [calls].flat().map(async (call) => {
      const answer = await page.waitForResponse(isAnswerTo(call)).catch(() => assert.fail(`nothing made "${call}"`));
      if (!answer.ok()) assert.fail(`"${call}" was refused: ${await answer.text()}`);
      pressed.add(call);
      return answer;
    });
    return (await Promise.all([act(action), ...expected])).at(-1);
  }
  const person = {
    page,
    /** The calls that a press has made, and that have succeeded. */
    pressed,
    text(key, values = {}) {
      const text = key.split(".").reduce((group, name) => group?.[name], texts);
      assert.equal(typeof text, "string", `the console has no text ${key}`);
      return text.replace(/\{\{(\w+)\}\}/g, (_, name) => values[name]);
    },
    /** Opens a page afresh, without loading the console again. */
    async open(path) {
      const go = (to) => page.evaluate((address) => history.pushState(null, "", address), to);
      await page.$$eval(".notice button", (buttons) => buttons.map((button) => button.click()));
      await go("/nowhere");
      await person.sees(person.text("error.notFoundDetail", { path: "/nowhere" }));
      await go(path);
    },
    /** Signs in by what the manager answers to a request for a link. */
    async followLink({ name, path }) {
      await page.goto(base + path.replace("#", `?locale=${locale}#`));
      await page.waitForSelector(`[data-account="${name}"]`);
    },
    /** A button that is ready for a press. */
    button: (key, within = page, values = {}) =>
      within.locator("button:visible:not(.ant-btn-loading)", { hasText: exactly(person.text(key, values)) }),
    labelled: (label, within = page) => within.locator(`[aria-label=${JSON.stringify(label)}]`),
    row: (text, within = page) => within.locator("tr.ant-table-row", { has: page.getByText(text, { exact: true }) }),
    dialog: () => page.locator(".ant-modal:visible").last(),
    tab: (key) => page.locator('[role="tab"]', { hasText: exactly(person.text(key)) }).click(),
    field: (key, within = person.dialog(), values = {}) =>
      within
        .locator(".ant-form-item:visible", {
          has: page.locator("label", { hasText: exactly(person.text(key, values)) }),
        })
        .locator("input, textarea"),
    /** Fills the fields that have these labels. */
    async fill(values, within = person.dialog()) {
      for (const [key, value] of Object.entries(values)) await person.field(key, within).fill(String(value));
    },
    /** Ticks a check box or a radio button. */
    tick: (key, within = page) => within.locator("label:visible", { hasText: exactly(person.text(key)) }).click(),
    async choose(select, option) {
      await select.locator("xpath=ancestor::*[contains(concat(@class, ' '), 'ant-select ')][1]").click();
      const list = page.locator(".ant-select-dropdown:visible");
      await list.locator(".ant-select-item-option", { hasText: option.exec ? option : exactly(option) }).click();
      if (await select.evaluateAll(([input]) => input?.closest(".ant-select-multiple") != null)) {
        // Ant Design ignores a blur until the task after a click has run, which a busy page runs late.
        await select.press("Escape");
        await select.blur();
      }
      await list.waitFor({ state: "hidden" });
    },
    /** Types one entry of a list. */
    async enter(input, text) {
      await input.fill(text);
      await input.blur();
    },
    sees: (text, within = page) => within.getByText(text).filter({ visible: true }).first().waitFor(),
    /** Presses the main button of the dialog. */
    ok: () => person.dialog().locator(".ant-modal-footer .ant-btn:not(.ant-btn-loading)").last().click(),
    /** An action: presses the button, and says yes to its question. */
    confirmed: (button) => async () => {
      await button.click();
      const question = page.locator(".ant-popconfirm:visible");
      await question.locator(".ant-btn-primary").click();
      await question.waitFor({ state: "hidden" });
    },
    /** Chooses an action: by its own button, or from the menu of the page's head, or of a row or bar. */
    async action(key, within = page.locator("main .page-head")) {
      const button = within.locator(`[data-action="${key}"]:visible`);
      const menu = within.locator("[data-actions]:visible");
      // The state in which the action is offered may reach the page a moment after the trial has seen it.
      for (const end = Date.now() + limitMillis; Date.now() < end; await page.waitForTimeout(200)) {
        if (await button.count()) return button.first().click();
        if (!(await menu.count())) continue;
        await menu.first().click();
        if (await chooseItem(key)) return;
      }
      assert.fail(`the action ${key} is not offered`);
    },
    async rightClick(target, key) {
      for (const end = Date.now() + limitMillis; Date.now() < end; await page.waitForTimeout(200)) {
        await target.click({ button: "right" });
        if (await chooseItem(key)) return;
      }
      assert.fail(`a right click does not offer the action ${key}`);
    },
    /** Says yes to the question of an action. */
    async agree() {
      const question = page.locator(".action-question:visible");
      await question.locator(".ant-modal-footer .ant-btn").last().click();
      await question.waitFor({ state: "hidden" });
    },
    /** Clicks a control or runs an action. Each of the calls must follow and succeed. Returns the last answer. */
    press(calls, action) {
      const alone = () => pressAlone(calls, action);
      return [calls].flat().some(isSharedEdit) ? againstSecondWriter(page, alone, action === person.ok) : alone();
    },
    /** Presses the main button of the dialog, which must then close. */
    async submit(calls) {
      const dialog = await person.dialog().elementHandle();
      // Once for each call, because it takes a press of its own.
      if (typeof calls === "string" && isSharedEdit(calls) && !pressed.has(calls))
        await showsConflict(page, person.dialog(), person.ok);
      const answer = await person.press(calls, person.ok);
      await page.waitForFunction((element) => !element.checkVisibility(), dialog);
      return answer;
    },
    picture: (name) => page.screenshot({ path: join(shots, `buttons-${name}-${locale}.png`) }),
  };
  return person;
}
