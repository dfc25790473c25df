import { useQueryClient } from "@tanstack/react-query";
import { useTranslation } from "react-i18next";
import { alertType, isBegun } from "../api/client";
import { tell } from "../app/notices";
import { nameOf, type Thing } from "../model/thing";

/** A browser has six connections to the manager, and the stream and the polls need theirs. */
const atOnce = 3;

const why = (error: unknown) => (error instanceof Error ? error.message : String(error));
const kindOf = (error: unknown) => (alertType(error) === "info" ? "info" : "failed");

/** Tells the person how an action has ended. A success also loads anew what the page shows. */
export function useOutcome() {
  const { t } = useTranslation();
  const queries = useQueryClient();

  function done(text: string): void {
    tell("done", text);
    void queries.invalidateQueries();
  }

  function failed(text: string, error: unknown): void {
    tell(kindOf(error), text, [why(error)]);
  }

  /** Goes on after a failure. True when all have succeeded. */
  async function each<T extends Thing>(label: string, things: readonly T[], run: (thing: T) => Promise<unknown>) {
    const waiting = [...things];
    const good: { thing: T; answer: unknown }[] = [];
    const bad: { thing: T; error: unknown }[] = [];
    const work = async () => {
      for (let thing = waiting.shift(); thing; thing = waiting.shift()) {
        try {
          good.push({ thing, answer: await run(thing) });
        } catch (error) {
          bad.push({ thing, error });
        }
      }
    };
    await Promise.all(Array.from({ length: atOnce }, work));
    const named = ([first, ...more]: { thing: T }[]) => ({
      label,
      name: first && more.length === 0 ? nameOf(first.thing) : t("actions.many", { number: more.length + 1 }),
    });
    if (good.length)
      done(t(good.some(({ answer }) => isBegun(answer)) ? "actions.begun" : "actions.done", named(good)));
    if (bad.length) {
      const kind = bad.every(({ error }) => kindOf(error) === "info") ? "info" : "failed";
      const lines = bad.map(({ thing, error }) => (bad.length > 1 ? `${nameOf(thing)}: ${why(error)}` : why(error)));
      tell(kind, t(kind === "info" ? "actions.waits" : "actions.failed", named(bad)), lines);
    }
    return bad.length === 0;
  }

  /** As `each`, but the refusal of a single thing is thrown, so that its dialog shows it and keeps what was typed. */
  async function eachOfDialog<T extends Thing>(
    label: string,
    things: readonly T[],
    run: (thing: T) => Promise<unknown>,
  ) {
    const only = things.length === 1 ? things[0] : undefined;
    const answer = only && (await run(only));
    await each(label, things, async (thing) => (only ? answer : run(thing)));
  }

  return { done, failed, each, eachOfDialog };
}
