import { useMutation } from "@tanstack/react-query";
import { Checkbox, Form, Input, Modal, Radio, Select } from "antd";
import { useOutcome } from "../actions";
import { client, type Schemas, unwrap } from "../api/client";
import { namesakeIn, onlyIfNew, requireUnchanged } from "../api/edits";
import { SubmitOnEnter } from "../common/SubmitOnEnter";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Receiver } from "./NotificationsPage";

/** What the form holds; the manager checks it. */
interface Fields {
  name: string;
  kind: "mail" | "webhook" | "snmp";
  severity: Receiver["severity"];
  language: Receiver["language"];
  server?: string;
  security: Schemas["MailReceiver"]["security"];
  username?: string;
  secret?: string;
  from?: string;
  to?: string[];
  url?: string;
  proxy?: string;
  acknowledged?: boolean;
}

/** Empty secrets are left out: the manager keeps the one that it has. */
export function change(fields: Fields): Schemas["ReceiverChange"] {
  const { severity, language, secret } = fields;
  if (fields.kind === "snmp") {
    const { server = "", username, acknowledged } = fields;
    return { severity, language, snmp: { server, username, acknowledged, password: secret || undefined } };
  }
  if (fields.kind === "webhook") {
    return {
      severity,
      language,
      webhook: { url: fields.url ?? "", proxy: fields.proxy ?? "", ...(secret ? { token: secret } : {}) },
    };
  }
  return {
    severity,
    language,
    mail: {
      server: fields.server ?? "",
      security: fields.security,
      username: fields.username ?? "",
      from: fields.from ?? "",
      to: fields.to ?? [],
      ...(secret ? { password: secret } : {}),
    },
  };
}

export function ReceiverForm({ receiver, onClose }: { receiver: Receiver | null; onClose: () => void }) {
  const words = useWords();
  const formats = useFormats();
  const outcome = useOutcome();
  const [form] = Form.useForm<Fields>();
  const stored = receiver?.snmp ? "snmp" : receiver?.webhook ? "webhook" : "mail";
  const kind = Form.useWatch("kind", form) ?? stored;
  const store = useMutation({
    mutationFn: async (fields: Fields) => {
      if (receiver) {
        const now = namesakeIn(unwrap("receivers", await client.GET("/receivers")).items, receiver);
        requireUnchanged(receiver, now, ({ delivery: _, ...settings }) => settings);
      }
      const params = { path: { receiver: fields.name }, ...onlyIfNew(!receiver) };
      return unwrap("store", await client.PUT("/receivers/{receiver}", { params, body: change(fields) }));
    },
    onSuccess: () => {
      outcome.done(words.t("thing.done"));
      onClose();
    },
  });
  const first: Partial<Fields> = {
    name: receiver?.name,
    kind: stored,
    severity: receiver?.severity ?? "warning",
    language: receiver?.language ?? formats.locale,
    security: "starttls",
    ...receiver?.mail,
    ...receiver?.webhook,
    acknowledged: true,
    ...receiver?.snmp,
  };
  const needed = [{ required: true, message: words.t("notifications.needed") }];
  const option = (value: string) => ({ value, label: words.t(`notifications.${value}` as "notifications.error") });
  return (
    <Modal
      open
      title={words.t(receiver ? "notifications.change" : "notifications.add")}
      okText={words.t("notifications.store")}
      confirmLoading={store.isPending}
      onOk={() => form.submit()}
      onCancel={onClose}
    >
      <Form form={form} layout="vertical" initialValues={first} onFinish={(fields) => store.mutate(fields)}>
        <Form.Item name="name" label={words.t("table.name")} rules={needed}>
          <Input disabled={receiver !== null} maxLength={40} />
        </Form.Item>
        <Form.Item name="kind">
          <Radio.Group options={[option("mail"), option("webhook"), option("snmp")]} disabled={receiver !== null} />
        </Form.Item>
        {kind === "mail" ? (
          <>
            <Form.Item name="to" label={words.t("notifications.to")} rules={needed}>
              <Select mode="tags" tokenSeparators={[",", "，", " "]} open={false} suffixIcon={null} />
            </Form.Item>
            <Form.Item name="from" label={words.t("notifications.from")} rules={needed}>
              <Input type="email" />
            </Form.Item>
            <Form.Item name="server" label={words.t("notifications.server")} rules={needed}>
              <Input placeholder="mail.example.com" />
            </Form.Item>
            <Form.Item name="security" label={words.t("notifications.security")}>
              <Select options={[option("starttls"), option("tls"), option("none")]} />
            </Form.Item>
            <Form.Item name="username" label={words.t("notifications.username")}>
              <Input autoComplete="off" />
            </Form.Item>
          </>
        ) : kind === "snmp" ? (
          <>
            <Form.Item name="server" label={words.t("notifications.snmpServer")} rules={needed}>
              <Input placeholder="nms.example.com:162" />
            </Form.Item>
            <Form.Item name="username" label={words.t("notifications.snmpUser")}>
              <Input autoComplete="off" />
            </Form.Item>
            <Form.Item name="acknowledged" valuePropName="checked">
              <Checkbox>{words.t("notifications.acknowledged")}</Checkbox>
            </Form.Item>
          </>
        ) : (
          <>
            <Form.Item name="url" label={words.t("notifications.url")} rules={needed}>
              <Input placeholder="https://" />
            </Form.Item>
            <Form.Item name="proxy" label={words.t("notifications.proxy")}>
              <Input placeholder="http://proxy.example.com:3128" />
            </Form.Item>
          </>
        )}
        <Form.Item
          name="secret"
          label={words.t(`notifications.${{ mail: "password", webhook: "token", snmp: "community" }[kind]}`)}
          extra={receiver ? words.t("notifications.secretStays") : undefined}
        >
          <Input.Password autoComplete="new-password" />
        </Form.Item>
        <Form.Item name="severity" label={words.t("notifications.severity")}>
          <Radio.Group options={[option("warning"), option("error")]} />
        </Form.Item>
        <Form.Item name="language" label={words.t("notifications.language")}>
          <Radio.Group
            options={[
              { value: "en", label: "English" },
              { value: "zh", label: "中文" },
            ]}
          />
        </Form.Item>
        {store.error ? (
          <p className="tone-fault" role="alert">
            {store.error.message}
          </p>
        ) : null}
        <SubmitOnEnter />
      </Form>
    </Modal>
  );
}
