import { Tabs } from "antd";
import { usePageTitle } from "../app/usePageTitle";
import { useWords } from "../common/Words";
import { ActiveAlarms } from "./ActiveAlarms";
import { Approvals, useApprovals } from "./Approvals";
import { Silences } from "./Silences";
import { Thresholds } from "./Thresholds";
import "./alarms.css";

export function AlarmsPage() {
  const words = useWords();
  usePageTitle(words.t("page.alarms"));
  const waiting = useApprovals().data?.length;
  return (
    <div className="page">
      <div className="page-head">
        <h1>{words.t("page.alarms")}</h1>
      </div>
      <Tabs
        destroyOnHidden
        items={[
          { key: "active", label: words.t("alarms.active"), children: <ActiveAlarms /> },
          {
            key: "approvals",
            label: words.t("alarms.approvals") + (waiting ? ` (${waiting})` : ""),
            children: <Approvals />,
          },
          { key: "silences", label: words.t("alarms.silences"), children: <Silences /> },
          { key: "thresholds", label: words.t("alarms.thresholds"), children: <Thresholds /> },
        ]}
      />
    </div>
  );
}
