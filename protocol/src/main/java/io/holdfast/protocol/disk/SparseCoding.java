package io.holdfast.protocol.disk;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * An HTTP content coding that leaves out the zeros of a disk. The body is a sequence of pieces, each with a big-endian
 * 32-bit header. After a header n &gt; 0 come n bytes; a header n &lt; 0 stands for -n zeros. No piece is longer than
 * {@link Zeros#PIECE_BYTES}.
 */
public final class SparseCoding {
    /** For the headers Content-Encoding and Accept-Encoding. */
    public static final String NAME = "holdfast-sparse";
    /** This header gives the number of bytes before the coding. */
    public static final String LENGTH_HEADER = "Decoded-Length";

    /** So much is encoded at once, or each header would become a packet. */
    public static final int BATCH_BYTES = 4 * (Integer.BYTES + Zeros.PIECE_BYTES);

    private SparseCoding() {}

    private static boolean takesPiece(ByteBuffer batch) {
        return batch.remaining() >= Integer.BYTES + Zeros.PIECE_BYTES;
    }

    /** Adds the piece whose bytes already lie behind the place of its header. */
    private static void frame(ByteBuffer batch, int count) {
        if (Zeros.only(batch.array(), batch.position() + Integer.BYTES, count)) {
            batch.putInt(-count);
        } else {
            batch.putInt(count).position(batch.position() + count);
        }
    }

    /** Encodes what is written. It holds nothing back, and passes several pieces on in one write. */
    public static OutputStream encoder(OutputStream coded) {
        return new FilterOutputStream(coded) {
            private final ByteBuffer batch = ByteBuffer.allocate(BATCH_BYTES);

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int done = 0; done < length; ) {
                    for (batch.clear(); done < length && takesPiece(batch); done += Zeros.PIECE_BYTES) {
                        int count = Math.min(Zeros.PIECE_BYTES, length - done);
                        batch.put(batch.position() + Integer.BYTES, bytes, offset + done, count);
                        frame(batch, count);
                    }
                    out.write(batch.array(), 0, batch.position());
                }
            }

            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }
        };
    }

    /** Encodes what is read. */
    public static InputStream encode(InputStream plain) {
        return new Encoded(plain);
    }

    /** Reading throws if the body is malformed, or holds another number of bytes than {@code length}. */
    public static InputStream decode(InputStream coded, long length) {
        return new Decoded(new DataInputStream(coded), length);
    }

    private abstract static class Transformed extends InputStream {
        private final InputStream source;

        Transformed(InputStream source) {
            this.source = source;
        }

        @Override
        public int read() throws IOException {
            byte[] one = readNBytes(1);
            return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public abstract int read(byte[] into, int offset, int length) throws IOException;

        @Override
        public void close() throws IOException {
            source.close();
        }
    }

    private static final class Encoded extends Transformed {
        /** A long run of zeros must not keep the connection silent. */
        private static final int PIECES_AT_ONCE = 64;

        private final ByteBuffer batch = ByteBuffer.allocate(BATCH_BYTES).flip();
        private final InputStream plain;

        Encoded(InputStream plain) {
            super(plain);
            this.plain = plain;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (!batch.hasRemaining()) {
                fill();
            }
            int count = Math.min(length, batch.remaining());
            batch.get(into, offset, count);
            return batch.limit() == 0 ? -1 : count;
        }

        private void fill() throws IOException {
            batch.clear();
            for (int piece = 0; piece < PIECES_AT_ONCE && takesPiece(batch); piece++) {
                int count = plain.readNBytes(batch.array(), batch.position() + Integer.BYTES, Zeros.PIECE_BYTES);
                if (count == 0) {
                    break;
                }
                frame(batch, count);
            }
            batch.flip();
        }
    }

    private static final class Decoded extends Transformed {
        private final DataInputStream coded;
        private long remaining;
        private int remainingInPiece;
        private boolean zeros;

        Decoded(DataInputStream coded, long length) {
            super(coded);
            this.coded = coded;
            remaining = length;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (remaining == 0) {
                return -1;
            }
            try {
                return readFromPiece(into, offset, length);
            } catch (EOFException early) {
                throw new EOFException("the last " + remaining + " bytes have not come");
            }
        }

        private int readFromPiece(byte[] into, int offset, int length) throws IOException {
            if (remainingInPiece == 0) {
                int header = coded.readInt();
                zeros = header < 0;
                remainingInPiece = zeros ? -header : header;
                if (remainingInPiece <= 0 || remainingInPiece > Math.min(Zeros.PIECE_BYTES, remaining)) {
                    throw new IOException("the body is not coded as " + NAME);
                }
            }
            int count = Math.min(length, remainingInPiece);
            if (zeros) {
                Zeros.copyTo(into, offset, count);
            } else {
                coded.readFully(into, offset, count);
            }
            remainingInPiece -= count;
            remaining -= count;
            if (remaining == 0 && coded.read() >= 0) {
                throw new IOException("the body holds more than its " + LENGTH_HEADER + " says");
            }
            return count;
        }
    }
}
