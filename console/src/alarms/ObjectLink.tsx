import { Link } from "@tanstack/react-router";
import type { Schemas } from "../api/client";
import { ClusterLink, DatastoreLink, HostLink, VmLink } from "../common/links";
import { useWords } from "../common/Words";

/** What an alarm, a silence or a threshold is about. Without an object, it is the management itself. */
export function ObjectLink({ object }: { object: Schemas["AlarmObject"] | undefined }) {
  const words = useWords();
  switch (object?.kind) {
    case "vm":
      return <VmLink vm={object} />;
    case "host":
      return <HostLink host={object} />;
    case "datastore":
      return <DatastoreLink datastore={object} />;
    case "cluster":
      return <ClusterLink cluster={object} />;
    default:
      return <Link to="/management">{object?.name ?? words.t("alarms.manager")}</Link>;
  }
}
