package io.holdfast.protocol.disk;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.agent.Carried;

/** The pieces of a disk on their way between manager and agent. A piece of zeros travels as its length. */
public final class CarriedPieces {
    private static final ByteString ZEROS = ByteString.copyFrom(new byte[Zeros.PIECE_BYTES]);

    private CarriedPieces() {}

    /**
     * @param length at most {@link Zeros#PIECE_BYTES}
     * @param sparse the receiver has said that it knows {@code zero_bytes}
     */
    public static Carried message(byte[] bytes, int offset, int length, boolean sparse) {
        return sparse && Zeros.only(bytes, offset, length)
                ? Carried.newBuilder().setZeroBytes(length).build()
                : Carried.newBuilder()
                        .setData(ByteString.copyFrom(bytes, offset, length))
                        .build();
    }

    /** @throws IndexOutOfBoundsException it stands for more zeros than a piece has */
    public static ByteString content(Carried message) {
        return message.getZeroBytes() == 0 ? message.getData() : ZEROS.substring(0, message.getZeroBytes());
    }
}
