import { Link } from "@tanstack/react-router";
import { memo } from "react";
import { useContextMenu } from "../actions";
import { vmTone } from "../app/palette";
import { vmInAddress } from "../common/addresses";
import { HostLink } from "../common/links";
import { VmGlyph } from "../common/StatusGlyph";
import { Twin } from "../common/Twin";
import { useTip } from "../common/useTip";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { isExposed, mostUrgent } from "../model/cluster";
import type { Host, Vm } from "../model/types";
import { vmActions } from "../vms/vmActions";

interface VmTileProps {
  vm: Vm;
  /** Id of the host that it is drawn on; empty in the area without a host. */
  place: string;
}

/** A VM as a tile; data-flip lets useFlip carry it to its new host before the person's eyes. */
const VmTile = memo(function VmTile({ vm, place }: VmTileProps) {
  const words = useWords();
  const formats = useFormats();
  const menu = useContextMenu(vmActions);
  const state = words.stateOf(vm);
  const reason = formats.text(vm.reason);
  const { owner, tip } = useTip(<VmTip vm={vm} />);
  return (
    <li className="tile-place" data-flip={vm.id} data-flip-parent={place} data-vm={vm.name} data-vm-state={vm.state}>
      <Link
        to="/vms/$vmName"
        params={{ vmName: vmInAddress(vm) }}
        className={`tile tone-${isExposed(vm) ? "degraded tile-exposed" : vmTone[vm.state]} tile-${vm.state}`}
        {...menu([vm])}
        {...owner}
      >
        <VmGlyph state={vm.state} />
        <span className="tile-name">
          {vm.displayName}
          <Twin vm={vm} />
        </span>{" "}
        <span className={vm.state === "running" ? "visually-hidden" : "tile-state"}>{state}</span>
        {isExposed(vm) ? <span className="tile-state">{words.t("vm.unprotected")}</span> : null}
        {tip}
      </Link>
      {reason && place === "" ? <span className="tile-reason">{reason}</span> : null}
    </li>
  );
});

interface VmTilesProps {
  vms: readonly Vm[];
  place: string;
  host?: Host;
  /** Of all VMs there, where `vms` is a part. */
  count?: number;
  limit?: number;
}

/** The tiles of one place, and a link to the list for the VMs that have none. */
export function VmTiles({ vms, place, host, count = vms.length, limit = 100 }: VmTilesProps) {
  const words = useWords();
  const more = count - Math.min(vms.length, limit);
  return (
    <>
      {mostUrgent(vms, limit).map((vm) => (
        <VmTile key={vm.id} vm={vm} place={place} />
      ))}
      {more > 0 ? (
        <li>
          {host ? (
            <HostLink host={host} tab="vms">
              {words.t("cluster.more", { number: more })}
            </HostLink>
          ) : (
            <Link to="/vms">{words.t("cluster.more", { number: more })}</Link>
          )}
        </li>
      ) : null}
    </>
  );
}

function VmTip({ vm }: { vm: Vm }) {
  const words = useWords();
  const formats = useFormats();
  const reason = formats.text(vm.reason);
  const memory = formats.bytes(vm.memoryBytes);
  return (
    <div className="tip">
      <strong>{words.t("vm.tile", { name: vm.displayName, state: words.stateOf(vm) })}</strong>
      {reason ? <div>{reason}</div> : null}
      <div>{words.t("vm.size", { cores: vm.cpuCores, memory })}</div>
      {vm.since === null ? null : <div>{words.t("header.alarmSince", { time: formats.dateTime(vm.since) })}</div>}
      <div>
        {words.t(vm.isProtected ? "vm.protected" : "vm.unprotected")}
        {vm.isProtected || vm.protection === null ? null : `: ${formats.text(vm.protection)}`}
      </div>
      {vm.hasWeakProof ? <div>{words.t("vm.weakProof")}</div> : null}
    </div>
  );
}
