import { useQuery } from "@tanstack/react-query";
import { Alert, Button, Select, Space, Table } from "antd";
import { useState } from "react";
import { client, type Schemas, unwrap } from "../api/client";
import { Panel } from "../common/Panel";
import { UnsavedGuard } from "../common/UnsavedGuard";
import { useWords } from "../common/Words";
import { policyColumns } from "../network/policyColumns";
import { useWork, type VmDetail } from "./useVmDetail";

type Row = Schemas["PolicyRow"];
type Action = Schemas["PolicyAction"];

const inherited = "cluster";

/** The rows of the cluster's policy in which this VM differs. A change is saved after its effect has been shown. */
export function VmPolicy({ vm, may }: { vm: VmDetail; may: boolean }) {
  const words = useWords();
  const { does, isBusy } = useWork(vm);
  const [actions, setActions] = useState<Record<string, Action | null>>({});
  const isChanged = Object.keys(actions).length > 0;
  const params = { path: { vm: vm.id } };
  const policy = useQuery({
    queryKey: ["vm-policy", vm.id],
    queryFn: async () => unwrap("policy", await client.GET("/vms/{vm}/policy", { params })),
  });
  const preview = useQuery({
    queryKey: ["vm-policy-preview", vm.id, actions],
    queryFn: async () =>
      unwrap("preview", await client.POST("/vms/{vm}/policy/preview", { params, body: { actions } })),
    enabled: isChanged,
    refetchInterval: 5000,
    gcTime: 0,
  });
  const save = () =>
    does(words.t("policy.save"), async () => {
      unwrap("policy", await client.PATCH("/vms/{vm}/policy", { params, body: { actions } }));
      await policy.refetch();
      setActions({});
    });
  const said = (action: Action) => words.t(`policy.${action}`);
  const choice = (row: Row) => {
    const own = row.row in actions ? actions[row.row] : row.source === "vm" ? row.action : null;
    return (
      <Select<Action | typeof inherited>
        aria-label={row.row}
        style={{ width: "100%" }}
        value={own ?? inherited}
        options={[
          { value: inherited, label: words.t("vmHa.asCluster", { action: said(row.beneath) }) },
          ...row.choices.map((value) => ({ value, label: said(value) })),
        ]}
        onChange={(action) => setActions({ ...actions, [row.row]: action === inherited ? null : action })}
      />
    );
  };
  const buttons = (
    <Space>
      <Button size="small" onClick={() => setActions({})}>
        {words.t("policy.discard")}
      </Button>
      <Button size="small" type="primary" disabled={!preview.isSuccess} loading={isBusy} onClick={save}>
        {words.t("policy.save")}
      </Button>
    </Space>
  );
  const error = policy.error ?? preview.error;
  return (
    <Panel title={words.t("vmHa.policy")} extra={isChanged ? buttons : null}>
      {isChanged ? <UnsavedGuard /> : null}
      <div className="notes">
        {error ? <Alert type="error" showIcon title={error.message} /> : null}
        {preview.data?.items.map(({ vm, now, then }) => (
          <Alert
            key={vm.id}
            type="warning"
            showIcon
            title={words.t("vmHa.atOnce", { now: said(now), after: said(then) })}
          />
        ))}
      </div>
      <Table<Row>
        size="small"
        rowKey="row"
        loading={policy.isPending}
        dataSource={policy.data?.rows ?? []}
        pagination={false}
        columns={policyColumns(words, may ? choice : undefined)}
      />
    </Panel>
  );
}
