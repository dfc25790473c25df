import { useMutation, useQuery } from "@tanstack/react-query";
import { Alert, Button, Select, Skeleton, Space, Table } from "antd";
import { useState } from "react";
import { UnsavedGuard } from "../common/UnsavedGuard";
import "./network.css";
import { useMay } from "../access/identity";
import { nameOf, useOutcome } from "../actions";
import { client, type Schemas, unwrap } from "../api/client";
import { useLive } from "../api/store";
import { LoadFailure } from "../common/LoadFailure";
import { useWords } from "../common/Words";
import { PageOfCluster } from "../readiness/PageOfCluster";
import { policyColumns } from "./policyColumns";

type Action = Schemas["PolicyAction"];

/** The policy table of a cluster. A change can be saved only after its effect has been shown. */
export function PolicyPage() {
  return <PageOfCluster title={useWords().t("page.policy")} Content={PolicyTable} />;
}

export function PolicyTable({ cluster }: { cluster: string }) {
  const words = useWords();
  const may = useMay("administrator", {
    cluster: useLive().clusters.find(({ id }) => id === cluster)?.name ?? cluster,
  });
  const [actions, setActions] = useState<Record<string, Action>>({});
  const changed = Object.keys(actions).length > 0;
  const params = { path: { cluster } };
  const request = { params, body: { actions } };
  const policy = useQuery({
    queryKey: ["policy", cluster],
    queryFn: async () => unwrap("policy", await client.GET("/clusters/{cluster}/policy", { params })),
  });
  const preview = useQuery({
    queryKey: ["policy-preview", cluster, actions],
    queryFn: async () => unwrap("preview", await client.POST("/clusters/{cluster}/policy/preview", request)),
    enabled: changed,
    refetchInterval: 5000,
    gcTime: 0,
  });
  const outcome = useOutcome();
  const save = useMutation({
    mutationFn: async () => unwrap("policy", await client.PATCH("/clusters/{cluster}/policy", request)),
    onSuccess: async () => {
      await policy.refetch();
      setActions({});
      outcome.done(words.t("thing.done"));
    },
  });
  if (policy.error) return <LoadFailure error={policy.error} onRetry={() => policy.refetch()} />;
  if (!policy.data) return <Skeleton active />;
  const error = save.error ?? preview.error;
  const said = (action: Action) => words.t(`policy.${action}`);
  const choice = (row: Schemas["PolicyRow"]) => {
    const effect = preview.data?.rows.find((one) => one.row === row.row);
    return (
      <Space wrap>
        <Select
          aria-label={row.row}
          style={{ width: 300 }}
          value={actions[row.row] ?? row.action}
          options={row.choices.map((value) => ({ value, label: said(value) }))}
          onChange={(action) => setActions({ ...actions, [row.row]: action })}
        />
        {effect ? words.t("policy.counts", { number: effect.vms }) : null}
      </Space>
    );
  };
  return (
    <>
      {changed ? <UnsavedGuard /> : null}
      <p className="muted">{words.t("policy.explained")}</p>
      <section className="net-card">
        <Table
          size="small"
          rowKey="row"
          dataSource={policy.data.rows}
          pagination={false}
          columns={policyColumns(words, may ? choice : undefined)}
        />
      </section>
      {error ? <Alert type="error" showIcon message={error.message} /> : null}
      {changed ? (
        <section className="net-card">
          <header>
            <h2>{words.t("policy.atOnce")}</h2>
            <Space>
              <Button onClick={() => setActions({})}>{words.t("policy.discard")}</Button>
              <Button
                type="primary"
                disabled={!preview.isSuccess}
                loading={save.isPending}
                onClick={() => save.mutate()}
              >
                {words.t("policy.save")}
              </Button>
            </Space>
          </header>
          {preview.data?.items.length === 0 ? words.t("policy.nobody") : null}
          {preview.data?.items.map((item) => (
            <div key={item.vm.id}>
              <strong>{nameOf(item.vm)}</strong> ({item.host.name}): {said(item.now)} → {said(item.then)}
            </div>
          ))}
        </section>
      ) : null}
    </>
  );
}
