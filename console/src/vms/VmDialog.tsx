import type { ReactNode } from "react";
import { nameOf, type Thing, useOutcome } from "../actions";
import { FormDialog } from "../common/FormDialog";
import { useWords } from "../common/Words";
import "./vms.css";

/** What the dialog of an action is given. */
export interface DialogProps<T> {
  things: readonly T[];
  onClose: () => void;
}

interface Props<T, Values> extends DialogProps<T> {
  /** What is done, such as "Move". */
  label: string;
  okText?: string;
  isDanger?: boolean;
  isReady?: boolean;
  width?: number;
  initial?: Partial<Values>;
  send: (thing: T, values: Values, changed: Partial<Values>) => Promise<unknown>;
  children: ReactNode;
}

/** Asks for values, and sends them for each VM. The refusal for a single one stays in the dialog, to be mended. */
export function VmDialog<T extends Thing, Values extends object>({ things, label, send, ...props }: Props<T, Values>) {
  const words = useWords();
  const outcome = useOutcome();
  const only = things.length === 1 ? things[0] : undefined;
  const name = only ? nameOf(only) : words.t("vmPage.many", { number: things.length });
  const save = async (values: Values, changed: Partial<Values>) => {
    await outcome.eachOfDialog(label, things, (thing) => send(thing, values, changed));
    return undefined;
  };
  return (
    <FormDialog
      {...props}
      title={words.t("vmPage.of", { what: label, name })}
      okText={props.okText ?? label}
      save={save}
    />
  );
}
