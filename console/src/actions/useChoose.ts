import { useRouter } from "@tanstack/react-router";
import { useWords } from "../common/Words";
import type { Offer, Thing } from "./action";
import { showDialog } from "./opened";
import { perform } from "./perform";
import { useOutcome } from "./useOutcome";

/** What happens when a person chooses an action. */
export function useChoose() {
  const words = useWords();
  const router = useRouter();
  const outcome = useOutcome();
  return async <T extends Thing>({ action, things }: Offer<T>): Promise<void> => {
    const [first] = things;
    if (!first) return;
    if (action.link) router.history.push(action.link(first));
    else if (action.Dialog || action.ask) showDialog(action, things);
    else await perform(outcome, action, things, action.label(words));
  };
}
