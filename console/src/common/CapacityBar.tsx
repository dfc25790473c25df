import { useTranslation } from "react-i18next";
import { useFormats } from "../i18n/format";
import type { Capacity } from "../model/types";
import { useTip } from "./useTip";

interface CapacityBarProps {
  label: string;
  capacity: Capacity;
  show: (value: number) => string;
}

/** Measured use as a filled bar, and allocation as a notch on it. Both figures have their names. */
export function CapacityBar({ label, capacity, show }: CapacityBarProps) {
  const { t } = useTranslation();
  const formats = useFormats();
  const { allocated, used, total } = capacity;
  const share = (value: number | null) => (total > 0 ? Math.min(1, (value ?? 0) / total) : 0);
  const lines = [t("host.allocated", { allocated: show(allocated), total: show(total) })];
  if (used !== null) lines.unshift(t("host.used", { used: show(used) }));
  const sentence = `${label}: ${lines.join(", ")}`;
  const { owner, tip } = useTip(lines.map((line) => <div key={line}>{line}</div>));
  return (
    <div className="capacity" role="img" aria-label={sentence} {...owner}>
      <span className="capacity-label">{label}</span>
      <span className="capacity-value">
        {used === null || total <= 0 ? "–" : t("host.used", { used: formats.percent(share(used)) })}
      </span>
      <span className="capacity-track">
        <span
          className={`capacity-fill ${share(used) > 0.9 ? "capacity-full" : ""}`}
          style={{ width: `${share(used) * 100}%` }}
        />
        <span className="capacity-allocated" style={{ left: `calc(${share(allocated) * 100}% - 1px)` }} />
      </span>
      <span className="capacity-note">
        {total > 0 ? t("host.allocatedShare", { share: formats.percent(allocated / total) }) : "–"}
      </span>
      {tip}
    </div>
  );
}
