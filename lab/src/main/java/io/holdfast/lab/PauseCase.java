package io.holdfast.lab;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A case of {@link PausesBench}: in which lab, what is away, and for how long. */
record PauseCase(String name, Place place, Away away, int seconds) {

    /** Each is a lab of its own. */
    enum Place {
        ISCSI,
        PAIR,
        DIRECTORY,
        CEPH,
        SAN,
        NFS
    }

    enum Away {
        STORAGE,
        STORAGE_AND_LEADER,
        MANAGEMENT,
        BOTH_NETWORKS,
        ROOM,
        STORAGE_HOST_BY_HOST,
        BOTH_HOST_BY_HOST,
        BOTH_OF_ONE_HOST
    }

    static final List<PauseCase> ALL = List.of(
            new PauseCase("storage-10s-iscsi", Place.ISCSI, Away.STORAGE, 10),
            new PauseCase("storage-5min-iscsi", Place.ISCSI, Away.STORAGE, 300),
            new PauseCase("management-5min-iscsi", Place.ISCSI, Away.MANAGEMENT, 300),
            new PauseCase("both-60s-iscsi", Place.ISCSI, Away.BOTH_NETWORKS, 60),
            new PauseCase("storage-apart-iscsi", Place.ISCSI, Away.STORAGE_HOST_BY_HOST, 10),
            new PauseCase("both-apart-iscsi", Place.ISCSI, Away.BOTH_HOST_BY_HOST, 10),
            new PauseCase("one-host-1s-iscsi", Place.ISCSI, Away.BOTH_OF_ONE_HOST, 1),
            new PauseCase("one-host-2s-iscsi", Place.ISCSI, Away.BOTH_OF_ONE_HOST, 2),
            new PauseCase("leader-10s-iscsi", Place.PAIR, Away.STORAGE_AND_LEADER, 10),
            new PauseCase("leader-5min-iscsi", Place.PAIR, Away.STORAGE_AND_LEADER, 300),
            new PauseCase("full-2min-directory", Place.DIRECTORY, Away.ROOM, 120),
            new PauseCase("storage-10s-ceph", Place.CEPH, Away.STORAGE, 10),
            new PauseCase("storage-5min-ceph", Place.CEPH, Away.STORAGE, 300),
            new PauseCase("both-60s-ceph", Place.CEPH, Away.BOTH_NETWORKS, 60),
            new PauseCase("storage-10s-san", Place.SAN, Away.STORAGE, 10),
            new PauseCase("storage-5min-san", Place.SAN, Away.STORAGE, 300),
            new PauseCase("both-60s-san", Place.SAN, Away.BOTH_NETWORKS, 60),
            new PauseCase("storage-10s-nfs", Place.NFS, Away.STORAGE, 10),
            new PauseCase("storage-5min-nfs", Place.NFS, Away.STORAGE, 300));

    /** @throws LabException naming those that there are */
    static PauseCase named(String name) {
        return ALL.stream()
                .filter(one -> one.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new LabException("--cases " + name + ": there are: "
                        + ALL.stream().map(PauseCase::name).collect(Collectors.joining(", "))));
    }

    /** The same, but no longer than this. */
    PauseCase atMost(int most) {
        return new PauseCase(name, place, away, Math.min(seconds, most));
    }

    /** @param trial from 1 */
    PauseTrial.Result run(PausedCluster cluster, int trial) {
        PauseTrial pause = new PauseTrial(cluster);
        long millis = seconds * 1000L;
        if (away != Away.STORAGE_AND_LEADER) {
            return pause.run(() -> begin(cluster, trial), millis, () -> {});
        }
        Lab lab = cluster.lab();
        long epoch = epoch(lab);
        PauseTrial.Result result = pause.run(() -> begin(cluster, trial), millis, () -> endLeader(lab, trial));
        if (epoch(lab) == epoch) {
            throw new LabException(name + ": the leader has not changed");
        }
        return result;
    }

    private Outage begin(PausedCluster cluster, int trial) {
        Lab lab = cluster.lab();
        return switch (away) {
            case STORAGE, STORAGE_AND_LEADER -> cluster.storageAway(trial);
            case MANAGEMENT -> Outage.ofSwitches(lab, List.of(Network.MANAGEMENT));
            case BOTH_NETWORKS ->
                Outage.ofSwitches(
                        lab,
                        Stream.concat(Stream.of(Network.MANAGEMENT), cluster.storageNetworks().stream())
                                .toList());
            case ROOM -> new Outage("full", lab.directory().fill());
            case STORAGE_HOST_BY_HOST -> Outage.endingHostByHost(lab, Network.STORAGE);
            case BOTH_HOST_BY_HOST -> Outage.endingHostByHost(lab, Network.MANAGEMENT, Network.STORAGE);
            case BOTH_OF_ONE_HOST -> Outage.ofCables(List.of(busiest(lab)), Network.MANAGEMENT, Network.STORAGE);
        };
    }

    private static LabHost busiest(Lab lab) {
        Cluster cluster = new Cluster(lab);
        return Collections.max(
                lab.hosts(),
                Comparator.comparingInt(host -> cluster.vmsOn(host.name()).size()));
    }

    private static void endLeader(Lab lab, int trial) {
        if (trial % 2 == 1) {
            lab.pair().active().powerCut();
        } else {
            lab.pair().kill();
        }
    }

    private static long epoch(Lab lab) {
        return lab.client().get("/status").path("epoch").asLong();
    }
}
