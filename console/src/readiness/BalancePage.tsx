import { useMutation, useQuery } from "@tanstack/react-query";
import { Alert, Button, Progress, Radio, Skeleton, Table } from "antd";
import "./readiness.css";
import { useMay } from "../access/identity";
import { nameOf } from "../actions";
import { client, type Schemas, unwrap } from "../api/client";
import { useLive } from "../api/store";
import { LoadFailure } from "../common/LoadFailure";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { PageOfCluster } from "./PageOfCluster";

type Move = { vm: string; host: string };

/** The load of each host, and the live moves that would make it more even. */
export function BalancePage() {
  return <PageOfCluster title={useWords().t("page.balance")} Content={Balancing} />;
}

function Balancing({ cluster }: { cluster: string }) {
  const words = useWords();
  const params = { path: { cluster } };
  const place = { cluster: useLive().clusters.find(({ id }) => id === cluster)?.name ?? cluster };
  const maySet = useMay("administrator", place);
  const mayApply = useMay("operator", place);
  const balance = useQuery({
    queryKey: ["balance", cluster],
    queryFn: async () => unwrap("balance", await client.GET("/clusters/{cluster}/balance", { params })),
    refetchInterval: (query) => (query.state.data?.obstacle?.code === "reject-balance-busy" ? 2000 : 15_000),
  });
  const change = useMutation({
    mutationFn: async (body: Move | { balancing: Schemas["BalancingMode"] }) =>
      "vm" in body
        ? unwrap("balance", await client.POST("/clusters/{cluster}/actions/balance", { params, body }))
        : unwrap("cluster", await client.PATCH("/clusters/{cluster}", { params, body })),
    onSettled: () => balance.refetch(),
  });
  if (balance.error) return <LoadFailure error={balance.error} onRetry={() => balance.refetch()} />;
  if (!balance.data) return <Skeleton active />;
  return (
    <>
      <div className="ready-verdict">
        <Radio.Group
          aria-label={words.t("balance.mode")}
          optionType="button"
          value={balance.data.mode}
          disabled={!maySet || change.isPending}
          onChange={(event) => change.mutate({ balancing: event.target.value })}
          options={(["manual", "automatic"] as const).map((value) => ({ value, label: words.t(`balance.${value}`) }))}
        />
        <span>{words.t(`balance.${balance.data.mode}Hint`)}</span>
      </div>
      {change.error ? <Alert type="error" showIcon message={change.error.message} /> : null}
      <BalanceView balance={balance.data} onApply={mayApply && !change.isPending ? change.mutate : undefined} />
    </>
  );
}

export function BalanceView({
  balance,
  onApply,
}: {
  balance: Schemas["Balance"];
  onApply: ((move: Move) => void) | undefined;
}) {
  const words = useWords();
  const formats = useFormats();
  const change = (load: Schemas["LoadChange"]) => `${formats.percent(load.before)} → ${formats.percent(load.after)}`;
  const side = (load: Schemas["LoadChange"]) => `${load.host.name} (${change(load)})`;
  return (
    <>
      <section className="ready-card">
        <h2>{words.t("balance.moves")}</h2>
        {balance.moves.length === 0 ? (
          <p role="status">{balance.obstacle ? formats.text(balance.obstacle.text) : words.t("balance.none")}</p>
        ) : (
          <Table
            size="small"
            rowKey={(move) => move.vm.id}
            dataSource={balance.moves}
            pagination={false}
            columns={[
              { title: words.t("table.name"), dataIndex: "vm", render: (vm: Schemas["Reference"]) => nameOf(vm) },
              { title: words.t("whatIf.from"), dataIndex: "from", render: side },
              { title: words.t("whatIf.to"), dataIndex: "to", render: side },
              {
                title: words.t("balance.gain"),
                render: (_, move) =>
                  move.swapWith
                    ? words.t("balance.swap", { name: nameOf(move.swapWith) })
                    : words.t("balance.points", { points: formats.decimal(100 * move.gain) }),
              },
              { title: words.t("balance.cost"), dataIndex: "memoryBytes", render: formats.bytes },
              {
                title: words.t("balance.apply"),
                render: (_, move) => (
                  <Button
                    size="small"
                    disabled={!onApply}
                    onClick={() => onApply?.({ vm: move.vm.id, host: move.to.host.id })}
                  >
                    {words.t("balance.apply")}
                  </Button>
                ),
              },
            ]}
          />
        )}
      </section>
      <section className="ready-card">
        <h2>{words.t("page.hosts")}</h2>
        <Table<Schemas["Balance"]["hosts"][number]>
          size="small"
          rowKey={(load) => load.host.id}
          dataSource={balance.hosts}
          pagination={false}
          columns={[
            { title: words.t("table.name"), dataIndex: ["host", "name"] },
            ...(["memory", "cpu", "busy"] as const).map((figure) => ({
              title: words.t(`balance.${figure}`),
              dataIndex: figure,
              width: "21%",
              render: (share: number) => (
                <Progress
                  aria-label={words.t(`balance.${figure}`)}
                  size="small"
                  status="normal"
                  percent={100 * share}
                  format={() => formats.percent(share)}
                />
              ),
            })),
            { title: words.t("balance.load"), render: (_, load) => change(load) },
          ]}
        />
      </section>
      <p className="muted">{words.t("balance.explained")}</p>
    </>
  );
}
