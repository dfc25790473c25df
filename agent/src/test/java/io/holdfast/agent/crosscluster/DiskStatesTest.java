package io.holdfast.agent.crosscluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.DiskDirectory;
import io.holdfast.agent.encryption.VolumeKeys;
import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.storage.Qcow2Snapshots;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.volume.DiskInspection;
import io.holdfast.agent.volume.LaidOut;
import io.holdfast.agent.volume.VolumeFiles;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.DiskPiece;
import io.holdfast.protocol.agent.ReceiveDiskStates;
import io.holdfast.protocol.agent.SendDiskState;
import io.holdfast.protocol.agent.SharedPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A disk goes state by state from one datastore to another. QEMU's own revert says what each snapshot holds. */
class DiskStatesTest {
    private static final int MIB = 1 << 20;
    private static final String KEY = "hfk000000000000000000c1";

    @TempDir(factory = DiskDirectory.class)
    Path folder;

    private final Deque<DiskPiece> sent = new ArrayDeque<>();
    private Datastore datastore;
    private VolumeFiles volumes;

    private record Line(Consumer<DiskPiece> out, Deque<DiskPiece> in) implements Pieces {
        @Override
        public void send(DiskPiece piece) {
            out.accept(piece);
        }

        @Override
        public DiskPiece take() throws IOException {
            if (in.isEmpty()) {
                throw new IOException("the manager has gone");
            }
            return in.remove();
        }
    }

    @BeforeEach
    void makeDatastore() throws IOException {
        VolumeKeys.add(KEY, "4".repeat(32).getBytes(StandardCharsets.US_ASCII));
        LaidOut.at(folder, "store");
        datastore = Datastore.newBuilder()
                .setDatastoreId("store")
                .setSharedPath(SharedPath.newBuilder().setPath(folder.toString()))
                .build();
        volumes = new VolumeFiles(new DiskInspection("host1"), () -> List.of(datastore));
    }

    private Image image(String name) throws IOException {
        return Drivers.of(datastore).image(name, format(name), "");
    }

    private static DiskFormat format(String name) {
        return name.endsWith(".raw") ? DiskFormat.DISK_RAW : DiskFormat.DISK_QCOW2;
    }

    private static void tool(String... words) throws Exception {
        DiskTools.run(Stream.concat(Stream.of("qemu-img"), Stream.of(words)).toList(), 120);
    }

    private void fill(String name, int pattern, int mebibyte) throws Exception {
        byte[] bytes = new byte[MIB];
        Arrays.fill(bytes, (byte) pattern);
        String source = Files.write(folder.resolve("piece"), bytes).toString();
        tool(
                "convert",
                "-n",
                "-f",
                "raw",
                source,
                image(name).slice((long) mebibyte * MIB, MIB).argument());
    }

    /** Gives how many bytes of data that took. */
    private long send(String name, String base, String tag) throws Exception {
        List<DiskPiece> pieces = new ArrayList<>();
        SendDiskState asked = SendDiskState.newBuilder()
                .setDatastore(datastore)
                .setDisk(Disk.newBuilder().setVolume(name).setFormat(format(name)))
                .setBaseTag(base)
                .setTag(tag)
                .setWithMemory(tag.equals("paused"))
                .build();
        new StateSender(asked, volumes, new Line(pieces::add, sent)).send();
        assertThat(pieces.removeLast().hasEnd()).isTrue();
        sent.addAll(pieces);
        sent.add(DiskPiece.newBuilder()
                .setEnd(DiskPiece.End.newBuilder().setTag(tag).setLast(tag.isEmpty()))
                .build());
        return pieces.stream().mapToLong(piece -> piece.getData().size()).sum();
    }

    private void receive(String name) throws Exception {
        receive(name, 8 * MIB);
    }

    private void receive(String name, long sizeBytes) throws Exception {
        ReceiveDiskStates asked = ReceiveDiskStates.newBuilder()
                .setDatastore(datastore)
                .setFile(name)
                .setSizeBytes(sizeBytes)
                .setRaw(name.endsWith(".iso"))
                .build();
        new StateReceiver(asked, new Line(_ -> {}, sent)).receive(volumes, "op");
    }

    @ParameterizedTest
    @ValueSource(strings = {".qcow2", "." + KEY + ".qcow2"})
    void eachSnapshotRevertsToItsDataAndOnlyChangesAreSent(String ending) throws Exception {
        String old = "old" + ending;
        String copy = "new" + ending;
        try (VolumeFiles.Draft draft = volumes.draft(datastore, old, "op")) {
            draft.create(8 * MIB);
            draft.finish("op");
        }
        fill(old, 1, 0);
        fill(old, 2, 1);
        fill(old, 3, 2);
        tool("snapshot", "-c", "one", image(old).argument());
        fill(old, 0, 1);
        fill(old, 4, 7);
        tool("snapshot", "-c", "two", image(old).argument());
        tool("snapshot", "-a", "one", image(old).argument());
        fill(old, 5, 5);

        assertThat(send(old, "", "one")).isEqualTo(3 * MIB);
        assertThat(send(old, "one", "two")).isEqualTo(MIB);
        assertThat(send(old, "two", "")).isEqualTo(2 * MIB);
        receive(copy);

        tool("check", image(copy).argument());
        tool("compare", image(old).argument(), image(copy).argument());
        for (String tag : List.of("two", "one")) {
            tool("snapshot", "-a", tag, image(old).argument());
            tool("snapshot", "-a", tag, image(copy).argument());
            tool("compare", image(old).argument(), image(copy).argument());
        }
    }

    /** A larger copy has its memory at another offset. */
    @ParameterizedTest
    @ValueSource(ints = {8, 5000})
    void savedMemoryArrivesInItsSnapshotAndStaysOutOfTheDisk(int copyMebibytes) throws Exception {
        String old = "old.qcow2";
        try (VolumeFiles.Draft draft = volumes.draft(datastore, old, "op")) {
            draft.create(8 * MIB);
            draft.finish("op");
        }
        fill(old, 1, 2);
        long offset;
        try (Qcow2Snapshots tables = new Qcow2Snapshots(image(old))) {
            offset = tables.memoryOffset(8 * MIB);
        }
        tool("resize", image(old).argument(), String.valueOf(offset + 3 * MIB));
        fill(old, 7, (int) (offset / MIB));
        fill(old, 9, (int) (offset / MIB) + 2);
        tool("snapshot", "-c", "paused", image(old).argument());
        tool("resize", "--shrink", image(old).argument(), String.valueOf(8 * MIB));
        try (Qcow2Snapshots tables = new Qcow2Snapshots(image(old))) {
            tables.declareMemory(
                    "paused", 8 * MIB, new Qcow2Snapshots.State(tables.present().l1(), 0, 3 * MIB - 700, 5, 6));
        }
        send(old, "", "paused");
        assertThat(send(old, "paused", "")).isZero();
        receive("new.qcow2", (long) copyMebibytes * MIB);

        tool("check", image("new.qcow2").argument());
        tool("compare", image(old).argument(), image("new.qcow2").argument());
        try (Qcow2Snapshots tables = new Qcow2Snapshots(image("new.qcow2"))) {
            Qcow2Snapshots.State state = tables.snapshot("paused");
            assertThat(List.of(state.sizeBytes(), state.memoryBytes(), state.date(), state.clockNanos()))
                    .containsExactly((long) copyMebibytes * MIB, 3L * MIB - 700, 5L, 6L);
            Image view = tables.view(state, folder.resolve("overlay"));
            Image memory = view.slice(tables.memoryOffset(state.sizeBytes()), 3 * MIB - 512);
            tool(
                    "convert",
                    "-O",
                    "raw",
                    memory.argument(),
                    folder.resolve("memory").toString());
        }
        byte[] wanted = new byte[3 * MIB - 512];
        Arrays.fill(wanted, 0, MIB, (byte) 7);
        Arrays.fill(wanted, 2 * MIB, wanted.length, (byte) 9);
        assertThat(folder.resolve("memory")).hasBinaryContent(wanted);
    }

    @Test
    void aRawDiskArrivesWholeOrNotAtAll() throws Exception {
        Files.write(folder.resolve("old.raw"), new byte[9 * MIB + 512]);
        fill("old.raw", 6, 8);

        send("old.raw", "", "");
        receive("new.qcow2");
        tool("compare", image("old.raw").argument(), image("new.qcow2").argument());

        send("old.raw", "", "");
        receive("new.iso");
        assertThat(Files.mismatch(folder.resolve("new.iso"), folder.resolve("old.raw")))
                .isEqualTo(-1);

        send("old.raw", "", "");
        sent.removeLast();
        assertThatThrownBy(() -> receive("half.qcow2")).hasMessageContaining("has gone");
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.map(Path::toString)).noneMatch(file -> file.contains("half"));
        }
    }
}
