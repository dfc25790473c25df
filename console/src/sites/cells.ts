import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";

/** Values that may be unknown. An unknown loss must never read as none. */
export function useCells() {
  const { t } = useWords();
  const formats = useFormats();
  const span = (millis: number | null) => (millis === null ? t("table.none") : formats.duration(millis));
  const time = (instant: string | null) => (instant ? formats.dateTime(Date.parse(instant)) : t("table.none"));
  return {
    span,
    time,
    point: (instant: string | null, isBound: boolean) =>
      isBound ? t("sites.lastUpTo", { time: time(instant) }) : time(instant),
    /** A failover counts only until the primary site was last heard. */
    lost: (kind: string, millis: number | null) =>
      kind === "failover" && millis !== null ? `≥ ${span(millis)}` : millis === 0 ? t("sites.nothing") : span(millis),
    word: (group: string, code: string) =>
      code ? t(`sites.${group}.${code}`, { defaultValue: code }) : t("table.none"),
  };
}

export const pagesOf = (pageSize: number) => ({ pageSize, hideOnSinglePage: true, showSizeChanger: false });
