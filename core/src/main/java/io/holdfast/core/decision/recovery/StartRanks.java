package io.holdfast.core.decision.recovery;

import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The start order of a cluster's VMs as one number each; lower ranks start first. A VM ranks by its priority, but
 * always before those that depend on it.
 */
public final class StartRanks {
    private final StoredState stored;

    /** Only of the VMs that others depend on. */
    private final Map<VmId, Integer> ranks = new HashMap<>();

    /** Takes time in proportion to the dependencies, whatever the number of VMs is. */
    public StartRanks(StoredState stored) {
        this.stored = stored;
        Map<VmId, List<VmId>> needs = new HashMap<>();
        Map<VmId, Integer> unrankedDependents = new HashMap<>();
        for (Rule rule : stored.rules().values()) {
            if (rule instanceof Rule.DependsOn depends) {
                needs.computeIfAbsent(depends.vm(), _ -> new ArrayList<>()).addAll(depends.on());
                depends.on().forEach(needed -> unrankedDependents.merge(needed, 1, Integer::sum));
            }
        }
        Deque<VmId> ranked = new ArrayDeque<>(needs.keySet());
        ranked.removeIf(unrankedDependents::containsKey);
        while (!ranked.isEmpty()) {
            VmId dependent = ranked.remove();
            for (VmId needed : needs.getOrDefault(dependent, List.of())) {
                ranks.put(needed, Math.min(rank(needed), rank(dependent) - 1));
                if (unrankedDependents.merge(needed, -1, Integer::sum) == 0) {
                    ranked.add(needed);
                }
            }
        }
    }

    public int rank(VmId id) {
        if (ranks.get(id) instanceof Integer rank) {
            return rank;
        }
        // No chain of dependencies is long enough to reach the next priority.
        return stored.vms().get(id) instanceof Vm vm ? vm.priority().ordinal() * Vm.OWNERSHIP_RECORDS : 0;
    }
}
