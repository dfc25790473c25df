package io.holdfast.agent.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.Journal;
import io.holdfast.agent.replication.blocks.ReplicaDisks;
import io.holdfast.agent.replication.history.HistoryPoints;
import io.holdfast.agent.system.Program;
import io.holdfast.agent.testing.Releases;
import io.holdfast.protocol.agent.Receiving;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.agent.ReplicaWork;
import io.holdfast.protocol.agent.Replicate;
import io.holdfast.protocol.replica.JournalRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A replica that each release has received starts from both its points. At the hourly one, the first two blocks of its
 * disk are full of 17. At the newest, the second is full of 34.
 */
class ReleasedReplicaTest {
    private static final String DISK = "disk0";
    /** Where a journal's history begins. */
    private static final long HISTORY_AT = 1L << 30;

    @TempDir
    private Path folder = Path.of("");

    private final MemoryDisks disks = new MemoryDisks();

    static List<Path> replicas() throws IOException {
        return Releases.archives("replica.tar.gz");
    }

    /** Release 0.3.0 keeps its points as snapshots, and later ones in a history. */
    static List<Path> replicasWithSnapshots() throws IOException {
        return replicas().stream()
                .filter(archive -> archive.toString().contains("/0.3.0-"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("replicas")
    void itSettlesOnItsNewestPoint(Path archive) throws Exception {
        JournalRecord record = open(archive);

        assertThat(record.toString()).as("fields that have lost their name").doesNotContainPattern("(?m)^ *\\d+[: ]");
        assertThat(settle("")).startsWith("settled: " + record.getPoint().getId());
        assertBlocks(17, 34);
    }

    @ParameterizedTest
    @MethodSource("replicas")
    void itSettlesOnItsOldestPoint(Path archive) throws Exception {
        JournalRecord record = open(archive);
        String oldest = record.hasHistory()
                ? "before-"
                        + new HistoryPoints(record.getHistory())
                                .all()
                                .firstEntry()
                                .getValue()
                : record.getKept(0).getPoint().getId();

        assertThat(settle(oldest)).startsWith("settled: ");
        assertBlocks(17, 17);
    }

    @ParameterizedTest
    @MethodSource("replicasWithSnapshots")
    void itSettlesOnItsHourlyPoint(Path archive) throws Exception {
        ReplicaPoint hourly = open(archive).getKept(0).getPoint();

        assertThat(settle(hourly.getId())).startsWith("settled: " + hourly.getId() + " " + hourly.getCutWallMillis());
        assertBlocks(17, 17);
    }

    @ParameterizedTest
    @MethodSource("replicasWithSnapshots")
    void theBlocksInItsJournalLeadFromOneToTheOther(Path archive) throws Exception {
        String hourly = open(archive).getKept(0).getPoint().getTag();
        disks.revert(List.of(DISK), hourly);

        try (Batch batch = new Batch()) {
            disks.device(ReplicaDisks.JOURNAL).read(batch.bytes(Batch.MOST_BYTES), Journal.BLOCKS_AT);
            for (Batch.Entry entry : batch.entries()) {
                entry.writeTo(disks.device(DISK));
            }
        }

        assertBlocks(17, 34);
    }

    @ParameterizedTest
    @MethodSource("replicas")
    void theOrderOfASenderIsRead(Path archive) throws Exception {
        Releases.unpack(archive.resolveSibling("sender.tar.gz"), folder);
        Replicate order = Replicate.parseFrom(Files.readAllBytes(folder.resolve("replication-1")));

        assertThat(order.toString()).contains("payroll-disk0").doesNotContainPattern("(?m)^ *\\d+[: ]");
        assertThat(order.getLinks(0).getPeer()).isEqualTo("west");
    }

    @ParameterizedTest
    @MethodSource("replicasWithSnapshots")
    void itsHourlyPointStaysAsADailyOne(Path archive) throws Exception {
        JournalRecord record = open(archive);
        long nextWeek = record.getCutWallMillis() + Duration.ofDays(7).toMillis();

        new Replica(disks, ReplicaWork.newBuilder().setHome(2).build(), TestClocks.steady(() -> nextWeek))
                .keep(Receiving.newBuilder()
                        .setKeepEverySeconds(3600)
                        .setKeep(1)
                        .setKeepDays(2)
                        .build());

        assertThat(settle(record.getKept(0).getPoint().getId())).startsWith("settled: ");
        assertBlocks(17, 17);
    }

    private JournalRecord open(Path archive) throws Exception {
        Releases.unpack(archive, folder);
        load(ReplicaDisks.JOURNAL, 0);
        Journal journal = new Journal(disks);
        assertThat(journal.load()).isTrue();
        if (journal.record().hasHistory()) {
            disks.journalBytes = 33L << 30;
            load(ReplicaDisks.JOURNAL, HISTORY_AT);
        } else {
            String tag = journal.record().getKept(0).getPoint().getTag();
            load(DISK, 0, "-l", "snapshot.name=" + tag);
            disks.takeSnapshot(DISK, tag);
        }
        load(DISK, 0);
        disks.names.clear();
        disks.names.putAll(journal.record().getVolumesMap());
        return journal.record();
    }

    /** 2 MiB of its volume, as QEMU reads them. */
    private void load(String disk, long offset, String... options) throws IOException {
        String script = "qemu-img convert -O raw " + String.join(" ", options) + " ledger-" + disk + "-* whole"
                + " && dd if=whole of=raw bs=2M count=1 iflag=skip_bytes skip=" + offset
                + " && rm whole && truncate -s 2M raw";
        var _ = Program.of("sh", "-c", script).in(folder).run();
        disks.device(disk).write(ByteBuffer.wrap(Files.readAllBytes(folder.resolve("raw"))), offset);
        Files.delete(folder.resolve("raw"));
    }

    private String settle(String point) throws IOException {
        ReplicaWork work = ReplicaWork.newBuilder()
                .setHome(2)
                .setSettle(true)
                .setPoint(point)
                .build();
        return new Replica(disks, work, TestClocks.steady(() -> 0)).settle(work);
    }

    private void assertBlocks(int first, int second) {
        byte[] expected = new byte[3 * Batch.BLOCK];
        Arrays.fill(expected, 0, Batch.BLOCK, (byte) first);
        Arrays.fill(expected, Batch.BLOCK, 2 * Batch.BLOCK, (byte) second);
        ByteBuffer found = ByteBuffer.allocate(expected.length);
        disks.device(DISK).read(found, 0);
        assertThat(Arrays.mismatch(found.array(), expected))
                .as("the first wrong byte")
                .isEqualTo(-1);
    }

    @ParameterizedTest
    @MethodSource("replicasWithSnapshots")
    void aHistoryBeginsWithoutANewFirstCopy(Path archive) throws Exception {
        JournalRecord record = open(archive);
        disks.journalBytes = 2L << 30;
        JournalRecord grown =
                new Replica(disks, ReplicaWork.newBuilder().setHome(2).build(), TestClocks.steady(() -> 0)).record();
        assertThat(grown.getDisksList()).isEqualTo(record.getDisksList());
        assertThat(settle(record.getKept(0).getPoint().getId())).contains(" history/");
        assertBlocks(17, 17);
    }
}
