package io.holdfast.agent.keeper.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.DiskDirectory;
import io.holdfast.agent.StorageClientMain;
import io.holdfast.agent.lease.FileLeaseArea;
import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.lease.LeaseArea.Durability;
import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.agent.system.Program;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.LeaseHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real client processes. Their lease areas are files, so that the test sees what has landed. */
class StorageClientTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final long SLOT = LeaseAreaLayout.slotOffset(0);
    private static final int BYTES = LeaseAreaLayout.SECTOR_BYTES;

    @TempDir(factory = DiskDirectory.class)
    Path directory;

    private final List<LeaseArea> areas = new ArrayList<>();

    @AfterEach
    void close() {
        areas.forEach(LeaseArea::close);
    }

    /** Each of its processes notes its id, and runs this script before it becomes a client. */
    private StorageClient client(String id, String script) throws IOException {
        FileLeaseArea.create(Files.createDirectory(directory.resolve(id)));
        try (FileLeaseArea area = new FileLeaseArea(directory.resolve(id))) {
            area.write(
                    LeaseAreaLayout.HEADER_OFFSET,
                    new LeaseHeader("c1", id, 1, 1, 1, 1, 1, 1, 1).encode(),
                    Durability.FLUSHED);
        }
        return new StorageClient(
                id,
                List.of(
                        "sh",
                        "-c",
                        "echo $$ >>\"$0\"; " + script + "\nexec \"$@\"",
                        directory.resolve(id + ".pids").toString(),
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        StorageClientMain.class.getName()));
    }

    private LeaseArea area(StorageClient client, String id) {
        Datastore datastore = Datastore.newBuilder()
                .setDatastoreId(id)
                .setSharedPath(
                        SharedPath.newBuilder().setPath(directory.resolve(id).toString()))
                .build();
        areas.add(new RemoteArea(client, "host-1", datastore, LeaseTimes.fast()));
        return areas.getLast();
    }

    private List<Long> started(String id) throws IOException {
        return Files.readAllLines(directory.resolve(id + ".pids")).stream()
                .map(Long::valueOf)
                .toList();
    }

    private static boolean lives(long pid) {
        return ProcessHandle.of(pid).isPresent();
    }

    private static void signal(String name, long pid) throws IOException {
        Program.of("sh", "-c", "kill -" + name + " " + pid).run();
    }

    private static byte[] sector(int value) {
        byte[] sector = new byte[BYTES];
        Arrays.fill(sector, (byte) value);
        return sector;
    }

    private static void writeSoon(LeaseArea area, int value) {
        await().atMost(SOON)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> area.write(SLOT, sector(value), Durability.ACKNOWLEDGED));
    }

    @Test
    void connectionsShareOneProcessWhichEndsWithTheLastOfThem() throws IOException {
        StorageClient client = client("d1", "");
        LeaseArea writer = area(client, "d1");
        LeaseArea reader = area(client, "d1");
        writeSoon(writer, 1);
        writer.close();

        assertThat(reader.read(SLOT, BYTES)).isEqualTo(sector(1));
        assertThatThrownBy(() -> area(client, "missing").read(SLOT, BYTES))
                .as("an error of the storage is told, and ends no process")
                .isInstanceOf(IOException.class)
                .hasMessageContaining("missing");
        assertThat(started("d1")).hasSize(1);
        close();
        await().atMost(SOON).until(() -> !lives(started("d1").getFirst()));
    }

    @Test
    void theWriteOfAStoppedClientNeverLandsAndAnotherDatastoreGoesOn() throws IOException {
        LeaseArea area = area(client("d1", ""), "d1");
        LeaseArea other = area(client("d2", ""), "d2");
        writeSoon(area, 1);
        writeSoon(other, 1);
        long stopped = started("d1").getLast();
        signal("STOP", stopped);

        other.write(SLOT, sector(2), Durability.FLUSHED);
        assertThatThrownBy(() -> area.write(SLOT, sector(2), Durability.ACKNOWLEDGED))
                .hasMessageContaining("was killed");
        signal("CONT", stopped);

        byte[] found = await().atMost(SOON)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> area.read(SLOT, BYTES), _ -> true);
        assertThat(found).isEqualTo(sector(1));
        assertThat(lives(stopped)).isFalse();
        assertThat(started("d2")).hasSize(1);
    }

    @Test
    void aClientThatHasCrashedIsReplaced() throws IOException {
        LeaseArea area = area(client("d1", ""), "d1");
        writeSoon(area, 1);

        signal("KILL", started("d1").getLast());

        writeSoon(area, 2);
        assertThat(area.read(SLOT, BYTES)).isEqualTo(sector(2));
        assertThat(started("d1")).hasSize(2);
    }

    @Test
    void whatALibraryPrintsIsNoAcknowledgement() throws IOException {
        LeaseArea area = area(client("d1", "printf '\\0'"), "d1");
        assertThatThrownBy(() -> area.read(SLOT, BYTES)).hasMessageContaining("no answer");
    }

    @Test
    void aClientThatEndsAtOnceIsStartedEverMoreSeldom() throws IOException {
        LeaseArea area = area(client("d1", "exit 1"), "d1");
        long begun = System.nanoTime();

        await().atMost(SOON).pollInterval(Duration.ofMillis(10)).until(() -> {
            assertThatThrownBy(() -> area.read(SLOT, BYTES)).hasMessageContaining("journalctl -u holdfast-keeper");
            return started("d1").size() >= 5;
        });

        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(Duration.ofMillis(250 + 500 + 1000));
    }
}
