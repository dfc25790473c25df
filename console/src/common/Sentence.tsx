import { useLive } from "../api/store";
import { usePreferences } from "../app/preferences";
import { withButtons } from "../i18n/advice";
import { withTitles } from "../model/titles";
import type { Text } from "../model/types";

interface Props {
  text: Text | { text: Text };
  /** Those that it may name. A sentence about the present leaves them out: they are the VMs of the stream. */
  vms?: readonly { name: string; displayName?: string }[];
}

/** A sentence of the manager, with the display names of its VMs. */
export function Sentence({ text, vms }: Props) {
  const live = useLive();
  const others = [...live.hosts, ...live.datastores, ...live.clusters];
  return withButtons(withTitles("text" in text ? text.text : text, usePreferences().locale, vms ?? live.vms, others));
}
