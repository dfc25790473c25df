import { client, unwrap } from "../api/client";
import { useWords } from "../common/Words";
import type { Vm } from "../model/types";
import { HostChoice, useHostChoice } from "./HostChoice";
import { warned } from "./reserveWarning";
import { type DialogProps, VmDialog } from "./VmDialog";

export function StartOnDialog({ things: vms, onClose }: DialogProps<Vm>) {
  const words = useWords();
  const choice = useHostChoice(vms, "start", async (vm, search, signal) => {
    const params = { path: { vm }, query: { search } };
    return unwrap("hosts", await client.GET("/vms/{vm}/start-targets", { params, signal }));
  });
  const { host } = choice;
  const start = async ({ id: vm }: Vm) => {
    if (!host) return;
    const body = { host: host.id };
    return warned(unwrap("start", await client.POST("/vms/{vm}/actions/start", { params: { path: { vm } }, body })));
  };
  return (
    <VmDialog
      things={choice.vms}
      label={words.t("vmAction.start")}
      okText={host ? words.t("vmStartOn.on", { host: host.name }) : undefined}
      width={720}
      isReady={choice.isReady}
      send={start}
      onClose={onClose}
    >
      <p>{words.t("vmStartOn.means")}</p>
      <HostChoice of={choice} texts="vmStartOn" />
    </VmDialog>
  );
}
