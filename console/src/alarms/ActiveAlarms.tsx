import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Button, Form, Input, Table, type TableColumnsType } from "antd";
import { useState } from "react";
import { ApiError, client, type Schemas, succeed, unwrap } from "../api/client";
import { FormDialog } from "../common/FormDialog";
import { LoadFailure } from "../common/LoadFailure";
import { Sentence } from "../common/Sentence";
import { StatusGlyph } from "../common/StatusGlyph";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { ApprovalButtons, useApprovals } from "./Approvals";
import { ObjectLink } from "./ObjectLink";
import { SilenceDialog } from "./SilenceDialog";
import { WriteButton } from "./WriteButton";

type Alarm = Schemas["Alarm"];

const refreshMillis = 3000;
const pathOf = (alarm: Alarm) => ({ path: { alarm: alarm.key ?? "" } });

async function takeBack(alarm: Alarm) {
  return succeed("alarm", await client.DELETE("/alarms/{alarm}/acknowledgement", { params: pathOf(alarm) }));
}

export function ActiveAlarms() {
  const words = useWords();
  const formats = useFormats();
  const [search, setSearch] = useState("");
  const [selected, setSelected] = useState<Alarm[]>([]);
  const [toAcknowledge, setToAcknowledge] = useState<Alarm[] | null>(null);
  const [toSilence, setToSilence] = useState<Alarm | null>(null);
  const overview = useQuery({
    queryKey: ["alarm-overview", search],
    queryFn: async () => unwrap("alarms", await client.GET("/alarm-overview", { params: { query: { search } } })),
    placeholderData: keepPreviousData,
    refetchInterval: refreshMillis,
  });
  const { items = [], total = 0 } = overview.data ?? {};
  const approvals = useApprovals().data;
  const isOpen = (alarm: Alarm) => alarm.mayChange && !alarm.acknowledgement;
  const chosen = items.filter((alarm) => isOpen(alarm) && selected.some(({ id }) => id === alarm.id));
  const columns: TableColumnsType<Alarm> = [
    {
      title: words.t("alarms.alarm"),
      key: "what",
      className: "wrap",
      width: "46%",
      render: (_, alarm) => <What alarm={alarm} />,
    },
    {
      title: words.t("alarms.object"),
      key: "object",
      className: "wrap",
      render: (_, alarm) => <ObjectLink object={alarm.object} />,
    },
    {
      title: words.t("alarms.since"),
      key: "since",
      className: "wrap",
      render: (_, alarm) => formats.dateTime(Date.parse(alarm.since)),
    },
    { title: words.t("alarms.state"), key: "state", className: "wrap", render: (_, alarm) => <State alarm={alarm} /> },
    {
      title: words.t("alarms.actions"),
      key: "actions",
      align: "right",
      render: (_, alarm) => {
        const approval = approvals?.find((each) => alarm.id.endsWith(each.alarm));
        if (approval)
          return (
            <div className="alarm-buttons">
              <ApprovalButtons approval={approval} />
            </div>
          );
        return alarm.mayChange ? (
          <div className="alarm-buttons">
            {alarm.acknowledgement ? (
              <WriteButton label={words.t("alarms.unacknowledge")} write={() => takeBack(alarm)} />
            ) : (
              <Button size="small" onClick={() => setToAcknowledge([alarm])}>
                {words.t("alarms.acknowledge")}
              </Button>
            )}
            <Button size="small" onClick={() => setToSilence(alarm)}>
              {words.t("alarms.silence")}
            </Button>
          </div>
        ) : null;
      },
    },
  ];
  return (
    <>
      <div className="alarm-tools">
        <Input
          allowClear
          aria-label={words.t("alarms.search")}
          placeholder={words.t("alarms.search")}
          value={search}
          onChange={(event) => setSearch(event.target.value)}
        />
        {chosen.length > 0 ? (
          <Button onClick={() => setToAcknowledge(chosen)}>{words.t("alarms.acknowledgeSelected")}</Button>
        ) : null}
        {total > items.length ? (
          <span className="muted">{words.t("alarms.some", { shown: items.length, total })}</span>
        ) : null}
      </div>
      {/* Also beside an older answer: a list that has stopped must not pass for the present one. */}
      {overview.error ? <LoadFailure error={overview.error} onRetry={() => overview.refetch()} /> : null}
      {overview.error && !overview.data ? null : (
        <Table
          className="alarm-table"
          rowKey="id"
          size="middle"
          columns={columns}
          dataSource={items}
          loading={overview.isLoading}
          pagination={false}
          rowSelection={
            items.some((alarm) => alarm.mayChange)
              ? {
                  selectedRowKeys: chosen.map(({ id }) => id),
                  onChange: (_, rows) => setSelected(rows),
                  getCheckboxProps: (alarm) => ({ disabled: !isOpen(alarm), "aria-label": formats.text(alarm.text) }),
                }
              : undefined
          }
          locale={{ emptyText: overview.data ? words.t(search ? "table.noMatch" : "header.noAlarms") : " " }}
        />
      )}
      {toAcknowledge ? <AcknowledgeDialog alarms={toAcknowledge} onClose={() => setToAcknowledge(null)} /> : null}
      {toSilence ? <SilenceDialog alarm={toSilence} onClose={() => setToSilence(null)} /> : null}
    </>
  );
}

function What({ alarm }: { alarm: Alarm }) {
  const words = useWords();
  const formats = useFormats();
  const isError = alarm.severity === "error";
  // Commands stand between backticks.
  const parts = [...formats.text(alarm.remedy ?? null).matchAll(/`([^`]*)`|[^`]+/g)];
  return (
    <div className="alarm-what" data-alarm={alarm.code}>
      <span role="img" aria-label={words.t(isError ? "alarms.error" : "alarms.warning")}>
        <StatusGlyph light={isError ? "fault" : "degraded"} />
      </span>
      <strong>
        <Sentence text={alarm.text} />
      </strong>
      <div className="alarm-remedy">
        {parts.map((part) => (part[1] === undefined ? part[0] : <code key={part.index}>{part[1]}</code>))}{" "}
        <a href={`/help/reference/alarms#${alarm.code}`} target="_blank" rel="noreferrer">
          {words.t("alarms.manual")}
        </a>
      </div>
    </div>
  );
}

function State({ alarm: { acknowledgement, silencedUntil } }: { alarm: Alarm }) {
  const words = useWords();
  const formats = useFormats();
  const time = (instant: string) => formats.dateTime(Date.parse(instant));
  return (
    <>
      {acknowledgement
        ? words.t("alarms.acknowledged", { by: acknowledgement.by, time: time(acknowledgement.at) })
        : words.t("alarms.fresh")}
      {acknowledgement?.comment ? <span className="cell-note">{acknowledgement.comment}</span> : null}
      {silencedUntil ? (
        <span className="cell-note">{words.t("alarms.silenced", { time: time(silencedUntil) })}</span>
      ) : null}
    </>
  );
}

function AcknowledgeDialog({ alarms, onClose }: { alarms: Alarm[]; onClose: () => void }) {
  const words = useWords();
  async function save({ comment }: { comment?: string }) {
    for (const alarm of alarms) {
      try {
        const body = { comment };
        unwrap("alarm", await client.PUT("/alarms/{alarm}/acknowledgement", { params: pathOf(alarm), body }));
      } catch (failure) {
        const hasEnded = failure instanceof ApiError && failure.status === 404;
        if (!hasEnded || alarms.length === 1) throw failure;
      }
    }
    return undefined;
  }
  const title = words.t("alarms.acknowledge");
  return (
    <FormDialog title={title} okText={title} save={save} onClose={onClose}>
      <Form.Item name="comment" label={words.t("alarms.comment")} extra={words.t("alarms.acknowledgeHelp")}>
        <Input autoFocus />
      </Form.Item>
    </FormDialog>
  );
}
