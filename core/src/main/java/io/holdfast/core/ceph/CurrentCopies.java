package io.holdfast.core.ceph;

import io.holdfast.core.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Says where the current data of a pool is. Ceph itself never serves old data; this tells people which host they need,
 * and keeps Holdfast from switching that host off.
 *
 * @param redundant no replica and no daemon is missing
 */
public record CurrentCopies(List<PoolDisk> disks, Data data, boolean redundant) {
    /** What Ceph says about its placement groups. */
    public enum Data {
        SERVED,
        /** The disks that are up lack the latest writes of some data. */
        MISSING,
        /** They peer, or have too few replicas to serve. */
        UNKNOWN
    }

    public CurrentCopies {
        disks = List.copyOf(disks);
    }

    /**
     * Of two storage hosts, the one whose data is newer than the other's. Empty: both are current.
     *
     * @param before the last answer. It stands while the other host catches up
     */
    public Optional<String> only(Optional<String> before) {
        Set<String> all = hosts(_ -> true);
        Set<String> serving = hosts(PoolDisk::up);
        if (all.size() != 2 || redundant) {
            return Optional.empty();
        }
        if (serving.size() != 1 || data == Data.UNKNOWN) {
            return before;
        }
        return all.stream()
                .filter(host -> serving.contains(host) == (data == Data.SERVED))
                .findFirst();
    }

    /** Names the hosts whose disks Ceph waits for. */
    public Optional<PoolRules.Breach> missing(String datastore) {
        Set<String> down = hosts(disk -> !disk.up());
        return data == Data.MISSING && !down.isEmpty()
                ? Optional.of(
                        new PoolRules.Breach(Message.ALARM_CEPH_OLD_DATA, List.of(datastore, String.join(", ", down))))
                : Optional.empty();
    }

    private Set<String> hosts(Predicate<PoolDisk> which) {
        return disks.stream()
                .filter(which)
                .map(PoolDisk::host)
                .filter(host -> !host.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
