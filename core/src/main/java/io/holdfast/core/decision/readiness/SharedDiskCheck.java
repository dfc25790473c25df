package io.holdfast.core.decision.readiness;

import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.ClusterCpus;
import io.holdfast.core.decision.placement.SharedDiskGroups;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.Topic;
import java.util.List;
import java.util.Optional;

/** Names the VMs that share a disk, and that one host could take down together. */
final class SharedDiskCheck {
    private SharedDiskCheck() {}

    static Optional<Check> of(StepDraft turn) {
        List<String> names = SharedDiskGroups.of(turn.stored()).stream()
                .filter(group -> !keptApart(turn, group))
                .flatMap(List::stream)
                .map(turn::name)
                .distinct()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(new Check(
                        Topic.HA, null, Mark.WARNING, Finding.SHARED_DISK_TOGETHER, List.of(ClusterCpus.some(names))));
    }

    private static boolean keptApart(StepDraft turn, List<VmId> group) {
        return turn.rules().values().stream()
                .anyMatch(rule -> rule instanceof Rule.Apart apart
                        && apart.strict()
                        && apart.vms().containsAll(group)
                        && !SharedDiskGroups.meet(turn, apart));
    }
}
