package io.holdfast.core.decision.recovery;

import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.RetentionPermits;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.HostFacts.RetainedRun;
import io.holdfast.core.health.HostFacts.Retention;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Waiting;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An expired lease shows that a run is frozen. Where its host has a {@link RetentionPermits permit}, the kernel may
 * still retain writes of that run, and sends them whenever the server is back. So its volumes are stored with the host,
 * and only a writer that locks the former one out may open them. That lasts until the host has reported the end of the
 * process, or is removed.
 */
public final class RetainedWrites {
    private RetainedWrites() {}

    /** A run has ended by these proofs, and not by its agent's word. */
    static void ended(StepDraft turn, Placement run, List<Proof> proofs) {
        if (proofs.stream().noneMatch(RetainedWrites::endsProcess)) {
            note(turn, run.host(), run.vm(), run.run());
        }
    }

    private static boolean endsProcess(Proof proof) {
        return proof instanceof Proof.PoweredOff
                || proof instanceof Proof.OperatorConfirmed
                || (proof instanceof Proof.ProcessEnded ended
                        && ended.how() != Proof.ProcessEnded.How.NEW_GENERATION
                        && ended.how() != Proof.ProcessEnded.How.RETAINING);
    }

    /** Whether it is stored that the host of this run may retain some of its writes. */
    public static boolean permitted(StepDraft turn, Placement run) {
        return turn.facts().get(run.host()) instanceof HostFacts facts
                && facts.retention().datastores().stream().anyMatch(id -> run.generationOn(id) != 0);
    }

    private static void note(StepDraft turn, HostId host, VmId id, long run) {
        if (!(turn.facts().get(host) instanceof HostFacts facts)
                || !(turn.vms().get(id) instanceof Vm vm)
                || vm.sharesDisks()
                || vm.hasPassthrough()
                || (vm.onStandby() && vm.part().workOf(run) != null)) {
            return;
        }
        Retention before = facts.retention();
        List<String> volumes = vm.disks().stream()
                .filter(disk -> !disk.readOnly() && before.datastores().contains(disk.datastore()))
                .map(disk -> WritesInFlight.key(turn, disk))
                .toList();
        if (!volumes.isEmpty()
                && before.runs().stream().noneMatch(each -> each.vm().equals(id) && each.run() == run)) {
            List<RetainedRun> runs = new ArrayList<>(before.runs());
            runs.add(new RetainedRun(id, run, volumes));
            turn.put(facts.withRetention(new Retention(before.datastores(), runs)));
        }
    }

    /**
     * Forgets the runs that this report no longer lists: a process is gone only after its writes. It also notes those
     * that were given up, which a restored database may not know.
     */
    public static void reported(StepDraft turn, HostId host, Report report) {
        if (!(turn.facts().get(host) instanceof HostFacts facts)
                || facts.retention().equals(Retention.NONE)) {
            return;
        }
        List<RetainedRun> left = new ArrayList<>();
        for (RetainedRun each : facts.retention().runs()) {
            if (!report.inventoryComplete() || lives(report.status(each.vm(), each.run()))) {
                left.add(each);
            } else {
                WritesInFlight.released(turn, each.volumes());
            }
        }
        if (left.size() < facts.retention().runs().size()) {
            turn.put(facts.withRetention(new Retention(facts.retention().datastores(), left)));
        }
        for (VmStatus status : report.vms()) {
            if (lives(status) && turn.live(status.vm(), host, status.run()) == null) {
                note(turn, host, status.vm(), status.run());
            }
        }
    }

    private static boolean lives(@Nullable VmStatus status) {
        return status != null && status.state() != VmState.ENDED;
    }

    /** A host that may still send a write to this disk; null: there is none. */
    public static @Nullable HostId holder(StepDraft turn, Disk disk) {
        for (HostFacts facts : turn.facts().values()) {
            for (RetainedRun each : facts.retention().runs()) {
                if (!disk.readOnly() && each.volumes().contains(WritesInFlight.key(turn, disk))) {
                    return facts.host();
                }
            }
        }
        return null;
    }

    /**
     * Why this VM's next run must not begin; null: it may.
     *
     * @param host where it would begin; null: it locks nobody out on any host
     */
    static @Nullable Waiting obstacle(StepDraft turn, Vm vm, @Nullable HostId host) {
        for (Disk disk : vm.disks()) {
            if ((host == null || !FileLockOut.atStart(turn, vm, host, disk))
                    && holder(turn, disk) instanceof HostId holder) {
                return new Waiting(Waiting.Reason.RETAINED_WRITES, List.of(turn.name(holder)));
            }
        }
        return null;
    }

    /** Whether no write of this parked run was cancelled, so that its guest repeats none. */
    static boolean allRetained(StepDraft turn, Placement run) {
        HostHealth health = turn.health(run.host());
        return health.suspicion() == null
                && run.generations().stream()
                        .allMatch(each -> health.lease(each.datastore()) instanceof LeaseStatus lease
                                && lease.legs().retainsWrites());
    }
}
