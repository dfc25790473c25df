package io.holdfast.agent.lease;

import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.agent.rule.ObserverRule;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.MailboxRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the slots of the other hosts of one datastore and this host's mailbox, every r/2 and once more exactly when a
 * slot has stood still for 2 r, and for E. While a failure may be decided, it reads more often. {@link #step} is called
 * by a thread of its own.
 */
public final class LeaseObserver {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseObserver.class);
    /** Slots at most this far apart are read in one go. */
    private static final int GAP = 8;

    /** While a standstill is young, the manager's last look waits for the next read. */
    private static final long QUICK_NANOS = 100_000_000;

    private static final long QUICK_UNTIL_NANOS = 4_500_000_000L;
    /** In a larger cluster so many reports would hold the manager up. */
    private static final int QUICK_HOSTS = 32;

    /** A host to watch. */
    public record Subject(String hostId, int slot) {}

    /**
     * What is known of one host's slot, as of the latest successful read.
     *
     * @param unchangedNanos see {@link ObserverRule}
     * @param slot empty: never written, or unreadable
     * @param observerHeld the storage leg of this host's own lease held at the latest read
     * @param readNanos when that read began
     */
    public record Observation(
            Subject subject, long unchangedNanos, Optional<HostSlot> slot, boolean observerHeld, long readNanos) {
        public Observation(Subject subject, long unchangedNanos, Optional<HostSlot> slot, boolean observerHeld) {
            this(subject, unchangedNanos, slot, observerHeld, 0);
        }

        private Observation outdated() {
            return new Observation(subject, unchangedNanos, slot, false, readNanos);
        }
    }

    private final OwnLease keeper;
    private final LeaseArea area;
    private final LongSupplier monotonicNanos;
    private final Consumer<MailboxRecord> mailbox;
    private final Runnable changed;
    private final Map<String, ObserverRule<ByteBuffer>> rules = new HashMap<>();
    private volatile List<Subject> subjects = List.of();
    private volatile List<Observation> observations = List.of();
    private volatile long lookedNanos;
    private ByteBuffer lastMailbox = ByteBuffer.allocate(0);
    private boolean failing;

    /**
     * {@code mailbox} is given each new content of this host's mailbox sector; {@code changed} is run when a decision
     * may wait for it.
     */
    public LeaseObserver(
            OwnLease keeper,
            LeaseArea area,
            LongSupplier monotonicNanos,
            Consumer<MailboxRecord> mailbox,
            Runnable changed) {
        this.keeper = keeper;
        this.area = area;
        this.monotonicNanos = monotonicNanos;
        this.mailbox = mailbox;
        this.changed = changed;
    }

    public void watch(List<Subject> hosts) {
        subjects = hosts.stream().sorted(Comparator.comparingInt(Subject::slot)).toList();
    }

    /**
     * What the latest look showed. When that is more than three renewals ago, reads fail or hang, and it says nothing
     * of now: it counts as little as that of an observer without a lease.
     */
    public List<Observation> observations() {
        List<Observation> latest = observations;
        boolean fresh =
                monotonicNanos.getAsLong() - lookedNanos <= 3 * keeper.times().renewNanos();
        return fresh ? latest : latest.stream().map(Observation::outdated).toList();
    }

    /** One look at everything. Gives the time to wait. */
    public Duration step() {
        long begun = monotonicNanos.getAsLong();
        try {
            look();
            if (failing) {
                LOG.info(
                        "{}: the slots of the other hosts can be read again",
                        keeper.identity().datastoreId());
                failing = false;
            }
        } catch (IOException e) {
            if (!failing) {
                LOG.warn(
                        "{}: the slots of the other hosts can't be read: {}",
                        keeper.identity().datastoreId(),
                        e.getMessage());
                failing = true;
            }
        }
        return Duration.ofNanos(Math.max(0, next(begun) - monotonicNanos.getAsLong()));
    }

    private long next(long begun) {
        LeaseTimes times = keeper.times();
        long now = monotonicNanos.getAsLong();
        long next = begun + times.renewNanos() / 2;
        if (!failing && quick(observations)) {
            next = Math.min(next, begun + QUICK_NANOS);
        }
        for (ObserverRule<ByteBuffer> rule : rules.values()) {
            for (long mark : marks(times)) {
                long read = rule.readNanos(mark);
                if (rule.unchangedNanos() < mark && read > now) {
                    next = Math.min(next, read);
                }
            }
        }
        return next;
    }

    private boolean quick(List<Observation> seen) {
        long from = keeper.times().renewNanos() * 3 / 2;
        return seen.size() < QUICK_HOSTS
                && seen.stream()
                        .anyMatch(each -> each.observerHeld()
                                && each.slot().isPresent()
                                && each.unchangedNanos() >= from
                                && each.unchangedNanos() <= QUICK_UNTIL_NANOS);
    }

    /**
     * How long a slot must stand still for the manager to decide something by it: the last look, and the expiry of the
     * lease.
     */
    private static long[] marks(LeaseTimes times) {
        return new long[] {times.stillNanos(), times.expiryNanos()};
    }

    private void look() throws IOException {
        List<Subject> hosts = subjects;
        List<Observation> seen = new ArrayList<>();
        for (int from = 0; from < hosts.size(); ) {
            int to = from + 1;
            while (to < hosts.size() && hosts.get(to).slot() - hosts.get(to - 1).slot() <= GAP) {
                to++;
            }
            readGroup(hosts.subList(from, to), seen);
            from = to;
        }
        rules.keySet().retainAll(hosts.stream().map(Subject::hostId).toList());
        boolean decisive = decisive(observations, seen) || quick(seen);
        lookedNanos = monotonicNanos.getAsLong();
        observations = List.copyOf(seen);
        if (decisive) {
            changed.run();
        }
        readMailbox();
    }

    private void readGroup(List<Subject> group, List<Observation> seen) throws IOException {
        int first = group.getFirst().slot();
        int count = group.getLast().slot() - first + 1;
        long start = monotonicNanos.getAsLong();
        byte[] bytes = area.read(LeaseAreaLayout.slotOffset(first), count * LeaseAreaLayout.SECTOR_BYTES);
        long end = monotonicNanos.getAsLong();
        boolean held = keeper.storageHeld();
        for (Subject subject : group) {
            byte[] sector = new byte[LeaseAreaLayout.SECTOR_BYTES];
            System.arraycopy(bytes, (subject.slot() - first) * LeaseAreaLayout.SECTOR_BYTES, sector, 0, sector.length);
            ObserverRule<ByteBuffer> rule = rules.getOrDefault(subject.hostId(), ObserverRule.unread())
                    .read(ByteBuffer.wrap(sector), start, end);
            rules.put(subject.hostId(), rule);
            Optional<HostSlot> slot = HostSlot.decode(sector) instanceof Decoded.Present<HostSlot>(HostSlot present)
                            && present.hostId().equals(subject.hostId())
                    ? Optional.of(present)
                    : Optional.empty();
            seen.add(new Observation(subject, rule.unchangedNanos(), slot, held, start));
        }
    }

    private boolean decisive(List<Observation> before, List<Observation> after) {
        long[] marks = marks(keeper.times());
        Map<Subject, Observation> known = new HashMap<>();
        before.forEach(then -> known.put(then.subject(), then));
        for (Observation now : after) {
            Observation then = known.get(now.subject());
            boolean reached = Arrays.stream(marks)
                    .anyMatch(mark -> now.unchangedNanos() >= mark && (then == null || then.unchangedNanos() < mark));
            if (reached || acknowledged(now) != (then == null ? 0 : acknowledged(then))) {
                return true;
            }
        }
        return false;
    }

    private static long acknowledged(Observation observation) {
        return observation.slot().map(HostSlot::mailboxAcknowledged).orElse(0L);
    }

    private void readMailbox() throws IOException {
        byte[] sector =
                area.read(LeaseAreaLayout.mailboxOffset(keeper.identity().slot()), LeaseAreaLayout.SECTOR_BYTES);
        ByteBuffer content = ByteBuffer.wrap(sector);
        if (content.equals(lastMailbox)) {
            return;
        }
        lastMailbox = content;
        switch (MailboxRecord.decode(sector)) {
            case Decoded.Empty<MailboxRecord> empty -> {}
            case Decoded.Unreadable<MailboxRecord>(String why) ->
                LOG.warn("{}: the mailbox is unreadable: {}", keeper.identity().datastoreId(), why);
            case Decoded.Present<MailboxRecord>(MailboxRecord letter) -> mailbox.accept(letter);
        }
    }
}
