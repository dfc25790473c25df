import { useQuery } from "@tanstack/react-query";
import { Alert, Button } from "antd";
import { useState } from "react";
import { Allowed } from "../access/Allowed";
import { ApprovalButtons, useApprovals } from "../alarms/Approvals";
import { client, type Schemas, unwrap } from "../api/client";
import { usePageTitle } from "../app/usePageTitle";
import { LoadFailure } from "../common/LoadFailure";
import { Lines, Lit, Panel } from "../common/Panel";
import { useWords } from "../common/Words";
import { i18next } from "../i18n";
import { useFormats } from "../i18n/format";
import { keysEn, keysZh } from "../i18n/keyTexts";
import { NewRecoveryKey, RemoveServer, Rotate, SetServer, Unlock } from "./KeyDialogs";

// Only this page needs these texts, so they come with it.
i18next.addResourceBundle("en", "translation", { keys: keysEn }, true);
i18next.addResourceBundle("zh", "translation", { keys: keysZh }, true);

const refetchInterval = 5000;
const lights = { off: "unknown", ready: "ok", locked: "fault" } as const;
const dialogs = {
  create: NewRecoveryKey,
  replace: NewRecoveryKey,
  unlock: Unlock,
  rotate: Rotate,
  setServer: SetServer,
  removeServer: RemoveServer,
};

/** The keys of encrypted VMs. */
export function EncryptionPage() {
  const { t } = useWords();
  usePageTitle(t("page.encryption"));
  const [open, setOpen] = useState<keyof typeof dialogs>();
  const {
    data: keys,
    error,
    refetch,
  } = useQuery({
    queryKey: ["encryption"],
    queryFn: async () => unwrap("encryption", await client.GET("/encryption")),
    refetchInterval,
  });
  const button = (key: keyof typeof dialogs, isPrimary = false) => (
    <Button type={isPrimary ? "primary" : "default"} data-action={key} onClick={() => setOpen(key)}>
      {t(`keys.${key}`)}
    </Button>
  );
  const Dialog = open && dialogs[open];
  return (
    <div className="page">
      <div className="page-head">
        <h1>{t("page.encryption")}</h1>
        {keys ? (
          <Allowed to="administrator">
            <div className="action-bar">
              {keys.recoveryKeyId ? null : button("create", keys.state === "off")}
              {keys.state === "off" && !keys.lockedKeys ? null : button("unlock", keys.state === "locked")}
              {keys.state === "ready" || keys.keyServer?.revoked ? button("rotate") : null}
              {keys.state === "ready" ? button("replace") : null}
              {keys.recoveryKeyId ? button("setServer") : null}
              {keys.keyServer ? button("removeServer") : null}
            </div>
          </Allowed>
        ) : null}
      </div>
      {error ? <LoadFailure error={error} onRetry={() => void refetch()} /> : keys && <Panels keys={keys} />}
      {/* A failed refresh must not close the dialog that shows the recovery key. */}
      {Dialog && keys ? <Dialog keys={keys} onClose={() => setOpen(undefined)} /> : null}
    </div>
  );
}

function Panels({ keys }: { keys: Schemas["Encryption"] }) {
  const { t } = useWords();
  const formats = useFormats();
  const { state, keyServer: server, neededRecoveryKeys: needed } = keys;
  const waiting = useApprovals().data?.filter(({ needsRecoveryKey }) => needsRecoveryKey);
  const time = (instant?: string) => instant && formats.dateTime(Date.parse(instant));
  const reach = server && (
    <Lit
      light={server.reachable ? "ok" : "fault"}
      word={t(server.reachable ? "keys.reachable" : "keys.unreachable")}
      notes={server.problem ? [server.problem] : []}
    />
  );
  return (
    <div className="stack">
      {waiting?.map((approval) => (
        <Alert
          key={approval.id}
          type="warning"
          showIcon
          title={formats.text(approval.text)}
          description={approval.settings.map(formats.text).join(" · ")}
          action={
            <div className="alarm-buttons">
              <ApprovalButtons approval={approval} />
            </div>
          }
        />
      ))}
      {state === "off" ? <Alert type="info" showIcon title={t("keys.offMeans")} /> : null}
      {state === "locked" ? (
        <Alert
          type="error"
          showIcon
          title={t("keys.lockedMeans")}
          description={needed.length ? t("keys.needed", { ids: needed.join(", ") }) : undefined}
        />
      ) : null}
      {server?.revoked ? <Alert type="error" showIcon title={t("keys.revoked")} /> : null}
      {server?.warnings?.length ? (
        <Alert type="warning" showIcon title={t("keys.nodeFaults")} description={server.warnings.join("; ")} />
      ) : null}
      <div className="panels">
        <Panel title={t("vmPage.general")}>
          <Lines
            lines={[
              [t("table.state"), <Lit key="state" light={lights[state]} word={t(`keys.${state}`)} />],
              [t("keys.vms"), formats.integer(keys.encryptedVms)],
              [t("keys.dataKeys"), formats.integer(keys.keys)],
              [t("keys.lockedKeys"), formats.integer(keys.lockedKeys)],
            ]}
          />
        </Panel>
        <Panel title={t("keys.provider")}>
          <Lines
            lines={[
              [t("volume.kind"), t(server ? "keys.kmip" : "keys.builtIn")],
              ...(server
                ? ([
                    [t("table.address"), server.addresses.join(", ")],
                    [t("keys.serverName"), server.serverName],
                    [t("table.state"), reach],
                    [t("keys.id"), server.keyId],
                  ] as const)
                : []),
              [t("keys.rotatedAt"), time(keys.rotatedAt)],
            ]}
          />
        </Panel>
        <Panel title={t("keys.recoveryKey")}>
          <Lines
            lines={[
              [t("keys.id"), keys.recoveryKeyId],
              [t("keys.savedAt"), time(keys.recoveryKeySavedAt)],
            ]}
          />
        </Panel>
      </div>
    </div>
  );
}
