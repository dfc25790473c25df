import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { Button, Input, Popconfirm, Select } from "antd";
import { type FormEvent, useRef, useState } from "react";
import { client, type Schemas, succeed, unwrap } from "../api/client";
import { requireUnchanged } from "../api/edits";
import { LoadFailure } from "../common/LoadFailure";
import { useWords } from "../common/Words";
import { DirectoryLookup } from "./DirectoryLookup";
import { GroupRoles } from "./GroupRoles";
import "./access.css";

type Directory = Schemas["Directory"];

const load = async () => unwrap("directory", await client.GET("/directory"));
const settingsOf = ({ problem: _, ...settings }: Directory) => settings;

/** The company's directory, whose people may sign in. */
export function DirectoryForm() {
  const { t } = useWords();
  const known = useQuery({
    queryKey: ["directory"],
    queryFn: load,
    // A new answer empties the form, and people copy its values from other windows.
    refetchOnWindowFocus: false,
    gcTime: 0,
  });
  if (known.error) return <LoadFailure error={known.error} onRetry={() => void known.refetch()} />;
  return (
    <section className="directory">
      <h2>{t("access.directory.title")}</h2>
      <p className="muted">{t("access.directory.hint")}</p>
      {known.data ? <Form key={known.dataUpdatedAt} known={known.data} /> : null}
    </section>
  );
}

function Form({ known }: { known: Directory }) {
  const { t } = useWords();
  const queries = useQueryClient();
  const [wanted, setWanted] = useState(known);
  const stored = useRef(known);
  const [password, setPassword] = useState("");
  const set = (change: Partial<Directory>) => setWanted({ ...wanted, ...change });
  const isSet = known.servers.length > 0;
  const save = useMutation({
    mutationFn: async () => {
      requireUnchanged(stored.current, await load(), settingsOf);
      const body = settingsOf(wanted);
      unwrap(
        "directory",
        await client.PUT("/directory", { body: password ? { ...body, bindPassword: password } : body }),
      );
      stored.current = await load();
    },
    onSuccess: () => setPassword(""),
  });
  const remove = useMutation({
    mutationFn: async () => succeed("directory", await client.DELETE("/directory")),
    onSettled: () => queries.invalidateQueries({ queryKey: ["directory"] }),
  });
  const error = remove.error ?? save.error;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    save.mutate();
  };
  const text = (field: "base" | "bindName", example: string) => (
    <label htmlFor={`directory-${field}`}>
      {t(`access.directory.${field}`)}
      <Input
        id={`directory-${field}`}
        placeholder={example}
        value={wanted[field]}
        onChange={(typed) => set({ [field]: typed.target.value })}
      />
    </label>
  );
  const form = (
    <form className="directory-form" onSubmit={submit} aria-label={t("access.directory.title")}>
      <label htmlFor="directory-servers">
        {t("access.directory.servers")}
        <Select
          id="directory-servers"
          mode="tags"
          open={false}
          suffixIcon={null}
          placeholder="ldaps://dc1.example.com"
          value={wanted.servers}
          onChange={(servers) => set({ servers })}
        />
      </label>
      {text("base", "dc=example,dc=com")}
      {text("bindName", "holdfast@example.com")}
      <label htmlFor="directory-password">
        {t("access.directory.bindPassword")}
        <Input.Password
          id="directory-password"
          autoComplete="new-password"
          placeholder={isSet ? t("access.directory.kept") : ""}
          value={password}
          onChange={(typed) => setPassword(typed.target.value)}
        />
      </label>
      <GroupRoles
        id="directory"
        example="cn=vm-team,ou=groups,dc=example,dc=com"
        value={wanted.roles}
        onChange={(held) => set({ roles: held })}
      />
      <label htmlFor="directory-authority">
        {t("access.directory.authority")}
        <Input.TextArea
          id="directory-authority"
          rows={2}
          placeholder="-----BEGIN CERTIFICATE-----"
          value={wanted.authority}
          onChange={(typed) => set({ authority: typed.target.value })}
        />
      </label>
      {known.problem && !save.isSuccess ? (
        <p className="tone-fault">{t("access.directory.problem", { problem: known.problem })}</p>
      ) : null}
      {error ? (
        <p className="tone-fault sign-in-error" role="alert">
          {error.message}
        </p>
      ) : null}
      {save.isSuccess ? <p role="status">{t("access.directory.saved")}</p> : null}
      <span className="row-actions">
        <Button
          type="primary"
          htmlType="submit"
          loading={save.isPending}
          disabled={!wanted.servers.length || !wanted.base || !wanted.roles.length}
        >
          {t("access.directory.save")}
        </Button>
        {isSet || save.isSuccess ? (
          <Popconfirm title={t("access.directory.removeAsk")} onConfirm={() => remove.mutate()}>
            <Button danger>{t("access.directory.remove")}</Button>
          </Popconfirm>
        ) : null}
      </span>
    </form>
  );
  return (
    <>
      {form}
      {isSet || save.isSuccess ? <DirectoryLookup /> : null}
    </>
  );
}
