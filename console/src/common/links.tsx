import { Link } from "@tanstack/react-router";
import type { ReactNode } from "react";
import { vmInAddress } from "./addresses";
import { Twin } from "./Twin";

interface Named {
  id?: string;
  name: string;
  displayName?: string;
}

interface Extra {
  tab?: string;
  /** In place of the name. */
  children?: ReactNode;
}

export function VmLink({ vm, tab, children }: { vm: Named } & Extra) {
  return (
    <Link to="/vms/$vmName" params={{ vmName: vmInAddress(vm) }} search={{ tab }}>
      {children ?? (vm.displayName || vm.name)}
      <Twin vm={vm} />
    </Link>
  );
}

export function HostLink({ host, tab, children }: { host: Named } & Extra) {
  return (
    <Link to="/hosts/$hostName" params={{ hostName: host.name }} search={{ tab }}>
      {children ?? host.name}
    </Link>
  );
}

export function DatastoreLink({ datastore, tab, children }: { datastore: Named } & Extra) {
  return (
    <Link to="/datastores/$datastoreName" params={{ datastoreName: datastore.name }} search={{ tab }}>
      {children ?? datastore.name}
    </Link>
  );
}

export function ClusterLink({ cluster, tab, children }: { cluster: Named } & Extra) {
  return (
    <Link to="/clusters/$clusterName" params={{ clusterName: cluster.name }} search={{ tab }}>
      {children ?? cluster.name}
    </Link>
  );
}

/** Two clusters may have networks of one name. `cluster` is a name. */
export function NetworkLink({ name, cluster, tab, children }: { name: string; cluster?: string } & Extra) {
  return (
    <Link to="/networks/$networkName" params={{ networkName: name }} search={{ tab, cluster }}>
      {children ?? name}
    </Link>
  );
}

export function FolderLink({ folder, tab, children }: { folder: { id: string; name: string } } & Extra) {
  return (
    <Link to="/folders/$folderId" params={{ folderId: folder.id }} search={{ tab }}>
      {children ?? folder.name}
    </Link>
  );
}
