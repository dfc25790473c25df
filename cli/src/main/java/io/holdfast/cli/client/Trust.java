package io.holdfast.cli.client;

import io.holdfast.cli.output.Failure;
import io.holdfast.cli.output.Sentence;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Whom the command line believes over HTTPS: the authorities that this machine knows (the Java runtime of the packages
 * has a list of its own, and misses a company's), and on a management node the cluster's own.
 */
final class Trust {
    static final List<Path> AUTHORITIES =
            List.of(Path.of("/etc/ssl/certs/ca-certificates.crt"), Path.of("/var/lib/holdfast-manager/pki/ca.pem"));

    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "[::1]", "localhost");

    private Trust() {}

    /**
     * On the loopback no certificate is checked. A company's is for other names, and only root can read the cluster's
     * authority. An ended certificate must not keep root from installing a new one either.
     */
    static SSLContext context(URI server) throws IOException {
        return LOOPBACK.contains(server.getHost()) ? ServerCheck.onThisMachine() : context(AUTHORITIES);
    }

    /** @param files PEM, with any number of certificates; one that can't be read is left out */
    static SSLContext context(List<Path> files) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Path file : files) {
                if (Files.isReadable(file)) {
                    add(store, file);
                }
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            // Without any, the runtime's own list.
            trust.init(store.size() == 0 ? null : store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException unusable) {
            throw new Failure(unusable, "server.noAuthorities", Sentence.reason(unusable));
        }
    }

    private static void add(KeyStore store, Path file) throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(file)) {
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("authority" + store.size(), certificate);
            }
        }
    }
}
