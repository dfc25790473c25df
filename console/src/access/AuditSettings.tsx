import { useMutation, useQuery } from "@tanstack/react-query";
import { Alert, Button, Form, Input, Modal } from "antd";
import { useRef, useState } from "react";
import { alertType, client, type Schemas, unwrap } from "../api/client";
import { changedOf } from "../api/edits";
import { InputNumber } from "../common/InputNumber";
import { useWords } from "../common/Words";

type Wanted = Pick<Schemas["AuditSettings"], "retentionDays" | "syslog" | "authority">;

/** Opens how long the audit is kept, and which syslog server gets a copy. */
export function AuditSettingsButton() {
  const { t } = useWords();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button onClick={() => setOpen(true)} data-testid="audit-settings">
        {t("audit.settings")}
      </Button>
      <Modal open={isOpen} title={t("audit.settings")} footer={null} destroyOnHidden onCancel={() => setOpen(false)}>
        <Settings />
      </Modal>
    </>
  );
}

function Settings() {
  const { t } = useWords();
  const known = useQuery({
    queryKey: ["audit-settings"],
    queryFn: async () => unwrap("settings", await client.GET("/audit/settings")),
    refetchInterval: 2000,
    gcTime: 0,
  });
  const opened = useRef<Wanted>(undefined);
  opened.current ??= known.data;
  const save = useMutation({
    mutationFn: async (typed: Wanted) => {
      const body = changedOf(opened.current, typed);
      unwrap("settings", await client.PATCH("/audit/settings", { body }));
      opened.current = typed;
    },
    onSuccess: () => known.refetch(),
  });
  const problem = (save.error ?? known.error)?.message ?? known.data?.problem;
  return (
    <>
      {problem ? <Alert type={alertType(save.error)} showIcon title={problem} /> : null}
      {known.data ? (
        <Form<Wanted> layout="vertical" initialValues={known.data} onFinish={(wanted) => save.mutate(wanted)}>
          <Form.Item name="retentionDays" label={t("audit.retention")}>
            <InputNumber min={184} max={3660} precision={0} />
          </Form.Item>
          <Form.Item
            name="syslog"
            label={t("audit.syslog")}
            extra={known.data.syslog ? t("audit.waiting", { entries: known.data.waiting }) : null}
          >
            <Input placeholder="tls://logs.example.com:6514" />
          </Form.Item>
          <Form.Item name="authority" label={t("audit.authority")}>
            <Input.TextArea spellCheck={false} />
          </Form.Item>
          <Button type="primary" htmlType="submit" loading={save.isPending}>
            {t("vmCard.save")}
          </Button>
          {save.isSuccess ? (
            <p role="status" className="made">
              {t("audit.saved")}
            </p>
          ) : null}
        </Form>
      ) : null}
    </>
  );
}
