import { useTranslation } from "react-i18next";

export type Words = ReturnType<typeof useWords>;

/** Words of the API in the page's language; a word that this build does not know is shown as it came. */
export function useWords() {
  const { t } = useTranslation();
  const word = (group: string) => (name: string) => t(`${group}.${name}`, { defaultValue: name });
  return {
    t,
    light: word("light"),
    plane: word("plane"),
    hostState: word("hostState"),
    vm: word("vm"),
    stateOf: (vm: { state: string; isSuspended?: boolean; isReplica?: boolean }) =>
      vm.isSuspended ? t("suspend.suspended") : word("vm")(vm.isReplica ? "replica" : vm.state),
    fact: word("fact"),
    proof: word("proof"),
    source: word("source"),
    outcome: word("outcome"),
    recovery: word("recovery"),
    phase: word("failover.phase"),
  };
}
