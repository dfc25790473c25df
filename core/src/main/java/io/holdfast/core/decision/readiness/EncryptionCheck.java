package io.holdfast.core.decision.readiness;

import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.ClusterCpus;
import io.holdfast.core.decision.placement.EncryptedVms;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.Topic;
import io.holdfast.core.volumes.Succession;
import io.holdfast.core.volumes.Volume;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Names locked keys, and the plain data of encrypted VMs. */
final class EncryptionCheck {
    private EncryptionCheck() {}

    static List<Check> of(StepDraft turn) {
        List<Vm> vms = turn.vms().values().stream().filter(Vm::encrypted).toList();
        Stream<String> originals = turn.volumes().values().stream()
                .filter(old -> old.lineage().replaced()
                        && Succession.isPlainOriginal(turn.volumes().values(), old))
                .map(Volume::name);
        return Stream.of(
                        line(
                                Mark.PROBLEM,
                                Finding.KEYS_LOCKED,
                                vms.stream()
                                        .filter(vm -> EncryptedVms.locked(turn, vm) != null)
                                        .map(Vm::name)),
                        line(
                                Mark.WARNING,
                                Finding.PARTLY_ENCRYPTED,
                                vms.stream().filter(EncryptedVms::partial).map(Vm::name)),
                        line(Mark.WARNING, Finding.PLAIN_ORIGINALS, originals))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Check> line(Mark mark, Finding finding, Stream<String> about) {
        List<String> names = about.toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(new Check(Topic.ENCRYPTION, null, mark, finding, List.of(ClusterCpus.some(names))));
    }
}
