package io.holdfast.cli.client;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;

/**
 * Lies between TLS and a connected socket, and moves many records in one system call. Java's TLS makes one call to send
 * each record of 16 KiB, and two to receive it.
 */
final class BatchingSocket extends Socket {
    private static final int BUFFER_BYTES = 272 << 10;

    private final Socket plain;
    private final InputStream in;
    private final OutputStream out;
    private volatile boolean batching;

    BatchingSocket(Socket plain) throws IOException {
        this.plain = plain;
        in = new BufferedInputStream(plain.getInputStream(), BUFFER_BYTES);
        out = new BufferedOutputStream(plain.getOutputStream(), BUFFER_BYTES) {
            @Override
            public synchronized void flush() throws IOException {
                if (!batching) {
                    super.flush();
                }
            }
        };
    }

    /** The records of each write to the result leave together. */
    OutputStream batched(OutputStream tls) {
        return new FilterOutputStream(tls) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                batching = true;
                try {
                    tls.write(bytes, offset, length);
                } finally {
                    batching = false;
                }
                getOutputStream().flush();
            }
        };
    }

    @Override
    public InputStream getInputStream() {
        return in;
    }

    @Override
    public OutputStream getOutputStream() {
        return out;
    }

    @Override
    public boolean isConnected() {
        return plain.isConnected();
    }

    @Override
    public InetAddress getInetAddress() {
        return plain.getInetAddress();
    }

    @Override
    public int getPort() {
        return plain.getPort();
    }

    @Override
    public int getSoTimeout() throws SocketException {
        return plain.getSoTimeout();
    }

    @Override
    public void setSoTimeout(int millis) throws SocketException {
        plain.setSoTimeout(millis);
    }

    @Override
    public void shutdownInput() throws IOException {
        plain.shutdownInput();
    }

    @Override
    public void shutdownOutput() throws IOException {
        plain.shutdownOutput();
    }

    @Override
    public boolean isClosed() {
        return plain.isClosed();
    }

    @Override
    public void close() throws IOException {
        plain.close();
    }
}
