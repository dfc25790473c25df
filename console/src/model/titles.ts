import type { Locale, Text } from "./types";

// The manager's sentences name a VM by its identifier. People know it by its display name.

interface Titled {
  name: string;
  displayName?: string;
}

/**
 * A command keeps its identifiers, so that it can be typed. It ends with its sentence. A path keeps them too. A snapshot
 * is written vm/snapshot.
 */
const commandOrName = /\bholdfast [^。；;]*?(?=[。；;]|\.\s|$)|\/[\w./-]*|[A-Za-z0-9](?:[\w.-]*\w)?/g;

const wordsOf = (sentence: string) => sentence.match(commandOrName) ?? [];
const countIn = (words: readonly string[], name: string) => words.filter((word) => word === name).length;

/** The sentence with the display names of these VMs. An identifier that may mean something else stays. */
export function withTitles(text: Text, locale: Locale, vms: readonly Titled[], others: readonly Titled[] = []): string {
  const [english, chinese] = [wordsOf(text.en), wordsOf(text.zh)];
  return (text[locale] || text.en).replace(commandOrName, (word) => {
    const [vm, twin] = vms.filter(({ name }) => name === word);
    if (!vm?.displayName || twin || others.some(({ name }) => name === word)) return word;
    // Only a name stands in the Chinese sentence as often as in the English one; a plain word such as "mail" does not.
    return locale === "zh" || countIn(english, word) === countIn(chinese, word) ? vm.displayName : word;
  });
}
