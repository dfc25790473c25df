import { useMutation } from "@tanstack/react-query";
import { Alert, Button, Checkbox, Col, Form, type FormRule, Input, Modal, Row, Select } from "antd";
import { useState } from "react";
import { Allowed } from "../access/Allowed";
import { useOutcome } from "../actions";
import { alertType, succeed, unwrap } from "../api/client";
import { namesakeIn, pick, requireUnchanged } from "../api/edits";
import { InputNumber } from "../common/InputNumber";
import { SubmitOnEnter } from "../common/SubmitOnEnter";
import { useWords } from "../common/Words";
import { useText, type Word } from "./Listing";

/** A list as its kind means: choose one of these. */
export type Field = {
  name: Word;
  kind?: "number" | "password" | "flag" | string[];
  required?: boolean;
  rule?: FormRule /** The field whose change has this one checked again. */;
  follows?: Word;
};

type Props<T> = {
  word: Word;
  subject?: string;
  hint?: Word;
  needs: "operator" | "administrator";
  fields?: Field[];
  initial?: Partial<T>;
  /** What the request replaces as a whole, and how to read whether somebody has changed it meanwhile. */
  replaces?: {
    item: { name: string };
    list: () => Promise<{ data?: { items: { name: string }[] }; error?: unknown; response: Response }>;
  };
  send: (values: T) => Promise<{ response: Response; error?: unknown }>;
  onDone?: () => void;
};

/** A button that opens a dialog, which sends one request and shows its refusal. */
export function Action<T extends object>(props: Props<T>) {
  const text = useText();
  const [open, setOpen] = useState(false);
  return (
    <Allowed to={props.needs}>
      <Button size={props.subject === undefined ? "middle" : "small"} onClick={() => setOpen(true)}>
        {text(props.word)}
      </Button>
      {open ? <Dialog {...props} onClose={() => setOpen(false)} /> : null}
    </Allowed>
  );
}

function Dialog<T extends object>({
  word,
  subject,
  hint,
  fields = [],
  initial = {},
  replaces,
  send,
  onDone,
  onClose,
}: Props<T> & { onClose: () => void }) {
  const text = useText();
  const outcome = useOutcome();
  const words = useWords();
  const title = [text(word), subject].filter(Boolean).join(" · ");
  const [form] = Form.useForm<T>();
  const [opened] = useState(replaces?.item);
  const work = useMutation({
    mutationFn: async (values: T) => {
      if (opened && replaces) {
        // The field "bandwidth" is stored as bytesPerSecond.
        const names = ["bytesPerSecond", ...fields.map(({ name }) => name)];
        requireUnchanged(opened, namesakeIn(unwrap(word, await replaces.list()).items, opened), (of) =>
          pick(of, names),
        );
      }
      const given = Object.fromEntries(Object.entries(values).filter(([, value]) => (value ?? "") !== ""));
      succeed(word, await send(given as T));
    },
    onSuccess: () => {
      outcome.done(words.t("backups.accepted", { what: title }));
      onClose();
      onDone?.();
    },
  });
  return (
    <Modal
      open
      width={640}
      title={title}
      okText={text(word)}
      okButtonProps={{ danger: word === "delete" || word === "recover" }}
      confirmLoading={work.isPending}
      onOk={form.submit}
      onCancel={onClose}
    >
      {hint ? <p>{text(hint)}</p> : null}
      <Form
        form={form}
        layout="vertical"
        initialValues={initial}
        onFinish={(values) => work.isPending || work.mutate(values)}
      >
        <Row gutter={16}>
          {fields.map(({ name, kind, required = false, rule, follows }) => (
            <Col key={name} span={12}>
              <Form.Item
                name={name}
                label={text(name)}
                rules={[...(required ? [{ required }] : []), ...(rule ? [rule] : [])]}
                dependencies={follows ? [follows] : []}
                valuePropName={kind === "flag" ? "checked" : "value"}
              >
                {input(kind)}
              </Form.Item>
            </Col>
          ))}
        </Row>
        <SubmitOnEnter />
      </Form>
      {work.error ? <Alert type={alertType(work.error)} showIcon title={work.error.message} /> : null}
    </Modal>
  );
}

function input(kind: Field["kind"]) {
  switch (kind) {
    case undefined:
      return <Input />;
    case "number":
      return <InputNumber min={0} precision={0} />;
    case "password":
      return <Input.Password autoComplete="new-password" />;
    case "flag":
      return <Checkbox />;
    default:
      return <Select allowClear showSearch options={kind.map((value) => ({ value }))} />;
  }
}
