package io.holdfast.cli.client;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One request over the Unix socket of this node's manager, where root needs no key. Neither HTTP client of the JDK
 * speaks over such a socket, so this class frames the messages itself (RFC 9112).
 *
 * @param limit for the whole exchange; of a stream, until its answer begins
 */
record RootSocket(Path path, Duration limit) {
    /** Content of this length is sent in chunks. */
    static final long UNKNOWN_LENGTH = -1;

    private static final int NO_CONTENT = 204;
    private static final int HEXADECIMAL = 16;
    private static final int PIECE = 64 * 1024;

    /** Makes something of an answer that has begun. */
    private interface Reading<T> {
        T of(Transport.Stream answer) throws IOException;
    }

    /**
     * @param body empty: none
     * @return null: no manager listens for this user, and nothing was sent
     * @throws IOException the request may have been carried out, so nobody may send it again by another way
     */
    Transport.@Nullable Answer send(String method, URI address, Map<String, String> headers, String body)
            throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        return exchange(
                head(method, address, headers, bytes.length),
                new ByteArrayInputStream(bytes),
                answer -> new Transport.Answer(answer.status(), answer.text(), answer.header()));
    }

    /** The same for content or answers that do not fit the memory. The caller closes the answer's body. */
    Transport.@Nullable Stream open(
            String method, URI address, Map<String, String> headers, InputStream content, long length)
            throws IOException {
        return exchange(
                head(method, address, headers, length),
                length == UNKNOWN_LENGTH ? new Chunks(content) : content,
                answer -> answer);
    }

    private <T> @Nullable T exchange(byte[] head, InputStream content, Reading<T> reading) throws IOException {
        if (!Files.exists(path)) {
            return null;
        }
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        CountDownLatch ended = new CountDownLatch(1);
        Thread.ofPlatform().daemon().start(() -> closeWhenLate(channel, ended));
        T result = null;
        try {
            if (connects(channel)) {
                write(channel, head, content);
                result = reading.of(answer(new BufferedInputStream(Channels.newInputStream(channel))));
            }
            return result;
        } catch (ClosedChannelException late) {
            throw new SocketTimeoutException(path + " gave no answer in " + limit.toSeconds() + " s");
        } catch (IllegalArgumentException | IndexOutOfBoundsException garbled) {
            throw new IOException("the answer of " + path + " is not HTTP", garbled);
        } finally {
            ended.countDown();
            if (result == null) {
                channel.close();
            }
        }
    }

    /** A manager that refuses an upload stops reading it. Its answer says why. */
    private static void write(SocketChannel channel, byte[] head, InputStream content) throws IOException {
        InputStream request = new SequenceInputStream(new ByteArrayInputStream(head), content);
        OutputStream out = Channels.newOutputStream(channel);
        byte[] piece = new byte[PIECE];
        for (int length = request.read(piece); length >= 0; length = request.read(piece)) {
            try {
                out.write(piece, 0, length);
            } catch (IOException refused) {
                return;
            }
        }
    }

    private boolean connects(SocketChannel channel) {
        try {
            return channel.connect(UnixDomainSocketAddress.of(path));
        } catch (IOException nobodyListens) {
            return false;
        }
    }

    /** A channel has no time limit of its own. */
    private void closeWhenLate(SocketChannel channel, CountDownLatch ended) {
        try {
            if (!ended.await(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                channel.close();
            }
        } catch (InterruptedException | IOException over) {
            // The exchange has ended either way.
        }
    }

    private static byte[] head(String method, URI address, Map<String, String> headers, long length) {
        URI ascii = URI.create(address.toASCIIString());
        StringBuilder text = new StringBuilder(method).append(' ').append(ascii.getRawPath());
        if (ascii.getRawQuery() != null) {
            text.append('?').append(ascii.getRawQuery());
        }
        text.append(" HTTP/1.1\r\nHost: ").append(ascii.getRawAuthority());
        headers.forEach(
                (name, value) -> text.append("\r\n").append(name).append(": ").append(value));
        text.append(length == UNKNOWN_LENGTH ? "\r\nTransfer-Encoding: chunked" : "\r\nContent-Length: " + length);
        return text.append("\r\n\r\n").toString().getBytes(StandardCharsets.UTF_8);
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

    /** The body of a request, in chunks. */
    private static final class Chunks extends InputStream {
        private static final byte[] LINE_END = {'\r', '\n'};

        private final InputStream content;
        private final byte[] piece = new byte[PIECE];
        private ByteBuffer chunk = ByteBuffer.allocate(0);
        private boolean last;

        Chunks(InputStream content) {
            this.content = content;
        }

        @Override
        public int read() throws IOException {
            byte[] one = readNBytes(1);
            return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (!chunk.hasRemaining()) {
                if (last) {
                    return -1;
                }
                int got = Math.max(0, content.read(piece));
                last = got == 0;
                byte[] size = Integer.toHexString(got).getBytes(StandardCharsets.US_ASCII);
                chunk = ByteBuffer.allocate(size.length + got + 2 * LINE_END.length)
                        .put(size)
                        .put(LINE_END)
                        .put(piece, 0, got)
                        .put(LINE_END)
                        .flip();
            }
            int count = Math.min(length, chunk.remaining());
            chunk.get(into, offset, count);
            return count;
        }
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
