package io.holdfast.manager;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** TLS in front of a plain port on the loopback, with certificates as 0.2.0 makes them: without key identifiers. */
final class ReleasedTls implements AutoCloseable {
    private static final X500Name AUTHORITY = new X500Name("CN=authority");
    private static final Duration DAY = Duration.ofDays(1);

    final Path authority;
    private final KeyPair authorityKeys = keys();
    private final ServerSocket listener;

    /** @param begins the certificate for that address is good for a day from then */
    ReleasedTls(Path folder, int behind, String address, Instant begins) throws Exception {
        X509Certificate root =
                signed(builder(AUTHORITY, authorityKeys, Instant.now().minusSeconds(60))
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                        .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign)));
        authority = Files.writeString(
                Files.createTempFile(folder, "ca", ".pem"),
                "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(root.getEncoded())
                        + "\n-----END CERTIFICATE-----\n");
        KeyPair own = keys();
        X509Certificate leaf = signed(builder(new X500Name("CN=manager"), own, begins)
                .addExtension(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(new GeneralName(GeneralName.iPAddress, address))));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("manager", own.getPrivate(), new char[0], new X509Certificate[] {leaf});
        KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
        managers.init(store, new char[0]);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        listener = tls.getServerSocketFactory().createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(() -> serve(behind));
    }

    private static KeyPair keys() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return generator.generateKeyPair();
    }

    private static X509v3CertificateBuilder builder(X500Name subject, KeyPair keys, Instant begins) {
        return new JcaX509v3CertificateBuilder(
                AUTHORITY, BigInteger.ONE, Date.from(begins), Date.from(begins.plus(DAY)), subject, keys.getPublic());
    }

    private X509Certificate signed(X509v3CertificateBuilder builder) throws Exception {
        return new JcaX509CertificateConverter()
                .getCertificate(builder.build(
                        new JcaContentSignerBuilder("SHA256withECDSA").build(authorityKeys.getPrivate())));
    }

    private void serve(int behind) {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket manager = new Socket(InetAddress.getLoopbackAddress(), behind);
                Thread.startVirtualThread(() -> pass(client, manager));
                Thread.startVirtualThread(() -> pass(manager, client));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private static void pass(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            // The client has refused the certificate, or has gone.
        }
    }

    String url() {
        return "https://127.0.0.1:" + listener.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
