import { useQuery } from "@tanstack/react-query";
import { Alert, Checkbox } from "antd";
import { useState } from "react";
import { nameOf, useOutcome } from "../actions";
import { client, unwrap } from "../api/client";
import { FormDialog } from "../common/FormDialog";
import { someNames } from "../common/someNames";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Host } from "../model/types";

/** `maintenance` moves the VMs away, and `closed` only keeps new ones out. */
type Work = "maintenance" | "closed" | "reboot" | "shutdown";

interface Props {
  things: readonly Host[];
  onClose: () => void;
}

const mostNames = 20;
const mostReasons = 5;

export const MaintenanceDialog = (props: Props) => <DrainDialog {...props} kind="maintenance" />;
export const RebootDialog = (props: Props) => <DrainDialog {...props} kind="reboot" />;
export const ShutdownDialog = (props: Props) => <DrainDialog {...props} kind="shutdown" />;

async function begin(host: Host, work: Work) {
  const params = { path: { host: host.id } };
  return unwrap(
    "host",
    work === "reboot" || work === "shutdown"
      ? await client.POST("/hosts/{host}/actions/shutdown", { params, body: { reboot: work === "reboot" } })
      : await client.POST("/hosts/{host}/actions/maintenance", {
          params,
          body: { enabled: true, drain: work === "maintenance" },
        }),
  );
}

/** The manager plays the work with the code that will do it. */
async function forecast(hosts: readonly Host[], work: Exclude<Work, "closed">) {
  const plays = [];
  for (const cluster of new Set(hosts.map((host) => host.clusterId))) {
    const body = { hosts: hosts.filter((host) => host.clusterId === cluster).map(({ id }) => id), work };
    const params = { path: { cluster } };
    plays.push(unwrap("preview", await client.POST("/clusters/{cluster}/host-work/preview", { params, body })));
  }
  return {
    vms: plays.flatMap(({ vms }) => vms).map((each) => ({ ...each, name: nameOf(each.vm) })),
    isComplete: plays.every(({ complete }) => complete),
  };
}

/** Names what becomes of each VM before the work on a host begins. */
function DrainDialog({ things: hosts, kind, onClose }: Props & { kind: Exclude<Work, "closed"> }) {
  const words = useWords();
  const formats = useFormats();
  const outcome = useOutcome();
  const [moves, setMoves] = useState(true);
  const work = moves ? kind : "closed";
  const { data, error, isPending } = useQuery({
    queryKey: ["drain", kind, hosts.map(({ id }) => id)],
    queryFn: () => forecast(hosts, kind),
    gcTime: 0,
    staleTime: "static",
    retry: false,
  });
  const vms = data?.vms ?? [];
  const fates = moves
    ? [...new Set(vms.map(({ fate }) => fate))].map((fate) => [fate, vms.filter((vm) => vm.fate === fate)] as const)
    : [["stay", vms] as const];
  const exposed = moves ? vms.filter((vm) => vm.mayPowerOff) : [];
  const action = words.t(`hostAction.${kind}`);
  return (
    <FormDialog
      title={words.t("hostDrain.title", { action, names: someNames(hosts) })}
      okText={action}
      isDanger={fates.some(([fate]) => fate !== "migrate" && fate !== "stay")}
      // The work itself may be possible, and urgent, while no forecast is.
      loading={{ isPending, error: null }}
      save={async () => void (await outcome.each(action, hosts, (host) => begin(host, work)))}
      onClose={onClose}
    >
      {error ? (
        <Alert type="warning" showIcon title={words.t("hostDrain.unknown")} description={error.message} />
      ) : null}
      {data?.isComplete === false ? <Alert type="info" showIcon title={words.t("whatIf.unfinished")} /> : null}
      {data?.vms.length === 0 ? <p>{words.t("hostDrain.noVms")}</p> : null}
      {[...fates, ["mayPowerOff", exposed] as const].map(([fate, those]) =>
        those.length === 0 ? null : (
          <p key={fate} data-fate={fate}>
            {words.t(`hostDrain.${fate}`)}
            <br />
            <strong>{someNames(those, mostNames)}</strong>
            {fate === "blocks" || fate === "down"
              ? those.slice(0, mostReasons).map(({ vm, name, why }) => (
                  <span key={vm.id} className="cell-note">
                    {name}: {formats.text(why?.text)}
                  </span>
                ))
              : null}
          </p>
        ),
      )}
      {kind !== "maintenance" ? <p className="muted">{words.t("hostDrain.byHand")}</p> : null}
      {kind === "maintenance" && data?.vms.length !== 0 ? (
        <Checkbox checked={moves} onChange={(change) => setMoves(change.target.checked)}>
          {words.t("hostDrain.move")}
        </Checkbox>
      ) : null}
    </FormDialog>
  );
}
