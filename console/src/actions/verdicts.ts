import { useQuery } from "@tanstack/react-query";
import { client, type Schemas } from "../api/client";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Action, Thing, Verdict } from "./action";

/** A larger selection is not judged beforehand. The manager then refuses each VM that is unfit. */
const mostAsked = 25;
const patienceMillis = 1500;
const refreshMillis = 3000;

async function ask(vm: string): Promise<[string, Schemas["VmOperation"][]]> {
  const signal = AbortSignal.timeout(patienceMillis);
  const answer = await client.GET("/vms/{vm}/operations", { params: { path: { vm } }, signal }).catch(() => undefined);
  return [vm, answer?.data?.items ?? []];
}

/** What the manager's table of operations says of these VMs. Each place asks anew when it opens. */
export function useVerdicts(vms: readonly Thing[], place: "bar" | "menu" | "dialog") {
  const words = useWords();
  const formats = useFormats();
  const asked = vms.length > mostAsked ? [] : vms;
  const ids = asked.map(({ id }) => id);
  const { data, isLoading } = useQuery({
    queryKey: ["vm-operations", place, ids, place === "bar" ? asked.map(({ state }) => state) : []],
    queryFn: async () => Object.fromEntries(await Promise.all(ids.map(ask))),
    enabled: ids.length > 0,
    refetchInterval: refreshMillis,
    gcTime: 0,
  });
  const judge = (vm: Thing, ...ways: string[]): Verdict | undefined => {
    const all = data?.[vm.id]?.filter(({ operation }) => ways.includes(operation)) ?? [];
    const told = all.find(({ verdict }) => verdict !== "refused") ?? all.at(-1);
    if (!told) return undefined;
    const condition = told.condition ? formats.text(told.condition.text) : "";
    if (told.verdict === "refused") {
      return { whyNot: told.condition?.code === "running" ? words.t("vmAction.mustBeOff") : condition };
    }
    return told.verdict === "ends-work" ? { warning: words.t("actions.endsWork", { condition }) } : {};
  };
  return { judge, isLoading };
}

/** Those of the things about which these actions need the manager's verdict. */
export const judged = <T>(actions: readonly Action<T>[], things: readonly T[]) =>
  actions.some(({ operations }) => operations) ? things : [];
