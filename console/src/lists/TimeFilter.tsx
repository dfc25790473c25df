import { Input, Select } from "antd";
import { useWords } from "../common/Words";
import { csvTime } from "./csv";
import "./lists.css";

// A time filter is one text: "" for any time, "24h" for the last hours, "on 2026-03-17" for one day, or
// "2026-03-17T02:00/2026-03-17T03:30". Days and times are local.

const hourMillis = 3_600_000;
const recent = ["1h", "24h", "168h", "720h"];

const instant = (at: Date) => (Number.isNaN(at.getTime()) ? undefined : at.toISOString());

/** The parameters for the manager. An end that is not filled in is open. */
export function periodOf(time: string): { since?: string; until?: string } {
  if (recent.includes(time)) return { since: instant(new Date(Date.now() - Number.parseInt(time, 10) * hourMillis)) };
  if (time.startsWith("on ")) {
    if (time === "on ") return {};
    const first = new Date(`${time.slice(3)}T00:00`);
    // Not every day has 24 hours.
    const next = new Date(first.getFullYear(), first.getMonth(), first.getDate() + 1);
    return { since: instant(first), until: instant(next) };
  }
  const [from = "", to = ""] = time.split("/");
  // The last minute counts whole.
  return { since: instant(new Date(from)), until: instant(new Date(Date.parse(to) + 60_000)) };
}

export function isWithin(at: number, { since, until }: ReturnType<typeof periodOf>): boolean {
  return (!since || at >= Date.parse(since)) && (!until || at < Date.parse(until));
}

export function TimeFilter({ value, onChange }: { value: string; onChange: (time: string) => void }) {
  const { t } = useWords();
  const kind = value.startsWith("on ") ? "day" : value.includes("/") ? "between" : value || "any";
  const [from = "", to = ""] = value.split("/");
  const choose = (next: string) => {
    const today = csvTime(Date.now()).slice(0, 10);
    const begins: Record<string, string> = { any: "", day: `on ${today}`, between: `${today}T00:00/${today}T23:59` };
    onChange(begins[next] ?? next);
  };
  const field = (type: string, label: string, typed: string, write: (typed: string) => string) => (
    <Input
      type={type}
      aria-label={t(`list.${label}`)}
      value={typed}
      onChange={(change) => onChange(write(change.target.value))}
    />
  );
  return (
    <span className="time-filter">
      <Select
        aria-label={t("events.time")}
        value={kind}
        onChange={choose}
        options={["any", ...recent, "day", "between"].map((each) => ({ value: each, label: t(`list.times.${each}`) }))}
      />
      {kind === "day" ? field("date", "day", value.slice(3), (day) => `on ${day}`) : null}
      {kind === "between" ? field("datetime-local", "from", from, (typed) => `${typed}/${to}`) : null}
      {kind === "between" ? field("datetime-local", "to", to, (typed) => `${from}/${typed}`) : null}
    </span>
  );
}
