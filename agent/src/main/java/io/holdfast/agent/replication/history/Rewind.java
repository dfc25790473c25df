package io.holdfast.agent.replication.history;

import io.holdfast.agent.replication.blocks.ReplicaDisks;
import io.holdfast.protocol.replica.History;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The way from the disks back to one point of their history. It may be gone again after a crash. */
public record Rewind(ReplicaDisks disks, History history, long number) {
    @FunctionalInterface
    private interface Taker {
        void take(Grains grains, long[] references) throws IOException;
    }

    /** Reads all that it would write, and throws if any of that is damaged. */
    public void verify() throws IOException {
        each(this::read);
    }

    /** By disk: the most that it takes right after a snapshot, when each grain copies its cluster. */
    public Map<String, Long> growth() throws IOException {
        Map<String, Long> bytes = new HashMap<>();
        Map<String, BitSet> clusters = new HashMap<>();
        each((grains, _) -> {
            String disk = history.getDiskIds(grains.disk());
            long size = disks.clusterBytes(disk);
            // Coarser on a huge disk, so that the bitmap stays small.
            size *= Math.ceilDiv(disks.device(disk).sizeBytes(), size << 24);
            BitSet touched = clusters.computeIfAbsent(disk, _ -> new BitSet());
            for (int at = 0; at < grains.count; at++) {
                int cluster = Math.toIntExact(Pages.offsetInDisk(grains.keys[at]) / size);
                bytes.merge(disk, touched.get(cluster) ? 0 : size, Long::sum);
                touched.set(cluster);
            }
        });
        return bytes;
    }

    /** The disks are flushed afterwards. */
    public void apply() throws IOException {
        each((grains, references) -> {
            read(grains, references);
            boolean zeros = Arrays.stream(references).allMatch(reference -> reference == Pages.ZEROS);
            disks.change(
                    history.getDiskIds(grains.disk()),
                    disk -> grains.transfer(
                            disk, zeros ? (piece, offset) -> disk.zero(offset, piece.limit()) : disk::write));
        });
        for (String disk : history.getDiskIdsList()) {
            if (writes(disk)) {
                disks.flush(disk);
            }
        }
    }

    /** Saves what it would overwrite. */
    void announceTo(Capture capture) throws IOException {
        each((grains, _) -> {
            for (int at = 0; at < grains.count; at++) {
                capture.addGrain(grains.keys[at], false);
            }
        });
    }

    private boolean writes(String disk) {
        return disks.volumes().containsKey(disk) && disks.writable(disk);
    }

    private void read(Grains grains, long[] references) throws IOException {
        Pages.read(disks.device(ReplicaDisks.JOURNAL), grains.data, references);
    }

    private void each(Taker taker) throws IOException {
        long[] references = new long[Pages.AT_ONCE];
        for (List<History.Segment> part : Merge.parts(new HistoryPoints(history).segmentsSince(number))) {
            try (Merge entries = new Merge(disks.device(ReplicaDisks.JOURNAL), part, _ -> {});
                    Grains grains = new Grains()) {
                for (boolean more = entries.next(); more; grains.count = 0) {
                    for (; more && grains.fits(entries.key()); more = entries.next()) {
                        references[grains.count] = entries.reference();
                        grains.add(entries.key());
                    }
                    if (writes(history.getDiskIds(grains.disk()))) {
                        taker.take(grains, Arrays.copyOf(references, grains.count));
                    }
                }
            }
        }
    }
}
