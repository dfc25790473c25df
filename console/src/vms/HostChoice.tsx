import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Alert, Input, Table } from "antd";
import { useState } from "react";
import type { Schemas } from "../api/client";
import { StatusGlyph } from "../common/StatusGlyph";
import { someNames } from "../common/someNames";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Vm } from "../model/types";
import { type MoveChoice, moveChoices, withoutStuck } from "./moveChoices";

const pageSize = 8;
const refusalsShown = 3;
const mostNames = 20;

type Targets = (vm: string, search: string, signal: AbortSignal) => Promise<Schemas["MoveTargets"]>;
type Texts = "vmMove" | "vmStartOn";

const isOpen = ({ verdict }: MoveChoice) => verdict === "fits";

/** One after the other: a selection may be large. Of many hosts, the manager judges those with the most free memory. */
async function load(vms: readonly Vm[], targets: Targets, search: string, signal: AbortSignal) {
  const answers = [];
  for (const { id } of vms) answers.push(await targets(id, search, signal));
  const able = withoutStuck(
    vms,
    answers.map(({ items }) => items),
  );
  return {
    ...able,
    choices: moveChoices(able.vms, able.targets),
    total: answers[0]?.total ?? 0,
  };
}

/** The host for these VMs. The best one is chosen beforehand. `purpose` tells the answers of `targets` apart. */
export function useHostChoice(vms: readonly Vm[], purpose: string, targets: Targets) {
  const [picked, pick] = useState<string>();
  const [search, setSearch] = useState("");
  // Not refreshed: the choice must not change under the pointer.
  const query = useQuery({
    queryKey: ["host-choice", vms.map((vm) => vm.id), purpose, search],
    queryFn: ({ signal }) => load(vms, targets, search, signal),
    placeholderData: keepPreviousData,
    staleTime: "static",
    gcTime: 0,
    retry: false,
  });
  const open = (query.data?.choices ?? []).filter(isOpen);
  const host = (open.find((choice) => choice.host.id === picked) ?? open[0])?.host;
  return {
    vms: query.data?.vms ?? vms,
    query,
    host,
    pick,
    search,
    setSearch,
    isReady: host !== undefined && !query.isPlaceholderData,
  };
}

/** Shows which hosts fit, and why the others do not. */
export function HostChoice({ of, texts }: { of: ReturnType<typeof useHostChoice>; texts: Texts }) {
  const words = useWords();
  const formats = useFormats();
  const { vms, query, host, pick, search, setSearch } = of;
  const { choices = [], stuck = [], total = 0 } = query.data ?? {};
  return (
    <>
      {query.error ? <Alert type="error" showIcon title={query.error.message} /> : null}
      {query.data && !host && !search ? <Alert type="warning" showIcon title={words.t(`${texts}.none`)} /> : null}
      {stuck.length > 0 ? (
        <Alert
          type="warning"
          showIcon
          style={{ marginBottom: 12 }}
          title={words.t("vmMove.leftOut", {
            names: someNames(
              stuck.map(({ vm }) => ({ name: vm.displayName })),
              mostNames,
            ),
          })}
          description={stuck.slice(0, refusalsShown).map(({ vm, why }) => (
            <div key={vm.id}>
              <strong>{vm.displayName}</strong> {formats.text(why)}
            </div>
          ))}
        />
      ) : null}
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
            title: words.t(`${texts}.verdict`),
            key: "verdict",
            className: "wrap",
            width: "58%",
            render: (_, choice) => <Verdict choice={choice} isOfMany={vms.length > 1} texts={texts} />,
          },
        ]}
      />
      {total > choices.length ? (
        <p className="muted">{words.t("vmMove.part", { number: choices.length, total })}</p>
      ) : null}
    </>
  );
}

function Verdict({
  choice: { verdict, refusals, warnings },
  isOfMany,
  texts,
}: {
  choice: MoveChoice;
  isOfMany: boolean;
  texts: Texts;
}) {
  const words = useWords();
  const formats = useFormats();
  return (
    <div className="vm-said">
      <StatusGlyph light={verdict === "fits" && !warnings.length ? "ok" : "degraded"} />
      <div>
        {verdict === "refused" ? null : words.t(verdict === "fits" ? `${texts}.fits` : "vmMove.tooSmall")}
        {warnings.map((warning) => (
          <div key={warning.en}>{formats.text(warning)}</div>
        ))}
        {refusals.slice(0, refusalsShown).map(({ vm, why }) => (
          <div key={vm.id}>
            {isOfMany ? <strong>{vm.displayName} </strong> : null}
            {formats.text(why) || words.t(`${texts}.cannot`)}
          </div>
        ))}
        {refusals.length > refusalsShown ? words.t("vmMove.more", { number: refusals.length - refusalsShown }) : null}
      </div>
    </div>
  );
}
