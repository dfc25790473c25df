package io.holdfast.core.decision.detection;

import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.LeaseView;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.isolation.FencedHosts;
import io.holdfast.core.decision.isolation.IsolationProofs;
import io.holdfast.core.decision.isolation.Mailbox;
import io.holdfast.core.decision.isolation.SignsOfLife;
import io.holdfast.core.decision.recovery.FailoverStory;
import io.holdfast.core.decision.recovery.FlappingStorage;
import io.holdfast.core.decision.recovery.GuestFences;
import io.holdfast.core.decision.recovery.Patience;
import io.holdfast.core.decision.recovery.SanWrites;
import io.holdfast.core.health.Evidence;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.PeerAnswer;
import io.holdfast.core.health.PeerSurvey;
import io.holdfast.core.health.PowerLadder;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.leadership.OperationId;
import io.holdfast.core.patience.BmcSign;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The questions about a suspect host, all side by side (safety argument, section 5): peers probe its management
 * address, its leases are read, its BMC is asked. They harm nobody. What the answers mean is {@link HostVerdicts}'s,
 * what they prove is {@link IsolationProofs}'.
 */
public final class SuspectProbing {
    private static final int PROBERS = 3;
    private static final int PROBE_TIMEOUT_MILLIS = 500;
    private static final long PROBE_AGAIN_NANOS = 1_000_000_000L;
    private static final long PROBE_AGAIN_LATER_NANOS = 5_000_000_000L;
    private static final long POWER_AGAIN_NANOS = 1_000_000_000L;
    private static final long POWER_AGAIN_LATER_NANOS = 5_000_000_000L;
    /** After a sign of life that was seen late, and while the one in the BMC may show a hang. */
    private static final long POWER_SOON_NANOS = 200_000_000L;

    private static final long HANG_SHOWS_NANOS = 3_000_000_000L;
    /** A wrong password is not tried often: BMCs lock users out. */
    private static final long POWER_AGAIN_PASSWORD_NANOS = 30_000_000_000L;

    private static final long EARLY_NANOS = 30_000_000_000L;

    private SuspectProbing() {}

    /**
     * Pursues the suspect hosts. Those that {@link #rests rest} take turns, so a tick costs no more than for a rack.
     */
    public static void tick(StepDraft turn) {
        List<HostId> due = new ArrayList<>();
        for (HostId host : turn.suspects) {
            if (!rests(turn, host)) {
                pursue(turn, host);
            } else if (peersDue(turn, turn.suspicion(host))) {
                due.add(host);
            }
        }
        due.sort(Comparator.comparingLong(host -> turn.suspicion(host).peers().askedNanos()));
        due.stream().limit(Cluster.CROWD).forEach(host -> pursue(turn, host));
    }

    /**
     * Whether a suspect is looked at only when its peers are asked, or an answer is news. That holds in a large cluster
     * for a dead host that has no run left, and for a crowd of hosts that show life.
     */
    private static boolean rests(StepDraft turn, HostId host) {
        Suspicion suspicion = turn.suspicion(host);
        if (suspicion.verdict() == Verdict.DEAD) {
            return settled(turn, host);
        }
        boolean lives =
                suspicion.verdict() == Verdict.MANAGER_SIDE || suspicion.peers().answered() != null;
        return lives && turn.suspects.size() > Cluster.CROWD;
    }

    /** Whether nothing is left to prove against a dead host of a large cluster. It may stay dead for weeks. */
    public static boolean settled(StepDraft turn, HostId host) {
        return turn.hosts().size() > Cluster.CROWD
                && turn.health(host).hasVerdict(Verdict.DEAD)
                && turn.liveOn(host).isEmpty()
                && !SanWrites.mayLand(turn, host)
                && turn.stored().straying().isEmpty();
    }

    /** Asks what is to be asked now, judges, seeks proofs, and forces where that is allowed. */
    public static void pursue(StepDraft turn, HostId host) {
        Suspicion suspicion = turn.health(host).suspicion();
        if (suspicion == null || !turn.leading) {
            return;
        }
        LeaseView leases = LeaseView.of(turn, host);
        if (leases.lastChangeNanos() != 0 && leases.lastChangeNanos() != suspicion.leaseAliveNanos()) {
            turn.put(host, suspicion.withLeaseAlive(leases.lastChangeNanos()));
        }
        if (!leases.businessFault() && !turn.liveOn(host).isEmpty()) {
            turn.put(host, turn.suspicion(host).withBusiness(turn.nanos()));
        }
        contradict(turn, host);
        SignsOfLife.noteLateRenewal(turn, host);
        SignsOfLife.tellContradictions(turn, host, leases);
        askPeers(turn, host);
        Mailbox.wakeParked(turn, host, leases);
        IsolationProofs.endHandedOver(turn, host);
        FlappingStorage.observed(turn, host, leases);
        Patience patience = new Patience(turn, host, leases);
        HostVerdicts.judge(turn, host, leases, patience);
        IsolationProofs.seek(turn, host, leases, patience);
        askPower(turn, host);
    }

    /**
     * A sign of life newer than the first read that said off: the BMC errs, or speaks of another machine. None of the
     * row counts, it begins again (safety argument, section 3: a proof needs the power to be off, not a BMC to say so
     * while the host writes its lease).
     */
    private static void contradict(StepDraft turn, HostId host) {
        HostHealth health = turn.health(host);
        Suspicion suspicion = turn.suspicion(host);
        PowerLadder power = suspicion.power();
        long alive = Math.max(suspicion.aliveNanos(), health.heardNanos());
        if (power.offReads() > 0 && alive > power.firstOffAskedNanos()) {
            turn.put(host, suspicion.withPower(power.contradicted()));
            FailoverStory.rung(turn, host, Message.RUNG_POWER_CONTRADICTED);
        }
    }

    private static boolean peersDue(StepDraft turn, Suspicion suspicion) {
        boolean early = turn.nanos() - suspicion.sinceNanos() < EARLY_NANOS;
        // An answer of a while ago speaks for the host until it is asked again.
        early |= suspicion.power().offReads() > 0;
        long again = early ? PROBE_AGAIN_NANOS : PROBE_AGAIN_LATER_NANOS;
        long asked = suspicion.peers().askedNanos();
        return asked == 0 || turn.nanos() - asked >= again;
    }

    private static void askPeers(StepDraft turn, HostId host) {
        Suspicion suspicion = turn.suspicion(host);
        PeerSurvey peers = suspicion.peers();
        if (!peersDue(turn, suspicion)) {
            return;
        }
        PSortedMap<HostId, OperationId> round = TreePMap.empty();
        for (HostId prober : probers(turn, host)) {
            OperationId operation = turn.nextOperation();
            round = round.plus(prober, operation);
            turn.commands.add(new Command.ProbePeer(
                    operation, turn.epoch(), prober, host, turn.host(host).managementAddress(), PROBE_TIMEOUT_MILLIS));
        }
        turn.put(host, suspicion.withPeers(peers.ask(round, turn.nanos())));
    }

    /**
     * The next reporting hosts after this one in the order of ids, around the end: another set for each host, the same
     * each time. In a stretched cluster each site that reports has one among them: the link may be what has failed.
     */
    private static List<HostId> probers(StepDraft turn, HostId host) {
        List<HostId> probers = new ArrayList<>(peers(turn, host).limit(PROBERS).toList());
        if (!turn.host(host).site().isEmpty()) {
            Set<String> asked = new HashSet<>();
            probers.forEach(peer -> asked.add(turn.host(peer).site()));
            for (HostId peer : peers(turn, host).toList()) {
                if (asked.add(turn.host(peer).site())) {
                    probers.add(peer);
                }
            }
        }
        return probers;
    }

    private static Stream<HostId> peers(StepDraft turn, HostId host) {
        return Stream.of(turn.health.tailMap(host, false), turn.health.headMap(host, false))
                .flatMap(part -> part.values().stream())
                .filter(HostHealth::reporting)
                .map(HostHealth::host);
    }

    /** A peer has answered. */
    public static void probed(StepDraft turn, Event.PeerProbed event) {
        Suspicion suspicion = turn.health(event.target()).suspicion();
        if (!turn.leading
                || suspicion == null
                || !event.operation().equals(suspicion.peers().pending().get(event.prober()))) {
            return;
        }
        PeerAnswer before = suspicion.peers().answers().get(event.prober());
        turn.put(
                event.target(),
                suspicion.withPeers(suspicion.peers().answer(event.prober(), event.answer(), turn.nanos())));
        if (before != event.answer()) {
            FailoverStory.see(
                    turn,
                    event.target(),
                    Evidence.Plane.MANAGEMENT,
                    Message.SEEN_PEER,
                    turn.name(event.prober()),
                    event.answer().message().asArgument());
        }
        if (before != event.answer() || !rests(turn, event.target())) {
            pursue(turn, event.target());
        }
    }

    private static void askPower(StepDraft turn, HostId host) {
        Suspicion suspicion = turn.health(host).suspicion();
        Bmc bmc = turn.host(host).bmc();
        if (suspicion == null || bmc == null) {
            return;
        }
        PowerLadder power = suspicion.power();
        boolean pending = power.asked() != null && turn.nanos() - power.askedNanos() < bmc.answerLostNanos();
        if (pending || turn.nanos() - power.answeredNanos() < pause(turn, host, suspicion)) {
            return;
        }
        OperationId operation = turn.nextOperation();
        turn.put(host, suspicion.withPower(power.ask(operation, SignsOfLife.doubts(turn, suspicion), turn.nanos())));
        turn.commands.add(new Command.ReadPower(operation, host, bmc));
    }

    /**
     * How long after the last answer the next read is asked. The second read after a first "off", and the one after a
     * power-off, are asked at once.
     */
    private static long pause(StepDraft turn, HostId host, Suspicion suspicion) {
        PowerLadder power = suspicion.power();
        PowerState last = power.last();
        boolean unfinished = !turn.liveOn(host).isEmpty() || GuestFences.awaited(turn, host);
        boolean early = turn.nanos() - suspicion.sinceNanos() < EARLY_NANOS;
        if (last == null) {
            return 0;
        }
        if (last == PowerState.WRONG_PASSWORD) {
            return POWER_AGAIN_PASSWORD_NANOS;
        }
        boolean confirming = power.offReads() == 1
                || (power.offAcceptedNanos() != 0 && power.answeredNanos() < power.offAcceptedNanos());
        if (unfinished && confirming) {
            return 0;
        }
        boolean mayHang = !turn.health(host).sign().equals(BmcSign.NONE)
                && turn.nanos() - suspicion.sinceNanos() < HANG_SHOWS_NANOS;
        if (unfinished && (mayHang || (early && last == PowerState.OFF && power.offReads() == 0))) {
            return POWER_SOON_NANOS;
        }
        return unfinished && early ? POWER_AGAIN_NANOS : POWER_AGAIN_LATER_NANOS;
    }

    /** The BMC has answered a read. */
    public static void powerRead(StepDraft turn, Event.PowerRead event) {
        if (turn.leading && turn.hosts().containsKey(event.host())) {
            SignsOfLife.heard(turn, event);
        }
        Suspicion suspicion = turn.health(event.host()).suspicion();
        if (!turn.leading
                || suspicion == null
                || !event.operation().equals(suspicion.power().asked())) {
            return;
        }
        PowerLadder before = suspicion.power();
        PowerLadder power = before.answer(event.power(), turn.nanos());
        turn.put(event.host(), suspicion.withPower(power));
        if (event.sign() != Event.PowerRead.NO_SIGN) {
            SignsOfLife.readSign(turn, event, before.askedNanos());
        }
        FencedHosts.read(turn, event.host(), power);
        if (before.last() != event.power() || power.offReads() == 2) {
            FailoverStory.see(
                    turn,
                    event.host(),
                    Evidence.Plane.POWER,
                    Message.SEEN_POWER,
                    event.power().message().asArgument(),
                    String.valueOf(turn.now.millisSince(before.askedNanos())));
        }
        FailoverStory.powerRung(turn, event.host(), event.power(), event.detail());
        pursue(turn, event.host());
    }

    /** The BMC has answered a power-off. Nothing is proven by that: the power is read back. */
    public static void powerOffDone(StepDraft turn, Event.PowerOffDone event) {
        if (turn.leading && event.accepted() && turn.facts().get(event.host()) instanceof HostFacts facts) {
            turn.put(facts.withPower(facts.power().switchedOff(turn.wall())));
        }
        Suspicion suspicion = turn.health(event.host()).suspicion();
        if (!turn.leading
                || suspicion == null
                || !event.operation().equals(suspicion.power().offCommand())) {
            return;
        }
        turn.put(event.host(), suspicion.withPower(suspicion.power().switchedOff(event.accepted(), turn.nanos())));
        if (!event.accepted()) {
            FailoverStory.rung(turn, event.host(), Message.RUNG_POWER_OFF_FAILED, event.detail());
        }
        pursue(turn, event.host());
    }
}
