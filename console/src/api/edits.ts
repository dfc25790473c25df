import { i18next } from "../i18n";

// A form stays open for minutes, while other people and programs write too. These keep it from undoing their work.

/** For the parameters of a PUT. The manager refuses to add something under a name that is taken. */
export const onlyIfNew = (isNew: boolean) => (isNew ? { header: { "If-None-Match": "*" as const } } : {});

/** A field that was never filled in equals an empty one. */
const same = (one: unknown, other: unknown) => JSON.stringify(one ?? "") === JSON.stringify(other ?? "");

/** For a PATCH: the fields that differ from those with which the form began. */
export function changedOf<T extends object>(opened: Partial<T> | undefined, typed: T): Partial<T> {
  const entries = Object.entries(typed).filter(([key, value]) => !same(value, opened?.[key as keyof T]));
  return Object.fromEntries(entries) as Partial<T>;
}

/**
 * Before a write that replaces everything: throws if what is stored now is not what the form began with.
 * `settingsOf` leaves out what changes by itself, such as a state.
 */
export function requireUnchanged<T>(opened: T, now: T | undefined, settingsOf: (of: T) => unknown = (of) => of): void {
  if (now === undefined || !same(settingsOf(opened), settingsOf(now))) throw new Error(i18next.t("actions.conflict"));
}

/** Finds the item of the same name in a list that has just been read. */
export const namesakeIn = <T extends { name: string }>(items: readonly T[], of: { name: string }) =>
  items.find(({ name }) => name === of.name);

export const pick = <T extends object>(of: T, keys: readonly string[]) => keys.map((key) => of[key as keyof T]);
