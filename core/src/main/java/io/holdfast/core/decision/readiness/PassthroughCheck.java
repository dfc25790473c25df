package io.holdfast.core.decision.readiness;

import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.ClusterCpus;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.Topic;
import java.util.List;
import java.util.Optional;

/** Names the VMs that a device of their host keeps from being parked. */
final class PassthroughCheck {
    private PassthroughCheck() {}

    static Optional<Check> of(StepDraft turn) {
        List<String> names = turn.vms().values().stream()
                .filter(Vm::hasPassthrough)
                .map(Vm::name)
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(new Check(
                        Topic.PASSTHROUGH,
                        null,
                        Mark.OK,
                        Finding.PASSTHROUGH_NOT_PARKED,
                        List.of(ClusterCpus.some(names))));
    }
}
