import { useBlocker } from "@tanstack/react-router";
import { Modal } from "antd";
import { useWords } from "./Words";

/** Render it while a page has edits that are not saved. It asks before the person leaves them behind. */
export function UnsavedGuard() {
  const { t } = useWords();
  const { status, proceed, reset } = useBlocker({ shouldBlockFn: () => true, withResolver: true });
  return (
    <Modal
      open={status === "blocked"}
      title={t("actions.leave")}
      okText={t("policy.discard")}
      okButtonProps={{ danger: true }}
      cancelText={t("actions.stay")}
      onOk={proceed}
      onCancel={reset}
    >
      {t("actions.leaveMeans")}
    </Modal>
  );
}
