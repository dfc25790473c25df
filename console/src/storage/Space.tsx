import type { Schemas } from "../api/client";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import "./storage.css";

/** The manager raises an alarm above this. */
const fullShare = 0.9;

/** How full a datastore is. Single LUNs have no capacity that Holdfast knows. */
export function Space({ store }: { store: Schemas["Datastore"] | undefined }) {
  const words = useWords();
  const formats = useFormats();
  if (!store?.space?.capacityBytes) return <span className="muted">{words.t("datastorePage.noCapacity")}</span>;
  const { capacityBytes, freeBytes, promisedBytes } = store.space;
  const used = 1 - freeBytes / capacityBytes;
  return (
    <>
      <span className="space">
        <span
          className="capacity-track"
          role="img"
          aria-label={words.t("datastorePage.used", { name: store.name, share: formats.percent(used) })}
        >
          <span
            className={`capacity-fill ${used > fullShare ? "capacity-full" : ""}`}
            style={{ width: `${used * 100}%` }}
          />
        </span>
        {words.t("datastorePage.free", { free: formats.bytes(freeBytes), total: formats.bytes(capacityBytes) })}
      </span>
      {promisedBytes === undefined ? null : (
        <span className="cell-note">
          {words.t("list.promisedOf", {
            size: formats.bytes(promisedBytes),
            share: formats.percent(promisedBytes / capacityBytes),
          })}
        </span>
      )}
    </>
  );
}
