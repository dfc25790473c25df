import { Form, Input } from "antd";
import { useWords } from "../common/Words";

export interface Login {
  url: string;
  user: string;
  password: string;
  thumbprint: string;
}

export const loginFields = ["url", "user", "password", "thumbprint"];

/** The login among a form's values. People type a server's name without a scheme. */
export function loginOf({ url = "", user = "", password = "", thumbprint = "" }: Partial<Login>): Login {
  return { url: url.includes("://") ? url : `https://${url}`, user, password, thumbprint };
}

/** The fields of a form that make a `Login`. */
export function LoginFields({ isNeeded = true, passwordHint }: { isNeeded?: boolean; passwordHint?: string }) {
  const { t } = useWords();
  const rules = [{ required: isNeeded }];
  return (
    <>
      <div className="form-row">
        <Form.Item name="url" label={t("imports.server")} rules={rules}>
          <Input placeholder="vc.example.com" />
        </Form.Item>
        <Form.Item name="user" label={t("imports.user")} rules={rules}>
          <Input autoComplete="off" />
        </Form.Item>
        <Form.Item
          name="password"
          label={t("imports.password")}
          rules={rules}
          extra={passwordHint ?? t("imports.passwordHint")}
        >
          <Input.Password autoComplete="new-password" />
        </Form.Item>
      </div>
      <Form.Item name="thumbprint" label={t("imports.thumbprint")}>
        <Input />
      </Form.Item>
    </>
  );
}
