import { Checkbox, Form } from "antd";
import { useWords } from "../common/Words";

/** The field `encrypted` of a form that makes VMs. */
export function EncryptedField({ isInherited }: { isInherited?: boolean }) {
  const { t } = useWords();
  return isInherited ? (
    <Form.Item key="inherited" extra={t("encryption.inherited")}>
      <Checkbox checked disabled>
        {t("encryption.option")}
      </Checkbox>
    </Form.Item>
  ) : (
    <Form.Item name="encrypted" valuePropName="checked">
      <Checkbox>{t("encryption.option")}</Checkbox>
    </Form.Item>
  );
}
