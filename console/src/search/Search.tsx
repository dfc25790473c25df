import { SearchOutlined } from "@ant-design/icons";
import { useRouter } from "@tanstack/react-router";
import { type KeyboardEvent, type MouseEvent, useEffect, useRef, useState } from "react";
import { useOutcome } from "../actions";
import { showMenu } from "../actions/opened";
import { KindIcon } from "../common/KindIcon";
import { useWords } from "../common/Words";
import { actionsOf } from "../tree/actionsOf";
import { thingOf } from "./hits";
import { type Result, useResults } from "./useResults";
import "./search.css";

/** Ctrl-K anywhere, or `/` outside a field. A guest's screen and a dialog keep their keys. */
function isShortcut(event: globalThis.KeyboardEvent): boolean {
  const isIn = (selector: string) => event.target instanceof Element && event.target.closest(selector) !== null;
  if (event.defaultPrevented || isIn('canvas, .xterm, [role="dialog"]')) return false;
  return event.ctrlKey || event.metaKey ? event.key === "k" : event.key === "/" && !isIn("input, textarea");
}

/** One search over everything. */
export function Search() {
  const words = useWords();
  const router = useRouter();
  const outcome = useOutcome();
  const input = useRef<HTMLInputElement>(null);
  const [text, setText] = useState("");
  const [isOpen, setOpen] = useState(false);
  const [at, setAt] = useState(0);
  const [isEntered, setEntered] = useState(false);
  const { results, more, error, isFresh } = useResults(text.trim());
  const isShown = isOpen && text.trim() !== "";

  useEffect(() => {
    const focus = (event: globalThis.KeyboardEvent) => {
      if (!isShortcut(event)) return;
      event.preventDefault();
      input.current?.focus();
      input.current?.select();
    };
    addEventListener("keydown", focus);
    return () => removeEventListener("keydown", focus);
  }, []);

  function open(result: Result | undefined) {
    if (!result) return;
    setText("");
    document.getElementById("content")?.focus({ preventScroll: true });
    if (result.kind === "manual") window.open(result.address, "_blank", "noopener");
    else router.history.push(result.address);
  }

  // Enter may come before the answer. It must not open what an earlier text has found.
  useEffect(() => {
    if (!isEntered || !isFresh) return;
    setEntered(false);
    open(results[at]);
  });

  function onKeyDown(event: KeyboardEvent) {
    if (event.nativeEvent.isComposing) return;
    if (event.key === "Enter") setEntered(true);
    if (event.key === "Escape") setText("");
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!step || results.length === 0) return;
    event.preventDefault();
    const next = (at + step + results.length) % results.length;
    setAt(next);
    document.getElementById(`found-${next}`)?.scrollIntoView({ block: "nearest" });
  }

  async function offerActions(event: MouseEvent, { hit, title }: Result) {
    if (!hit || hit.kind === "volume") return;
    event.preventDefault();
    try {
      const thing = await thingOf(hit);
      if (thing) showMenu(actionsOf(hit.kind), [thing], { x: event.clientX, y: event.clientY, isOfButton: false });
    } catch (failure) {
      outcome.failed(title, failure);
    }
  }

  const foot = error?.message ?? (more > 0 ? words.t("search.more", { number: more }) : null);
  return (
    <div className="search">
      <SearchOutlined className="muted" aria-hidden="true" />
      <input
        ref={input}
        role="combobox"
        data-testid="search"
        autoComplete="off"
        spellCheck={false}
        maxLength={200}
        aria-label={words.t("search.label")}
        aria-expanded={isShown && results.length > 0}
        aria-controls="found"
        aria-keyshortcuts="Control+K /"
        aria-activedescendant={isShown && results[at] ? `found-${at}` : undefined}
        placeholder={words.t("search.hint")}
        value={text}
        onChange={(change) => {
          setText(change.target.value);
          setAt(0);
          setEntered(false);
        }}
        onFocus={() => setOpen(true)}
        onBlur={() => setOpen(false)}
        onKeyDown={onKeyDown}
      />
      <kbd>Ctrl K</kbd>
      {isShown ? (
        // biome-ignore lint/a11y/noStaticElementInteractions: a click must leave the focus in the field
        <div className="found" data-fresh={isFresh} onMouseDown={(event) => event.preventDefault()}>
          <div id="found" role="listbox" aria-label={words.t("search.label")} hidden={results.length === 0}>
            {results.map((result, index) => (
              // biome-ignore lint/a11y/useKeyWithClickEvents: the field has the keys
              <div
                key={result.key}
                id={`found-${index}`}
                role="option"
                tabIndex={-1}
                aria-selected={index === at}
                data-found={`${result.kind} ${result.hit?.name ?? result.key}`}
                onClick={() => open(result)}
                onContextMenu={(event) => offerActions(event, result)}
              >
                <KindIcon kind={result.kind} />
                <span className="one-line" title={result.title}>
                  {result.title}
                </span>
                <span className="one-line muted" title={result.note}>
                  {result.note}
                </span>
              </div>
            ))}
          </div>
          <p role="status" className={error ? "text-fault" : "muted"}>
            {foot ?? (results.length ? null : words.t(isFresh ? "table.noMatch" : "search.busy"))}
          </p>
        </div>
      ) : null}
    </div>
  );
}
