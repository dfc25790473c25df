package io.holdfast.manager.frame.http;

import io.holdfast.core.State;
import io.holdfast.core.TimelineEntry;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Message;
import io.holdfast.manager.frame.store.Ledger;
import io.holdfast.manager.frame.store.TimelineRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Which VMs have had a name, by the timeline. The line that ends a name is younger than each line that uses it, so it
 * is kept at least as long. Thread-safe.
 */
final class FormerVmNames {
    /** In the line of a request, behind the actor and the deed. */
    private static final int SUBJECT_AT = 2;

    private final Ledger ledger;
    private final Map<String, Set<VmId>> bearers = new HashMap<>();
    private List<Map<VmId, Vm>> readFor = List.of();
    private long lastLine;

    FormerVmNames(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Reads the database only if a VM of these clusters has changed since the last call. */
    synchronized Set<VmId> bearersOf(String name, List<State> states) {
        if (changed(states)) {
            for (TimelineRecord line : ledger.vmNamings(lastLine)) {
                note(line.entry());
                lastLine = line.id();
            }
            readFor = states.stream().<Map<VmId, Vm>>map(State::vms).toList();
        }
        return Set.copyOf(bearers.getOrDefault(name, Set.of()));
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean changed(List<State> states) {
        return states.size() != readFor.size()
                || IntStream.range(0, states.size())
                        .anyMatch(at -> states.get(at).vms() != readFor.get(at));
    }

    private void note(TimelineEntry line) {
        boolean renamed = line.message() == Message.VM_RENAMED;
        if (line.vm() instanceof VmId vm && (renamed || line.message() == Message.OPERATOR_DID)) {
            bearers.computeIfAbsent(line.arguments().get(renamed ? 0 : SUBJECT_AT), _ -> new HashSet<>())
                    .add(vm);
        }
    }
}
