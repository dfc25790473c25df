package io.holdfast.lab.sizes;

import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * How long a guest's writes wait for a snapshot, or for its deletion, on a full disk whose clusters partly lie out of
 * order. The file is sparse: it holds only the tables.
 */
record ScatteredSnapshots(boolean deletion) implements SizesCase {
    private static final long DISK_BYTES = 256L << 30;

    /** As Holdfast makes a disk of that size. */
    private static final int CLUSTER_BYTES = 256 << 10;

    private static final int ONE_IN = 100;
    private static final long LIMIT_MILLIS = 1000;

    /** Of docs/interop/qcow2.txt of QEMU. */
    private static final int FIRST_TABLE_AT = 40;

    private static final long OFFSET_BITS = 0x00ff_ffff_ffff_fe00L;

    @Override
    public String name() {
        return deletion ? "snapshot-delete-scattered" : "snapshot-scattered";
    }

    @Override
    public Result measure(int trials, Terminal terminal) throws IOException {
        SizesLab lab = new SizesLab(1, terminal);
        Path file = lab.file("scattered.qcow2");
        String options = "preallocation=metadata,cluster_size=" + CLUSTER_BYTES;
        Shell.run(
                "qemu-img", "create", "-q", "-f", "qcow2", "-o", options, file.toString(), String.valueOf(DISK_BYTES));
        scatter(file);
        String snapshots = SizesLab.PATH + "/snapshots";
        List<Long> millis = new ArrayList<>();
        try (SizesGuest guest = lab.start(String.valueOf(file.getFileName()), DISK_BYTES, Map.of(), Map.of())) {
            for (int trial = 1; trial <= trials; trial++) {
                long taking = pause(guest, () -> lab.api().post(snapshots, Map.of("name", "trial")));
                long deleting = pause(guest, () -> {
                    lab.api().delete(snapshots + "/trial");
                    Waiting.until(() -> lab.api().items(snapshots).isEmpty(), 100, 300_000, () -> "the snapshot stays");
                });
                millis.add(deletion ? deleting : taking);
                terminal.line(name() + " " + trial + " of " + trials + ": the guest pauses " + taking
                        + " ms for the snapshot, and " + deleting + " ms for its deletion");
            }
        }
        long worst = Collections.max(millis);
        String verdict =
                "median " + SizesLab.median(millis) + " ms, worst " + worst + " ms; limit " + LIMIT_MILLIS + " ms";
        return new Result(millis, worst <= LIMIT_MILLIS, verdict, Map.of());
    }

    private static long pause(SizesGuest guest, Runnable work) {
        guest.ask("gap");
        work.run();
        return guest.ask("gap") / 1000;
    }

    /**
     * Shuffles some entries of the second tables. Each cluster stays in use once, so the reference counts stay right.
     */
    private static void scatter(Path file) throws IOException {
        int clusters = (int) (DISK_BYTES / CLUSTER_BYTES);
        long[] tables = new long[clusters / (CLUSTER_BYTES / Long.BYTES)];
        ByteBuffer map = ByteBuffer.allocate(clusters * Long.BYTES);
        try (RandomAccessFile image = new RandomAccessFile(file.toFile(), "rw")) {
            image.seek(FIRST_TABLE_AT);
            long first = image.readLong();
            for (int table = 0; table < tables.length; table++) {
                image.seek(first + (long) table * Long.BYTES);
                tables[table] = image.readLong() & OFFSET_BITS;
                image.seek(tables[table]);
                image.readFully(map.array(), table * CLUSTER_BYTES, CLUSTER_BYTES);
            }
            int[] chosen = new Random(1)
                    .ints(0, clusters)
                    .distinct()
                    .limit(clusters / ONE_IN)
                    .toArray();
            long carried = map.getLong(chosen[chosen.length - 1] * Long.BYTES);
            for (int cluster : chosen) {
                long its = map.getLong(cluster * Long.BYTES);
                map.putLong(cluster * Long.BYTES, carried);
                carried = its;
            }
            for (int table = 0; table < tables.length; table++) {
                image.seek(tables[table]);
                image.write(map.array(), table * CLUSTER_BYTES, CLUSTER_BYTES);
            }
            image.getFD().sync();
        }
        Shell.run("qemu-img", "check", "-q", file.toString());
    }
}
