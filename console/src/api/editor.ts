// Tells the manager for how long a dialog has been open. It refuses a write that would undo what somebody else has
// written meanwhile. Every write passes here, so no dialog has to do anything for that.
import { findOpenDialog, newKey } from "./once";

/** The writes of one tab never conflict with each other. */
const tab = newKey();

/** The last click or key outside any dialog. If a dialog is open, that has opened it. */
let openedAt = performance.now();

/** When the manager said that the dialog is older than its memory. "never": it knows of a conflict, which stays. */
let warnedAt: number | "never" | undefined;

/** The second click of a double click is no answer to that warning. */
const readingMillis = 1000;

function noteGesture(): void {
  if (!findOpenDialog()) {
    openedAt = performance.now();
    warnedAt = undefined;
  } else if (typeof warnedAt === "number" && performance.now() - warnedAt >= readingMillis) {
    // The person has been told, and goes on with what is typed. Writes since then still conflict.
    openedAt = warnedAt;
    warnedAt = undefined;
  }
}

if (typeof document !== "undefined")
  for (const kind of ["click", "keydown", "drop"]) document.addEventListener(kind, noteGesture, { capture: true });

export function withEditor(write: Request): Request {
  const age = Math.ceil(performance.now() - openedAt);
  write.headers.set("Holdfast-Editor", findOpenDialog() ? `${tab} ${age}` : tab);
  return write;
}

/** Takes the code of each refused write. */
export function noteRefusal(code: string | undefined): void {
  if (code === "changed-meanwhile") warnedAt = "never";
  if (code === "form-too-old" && warnedAt !== "never") warnedAt = performance.now();
}
