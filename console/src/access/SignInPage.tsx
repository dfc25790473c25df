import { Button, Input } from "antd";
import { type FormEvent, useEffect, useState } from "react";
import { useTranslation } from "react-i18next";
import { ApiError } from "../api/client";
import { Mark } from "../app/Brand";
import { choose, usePreferences } from "../app/preferences";
import { usePageTitle } from "../app/usePageTitle";
import { askIdentity, goToOpenId, isOpenIdOffered, type Proof, signIn, useHasLapsed, useIdentity } from "./identity";
import { canUsePasskeys, signInByPasskey } from "./passkeys";
import "./access.css";

/** What lets in once: behind `/sign-in#` a link, behind `/sign-in?` the OpenID provider's code. It leaves the address. */
function takeProof(): Proof | undefined {
  if (location.pathname !== "/sign-in") return undefined;
  const link = location.hash.slice(1);
  const query = new URLSearchParams(location.search);
  const [code, state] = [query.get("code"), query.get("state")];
  history.replaceState(null, "", state ? "/" : `/${location.search}`);
  if (code && state) return { code, state };
  return link ? { link } : undefined;
}

/** In the place of every page while nobody is signed in; the address stays, so the person lands where they wanted. */
export function SignInPage() {
  const { t } = useTranslation();
  const { locale } = usePreferences();
  const hasLapsed = useHasLapsed();
  const waiting = useIdentity();
  const [name, setName] = useState(waiting?.name ?? "");
  const [password, setPassword] = useState("");
  const [error, setError] = useState("");
  const [code, setCode] = useState("");
  const [isWithCode, setWithCode] = useState(false);
  const [hasOpenId, setOpenId] = useState(false);
  const [isBusy, setBusy] = useState(false);
  usePageTitle(t("access.signIn"));

  const enter = (body: Proof) => attempt(() => signIn(body), "link" in body);

  async function attempt(work: () => Promise<void>, isLink = false) {
    setBusy(true);
    setError("");
    try {
      await work();
    } catch (failure) {
      setError(failure instanceof Error ? failure.message : String(failure));
      if (failure instanceof DOMException && failure.name === "NotAllowedError") setError(t("access.passkey.failed"));
      setCode("");
      const isCodeNeeded = failure instanceof ApiError && failure.problem?.code === "code-needed";
      if (isCodeNeeded) setWithCode(true);
      else setPassword("");
      // Opened a second time, by somebody who is in.
      if (isLink) await askIdentity();
    } finally {
      setBusy(false);
    }
  }

  // biome-ignore lint/correctness/useExhaustiveDependencies: the link is taken once, when the page opens
  useEffect(() => {
    const proof = takeProof();
    if (proof) void enter(proof);
    isOpenIdOffered().then(setOpenId, () => undefined);
  }, []);

  const submit = (event: FormEvent) => {
    event.preventDefault();
    void enter(isWithCode ? { name, password, code } : { name, password });
  };
  return (
    <main className="sign-in">
      <form className="sign-in-card" onSubmit={submit} aria-label={t("access.signIn")}>
        <div className="sign-in-head">
          <Mark />
          <h1>{t("product")}</h1>
          <Button
            type="text"
            size="small"
            aria-label={t("header.language")}
            onClick={() => choose({ locale: locale === "en" ? "zh" : "en" })}
          >
            {t("header.languageShort")}
          </Button>
        </div>
        {hasLapsed ? (
          <p role="status" data-testid="session-ended">
            {t("access.idle.ended")} {waiting ? t("access.idle.formWaits") : null}
          </p>
        ) : null}
        <label htmlFor="sign-in-1">
          {t("access.userName")}
          <Input
            id="sign-in-1"
            name="username"
            autoComplete="username"
            autoFocus
            value={name}
            onChange={(change) => setName(change.target.value)}
          />
        </label>
        <label htmlFor="sign-in-2">
          {t("access.password")}
          <Input.Password
            id="sign-in-2"
            name="password"
            autoComplete="current-password"
            value={password}
            onChange={(change) => setPassword(change.target.value)}
          />
        </label>
        {isWithCode ? (
          <label htmlFor="sign-in-3">
            {t("access.code")}
            <Input
              id="sign-in-3"
              name="code"
              autoComplete="one-time-code"
              autoFocus
              value={code}
              onChange={(change) => setCode(change.target.value)}
            />
          </label>
        ) : null}
        {error ? (
          <p className="tone-fault sign-in-error" role="alert">
            {error}
          </p>
        ) : null}
        <Button type="primary" htmlType="submit" loading={isBusy} disabled={!name || !password} data-testid="sign-in">
          {t("access.signIn")}
        </Button>
        {canUsePasskeys() ? (
          <Button disabled={isBusy} onClick={() => void attempt(signInByPasskey)} data-testid="by-passkey">
            {t("access.passkey.signIn")}
          </Button>
        ) : null}
        {hasOpenId ? (
          <Button disabled={isBusy} onClick={() => void attempt(goToOpenId)} data-testid="openid">
            {t("access.toOpenId")}
          </Button>
        ) : null}
        <p className="muted">{t("access.help")}</p>
      </form>
    </main>
  );
}
