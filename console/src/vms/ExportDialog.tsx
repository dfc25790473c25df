import { Modal } from "antd";
import { apiBase } from "../api/client";
import { useWords } from "../common/Words";
import type { Vm } from "../model/types";

/** The browser itself fetches the OVA, because it can be far larger than a page's memory. */
export function ExportDialog({ things, onClose }: { things: readonly Vm[]; onClose: () => void }) {
  const { t } = useWords();
  const vm = things[0] as Vm;
  return (
    <Modal
      open
      width={480}
      title={t("vmAction.exportAsk", { name: vm.displayName })}
      okText={t("volumeAction.download")}
      okButtonProps={{ href: `${apiBase}/vms/${vm.id}/ova/content`, download: true }}
      onOk={onClose}
      onCancel={onClose}
    >
      {t("vmAction.exportMeans")}
    </Modal>
  );
}
