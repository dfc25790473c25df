import { Checkbox, Modal } from "antd";
import { useState } from "react";
import { useMay } from "../access/identity";
import { apiBase } from "../api/client";
import { useWords } from "../common/Words";
import type { Vm } from "../model/types";

/** The browser itself fetches the OVA, because it can be far larger than a page's memory. */
export function ExportDialog({ things, onClose }: { things: readonly Vm[]; onClose: () => void }) {
  const { t } = useWords();
  const vm = things[0] as Vm;
  const [decrypts, setDecrypts] = useState(false);
  const [withTpm, setWithTpm] = useState(false);
  const isAdministrator = useMay("administrator", { cluster: vm.clusterId });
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
      <Checkbox
        style={{ marginTop: 12 }}
        checked={withTpm}
        disabled={!isAdministrator}
        onChange={({ target }) => setWithTpm(target.checked)}
      >
        {t("vmAction.exportTpm")}
      </Checkbox>
      {vm.encryption ? (
        <Checkbox style={{ marginTop: 12 }} checked={decrypts} onChange={({ target }) => setDecrypts(target.checked)}>
          {t("encryption.decrypt")}
        </Checkbox>
      ) : null}
    </Modal>
  );
}
