package io.holdfast.protocol.disk;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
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

    private SparseCoding() {}

    /** Encodes what is written. It buffers nothing. */
    public static OutputStream encoder(OutputStream coded) {
        return new FilterOutputStream(coded) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int done = 0; done < length; done += Zeros.PIECE_BYTES) {
                    int count = Math.min(Zeros.PIECE_BYTES, length - done);
                    boolean zeros = Zeros.only(bytes, offset + done, count);
                    out.write(ByteBuffer.allocate(Integer.BYTES)
                            .putInt(zeros ? -count : count)
                            .array());
                    out.write(bytes, offset + done, zeros ? 0 : count);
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
        /** Several pieces at once, or each header of a long run of zeros would become a packet. */
        private final byte[] batch = new byte[16 * Zeros.PIECE_BYTES];

        private final Buffer buffer = new Buffer();
        private final InputStream plain;
        private InputStream ready = InputStream.nullInputStream();

        Encoded(InputStream plain) {
            super(plain);
            this.plain = plain;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (ready.available() == 0) {
                buffer.reset();
                encoder(buffer).write(batch, 0, plain.readNBytes(batch, 0, batch.length));
                ready = buffer.content();
            }
            return ready.read(into, offset, length);
        }
    }

    private static final class Buffer extends ByteArrayOutputStream {
        synchronized InputStream content() {
            return new ByteArrayInputStream(buf, 0, count);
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
