package io.holdfast.agent.lease;

import io.holdfast.agent.rule.ObserverRule;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks in one lease area for hosts that the manager does not name. Such a host was removed, or it joined after the
 * backup from which the manager was restored. Nobody seeks a proof against it, so only its slot tells what it runs.
 *
 * <p>All slots are read seldom, and never by the thread that watches the peers: a failover waits for that one.
 */
public final class StrangerWatch {
    private static final Logger LOG = LoggerFactory.getLogger(StrangerWatch.class);
    private static final long SWEEP_NANOS = 30_000_000_000L;
    /** A start may wait for the same connection, so it is not held for long. */
    private static final int SLOTS_AT_A_TIME = 16;

    /** Reads bytes of the lease area. */
    @FunctionalInterface
    interface Reader {
        byte[] read(long offset, int length) throws IOException;
    }

    /**
     * The hosts of a large cluster share the regular sweeps: this one takes one in {@code every}.
     *
     * @param led a leader is heard. Otherwise a host may join unannounced, so no sweep is left out.
     */
    record Turn(int rank, int every, BooleanSupplier led) {
        static final Turn ALWAYS = new Turn(0, 1, () -> false);
        /** So many hosts take each sweep. */
        private static final int SWEEPERS = 6;

        static Turn of(Welcome welcome, BooleanSupplier led) {
            long rank = welcome.getPeersList().stream()
                    .filter(peer -> peer.getLeaseSlot() < welcome.getLeaseSlot())
                    .count();
            return SlotChoice.sparing(welcome)
                    ? new Turn((int) rank, Math.max(1, welcome.getPeersCount() / SWEEPERS), led)
                    : ALWAYS;
        }

        private boolean takes(long round) {
            return (round + rank) % every == 0 || !led.getAsBoolean();
        }
    }

    /** @param renewed this process has seen the slot change */
    private record Seen(HostSlot slot, ObserverRule<HostSlot> rule, boolean renewed, long readNanos) {}

    private final OwnLease own;
    private final Reader area;
    private final LongSupplier monotonicNanos;
    private final Map<Integer, Seen> strangers = new ConcurrentHashMap<>();
    private volatile @Nullable Set<String> peers;
    private volatile boolean sweepDue = true;
    private volatile Turn turn = Turn.ALWAYS;
    private long sweptNanos;
    private long roundNanos;
    /** Rounds of 30 s since the peers have changed. */
    private long round;

    /** After the peers have changed: so many more steps show the renewal of a stranger. */
    private volatile int stepsToGo;

    StrangerWatch(OwnLease own, Reader area, LongSupplier monotonicNanos) {
        this.own = own;
        this.area = area;
        this.monotonicNanos = monotonicNanos;
    }

    /** The hosts that the manager names. */
    void know(Set<String> hostIds, Turn itsTurn) {
        turn = itsTurn;
        if (!hostIds.equals(peers)) {
            peers = Set.copyOf(hostIds);
            sweepDue = true;
        }
    }

    /** Whether the manager does not name this host. */
    public boolean strange(String hostId) {
        Set<String> known = peers;
        return known != null
                && !known.contains(hostId)
                && !hostId.equals(own.identity().hostId());
    }

    /** A stranger may renew a slot that {@link #living} does not name yet. */
    public boolean seeking() {
        return sweepDue || stepsToGo > 0;
    }

    /** Gives the time to wait. */
    Duration step() {
        try {
            if (peers != null && own.storageHeld()) {
                look();
                stepsToGo = Math.max(0, stepsToGo - 1);
            }
        } catch (IOException e) {
            LOG.debug("{}: the slots can't be read: {}", own.identity().datastoreId(), e.getMessage());
        }
        return Duration.ofNanos(own.times().renewNanos());
    }

    /** Reads now, for a decision that can't rest on an earlier look. */
    public synchronized void refresh() throws IOException {
        long begun = monotonicNanos.getAsLong();
        if (sweepDue || begun - sweptNanos >= own.times().renewNanos()) {
            sweep(begun);
        } else {
            readAgain(this::mayLive);
        }
    }

    private synchronized void look() throws IOException {
        long begun = monotonicNanos.getAsLong();
        boolean nextRound = begun - roundNanos >= SWEEP_NANOS;
        if (sweepDue || (nextRound && turn.takes(round))) {
            sweep(begun);
        } else if (nextRound) {
            // A stranger may come back to its runs, and no ownership record would tell a start of that.
            readAgain(seen -> mayLive(seen) || seen.slot().runs().stream().anyMatch(run -> !run.ended()));
            roundNanos = begun;
            round++;
        } else {
            readAgain(this::mayLive);
        }
    }

    private void sweep(long begun) throws IOException {
        Set<String> known = peers;
        for (int first = 0; first < LeaseAreaLayout.SLOTS; first += SLOTS_AT_A_TIME) {
            read(first, Math.min(SLOTS_AT_A_TIME, LeaseAreaLayout.SLOTS - first));
        }
        sweptNanos = begun;
        roundNanos = begun;
        round = sweepDue ? 0 : round + 1;
        stepsToGo = sweepDue && !strangers.isEmpty() ? 3 : stepsToGo;
        sweepDue = !Objects.equals(known, peers);
    }

    private void readAgain(Predicate<Seen> wanted) throws IOException {
        for (var each : strangers.entrySet()) {
            if (wanted.test(each.getValue())) {
                read(each.getKey(), 1);
            }
        }
    }

    private void read(int first, int count) throws IOException {
        int size = LeaseAreaLayout.SECTOR_BYTES;
        long start = monotonicNanos.getAsLong();
        byte[] bytes = area.read(LeaseAreaLayout.slotOffset(first), count * size);
        long end = monotonicNanos.getAsLong();
        for (int at = 0; at < count; at++) {
            // A read may meet a write half-way. An unreadable slot then leaves what is known.
            switch (HostSlot.decode(Arrays.copyOfRange(bytes, at * size, (at + 1) * size))) {
                case Decoded.Present<HostSlot>(HostSlot slot)
                when strange(slot.hostId()) -> {
                    Seen before = strangers.get(first + at);
                    ObserverRule<HostSlot> rule = before == null ? ObserverRule.unread() : before.rule();
                    boolean renewed = before != null
                            && (before.renewed() || !before.slot().equals(slot));
                    strangers.put(first + at, new Seen(slot, rule.read(slot, start, end), renewed, start));
                }
                case Decoded.Unreadable<HostSlot> _ ->
                    strangers.computeIfPresent(
                            first + at,
                            (_, seen) -> new Seen(
                                    seen.slot(), seen.rule().read(seen.slot(), start, end), seen.renewed(), start));
                default -> strangers.remove(first + at);
            }
        }
    }

    private boolean mayLive(Seen seen) {
        return strange(seen.slot().hostId()) && !seen.rule().expired(own.times(), true);
    }

    /** The VMs of strangers whose slot has not been seen standing still for E, each with its host. */
    public Map<String, String> runs() {
        Map<String, String> runs = new TreeMap<>();
        strangers.values().stream()
                .filter(this::mayLive)
                .forEach(seen -> seen.slot().runs().stream()
                        .filter(run -> !run.ended() && run.run() > 0)
                        .forEach(run -> runs.put(run.vmId(), seen.slot().hostId())));
        return runs;
    }

    /** The stranger whose slot lists this run of a VM, or a later one, as alive. The slot may stand still. */
    public Optional<String> listing(String vmId, long leastRun) {
        return strangers.values().stream()
                .map(Seen::slot)
                .filter(slot -> strange(slot.hostId()))
                .filter(slot -> slot.runs().stream()
                        .anyMatch(run -> !run.ended() && run.vmId().equals(vmId) && run.run() >= leastRun))
                .map(HostSlot::hostId)
                .findFirst();
    }

    /** For the report: the slots that were seen being renewed. The slot that a dead host has left is no news. */
    public List<LeaseObserver.Observation> living() {
        List<LeaseObserver.Observation> living = new ArrayList<>();
        strangers.forEach((number, seen) -> {
            if (seen.renewed() && mayLive(seen)) {
                boolean fresh = monotonicNanos.getAsLong() - seen.readNanos()
                        < own.times().expiryNanos();
                living.add(new LeaseObserver.Observation(
                        new LeaseObserver.Subject(seen.slot().hostId(), number),
                        seen.rule().unchangedNanos(),
                        Optional.of(seen.slot()),
                        fresh && own.storageHeld()));
            }
        });
        return living;
    }
}
