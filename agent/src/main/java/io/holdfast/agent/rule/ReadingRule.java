package io.holdfast.agent.rule;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Whose lease slots an agent reads (safety argument, section 4, Reads). A value: every look and every probe gives the
 * next one. Instants are nanoseconds of one monotonic clock.
 *
 * <p>An agent reads the hosts that it witnesses. A host that is unfit to witness leaves that work to the fit host
 * before it in the ring of slots, so the reads of a cluster do not grow with its dead. The choice is by host, never by
 * datastore, as in {@link WitnessRule}.
 *
 * @param alertNanos when there was last a reason to read all slots
 * @param probedNanos by host: when a manager last asked for a probe of it
 * @param unfitNanos by host: when its slots last showed that it can't witness
 * @param all every slot is read
 * @param chosen otherwise, those of these hosts are
 */
public record ReadingRule(
        long alertNanos, Map<String, Long> probedNanos, Map<String, Long> unfitNanos, boolean all, Set<String> chosen) {
    /** Whoever has seen a standstill begin follows it for so long beyond E, which a manager may have lengthened. */
    private static final long FOLLOW_NANOS = 60_000_000_000L;

    /**
     * What one slot shows.
     *
     * @param heard the host's agent lives, and reaches a manager
     */
    public record Sight(long unchangedNanos, boolean heard) {
        /** A little before the slot {@link WitnessRule#standsStill}, which is a whole read earlier. */
        private boolean overdue(LeaseTimes times) {
            return unchangedNanos >= times.renewNanos() + times.renewNanos() / 4;
        }
    }

    /** An agent that has just started knows nothing, and reads everything. */
    public static ReadingRule begun(long nowNanos) {
        return new ReadingRule(nowNanos, Map.of(), Map.of(), true, Set.of());
    }

    /**
     * Whether a slot that was taken up anew tells something after this read. Until it has moved or stood still, a dead
     * host would look as if it had just renewed.
     */
    public static <V> boolean tells(ObserverRule<V> before, ObserverRule<V> after, LeaseTimes times) {
        V former = before.value();
        return former != null && (!former.equals(after.value()) || after.unchangedNanos() >= times.stillNanos());
    }

    public boolean reads(String hostId) {
        return all || chosen.contains(hostId);
    }

    /** Some slot is new, so the next look should not wait. */
    public boolean readsMoreThan(ReadingRule former) {
        return !former.all && (all || !former.chosen.containsAll(chosen));
    }

    /** A manager has asked for a probe. It goes on asking about a dead host for ever, which is no news. */
    public ReadingRule suspected(String hostId, long nowNanos) {
        Map<String, Long> probed = lately(probedNanos, nowNanos);
        boolean news = probed.put(hostId, nowNanos) == null;
        return new ReadingRule(news ? nowNanos : alertNanos, probed, unfitNanos, all || news, chosen);
    }

    /**
     * Chooses for the next looks.
     *
     * @param ring all other hosts in the order of their slots, beginning after this one
     * @param witnesses how many each host has; 0: everything is read
     * @param datastores for each on which this host holds its lease: the slots that {@link #tells tell}, by host
     */
    public ReadingRule looked(
            List<String> ring,
            int witnesses,
            Collection<Map<String, Sight>> datastores,
            LeaseTimes times,
            long nowNanos) {
        Map<String, Long> probed = lately(probedNanos, nowNanos);
        if (witnesses <= 0 || ring.isEmpty()) {
            return new ReadingRule(nowNanos, probed, Map.of(), true, Set.of());
        }
        Map<String, Long> unfit = lately(unfitNanos, nowNanos);
        Set<String> next = new HashSet<>(probed.keySet());
        for (Map<String, Sight> slots : datastores) {
            slots.forEach((host, sight) -> {
                if (sight.overdue(times) || !sight.heard()) {
                    unfit.put(host, nowNanos);
                }
                if (sight.overdue(times) && sight.unchangedNanos() < times.expiryNanos() + FOLLOW_NANOS) {
                    next.add(host);
                }
            });
        }
        // This passes unread hosts too. So the end of a dead rack is found in one look, and not host by host.
        int covered = 0;
        for (String host : ring) {
            if (looksFit(host, unfit, datastores) && !probed.containsKey(host)) {
                break;
            }
            covered++;
        }
        // Nobody covers for a suspect whose slots look well.
        boolean alert = false;
        for (String host : probed.keySet()) {
            alert |= looksFit(host, unfit, datastores);
        }
        int stride = WitnessRule.stride(ring.size(), witnesses);
        for (int distance = 0; distance < ring.size(); distance++) {
            String host = ring.get(distance);
            if (distance % stride <= covered) {
                next.add(host);
            }
            // Only its witnesses: else one flapping host would keep everybody alert who has once read it.
            alert |= distance % stride == 0 && unfit.containsKey(host) && !unfitNanos.containsKey(host);
        }
        long alerted = alert ? nowNanos : alertNanos;
        return new ReadingRule(alerted, probed, unfit, nowNanos - alerted < WitnessRule.MEMORY_NANOS, next);
    }

    private static boolean looksFit(String host, Map<String, Long> unfit, Collection<Map<String, Sight>> datastores) {
        boolean known = !datastores.isEmpty();
        for (Map<String, Sight> slots : datastores) {
            known &= slots.containsKey(host);
        }
        return known && !unfit.containsKey(host);
    }

    private static Map<String, Long> lately(Map<String, Long> instants, long nowNanos) {
        Map<String, Long> kept = new HashMap<>(instants);
        kept.values().removeIf(then -> nowNanos - then >= WitnessRule.MEMORY_NANOS);
        return kept;
    }
}
