package io.holdfast.replay;

import com.fasterxml.jackson.core.JsonParser;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.decision.Core;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What came of checking a record: its signature, each decision again, and a proof before each start.
 *
 * @param header null: the file has none that can be believed
 * @param repeated so many steps were decided in the same way
 * @param detail of a step that differs or can't be read; else empty
 */
public record Verification(Result result, @Nullable Header header, int repeated, List<Start> starts, String detail) {
    /** The first thing that is wrong. */
    public enum Result {
        SOUND,
        /** It is no record, or a byte of it was changed. */
        NOT_SIGNED,
        /** The signature holds, but the core's types have changed since. The starts are the header's. */
        OTHER_VERSION,
        /** This core decides otherwise. */
        DIFFERS,
        START_WITHOUT_PROOF
    }

    public static Verification of(byte[] file) {
        InputStream content = new ByteArrayInputStream(file, 0, Math.max(0, file.length - SigningKey.SIGNATURE_BYTES));
        Header header = signedHeader(file, content);
        if (header == null) {
            return new Verification(Result.NOT_SIGNED, null, 0, List.of(), "");
        }
        if (!RecordFile.shape().equals(header.shape())) {
            return judged(Result.OTHER_VERSION, header, 0, header.starts());
        }
        try (JsonParser steps = RecordFile.steps(content)) {
            return repeat(header, steps);
        } catch (IOException | RuntimeException unreadable) {
            return new Verification(Result.DIFFERS, header, 0, List.of(), String.valueOf(unreadable.getMessage()));
        }
    }

    private static @Nullable Header signedHeader(byte[] file, InputStream content) {
        try {
            Header header = RecordFile.header(content);
            return header != null && header.key() != null && SigningKey.signed(file, header.key()) ? header : null;
        } catch (IOException noRecord) {
            return null;
        }
    }

    private static Verification repeat(Header header, JsonParser in) throws IOException {
        in.nextToken();
        Values values = new Values();
        State state = values.read(in, RecordFile.Beginning.class).state();
        ProofAudit audit = new ProofAudit(state.stored());
        int repeated = 0;
        String difference = "";
        while (in.nextToken() != null) {
            Recording.Decision then = values.read(in, Recording.Decision.class);
            // The proofs are judged as they were stored, also where this core would have decided otherwise.
            audit.read(then);
            if (difference.isEmpty()) {
                Step step = Core.step(state, then.event());
                state = step.state();
                difference = difference(then, new Recording.Decision(then.event(), step.changes(), step.commands()));
                repeated += difference.isEmpty() ? 1 : 0;
            }
        }
        List<Start> starts = audit.starts();
        if (difference.isEmpty() && (repeated != header.steps() || !starts.equals(header.starts()))) {
            difference = "the header does not tell what the steps do";
        }
        return difference.isEmpty() || !starts.stream().allMatch(Start::covered)
                ? judged(Result.SOUND, header, repeated, starts)
                : new Verification(Result.DIFFERS, header, repeated, starts, difference);
    }

    private static Verification judged(Result otherwise, Header header, int repeated, List<Start> starts) {
        boolean covered = starts.stream().allMatch(Start::covered);
        return new Verification(covered ? otherwise : Result.START_WITHOUT_PROOF, header, repeated, starts, "");
    }

    /** Empty: none. */
    private static String difference(Recording.Decision then, Recording.Decision repeated) {
        Recording.Decision now = repeated.withoutGrants();
        if (now.equals(then)) {
            return "";
        }
        List<?> before =
                Stream.concat(then.changes().stream(), then.commands().stream()).toList();
        List<?> after =
                Stream.concat(now.changes().stream(), now.commands().stream()).toList();
        int at = 0;
        while (at < before.size() && at < after.size() && before.get(at).equals(after.get(at))) {
            at++;
        }
        return then.event().getClass().getSimpleName() + ": " + item(before, at) + " ≠ " + item(after, at);
    }

    private static String item(List<?> items, int at) {
        return at < items.size() ? items.get(at).getClass().getSimpleName() : "–";
    }
}
