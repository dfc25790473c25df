import { useQuery } from "@tanstack/react-query";
import { Alert, Checkbox, Modal } from "antd";
import { useState } from "react";
import { useMay } from "../access/identity";
import { apiBase, client, unwrap } from "../api/client";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Vm } from "../model/types";
import { loadVm } from "./useVmDetail";

/** The browser itself fetches the OVA, because it can be far larger than a page's memory. */
export function ExportDialog({ things, onClose }: { things: readonly Vm[]; onClose: () => void }) {
  const { t } = useWords();
  const vm = things[0] as Vm;
  const [decrypts, setDecrypts] = useState(false);
  const [withTpm, setWithTpm] = useState(false);
  const isAdministrator = useMay("administrator", { cluster: vm.clusterId });
  const formats = useFormats();
  const behind = useQuery({
    queryKey: ["ova", vm.id],
    queryFn: async () => unwrap("export", await client.GET("/vms/{vm}/ova", { params: { path: { vm: vm.id } } })).notes,
  }).data;
  const hasTpm = useQuery({ queryKey: ["vm", vm.id], queryFn: () => loadVm(vm.id) }).data?.hardware?.tpm;
  const query = [...(decrypts ? ["decrypt=true"] : []), ...(withTpm ? ["withTpm=true"] : [])].join("&");
  return (
    <Modal
      open
      width={480}
      title={t("vmAction.exportAsk", { name: vm.displayName })}
      okText={t("volumeAction.download")}
      okButtonProps={{
        href: `${apiBase}/vms/${vm.id}/ova/content${query && `?${query}`}`,
        download: true,
        disabled: !!vm.encryption && !decrypts,
      }}
      onOk={onClose}
      onCancel={onClose}
    >
      <p>{t("vmAction.exportMeans")}</p>
      <p style={{ marginTop: 12 }}>{t("vmAction.exportLacks")}</p>
      {behind?.map((note) => (
        <Alert key={note.code} style={{ marginTop: 12 }} type="warning" showIcon message={formats.text(note.text)} />
      ))}
      {hasTpm ? (
        <Checkbox
          style={{ marginTop: 12 }}
          checked={withTpm}
          disabled={!isAdministrator}
          onChange={({ target }) => setWithTpm(target.checked)}
        >
          {t("vmAction.exportTpm")}
        </Checkbox>
      ) : null}
      {vm.encryption ? (
        <Checkbox style={{ marginTop: 12 }} checked={decrypts} onChange={({ target }) => setDecrypts(target.checked)}>
          {t("encryption.decrypt")}
        </Checkbox>
      ) : null}
    </Modal>
  );
}
