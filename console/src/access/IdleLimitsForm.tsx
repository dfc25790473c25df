import { useMutation, useQuery } from "@tanstack/react-query";
import { Alert, Button, Form } from "antd";
import { useRef } from "react";
import { alertType, client, type Schemas, unwrap } from "../api/client";
import { changedOf } from "../api/edits";
import { InputNumber } from "../common/InputNumber";
import { LoadFailure } from "../common/LoadFailure";
import { useWords } from "../common/Words";
import "./access.css";

type Limits = Schemas["IdleLimits"];

/** After how long a session without use ends. */
export function IdleLimitsForm() {
  const { t } = useWords();
  const known = useQuery({
    queryKey: ["idle-limits"],
    queryFn: async () => unwrap("limits", await client.GET("/idle-limits")),
    gcTime: 0,
  });
  const opened = useRef<Limits>(undefined);
  opened.current ??= known.data;
  const save = useMutation({
    mutationFn: async (typed: Limits) => {
      const body = changedOf(opened.current, typed);
      unwrap("limits", await client.PATCH("/idle-limits", { body }));
      opened.current = typed;
    },
  });
  if (known.error) return <LoadFailure error={known.error} onRetry={() => void known.refetch()} />;
  return (
    <section className="directory">
      <h2>{t("access.idle.title")}</h2>
      <p className="muted">{t("access.idle.hint")}</p>
      {known.data ? (
        <Form<Limits>
          layout="inline"
          aria-label={t("access.idle.title")}
          requiredMark={false}
          initialValues={known.data}
          onFinish={(wanted) => save.mutate(wanted)}
          onValuesChange={save.reset}
        >
          {(["consoleMinutes", "loginMinutes"] as const).map((name) => (
            <Form.Item key={name} name={name} label={t(`access.idle.${name}`)} rules={[{ required: true }]}>
              <InputNumber min={0} max={720} precision={0} />
            </Form.Item>
          ))}
          <Button htmlType="submit" loading={save.isPending}>
            {t("vmCard.save")}
          </Button>
        </Form>
      ) : null}
      {save.error ? <Alert type={alertType(save.error)} showIcon title={save.error.message} /> : null}
      {save.isSuccess ? (
        <p role="status" className="made">
          {t("audit.saved")}
        </p>
      ) : null}
    </section>
  );
}
