import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { Button, Popconfirm, Table, type TableColumnsType } from "antd";
import { useState } from "react";
import { Allowed } from "../access/Allowed";
import { client, type Schemas, unwrap } from "../api/client";
import { usePageTitle } from "../app/usePageTitle";
import { LoadFailure } from "../common/LoadFailure";
import { StatusGlyph } from "../common/StatusGlyph";
import { useWords } from "../common/Words";
import type { Light } from "../model/types";
import { ReceiverForm } from "./ReceiverForm";

export type Receiver = Schemas["Receiver"];

const light: Record<Receiver["delivery"]["state"], Light> = {
  untried: "unknown",
  ok: "ok",
  waiting: "degraded",
  failed: "fault",
};
const refreshMillis = 5000;

/** Who gets alarms by mail, webhook or SNMP, and whether alarms reach them. */
export function NotificationsPage() {
  const words = useWords();
  const [edited, setEdited] = useState<Receiver | "new" | null>(null);
  usePageTitle(words.t("page.notifications"));
  const receivers = useQuery({
    queryKey: ["receivers"],
    queryFn: async () => unwrap("receivers", await client.GET("/receivers")).items,
    refetchInterval: refreshMillis,
  });
  return (
    <div className="page">
      <div className="page-head">
        <h1>{words.t("page.notifications")}</h1>
        <Allowed to="administrator">
          <Button type="primary" onClick={() => setEdited("new")}>
            {words.t("notifications.add")}
          </Button>
        </Allowed>
      </div>
      {receivers.error && !receivers.data ? (
        <LoadFailure error={receivers.error} onRetry={() => receivers.refetch()} />
      ) : (
        <ReceiverTable receivers={receivers.data ?? []} isLoading={receivers.isLoading} onEdit={setEdited} />
      )}
      {edited ? <ReceiverForm receiver={edited === "new" ? null : edited} onClose={() => setEdited(null)} /> : null}
    </div>
  );
}

interface TableProps {
  receivers: Receiver[];
  isLoading: boolean;
  onEdit: (receiver: Receiver) => void;
}

export function ReceiverTable({ receivers, isLoading, onEdit }: TableProps) {
  const words = useWords();
  const columns: TableColumnsType<Receiver> = [
    { title: words.t("table.name"), key: "name", render: (_, receiver) => <strong>{receiver.name}</strong> },
    {
      title: words.t("notifications.to"),
      key: "to",
      className: "wrap",
      render: (_, receiver) =>
        receiver.mail?.to.join(", ") ?? receiver.webhook?.url ?? `snmp://${receiver.snmp?.server}`,
    },
    {
      title: words.t("notifications.severity"),
      key: "severity",
      render: (_, receiver) => words.t(`notifications.${receiver.severity}`),
    },
    {
      title: words.t("notifications.delivery"),
      key: "delivery",
      className: "wrap",
      render: (_, receiver) => (
        <span className="with-glyph">
          <StatusGlyph light={light[receiver.delivery.state]} />
          <span>
            {words.t(`notifications.${receiver.delivery.state}`)}
            {receiver.delivery.problem ? <span className="cell-note">{receiver.delivery.problem}</span> : null}
          </span>
        </span>
      ),
    },
    {
      key: "actions",
      align: "right",
      render: (_, receiver) => (
        <Allowed to="administrator">
          <Actions receiver={receiver} onEdit={() => onEdit(receiver)} />
        </Allowed>
      ),
    },
  ];
  return (
    <Table
      rowKey="name"
      size="middle"
      columns={columns}
      dataSource={receivers}
      loading={isLoading}
      pagination={false}
      scroll={{ x: true }}
      locale={{ emptyText: words.t("notifications.nobody") }}
    />
  );
}

function Actions({ receiver, onEdit }: { receiver: Receiver; onEdit: () => void }) {
  const words = useWords();
  const queries = useQueryClient();
  const params = { path: { receiver: receiver.name } };
  const test = useMutation({
    mutationFn: async () => unwrap("test", await client.POST("/receivers/{receiver}/actions/test", { params })),
    onSettled: () => void queries.invalidateQueries({ queryKey: ["receivers"] }),
  });
  const remove = useMutation({
    mutationFn: async () => {
      const answer = await client.DELETE("/receivers/{receiver}", { params });
      if (!answer.response.ok) unwrap("remove", answer);
    },
    onSettled: () => void queries.invalidateQueries({ queryKey: ["receivers"] }),
  });
  const problem = test.error?.message ?? remove.error?.message ?? test.data?.problem;
  return (
    <>
      <span role="status" className={problem ? "tone-fault cell-note" : "cell-note"}>
        {problem || (test.data?.delivered ? words.t("notifications.tested") : "")}
      </span>
      <Button size="small" loading={test.isPending} onClick={() => test.mutate()}>
        {words.t("notifications.test")}
      </Button>{" "}
      <Button size="small" onClick={onEdit}>
        {words.t("notifications.change")}
      </Button>{" "}
      <Popconfirm
        title={words.t("notifications.removeAsk", { name: receiver.name })}
        okText={words.t("notifications.remove")}
        onConfirm={() => remove.mutate()}
      >
        <Button size="small" danger>
          {words.t("notifications.remove")}
        </Button>
      </Popconfirm>
    </>
  );
}
