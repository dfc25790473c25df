import { Link } from "@tanstack/react-router";
import { Table } from "antd";
import type { Schemas } from "../api/client";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { Outages } from "../services/Outages";

/** One drill for the auditor: what was expected, what happened, and the differences. */
export function DrillReport({ drill }: { drill: Schemas["Drill"] }) {
  const { t } = useWords();
  const formats = useFormats();
  const time = (instant?: string) => (instant ? formats.dateTime(Date.parse(instant)) : "…");
  const span = (millis?: number) => (millis === undefined ? "–" : formats.duration(millis));
  return (
    <section className="ready-card">
      <h2>
        {t(`drill.${drill.kind}`)} {drill.target} · {t(`drill.${drill.result}`)}
      </h2>
      <p className="muted">
        {time(drill.began)} – {time(drill.ended)} · {t("drill.by")} {drill.actor}
      </p>
      <p>
        {t("drill.longest")} · {t("drill.expected")} {span(drill.expectedMillis)} · {t("drill.actual")}{" "}
        {span(drill.actualMillis)}
      </p>
      <Outages services={drill.services} />
      {drill.differences.map(({ text }) => (
        <p key={text.en}>
          <strong>{formats.text(text)}</strong>
        </p>
      ))}
      {drill.result === "passed" && drill.differences.length === 0 ? <p>{t("drill.same")}</p> : null}
      {drill.vms.length === 0 ? null : (
        <Table
          size="small"
          style={{ marginTop: 12 }}
          pagination={false}
          rowKey="name"
          dataSource={drill.vms}
          columns={[
            { title: t("table.name"), dataIndex: "name" },
            { title: t("drill.from"), dataIndex: "from" },
            { title: t("drill.expected"), render: (_, vm) => `${vm.expectedHost} · ${span(vm.expectedMillis)}` },
            {
              title: t("drill.actual"),
              render: (_, vm) =>
                vm.failover ? (
                  <Link to="/failovers/$failoverId" params={{ failoverId: vm.failover }}>
                    {vm.actualHost} · {span(vm.actualMillis)}
                  </Link>
                ) : (
                  "–"
                ),
            },
          ]}
        />
      )}
    </section>
  );
}
