import { usePageTitle } from "../app/usePageTitle";
import { useWords } from "../common/Words";
import { AuditSettingsButton } from "./AuditSettings";
import { AuditTable } from "./AuditTable";

/** Who did what. For auditors. */
export function AuditPage() {
  const { t } = useWords();
  usePageTitle(t("page.audit"));
  return (
    <div className="page">
      <div className="page-head">
        <h1>{t("page.audit")}</h1>
        <AuditSettingsButton />
      </div>
      <AuditTable />
    </div>
  );
}
