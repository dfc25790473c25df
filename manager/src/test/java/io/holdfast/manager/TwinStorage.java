package io.holdfast.manager;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.StorageAnswer;
import io.holdfast.protocol.agent.StorageRequest;
import io.holdfast.protocol.agent.VolumeUse;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The lease areas of twin hosts, by their paths. Other kinds of storage are always blank. */
final class TwinStorage {
    static final class Area {
        final String datastore;
        volatile ByteString definitions = ByteString.EMPTY;
        volatile Map<String, Long> runs = Map.of();
        volatile Map<String, Long> livingRuns = Map.of();
        /** A stranger renews its lease there. */
        volatile boolean alive;

        volatile boolean claimed;

        Area(String datastore) {
            this.datastore = datastore;
        }
    }

    final Map<String, Area> areas = new ConcurrentHashMap<>();

    /** What a measurement tells, by the volume's file. */
    final Map<String, VolumeUse> uses = new ConcurrentHashMap<>();

    final AtomicInteger measurements = new AtomicInteger();

    volatile boolean refusesDefinitions;

    /** An export is the same wherever it is mounted. */
    static String place(Datastore datastore) {
        var shared = datastore.getSharedPath();
        return shared.hasNfs() ? shared.getNfs().getExport() : shared.getPath();
    }

    Area copy(String from, String to) {
        Area copy = new Area(Objects.requireNonNull(areas.get(from)).datastore);
        areas.put(to, copy);
        return copy;
    }

    void layOut(Datastore datastore) {
        if (datastore.hasSharedPath()) {
            areas.putIfAbsent(place(datastore), new Area(datastore.getDatastoreId()));
        }
    }

    synchronized void answer(StorageRequest asked, Set<String> files, CommandResult.Builder result) {
        String path = place(asked.getDatastore());
        Area area = areas.get(path);
        StorageAnswer.Builder answer = result.getStorageBuilder();
        if (area == null) {
            answer.setContent(path.endsWith("foreign") ? StorageAnswer.Content.FOREIGN : StorageAnswer.Content.BLANK);
            return;
        }
        switch (asked.getKindCase()) {
            case LOOK -> {
                answer.setContent(StorageAnswer.Content.HOLDFAST)
                        .setDatastoreId(area.datastore)
                        .setPulse(ByteString.copyFromUtf8(area.alive ? "at " + System.nanoTime() : "still"));
                if (asked.getWithRuns()) {
                    answer.putAllRuns(area.runs).putAllLivingRuns(area.livingRuns);
                }
                if (area.alive) {
                    answer.addHosts("stranger");
                }
            }
            case TAKE_BACK -> {
                if (area.datastore.equals(asked.getDatastore().getDatastoreId())) {
                    areas.remove(path);
                }
            }
            case CLAIM -> {
                area.claimed = true;
                answer.putAllRuns(area.runs);
            }
            case READ_DEFINITIONS -> answer.setDefinitions(area.definitions);
            case WRITE_DEFINITIONS -> {
                if (refusesDefinitions) {
                    result.setOutcome(Outcome.FAILED).setMessage("Input/output error");
                } else {
                    area.definitions = asked.getWriteDefinitions();
                }
            }
            case LIST_VOLUMES -> answer.addAllVolumes(files);
            case MEASURE_VOLUMES -> {
                measurements.incrementAndGet();
                asked.getMeasureVolumes().getWithSnapshotsMap().keySet().stream()
                        .filter(uses::containsKey)
                        .forEach(name -> answer.putUses(name, Objects.requireNonNull(uses.get(name))));
            }
            case KIND_NOT_SET -> {}
        }
    }
}
