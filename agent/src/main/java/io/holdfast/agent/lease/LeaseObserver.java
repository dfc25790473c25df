package io.holdfast.agent.lease;

import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.agent.rule.ObserverRule;
import io.holdfast.agent.rule.ReadingRule;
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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the {@linkplain SlotChoice chosen} slots of one datastore and this host's mailbox, every r/2 and once more
 * exactly when a slot has stood still for 2 r, and for E. While a failure may be decided, it reads more often.
 * {@link #step} is called by a thread of its own.
 */
public final class LeaseObserver {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseObserver.class);
    /** Slots at most this far apart are read in one go. */
    private static final int GAP = 8;
    /** Up to so many chosen slots are read without what lies between them. */
    private static final int FEW = 16;

    /** The first block has a slot's generation and sequence, and a letter's epoch and number. */
    private static final int HEAD_BYTES = 512;
    /** Storage with larger blocks refuses so short a read. It is not asked again for so long. */
    private static final long NO_HEADS_NANOS = 600_000_000_000L;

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
    private final SlotChoice choice;
    private final LongSupplier monotonicNanos;
    private final Consumer<MailboxRecord> mailbox;
    private final Runnable changed;
    private final Map<String, ObserverRule<ByteBuffer>> rules = new HashMap<>();
    /** Hosts whose slots were left unread, until they {@linkplain ReadingRule#tells tell} something again. */
    private final Set<String> unknown = new HashSet<>();

    private volatile List<Subject> subjects = List.of();
    private volatile List<Observation> observations = List.of();
    private volatile long lookedNanos;
    private ByteBuffer lastMailbox = ByteBuffer.allocate(0);
    private boolean mailboxReadable;
    private long noHeadsUntilNanos = Long.MIN_VALUE;
    private boolean failing;

    /**
     * {@code mailbox} is given each new content of this host's mailbox sector; {@code changed} is run when a decision
     * may wait for it.
     */
    public LeaseObserver(
            OwnLease keeper,
            LeaseArea area,
            SlotChoice choice,
            LongSupplier monotonicNanos,
            Consumer<MailboxRecord> mailbox,
            Runnable changed) {
        this.keeper = keeper;
        this.area = area;
        this.choice = choice;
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
                monotonicNanos.getAsLong() - lookedNanos <= keeper.times().freshNanos();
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
        return subjects.size() < QUICK_HOSTS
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
        List<Subject> hosts = chosen();
        int gap = choice.sparing() && hosts.size() <= FEW ? 1 : GAP;
        List<Observation> seen = new ArrayList<>();
        for (int from = 0; from < hosts.size(); ) {
            int to = from + 1;
            while (to < hosts.size() && hosts.get(to).slot() - hosts.get(to - 1).slot() <= gap) {
                to++;
            }
            readGroup(hosts.subList(from, to), seen);
            from = to;
        }
        boolean decisive = decisive(observations, seen) || quick(seen);
        lookedNanos = monotonicNanos.getAsLong();
        observations = List.copyOf(seen);
        choice.looked(keeper.identity().datastoreId(), seen, keeper.times());
        if (decisive) {
            changed.run();
        }
        readMailbox();
    }

    /** Forgets all others. A slot may move and be put back while it is unread, so no standstill spans that time. */
    private List<Subject> chosen() {
        ReadingRule rule = choice.rule();
        List<Subject> chosen = new ArrayList<>();
        for (Subject host : subjects) {
            if (rule.reads(host.hostId())) {
                chosen.add(host);
            } else {
                unknown.add(host.hostId());
            }
        }
        rules.keySet().retainAll(chosen.stream().map(Subject::hostId).collect(Collectors.toSet()));
        return chosen;
    }

    private void readGroup(List<Subject> group, List<Observation> seen) throws IOException {
        int first = group.getFirst().slot();
        int count = group.getLast().slot() - first + 1;
        long start = monotonicNanos.getAsLong();
        byte[] bytes = count == 1
                ? readAlone(group.getFirst(), start)
                : area.read(LeaseAreaLayout.slotOffset(first), count * LeaseAreaLayout.SECTOR_BYTES);
        long end = monotonicNanos.getAsLong();
        boolean held = keeper.storageHeld();
        for (Subject subject : group) {
            byte[] sector = new byte[LeaseAreaLayout.SECTOR_BYTES];
            System.arraycopy(bytes, (subject.slot() - first) * LeaseAreaLayout.SECTOR_BYTES, sector, 0, sector.length);
            ObserverRule<ByteBuffer> before = rules.getOrDefault(subject.hostId(), ObserverRule.unread());
            ObserverRule<ByteBuffer> rule = before.read(ByteBuffer.wrap(sector), start, end);
            rules.put(subject.hostId(), rule);
            if (unknown.contains(subject.hostId()) && !ReadingRule.tells(before, rule, keeper.times())) {
                continue;
            }
            unknown.remove(subject.hostId());
            Optional<HostSlot> slot = HostSlot.decode(sector) instanceof Decoded.Present<HostSlot>(HostSlot present)
                            && present.hostId().equals(subject.hostId())
                    ? Optional.of(present)
                    : Optional.empty();
            seen.add(new Observation(subject, rule.unchangedNanos(), slot, held, start));
        }
    }

    /** Just after a renewal no other is due, and the head confirms that. A standstill is always read whole. */
    private byte[] readAlone(Subject subject, long nowNanos) throws IOException {
        long offset = LeaseAreaLayout.slotOffset(subject.slot());
        ObserverRule<ByteBuffer> rule = rules.getOrDefault(subject.hostId(), ObserverRule.unread());
        if (rule.value() instanceof ByteBuffer last
                && nowNanos - rule.firstSeenNanos() < keeper.times().renewNanos() * 3 / 4) {
            byte[] sector = new byte[LeaseAreaLayout.SECTOR_BYTES];
            last.get(0, sector);
            if (HostSlot.decode(sector) instanceof Decoded.Present && sameHead(offset, last)) {
                return sector;
            }
        }
        return area.read(offset, LeaseAreaLayout.SECTOR_BYTES);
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

    /** {@code last} must be readable: a read that has met a write may have shown the new head already. */
    private boolean sameHead(long offset, ByteBuffer last) throws IOException {
        long now = monotonicNanos.getAsLong();
        if (!choice.sparing() || now < noHeadsUntilNanos) {
            return false;
        }
        try {
            return ByteBuffer.wrap(area.read(offset, HEAD_BYTES)).equals(last.slice(0, HEAD_BYTES));
        } catch (IOException e) {
            noHeadsUntilNanos = now + NO_HEADS_NANOS;
            throw e;
        }
    }

    private void readMailbox() throws IOException {
        long offset = LeaseAreaLayout.mailboxOffset(keeper.identity().slot());
        if (mailboxReadable && sameHead(offset, lastMailbox)) {
            return;
        }
        byte[] sector = area.read(offset, LeaseAreaLayout.SECTOR_BYTES);
        ByteBuffer content = ByteBuffer.wrap(sector);
        if (content.equals(lastMailbox)) {
            return;
        }
        lastMailbox = content;
        Decoded<MailboxRecord> decoded = MailboxRecord.decode(sector);
        mailboxReadable = !(decoded instanceof Decoded.Unreadable);
        switch (decoded) {
            case Decoded.Empty<MailboxRecord> empty -> {}
            case Decoded.Unreadable<MailboxRecord>(String why) ->
                LOG.warn("{}: the mailbox is unreadable: {}", keeper.identity().datastoreId(), why);
            case Decoded.Present<MailboxRecord>(MailboxRecord letter) -> mailbox.accept(letter);
        }
    }
}
