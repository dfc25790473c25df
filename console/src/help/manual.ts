import { currentLocale } from "../i18n";

/** The address of a place in the manual, such as `guides/nfs#limits`, in the console's language. */
export function helpAddress(place: string): string {
  const [page, anchor] = place.split("#");
  return `/help${page ? `/${page}` : ""}?locale=${currentLocale()}${anchor ? `#${anchor}` : ""}`;
}

export interface Section {
  path: string;
  title: string;
  page: string;
}

/** The manual is no part of the API, so the typed client does not know it. */
export async function searchManual(q: string, locale: string, signal: AbortSignal): Promise<Section[]> {
  const address = new URL(`/help/search.json?${new URLSearchParams({ q, locale })}`, location.href);
  const answer = await fetch(new Request(address, { signal: AbortSignal.any([signal, AbortSignal.timeout(5000)]) }));
  if (!answer.ok) throw new Error(`The manual answered ${answer.status}`);
  return (await answer.json()).items;
}
