import { Alert } from "antd";
import type { Schemas } from "../api/client";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";

/** How long a copy from vSphere will take. */
export function CopyDuration({ estimate }: { estimate: Schemas["CopyEstimate"] | undefined }) {
  const { t } = useWords();
  const formats = useFormats();
  if (!estimate) return null;
  const figures = { time: formats.duration(estimate.millis), rate: formats.bytes(estimate.bytesPerSecond) };
  return <Alert type="info" showIcon title={t(estimate.measured ? "imports.takes" : "imports.mayTake", figures)} />;
}

/** What a person should know before a VM leaves vSphere. */
export function Forecast({ source }: { source: Schemas["VsphereVm"] }) {
  const { t } = useWords();
  const formats = useFormats();
  const notes = (source.notes ?? []).map((note) => formats.text(note.text));
  const lines = notes.map((note) => <div key={note}>{note}</div>);
  return (
    <>
      {notes.length > 0 ? <Alert type="warning" showIcon title={t("imports.notes")} description={lines} /> : null}
      <CopyDuration estimate={source.estimate} />
    </>
  );
}
