import { Checkbox, Form } from "antd";
import { client, unwrap } from "../api/client";
import { FormDialog } from "../common/FormDialog";
import { useWords } from "../common/Words";
import { type Login, LoginFields, loginOf } from "./LoginFields";

type Typed = Partial<Login> & { unchanged?: boolean };

const hasLogin = (typed: Typed) => !!(typed.url || typed.user || typed.password || typed.thumbprint);

/** For an import from vSphere that is held up by its login, or by a start of its original. */
export function ResumeDialog({ name, onClose }: { name: string; onClose: () => void }) {
  const { t } = useWords();
  const [form] = Form.useForm<Typed>();
  const isLoginBegun = Form.useWatch(hasLogin, form);
  const save = async (typed: Typed) => {
    const body = { ...(hasLogin(typed) ? loginOf(typed) : {}), unchanged: !!typed.unchanged };
    const params = { path: { import: name } };
    unwrap("resume", await client.POST("/imports/{import}/actions/resume", { params, body }));
    return t("actions.begun", { label: t("imports.resume"), name });
  };
  return (
    <FormDialog
      title={t("imports.resumeTitle", { name })}
      okText={t("imports.resume")}
      width={680}
      form={form}
      save={save}
      onClose={onClose}
    >
      <p>{t("imports.resumeHint")}</p>
      <LoginFields isNeeded={!!isLoginBegun} />
      <Form.Item name="unchanged" valuePropName="checked" extra={t("imports.unchangedHint")}>
        <Checkbox>{t("imports.unchanged")}</Checkbox>
      </Form.Item>
    </FormDialog>
  );
}
