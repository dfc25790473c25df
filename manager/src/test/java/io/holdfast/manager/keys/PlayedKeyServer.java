package io.holdfast.manager.keys;

import static io.holdfast.manager.keys.Ttlv.structure;

import io.holdfast.api.Api;
import io.holdfast.manager.pki.CertificateAuthority;
import io.holdfast.manager.pki.IssuedCertificate;
import io.holdfast.manager.pki.PemKeyStore;
import io.holdfast.manager.pki.SystemTrust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLServerSocket;

/** A KMIP server on the loopback. The story {@code encryption} has a real one. */
public final class PlayedKeyServer implements AutoCloseable {
    final List<byte[]> keys = new CopyOnWriteArrayList<>();

    /** It hangs up without an answer. */
    public volatile boolean down;

    /** It is down after its next client. */
    public volatile boolean once;

    private final Path directory;
    private final SSLServerSocket listener;

    public PlayedKeyServer(Path directory) throws IOException, GeneralSecurityException {
        this.directory = Files.createDirectories(directory.resolve("kmip"));
        CertificateAuthority authority =
                CertificateAuthority.openOrCreate(this.directory.resolve("pki"), InstantSource.system());
        IssuedCertificate own = authority.issueForManager(List.of("127.0.0.1"));
        IssuedCertificate client = authority.issueForHost("client");
        Files.writeString(ca(), authority.authorityPem());
        Files.writeString(certificate(), client.certificate());
        Files.writeString(key(), client.key());
        listener = (SSLServerSocket) SystemTrust.context(
                        PemKeyStore.certificates(authority.authorityPem()),
                        PemKeyStore.of(own.certificate(), own.key()))
                .getServerSocketFactory()
                .createServerSocket(0, 10, InetAddress.getLoopbackAddress());
        listener.setNeedClientAuth(true);
        Thread.ofPlatform().daemon().start(this::serve);
    }

    public String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    public Path ca() {
        return directory.resolve("ca.crt");
    }

    public Path certificate() {
        return directory.resolve("client.crt");
    }

    public Path key() {
        return directory.resolve("client.key");
    }

    /** The body of the request that sets it. */
    public String login() throws IOException {
        return new Api.NewKeyServer()
                .addresses(List.of(address()))
                .caCertificate(Files.readString(ca()))
                .clientCertificate(Files.readString(certificate()))
                .clientKey(Files.readString(key()))
                .toString();
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket socket = listener.accept()) {
                while (!down) {
                    Ttlv payload = answer(Ttlv.read(socket.getInputStream()).at(0x0f));
                    socket.getOutputStream()
                            .write(structure(0x7b, structure(0x0f, Ttlv.enumeration(0x7f, 0), payload))
                                    .encoded());
                }
            } catch (IOException | IndexOutOfBoundsException over) {
                // The client has gone, or asks for a key that is not here.
            }
            if (once) {
                down = true;
            }
        }
    }

    private Ttlv answer(Ttlv item) throws IOException {
        if (item.at(0x5c).asNumber() == 1) {
            keys.add(Wrapping.random());
            return structure(0x7c, Ttlv.text(0x94, String.valueOf(keys.size() - 1)));
        }
        byte[] key = keys.get(Integer.parseInt(item.at(0x79, 0x94).asText()));
        return structure(0x7c, structure(0x8f, structure(0x40, structure(0x45, Ttlv.bytes(0x43, key)))));
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
