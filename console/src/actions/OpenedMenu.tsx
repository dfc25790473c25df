import { Dropdown, type MenuProps } from "antd";
import { useIdentity } from "../access/identity";
import { useWords } from "../common/Words";
import { nameOf, offers } from "./action";
import { type OpenMenu, openMenu } from "./opened";
import { useChoose } from "./useChoose";
import { judged, useVerdicts } from "./verdicts";

type Items = NonNullable<MenuProps["items"]>;

export default function OpenedMenu({ menu }: { menu: OpenMenu }) {
  const words = useWords();
  const choose = useChoose();
  const { judge, isLoading } = useVerdicts(judged(menu.actions, menu.things), "menu");
  const offered = offers(menu.actions, menu.things, useIdentity(), words, judge);
  // The reasons would move the items under the pointer.
  if (isLoading) return null;
  const total = menu.things.length;
  const close = () => {
    // A right click elsewhere may have opened the next one already.
    if (openMenu.read() !== menu) return;
    openMenu.write(null);
    if (menu.opener instanceof HTMLElement) menu.opener.focus({ preventScroll: true });
  };
  const items = offered.flatMap((offer, index): Items => {
    const { action, things, whyNot } = offer;
    const part = things.length < total ? words.t("actions.part", { number: things.length, total }) : null;
    const note = whyNot ?? [part, offer.warning].filter(Boolean).join(" · ");
    const item = {
      key: action.key,
      "data-action": action.key,
      icon: (
        <span className="action-icon" aria-hidden="true">
          {action.icon}
        </span>
      ),
      label: (
        <>
          {action.label(words)}
          {note ? <span className="action-note">{note}</span> : null}
        </>
      ),
      danger: action.isDanger && whyNot === null,
      disabled: whyNot !== null,
      onClick: () => {
        close();
        void choose(offer);
      },
    };
    return index > 0 && offered[index - 1]?.action.group !== action.group ? [{ type: "divider" }, item] : [item];
  });
  const title = total === 1 ? menu.things.map(nameOf).join() : words.t("actions.chosen", { number: total });
  return (
    <Dropdown
      open
      autoFocus
      trigger={["click"]}
      placement={menu.isOfButton ? "bottomRight" : "bottomLeft"}
      align={{ overflow: { adjustX: true, adjustY: true, shiftX: true, shiftY: true } }}
      onOpenChange={close}
      rootClassName="action-menu"
      menu={{
        "aria-label": words.t("actions.menuOf", { name: title }),
        items: [
          ...(menu.isOfButton ? [] : [{ type: "group" as const, label: title }]),
          ...(items.length ? items : [{ key: "none", disabled: true, label: words.t("actions.none") }]),
        ],
      }}
    >
      <span className="action-anchor" style={{ left: menu.x, top: menu.y }} />
    </Dropdown>
  );
}
