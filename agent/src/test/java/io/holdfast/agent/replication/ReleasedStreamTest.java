package io.holdfast.agent.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.testing.Releases;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.protocol.agent.ReplicaWork;
import io.holdfast.protocol.agent.SiteLink;
import io.holdfast.protocol.replica.FromReplica;
import io.holdfast.protocol.replica.ToReplica;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Only one site is upgraded: its hosts understand what those of each release have said in {@code link.sh}. */
class ReleasedStreamTest {
    static List<Path> streams() throws IOException {
        return Releases.archives("streams.tar.gz");
    }

    @ParameterizedTest
    @MethodSource("streams")
    void eachMessageMeansWhatItMeant(Path archive) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(archive.resolveSibling("hosts-heard.tsv.gz")))) {
            List<String> lines = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            assertThat(lines).hasSizeGreaterThan(10);
            for (String line : lines) {
                String[] recorded = line.split("\t", -1);
                byte[] bytes = Base64.getDecoder().decode(recorded[1]);
                Message now =
                        recorded[0].equals("ToReplica") ? ToReplica.parseFrom(bytes) : FromReplica.parseFrom(bytes);

                assertThat(now.toString().strip().replaceAll("\n *", " ")).isEqualTo(recorded[2]);
            }
        }
    }

    /** The guest has filled two blocks with 17, and after the first copy the second one with 34. */
    @ParameterizedTest
    @MethodSource("streams")
    void whatASenderHasSentMakesAReplica(Path archive, @TempDir Path folder) throws Exception {
        MemoryDisks disks = new MemoryDisks();
        disks.journalBytes = 2L << 30;
        disks.names.clear();
        disks.names.put("disk0", "ledger-disk0");
        TestAuthority keys = new TestAuthority(folder, "127.0.0.1", "site");
        List<SiteLink> links = List.of(keys.link("manager", "agent"));
        try (Replica replica =
                        new Replica(disks, ReplicaWork.newBuilder().setHome(1).build(), TestClocks.steady(() -> 1));
                ReplicaPort port = new ReplicaPort("127.0.0.1:0", () -> links, (line, _) -> receive(line, replica));
                Stream<Path> files =
                        Files.list(Releases.unpack(archive, Files.createDirectory(folder.resolve("streams"))))) {
            for (Path stream : files.sorted().toList()) {
                try (SiteLine line = SiteLine.unconnected();
                        Arena arena = Arena.ofConfined()) {
                    line.dial("127.0.0.1:" + port.port(), keys.link("agent", "manager"));
                    line.sendPaced(
                            arena.allocateFrom(ValueLayout.JAVA_BYTE, Files.readAllBytes(stream)), new Bandwidth());
                    line.ask(ToReplica.newBuilder());
                }
            }

            assertThat(replica.record().getWhole()).isTrue();
        }
        byte[] expected = new byte[3 * Batch.BLOCK];
        Arrays.fill(expected, 0, Batch.BLOCK, (byte) 17);
        Arrays.fill(expected, Batch.BLOCK, 2 * Batch.BLOCK, (byte) 34);
        ByteBuffer found = ByteBuffer.allocate(expected.length);
        disks.device("disk0").read(found, 0);
        assertThat(Arrays.mismatch(found.array(), expected))
                .as("the first wrong byte")
                .isEqualTo(-1);
    }

    /** Answers only the empty message with which the test ends a stream. */
    private static void receive(SiteLine line, Replica replica) throws IOException {
        while (true) {
            int frame = line.frame();
            if (frame >= 0) {
                try (Batch batch = new Batch()) {
                    line.batch(frame, batch);
                    replica.take(batch);
                }
                continue;
            }
            ToReplica message = ToReplica.parseFrom(line.message(frame));
            switch (message.getKindCase()) {
                case OFFER -> replica.offered(message.getOffer());
                case OPENING -> replica.open(message.getOpening());
                case HASHES -> replica.hashes(message.getHashes());
                case PROGRESS -> replica.progress(message.getProgress());
                case COMMIT -> replica.commit(message.getCommit());
                case UNCHANGED -> replica.unchanged(message.getUnchanged());
                case KIND_NOT_SET -> {
                    replica.applyPending();
                    line.send(FromReplica.getDefaultInstance());
                    return;
                }
            }
        }
    }
}
