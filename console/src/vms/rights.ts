import { currentIdentity, may, placeOf, type Scope } from "../access/identity";
import type { Vm } from "../model/types";

/** No role is enough for a replica: it follows its primary. */
const operates = (scope: Scope) => (vm: Vm) => !vm.isReplica && may(currentIdentity(), "operator", placeOf(vm, scope));

/** Power, screen and snapshots. A role on a tag of the VM is enough for these. */
export const mayUse = operates("group");

/** Hardware, settings, clones and deletion. A role on its folder is enough. */
export const mayChange = operates("folder");

/** Notes and tags, which a replica takes too. */
export const mayDescribe = (vm: Vm) => mayChange({ ...vm, isReplica: false });

/** What takes from the whole cluster: moves, templates and its policy. */
export const mayPlace = operates("cluster");
