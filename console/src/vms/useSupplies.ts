import { useQuery } from "@tanstack/react-query";
import { useMay } from "../access/identity";
import { client, type Schemas, unwrap } from "../api/client";
import { useLive } from "../api/store";
import { useDirectories } from "../storage/volumes";

interface Supplies {
  /** Undefined while they are not known. */
  stores: (Schemas["Reference"] & { cluster: Schemas["Reference"] })[] | undefined;
  networksOf: (cluster: string | undefined) => readonly string[];
  isArm: (cluster: string | undefined) => boolean;
}

/** Where disks can be made, and what cards can join. Whoever has a role on a folder alone learns it from the folder. */
export function useSupplies(folder: string | null | undefined, cluster?: string): Supplies {
  const { clusters, isKnown } = useLive();
  const directories = useDirectories().data;
  const seesClusters = useMay("viewer", "some-cluster");
  const isOfFolder = !!folder && (!seesClusters || (!!cluster && !clusters.some(({ id }) => id === cluster)));
  const { data } = useQuery({
    queryKey: ["folder-supplies", folder],
    enabled: !!folder,
    queryFn: async () =>
      unwrap("folder", await client.GET("/folders/{folder}", { params: { path: { folder: folder ?? "" } } })),
  });
  if (isOfFolder) {
    return {
      stores: data?.datastores?.map((store) => ({ ...store, cluster: data.cluster })),
      networksOf: () => data?.networks ?? [],
      isArm: () => data?.architecture === "aarch64",
    };
  }
  const isOffered = ({ id, cluster: its }: { id: string; cluster: Schemas["Reference"] }) =>
    (!cluster || its.id === cluster) && (data?.datastores?.some((allowed) => allowed.id === id) ?? true);
  return {
    stores: isKnown ? directories?.filter(isOffered) : undefined,
    networksOf: (wanted) => data?.networks ?? clusters.find(({ id }) => id === wanted)?.networks ?? [],
    isArm: (wanted) => clusters.find(({ id }) => id === wanted)?.architecture === "aarch64",
  };
}
