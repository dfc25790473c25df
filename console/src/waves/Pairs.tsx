import { CloseOutlined } from "@ant-design/icons";
import { Button, Form, Input, Select } from "antd";
import { required } from "../common/FormDialog";
import { useWords } from "../common/Words";

/** The part of a wave's form that says which network or datastore here stands for one of vSphere. */
export function Pairs({ of, choices }: { of: "networks" | "datastores"; choices: readonly string[] }) {
  const { t } = useWords();
  const text = (key: string) => t(`waves.${of}.${key}`);
  return (
    <Form.List name={of}>
      {(fields, { add, remove }) => (
        <fieldset className="wave-member">
          <legend>{text("title")}</legend>
          {fields.map(({ key, name }) => (
            <div key={key} className="wave-pair">
              <Form.Item name={[name, "there"]} rules={required}>
                <Input aria-label={text("there")} placeholder={text("there")} />
              </Form.Item>
              <span aria-hidden="true">→</span>
              <Form.Item name={[name, "here"]} rules={required}>
                <Select
                  aria-label={text("here")}
                  placeholder={text("here")}
                  options={choices.map((value) => ({ value }))}
                />
              </Form.Item>
              <Button type="text" icon={<CloseOutlined />} aria-label={t("waves.unmap")} onClick={() => remove(name)} />
            </div>
          ))}
          <div className="toolbar">
            <Button size="small" onClick={() => add({})}>
              {text("add")}
            </Button>
            <span className="muted">{text("others")}</span>
          </div>
        </fieldset>
      )}
    </Form.List>
  );
}
