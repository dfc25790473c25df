import { useQuery } from "@tanstack/react-query";
import { Alert, Checkbox } from "antd";
import { useState } from "react";
import { nameOf, useOutcome } from "../actions";
import { client, unwrap } from "../api/client";
import { loadCluster } from "../cluster/queries";
import { FormDialog } from "../common/FormDialog";
import { someNames } from "../common/someNames";
import { useWords } from "../common/Words";
import type { Host } from "../model/types";
import { fateOf, type Work } from "./drain";

interface Props {
  things: readonly Host[];
  onClose: () => void;
}

const mostNames = 20;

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

/** The VMs on these hosts, each with its cluster. */
async function affectedBy(hosts: readonly Host[]) {
  const clusters = await Promise.all([...new Set(hosts.map((host) => host.clusterId))].map(loadCluster));
  const vms = [];
  for (const host of hosts) {
    const { items } = unwrap("vms", await client.GET("/vms", { params: { query: { host: host.id } } }));
    const cluster = clusters.find(({ id }) => id === host.clusterId);
    vms.push(...items.map((vm) => ({ ...vm, name: nameOf(vm), policy: cluster?.shutdownPolicy })));
  }
  return { vms, isFrozen: clusters.some(({ haMode }) => haMode === "freeze") };
}

/** Names what becomes of each VM before the work on a host begins. */
function DrainDialog({ things: hosts, kind, onClose }: Props & { kind: Exclude<Work, "closed"> }) {
  const words = useWords();
  const outcome = useOutcome();
  const [moves, setMoves] = useState(true);
  const work = moves ? kind : "closed";
  const affected = useQuery({
    queryKey: ["drain", hosts.map(({ id }) => id)],
    queryFn: () => affectedBy(hosts),
    gcTime: 0,
    staleTime: "static",
  });
  const vms = affected.data?.vms ?? [];
  const fated = vms.map((vm) => ({
    name: vm.displayName || vm.name,
    fate: fateOf(vm, work, vm.policy ?? "conditional"),
  }));
  const fates = [...new Set(fated.map(({ fate }) => fate))].map(
    (fate) => [fate, fated.filter((vm) => vm.fate === fate)] as const,
  );
  const exposed = moves ? vms.filter((vm) => vm.mayPowerOff) : [];
  const action = words.t(`hostAction.${kind}`);
  return (
    <FormDialog
      title={words.t("hostDrain.title", { action, names: someNames(hosts) })}
      okText={action}
      isDanger={fates.some(([fate]) => fate !== "migrate" && fate !== "stay")}
      loading={affected}
      save={async () => void (await outcome.each(action, hosts, (host) => begin(host, work)))}
      onClose={onClose}
    >
      {affected.data?.isFrozen ? <Alert type="warning" showIcon title={words.t("hostDrain.paused")} /> : null}
      {vms.length === 0 ? <p>{words.t("hostDrain.noVms")}</p> : null}
      {[...fates, ["mayPowerOff", exposed] as const].map(([fate, those]) =>
        those.length === 0 ? null : (
          <p key={fate} data-fate={fate}>
            {words.t(`hostDrain.${fate}`)}
            <br />
            <strong>{someNames(those, mostNames)}</strong>
          </p>
        ),
      )}
      {kind === "reboot" && vms.some((vm) => vm.policy === "conditional") ? (
        <p className="muted">{words.t("hostDrain.noRoom")}</p>
      ) : null}
      {kind !== "maintenance" ? <p className="muted">{words.t("hostDrain.byHand")}</p> : null}
      {kind === "maintenance" && vms.length > 0 ? (
        <>
          {moves ? <p className="muted">{words.t("hostDrain.waits")}</p> : null}
          <Checkbox checked={moves} onChange={(change) => setMoves(change.target.checked)}>
            {words.t("hostDrain.move")}
          </Checkbox>
        </>
      ) : null}
    </FormDialog>
  );
}
