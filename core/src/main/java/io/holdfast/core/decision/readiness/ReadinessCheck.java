package io.holdfast.core.decision.readiness;

import io.holdfast.core.Now;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.UnfinishedDisks;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.Protection;
import io.holdfast.core.readiness.Readiness;
import io.holdfast.core.readiness.Reserve;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.volumes.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Answers "is everything protected?" from what is known at one instant. */
public final class ReadinessCheck {
    private ReadinessCheck() {}

    /** Judges a cluster. */
    public static Readiness of(State state, Now now, ManagerFacts facts) {
        return of(state, now, facts, ReserveProof::of);
    }

    /** Judges a cluster with another proof of its reserve. */
    public static Readiness of(State state, Now now, ManagerFacts facts, Function<Occupancy, Reserve> proof) {
        return of(state, now, facts, occupancy -> HostFailures.of(occupancy, null), proof);
    }

    /**
     * Judges a cluster.
     *
     * @param planner {@link HostFailures#of}
     * @param proof {@link ReserveProof#of}, or what remembers its answers; not asked during a failover
     */
    public static Readiness of(
            State state,
            Now now,
            ManagerFacts facts,
            Function<Occupancy, HostFailures> planner,
            Function<Occupancy, Reserve> proof) {
        StepDraft turn = new StepDraft(state, now);
        HostFailures plans = planner.apply(Occupancy.of(turn));
        Occupancy occupancy = plans.occupancy();
        List<Check> checks = new ArrayList<>(ClusterChecks.of(turn, facts));
        SharedDiskCheck.of(turn).ifPresent(checks::add);
        checks.addAll(EncryptionCheck.of(turn));
        PassthroughCheck.of(turn).ifPresent(checks::add);
        Map<HostId, FailureAhead> failures = new TreeMap<>();
        for (Host host : turn.hosts().values()) {
            FailureAhead failure = new FailureAhead(turn, facts, host, plans.planFor(host.id()));
            failures.put(host.id(), failure);
            checks.addAll(new HostChecks(turn, facts, host, failure).all());
        }
        Map<VmId, Protection> vms = new TreeMap<>();
        List<Volume> unfinished = UnfinishedDisks.volumes(turn);
        for (Vm vm : turn.vms().values()) {
            vms.put(vm.id(), VmProtection.of(turn, vm, failures, unfinished));
        }
        if (turn.settings().reserve().wanted()) {
            Check reserve = ReserveCheck.failoverUnderWay(state)
                    ? ReserveCheck.line(Mark.UNKNOWN, Finding.RESERVE_IN_USE)
                    : ReserveCheck.line(turn, occupancy, proof.apply(occupancy), vms);
            checks.add(1, reserve); // After the line about HA.
        }
        return new Readiness(checks, vms);
    }

    /**
     * What is to be shown of a VM that was judged a while ago: green only if nothing that is known by now speaks
     * against it.
     *
     * @param judged null: never
     */
    public static Protection still(State state, Vm vm, @Nullable Protection judged) {
        if (judged == null) {
            return Protection.missing(Finding.VM_UNKNOWN);
        }
        if (!judged.holds()) {
            return judged;
        }
        if (state.cluster().settings().haMode() != HaMode.ACTIVE) {
            return Protection.missing(Finding.VM_HA_PAUSED);
        }
        Placement placement = state.placements().get(vm.id());
        HostId on = placement == null || !placement.live() ? null : placement.servingHost();
        HostHealth health = on == null ? null : state.health().get(on);
        if (on == null || health == null) {
            return Protection.missing(Finding.VM_NOT_RUNNING);
        }
        Host host = state.hosts().get(on);
        return health.reporting()
                ? judged
                : Protection.missing(Finding.VM_HOST_SILENT, host == null ? on.value() : host.name());
    }
}
