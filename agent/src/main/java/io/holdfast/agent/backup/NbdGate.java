package io.holdfast.agent.backup;

import io.holdfast.protocol.agent.ExportDisks;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets clients with the right certificate through to a QEMU's NBD server, over TLS. It speaks NBD only up to STARTTLS.
 * Libvirt's own TLS has one authority for all VMs of a host.
 */
final class NbdGate implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NbdGate.class);
    private static final int FIRST_PORT = 10809;
    private static final int PORTS = 32;
    private static final int MOST_CLIENTS = 32;
    private static final int GREETING_MILLIS = 10_000;
    private static final int PIECE = 64 << 10;

    /** These are from NBD's protocol description, "fixed newstyle negotiation". */
    static final long SERVER_MARK = 0x4e42444d41474943L;

    static final long OPTION_MARK = 0x49484156454f5054L;
    static final long REPLY_MARK = 0x3e889045565a9L;
    private static final int GREETING_BYTES = 18;
    static final int FIXED_NEWSTYLE_WITHOUT_ZEROES = 3;
    private static final int EXPORT_NAME = 1;
    private static final int START_TLS = 5;
    private static final int ACKNOWLEDGED = 1;
    private static final int TLS_REQUIRED = 0x80000005;
    private static final int LONGEST_OPTION = 8192;
    private static final int MOST_OPTIONS = 8;

    private final Path qemu;
    private final SSLSocketFactory tls;
    private final ServerSocket listener;
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
    private volatile long usedNanos = System.nanoTime();

    /** Takes a port, but serves nobody before {@link #open}. */
    NbdGate(ExportDisks asked, Path qemu) throws IOException {
        this.qemu = qemu;
        try {
            tls = context(asked).getSocketFactory();
        } catch (GeneralSecurityException unusable) {
            throw new IOException("the manager's certificates can't be used: " + unusable.getMessage(), unusable);
        }
        listener = listen(InetAddress.getByName(asked.getAddress()));
    }

    private static SSLContext context(ExportDisks asked) throws GeneralSecurityException, IOException {
        CertificateFactory x509 = CertificateFactory.getInstance("X.509");
        char[] none = {};
        KeyStore own = KeyStore.getInstance("PKCS12");
        own.load(null, null);
        own.setKeyEntry(
                "server",
                KeyFactory.getInstance("EC")
                        .generatePrivate(new PKCS8EncodedKeySpec(asked.getKey().toByteArray())),
                none,
                new Certificate[] {
                    x509.generateCertificate(asked.getCertificate().newInput())
                });
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own, none);
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry(
                "authority", x509.generateCertificate(asked.getAuthority().newInput()));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private static ServerSocket listen(InetAddress address) throws IOException {
        for (int port = FIRST_PORT; ; port++) {
            try {
                return new ServerSocket(port, MOST_CLIENTS, address);
            } catch (BindException taken) {
                if (port == FIRST_PORT + PORTS - 1) {
                    throw new IOException(
                            "this host can't listen on " + address.getHostAddress() + ", ports " + FIRST_PORT + " to "
                                    + port,
                            taken);
                }
            }
        }
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Since the last byte for a client. */
    Duration idle() {
        return Duration.ofNanos(System.nanoTime() - usedNanos);
    }

    void open() {
        Thread.ofPlatform().daemon().name("nbd-gate").start(this::accept);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                clients.add(client);
                if (clients.size() > MOST_CLIENTS || listener.isClosed()) {
                    end(client);
                } else {
                    Thread.ofPlatform().daemon().name("nbd-client").start(() -> serve(client));
                }
            }
        } catch (IOException closed) {
            LOG.debug("port {} is closed", port(), closed);
        }
    }

    private void serve(Socket client) {
        try {
            client.setSoTimeout(GREETING_MILLIS);
            client.setTcpNoDelay(true);
            int flags = greet(client);
            SSLSocket secure = (SSLSocket) tls.createSocket(client, null, true);
            secure.setNeedClientAuth(true);
            secure.startHandshake();
            client.setSoTimeout(0);
            join(secure, client, flags);
        } catch (IOException ended) {
            LOG.info("NBD client {} is gone: {}", client.getRemoteSocketAddress(), ended.getMessage());
        } finally {
            end(client);
        }
    }

    /** Returns the client's flags, once it has asked for TLS. */
    private static int greet(Socket client) throws IOException {
        DataInputStream in = new DataInputStream(client.getInputStream());
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(client.getOutputStream()));
        out.writeLong(SERVER_MARK);
        out.writeLong(OPTION_MARK);
        out.writeShort(FIXED_NEWSTYLE_WITHOUT_ZEROES);
        out.flush();
        int flags = in.readInt();
        for (int asked = 0; asked < MOST_OPTIONS && in.readLong() == OPTION_MARK; asked++) {
            int option = in.readInt();
            int length = in.readInt();
            // The oldest option has no reply that could refuse it.
            if (option == EXPORT_NAME || length < 0 || length > LONGEST_OPTION) {
                break;
            }
            in.skipNBytes(length);
            out.writeLong(REPLY_MARK);
            out.writeInt(option);
            out.writeInt(option == START_TLS ? ACKNOWLEDGED : TLS_REQUIRED);
            out.writeInt(0);
            out.flush();
            if (option == START_TLS) {
                return flags;
            }
        }
        throw new IOException("it has not asked for TLS");
    }

    private void join(SSLSocket secure, Socket client, int flags) throws IOException {
        try (SocketChannel server = SocketChannel.open(UnixDomainSocketAddress.of(qemu))) {
            InputStream answers = Channels.newInputStream(server);
            OutputStream requests = Channels.newOutputStream(server);
            answers.skipNBytes(GREETING_BYTES);
            new DataOutputStream(requests).writeInt(flags);
            OutputStream toClient = secure.getOutputStream();
            Thread.ofPlatform().daemon().name("nbd-answers").start(() -> {
                try {
                    pass(answers, toClient);
                    // Java's close sends an alert first, which GnuTLS takes for a fatal one.
                    secure.shutdownOutput();
                } catch (IOException ended) {
                    end(client);
                }
            });
            pass(secure.getInputStream(), requests);
        }
    }

    private void pass(InputStream from, OutputStream to) throws IOException {
        byte[] piece = new byte[PIECE];
        for (int length = from.read(piece); length >= 0; length = from.read(piece)) {
            usedNanos = System.nanoTime();
            to.write(piece, 0, length);
        }
    }

    private void end(Socket client) {
        clients.remove(client);
        try {
            client.close();
        } catch (IOException gone) {
            LOG.debug("a client's socket can't be closed", gone);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        clients.forEach(this::end);
    }
}
