import { Table } from "antd";
import type { Schemas } from "../api/client";
import { StatusGlyph } from "../common/StatusGlyph";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";

/** How long a failover or a drill has kept each service from answering. */
export function Outages({ services = [] }: { services?: readonly Schemas["ServiceOutage"][] }) {
  const { t } = useWords();
  const { duration } = useFormats();
  return services.map(({ name, downMillis, late }) => (
    <p key={name}>
      <span className="with-glyph">
        <StatusGlyph light={downMillis === undefined ? "fault" : late ? "degraded" : "ok"} />
        {downMillis === undefined
          ? t("services.stillDown", { name })
          : t(late ? "services.wasLate" : "services.wasDown", { name, time: duration(downMillis) })}
      </span>
    </p>
  ));
}

export function MonthOfServices({ services = [] }: { services: Schemas["Availability"]["services"] }) {
  const { t } = useWords();
  const { duration } = useFormats();
  if (services.length === 0) return null;
  return (
    <section className="ready-card">
      <h2>
        {t("page.services")}
        <span className="muted">{t("services.byProbes")}</span>
      </h2>
      <Table
        size="small"
        pagination={false}
        rowKey="name"
        dataSource={services}
        columns={[
          { title: t("table.name"), dataIndex: "name" },
          {
            title: t("availability.percent"),
            render: (_, { percent }) => (percent === undefined ? "–" : `${percent.toFixed(3)} %`),
          },
          { title: t("whatIf.downtime"), dataIndex: "downMillis", render: duration },
          { title: t("services.outages"), dataIndex: "outages" },
          { title: t("services.longest"), dataIndex: "longestMillis", render: duration },
          { title: t("services.late"), dataIndex: "late" },
        ]}
      />
    </section>
  );
}
