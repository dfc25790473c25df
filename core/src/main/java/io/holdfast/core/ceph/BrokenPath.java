package io.holdfast.core.ceph;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds two storage hosts of one Ceph that have lost each other while the third reaches both. Ceph never ends that
 * standstill, because it wants two hosts to accuse an OSD. So one of the two is withdrawn after the patience.
 */
public final class BrokenPath {
    private static final int MONITORS = 3;

    /** Each withdrawal marks OSDs down, and they stop themselves after more than five marks in ten minutes. */
    private static final long APART_NANOS = 200_000_000_000L;

    /** TCP retries this rarely after a long break. Until it has, the monitors would elect again and again. */
    private static final long MENDED_NANOS = 120_000_000_000L;

    /**
     * What a host with a monitor has just said. Names are those of Ceph.
     *
     * @param guests how many VMs run there
     */
    public record Member(String name, List<String> unreached, boolean withdrawn, int guests) {}

    /**
     * @param pair the two hosts, for the alarm; empty: none
     * @param orders whether a host is to be withdrawn. One that gets no order comes back by itself after a while.
     */
    public record Decision(List<String> pair, Map<String, Boolean> orders) {}

    private Set<List<String>> seen = Set.of();
    private long sinceNanos;
    private long notBeforeNanos;
    private boolean anyWithdrawn;

    /** Since when the surveys have found the same paths broken. */
    public long sinceNanos() {
        return sinceNanos;
    }

    /** Takes in one survey. Hosts that gave no answer are missing from it. */
    public Decision decide(List<Member> members, long nowNanos, long patienceMillis) {
        List<List<String>> broken = members.stream()
                .flatMap(member -> member.unreached().stream()
                        .map(other -> Stream.of(member.name(), other).sorted().toList()))
                .distinct()
                .toList();
        boolean witnessed = broken.size() == 1
                && members.stream().anyMatch(member -> !broken.getFirst().contains(member.name()));
        // Two hosts whose third monitor has no agent are witnesses of each other. Ceph chooses between them itself.
        boolean mutual = broken.size() == 1
                && members.size() == 2
                && members.stream().noneMatch(member -> member.unreached().isEmpty() || member.withdrawn());
        List<String> pair = witnessed || mutual ? broken.getFirst() : List.of();
        // One survey may fall into a short pause, or a host may die in the middle of it.
        boolean lasts = sinceNanos != 0 && seen.equals(Set.copyOf(broken));
        sinceNanos = lasts ? sinceNanos : nowNanos;
        seen = Set.copyOf(broken);

        List<Member> withdrawn = members.stream().filter(Member::withdrawn).toList();
        notBeforeNanos = anyWithdrawn || withdrawn.isEmpty() ? notBeforeNanos : nowNanos + APART_NANOS;
        anyWithdrawn = !withdrawn.isEmpty();
        Map<String, Boolean> orders = new TreeMap<>();
        for (Member member : withdrawn) {
            boolean stays = broken.isEmpty() ? nowNanos - sinceNanos < MENDED_NANOS : pair.contains(member.name());
            if (stays && withdrawn.size() == 1) {
                orders.put(member.name(), true);
            } else if (lasts && (witnessed || broken.size() != 1)) {
                // The path is mended, or another host has failed and the pool needs this one.
                orders.put(member.name(), false);
            }
        }
        if (lasts
                && !anyWithdrawn
                && members.size() == MONITORS
                && nowNanos >= notBeforeNanos
                && nowNanos - sinceNanos >= 1_000_000L * patienceMillis) {
            // Its guests stay cut off from the other's OSDs, and must restart elsewhere.
            members.stream()
                    .filter(member -> pair.contains(member.name()))
                    .min(Comparator.comparingInt(Member::guests).thenComparing(Member::name))
                    .ifPresent(member -> orders.put(member.name(), true));
        }
        return new Decision(lasts ? pair : List.of(), orders);
    }
}
