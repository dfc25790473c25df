import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { Button, Input, Popconfirm } from "antd";
import { type FormEvent, useRef, useState } from "react";
import { client, type Schemas, succeed, unwrap } from "../api/client";
import { requireUnchanged } from "../api/edits";
import { LoadFailure } from "../common/LoadFailure";
import { useWords } from "../common/Words";
import { GroupRoles } from "./GroupRoles";
import "./access.css";

type OpenId = Schemas["OpenId"];

const load = async () => unwrap("openid", await client.GET("/openid"));

/** The OpenID provider, whose people may sign in. */
export function OpenIdForm() {
  const { t } = useWords();
  const known = useQuery({
    queryKey: ["openid"],
    queryFn: load,
    // A new answer empties the form, and people copy its values from other windows.
    refetchOnWindowFocus: false,
    gcTime: 0,
  });
  if (known.error) return <LoadFailure error={known.error} onRetry={() => void known.refetch()} />;
  return (
    <section className="directory">
      <h2>{t("access.openid.title")}</h2>
      <p className="muted">{t("access.openid.hint", { address: `${location.origin}/sign-in` })}</p>
      {known.data ? <Form key={known.dataUpdatedAt} known={known.data} /> : null}
    </section>
  );
}

function Form({ known }: { known: OpenId }) {
  const { t } = useWords();
  const queries = useQueryClient();
  const [wanted, setWanted] = useState(known);
  const stored = useRef(known);
  const [secret, setSecret] = useState("");
  const save = useMutation({
    mutationFn: async () => {
      requireUnchanged(stored.current, await load());
      unwrap("openid", await client.PUT("/openid", { body: secret ? { ...wanted, clientSecret: secret } : wanted }));
      stored.current = await load();
    },
    onSuccess: () => setSecret(""),
  });
  const remove = useMutation({
    mutationFn: async () => succeed("openid", await client.DELETE("/openid")),
    onSettled: () => queries.invalidateQueries({ queryKey: ["openid"] }),
  });
  const error = remove.error ?? save.error;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    save.mutate();
  };
  const text = (field: "issuer" | "clientId", example: string) => (
    <label htmlFor={`openid-${field}`}>
      {t(`access.openid.${field}`)}
      <Input
        id={`openid-${field}`}
        placeholder={example}
        value={wanted[field]}
        onChange={(typed) => setWanted({ ...wanted, [field]: typed.target.value })}
      />
    </label>
  );
  return (
    <form className="directory-form" onSubmit={submit} aria-label={t("access.openid.title")}>
      {text("issuer", "https://login.example.com/realms/staff")}
      {text("clientId", "holdfast")}
      <label htmlFor="openid-secret">
        {t("access.openid.clientSecret")}
        <Input.Password
          id="openid-secret"
          autoComplete="new-password"
          placeholder={known.issuer ? t("access.directory.kept") : ""}
          value={secret}
          onChange={(typed) => setSecret(typed.target.value)}
        />
      </label>
      <GroupRoles
        id="openid"
        example="vm-team"
        value={wanted.roles}
        onChange={(held) => setWanted({ ...wanted, roles: held })}
      />
      {error ? (
        <p className="tone-fault sign-in-error" role="alert">
          {error.message}
        </p>
      ) : null}
      {save.isSuccess ? <p role="status">{t("access.openid.saved")}</p> : null}
      <span className="row-actions">
        <Button
          type="primary"
          htmlType="submit"
          loading={save.isPending}
          disabled={!wanted.issuer || !wanted.clientId || !wanted.roles.length}
        >
          {t("access.directory.save")}
        </Button>
        {known.issuer || save.isSuccess ? (
          <Popconfirm title={t("access.openid.removeAsk")} onConfirm={() => remove.mutate()}>
            <Button danger>{t("access.openid.remove")}</Button>
          </Popconfirm>
        ) : null}
      </span>
    </form>
  );
}
