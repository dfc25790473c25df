package io.holdfast.replay;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.holdfast.core.Change;
import io.holdfast.core.CommitGap;
import io.holdfast.core.State;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.Cluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The file of a record: a line that names the format, the {@link Header} as a line of JSON, the state and the steps as
 * JSON packed by gzip, and the signature of all that.
 */
public final class RecordFile {
    public static final String SUFFIX = ".hfr";
    public static final int MOST_BYTES = 16 << 20;

    private static final byte[] FORMAT = "holdfast-failover-record 1\n".getBytes(StandardCharsets.US_ASCII);
    /** Later versions may add to the header. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /** The whole state. */
    public record Beginning(Cluster cluster, List<CommitGap> gaps, List<Change> stored, State.Memory memory) {
        State state() {
            return State.recall(StoredState.empty(cluster).apply(stored).withGaps(gaps), memory);
        }
    }

    /** Who writes. */
    public record Author(String version, String node, SigningKey key) {}

    /** The processor is scarcer than the disk just after a failover. */
    private static final class QuickGzip extends GZIPOutputStream {
        QuickGzip(OutputStream file) throws IOException {
            super(file, 1 << 16);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    private RecordFile() {}

    /** Of the types that this program writes and reads. */
    static String shape() {
        StringBuilder text = new StringBuilder();
        Values.shape(Beginning.class, Recording.Decision.class).forEach((name, fields) -> {
            text.append(name);
            fields.forEach(field -> text.append(' ')
                    .append(field.getName())
                    .append(':')
                    .append(field.getGenericType().getTypeName()));
        });
        return SigningKey.sha256(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** At most {@link #MOST_BYTES}: a longer recording loses its last steps. */
    public static byte[] write(Recording recording, Author author) throws IOException {
        return write(recording, author, MOST_BYTES);
    }

    static byte[] write(Recording recording, Author author, int mostBytes) throws IOException {
        for (int steps = recording.steps().size(); steps > 0; steps /= 2) {
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            file.write(FORMAT);
            file.write(JSON.writeValueAsBytes(header(recording, steps, author)));
            file.write('\n');
            writeSteps(file, recording.before(), recording.steps().subList(0, steps));
            if (file.size() + SigningKey.SIGNATURE_BYTES <= mostBytes) {
                file.write(author.key().sign(file.toByteArray()));
                return file.toByteArray();
            }
        }
        throw new IOException("the cluster's state alone is larger than a record may be");
    }

    private static Header header(Recording recording, int count, Author author) {
        List<Recording.Decision> steps = recording.steps().subList(0, count);
        ProofAudit audit = new ProofAudit(recording.before().stored());
        steps.forEach(audit::read);
        Set<String> failovers = new LinkedHashSet<>();
        long epoch = recording.before().epoch();
        for (Recording.Decision step : recording.steps()) {
            for (Change change : step.changes()) {
                if (change instanceof Change.PutFailover put) {
                    failovers.add(put.failover().id().value());
                } else if (change instanceof Change.BeginEpoch begin) {
                    epoch = begin.epoch();
                }
            }
        }
        return new Header(
                author.version(),
                shape(),
                author.key().publicKey(),
                recording.before().cluster().name(),
                author.node(),
                epoch,
                steps.getFirst().event().now().wallMillis(),
                steps.getLast().event().now().wallMillis(),
                List.copyOf(failovers),
                count,
                count == recording.steps().size(),
                audit.starts());
    }

    private static void writeSteps(OutputStream file, State state, List<Recording.Decision> steps) throws IOException {
        Values values = new Values();
        try (JsonGenerator out = JSON.createGenerator(new QuickGzip(file))) {
            StoredState stored = state.stored();
            values.write(out, new Beginning(stored.cluster(), stored.gaps(), stored.asChanges(), state.memory()));
            for (Recording.Decision step : steps) {
                out.writeRaw('\n');
                values.write(out, step.withoutGrants());
            }
        }
    }

    /**
     * Reads up to the steps, and checks no signature.
     *
     * @throws IOException it is no record of this format
     */
    public static Header header(InputStream file) throws IOException {
        if (!Arrays.equals(file.readNBytes(FORMAT.length), FORMAT)) {
            throw new IOException("it does not begin as a record does");
        }
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = file.read(); next != '\n'; next = file.read()) {
            if (next < 0 || line.size() > MOST_BYTES) {
                throw new IOException("its header has no end");
            }
            line.write(next);
        }
        return JSON.readValue(line.toByteArray(), Header.class);
    }

    /** @param rest what follows the header, without the signature */
    static JsonParser steps(InputStream rest) throws IOException {
        return JSON.createParser(new GZIPInputStream(rest));
    }
}
