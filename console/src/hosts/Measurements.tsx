import { useQuery } from "@tanstack/react-query";
import { client, type Schemas, unwrap } from "../api/client";
import { refreshMillis } from "../api/vms";
import { LoadFailure } from "../common/LoadFailure";
import { Lines, Lit, Panel } from "../common/Panel";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Light } from "../model/types";

const lights: Record<string, Light> = { passed: "ok", failed: "fault", interrupted: "degraded" };

/** The latest run of Qualify step by step, and the figures that all runs have stored. */
export function Measurements({ raw: { id, qualification } }: { raw: Schemas["Host"] }) {
  const words = useWords();
  const { data, error, refetch } = useQuery({
    queryKey: ["qualify", id],
    refetchInterval: refreshMillis,
    queryFn: async () => {
      const answer = await client.GET("/hosts/{host}/qualify", { params: { path: { host: id } } });
      return answer.response.status === 404 ? null : unwrap("report", answer);
    },
  });
  return (
    <div className="stack">
      {error ? <LoadFailure error={error} onRetry={() => refetch()} /> : null}
      {data ? <Report {...data} /> : null}
      {qualification ? <Figures {...qualification} /> : null}
      {qualification ? <p className="muted">{words.t("qualify.use")}</p> : null}
      {!qualification && data === null ? <p className="muted">{words.t("qualify.never")}</p> : null}
    </div>
  );
}

function Report({ began, actor, result, steps }: Schemas["QualifyReport"]) {
  const words = useWords();
  const formats = useFormats();
  const said = (word: string, notes: string[] = []) => (
    <Lit
      light={lights[word] ?? "unknown"}
      word={words.t(`qualify.results.${word}`, { defaultValue: word })}
      notes={notes}
    />
  );
  return (
    <Panel
      title={words.t("qualify.report")}
      extra={
        <>
          <span className="muted">{`${actor} · ${formats.dateTime(Date.parse(began))}`}</span>
          {said(result)}
        </>
      }
    >
      <Lines
        lines={steps.map((step) => [
          formats.text(step.title.text),
          said(step.result, [formats.text(step.finding.text)]),
        ])}
      />
    </Panel>
  );
}

function Figures(measured: Schemas["Qualification"]) {
  const words = useWords();
  const formats = useFormats();
  const missing = <span className="muted">{words.t("qualify.unmeasured")}</span>;
  const time = (millis?: number) => (millis === undefined ? missing : formats.duration(millis));
  const millis = (micros: number) => formats.decimal(micros / 1000);
  const { watchdogResetMillis: reset, watchdogAskedMillis: asked, moveBytesPerSecond: rate, leaseWrites } = measured;
  const watchdog = (
    <>
      {reset === -1 ? <Lit light="fault" word={words.t("qualify.noReset")} /> : time(reset)}
      {asked ? <span className="cell-note">{words.t("qualify.asked", { time: formats.duration(asked) })}</span> : null}
    </>
  );
  return (
    <div className="panels">
      <Panel title={words.t("qualify.host")}>
        <Lines
          lines={[
            [words.t("qualify.at"), formats.dateTime(Date.parse(measured.at))],
            [words.t("qualify.watchdogReset"), watchdog],
            [words.t("qualify.bmcAnswer"), time(measured.bmcAnswerMillis)],
            [words.t("qualify.powerOffTime"), time(measured.powerOffMillis)],
            [words.t("qualify.preempt"), time(measured.preemptMillis)],
            [words.t("qualify.move"), rate === undefined ? missing : `${formats.bytes(rate)}/s`],
          ]}
        />
      </Panel>
      <Panel title={words.t("qualify.leaseWrites")}>
        <Lines
          lines={leaseWrites.map(({ datastore, medianMicros, worstMicros }) => [
            datastore.name,
            words.t("qualify.write", { median: millis(medianMicros), worst: millis(worstMicros) }),
          ])}
        />
        {leaseWrites.length ? null : missing}
      </Panel>
    </div>
  );
}
