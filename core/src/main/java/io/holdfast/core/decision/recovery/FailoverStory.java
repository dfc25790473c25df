package io.holdfast.core.decision.recovery;

import io.holdfast.core.About;
import io.holdfast.core.LeaderMemory;
import io.holdfast.core.LeaseView;
import io.holdfast.core.StepDraft;
import io.holdfast.core.health.Evidence;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.isolation.ProofAttempt;
import io.holdfast.core.recovery.Failover;
import io.holdfast.core.recovery.FailoverId;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.RestartLine;
import io.holdfast.core.recovery.VmOutcome;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Writes the story of each failure into its {@link Failover}: evidence, rungs, outcomes, and its end. */
public final class FailoverStory {
    /** Evidence of one failover beyond this is left out: the story would become unreadable. */
    private static final int EVIDENCE_LIMIT = 200;

    private static final long SAME_STORY_MILLIS = 60_000;

    private FailoverStory() {}

    /** The latest open failover about this host as a whole, or null. Those about one VM's process do not count. */
    public static @Nullable Failover openFor(StepDraft turn, HostId host) {
        Failover latest = null;
        for (Failover failover : turn.failovers.values()) {
            boolean about = failover.open()
                    && failover.verdict() != Verdict.VM_ENDED
                    && failover.hosts().contains(host);
            if (about && (latest == null || failover.openedWallMillis() >= latest.openedWallMillis())) {
                latest = failover;
            }
        }
        return latest;
    }

    /**
     * The open story to which this failure of a VM's host belongs, or null. A story that is open only because a VM
     * still waits for room is over as far as the host is concerned: when the host fails again, that is another one.
     */
    static @Nullable Failover sameStory(StepDraft turn, HostId host, VmId vm) {
        Failover present = openFor(turn, host);
        if (present == null) {
            return null;
        }
        VmOutcome outcome = outcomeOf(present, vm);
        if (outcome != null) {
            return outcome.done() ? null : present;
        }
        boolean lately = turn.wall() - present.openedWallMillis() < SAME_STORY_MILLIS;
        boolean seeking = present.vms().stream().anyMatch(each -> !each.done() && each.provenWallMillis() == 0);
        return lately || seeking ? present : null;
    }

    /** Opens a failover, or gives the open one to which this belongs, with the verdict brought up to date. */
    static Failover open(StepDraft turn, HostId host, Verdict verdict, List<Evidence> evidence, VmId vm) {
        Failover present = verdict == Verdict.VM_ENDED ? null : sameStory(turn, host, vm);
        if (present != null) {
            if (present.verdict() != verdict && present.verdict() != Verdict.DEAD) {
                present = present.withVerdict(verdict);
                turn.put(present);
            }
            return present;
        }
        Suspicion suspicion = turn.health(host).suspicion();
        FailoverId id = new FailoverId("f" + turn.nextOperation());
        Failover failover = new Failover(
                id,
                List.of(host),
                verdict,
                suspicion == null ? turn.wall() : suspicion.sinceWallMillis(),
                turn.wall(),
                0,
                suspicion == null ? evidence : concat(suspicion.evidence(), evidence),
                List.of(),
                List.of());
        turn.put(failover);
        return failover;
    }

    private static List<Evidence> concat(List<Evidence> first, List<Evidence> second) {
        List<Evidence> result = new ArrayList<>(first);
        result.addAll(second);
        return result;
    }

    /** One thing was seen of a host: kept with its suspicion and with the open failover about it. */
    public static void see(StepDraft turn, HostId host, Evidence.Plane plane, Message message, String... arguments) {
        Suspicion suspicion = turn.health(host).suspicion();
        long offset = suspicion == null ? 0 : turn.now.millisSince(suspicion.sinceNanos());
        Evidence evidence = new Evidence(host, plane, turn.wall(), offset, message, List.of(arguments));
        if (suspicion != null) {
            turn.put(host, suspicion.withEvidence(evidence));
        }
        Failover failover = openFor(turn, host);
        if (turn.leading && failover != null && failover.evidence().size() < EVIDENCE_LIMIT) {
            turn.put(failover.withEvidence(concat(failover.evidence(), List.of(evidence))));
        }
    }

    /** The latest outcome of one rung, for the open failover about this host; a rung once proven keeps its outcome. */
    public static void rung(StepDraft turn, HostId host, Message message, String... arguments) {
        if (openFor(turn, host) instanceof Failover failover) {
            rung(turn, failover, ProofAttempt.of(host, turn.wall(), message, arguments));
        }
    }

    private static void rung(StepDraft turn, Failover failover, ProofAttempt rung) {
        List<ProofAttempt> rungs = new ArrayList<>();
        boolean placed = false;
        for (ProofAttempt present : failover.rungs()) {
            boolean same = present.kind() == rung.kind() && present.host().equals(rung.host());
            if (same && (present.outcome() == ProofAttempt.Outcome.PROVEN || sameOutcome(present, rung))) {
                return;
            }
            rungs.add(same ? rung : present);
            placed |= same;
        }
        if (!placed) {
            rungs.add(rung);
        }
        turn.put(failover.withRungs(rungs));
    }

    private static boolean sameOutcome(ProofAttempt one, ProofAttempt other) {
        return one.outcome() == other.outcome()
                && one.message() == other.message()
                && one.arguments().equals(other.arguments());
    }

    /** A VM belongs to this failover from now on. Twice is once. */
    static void addVm(StepDraft turn, FailoverId id, VmOutcome outcome) {
        Failover failover = turn.failovers.get(id);
        if (failover == null || outcomeOf(failover, outcome.vm()) != null) {
            return;
        }
        List<VmOutcome> vms = new ArrayList<>(failover.vms());
        vms.add(outcome);
        turn.put(failover.withVms(vms));
    }

    static @Nullable VmOutcome outcomeOf(Failover failover, VmId vm) {
        for (VmOutcome outcome : failover.vms()) {
            if (outcome.vm().equals(vm)) {
                return outcome;
            }
        }
        return null;
    }

    /** Changes the outcome of one VM, and closes the failover when that was the last one open. */
    static void outcome(StepDraft turn, @Nullable FailoverId id, VmId vm, UnaryOperator<VmOutcome> change) {
        Failover failover = id == null ? null : turn.failovers.get(id);
        if (failover == null || !failover.open()) {
            return;
        }
        List<VmOutcome> vms = new ArrayList<>(failover.vms());
        vms.replaceAll(outcome -> outcome.vm().equals(vm) && !outcome.done() ? change.apply(outcome) : outcome);
        if (!vms.equals(failover.vms())) {
            turn.put(failover.withVms(vms));
            closeIfDone(turn, failover.id());
        }
    }

    /** The VM runs again. If HA has done that, its history says so in one line. */
    static void tellRestart(StepDraft turn, Recovery of, HostId host) {
        Long reset = turn.resetting.get(of.vm());
        turn.resetting = turn.resetting.minus(of.vm());
        Failover failover = of.failover() == null ? null : turn.failovers.get(of.failover());
        String cause;
        long downMillis;
        if (failover != null && outcomeOf(failover, of.vm()) instanceof VmOutcome outcome) {
            cause = RestartLine.cause(failover, turn.name(outcome.fromHost()));
            downMillis = turn.wall() - RestartLine.downSince(failover);
            turn.booting = turn.booting.plus(of.vm(), new LeaderMemory.Booting(failover.id(), turn.nanos()));
        } else if (reset != null && of.leaving()) {
            cause = Message.WHY_HUNG.asArgument();
            downMillis = turn.now.millisSince(reset);
        } else {
            return;
        }
        About about = About.of(host, of.vm()).in(of.failover());
        turn.tell(Message.VM_RESTARTED_BY_HA, about, turn.name(of.vm()), cause, RestartLine.duration(downMillis));
    }

    /** What has become of the VM of this recovery. */
    static void result(StepDraft turn, Recovery of, VmOutcome.Result result, Message why, List<String> arguments) {
        outcome(turn, of.failover(), of.vm(), outcome -> outcome.withResult(result, why, arguments));
    }

    private static void closeIfDone(StepDraft turn, FailoverId id) {
        Failover failover = turn.failovers.get(id);
        if (failover == null || !failover.vms().stream().allMatch(VmOutcome::done)) {
            return;
        }
        turn.put(failover.close(turn.wall()));
        long running = failover.vms().stream()
                .filter(outcome ->
                        outcome.result() == VmOutcome.Result.RUNNING || outcome.result() == VmOutcome.Result.KEPT)
                .count();
        turn.tell(
                Message.FAILOVER_CLOSED,
                About.of(failover.hosts().getFirst()).in(failover.id()),
                failover.id().value(),
                String.valueOf(running),
                String.valueOf(failover.vms().size()));
    }

    /** What was already known of the rungs when a failover opens. */
    static void openingRungs(StepDraft turn, HostId host) {
        Suspicion suspicion = turn.health(host).suspicion();
        if (suspicion == null) {
            return;
        }
        if (turn.host(host).bmc() == null) {
            rung(turn, host, Message.RUNG_POWER_NO_BMC);
        } else if (suspicion.power().last() != null) {
            powerRung(turn, host, suspicion.power().last(), "");
        } else {
            rung(turn, host, Message.RUNG_POWER_ASKED);
        }
    }

    /** Writes the rung of a proof that has been had into the story that it belongs to. */
    static void rungProven(StepDraft turn, FailoverId id, Proof proof) {
        ProofAttempt.Kind kind = switch (proof) {
            case Proof.PoweredOff off ->
                off.how() == Proof.PoweredOff.How.AFTER_COMMAND
                        ? ProofAttempt.Kind.POWER_OFF_COMMAND
                        : ProofAttempt.Kind.POWER_SEEN_OFF;
            case Proof.LeaseExpired ignored -> ProofAttempt.Kind.LEASE_EXPIRED;
            case Proof.ProcessEnded ignored -> ProofAttempt.Kind.PROCESS_ENDED;
            case Proof.OperatorConfirmed ignored -> ProofAttempt.Kind.OPERATOR;
            case Proof.LockedOut ignored -> ProofAttempt.Kind.LOCKED_OUT;
        };
        ProofText text = ProofText.of(turn, proof);
        if (turn.failovers.get(id) instanceof Failover failover) {
            var proven = ProofAttempt.Outcome.PROVEN;
            rung(
                    turn,
                    failover,
                    new ProofAttempt(proof.host(), kind, proven, turn.wall(), text.message(), text.arguments()));
        }
    }

    public static void powerRung(StepDraft turn, HostId host, PowerState power, String detail) {
        switch (power) {
            case ON -> rung(turn, host, Message.RUNG_POWER_ON);
            case OFF -> rung(turn, host, Message.RUNG_POWER_ASKED);
            case UNREACHABLE -> rung(turn, host, Message.RUNG_POWER_NO_ANSWER);
            case WRONG_PASSWORD -> {
                rung(turn, host, Message.RUNG_POWER_WRONG_PASSWORD);
                String text = Message.RUNG_POWER_WRONG_PASSWORD.asArgument();
                turn.raise(Message.ALARM_BMC, host.value(), List.of(turn.name(host), text));
            }
            case ERROR -> rung(turn, host, Message.RUNG_POWER_ERROR, detail);
        }
    }

    /** The host has missed as many reports as the cluster allows, or a failover was opened: people are told. */
    public static void announce(StepDraft turn, HostId host) {
        Suspicion suspicion = turn.health(host).suspicion();
        if (suspicion == null || suspicion.announced()) {
            return;
        }
        turn.put(host, suspicion.announce());
        turn.raise(Message.ALARM_HOST_DOWN, host.value(), List.of(turn.name(host)));
        if (mayBeAway(turn, host)) {
            turn.tell(Message.HOST_AWAY, About.of(host), turn.name(host));
            return;
        }
        turn.tell(
                Message.HOST_SUSPECT,
                About.of(host),
                turn.name(host),
                suspicion.cause().asArgument(suspicion.causeArguments()));
    }

    /** An empty host in maintenance is there to be switched off. Its alarm tells that it is; events warn of nothing. */
    public static boolean mayBeAway(StepDraft turn, HostId host) {
        return turn.host(host).admin() == AdminState.MAINTENANCE
                && turn.liveOn(host).isEmpty();
    }

    /** What was seen of the leases at this instant becomes part of the story. */
    public static void leaseEvidence(StepDraft turn, HostId host, LeaseView leases, @Nullable Verdict verdict) {
        for (LeaseView.Seen seen : leases.newest()) {
            String datastore = turn.name(seen.observation().datastore());
            String observer = turn.name(seen.observer());
            if (verdict == Verdict.PARTITIONED) {
                see(turn, host, Evidence.Plane.STORAGE, Message.SEEN_LEASE_ALIVE, datastore, observer);
            } else {
                String unchanged = String.valueOf(seen.observation().unchangedMillis());
                see(turn, host, Evidence.Plane.STORAGE, Message.SEEN_LEASE, datastore, observer, unchanged);
            }
        }
    }
}
