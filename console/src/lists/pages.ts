/** All rows that fit a list's filter, a page at a time. */
export type Pages<T> = () => AsyncIterable<readonly T[]>;

const limit = 1000;

/** Of a list that is ordered by name or age, and paged by position. */
export const byPosition = <T>(load: (page: { from: number; limit: number }) => Promise<readonly T[]>): Pages<T> =>
  async function* () {
    for (let from = 0; ; from += limit) {
      const page = await load({ from, limit });
      yield page;
      if (page.length < limit) return;
    }
  };

/** Of a log, newest first. */
export const byAge = <T>(
  load: (page: { before?: number; limit: number }) => Promise<{ items: readonly T[]; next?: number | null }>,
): Pages<T> =>
  async function* () {
    let before: number | undefined;
    do {
      const page = await load({ before, limit });
      yield page.items;
      before = page.next ?? undefined;
    } while (before !== undefined);
  };
