import { useQuery } from "@tanstack/react-query";
import { Button, Table, type TableColumnsType } from "antd";
import { useState } from "react";
import { client, type Schemas, succeed, unwrap } from "../api/client";
import { LoadFailure } from "../common/LoadFailure";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { ObjectLink } from "./ObjectLink";
import { useOperatesSomething } from "./operates";
import { SilenceDialog } from "./SilenceDialog";
import { WriteButton } from "./WriteButton";

type Silence = Schemas["Silence"];

const refreshMillis = 10_000;

async function end({ id }: Silence) {
  return succeed("silence", await client.DELETE("/silences/{silence}", { params: { path: { silence: id } } }));
}

export function Silences() {
  const words = useWords();
  const formats = useFormats();
  const mayAdd = useOperatesSomething("vm");
  const [isAdding, setAdding] = useState(false);
  const silences = useQuery({
    queryKey: ["silences"],
    queryFn: async () => unwrap("silences", await client.GET("/silences")).items,
    refetchInterval: refreshMillis,
  });
  if (silences.error && !silences.data)
    return <LoadFailure error={silences.error} onRetry={() => silences.refetch()} />;
  const columns: TableColumnsType<Silence> = [
    { title: words.t("alarms.object"), key: "object", render: (_, { object }) => <ObjectLink object={object} /> },
    {
      title: words.t("alarms.alarm"),
      key: "alarm",
      render: (_, { code }) => (code ? <code>{code}</code> : words.t("alarms.everyAlarm")),
    },
    { title: words.t("alarms.until"), key: "until", render: (_, { until }) => formats.dateTime(Date.parse(until)) },
    { title: words.t("alarms.by"), dataIndex: "by" },
    { title: words.t("alarms.comment"), dataIndex: "comment", className: "wrap" },
    {
      title: words.t("alarms.actions"),
      key: "actions",
      align: "right",
      render: (_, silence) =>
        silence.mayChange ? <WriteButton label={words.t("alarms.endSilence")} write={() => end(silence)} /> : null,
    },
  ];
  return (
    <>
      <div className="alarm-tools">
        {mayAdd ? <Button onClick={() => setAdding(true)}>{words.t("alarms.newSilence")}</Button> : null}
        <span className="muted">{words.t("alarms.silenceHelp")}</span>
      </div>
      <Table
        rowKey="id"
        size="middle"
        columns={columns}
        dataSource={silences.data}
        loading={silences.isLoading}
        pagination={{ pageSize: 50, hideOnSinglePage: true, showSizeChanger: false }}
        scroll={{ x: true }}
        locale={{ emptyText: words.t("alarms.noSilences") }}
      />
      {isAdding ? <SilenceDialog onClose={() => setAdding(false)} /> : null}
    </>
  );
}
