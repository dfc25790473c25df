import { Alert, Progress, Table } from "antd";
import { ActionBar } from "../actions";
import { VmLink } from "../common/links";
import { Panel } from "../common/Panel";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { waveActions } from "./waveActions";
import { byGroup, type Wave } from "./waves";

const copying = ["copying", "copying-behind", "waiting"];

/** One wave: where it stands, what can be done with it, and what has become of each VM. */
export function WaveReport({ wave }: { wave: Wave }) {
  const { t } = useWords();
  const formats = useFormats();
  const facts = [
    t("services.since", { time: formats.dateTime(wave.sinceMillis) }),
    wave.testedMillis ? t("waves.tested", { time: formats.dateTime(wave.testedMillis) }) : t("waves.untested"),
    `${wave.url.replace("https://", "")} → ${wave.cluster}`,
  ];
  return (
    <Panel title={wave.name} extra={<ActionBar actions={waveActions} things={[wave]} />}>
      <div className="stack">
        <p>
          <strong data-stage={wave.stage}>{t(`waves.stage.${wave.stage}`, { defaultValue: wave.stage })}</strong>
          <span className="cell-note">{facts.join(" · ")}</span>
        </p>
        {wave.failure ? <Alert type="warning" showIcon title={formats.text(wave.failure.text)} /> : null}
        <Table
          rowKey="vm"
          size="small"
          tableLayout="fixed"
          pagination={false}
          dataSource={byGroup(wave.vms)}
          columns={[
            { title: t("waves.group"), dataIndex: "group", width: 70 },
            {
              title: t("waves.there"),
              className: "wrap",
              render: (_, { vm, after }) => (
                <>
                  {vm}
                  {after.length ? (
                    <span className="cell-note">{t("waves.needs", { names: after.join(", ") })}</span>
                  ) : null}
                </>
              ),
            },
            {
              title: t("waves.here"),
              className: "wrap",
              render: (_, { made }) => (made ? <VmLink vm={made} /> : t("table.none")),
            },
            {
              title: t("table.state"),
              className: "wrap",
              width: "38%",
              render: (_, { vm, state, percent, note }) => (
                <>
                  {t(`waves.state.${state}`, { defaultValue: state })}
                  {percent !== undefined && copying.includes(state) ? (
                    <Progress aria-label={vm} size="small" percent={percent} status="normal" />
                  ) : null}
                  {note ? <span className="cell-note">{formats.text(note.text)}</span> : null}
                </>
              ),
            },
            {
              title: t("waves.downtime"),
              width: 130,
              render: (_, { downtimeMillis }) =>
                downtimeMillis === undefined ? t("table.none") : formats.duration(downtimeMillis),
            },
          ]}
        />
      </div>
    </Panel>
  );
}
