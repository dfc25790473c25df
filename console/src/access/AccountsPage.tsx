import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { Button, Input, Popconfirm, Select, Table, type TableColumnsType } from "antd";
import { useState } from "react";
import { client, type Schemas, succeed, unwrap } from "../api/client";
import { requireUnchanged } from "../api/edits";
import { usePageTitle } from "../app/usePageTitle";
import { LoadFailure } from "../common/LoadFailure";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { AuthoritySection } from "./AuthoritySection";
import { CertificateForm } from "./CertificateForm";
import { DirectoryForm } from "./DirectoryForm";
import { useGrantName, useGrantOptions } from "./grants";
import { IdleLimitsForm } from "./IdleLimitsForm";
import { useIdentity } from "./identity";
import { OpenIdForm } from "./OpenIdForm";
import "./access.css";

type Account = Schemas["Account"];
type Token = Schemas["Token"];

const byLabel = { optionFilterProp: "label" };

function useRoleNames() {
  const name = useGrantName();
  return (held: readonly string[]) => held.map(name).join(" · ");
}

/** Who may sign in, and what programs show instead. For security officers. */
export function AccountsPage() {
  const { t } = useWords();
  usePageTitle(t("page.accounts"));
  return (
    <div className="page">
      <Accounts />
      <DirectoryForm />
      <OpenIdForm />
      <IdleLimitsForm />
      <Tokens />
      <CertificateForm />
      <AuthoritySection />
    </div>
  );
}

/** A link or a token that the manager shows once, with the name that it is for. */
type Secret = { name: string; value: string };

function ShownOnce({ secret }: { secret: Secret | undefined }) {
  const { t } = useWords();
  return secret ? (
    <p role="status" className="made">
      {t("access.once", { name: secret.name })} <code>{secret.value}</code>
    </p>
  ) : null;
}

/** A name and roles, for something new. No role is chosen at first: a global one would show every cluster. */
function Adder({ label, add }: { label: string; add: (name: string, held: string[]) => Promise<void> }) {
  const { t } = useWords();
  const [name, setName] = useState("");
  const [held, setHeld] = useState<string[]>([]);
  const options = useGrantOptions();
  const made = useMutation({
    mutationFn: () => add(name.trim().toLowerCase(), held),
    onSuccess: () => {
      setName("");
      setHeld([]);
    },
  });
  return (
    <>
      <div className="adder">
        <Input
          aria-label={t("access.name")}
          placeholder={t("access.name")}
          value={name}
          onChange={(typed) => setName(typed.target.value)}
        />
        <Select
          mode="multiple"
          showSearch={byLabel}
          aria-label={t("access.roles")}
          placeholder={t("access.chooseRoles")}
          value={held}
          onChange={setHeld}
          options={options}
        />
        <Button disabled={!name || held.length === 0} loading={made.isPending} onClick={() => made.mutate()}>
          {label}
        </Button>
      </div>
      {made.error ? (
        <p className="tone-fault sign-in-error" role="alert">
          {made.error.message}
        </p>
      ) : null}
    </>
  );
}

/** The roles of an account, to be changed in place. */
function Roles({ held, onSave }: { held: string[]; onSave: (roles: string[]) => void }) {
  const { t } = useWords();
  const options = useGrantOptions();
  const [wanted, setWanted] = useState(held);
  return (
    <span className="row-actions">
      <Select
        mode="multiple"
        showSearch={byLabel}
        size="small"
        style={{ minWidth: 300 }}
        aria-label={t("access.roles")}
        value={wanted}
        onChange={setWanted}
        options={options}
      />
      {String(wanted) === String(held) ? null : (
        <Button size="small" type="primary" disabled={!wanted.length} onClick={() => onSave(wanted)}>
          {t("vmCard.save")}
        </Button>
      )}
    </span>
  );
}

async function linkFor(account: string): Promise<Secret> {
  const path = { account };
  const made = unwrap("link", await client.POST("/accounts/{account}/link", { params: { path } }));
  return { name: account, value: location.origin + made.path };
}

function Accounts() {
  const { t } = useWords();
  const queries = useQueryClient();
  const roleNames = useRoleNames();
  const identity = useIdentity();
  const link = useMutation({ mutationFn: linkFor });
  const known = useQuery({
    queryKey: ["accounts"],
    queryFn: async () => unwrap("accounts", await client.GET("/accounts")).items,
  });
  // The roles of a token follow those of its maker.
  const again = () => Promise.all(["accounts", "tokens"].map((key) => queries.invalidateQueries({ queryKey: [key] })));
  const change = useMutation({
    mutationFn: async ({
      account,
      body,
      held,
    }: {
      account: string;
      /** The roles that `body.roles` replace. */
      held?: string[];
      body: { enabled?: boolean; locked?: boolean; roles?: string[] };
    }) => {
      const params = { path: { account } };
      if (held) requireUnchanged(held, unwrap("account", await client.GET("/accounts/{account}", { params })).roles);
      return unwrap("account", await client.PATCH("/accounts/{account}", { params, body }));
    },
    onSettled: again,
  });
  const remove = useMutation({
    mutationFn: async (account: string) =>
      succeed("account", await client.DELETE("/accounts/{account}", { params: { path: { account } } })),
    onSettled: again,
  });
  const reset = useMutation({
    mutationFn: async (account: string) =>
      succeed("account", await client.DELETE("/accounts/{account}/second-factor", { params: { path: { account } } })),
    onSettled: again,
  });
  const add = async (name: string, held: string[]) => {
    unwrap("account", await client.POST("/accounts", { body: { name, roles: held } }));
    await again();
    link.mutate(name);
  };
  if (known.error) return <LoadFailure error={known.error} onRetry={() => void known.refetch()} />;
  const error = [change, remove, reset, link].sort((one, other) => other.submittedAt - one.submittedAt)[0]?.error;
  const state = (account: Account) => {
    if (!account.enabled) return t("access.state.disabled");
    if (account.locked) return t("access.state.locked");
    if (account.source !== "local")
      return t(account.roles.length ? `access.source.${account.source}` : "access.noGroup");
    return t(account.hasPassword ? "access.state.enabled" : "access.state.noPassword");
  };
  const columns: TableColumnsType<Account> = [
    { title: t("access.name"), key: "name", render: (_, account) => <strong>{account.name}</strong> },
    {
      title: t("access.roles"),
      key: "roles",
      render: (_, account) =>
        account.source === "local" && account.name !== identity?.name ? (
          <Roles
            key={String(account.roles)}
            held={account.roles}
            onSave={(roles) => change.mutate({ account: account.name, body: { roles }, held: account.roles })}
          />
        ) : (
          roleNames(account.roles)
        ),
    },
    { title: t("table.state"), key: "state", render: (_, account) => state(account) },
    {
      key: "actions",
      align: "right",
      render: (_, account) => (
        <span className="row-actions">
          {account.locked ? (
            <Button size="small" onClick={() => change.mutate({ account: account.name, body: { locked: false } })}>
              {t("access.unlock")}
            </Button>
          ) : null}
          {(account.secondFactor ? account.name !== identity?.name : account.passkeys) ? (
            <Popconfirm title={t("access.factor.resetAsk")} onConfirm={() => reset.mutate(account.name)}>
              <Button size="small">{t("access.factor.reset")}</Button>
            </Popconfirm>
          ) : null}
          {account.source === "local" ? (
            <Button size="small" onClick={() => link.mutate(account.name)}>
              {t("access.makeLink")}
            </Button>
          ) : null}
          {account.enabled ? (
            <Popconfirm
              title={t(account.name === identity?.name ? "access.disableOwnAsk" : "access.disableAsk", {
                name: account.name,
              })}
              onConfirm={() => change.mutate({ account: account.name, body: { enabled: false } })}
            >
              <Button size="small">{t("access.disable")}</Button>
            </Popconfirm>
          ) : (
            <Button size="small" onClick={() => change.mutate({ account: account.name, body: { enabled: true } })}>
              {t("access.enable")}
            </Button>
          )}
          <Popconfirm
            title={t("access.removeAsk", { name: account.name })}
            onConfirm={() => remove.mutate(account.name)}
          >
            <Button size="small" danger>
              {t("access.remove")}
            </Button>
          </Popconfirm>
        </span>
      ),
    },
  ];
  return (
    <section>
      <h1>{t("page.accounts")}</h1>
      <Table
        rowKey="name"
        size="middle"
        columns={columns}
        dataSource={known.data ?? []}
        loading={known.isPending}
        pagination={false}
        scroll={{ x: true }}
        locale={{ emptyText: t("table.empty") }}
      />
      {error ? (
        <p className="tone-fault sign-in-error" role="alert">
          {error.message}
        </p>
      ) : null}
      <Adder label={t("access.addAccount")} add={add} />
      <ShownOnce secret={link.data} />
    </section>
  );
}

function Tokens() {
  const { t } = useWords();
  const queries = useQueryClient();
  const formats = useFormats();
  const [secret, setSecret] = useState<Secret>();
  const roleNames = useRoleNames();
  const known = useQuery({
    queryKey: ["tokens"],
    queryFn: async () => unwrap("tokens", await client.GET("/tokens")).items,
  });
  const again = () => queries.invalidateQueries({ queryKey: ["tokens"] });
  const remove = useMutation({
    mutationFn: async (token: string) =>
      succeed("token", await client.DELETE("/tokens/{token}", { params: { path: { token } } })),
    onSettled: again,
  });
  const add = async (name: string, held: string[]) => {
    const made = unwrap("token", await client.POST("/tokens", { body: { name, roles: held, days: 90 } }));
    setSecret({ name, value: made.token ?? "" });
    await again();
  };
  const roles = ({ roles: given, heldRoles: held = given }: Token) =>
    String(held) === String(given) ? (
      roleNames(given)
    ) : (
      <span className="tone-degraded">
        {t(held.length ? "access.holdsLess" : "access.holdsNone", { held: roleNames(held), given: roleNames(given) })}
      </span>
    );
  if (known.error) return <LoadFailure error={known.error} onRetry={() => void known.refetch()} />;
  const columns: TableColumnsType<Token> = [
    { title: t("access.name"), key: "name", render: (_, token) => <strong>{token.name}</strong> },
    { title: t("access.roles"), key: "roles", render: (_, token) => roles(token) },
    { title: t("access.ends"), key: "ends", render: (_, token) => formats.dateTime(Date.parse(token.ends)) },
    { title: t("access.by"), key: "by", render: (_, token) => token.by },
    {
      key: "actions",
      align: "right",
      render: (_, token) => (
        <Popconfirm title={t("access.removeAsk", { name: token.name })} onConfirm={() => remove.mutate(token.name)}>
          <Button size="small" danger>
            {t("access.remove")}
          </Button>
        </Popconfirm>
      ),
    },
  ];
  return (
    <section className="tokens">
      <h2>{t("access.tokens")}</h2>
      <p className="muted">{t("access.tokensHint")}</p>
      <Table
        rowKey="name"
        size="middle"
        columns={columns}
        dataSource={known.data ?? []}
        loading={known.isPending}
        pagination={false}
        scroll={{ x: true }}
        locale={{ emptyText: t("table.empty") }}
      />
      {remove.error ? (
        <p className="tone-fault sign-in-error" role="alert">
          {remove.error.message}
        </p>
      ) : null}
      <Adder label={t("access.addToken")} add={add} />
      <ShownOnce secret={secret} />
    </section>
  );
}
