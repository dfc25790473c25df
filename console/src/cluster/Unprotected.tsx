import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Alert } from "antd";
import { client, unwrap } from "../api/client";
import { useLive } from "../api/store";
import { vmInAddress } from "../common/addresses";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { isExposed } from "../model/cluster";

const mostNamed = 5;
/** The manager judges every VM for this answer. */
const countEveryMillis = 30_000;

/** Says which running VMs HA would not bring back, and why. Of very many VMs it has only the manager's count. */
export function Unprotected({ cluster }: { cluster?: string }) {
  const words = useWords();
  const formats = useFormats();
  const live = useLive();
  const counted = useQuery({
    queryKey: ["unprotected", cluster],
    queryFn: async () => unwrap("readiness", await client.GET("/readiness", { params: { query: { cluster } } })).vms,
    enabled: live.areVmsLeftOut,
    refetchInterval: countEveryMillis,
  }).data;
  const exposed = live.vms.filter((vm) => (!cluster || vm.clusterId === cluster) && isExposed(vm));
  const count = live.areVmsLeftOut && counted ? counted.total - counted.protected : exposed.length;
  if (count <= 0) return null;
  const named = exposed.slice(0, mostNamed);
  return (
    <Alert
      data-testid="unprotected"
      type="warning"
      showIcon
      title={words.t("cluster.unprotected", { count })}
      description={
        <>
          {named.map((vm) => (
            <div key={vm.id}>
              <Link to="/vms/$vmName" params={{ vmName: vmInAddress(vm) }}>
                {vm.displayName}
              </Link>{" "}
              {formats.text(vm.protection)}
            </div>
          ))}
          {count > named.length ? <Link to="/vms">{words.t("cluster.allVms")}</Link> : null}
        </>
      }
    />
  );
}
