import { useQuery } from "@tanstack/react-query";
import { Skeleton, Space, Statistic, Table } from "antd";
import { client, type Schemas, unwrap } from "../api/client";
import { LoadFailure } from "../common/LoadFailure";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";

/** The downtime to expect in a year, with the rates behind it. */
export function Forecast({ cluster }: { cluster: string }) {
  const words = useWords();
  const forecast = useQuery({
    queryKey: ["forecast", cluster],
    queryFn: async () =>
      unwrap("forecast", await client.GET("/clusters/{cluster}/forecast", { params: { path: { cluster } } })),
    refetchOnWindowFocus: false,
  });
  return (
    <section className="ready-card">
      <h2>{words.t("forecast.title")}</h2>
      {forecast.error ? <LoadFailure error={forecast.error} onRetry={() => forecast.refetch()} /> : null}
      {forecast.isPending ? <Skeleton active title={false} /> : null}
      {forecast.data ? <ForecastView forecast={forecast.data} /> : null}
    </section>
  );
}

export function ForecastView({ forecast }: { forecast: Schemas["Forecast"] }) {
  const { t } = useWords();
  const { duration, text, age } = useFormats();
  const { year, played, possible } = forecast;
  if (!year) return <p>{t("forecast.nothing")}</p>;
  return (
    <>
      <Space wrap size={[48, 8]}>
        <Statistic title={t("forecast.percent")} value={`${year.percent.toFixed(4)} %`} />
        <Statistic title={t("forecast.down")} value={duration(year.downMillis)} />
        <Statistic
          title={t("forecast.interval")}
          value={`${duration(year.lowMillis)} – ${duration(year.highMillis)}`}
        />
      </Space>
      <p style={{ margin: "12px 0" }}>
        {t("forecast.years", { share: Math.floor(1000 * year.fourNines) / 10, bad: duration(year.badYearMillis) })}
      </p>
      <Table
        size="small"
        pagination={false}
        rowKey={(cause) => cause.failure.code}
        dataSource={forecast.causes}
        columns={[
          { title: t("availability.cause"), render: (_, cause) => text(cause.failure.text) },
          {
            title: t("forecast.default"),
            render: (_, cause) => `${cause.defaultPerYear} (${text(cause.source.text)})`,
          },
          { title: t("forecast.seen", { days: forecast.historyDays }), dataIndex: "seen" },
          { title: t("forecast.rate"), render: (_, cause) => cause.perYear.toFixed(3) },
          { title: t("forecast.repair"), dataIndex: "repairMillis", render: age },
          { title: t("whatIf.downtime"), dataIndex: "downMillis", render: duration },
        ]}
      />
      <h3 style={{ marginTop: 12 }}>{t("forecast.improvements")}</h3>
      <ol>
        {forecast.improvements.map(({ change, savedMillis }) => (
          <li key={change.text.en}>
            {text(change.text)} <strong>{t("forecast.saved", { time: duration(savedMillis) })}</strong>
          </li>
        ))}
      </ol>
      <p className="muted">{t("forecast.basis", { played, possible })}</p>
    </>
  );
}
