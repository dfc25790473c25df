import { Checkbox } from "antd";
import { useState } from "react";
import { client, unwrap } from "../api/client";
import { useWords } from "../common/Words";
import type { Vm } from "../model/types";
import { warned } from "./reserveWarning";
import { type DialogProps, VmDialog } from "./VmDialog";

const namesShown = 10;

export function RestartDialog({ things: vms, onClose }: DialogProps<Vm>) {
  const words = useWords();
  const [kill, setKill] = useState(false);
  const restart = async ({ id: vm }: Vm) => {
    const answer = await client.POST("/vms/{vm}/actions/restart", { params: { path: { vm } }, body: { kill } });
    return warned(unwrap("restart", answer));
  };
  const names = vms.slice(0, namesShown).map((vm) => vm.displayName);
  return (
    <VmDialog things={vms} label={words.t("vmRestart.label")} isDanger={kill} send={restart} onClose={onClose}>
      <p>{words.t("vmRestart.means")}</p>
      {vms.length > 1 ? <p className="muted">{names.join(", ") + (vms.length > namesShown ? " …" : "")}</p> : null}
      <Checkbox style={{ marginBottom: 12 }} checked={kill} onChange={(event) => setKill(event.target.checked)}>
        {words.t("vmRestart.kill")}
      </Checkbox>
    </VmDialog>
  );
}
