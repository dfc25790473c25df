package io.holdfast.cli.client;

import io.holdfast.cli.output.Failure;
import io.holdfast.protocol.disk.SparseCoding;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/** Writes an HTTP/1.1 request to a stream, and reads its answer from one (RFC 9112). */
final class HttpFraming {

    /** Content of this length is sent in chunks. */
    static final long UNKNOWN_LENGTH = -1;

    private static final int NO_CONTENT = 204;
    private static final int HEXADECIMAL = 16;
    private static final int PIECE_BYTES = SparseCoding.BATCH_BYTES;
    /** Eight digits and a line end. */
    private static final int CHUNK_HEAD_BYTES = 10;

    private static final byte[] LINE_END = {'\r', '\n'};

    private HttpFraming() {}

    /** @param length of the content in bytes, or {@link #UNKNOWN_LENGTH} */
    record Request(String method, URI address, Map<String, String> headers, InputStream content, long length) {}

    /**
     * Returns early if the server stops reading. A manager does so when it refuses an upload, and its answer says why.
     *
     * @throws IOException the content can't be read
     */
    static void write(Request request, OutputStream out) throws IOException {
        byte[] head = head(request.method(), request.address(), request.headers(), request.length());
        if (request.length() == UNKNOWN_LENGTH) {
            if (tryWrite(out, head, 0, head.length)) {
                writeChunks(request.content(), out);
            }
            return;
        }
        // The head leaves with the first piece, so a short request is one write.
        byte[] piece = Arrays.copyOf(head, head.length + (int) Math.min(PIECE_BYTES, request.length()));
        int held = head.length;
        long left = request.length();
        do {
            int wanted = (int) Math.min(piece.length - held, left);
            if (request.content().readNBytes(piece, held, wanted) < wanted) {
                throw new EOFException("the content is shorter than its " + request.length() + " bytes");
            }
            left = tryWrite(out, piece, 0, held + wanted) ? left - wanted : 0;
            held = 0;
        } while (left > 0);
    }

    /** The next chunk is read meanwhile, because its checksum takes as long as TLS does. */
    private static void writeChunks(InputStream content, OutputStream out) throws IOException {
        byte[][] pieces = new byte[2][CHUNK_HEAD_BYTES + PIECE_BYTES + LINE_END.length];
        ExecutorService reader = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name("content").factory());
        Function<byte[], Future<Integer>> read =
                piece -> reader.submit(() -> Math.max(0, content.read(piece, CHUNK_HEAD_BYTES, PIECE_BYTES)));
        try {
            Future<Integer> next = read.apply(pieces[0]);
            for (int turn = 0; ; turn ^= 1) {
                int length = next.get();
                if (length > 0) {
                    next = read.apply(pieces[turn ^ 1]);
                }
                if (!tryWriteChunk(out, pieces[turn], length) || length == 0) {
                    return;
                }
            }
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof IOException cause ? cause : new IOException(failure.getCause());
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the request was given up");
        } finally {
            reader.shutdown();
        }
    }

    /** Frames the data where they lie, so that a chunk is one write. */
    private static boolean tryWriteChunk(OutputStream out, byte[] piece, int length) {
        byte[] size = (Integer.toHexString(length) + "\r\n").getBytes(StandardCharsets.US_ASCII);
        int begin = CHUNK_HEAD_BYTES - size.length;
        System.arraycopy(size, 0, piece, begin, size.length);
        System.arraycopy(LINE_END, 0, piece, CHUNK_HEAD_BYTES + length, LINE_END.length);
        return tryWrite(out, piece, begin, size.length + length + LINE_END.length);
    }

    private static boolean tryWrite(OutputStream out, byte[] bytes, int offset, int length) {
        try {
            out.write(bytes, offset, length);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    private static byte[] head(String method, URI address, Map<String, String> headers, long length) {
        URI ascii = URI.create(address.toASCIIString());
        StringBuilder text = new StringBuilder(method).append(' ').append(ascii.getRawPath());
        if (ascii.getRawQuery() != null) {
            text.append('?').append(ascii.getRawQuery());
        }
        text.append(" HTTP/1.1\r\nHost: ").append(ascii.getRawAuthority());
        headers.forEach((name, value) -> {
            if (value.indexOf('\r') >= 0 || value.indexOf('\n') >= 0) {
                throw new IllegalArgumentException("the header " + name + " has a line break");
            }
            text.append("\r\n").append(name).append(": ").append(value);
        });
        text.append(length == UNKNOWN_LENGTH ? "\r\nTransfer-Encoding: chunked" : "\r\nContent-Length: " + length);
        return text.append("\r\n\r\n").toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Returns when the answer's body begins. To close that body closes the stream. */
    static Transport.Stream read(InputStream from) throws IOException {
        try {
            return answer(new BufferedInputStream(from));
        } catch (IllegalArgumentException | IndexOutOfBoundsException garbled) {
            throw new Failure(garbled, "server.notHttp");
        }
    }

    private static Transport.Stream answer(InputStream in) throws IOException {
        int status = Integer.parseInt(line(in).split(" ", -1)[1]);
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            String[] field = line.split(":", 2);
            headers.putIfAbsent(field[0], field[1].strip());
        }
        return new Transport.Stream(
                status, new Body(in, status, headers), name -> Optional.ofNullable(headers.get(name)));
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw brokenOff();
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    private static EOFException brokenOff() {
        return new EOFException("the answer broke off");
    }

    /** The body of an answer. Reading throws when less comes than was announced. */
    private static final class Body extends InputStream {
        private final InputStream in;
        private boolean moreChunks;
        /** Bytes of the body or of its present chunk; negative: all until the connection ends. */
        private long left;

        Body(InputStream in, int status, Map<String, String> headers) {
            this.in = in;
            moreChunks = headers.containsKey("Transfer-Encoding");
            left = moreChunks || status == NO_CONTENT
                    ? 0
                    : Long.parseLong(headers.getOrDefault("Content-Length", "-1"));
        }

        @Override
        public int read() throws IOException {
            byte[] one = readNBytes(1);
            return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (left < 0) {
                return in.read(into, offset, length);
            }
            if (left == 0 && moreChunks) {
                String size = line(in);
                // An empty line ends the chunk before.
                left = Long.parseLong(size.isEmpty() ? line(in) : size, HEXADECIMAL);
                moreChunks = left > 0;
            }
            if (left == 0) {
                return -1;
            }
            int got = in.read(into, offset, (int) Math.min(length, left));
            if (got < 0) {
                throw brokenOff();
            }
            left -= got;
            return got;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
