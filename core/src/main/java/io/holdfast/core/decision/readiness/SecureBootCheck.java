package io.holdfast.core.decision.readiness;

import io.holdfast.core.State;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.Topic;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Names the running VMs that lack Microsoft's Secure Boot certificates of 2023. */
public final class SecureBootCheck {
    private static final int MOST_NAMES = 20;

    private SecureBootCheck() {}

    /** @param outdated the VMs that a host has last named; it counts only for those that still run there */
    public static Optional<Check> of(State state, Function<HostId, Set<VmId>> outdated) {
        List<String> names = state.vms().values().stream()
                .filter(vm -> state.guestPlacement(vm.id()) instanceof Placement placement
                        && placement.live()
                        && outdated.apply(placement.servingHost()).contains(vm.id()))
                .map(Vm::name)
                .sorted()
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        String some = String.join(", ", names.subList(0, Math.min(names.size(), MOST_NAMES)));
        List<String> arguments = List.of(String.valueOf(names.size()), some, names.getFirst());
        return Optional.of(new Check(Topic.SECURE_BOOT, null, Mark.WARNING, Finding.SECURE_BOOT_OLD, arguments));
    }
}
