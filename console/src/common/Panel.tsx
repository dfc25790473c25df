import { Button } from "antd";
import { type ReactNode, useId } from "react";
import "./panel.css";
import type { Light } from "../model/types";
import { StatusGlyph } from "./StatusGlyph";
import { useWords } from "./Words";

interface PanelProps {
  title: string;
  /** Beside the title. */
  extra?: ReactNode;
  children: ReactNode;
}

/** One card of a thing's page. Put several into a `div.panels`. */
export function Panel({ title, extra, children }: PanelProps) {
  const id = useId();
  return (
    <section className="panel" aria-labelledby={id}>
      <header>
        <h2 id={id}>{title}</h2>
        {extra}
      </header>
      {children}
    </section>
  );
}

/** For the `extra` of a panel. */
export function ChangeButton({ what, onClick }: { what: string; onClick: () => void }) {
  const words = useWords();
  return (
    <Button size="small" autoInsertSpace={false} aria-label={words.t("thing.changeOf", { what })} onClick={onClick}>
      {words.t("thing.change")}
    </Button>
  );
}

export function Lines({ lines }: { lines: readonly (readonly [name: string, value: ReactNode])[] }) {
  const words = useWords();
  return (
    <dl className="panel-lines">
      {lines.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value || value === 0 ? value : words.t("table.none")}</dd>
        </div>
      ))}
    </dl>
  );
}

/** A state by shape and word, with what says so below it. */
export function Lit({ light, word, notes = [] }: { light: Light; word?: string; notes?: readonly string[] }) {
  const words = useWords();
  return (
    <>
      <span className="with-glyph">
        <StatusGlyph light={light} size={12} />
        {word ?? words.light(light)}
      </span>
      {notes.map((note) => (
        <span key={note} className="cell-note">
          {note}
        </span>
      ))}
    </>
  );
}
