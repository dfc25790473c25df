export { ActionBar, ActionMenu } from "./ActionBar";
export { type Action, nameOf, type Thing } from "./action";
export { showDialog } from "./opened";
export { useContextMenu } from "./useContextMenu";
export { useOutcome } from "./useOutcome";
export { useVerdicts } from "./verdicts";
