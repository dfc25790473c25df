import { useQuery } from "@tanstack/react-query";
import { Button, Form, Input, Table } from "antd";
import { useState } from "react";
import { client, isBegun, type Schemas, succeed, unwrap } from "../api/client";
import { emptyText } from "../common/emptyText";
import { FormDialog, required } from "../common/FormDialog";
import { LoadFailure } from "../common/LoadFailure";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { WriteButton } from "./WriteButton";
import "./alarms.css";

type Approval = Schemas["Approval"];

const refreshMillis = 3000;

/** The requests that wait for a second person. */
export function useApprovals() {
  return useQuery({
    queryKey: ["approvals"],
    queryFn: async () => unwrap("approvals", await client.GET("/approvals")).items,
    refetchInterval: refreshMillis,
  });
}

export function Approvals() {
  const { t } = useWords();
  const formats = useFormats();
  const approvals = useApprovals();
  return (
    <>
      {approvals.error ? <LoadFailure error={approvals.error} onRetry={() => approvals.refetch()} /> : null}
      <Table<Approval>
        rowKey="id"
        size="middle"
        dataSource={approvals.data}
        loading={approvals.isLoading}
        pagination={false}
        locale={{ emptyText: emptyText(approvals, t("alarms.noApprovals")) }}
        columns={[
          {
            key: "what",
            title: t("alarms.request"),
            className: "wrap",
            render: (_, each) => <Request approval={each} />,
          },
          { key: "until", title: t("alarms.until"), render: (_, { until }) => formats.dateTime(Date.parse(until)) },
          {
            key: "actions",
            title: t("alarms.actions"),
            align: "right",
            render: (_, approval) => (
              <div className="alarm-buttons">
                <ApprovalButtons approval={approval} />
              </div>
            ),
          },
        ]}
      />
    </>
  );
}

function Request({ approval }: { approval: Approval }) {
  const formats = useFormats();
  return (
    <div className="approval-request">
      <strong>{formats.text(approval.text)}</strong>
      {approval.settings.length > 0 ? (
        <ul>
          {approval.settings.map((setting) => (
            <li key={setting.en}>{formats.text(setting)}</li>
          ))}
        </ul>
      ) : null}
    </div>
  );
}

export function ApprovalButtons({ approval }: { approval: Approval }) {
  const { t } = useWords();
  // The dialog keeps the request that was read, also if its maker changes it meanwhile.
  const [opened, setOpened] = useState<Approval>();
  const reject = async () =>
    succeed("approval", await client.DELETE("/approvals/{approval}", { params: { path: { approval: approval.id } } }));
  return (
    <>
      {approval.mayApprove ? (
        <Button size="small" type="primary" onClick={() => setOpened(approval)}>
          {t("alarms.approve")}
        </Button>
      ) : null}
      {approval.mayReject ? (
        <WriteButton label={t(approval.mayApprove ? "alarms.reject" : "alarms.withdraw")} write={reject} />
      ) : null}
      {opened ? <ApproveDialog approval={opened} onClose={() => setOpened(undefined)} /> : null}
    </>
  );
}

function ApproveDialog({ approval, onClose }: { approval: Approval; onClose: () => void }) {
  const { t } = useWords();
  async function save(body: { recoveryKey?: string }) {
    const params = { path: { approval: approval.id } };
    const result = succeed("approval", await client.POST("/approvals/{approval}/actions/approve", { params, body }));
    return t(isBegun(result) ? "alarms.approvedBegun" : "alarms.approved");
  }
  return (
    <FormDialog title={t("alarms.approveTitle")} okText={t("alarms.approve")} isDanger save={save} onClose={onClose}>
      <Request approval={approval} />
      <p>{t("alarms.approveHelp", { by: approval.by })}</p>
      {approval.needsRecoveryKey ? (
        <Form.Item
          name="recoveryKey"
          label={t("alarms.recoveryKey")}
          extra={t("alarms.recoveryKeyHelp")}
          rules={required}
        >
          <Input.TextArea autoFocus rows={2} spellCheck={false} autoComplete="off" />
        </Form.Item>
      ) : null}
    </FormDialog>
  );
}
