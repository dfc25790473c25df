import { useQuery } from "@tanstack/react-query";
import { useMay } from "../access/identity";
import { client, type Schemas, unwrap } from "../api/client";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";

/** What the guest sees of a disk, and what that takes of its datastore. The disks of a VM share one request. */
export function DiskSize({ vm, disk }: { vm: string; disk: Schemas["Disk"] }) {
  const { t } = useWords();
  const formats = useFormats();
  const { data } = useQuery({
    queryKey: ["volumes", "usage", vm],
    enabled: useMay("viewer", "some-folder"),
    retry: false,
    refetchInterval: 15_000,
    queryFn: async () => unwrap("volumes", await client.GET("/volumes", { params: { query: { vm, usage: true } } })),
  });
  const used = data?.items.find((it) => it.file === disk.volume && it.datastore.id === disk.datastore.id)?.usedBytes;
  return (
    <>
      {formats.bytes(disk.sizeBytes)}
      {used === undefined ? null : <span className="cell-note">{t("list.usedOf", { size: formats.bytes(used) })}</span>}
    </>
  );
}
