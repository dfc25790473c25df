package io.holdfast.core.ceph;

import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.Topic;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Judges the disks of a Ceph datastore. Ceph rebuilds a dead disk's data wherever its rule allows, also if that fills
 * the disks there. With three hosts, those are the other disks of the same host.
 *
 * @param replicas at each site in stretch mode, in each host of a small pool, and otherwise in all
 * @param small each host has its replicas on different disks
 */
public record PoolDisks(String name, List<PoolDisk> disks, int replicas, boolean small) {
    /** Ceph warns at 85 %, and never fills its disks evenly. */
    private static final double USABLE_SHARE = 0.8;

    private static final int NAMED = 4;

    public PoolDisks {
        disks = List.copyOf(disks);
    }

    /** Of a pool with at most one replica in each host. */
    public PoolDisks(String name, List<PoolDisk> disks, int replicas) {
        this(name, disks, replicas, false);
    }

    /** What holds at most one replica of everything. */
    private String domain(PoolDisk disk) {
        return small ? String.valueOf(disk.id()) : disk.host();
    }

    /** The disks whose rebuild must be held back now. */
    public List<PoolDisk> toHold() {
        return all(disk -> !disk.held() && lacksRoom(disk));
    }

    /** A hold ends only on evidence: the disk is back, or the rebuild is known to fit. */
    public List<PoolDisk> toRelease() {
        return all(disk -> disk.held() && (disk.up() || fitsWithout(disk).orElse(false)));
    }

    private boolean lacksRoom(PoolDisk disk) {
        return disk.in() && !disk.up() && !fitsWithout(disk).orElse(true);
    }

    /** Also without all disks that are down. Empty: the use of the disks is unknown. */
    private Optional<Boolean> fitsWithout(PoolDisk lost) {
        List<PoolDisk> site = all(disk -> disk.in()
                && (small ? disk.host().equals(lost.host()) : disk.site().equals(lost.site())));
        Map<String, Long> used = new TreeMap<>();
        Map<String, Long> rooms = new TreeMap<>();
        long measuredBytes = 0;
        for (PoolDisk disk : site) {
            if (disk.usedBytes() instanceof Long bytes) {
                used.merge(domain(disk), bytes, Long::sum);
                measuredBytes += disk.sizeBytes();
            }
            if (disk.up() && disk.id() != lost.id()) {
                rooms.merge(domain(disk), disk.sizeBytes(), Long::sum);
            }
        }
        if (measuredBytes == 0 || replicas == 0) {
            return Optional.empty();
        }
        // A disk that does not tell counts as full as the others.
        double share =
                (double) used.values().stream().mapToLong(Long::longValue).sum() / measuredBytes;
        double total = share * site.stream().mapToLong(PoolDisk::sizeBytes).sum();
        long replica = Math.max((long) (total / replicas), Collections.max(used.values()));
        // With too few hosts, Ceph has nowhere to rebuild a whole host's data.
        boolean rebuilds = rooms.containsKey(domain(lost)) || rooms.size() >= replicas;
        return Optional.of(!rebuilds || fit(rooms.values(), replica, Math.min(replicas, rooms.size())));
    }

    /** A host holds at most one replica of everything, so its room counts only up to that. */
    public static boolean fit(Collection<Long> roomOfHosts, long oneReplica, int replicas) {
        return roomOfHosts.stream()
                        .mapToLong(room -> Math.min((long) (USABLE_SHARE * room), oneReplica))
                        .sum()
                >= replicas * oneReplica;
    }

    public List<PoolRules.Breach> breaches() {
        List<PoolRules.Breach> found = new ArrayList<>();
        about(disk -> disk.health() == PoolDisk.Health.FAILED)
                .ifPresent(words -> found.add(new PoolRules.Breach(Message.ALARM_CEPH_DISK_FAILED, words)));
        about(disk -> disk.health() == PoolDisk.Health.FAILING)
                .ifPresent(words -> found.add(new PoolRules.Breach(Message.ALARM_CEPH_DISK_FAILING, words)));
        about(this::lacksRoom)
                .ifPresent(words -> found.add(new PoolRules.Breach(Message.ALARM_CEPH_REBUILD_HELD, words)));
        partlyLostSite().ifPresent(found::add);
        return found;
    }

    /** Data whose replicas at one site are all down stops at both, until Ceph gives that whole site up. */
    private Optional<PoolRules.Breach> partlyLostSite() {
        for (String site : new TreeSet<>(disks.stream().map(PoolDisk::site).toList())) {
            Set<String> down = hosts(disk -> disk.site().equals(site) && disk.in() && !disk.up());
            Set<String> up = hosts(disk -> disk.site().equals(site) && disk.up());
            boolean otherIsWhole = all(disk -> !disk.site().equals(site) && disk.in() && !disk.up())
                    .isEmpty();
            if (!site.isEmpty() && replicas > 0 && down.size() >= replicas && !up.isEmpty() && otherIsWhole) {
                return Optional.of(new PoolRules.Breach(
                        Message.ALARM_CEPH_PART_OF_SITE,
                        List.of(name, String.join(", ", down), String.join(", ", up))));
            }
        }
        return Optional.empty();
    }

    /** The host that has all disks that are down, if there is such a host. Its repair must be possible. */
    public Optional<String> onlyDamagedHost() {
        Set<String> damaged = hosts(disk -> !disk.up());
        return damaged.size() == 1 ? damaged.stream().findFirst() : Optional.empty();
    }

    /** The lines of the readiness check. A Ceph that Holdfast has not built gets one only for a disk that is down. */
    public List<Check> checks() {
        List<Check> lines = new ArrayList<>();
        about(disk -> !disk.up() || disk.health() == PoolDisk.Health.FAILING)
                .ifPresent(words -> lines.add(line(Mark.WARNING, Finding.CEPH_DISK_BAD, words.subList(0, 2))));
        List<PoolDisk> measured = all(disk -> disk.up() && disk.in() && disk.usedBytes() != null);
        Set<String> tight = measured.stream()
                .filter(disk -> !fitsWithout(disk).orElse(true))
                .map(PoolDisk::host)
                .collect(Collectors.toCollection(TreeSet::new));
        if (lines.isEmpty() && !tight.isEmpty()) {
            lines.add(line(Mark.WARNING, Finding.CEPH_NO_ROOM, List.of(name, String.join(", ", tight))));
        }
        if (lines.isEmpty() && !measured.isEmpty()) {
            long fullest = measured.stream()
                    .mapToLong(disk -> 100 * Objects.requireNonNull(disk.usedBytes()) / disk.sizeBytes())
                    .max()
                    .orElseThrow();
            int good = all(disk -> disk.health() == PoolDisk.Health.GOOD).size();
            lines.add(line(
                    fullest > 100 * USABLE_SHARE ? Mark.WARNING : Mark.OK,
                    Finding.CEPH_DISKS,
                    List.of(name, String.valueOf(disks.size()), String.valueOf(fullest), String.valueOf(good))));
        }
        return lines;
    }

    /** The datastore, the first few such disks, and the number of the first; empty: there is none. */
    private Optional<List<String>> about(Predicate<PoolDisk> which) {
        List<PoolDisk> found = all(which);
        String labels = found.stream()
                .limit(NAMED)
                .map(PoolDisk::label)
                .collect(Collectors.joining(", ", "", found.size() > NAMED ? ", …" : ""));
        return found.stream().findFirst().map(first -> List.of(name, labels, String.valueOf(first.id())));
    }

    private List<PoolDisk> all(Predicate<PoolDisk> which) {
        return disks.stream().filter(which).toList();
    }

    private Set<String> hosts(Predicate<PoolDisk> which) {
        return disks.stream().filter(which).map(PoolDisk::host).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Check line(Mark mark, Finding finding, List<String> arguments) {
        return new Check(Topic.CEPH, null, mark, finding, arguments);
    }
}
