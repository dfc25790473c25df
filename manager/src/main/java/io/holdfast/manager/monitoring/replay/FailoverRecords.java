package io.holdfast.manager.monitoring.replay;

import io.holdfast.manager.frame.store.Backup;
import io.holdfast.protocol.file.DurableFile;
import io.holdfast.replay.Header;
import io.holdfast.replay.RecordFile;
import io.holdfast.replay.Recording;
import io.holdfast.replay.SigningKey;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The files of the failovers that this node has led. Each is signed, and the oldest go when there are too many. */
public final class FailoverRecords {
    private static final long MOST_BYTES = 256 << 20;
    private static final int MOST_FILES = 1000;
    /** The database lies on the same disk, and must never lack room for the sake of a record. */
    private static final long SPARED_BYTES = 256 << 20;

    private static final int MOST_WAITING = 64;
    /** Guests boot and standbys take over just after a failover. They get the processor first. */
    private static final long PAUSE_NANOS = 2_000_000_000L;

    private static final long LONGEST_PAUSE_NANOS = 30_000_000_000L;
    /** RFC 8410, section 3. */
    private static final AlgorithmIdentifier ED25519 = new AlgorithmIdentifier(new ASN1ObjectIdentifier("1.3.101.112"));

    private final Path folder;
    private final String version;
    private final String node;
    private final byte[] seed;
    private final BlockingQueue<Recording> waiting = new LinkedBlockingQueue<>(MOST_WAITING);
    private final AtomicBoolean dropped = new AtomicBoolean();

    /** One file. */
    record Kept(String id, long sizeBytes, Header header) {}

    /** @param seed 32 secret bytes, the same on all management nodes */
    public FailoverRecords(Path state, String version, String node, byte[] seed) {
        folder = state.resolve(Backup.RECORDS);
        this.version = version;
        this.node = node;
        this.seed = seed.clone();
    }

    /** From a cluster's loop. Never waits. */
    public void take(Recording recording) {
        if (!waiting.offer(recording)) {
            dropped.set(true);
        }
    }

    /** Writes what is due. One that fails stays first in line, so that the failure lasts and becomes an alarm. */
    void writeDue(long nanos, boolean busy) throws IOException, GeneralSecurityException {
        while (waiting.peek() instanceof Recording next
                && nanos - next.steps().getLast().event().now().monotonicNanos()
                        >= (busy ? LONGEST_PAUSE_NANOS : PAUSE_NANOS)) {
            write(next);
            waiting.remove();
        }
        if (dropped.getAndSet(false)) {
            throw new IOException("more than " + MOST_WAITING + " records of failovers were waiting; some are lost");
        }
    }

    private void write(Recording recording) throws IOException, GeneralSecurityException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectory(folder);
        }
        if (Files.getFileStore(folder).getUsableSpace() < SPARED_BYTES) {
            throw new IOException("the disk of " + folder + " is nearly full; make room there");
        }
        byte[] content = RecordFile.write(recording, new RecordFile.Author(version, node, key()));
        Instant began =
                Instant.ofEpochMilli(recording.steps().getFirst().event().now().wallMillis());
        // Two records may begin in the same second.
        String name = began.truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", "") + "-"
                + HexFormat.of().formatHex(content, content.length - 8, content.length - 4);
        Path beside = folder.resolve("unfinished");
        DurableFile.publish(Files.write(beside, content), folder.resolve(name + RecordFile.SUFFIX));
        Set<Path> kept = Set.copyOf(newest(MOST_BYTES));
        for (Path file : files()) {
            if (!kept.contains(file)) {
                Files.delete(file);
            }
        }
    }

    private SigningKey key() throws IOException, GeneralSecurityException {
        return new SigningKey(
                KeyFactory.getInstance("Ed25519")
                        .generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, seed)),
                publicKey());
    }

    String publicKey() throws IOException {
        byte[] point = new Ed25519PrivateKeyParameters(seed).generatePublicKey().getEncoded();
        return Base64.getEncoder().encodeToString(new SubjectPublicKeyInfo(ED25519, point).getEncoded());
    }

    /** The newest first. */
    private List<Path> files() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> file.toString().endsWith(RecordFile.SUFFIX))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    /** The newest files that fit into so many bytes. */
    public List<Path> newest(long bytes) throws IOException {
        List<Path> newest = new ArrayList<>();
        long left = bytes;
        for (Path file : files()) {
            left -= file.toFile().length();
            if (left < 0 || newest.size() == MOST_FILES) {
                break;
            }
            newest.add(file);
        }
        return newest;
    }

    /** The newest first. One whose header is damaged is left out. */
    List<Kept> list() throws IOException {
        List<Kept> all = new ArrayList<>();
        for (Path file : files()) {
            try (InputStream content = new BufferedInputStream(Files.newInputStream(file))) {
                all.add(new Kept(id(file), Files.size(file), RecordFile.header(content)));
            } catch (IOException damaged) {
                LoggerFactory.getLogger(FailoverRecords.class).warn("{} can't be read: {}", file, damaged.getMessage());
            }
        }
        return all;
    }

    private static String id(Path file) {
        return String.valueOf(file.getFileName()).replace(RecordFile.SUFFIX, "");
    }

    Optional<byte[]> find(String id) throws IOException {
        for (Path file : files()) {
            if (id(file).equals(id)) {
                return Optional.ofNullable(content(file));
            }
        }
        return Optional.empty();
    }

    /** Null: it has just made room for a newer one. */
    public static byte @Nullable [] content(Path file) throws IOException {
        try {
            return Files.readAllBytes(file);
        } catch (NoSuchFileException gone) {
            return null;
        }
    }
}
