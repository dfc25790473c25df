package io.holdfast.core.decision.isolation;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.About;
import io.holdfast.core.LeaseView;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.Grants;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.decision.recovery.FailoverStory;
import io.holdfast.core.decision.recovery.Gate;
import io.holdfast.core.decision.recovery.Patience;
import io.holdfast.core.decision.recovery.Recoveries;
import io.holdfast.core.decision.recovery.RetainedWrites;
import io.holdfast.core.decision.recovery.RunEnds;
import io.holdfast.core.guests.GuestFence;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.SlotVm;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Qualification;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.isolation.ProofAttempt;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Seeks isolation proofs for the runs on a host (safety argument, section 3): all of them side by side, the first to
 * cover <b>every</b> writable disk of a VM wins.
 */
public final class IsolationProofs {
    private static final long HAND_OVER_WAIT_MILLIS = 120_000;

    private IsolationProofs() {}

    /**
     * Looks at everything known of a host that does not report. A run ends when it is proven to have no writer and its
     * guest is lost anyway, or the {@link Gate} lets it. For the others that have passed there, force is used.
     */
    public static void seek(StepDraft turn, HostId host, LeaseView leases, Patience patience) {
        Proof whole = poweredOff(turn, host, leases);
        // A look at all observers costs much in a large cluster, and a dead host is pursued for as long as it is dead.
        LeaseView runs = turn.liveOn(host).isEmpty() ? leases : LeaseView.withRuns(turn, host);
        PowerFencing force = new PowerFencing(turn, host, leases, patience);
        Map<VmId, List<Proof>> held = new HashMap<>();
        List<Vm> guests = new ArrayList<>();
        for (VmId id : turn.liveOn(host)) {
            Placement placement = turn.liveHere(id, host);
            boolean off = whole != null && SignsOfLife.unseen(turn, placement, leases) == null;
            List<Proof> proofs = off ? List.of(whole) : forRun(turn, placement, leases, runs);
            if (!proofs.isEmpty() && !mayBeWoken(turn, placement, proofs, runs)) {
                endByProof(turn, placement, proofs, leases);
            } else if (turn.vms().get(id) instanceof Vm vm && (!proofs.isEmpty() || force.reaches(vm))) {
                held.put(id, proofs);
                guests.add(vm);
            }
        }
        List<VmId> passed = Gate.pass(turn, host, guests, patience::over, verdict(turn, host), List.of());
        force.use(passed, id -> held.getOrDefault(id, List.of()).isEmpty());
        for (VmId id : passed) {
            if (held.get(id) instanceof List<Proof> proofs && !proofs.isEmpty()) {
                endByProof(turn, turn.liveHere(id, host), proofs, leases);
            }
        }
        StorageFencing.afterLastRun(turn, host, leases, whole != null);
        StrayRuns.seek(turn, host, leases);
        if (!leases.newest().isEmpty()) {
            watchRung(turn, host, leases);
        }
    }

    /** A person replaces this suspect host. Each run with a proof ends if the {@link Gate} lets it, without force. */
    public static void endForReplacement(StepDraft turn, HostId host) {
        LeaseView leases = LeaseView.of(turn, host);
        LeaseView runs = LeaseView.withRuns(turn, host);
        Map<VmId, List<Proof>> held = new HashMap<>();
        List<Vm> guests = new ArrayList<>();
        for (VmId id : turn.liveOn(host)) {
            List<Proof> proofs = forRun(turn, turn.liveHere(id, host), leases, runs);
            if (!proofs.isEmpty() && turn.vms().get(id) instanceof Vm vm) {
                held.put(id, proofs);
                guests.add(vm);
            }
        }
        for (VmId id : Gate.passForReplacement(turn, host, guests, new Patience(turn, host, leases)::over)) {
            endByProof(turn, turn.liveHere(id, host), requireNonNull(held.get(id)), leases);
        }
    }

    /** These proofs only show that the run does not write: its guest may be parked. A lock-out has cost it already. */
    private static boolean mayBeWoken(StepDraft turn, Placement run, List<Proof> proofs, LeaseView runs) {
        return switch (proofs.getFirst()) {
            case Proof.ProcessEnded ended ->
                ended.how() == Proof.ProcessEnded.How.NEW_GENERATION && runs.stillLists(run);
            default ->
                proofs.stream().allMatch(Proof.LeaseExpired.class::isInstance) && !Gate.endsWithItsLease(turn, run);
        };
    }

    /**
     * Why a run that was given up can't answer any more; null: it may. One lost lease is enough, on Ceph too: the
     * keeper parks or kills the run, and nobody wakes it.
     */
    static @Nullable Proof silence(StepDraft turn, Placement stray, LeaseView leases) {
        Proof off = poweredOff(turn, stray.host(), leases);
        if (off != null && SignsOfLife.unseen(turn, stray, leases) == null) {
            return off;
        }
        for (LeaseGeneration lease : stray.generations()) {
            if (leases.generation(lease.datastore()) > lease.generation() && !Grants.mayWrite(turn, stray.host())) {
                return turn.ended(stray, EndCause.SELF_FENCED, Proof.ProcessEnded.How.NEW_GENERATION);
            }
            Proof expired = leaseExpired(turn, stray, lease.datastore(), leases);
            if (expired != null && GuestFence.silences(expired)) {
                return expired;
            }
        }
        return null;
    }

    /** For the failovers of hosts that are not suspect. */
    public static void seekOnReportingHosts(StepDraft turn) {
        for (var failover : turn.failovers.values()) {
            for (HostId host : failover.hosts()) {
                if (!turn.suspects.contains(host)
                        && !turn.liveOn(host).isEmpty()
                        && turn.hosts().containsKey(host)) {
                    seekForIsolating(turn, host);
                }
            }
        }
    }

    /**
     * A host that reports, but has lost a datastore: its own word for each end is the usual proof; a process that
     * cannot die is ended by its watchdog, and then by the expired lease.
     */
    private static void seekForIsolating(StepDraft turn, HostId host) {
        LeaseView leases = null;
        for (VmId vm : turn.liveOn(host)) {
            var recovery = turn.recoveries.get(vm);
            if (recovery != null && recovery.stage() == Stage.ISOLATING) {
                leases = leases == null ? LeaseView.of(turn, host) : leases;
                Placement placement = turn.liveHere(vm, host);
                LeaseView runs = LeaseView.withRuns(turn, host);
                List<Proof> proofs = forRun(turn, placement, leases, runs);
                if (!proofs.isEmpty() && (recovery.leaving() || !mayBeWoken(turn, placement, proofs, runs))) {
                    RunEnds.end(turn, placement, proofs, null);
                }
            }
        }
    }

    private static void endByProof(StepDraft turn, Placement placement, List<Proof> proofs, LeaseView leases) {
        HostId host = placement.host();
        boolean opened = FailoverStory.openFor(turn, host) != null;
        if (proofs.getFirst() instanceof Proof.PoweredOff) {
            confirmDead(turn, host);
        }
        Recoveries.affect(turn, placement.vm(), host, verdict(turn, host), List.of());
        if (!opened && FailoverStory.openFor(turn, host) != null) {
            FailoverStory.leaseEvidence(turn, host, leases, Verdict.DEAD);
        }
        RunEnds.end(turn, placement, proofs, null);
    }

    private static Verdict verdict(StepDraft turn, HostId host) {
        Verdict verdict = turn.health(host).suspicion() instanceof Suspicion suspicion ? suspicion.verdict() : null;
        return verdict == null || verdict == Verdict.MANAGER_SIDE ? Verdict.DEAD : verdict;
    }

    private static void confirmDead(StepDraft turn, HostId host) {
        FailoverStory.announce(turn, host);
        Suspicion suspicion = turn.health(host).suspicion();
        if (suspicion != null && suspicion.verdict() != Verdict.DEAD) {
            turn.put(host, suspicion.withVerdict(Verdict.DEAD));
            turn.tell(Message.HOST_VERDICT_DEAD, About.of(host), turn.name(host), Message.DEAD_POWER_OFF.asArgument());
        }
    }

    private static @Nullable Proof poweredOff(StepDraft turn, HostId host, LeaseView leases) {
        Suspicion suspicion = turn.health(host).suspicion();
        if (suspicion == null || !SignsOfLife.powerOff(turn, host, leases)) {
            return null;
        }
        Proof.PoweredOff.How how =
                suspicion.power().readBack() ? Proof.PoweredOff.How.AFTER_COMMAND : Proof.PoweredOff.How.READ_TWICE;
        return new Proof.PoweredOff(host, turn.wall(), how);
    }

    private static List<Proof> forRun(StepDraft turn, Placement placement, LeaseView leases, LeaseView runs) {
        Proof ended = endedBySlot(turn, placement, runs);
        if (ended != null) {
            return awaitsHandOver(turn, placement, leases) ? List.of() : List.of(ended);
        }
        Vm vm = turn.vms().get(placement.vm());
        if (vm == null) {
            return List.of();
        }
        List<Proof> result = new ArrayList<>();
        for (DatastoreId datastore : vm.writableDatastores()) {
            Proof proof = StorageFencing.proof(turn, placement.host(), datastore);
            if (proof == null && turn.datastores().get(datastore) instanceof Datastore its && its.expirySuffices()) {
                proof = leaseExpired(turn, placement, datastore, leases);
            }
            if (proof == null) {
                return List.of();
            }
            result.add(proof);
        }
        return result;
    }

    /**
     * The slot on the storage says that this very run has been reaped, or is of a later generation than the run's: a
     * new generation begins only after every VM with a disk there is reaped or parked (section 4).
     */
    private static Proof.@Nullable ProcessEnded endedBySlot(StepDraft turn, Placement placement, LeaseView leases) {
        // A run that an old database has forgotten may be too young for the slot. A renewal later, it shows there.
        if (turn.health(placement.host()).report() == null
                && turn.now.millisSince(turn.leases.ledSinceNanos())
                        < LeaseInForce.of(turn, placement.host()).pausedMillis()) {
            return null;
        }
        for (LeaseView.Seen seen : leases.newest()) {
            long generation = placement.generationOn(seen.observation().datastore());
            if (generation == 0
                    && !datastoresOf(turn, placement)
                            .contains(seen.observation().datastore())) {
                continue;
            }
            boolean listedAlive = false;
            for (SlotVm slotVm : seen.observation().vms()) {
                if (slotVm.vm().equals(placement.vm()) && slotVm.run() == placement.run()) {
                    if (slotVm.ended()) {
                        EndCause cause = slotVm.handedOver() ? EndCause.MIGRATED : EndCause.SELF_FENCED;
                        return turn.ended(placement, cause, Proof.ProcessEnded.How.LEASE_SLOT);
                    }
                    // No expiry comes on a datastore that the host still reaches.
                    if (slotVm.killed() && RetainedWrites.permitted(turn, placement)) {
                        return turn.ended(placement, EndCause.SELF_FENCED, Proof.ProcessEnded.How.RETAINING);
                    }
                    listedAlive = true;
                }
            }
            if (generation != 0
                    && seen.observation().generation() > generation
                    && !Grants.mayWrite(turn, placement.host())
                    && (!listedAlive || parkedOutOfReach(turn, placement))) {
                return turn.ended(placement, EndCause.SELF_FENCED, Proof.ProcessEnded.How.NEW_GENERATION);
            }
        }
        return null;
    }

    /**
     * Those whose slots can end this run: of its leases, and of its VM's disks. An old database may still name a disk
     * whose lease the run has given back. No expiry covers that disk, so only the host's own word does.
     */
    static List<DatastoreId> datastoresOf(StepDraft turn, Placement run) {
        return Stream.concat(
                        run.generations().stream().map(LeaseGeneration::datastore),
                        turn.vms().get(run.vm()) instanceof Vm vm ? vm.writableDatastores().stream() : Stream.empty())
                .distinct()
                .toList();
    }

    /**
     * A run that is listed under a later generation is parked. It can never write again unless its placement gets that
     * generation. Waking is better than restarting, so this counts only when the leader can't reach the host.
     */
    private static boolean parkedOutOfReach(StepDraft turn, Placement placement) {
        HostHealth health = turn.health(placement.host());
        // An old database may have forgotten a wake. Only a report of the host itself would have shown that.
        return health.suspicion() != null && health.report() != null && Grants.parks(turn, placement.host());
    }

    /**
     * The keeper has told of the end of a live move's source. Only the agent knows whether that was a hand-over, and
     * without its word the guest at the target loses its memory. So an agent that hangs is waited for.
     */
    private static boolean awaitsHandOver(StepDraft turn, Placement source, LeaseView leases) {
        return turn.moves().get(source.vm()) instanceof Move move
                && move.stage() == Move.Stage.MIGRATING
                && !source.host().equals(move.target())
                && turn.health(source.host()).suspicion() instanceof Suspicion suspicion
                && (suspicion.verdict() == Verdict.AGENT_DOWN || leases.withoutAgent())
                && turn.now.millisSince(suspicion.sinceNanos()) < HAND_OVER_WAIT_MILLIS
                && !leases.stale(LeaseInForce.of(turn, source.host()).lossMillis());
    }

    /** Such an end is no failure, and must be known before a verdict: the guest waits at the target of its move. */
    public static void endHandedOver(StepDraft turn, HostId host) {
        for (VmId vm : turn.liveOn(host)) {
            Placement whole = turn.placements().get(vm);
            if (whole != null && whole.migrating() && whole.servingHost().equals(host)) {
                Proof.ProcessEnded ended = endedBySlot(turn, whole.sourceOnly(), LeaseView.withRuns(turn, host));
                if (ended != null && ended.cause() == EndCause.MIGRATED) {
                    RunEnds.end(turn, whole.sourceOnly(), List.of(ended), EndCause.MIGRATED);
                }
            }
        }
    }

    /**
     * Lease expired (section 4): an observer that holds a lease of its own has seen the slot unchanged for E while no
     * grant was given, it is of the run's generation or, for a parked run, of a later one, and the host's watchdog was
     * armed when it last reported, or the cluster accepts the weaker bound.
     */
    private static @Nullable Proof leaseExpired(
            StepDraft turn, Placement placement, DatastoreId datastore, LeaseView leases) {
        LeaseProfile lease = LeaseInForce.of(turn, placement.host());
        LeaseView.Seen seen = expiredSlot(turn, placement, datastore, leases);
        boolean watchdog = watchdogCounts(turn, placement.host());
        if (seen == null || !(watchdog || turn.settings().acceptLeaseWithoutWatchdog())) {
            return null;
        }
        return new Proof.LeaseExpired(
                placement.host(),
                turn.wall(),
                datastore,
                seen.observation().generation(),
                seen.observer(),
                seen.observation().unchangedMillis(),
                lease.expiryMillis(),
                watchdog);
    }

    private static LeaseView.@Nullable Seen expiredSlot(
            StepDraft turn, Placement placement, DatastoreId datastore, LeaseView leases) {
        long generation = placement.generationOn(datastore);
        return leases.newest().stream()
                .filter(each -> each.observation().datastore().equals(datastore)
                        && generation != 0
                        && each.observation().generation() >= generation
                        && !each.observer().equals(placement.host())
                        && Grants.expired(turn, placement.host(), each))
                .max(Comparator.comparingLong(each -> each.observation().unchangedMillis()))
                .orElse(null);
    }

    /** The host's watchdog was armed in its last report, and resets it within W. */
    public static boolean watchdogCounts(StepDraft turn, HostId host) {
        HostFacts facts = turn.facts().get(host);
        Qualification measured = LeaseInForce.measured(turn, host);
        return facts != null
                && facts.watchdogArmed()
                && measured.watchdogResetMillis() != Qualification.NEVER
                && measured.realWatchdogMillis(facts.watchdogTimeoutMillis())
                        <= LeaseInForce.of(turn, host).watchdogMillis();
    }

    /**
     * How the lease stands, for those who watch; written when the failover opens and not at every report, else the
     * database would be busy with nothing else.
     */
    private static void watchRung(StepDraft turn, HostId host, LeaseView leases) {
        var failover = FailoverStory.openFor(turn, host);
        if (failover == null
                || failover.rungs().stream().anyMatch(rung -> rung.kind() == ProofAttempt.Kind.LEASE_EXPIRED)) {
            return;
        }
        if (!watchdogCounts(turn, host) && !turn.settings().acceptLeaseWithoutWatchdog()) {
            FailoverStory.rung(turn, host, Message.RUNG_LEASE_NO_WATCHDOG);
            return;
        }
        LeaseView.Seen seen = leases.newest().getFirst();
        FailoverStory.rung(
                turn,
                host,
                Message.RUNG_LEASE_WATCHED,
                turn.name(seen.observation().datastore()),
                String.valueOf(seen.observation().unchangedMillis()),
                String.valueOf(LeaseInForce.of(turn, host).expiryMillis()));
    }
}
