import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Select, Skeleton, Space, Statistic, Table } from "antd";
import { useState } from "react";
import "./readiness.css";
import { Allowed } from "../access/Allowed";
import { nameOf } from "../actions";
import { client, type Schemas, unwrap } from "../api/client";
import { RestoreTests } from "../backups/BackupStatus";
import { LoadFailure } from "../common/LoadFailure";
import { ReportButtons } from "../common/ReportButtons";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { MonthOfServices } from "../services/Outages";
import { Forecast } from "./Forecast";
import { PageOfCluster } from "./PageOfCluster";

function monthBefore(months: number): string {
  const today = new Date();
  return new Date(Date.UTC(today.getFullYear(), today.getMonth() - months)).toISOString().slice(0, 7);
}

/** The recorded downtime of one month with its causes, as a page to print. */
export function AvailabilityPage() {
  return <PageOfCluster title={useWords().t("page.availability")} Content={MonthlyReport} />;
}

function MonthlyReport({ cluster }: { cluster: string }) {
  const words = useWords();
  const [month, setMonth] = useState(monthBefore(0));
  const query = { month, zone: new Intl.DateTimeFormat().resolvedOptions().timeZone };
  const report = useQuery({
    queryKey: ["availability", cluster, month],
    queryFn: async () =>
      unwrap(
        "availability",
        await client.GET("/clusters/{cluster}/availability", { params: { path: { cluster }, query } }),
      ),
  });
  return (
    <>
      <div className="ready-verdict no-print">
        <Select
          aria-label={words.t("availability.month")}
          value={month}
          onChange={setMonth}
          style={{ width: 120 }}
          options={Array.from({ length: 24 }, (_, back) => ({ value: monthBefore(back) }))}
        />
        <ReportButtons
          path={`/clusters/${cluster}/availability?${new URLSearchParams(query)}`}
          name={`availability-${month}`}
        />
      </div>
      {report.error ? <LoadFailure error={report.error} onRetry={() => report.refetch()} /> : null}
      {report.isPending ? <Skeleton active /> : null}
      {report.data ? <AvailabilityView report={report.data} /> : null}
      <Forecast cluster={cluster} />
      <Allowed to="viewer">
        <RestoreTests />
      </Allowed>
    </>
  );
}

export function AvailabilityView({ report }: { report: Schemas["Availability"] }) {
  const words = useWords();
  const formats = useFormats();
  if (!report.from || !report.to || report.vms.length === 0) return <p>{words.t("availability.nothing")}</p>;
  const time = (instant: string) => formats.dateTime(Date.parse(instant));
  const figures = (["percent", "unplanned", "planned", "service"] as const).map((key) => ({
    title: words.t(`availability.${key}`),
    dataIndex: "sum",
    key,
    render: (sum: Schemas["DowntimeSum"]) =>
      key === "percent" ? `${sum.percent?.toFixed(3)} %` : formats.duration(sum[`${key}Millis`]),
  }));
  const affected = report.vms.filter(({ sum }) => sum.unplannedMillis + sum.plannedMillis > 0);
  const name = { title: words.t("table.name"), dataIndex: "vm", render: (vm: Schemas["Reference"]) => nameOf(vm) };
  return (
    <>
      <section className="ready-card">
        <p>
          {words.t("availability.period", {
            cluster: report.cluster.name,
            from: time(report.from),
            to: time(report.to),
            zone: report.zone,
          })}{" "}
          {report.wholeMonth ? null : <strong>{words.t("availability.partial")}</strong>}
        </p>
        <Space wrap size={[48, 8]} style={{ margin: "12px 0" }}>
          {figures.map(({ key, title, render }) => (
            <Statistic key={key} title={title} value={render(report.sum)} />
          ))}
        </Space>
        <p className="muted">{words.t("availability.unmeasured")}</p>
      </section>
      <MonthOfServices services={report.services} />
      <section className="ready-card">
        <h2>
          {words.t("page.vms")}
          <span className="muted">
            {words.t("availability.others", { number: report.vms.length - affected.length })}
          </span>
        </h2>
        {affected.length === 0 ? null : (
          <Table
            size="small"
            pagination={false}
            rowKey={(row) => row.vm.id}
            dataSource={affected}
            columns={[name, ...figures]}
          />
        )}
      </section>
      <section className="ready-card">
        <h2>
          {words.t("availability.downtimes")}
          <span className="muted">
            {report.causes
              .map(({ cause, downMillis }) => `${words.t(`availability.${cause}`)} ${formats.duration(downMillis)}`)
              .join(" · ")}
          </span>
        </h2>
        <Table
          size="small"
          pagination={false}
          locale={{ emptyText: words.t("availability.none") }}
          dataSource={report.downtimes.map((each, key) => ({ ...each, key }))}
          columns={[
            { title: words.t("events.time"), dataIndex: "from", render: time },
            name,
            { title: words.t("whatIf.downtime"), dataIndex: "downMillis", render: formats.duration },
            {
              title: words.t("availability.cause"),
              render: (_, { cause, failover }) =>
                failover ? (
                  <Link to="/failovers/$failoverId" params={{ failoverId: failover }}>
                    {words.t(`availability.${cause}`)}
                  </Link>
                ) : (
                  words.t(`availability.${cause}`)
                ),
            },
            { title: words.t("availability.ending"), render: (_, { ending }) => words.t(`availability.${ending}`) },
          ]}
        />
        {report.omitted > 0 ? <p>{words.t("availability.omitted", { number: report.omitted })}</p> : null}
      </section>
    </>
  );
}
