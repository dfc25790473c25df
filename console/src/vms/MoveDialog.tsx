import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Alert, Checkbox, Input, Table } from "antd";
import { useState } from "react";
import { client, unwrap } from "../api/client";
import { StatusGlyph } from "../common/StatusGlyph";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Vm } from "../model/types";
import { type MoveChoice, moveChoices } from "./moveChoices";
import { type DialogProps, VmDialog } from "./VmDialog";

const pageSize = 8;
const refusalsShown = 3;

/** One after the other: a selection may be large. Of many hosts, the manager judges those with the most free memory. */
async function load(vms: readonly Vm[], query: { live: boolean; search: string }, signal: AbortSignal) {
  const answers = [];
  for (const { id: vm } of vms)
    answers.push(
      unwrap("hosts", await client.GET("/vms/{vm}/move-targets", { params: { path: { vm }, query }, signal })),
    );
  return {
    choices: moveChoices(
      vms,
      answers.map(({ items }) => items),
    ),
    total: answers[0]?.total ?? 0,
  };
}

/** Shows which hosts fit, and why the others do not. The best one is chosen beforehand. */
export function MoveDialog({ things: vms, onClose }: DialogProps<Vm>) {
  const words = useWords();
  const formats = useFormats();
  const [picked, pick] = useState<string>();
  const [search, setSearch] = useState("");
  const [isCold, setCold] = useState(false);
  // Not refreshed: the choice must not change under the pointer.
  const query = useQuery({
    queryKey: ["move-targets", vms.map((vm) => vm.id), isCold, search],
    queryFn: ({ signal }) => load(vms, { live: !isCold, search }, signal),
    placeholderData: keepPreviousData,
    staleTime: "static",
    gcTime: 0,
    retry: false,
  });
  const { choices = [], total = 0 } = query.data ?? {};
  const isOpen = ({ verdict }: MoveChoice) => verdict === "fits";
  const open = choices.filter(isOpen);
  const host = (open.find((choice) => choice.host.id === picked) ?? open[0])?.host;
  const move = async (vm: Vm) => {
    if (!host || vm.hostId === host.id) return;
    const body = { host: host.id, live: !isCold };
    return unwrap("move", await client.POST("/vms/{vm}/actions/move", { params: { path: { vm: vm.id } }, body }));
  };
  return (
    <VmDialog
      things={vms}
      label={words.t("vmAction.move")}
      okText={host ? words.t("vmMove.to", { host: host.name }) : undefined}
      width={720}
      isReady={host !== undefined && !query.isPlaceholderData}
      isDanger={isCold}
      send={move}
      onClose={onClose}
    >
      <p>
        {words.t("vmMove.here", { hosts: [...new Set(vms.map((vm) => vm.hostName))].join(", ") })}{" "}
        {words.t(isCold ? "vmMove.coldMeans" : "vmMove.liveMeans")}
      </p>
      {query.error ? <Alert type="error" showIcon title={query.error.message} /> : null}
      {query.data && !host && !search ? <Alert type="warning" showIcon title={words.t("vmMove.none")} /> : null}
      {total > pageSize || search ? (
        <Input
          allowClear
          aria-label={words.t("table.search")}
          placeholder={words.t("table.search")}
          style={{ marginBottom: 12 }}
          onPressEnter={(event) => event.preventDefault()}
          onChange={(event) => setSearch(event.target.value.trim())}
        />
      ) : null}
      <Table<MoveChoice>
        size="small"
        rowKey={(choice) => choice.host.id}
        loading={query.isPending || query.isPlaceholderData}
        dataSource={choices}
        locale={{ emptyText: words.t("table.none") }}
        pagination={{ pageSize, hideOnSinglePage: true, showSizeChanger: false }}
        onRow={(choice) => ({ onClick: () => isOpen(choice) && pick(choice.host.id) })}
        rowSelection={{
          type: "radio",
          selectedRowKeys: host ? [host.id] : [],
          onSelect: (choice) => pick(choice.host.id),
          getCheckboxProps: (choice) => ({ disabled: !isOpen(choice), "aria-label": choice.host.name }),
        }}
        columns={[
          { title: words.t("table.host"), key: "host", render: (_, choice) => choice.host.name },
          {
            title: words.t("vmMove.free"),
            key: "free",
            align: "right",
            render: (_, choice) => formats.bytes(Math.max(0, choice.freeMemoryBytes)),
          },
          {
            title: words.t("vmMove.verdict"),
            key: "verdict",
            className: "wrap",
            width: "58%",
            render: (_, choice) => <Verdict choice={choice} isOfMany={vms.length > 1} />,
          },
        ]}
      />
      {total > choices.length ? (
        <p className="muted">{words.t("vmMove.part", { number: choices.length, total })}</p>
      ) : null}
      <Checkbox style={{ margin: "12px 0" }} checked={isCold} onChange={(event) => setCold(event.target.checked)}>
        {words.t("vmMove.cold")}
      </Checkbox>
    </VmDialog>
  );
}

function Verdict({ choice: { verdict, refusals, warnings }, isOfMany }: { choice: MoveChoice; isOfMany: boolean }) {
  const words = useWords();
  const formats = useFormats();
  return (
    <div className="vm-said">
      <StatusGlyph light={verdict === "fits" && !warnings.length ? "ok" : "degraded"} />
      <div>
        {verdict === "refused" ? null : words.t(`vmMove.${verdict}`)}
        {warnings.map((warning) => (
          <div key={warning.en}>{formats.text(warning)}</div>
        ))}
        {refusals.slice(0, refusalsShown).map(({ vm, why }) => (
          <div key={vm.id}>
            {isOfMany ? <strong>{vm.displayName} </strong> : null}
            {formats.text(why) || words.t("vmMove.cannot")}
          </div>
        ))}
        {refusals.length > refusalsShown ? words.t("vmMove.more", { number: refusals.length - refusalsShown }) : null}
      </div>
    </div>
  );
}
