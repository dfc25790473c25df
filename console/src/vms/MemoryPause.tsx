import { Alert } from "antd";
import { useWords } from "../common/Words";
import type { Vm } from "../model/types";

const saveSecondsPerGibibyte = 9;
const loadSecondsPerGibibyte = 19;

/** How long the largest guest stands still for its memory. docs/guides/snapshots.md explains the figures. */
export function MemoryPause({ vms }: { vms: readonly Vm[] }) {
  const words = useWords();
  const gibibytes = Math.floor(Math.max(0, ...vms.map((vm) => vm.memoryBytes)) / 2 ** 30);
  const save = Math.ceil((gibibytes * saveSecondsPerGibibyte) / 60);
  const load = Math.ceil((gibibytes * loadSecondsPerGibibyte) / 60);
  if (save <= 1) return null;
  return <Alert type="warning" showIcon style={{ marginTop: 12 }} title={words.t("suspend.pause", { save, load })} />;
}
