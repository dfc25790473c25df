import { i18next } from "../i18n";

/** What a table without rows says. Only a list that has come can be called empty. */
export function emptyText<T>(query: { error?: unknown; isPending?: boolean }, whenEmpty: T): T | string {
  if (query.error) return i18next.t("error.load");
  return query.isPending ? " " : whenEmpty;
}
