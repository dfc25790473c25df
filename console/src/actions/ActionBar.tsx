import { DownOutlined, EllipsisOutlined } from "@ant-design/icons";
import { Button, Tooltip } from "antd";
import { type MouseEvent, useState } from "react";
import { useIdentity } from "../access/identity";
import { useWords } from "../common/Words";
import { type Action, nameOf, type Offer, offers, type Thing } from "./action";
import { showMenu } from "./opened";
import { useChoose } from "./useChoose";
import { judged, useVerdicts } from "./verdicts";

interface Props<T> {
  actions: readonly Action<T>[];
  things: readonly T[];
}

function menuBelow<T extends Thing>({ actions, things }: Props<T>) {
  return (event: MouseEvent) => {
    event.stopPropagation();
    const { right, bottom } = event.currentTarget.getBoundingClientRect();
    showMenu(actions, things, { x: right, y: bottom, isOfButton: true });
  };
}

/** For the head of a page, or above a selection: the primary actions as buttons, and a menu with all. */
export function ActionBar<T extends Thing>(props: Props<T>) {
  const words = useWords();
  const { judge } = useVerdicts(props.things.length === 1 ? judged(props.actions, props.things) : [], "bar");
  const offered = offers(props.actions, props.things, useIdentity(), words, judge);
  if (offered.length === 0) return null;
  const primary = offered.filter(({ action }) => props.things.some((thing) => action.isPrimary?.(thing)));
  return (
    <div className="action-bar no-print">
      {primary.map((offer) => (
        <ActionButton key={offer.action.key} offer={offer} />
      ))}
      {primary.length < offered.length ? (
        <Button data-actions aria-haspopup="menu" onClick={menuBelow(props)}>
          {words.t("actions.menu")}
          <DownOutlined aria-hidden="true" />
        </Button>
      ) : null}
    </div>
  );
}

function ActionButton<T extends Thing>({ offer }: { offer: Offer<T> }) {
  const words = useWords();
  const choose = useChoose();
  const [isBusy, setBusy] = useState(false);
  const { action, whyNot } = offer;
  const press = () => {
    setBusy(!!action.run && !action.ask);
    void choose(offer).finally(() => setBusy(false));
  };
  return (
    <Tooltip title={whyNot ?? [offer.warning, ...offer.leftOut].filter(Boolean).join(" · ")}>
      <Button
        data-action={action.key}
        icon={action.icon ? <span aria-hidden="true">{action.icon}</span> : undefined}
        danger={action.isDanger}
        disabled={whyNot !== null}
        loading={isBusy}
        onClick={press}
      >
        {action.label(words)}
      </Button>
    </Tooltip>
  );
}

/** The "⋯" of a row. */
export function ActionMenu<T extends Thing>(props: Props<T>) {
  const words = useWords();
  if (offers(props.actions, props.things, useIdentity(), words).length === 0) return null;
  return (
    <Button
      data-actions
      type="text"
      size="small"
      aria-haspopup="menu"
      aria-label={words.t("actions.menuOf", { name: props.things.map(nameOf).join(", ") })}
      icon={<EllipsisOutlined />}
      onClick={menuBelow(props)}
    />
  );
}
