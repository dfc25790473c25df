package io.holdfast.agent.transfer;

import com.google.protobuf.ByteString;
import io.holdfast.agent.bulk.NativeDigest;
import io.holdfast.protocol.agent.ReceiveVolume;
import io.holdfast.protocol.disk.RunningSum;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The bytes of an upload, with their checksums. */
final class CheckedUpload extends InputStream {
    private static final int SHA256_DIGITS = 64;

    private final InputStream content;
    private final ReceiveVolume asked;
    private final RunningSum sha256 = new RunningSum(SHA256_DIGITS, List.of(), NativeDigest::new);
    /** Null: none is known, or it is a SHA-256. */
    private final @Nullable RunningSum ofAll;

    private final @Nullable RunningSum ofPieces;

    CheckedUpload(InputStream content, ReceiveVolume asked) {
        this.content = content;
        this.asked = asked;
        int digits = asked.getChecksum().length();
        ofAll = digits == 0 || digits == SHA256_DIGITS ? null : new RunningSum(digits, List.of(), NativeDigest::new);
        ofPieces = asked.getPiecesChecksum().isEmpty()
                ? null
                : new RunningSum(asked.getPiecesChecksum().length(), asked.getPieceBytesList(), NativeDigest::new);
    }

    @Override
    public int read(byte[] into, int at, int most) throws IOException {
        int length = content.read(into, at, most);
        if (length > 0) {
            Stream.of(sha256, ofAll, ofPieces).filter(Objects::nonNull).forEach(sum -> sum.update(into, at, length));
        }
        return length;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    /**
     * After the last byte.
     *
     * @return the SHA-256
     * @throws IncompleteDisk a checksum differs
     */
    ByteString verify() throws IOException {
        String own = sha256.finish();
        if (!asked.getSha256().isEmpty() && !asked.getSha256().equals(ByteString.fromHex(own))) {
            throw new IOException("its SHA-256 is " + own);
        }
        String found = ofAll == null ? own : ofAll.finish();
        if (!asked.getChecksum().isEmpty() && !found.equals(asked.getChecksum())) {
            throw IncompleteDisk.checksum(found);
        }
        if (ofPieces != null && !ofPieces.finish().equals(asked.getPiecesChecksum())) {
            throw IncompleteDisk.checksumOfPiece();
        }
        return ByteString.fromHex(own);
    }
}
