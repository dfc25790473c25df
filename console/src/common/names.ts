import type { FormRule } from "antd";
import { i18next } from "../i18n";

// The manager's rule for the names of VMs, volumes, snapshots and datastores.

const longest = 63;

/** The nearest valid name. A file's ending stays, because it tells a disc from a disk. Empty if nothing is left. */
export function proposeName(wish: string): string {
  const ending = /\.[A-Za-z][A-Za-z0-9]{1,4}$/.exec(wish)?.[0] ?? "";
  const stem = wish
    .slice(0, wish.length - ending.length)
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .replace(/-*[^\w.-][^\w.]*/g, "-")
    .replace(/^[._-]+/, "")
    .slice(0, longest - ending.length)
    .replace(/-+$/, "");
  return stem || ending ? (stem || "image") + ending : "";
}

/** What is wrong with a name, and which one would do; undefined for a valid name. */
export function nameProblem(name: string): string | undefined {
  const fault = faultOf(name);
  const proposal = proposeName(name);
  return fault && proposal ? i18next.t("name.proposal", { fault, proposal }) : fault;
}

function faultOf(name: string): string | undefined {
  const [character] = /[^\w.-]/u.exec(name) ?? [];
  if (!name) return i18next.t("name.missing");
  if (character) return i18next.t(/\s/.test(character) ? "name.blank" : "name.character", { character });
  if (/^[._-]/.test(name)) return i18next.t("name.start");
  return name.length > longest ? i18next.t("name.long", { length: name.length, longest }) : undefined;
}

/** For a form's field. */
export const nameRules: FormRule[] = [
  {
    required: true,
    validator: async (_, name: string | undefined) => {
      const problem = nameProblem(name ?? "");
      if (problem) throw new Error(problem);
    },
  },
];
