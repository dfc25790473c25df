import type { Schemas } from "../api/client";
import { Lit } from "../common/Panel";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";

type Bridge = Schemas["BridgeState"];

/** What a host reports of a network's bridge. A silent host, or an older agent, reports nothing. */
export const bridgeOf = (host: Schemas["Host"], network: string): Bridge | undefined =>
  host.bridges?.find((one) => one.network === network);

export function BridgeState({ bridge }: { bridge: Bridge | undefined }) {
  const words = useWords();
  const formats = useFormats();
  if (!bridge) return words.t("table.none");
  if (bridge.fault) return <Lit light="fault" notes={[formats.text(bridge.fault.text)]} />;
  return bridge.uplinksDown ? <Lit light="fault" notes={[words.t("networkPage.noUplink")]} /> : <Lit light="ok" />;
}
