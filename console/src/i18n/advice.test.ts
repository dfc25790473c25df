import { expect, it } from "vitest";
import { ApiError, type Schemas } from "../api/client";
import { choose } from "../app/preferences";
import { i18next } from ".";
import { buttons, withButtons } from "./advice";

it.each([
  [
    "en",
    "Find the cause, and then type: holdfast host power-on h2.lab",
    "Find the cause, and then use “Host h2.lab › Power on”",
  ],
  ["en", 'Name it: "holdfast host set HOST --rack NAME".', "Name it: “Host › Set the rack”."],
  ["en", 'Type "holdfast encryption unlock" with the key.', "Use “Encryption” with the key."],
  ["en", 'Add a second one: "holdfast ha enable".', 'Add a second one: "holdfast ha enable".'],
  ["zh", "请执行 holdfast host power-on h2。", "请使用“主机 h2 › 开机”。"],
] as const)("in %s, the advice of '%s' is a button where there is one", (locale, sentence, shown) => {
  choose({ locale });
  expect(withButtons(sentence)).toBe(shown);
});

it("a refusal advises the button too", () => {
  choose({ locale: "en" });
  const problem = { detail: 'Type "holdfast encryption unlock" with the key.' } as Schemas["Problem"];
  expect(new ApiError(409, problem, "start").message).toBe("Use “Encryption” with the key.");
});

it("every button of an advice has its text", () => {
  expect(buttons.flatMap(([, ...keys]) => keys).filter((key) => !i18next.exists(key))).toEqual([]);
});
