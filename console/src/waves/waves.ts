import { client, type Schemas, unwrap } from "../api/client";
import { i18next } from "../i18n";
import { wavesEn, wavesZh } from "../i18n/waveTexts";

// Few people ever open this tab, so its texts come with it.
i18next.addResourceBundle("en", "translation", { waves: wavesEn }, true);
i18next.addResourceBundle("zh", "translation", { waves: wavesZh }, true);

/** Actions need an id, and a wave has only its name. */
export type Wave = Schemas["Wave"] & { id: string };

export async function loadWaves(): Promise<Wave[]> {
  return unwrap("waves", await client.GET("/waves")).items.map((wave) => ({ ...wave, id: wave.name }));
}

export const pathOf = ({ name }: { name: string }) => ({ path: { wave: name } });

/** In the order in which they start. */
export const byGroup = <Line extends { group: number }>(lines: readonly Line[]) =>
  [...lines].sort((one, other) => one.group - other.group);
