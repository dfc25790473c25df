import { Input } from "antd";
import { useWords } from "../common/Words";

interface Props {
  label?: string;
  value: string;
  onChange: (search: string) => void;
}

/** The text that a list is filtered by. */
export function SearchBox({ label, value, onChange }: Props) {
  const words = useWords();
  const shown = label ?? words.t("table.search");
  return (
    <Input
      allowClear
      type="search"
      className="filter-text"
      placeholder={shown}
      aria-label={shown}
      value={value}
      onChange={(change) => onChange(change.target.value)}
    />
  );
}
