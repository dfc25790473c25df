package io.holdfast.agent.link;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.grpc.util.CertificateUtils;
import io.holdfast.agent.system.GnuTls;
import io.holdfast.protocol.file.DurableFile;
import io.holdfast.protocol.text.SavedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * By which managers and other agents know this host. Before it ends a manager sends a newer one for the same key, so
 * only one file changes, whole or not at all. New connections show it; those that stand go on.
 */
public final class OwnCertificate {
    private static final Logger LOG = LoggerFactory.getLogger(OwnCertificate.class);

    /** In DER: version, private key, curve, public key. */
    private static final String P256_KEY = "3077020101" + "0420%064x" + "a00a06082a8648ce3d030107" + "a144034200%s";

    private static final int POINT_BYTES = 65;

    private final Path authority;
    private final Path certificate;
    private final Path key;
    private final AdvancedTlsX509KeyManager keys = new AdvancedTlsX509KeyManager();
    private @Nullable AdvancedTlsX509TrustManager trust;
    private volatile String stamp = "";

    /** From PEM files, which are read when somebody is to see the certificate. */
    public OwnCertificate(Path authority, Path certificate, Path key) {
        this.authority = authority;
        this.certificate = certificate;
        this.key = key;
    }

    /** The bytes of a file of the enrolment, which somebody may have carried here through an editor. */
    public static byte[] pem(Path file) throws IOException {
        return SavedText.pem(file).getBytes(StandardCharsets.US_ASCII);
    }

    private AdvancedTlsX509TrustManager load() throws IOException {
        try {
            keys.updateIdentityCredentials(
                    readAll(pem(certificate)).toArray(X509Certificate[]::new),
                    CertificateUtils.getPrivateKey(new ByteArrayInputStream(pem(key))));
            List<X509Certificate> trusted = readAll(pem(authority));
            if (trust == null) {
                trust = AdvancedTlsX509TrustManager.newBuilder().build();
            }
            trust.updateTrustCredentials(trusted.toArray(X509Certificate[]::new));
            stamp = Stream.concat(trusted.stream(), signer(read(pem(certificate)), trusted).stream())
                    .map(each -> each.getSerialNumber().toString(16))
                    .collect(Collectors.joining(","));
            return trust;
        } catch (GeneralSecurityException unusable) {
            throw new IOException(certificate + " and " + key + " can't be used: " + unusable.getMessage(), unusable);
        }
    }

    /** Java writes an EC key without its curve and its public half, and GnuTLS needs both: see RFC 5915. */
    public static byte[] wholeKey(ECPrivateKey key, byte[] certificate) throws GeneralSecurityException {
        byte[] open = read(certificate).getPublicKey().getEncoded();
        String point = HexFormat.of().formatHex(open, open.length - POINT_BYTES, open.length);
        return HexFormat.of().parseHex(P256_KEY.formatted(key.getS(), point));
    }

    synchronized GnuTls.Keys forGnuTls() throws IOException {
        String own = SavedText.pem(certificate);
        String secret = SavedText.pem(key);
        try {
            if (CertificateUtils.getPrivateKey(new ByteArrayInputStream(secret.getBytes(StandardCharsets.US_ASCII)))
                            instanceof ECPrivateKey ec
                    && ec.getParams().getOrder().bitLength() == 256) {
                byte[] whole = wholeKey(ec, own.getBytes(StandardCharsets.US_ASCII));
                secret = "-----BEGIN EC PRIVATE KEY-----\n"
                        + Base64.getMimeEncoder().encodeToString(whole) + "\n-----END EC PRIVATE KEY-----\n";
            }
            return new GnuTls.Keys(authority, own, secret);
        } catch (GeneralSecurityException unusable) {
            throw new IOException(certificate + " and " + key + " can't be used: " + unusable.getMessage(), unusable);
        }
    }

    /** For dialling. */
    public synchronized ChannelCredentials ofClient() throws IOException {
        return TlsChannelCredentials.newBuilder()
                .trustManager(load())
                .keyManager(keys)
                .build();
    }

    /** For listening: callers must bear a certificate of the authority. */
    public synchronized ServerCredentials ofServer() throws IOException {
        return TlsServerCredentials.newBuilder()
                .keyManager(keys)
                .trustManager(load())
                .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                .build();
    }

    /**
     * Takes a newer certificate, if it is one for this host and key, and valid by this host's clock.
     *
     * @return when it ends, by the wall clock; empty: it was refused, or could not be stored
     */
    public synchronized OptionalLong renew(String pem) {
        try {
            X509Certificate present = read(pem(certificate));
            X509Certificate next = read(pem.getBytes(StandardCharsets.US_ASCII));
            next.checkValidity();
            boolean begun = present.getNotBefore().getTime() <= System.currentTimeMillis();
            if (signer(next, readAll(pem(authority))).isEmpty()
                    || !sameHolder(next, present)
                    || (begun && next.getNotAfter().before(present.getNotAfter()))) {
                LOG.warn("a manager has sent a certificate that is not for this host, or is older: it is not used");
                return OptionalLong.empty();
            }
            DurableFile.replace(certificate, pem);
            load();
            LOG.info(
                    "this host's certificate was renewed; it ends on {}",
                    next.getNotAfter().toInstant());
            return OptionalLong.of(next.getNotAfter().getTime());
        } catch (IOException | GeneralSecurityException failure) {
            LOG.warn("this host's certificate could not be renewed: {}", failure.getMessage());
            return OptionalLong.empty();
        }
    }

    /** Which authorities are in force here, in the form of {@code Report.authorities}. */
    public String authorities() {
        return stamp;
    }

    /**
     * Takes one step of a change of the authority. The present certificate must stay trusted, so the two files fit
     * together also after a crash between them.
     *
     * @param trustedPem all authorities that count from now on
     * @param pem this host's next certificate
     * @return when that certificate ends, by the wall clock; empty: the step was refused, or could not be stored
     */
    public synchronized OptionalLong change(String trustedPem, String pem) {
        try {
            List<X509Certificate> trusted = readAll(trustedPem.getBytes(StandardCharsets.US_ASCII));
            X509Certificate present = read(pem(certificate));
            X509Certificate next = read(pem.getBytes(StandardCharsets.US_ASCII));
            next.checkValidity();
            if (signer(present, trusted).isEmpty() || signer(next, trusted).isEmpty() || !sameHolder(next, present)) {
                LOG.warn("a manager has sent authorities that would lock this host out: they are not used");
                return OptionalLong.empty();
            }
            DurableFile.replace(authority, trustedPem);
            DurableFile.replace(certificate, pem);
            load();
            LOG.info(
                    "authorities trusted: {}; this host's certificate is signed by {}",
                    trusted.size(),
                    next.getIssuerX500Principal());
            return OptionalLong.of(next.getNotAfter().getTime());
        } catch (IOException | GeneralSecurityException failure) {
            LOG.warn("the authority could not be changed: {}", failure.getMessage());
            return OptionalLong.empty();
        }
    }

    private static boolean sameHolder(X509Certificate one, X509Certificate other) {
        return one.getPublicKey().equals(other.getPublicKey())
                && one.getSubjectX500Principal().equals(other.getSubjectX500Principal());
    }

    /** The authority among these that has signed a certificate. */
    public static Optional<X509Certificate> signer(X509Certificate signed, List<X509Certificate> authorities) {
        return authorities.stream()
                .filter(each -> {
                    try {
                        signed.verify(each.getPublicKey());
                        return true;
                    } catch (GeneralSecurityException another) {
                        return false;
                    }
                })
                .findFirst();
    }

    /** All certificates of a PEM text. */
    public static List<X509Certificate> readAll(byte[] pem) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem)).stream()
                .map(X509Certificate.class::cast)
                .toList();
    }

    private static X509Certificate read(byte[] pem) throws GeneralSecurityException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
    }
}
