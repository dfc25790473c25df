package io.holdfast.protocol.disk;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A checksum of bytes that pass. The length of the wanted one says whether it is a SHA-1, a SHA-256 or a SHA-512. */
public final class RunningSum {
    private static final Map<Integer, String> ALGORITHMS = Map.of(40, "SHA-1", 64, "SHA-256", 128, "SHA-512");

    private final MessageDigest ofAll;
    private final MessageDigest ofPiece;
    private final Iterator<Long> pieces;
    /** Of the present piece; 0: there are no pieces, or no more. */
    private long left;

    /**
     * @param digits so many has the checksum; see {@link #algorithm}
     * @param pieces with their lengths, the checksum is that of the pieces' own checksums; none: of the bytes
     */
    public RunningSum(int digits, List<Long> pieces) {
        this(digits, pieces, RunningSum::digest);
    }

    /** @param digests makes a digest for the name of an algorithm */
    public RunningSum(int digits, List<Long> pieces, Function<String, MessageDigest> digests) {
        if (!(algorithm(digits) instanceof String algorithm)) {
            throw new IllegalArgumentException("no checksum has " + digits + " digits");
        }
        ofAll = digests.apply(algorithm);
        ofPiece = digests.apply(algorithm);
        this.pieces = pieces.iterator();
        nextPiece();
    }

    /** Null: no checksum has so many hexadecimal digits. */
    public static @Nullable String algorithm(int digits) {
        return ALGORITHMS.get(digits);
    }

    private static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException unknown) {
            throw new IllegalStateException("every Java has " + algorithm, unknown);
        }
    }

    private void nextPiece() {
        left = pieces.hasNext() ? pieces.next() : 0;
    }

    public void update(byte[] bytes, int at, int length) {
        int done = 0;
        while (left > 0 && done < length) {
            int part = (int) Math.min(left, length - done);
            ofPiece.update(bytes, at + done, part);
            done += part;
            left -= part;
            if (left == 0) {
                ofAll.update(ofPiece.digest());
                nextPiece();
            }
        }
        ofAll.update(bytes, at + done, length - done);
    }

    /** In hexadecimal digits. Once, after the last byte. */
    public String finish() {
        return HexFormat.of().formatHex(ofAll.digest());
    }
}
