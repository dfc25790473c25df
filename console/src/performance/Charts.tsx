import { useQuery } from "@tanstack/react-query";
import { Flex, Segmented, Skeleton } from "antd";
import { memo, useState } from "react";
import "./performance.css";
import { client, type Schemas, unwrap } from "../api/client";
import { LoadFailure } from "../common/LoadFailure";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { TimeChart } from "./TimeChart";

const periods = ["live", "hour", "day", "week", "month", "year"] as const;

const charts = [
  { name: "cpu", unit: "number", figures: ["cpuCores"] },
  { name: "memory", unit: "bytes", figures: ["guestMemoryBytes", "memoryBytes"] },
  { name: "disk", unit: "rate", figures: ["readBytesPerSecond", "writtenBytesPerSecond"] },
  { name: "network", unit: "rate", figures: ["receivedBytesPerSecond", "sentBytesPerSecond"] },
  { name: "operations", unit: "number", figures: ["iops"] },
  { name: "latency", unit: "millis", figures: ["latencyMillis"] },
] as const;

/** The charts of a host or of a VM, by name or id. They move while they are shown. */
export function Charts({ host, vm = "" }: { host?: string; vm?: string }) {
  const words = useWords();
  const formats = useFormats();
  const [period, setPeriod] = useState<(typeof periods)[number]>("live");
  const query = { period };
  const history = useQuery({
    queryKey: ["performance", host, vm, period],
    queryFn: async () =>
      unwrap(
        "performance",
        host
          ? await client.GET("/hosts/{host}/performance", { params: { path: { host }, query } })
          : await client.GET("/vms/{vm}/performance", { params: { path: { vm }, query } }),
      ),
    refetchInterval: period === "live" ? 3000 : 30_000,
  });
  return (
    <>
      <Flex gap="middle" align="center" wrap>
        <Segmented
          aria-label={words.t("performance.period")}
          value={period}
          onChange={setPeriod}
          options={periods.map((value) => ({ value, label: words.t(`performance.${value}`) }))}
        />
        {history.data ? (
          <span className="muted">{words.t("performance.step", { step: formats.age(history.data.stepMillis) })}</span>
        ) : null}
      </Flex>
      {history.isPending ? <Skeleton active /> : null}
      {history.isError ? <LoadFailure error={history.error} onRetry={() => history.refetch()} /> : null}
      {history.isSuccess ? <Drawn history={history.data} /> : null}
    </>
  );
}

/** Each render makes the plots anew, so only new figures may cause one. */
const Drawn = memo(function Drawn({ history }: { history: Schemas["Performance"] }) {
  const words = useWords();
  const formats = useFormats();
  if (history.cpuCores.every((value) => value === null)) {
    return (
      <section className="empty-state">
        <h2>{words.t("performance.none")}</h2>
        <p>{words.t("performance.noneHint")}</p>
      </section>
    );
  }
  const times = history.cpuCores.map((_, step) => Date.parse(history.from) + step * history.stepMillis);
  const number = new Intl.NumberFormat(formats.locale, { maximumSignificantDigits: 3 }).format;
  const units = {
    number,
    bytes: formats.bytes,
    rate: (value: number) => `${formats.bytes(value)}/s`,
    millis: (value: number) => `${number(value)} ms`,
  };
  return (
    <div className="time-charts">
      {charts.map(({ name, unit, figures }) => (
        <TimeChart
          key={name}
          title={words.t(`performance.${name}`)}
          times={times}
          lines={figures
            .map((figure) => ({ figure, name: words.t(`performance.${figure}`), values: history[figure] ?? [] }))
            .filter(({ figure, values }) => figure !== "guestMemoryBytes" || values.some((value) => value !== null))}
          show={units[unit]}
          isBytes={unit === "bytes" || unit === "rate"}
        />
      ))}
    </div>
  );
});
