import { withButtons } from "../i18n/advice";
import type { Schemas } from "./client";
import { store } from "./store";

/** The label that a form on the page gives to a field of the API. Ant Design's ids end with the field's path. */
function labelOf(field: string): string | undefined {
  const id = field.replace(/\]/g, "").replace(/[.[]/g, "_");
  const labels = [...document.querySelectorAll<HTMLLabelElement>("label[for]")];
  return labels.findLast(({ htmlFor }) => htmlFor === id || htmlFor.endsWith(`_${id}`))?.textContent || undefined;
}

/** `hungAfterMillis` is "hung after". */
const inWords = (field: string) =>
  field
    .replace(/(Millis|Bytes)$/, "")
    .replace(/\[\d+\]/g, "")
    .replace(/\.|(?=[A-Z])/g, " ")
    .toLowerCase();

/** A word of a sentence that may name a field or a VM, with the noun that can stand before a field. */
const word = /(\b(?:field|parameter) |(?:字段|参数) ?)?([A-Za-z][\w.[\]-]*[\w\]])/g;

/** The manager's refusal with the labels of the form, the console's buttons, and the names that people know. */
export function inConsoleWords({ detail, field }: Schemas["Problem"]): string | undefined {
  return (
    detail &&
    withButtons(detail).replace(word, (whole, noun: string | undefined, name: string) => {
      const isCompound = /[A-Z.]/.test(name.slice(1));
      const isField = name === field && (isCompound || noun !== undefined);
      const label = isField ? (labelOf(name) ?? inWords(name)) : isCompound ? labelOf(name) : undefined;
      if (label) return `${noun ?? ""}“${label}”`;
      // An identifier that was made for a display name ends with six hex digits. No word of a sentence does.
      const vm = /-[\da-f]{6}$/.test(name) ? store.read().vms.find((each) => each.name === name) : undefined;
      return vm ? `${noun ?? ""}${vm.displayName}` : whole;
    })
  );
}
