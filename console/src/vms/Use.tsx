import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { VmDetail } from "./useVmDetail";

type Props = { vm: VmDetail; of: "cpuCores" | "memoryBytes" };

/**
 * From 0 to 1; undefined while nothing is measured. Only the guest knows its use of memory: the host also counts each
 * page that it has once touched. Of the CPU, the host counts QEMU's own needs too, so it may report more than all.
 */
export function shareOf({ vm: { use, cpuCores }, of }: Props): number | undefined {
  if (of === "cpuCores") return use && Math.min(1, use.cpuCores / cpuCores);
  return use?.guestMemoryTotalBytes ? (use.guestMemoryUsedBytes ?? 0) / use.guestMemoryTotalBytes : undefined;
}

/** What a VM has of CPU or memory, and how much of it is in use. */
export function Use({ vm, of, isShort }: Props & { isShort?: boolean }) {
  const words = useWords();
  const formats = useFormats();
  const share = shareOf({ vm, of });
  const size = of === "cpuCores" ? words.t("vmPage.cpus", { number: vm.cpuCores }) : formats.bytes(vm.memoryBytes);
  const onHost =
    of === "memoryBytes" && vm.use && words.t("host.usedOnHost", { used: formats.bytes(vm.use.memoryBytes) });
  const inUse =
    share === undefined ? null : words.t(onHost ? "host.usedInGuest" : "host.used", { used: formats.percent(share) });
  if (isShort) {
    return (
      <div className="cell-figures">
        {share === undefined ? onHost || words.t("table.none") : words.t("host.used", { used: formats.percent(share) })}
        <span className="cell-note">{words.t("host.allocatedShare", { share: size })}</span>
      </div>
    );
  }
  return (
    <span className="vm-use">
      <span className="vm-use-size">{size}</span>
      {share === undefined ? null : (
        <>
          <span className="vm-use-track" aria-hidden="true">
            <span style={{ width: `${share * 100}%` }} />
          </span>
          <span className="muted">{inUse}</span>
        </>
      )}
      {onHost ? (
        <span className="muted">{inUse ? onHost : `${onHost} · ${words.t("host.noGuestFigures")}`}</span>
      ) : null}
    </span>
  );
}
