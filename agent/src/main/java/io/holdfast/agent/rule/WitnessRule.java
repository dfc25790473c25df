package io.holdfast.agent.rule;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Which lease slots of other hosts an agent puts into a report (safety argument, section 4, Witnesses). If every agent
 * reported every slot, the reports would grow with the square of the cluster.
 *
 * <p>Each host has a few witnesses, which always report its slots. So the manager needs no question before the last
 * look. Others who read a host ({@link ReadingRule}) report it only when something is odd. The runs make up nine tenths
 * of a slot, and only a few agents send them: after a pause of the storage, all hosts are odd at once.
 *
 * <p>The choice is by host, never by datastore. A lease that stands still must not be reported without the lease that
 * the same host renews elsewhere. Instants are nanoseconds of one monotonic clock.
 */
public final class WitnessRule {
    /** Three times the longest pause between two questions of a manager about a suspect. */
    static final long MEMORY_NANOS = 15_000_000_000L;
    /** One report in so many shows one more host whole, in turn. So no slot stays unseen for ever. */
    private static final int TURN = 10;

    /** How much a report says about the slots of one host. */
    public enum Detail {
        NOTHING,
        WITHOUT_RUNS,
        WHOLE
    }

    /**
     * What the slots of another host show. Each flag is true if it is true on any datastore.
     *
     * @param still see {@link WitnessRule#standsStill}
     * @param cutOff the host reaches no manager
     * @param endedRuns the slot lists a run as ended
     * @param read false: this agent does not know its slots
     */
    public record Peer(String hostId, int slot, boolean still, boolean cutOff, boolean endedRuns, boolean read) {
        public Peer(String hostId, int slot, boolean still, boolean cutOff, boolean endedRuns) {
            this(hostId, slot, still, cutOff, endedRuns, true);
        }

        /** It only keeps its place in the ring. */
        public static Peer unread(String hostId, int slot) {
            return new Peer(hostId, slot, false, false, false, false);
        }

        /** Both sights of one host together. */
        public Peer and(Peer other) {
            return new Peer(
                    hostId,
                    slot,
                    still || other.still,
                    cutOff || other.cutOff,
                    endedRuns || other.endedRuns,
                    read && other.read);
        }
    }

    private final Map<String, Long> probedNanos = new HashMap<>();
    private final Map<String, Long> stillNanos = new HashMap<>();
    private long reports;

    /** A renewal is overdue by half its interval. That is earlier than any time by which the manager decides. */
    public static boolean standsStill(long unchangedNanos, long renewNanos) {
        return unchangedNanos >= renewNanos + renewNanos / 2;
    }

    /** Neighbours often share a rack, so the witnesses are spread around the ring of slots, so far apart. */
    static int stride(int peers, int witnesses) {
        return Math.ceilDiv(peers, witnesses);
    }

    /** A manager has asked this agent to probe a host, so that host is suspect. */
    public synchronized void suspected(String hostId, long nowNanos) {
        probedNanos.put(hostId, nowNanos);
    }

    /**
     * Chooses for the next report.
     *
     * @param peers all other hosts, in the order of their slots
     * @param witnesses how many each host has; 0: everything is reported
     * @return one entry for each peer
     */
    public synchronized List<Detail> choose(List<Peer> peers, int ownSlot, int witnesses, long nowNanos) {
        int count = peers.size();
        Detail[] details = new Detail[count];
        if (witnesses <= 0 || count == 0) {
            Arrays.fill(details, Detail.WHOLE);
            return Arrays.asList(details);
        }
        int next = 0;
        while (next < count && peers.get(next).slot() < ownSlot) {
            next++;
        }
        long inTurn = ++reports % TURN == 0 ? reports / TURN % Math.max(1, countRead(peers)) : -1;
        int stride = stride(count, witnesses);
        int read = 0;
        boolean livingTold = false;
        for (int distance = 0; distance < count; distance++) {
            int at = (next + distance) % count;
            Peer peer = peers.get(at);
            if (!peer.read()) {
                details[at] = Detail.NOTHING;
                continue;
            }
            boolean itsTurn = read++ == inTurn;
            if (peer.still()) {
                stillNanos.put(peer.hostId(), nowNanos);
            }
            // Also after it has moved again: the newer value must contradict a late report of the standstill.
            boolean odd = lately(stillNanos, peer, nowNanos) || peer.cutOff();
            boolean witness = distance % stride == 0;
            if (lately(probedNanos, peer, nowNanos) || itsTurn || (witness && (odd || peer.endedRuns()))) {
                details[at] = Detail.WHOLE;
            } else {
                // The next living host is always reported, for all of its witnesses may be dead.
                details[at] = witness || odd || !livingTold ? Detail.WITHOUT_RUNS : Detail.NOTHING;
            }
            livingTold |= !odd && details[at] == Detail.WITHOUT_RUNS;
        }
        return Arrays.asList(details);
    }

    private static int countRead(List<Peer> peers) {
        int read = 0;
        for (Peer peer : peers) {
            read += peer.read() ? 1 : 0;
        }
        return read;
    }

    private static boolean lately(Map<String, Long> instants, Peer peer, long nowNanos) {
        Long then = instants.get(peer.hostId());
        return then != null && nowNanos - then < MEMORY_NANOS;
    }
}
