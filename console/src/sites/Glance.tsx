import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Alert } from "antd";
import { useMay } from "../access/identity";
import { client, unwrap } from "../api/client";
import { StatusGlyph } from "../common/StatusGlyph";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Vm } from "../model/types";

/** For other pages. An old answer is not shown, because it could be green. */
function useReplicated(isWanted: boolean) {
  const maySee = useMay("viewer");
  const { data, error } = useQuery({
    queryKey: ["recovery-glance"],
    queryFn: async () =>
      unwrap("recovery plans", await client.GET("/recovery-plans")).items.flatMap(
        ({ replication, name, site, rpoSeconds }) => (replication ? { ...replication, name, site, rpoSeconds } : []),
      ),
    enabled: maySee && isWanted,
    refetchInterval: ({ state }) => (state.data?.length === 0 ? false : 10_000),
  });
  return error ? [] : (data ?? []);
}

/** Which plan replicates a VM, and whether it meets the RPO. */
export function VmRecovery({ vm }: { vm: Pick<Vm, "id" | "recoveryPlan"> }) {
  const { t } = useWords();
  const formats = useFormats();
  const plan = useReplicated(!!vm.recoveryPlan).find(({ name }) => name === vm.recoveryPlan);
  const its = plan?.vms.find(({ id }) => id === vm.id);
  if (!plan || !its) return vm.recoveryPlan || t("glance.none");
  const isMet = its.ageMillis !== null && its.ageMillis <= 1000 * (plan.rpoSeconds ?? 0);
  return (
    <div className="vm-said">
      <StatusGlyph light={isMet ? (its.problem ? "degraded" : "ok") : "fault"} />
      <span>
        <Link to="/disaster-recovery">{t(isMet ? "glance.met" : "glance.missed", { plan: plan.name })}</Link>
        {its.problem ? <span className="cell-note">{formats.text(its.problem.text)}</span> : null}
      </span>
    </div>
  );
}

/** On the first page: plans that have failed over to this site, or miss their RPO. */
export function SiteNotice() {
  const { t } = useWords();
  const plans = useReplicated(true);
  const kinds = {
    "glance.failedOver": plans.filter(({ homeProof }) => homeProof === "person" || homeProof === "witness"),
    "glance.missed": plans.filter(({ rpoMet }) => !rpoMet),
  };
  return Object.entries(kinds).map(([key, some]) =>
    some.length ? (
      <Alert
        key={key}
        type={key === "glance.missed" ? "warning" : "info"}
        showIcon
        title={t(key, { plan: some.map(({ name }) => name).join(", ") })}
        action={<Link to="/disaster-recovery">{t("page.recovery")}</Link>}
      />
    ) : null,
  );
}
