import { useMutation } from "@tanstack/react-query";
import { Button, Input } from "antd";
import { type FormEvent, useState } from "react";
import { usePageTitle } from "../app/usePageTitle";
import { useWords } from "../common/Words";
import { choosePassword, useIdentity } from "./identity";
import { PasskeyForm } from "./PasskeyForm";
import { SecondFactorForm } from "./SecondFactorForm";
import "./access.css";

/** One's own password. */
export function PasswordPage() {
  const { t } = useWords();
  const identity = useIdentity();
  const [present, setPresent] = useState("");
  const [password, setPassword] = useState("");
  const [again, setAgain] = useState("");
  const change = useMutation({
    mutationFn: () => choosePassword(identity?.hasPassword ? { present, password } : { password }),
    onSuccess: () => {
      setPresent("");
      setPassword("");
      setAgain("");
    },
  });
  const title = t(identity?.hasPassword ? "access.changePassword" : "access.choosePassword");
  usePageTitle(title);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    change.mutate();
  };
  return (
    <>
      <form className="page password-form" onSubmit={submit}>
        <h1>{title}</h1>
        {identity?.hasPassword ? null : <p>{t("access.passwordNeeded")}</p>}
        {identity?.hasPassword ? (
          <label htmlFor="password-1">
            {t("access.presentPassword")}
            <Input.Password
              id="password-1"
              autoComplete="current-password"
              value={present}
              onChange={(typed) => setPresent(typed.target.value)}
            />
          </label>
        ) : null}
        <label htmlFor="password-2">
          {t("access.newPassword")}
          <Input.Password
            id="password-2"
            autoComplete="new-password"
            value={password}
            onChange={(typed) => setPassword(typed.target.value)}
          />
        </label>
        <label htmlFor="password-3">
          {t("access.again")}
          <Input.Password
            id="password-3"
            autoComplete="new-password"
            value={again}
            status={again && again !== password ? "error" : ""}
            onChange={(typed) => setAgain(typed.target.value)}
          />
        </label>
        {change.error ? (
          <p className="tone-fault sign-in-error" role="alert">
            {change.error.message}
          </p>
        ) : null}
        {change.isSuccess ? <p role="status">{t("access.passwordChanged")}</p> : null}
        <Button type="primary" htmlType="submit" loading={change.isPending} disabled={!password || password !== again}>
          {title}
        </Button>
      </form>
      <SecondFactorForm />
      {identity?.hasPassword ? <PasskeyForm account={identity.name} needsCode={identity.secondFactor} /> : null}
    </>
  );
}
