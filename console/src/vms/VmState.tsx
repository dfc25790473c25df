import { vmTone } from "../app/palette";
import { VmGlyph } from "../common/StatusGlyph";
import { useWords } from "../common/Words";
import type { Vm } from "../model/types";

export function VmState({ vm }: { vm: Vm }) {
  const words = useWords();
  const word = words.stateOf(vm);
  return (
    <span className={`with-glyph text-${vmTone[vm.state]}`} data-vm-state={vm.state}>
      <VmGlyph state={vm.state} />
      {vm.isUnverified ? <span className="text-degraded">{words.t("vm.unverified")}</span> : word}
    </span>
  );
}
