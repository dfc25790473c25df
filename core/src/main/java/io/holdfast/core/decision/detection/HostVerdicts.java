package io.holdfast.core.decision.detection;

import io.holdfast.core.About;
import io.holdfast.core.LeaseView;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.isolation.Mailbox;
import io.holdfast.core.decision.isolation.SignsOfLife;
import io.holdfast.core.decision.placement.Grants;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.decision.recovery.FailoverStory;
import io.holdfast.core.decision.recovery.Gate;
import io.holdfast.core.decision.recovery.GuestFences;
import io.holdfast.core.decision.recovery.ParkedRuns;
import io.holdfast.core.decision.recovery.Patience;
import io.holdfast.core.decision.recovery.Recoveries;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.PeerAnswer;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.policy.Action;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What is held to be wrong with a suspect host, from all that was seen (safety argument, section 5), and what the
 * policy table (section 7) makes of it. A verdict by itself never starts a VM anywhere: that takes a proof.
 */
final class HostVerdicts {
    /**
     * Twice the time limit of a probe. Before peers have been asked for so long, their silence counts for nothing
     * (safety argument, section 5: act on proof).
     */
    private static final long HEARD_NANOS = 1_000_000_000L;

    private HostVerdicts() {}

    static void judge(StepDraft turn, HostId host, LeaseView leases, Patience patience) {
        HostHealth health = turn.health(host);
        Suspicion suspicion = Objects.requireNonNull(health.suspicion());
        if (!health.silentLong(turn.nanos(), turn.settings().silenceNanos())) {
            return;
        }
        FailoverStory.announce(turn, host);
        boolean still = patience.still() && (suspicion.verdict() == Verdict.DEAD || !patience.othersReturn());
        Verdict verdict = decide(turn, host, leases, still, patience.lives());
        if (verdict != suspicion.verdict()) {
            turn.put(host, turn.suspicion(host).withVerdict(verdict));
            tell(turn, host, verdict, leases, still);
        }
        if (verdict == Verdict.DEAD || (verdict != null && still)) {
            for (VmId vm : turn.liveOn(host)) {
                Recoveries.affect(turn, vm, host, verdict, List.of());
            }
        } else if (verdict == Verdict.PARTITIONED) {
            affectPartitioned(turn, host, leases, patience);
        }
    }

    /** @param still hosts that renew see its leases stand still, so the fault is not on the manager's side alone */
    private static @Nullable Verdict decide(
            StepDraft turn, HostId host, LeaseView leases, boolean still, boolean lives) {
        Suspicion suspicion = turn.suspicion(host);
        if (SignsOfLife.powerOff(turn, host, leases)) {
            return Verdict.DEAD;
        }
        int vanished = (turn.suspects.size() < 2 ? 1 : vanished(turn, suspicion)) + Patience.silentInGrace(turn);
        if (!still && vanished >= 2 && 2 * vanished > turn.facts().size()) {
            return Verdict.MANAGER_SIDE;
        }
        if (answers(turn, suspicion, PeerAnswer.AGENT_ANSWERS)) {
            return Verdict.PARTITIONED;
        }
        if (answers(turn, suspicion, PeerAnswer.REFUSED) || answers(turn, suspicion, PeerAnswer.AGENT_SILENT)) {
            return Verdict.AGENT_DOWN;
        }
        Verdict before = suspicion.verdict() == Verdict.MANAGER_SIDE ? null : suspicion.verdict();
        if (still) {
            // A new leader finds a lease that is long stale before it has heard a single peer.
            return lives
                    ? Verdict.PARTITIONED
                    : suspicion.peers().heard(turn.nanos(), HEARD_NANOS) ? Verdict.DEAD : before;
        }
        // A change this long after the host went quiet is a renewal, not the late reading of its last one.
        boolean renewed = suspicion.leaseAliveNanos() - suspicion.sinceNanos()
                > 2_000_000L * LeaseInForce.of(turn, host).renewMillis() + 500_000_000L;
        return renewed && !leases.newest().isEmpty() ? Verdict.PARTITIONED : before;
    }

    private static boolean answers(StepDraft turn, Suspicion suspicion, PeerAnswer answer) {
        for (Map.Entry<HostId, PeerAnswer> entry : suspicion.peers().answers().entrySet()) {
            if (entry.getValue() == answer && turn.health(entry.getKey()).reporting()) {
                return true;
            }
        }
        return false;
    }

    /** How many hosts went silent together with this one, without their power being seen off. */
    private static int vanished(StepDraft turn, Suspicion suspicion) {
        long windowNanos = 1_000_000L * turn.settings().brake().windowMillis();
        int result = 0;
        for (HostId id : turn.suspects) {
            HostHealth other = turn.health(id);
            Suspicion its = other.suspicion();
            if (its != null
                    && !its.power().seenOff()
                    && Math.abs(its.sinceNanos() - suspicion.sinceNanos()) <= windowNanos
                    && other.silentLong(turn.nanos(), turn.settings().silenceNanos())) {
                result++;
            }
        }
        return result;
    }

    private static void tell(StepDraft turn, HostId host, @Nullable Verdict verdict, LeaseView leases, boolean still) {
        String name = turn.name(host);
        FailoverStory.leaseEvidence(turn, host, leases, still ? Verdict.DEAD : verdict);
        if (verdict != Verdict.MANAGER_SIDE) {
            clearManagerSide(turn);
        }
        switch (verdict) {
            case DEAD -> {
                Message why = turn.suspicion(host).power().seenOff() ? Message.DEAD_POWER_OFF : Message.DEAD_NO_SIGN;
                warn(turn, host, Message.HOST_VERDICT_DEAD, name, why.asArgument());
            }
            case PARTITIONED -> {
                warn(turn, host, still ? Message.HOST_VERDICT_CUT_OFF : Message.HOST_VERDICT_PARTITIONED, name);
                if (!still) {
                    turn.raise(Message.ALARM_PARTITIONED, host.value(), List.of(name));
                }
            }
            case AGENT_DOWN -> {
                warn(turn, host, Message.HOST_VERDICT_AGENT_DOWN, name);
                turn.raise(Message.ALARM_AGENT_DOWN, host.value(), List.of(name));
            }
            case MANAGER_SIDE -> {
                String cluster = turn.cluster().id().value();
                boolean told = turn.alarmed(Message.ALARM_MANAGER_SIDE, cluster);
                turn.raise(Message.ALARM_MANAGER_SIDE, cluster, List.of());
                if (!told) {
                    String count = String.valueOf(turn.suspects.size());
                    String all = String.valueOf(turn.facts().size());
                    turn.tell(Message.HOST_VERDICT_MANAGER_SIDE, About.CLUSTER, count, all);
                }
            }
            case STORAGE_LOST, UPLINK_LOST, REBOOTED, VM_ENDED, OPERATOR -> {}
            case null -> {}
        }
    }

    private static void warn(StepDraft turn, HostId host, Message message, String... arguments) {
        if (!FailoverStory.mayBeAway(turn, host)) {
            turn.tell(message, About.of(host), arguments);
        }
    }

    /** The alarm goes when no host has that verdict any more. */
    static void clearManagerSide(StepDraft turn) {
        for (HostId id : turn.suspects) {
            if (turn.health(id).hasVerdict(Verdict.MANAGER_SIDE)) {
                return;
            }
        }
        turn.clear(Message.ALARM_MANAGER_SIDE, turn.cluster().id().value());
    }

    /** Rows (fault, ok, …): what is to leave is stopped through the mailbox. */
    private static void affectPartitioned(StepDraft turn, HostId host, LeaseView leases, Patience patience) {
        boolean fault = leases.businessFault();
        List<Vm> toLeave = new ArrayList<>();
        for (VmId id : turn.liveOn(host)) {
            if (turn.vms().get(id) instanceof Vm vm
                    && turn.placement(id).servingHost().equals(host)
                    && turn.policy(vm)
                                    .action(
                                            true,
                                            false,
                                            fault && !vm.connectedNetworks().isEmpty())
                            != Action.KEEP) {
                toLeave.add(vm);
            }
        }
        Gate.evict(turn, host, toLeave, patience::overByPolicy, Verdict.PARTITIONED, List.of());
        affectWithoutStorage(turn, host, leases, patience);
        if (!turn.haPaused()
                && turn.liveOn(host).stream()
                        .anyMatch(id -> GuestFences.doomed(turn, id) || ParkedRuns.leaves(turn, id))) {
            Mailbox.stopLeaving(turn, host, leases);
        }
    }

    /** Each lease is judged by itself: the host may have lost one datastore, and renew on another. */
    private static void affectWithoutStorage(StepDraft turn, HostId host, LeaseView leases, Patience patience) {
        int lossMillis = LeaseInForce.of(turn, host).lossMillis();
        List<Vm> without = turn.liveOn(host).stream()
                .map(turn.vms()::get)
                .filter(vm -> vm != null
                        && turn.placement(vm.id()).servingHost().equals(host)
                        && leases.newest().stream()
                                .anyMatch(seen -> vm.writableDatastores()
                                                .contains(seen.observation().datastore())
                                        && Grants.expired(turn, host, seen)))
                .toList();
        if (without.isEmpty() || patience.othersReturn()) {
            return;
        }
        without.forEach(vm -> Recoveries.affect(turn, vm.id(), host, Verdict.PARTITIONED, List.of()));
        // A lease that is renewed never expires, so only a letter can end a run that has one.
        if (without.stream()
                .flatMap(vm -> vm.writableDatastores().stream())
                .anyMatch(each -> leases.renewed(each, lossMillis) != 0)) {
            Gate.evict(turn, host, without, patience::over, Verdict.PARTITIONED, List.of());
        }
    }
}
