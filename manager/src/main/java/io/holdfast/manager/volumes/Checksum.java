package io.holdfast.manager.volumes;

import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.ProblemText;
import java.io.IOException;
import java.io.InputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The checksum that a file must have. Its length says whether it is a SHA-1, a SHA-256 or a SHA-512. */
public final class Checksum {
    private static final Map<Integer, String> ALGORITHMS = Map.of(40, "SHA-1", 64, "SHA-256", 128, "SHA-512");

    private final String wanted;
    private final @Nullable MessageDigest digest;

    /**
     * @param field of the request that gives it
     * @param digits empty: any file will do
     * @throws ProblemException they are no checksum
     */
    public Checksum(String field, String digits) {
        wanted = digits.strip().toLowerCase(Locale.ROOT);
        String algorithm = ALGORITHMS.get(wanted.length());
        if (!wanted.isEmpty() && (algorithm == null || !wanted.matches("[0-9a-f]+"))) {
            throw ProblemException.about(field, ProblemText.CHECKSUM_FORM, digits);
        }
        digest = algorithm == null ? null : digest(algorithm);
    }

    public String digits() {
        return wanted;
    }

    /**
     * The same content. If it has another checksum, reading its last bytes throws a {@link ProblemException}. So a host
     * never gets the whole of a wrong file.
     */
    InputStream guarding(InputStream content, long size, String volume) {
        if (digest == null) {
            return content;
        }
        return new DigestInputStream(content, digest) {
            private long left = size;

            @Override
            public int read(byte[] into, int at, int most) throws IOException {
                int read = super.read(into, at, most);
                left -= Math.max(0, read);
                if (read > 0 && left == 0) {
                    compare(getMessageDigest(), volume);
                }
                return read;
            }
        };
    }

    /** The same, where this is the checksum of the checksums of pieces with these lengths. */
    InputStream guardingPieces(InputStream content, List<Long> lengths, String volume) {
        if (digest == null) {
            return content;
        }
        MessageDigest ofAll = digest;
        Iterator<Long> pieces = lengths.iterator();
        return new DigestInputStream(content, digest(ofAll.getAlgorithm())) {
            private long left = pieces.next();

            @Override
            public int read(byte[] into, int at, int most) throws IOException {
                int read = left == 0 ? -1 : super.read(into, at, (int) Math.min(most, left));
                left -= Math.max(0, read);
                if (read > 0 && left == 0) {
                    ofAll.update(getMessageDigest().digest());
                    if (pieces.hasNext()) {
                        left = pieces.next();
                    } else if (!HexFormat.of().formatHex(ofAll.digest()).equals(wanted)) {
                        throw ProblemException.of(ProblemText.PIECE_DIFFERS, volume);
                    }
                }
                return read;
            }
        };
    }

    /** Of these bytes, by the algorithm that gives so many digits. */
    public static String of(byte[] content, int digits) {
        return HexFormat.of()
                .formatHex(
                        digest(Objects.requireNonNull(ALGORITHMS.get(digits))).digest(content));
    }

    private static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has " + algorithm, impossible);
        }
    }

    private void compare(MessageDigest whole, String volume) {
        String found = HexFormat.of().formatHex(whole.digest());
        if (!found.equals(wanted)) {
            throw ProblemException.of(ProblemText.CHECKSUM_DIFFERS, volume, whole.getAlgorithm(), found, wanted);
        }
    }
}
