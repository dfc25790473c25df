import { Link } from "@tanstack/react-router";
import { Alert } from "antd";
import { Allowed } from "../access/Allowed";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Vm } from "../model/types";
import { CustomizationNotice } from "./CustomizationNotice";
import { Unverified } from "./Unverified";
import type { VmDetail } from "./useVmDetail";

/** What is under way, and what keeps a VM from running. */
export function Notices({ vm, detail }: { vm: Vm; detail: VmDetail }) {
  const words = useWords();
  const formats = useFormats();
  const { shutdown, move, recovery, desired, heartbeat, fence } = detail;
  const host = move?.target?.name ?? words.t("vmMove.anotherHost");
  const failover = recovery?.failover ? (
    <Link to="/failovers/$failoverId" params={{ failoverId: recovery.failover }}>
      {words.t("failover.details")}
    </Link>
  ) : null;
  const copying =
    move?.memory &&
    words.t("shutdown.copying", {
      host,
      rest: formats.bytes(move.memory.remainingBytes),
      total: formats.bytes(move.memory.totalBytes),
    });
  return (
    <div className="stack vm-notices">
      <Unverified vm={detail} />
      <CustomizationNotice vm={detail} />
      {detail.lentDisks?.map(({ id, borrowerId, borrowedAs }) => (
        <Alert
          key={id}
          type="warning"
          showIcon
          title={words.t("rescue.lent", { disk: id, borrowedAs })}
          action={
            <Link to="/vms/$vmName" params={{ vmName: borrowerId }}>
              {words.t("rescue.toBorrower")}
            </Link>
          }
        />
      ))}
      {fence ? (
        <Alert
          type="warning"
          showIcon
          title={words.t(`services.${fence.held ? "held" : fence.kill ? "doomed" : "willBeHeld"}`, {
            actor: fence.actor,
          })}
        />
      ) : null}
      {vm.reason ? <Alert type="warning" showIcon title={formats.text(vm.reason)} action={failover} /> : null}
      {vm.isReplica ? (
        <Alert
          type="info"
          showIcon
          title={words.t("vm.replicaMeans")}
          action={
            <Allowed to="viewer">
              <Link to="/disaster-recovery">{words.t("page.recovery")}</Link>
            </Allowed>
          }
        />
      ) : null}
      {vm.isSuspended ? <Alert type="info" showIcon title={words.t("suspend.notice")} /> : null}
      {detail.plainOriginals?.length ? (
        <Alert
          type="warning"
          showIcon
          title={words.t("encryption.originals", { names: detail.plainOriginals.join(", ") })}
        />
      ) : null}
      {detail.copyRests ? <Alert type="info" showIcon title={words.t("vmPage.copyRests")} /> : null}
      {detail.withoutHugePages ? <Alert type="warning" showIcon title={words.t("tuning.withoutHugePages")} /> : null}
      {heartbeat === "hung" ? <Alert type="warning" showIcon title={words.t("vmPage.hung")} /> : null}
      {desired === "ignored" || desired === "disabled" ? (
        <Alert type="warning" showIcon title={words.t(`vmHa.${desired}`)} />
      ) : null}
      {shutdown ? (
        <Alert
          type="info"
          showIcon
          title={words.t(shutdown.kill ? "shutdown.kills" : "shutdown.waits", {
            seconds: formats.integer(shutdown.graceMillis / 1000),
          })}
          description={shutdown.restart ? words.t("vmRestart.again") : undefined}
        />
      ) : null}
      {move ? (
        <Alert
          type="info"
          showIcon
          title={copying ?? words.t("vmMove.moving", { host })}
          description={formats.text(move.waiting?.text) || undefined}
        />
      ) : null}
    </div>
  );
}
