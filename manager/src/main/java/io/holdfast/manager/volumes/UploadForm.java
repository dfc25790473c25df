package io.holdfast.manager.volumes;

import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.ProblemText;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the query of an upload says of its bytes.
 *
 * @param format {@link #RAW}, {@link #SPLIT_VMDK}, or empty: the first bytes tell
 * @param pieces the lengths of the files that were joined; none: it is one file
 * @param checksum of all bytes; empty: unknown
 * @param piecesChecksum of the pieces' own checksums, one after the other; empty: unknown
 */
public record UploadForm(String format, List<Long> pieces, String checksum, String piecesChecksum) {
    public static final String RAW = "raw";
    public static final String SPLIT_VMDK = "split-vmdk";

    /** The lengths of as many different pieces fit into an address, and the options for them into a command line. */
    public static final int MOST_EXTENTS = 500;

    public static final int MOST_PIECES = 10_000;

    private static final Pattern PIECES = Pattern.compile("(?:([1-9]\\d{0,3})x)?([1-9]\\d{0,13})");

    /** One file of any format. */
    static UploadForm whole(String checksum) {
        return new UploadForm("", List.of(), checksum, "");
    }

    /** @throws ProblemException the query does not fit a body of this size */
    static UploadForm of(Context context, long size) {
        String format = parameter(context, "format");
        if (!List.of("", RAW, SPLIT_VMDK).contains(format)) {
            throw ProblemException.about("format", ProblemText.FIELD_VALUE, "format", format, RAW + ", " + SPLIT_VMDK);
        }
        String lengths = parameter(context, "pieces");
        List<Long> pieces = lengths.isEmpty() ? List.of() : lengths(lengths);
        String piecesChecksum = parameter(context, "piecesChecksum");
        boolean split = format.equals(SPLIT_VMDK);
        if ((split || !lengths.isEmpty() || !piecesChecksum.isEmpty())
                && (pieces.stream().mapToLong(Long::longValue).sum() != size
                        || (split && pieces.size() > MOST_EXTENTS))) {
            throw ProblemException.about("pieces", ProblemText.UPLOAD_PIECES);
        }
        return new UploadForm(format, pieces, parameter(context, "checksum"), piecesChecksum);
    }

    /** The byte of the file with which the body begins; -1: none is named, so the upload can't be resumed. */
    static long offset(Context context) {
        String offset = parameter(context, "offset");
        if (!offset.matches("\\d{0,15}")) {
            throw ProblemException.about("offset", ProblemText.FIELD_VALUE, "offset", offset, "0, 1, 2, …");
        }
        return offset.isEmpty() ? -1 : Long.parseLong(offset);
    }

    private static String parameter(Context context, String name) {
        return Objects.requireNonNullElse(context.queryParam(name), "");
    }

    private static List<Long> lengths(String text) {
        List<Long> lengths = new ArrayList<>();
        for (String each : text.split(",", -1)) {
            Matcher run = PIECES.matcher(each);
            if (!run.matches() || lengths.size() > MOST_PIECES) {
                throw ProblemException.about("pieces", ProblemText.UPLOAD_PIECES);
            }
            int times = run.group(1) == null ? 1 : Integer.parseInt(run.group(1));
            lengths.addAll(Collections.nCopies(times, Long.parseLong(run.group(2))));
        }
        return lengths;
    }

    /** As {@link #of} reads it, without the question mark. */
    public String query() {
        StringJoiner lengths = new StringJoiner(",");
        for (int from = 0, to = 0; from < pieces.size(); from = to) {
            while (to < pieces.size() && pieces.get(to).equals(pieces.get(from))) {
                to++;
            }
            lengths.add((to - from == 1 ? "" : to - from + "x") + pieces.get(from));
        }
        List<String> all = List.of(
                "format=" + format, "pieces=" + lengths, "checksum=" + checksum, "piecesChecksum=" + piecesChecksum);
        return String.join("&", all.stream().filter(each -> !each.endsWith("=")).toList());
    }
}
