import { Form, Input, Select } from "antd";
import { useState } from "react";
import { useFormats } from "../i18n/format";
import { useWords } from "./Words";

interface Props {
  /** Each value is an instant, or empty. */
  options: { value: string; label: string }[];
  /** There is every point from then on, so a time may be typed. */
  allSince?: string;
}

const typed = "typed";

const localTime = (instant: string) =>
  new Date(Date.parse(instant) - new Date(instant).getTimezoneOffset() * 60_000).toISOString().slice(0, 19);

/** Chooses a recovery point, as the field `before`. */
export function PointField({ label, ...props }: Props & { label: string }) {
  const { t } = useWords();
  const validator = async (_: unknown, value?: string) => {
    // Half a time must not pass for the newest point, which may be infected.
    if (value === typed) throw new Error(t("snapshot.wholeTime"));
  };
  return (
    <Form.Item name="before" label={label} rules={[{ validator }]}>
      <Choice {...props} />
    </Form.Item>
  );
}

function Choice({
  options,
  allSince,
  id,
  value = "",
  onChange,
}: Props & { id?: string; value?: string; onChange?: (value: string) => void }) {
  const { t } = useWords();
  const formats = useFormats();
  const [isTyping, setTyping] = useState(false);
  const label = allSince ? t("snapshot.anyTime", { time: formats.dateTime(Date.parse(allSince)) }) : "";
  return (
    <div className="stack">
      <Select
        id={id}
        value={isTyping ? typed : value}
        options={allSince ? options.toSpliced(1, 0, { value: typed, label }) : options}
        onChange={(chosen) => {
          setTyping(chosen === typed);
          onChange?.(chosen === typed && allSince ? allSince : chosen);
        }}
      />
      {isTyping && allSince ? (
        <Input
          type="datetime-local"
          step={1}
          aria-label={label}
          defaultValue={localTime(allSince)}
          onChange={({ target }) => onChange?.(new Date(target.value).toJSON() ?? typed)}
        />
      ) : null}
    </div>
  );
}
