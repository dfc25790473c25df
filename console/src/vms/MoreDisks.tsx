import { DeleteOutlined, PlusOutlined } from "@ant-design/icons";
import { Button, Form, Space } from "antd";
import { InputNumber } from "../common/InputNumber";
import { useWords } from "../common/Words";
import { sizeRules } from "./sizes";

/** The list `moreDisks` of a new VM. */
export function MoreDisks() {
  const { t } = useWords();
  return (
    <Form.List name="moreDisks">
      {(rows, { add, remove }) => (
        <Space wrap style={{ marginBottom: 16 }}>
          {rows.map(({ key, name }) => (
            <Space key={key} size={0}>
              <Form.Item name={[name, "gib"]} label={t("vmHardware.moreDisk", { number: name + 2 })} rules={sizeRules}>
                <InputNumber />
              </Form.Item>
              <Button
                type="text"
                icon={<DeleteOutlined />}
                aria-label={t("vmHardware.remove")}
                onClick={() => remove(name)}
              />
            </Space>
          ))}
          <Button size="small" icon={<PlusOutlined aria-hidden="true" />} onClick={() => add({ gib: 20 })}>
            {t("vmHardware.addDisk")}
          </Button>
        </Space>
      )}
    </Form.List>
  );
}
