import { QuestionCircleOutlined } from "@ant-design/icons";
import { useMatches, useSearch } from "@tanstack/react-router";
import { Button, Tooltip } from "antd";
import { useTranslation } from "react-i18next";
import { helpAddress } from "./manual";
import { sections } from "./sections";

/** Opens the manual at the section about the page that is shown. */
export function HelpButton() {
  const { t } = useTranslation();
  const route = useMatches({ select: (matches) => matches.at(-1)?.routeId });
  const { tab } = useSearch({ strict: false });
  const place = sections[`${route}?${tab}`] ?? sections[`${route}`] ?? "";
  return (
    <Tooltip title={t("help.ofPage")}>
      <Button
        type="text"
        href={helpAddress(place)}
        target="_blank"
        aria-label={t("help.ofPage")}
        icon={<QuestionCircleOutlined />}
      />
    </Tooltip>
  );
}
