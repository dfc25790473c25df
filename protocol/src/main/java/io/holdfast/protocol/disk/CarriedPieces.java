package io.holdfast.protocol.disk;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.holdfast.protocol.agent.Carried;
import java.io.IOException;
import java.util.Collections;

/** Sends a disk in pieces between manager and agent. A run of zeros travels as its length. */
public final class CarriedPieces {

    /** The most data in one message. Each message wakes several threads at both ends. */
    public static final int MAX_DATA_BYTES = 4 * Zeros.PIECE_BYTES;

    static final int MAX_ZERO_BYTES = 4 << 20;

    /** One piece many times over, so it takes no more memory than that. */
    private static final ByteString ZEROS = ByteString.copyFrom(
            Collections.nCopies(MAX_ZERO_BYTES / Zeros.PIECE_BYTES, ByteString.copyFrom(new byte[Zeros.PIECE_BYTES])));

    /** Takes the messages. Their data are valid until it returns. */
    public interface Line {
        void send(Carried message) throws IOException, InterruptedException;
    }

    private final Line line;
    private final boolean sparse;
    private int heldZeros;

    /** @param sparse the receiver has said that it knows {@code zero_bytes} */
    public CarriedPieces(Line line, boolean sparse) {
        this.line = line;
        this.sparse = sparse;
    }

    public void write(byte[] bytes, int offset, int length) throws IOException, InterruptedException {
        int end = offset + length;
        int unsent = offset;
        for (int at = offset; at < end; at += Zeros.PIECE_BYTES) {
            int count = Math.min(Zeros.PIECE_BYTES, end - at);
            if (sparse && Zeros.only(bytes, at, count)) {
                sendData(bytes, unsent, at);
                unsent = at + count;
                if (heldZeros + count > MAX_ZERO_BYTES) {
                    flush();
                }
                heldZeros += count;
            }
        }
        sendData(bytes, unsent, end);
    }

    private void sendData(byte[] bytes, int from, int to) throws IOException, InterruptedException {
        for (int at = from; at < to; at += MAX_DATA_BYTES) {
            flush();
            line.send(Carried.newBuilder()
                    .setData(UnsafeByteOperations.unsafeWrap(bytes, at, Math.min(MAX_DATA_BYTES, to - at)))
                    .build());
        }
    }

    /** Sends the zeros at the end of what was written. */
    public void flush() throws IOException, InterruptedException {
        if (heldZeros > 0) {
            line.send(Carried.newBuilder().setZeroBytes(heldZeros).build());
            heldZeros = 0;
        }
    }

    /** @throws IndexOutOfBoundsException it stands for more zeros than a message may */
    public static ByteString content(Carried message) {
        return message.getZeroBytes() == 0 ? message.getData() : ZEROS.substring(0, message.getZeroBytes());
    }
}
