import { Checkbox } from "antd";
import { useState } from "react";
import { useVerdicts } from "../actions";
import { client, unwrap } from "../api/client";
import { useWords } from "../common/Words";
import type { Vm } from "../model/types";
import { HostChoice, useHostChoice } from "./HostChoice";
import { type DialogProps, VmDialog } from "./VmDialog";

export function MoveDialog({ things: vms, onClose }: DialogProps<Vm>) {
  const words = useWords();
  const { judge, isLoading } = useVerdicts(vms, "dialog");
  // What refuses both ways may pass, and is no reason to restart a guest.
  const onlyCold = vms.map((vm) => !judge(vm, "cold-migration")?.whyNot && judge(vm, "live-migration")?.whyNot);
  const isOnlyCold = onlyCold.every(Boolean);
  const [isColdChosen, setCold] = useState(false);
  const isCold = isOnlyCold || isColdChosen;
  const choice = useHostChoice(vms, isCold ? "cold" : "live", async (vm, search, signal) => {
    const query = { live: !isCold, search };
    return unwrap("hosts", await client.GET("/vms/{vm}/move-targets", { params: { path: { vm }, query }, signal }));
  });
  const { host } = choice;
  const move = async (vm: Vm) => {
    if (!host || vm.hostId === host.id) return;
    const body = { host: host.id, live: !isCold };
    return unwrap("move", await client.POST("/vms/{vm}/actions/move", { params: { path: { vm: vm.id } }, body }));
  };
  return (
    <VmDialog
      things={choice.vms}
      label={words.t("vmAction.move")}
      okText={host ? words.t("vmMove.to", { host: host.name }) : undefined}
      width={720}
      isReady={choice.isReady && !isLoading}
      isDanger={isCold}
      send={move}
      onClose={onClose}
    >
      <p>
        {words.t("vmMove.here", { hosts: [...new Set(vms.map((vm) => vm.hostName))].join(", ") })}{" "}
        {[...new Set(onlyCold)].map((condition) => condition && `${words.t("vmMove.onlyCold", { condition })} `)}
        {words.t(isCold ? "vmMove.coldMeans" : "vmMove.liveMeans")}
      </p>
      <HostChoice of={choice} texts="vmMove" />
      <Checkbox
        style={{ margin: "12px 0" }}
        checked={isCold}
        disabled={isOnlyCold}
        onChange={(event) => setCold(event.target.checked)}
      >
        {words.t("vmMove.cold")}
      </Checkbox>
    </VmDialog>
  );
}
