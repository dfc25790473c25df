import { RightOutlined } from "@ant-design/icons";
import type { AnchorHTMLAttributes } from "react";
import { nameOf } from "../actions";
import { light } from "../api/adapt";
import { vmTone } from "../app/palette";
import { addressOf } from "../common/addresses";
import { KindIcon } from "../common/KindIcon";
import { StatusGlyph, VmGlyph } from "../common/StatusGlyph";
import { Twin } from "../common/Twin";
import { useWords, type Words } from "../common/Words";
import { useFormats } from "../i18n/format";
import { hostWord, worst } from "../model/cluster";
import type { Light } from "../model/types";
import type { Row } from "./rows";

export const rowHeight = 26;

/** Undefined: it has no page for this person. */
export function addressOfRow(row: Row): string | undefined {
  if (row.kind === "loading" || (row.kind === "cluster" && !("networks" in row.thing))) return undefined;
  return row.kind === "group" ? `/${row.group}` : addressOf(row.kind, row.thing);
}

export function titleOf(row: Row, words: Words): string {
  if (row.kind === "loading") return "…";
  return row.kind === "group" ? words.t(`page.${row.group}`) : nameOf(row.thing);
}

/** Its state in a word, and a light where something is wrong. */
function stateOf(row: Row, words: Words): { word?: string; light?: Light } {
  if (row.kind === "vm") return { word: words.stateOf(row.thing) };
  if (row.kind === "host") {
    const host = row.thing;
    if (host.light !== "ok") return { word: words.hostState(hostWord(host)), light: host.light };
    return { word: words.hostState("ok") };
  }
  if (row.kind !== "datastore") return {};
  const found = worst(row.thing.hosts.map(({ state }) => light(state)));
  return found === "ok" ? {} : { word: words.light(found), light: found };
}

interface Props extends AnchorHTMLAttributes<HTMLAnchorElement> {
  row: Row;
  index: number;
}

export function TreeRow({ row, index, ...rest }: Props) {
  const words = useWords();
  const formats = useFormats();
  const title = titleOf(row, words);
  const state = stateOf(row, words);
  const label = [title, state.word].filter(Boolean).join(" · ");
  const isInMaintenance = row.kind === "host" && row.thing.isInMaintenance;
  return (
    <a
      {...rest}
      id={`tree-row-${index}`}
      role="treeitem"
      tabIndex={-1}
      href={addressOfRow(row)}
      className="tree-row"
      style={{ top: index * rowHeight, height: rowHeight, paddingLeft: (row.level - 1) * 12 }}
      title={label}
      aria-level={row.level}
      aria-expanded={row.isOpen}
      data-tree={row.kind === "group" ? row.group : `${row.kind} ${row.thing?.name ?? ""}`}
    >
      <span className="tree-fold">{row.isOpen === undefined ? null : <RightOutlined aria-hidden="true" />}</span>
      {row.kind === "vm" ? (
        <span className={`tree-icon text-${vmTone[row.thing.state]}`}>
          <KindIcon kind="vm" />
          <VmGlyph state={row.thing.state} size={11} />
        </span>
      ) : row.kind === "group" || row.kind === "loading" ? null : (
        <KindIcon kind={row.kind} />
      )}
      <span className="one-line">
        {title}
        {row.kind === "vm" ? <Twin vm={row.thing} /> : null}
      </span>
      {state.word ? <span className="visually-hidden">{state.word}</span> : null}
      {state.light ? <StatusGlyph light={state.light} size={12} /> : null}
      <span className="tree-count">
        {isInMaintenance ? words.hostState("maintenance") : row.count ? formats.integer(row.count) : null}
      </span>
    </a>
  );
}
