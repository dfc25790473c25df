package io.holdfast.agent;

import io.holdfast.agent.link.OwnCertificate;
import io.holdfast.protocol.text.SavedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Whether the files by which the agent and its managers know each other fit together. */
final class TlsFiles {
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");
    private static final String ANEW = "; copy the folder again that 'host enrol' made for this host";

    private TlsFiles() {}

    static void check(AgentConfiguration configuration, ConfigurationKeys keys) {
        X509Certificate authority = certificate(AgentConfiguration.TLS_CA, configuration.certificateAuthority(), keys);
        X509Certificate own = certificate(AgentConfiguration.TLS_CERTIFICATE, configuration.certificate(), keys);
        PrivateKey key = key(configuration.key(), own, keys);
        if (own == null) {
            return;
        }
        String file = configuration.certificate().toString();
        if (Arrays.stream(own.getSubjectX500Principal().getName().split(","))
                .noneMatch(("CN=" + configuration.hostId())::equals)) {
            keys.wrong(
                    AgentConfiguration.HOST_ID,
                    configuration.hostId(),
                    "but the certificate " + file + " is that of "
                            + own.getSubjectX500Principal().getName() + ANEW);
        }
        if (authority != null && !signedBy(own, configuration.certificateAuthority())) {
            keys.wrong(
                    AgentConfiguration.TLS_CERTIFICATE,
                    file,
                    "which " + configuration.certificateAuthority() + " hasn't signed" + ANEW);
        }
        if (key != null && !pair(own, key)) {
            keys.wrong(
                    AgentConfiguration.TLS_KEY,
                    configuration.key().toString(),
                    "which is not the key of " + file + ANEW);
        }
    }

    private static @Nullable X509Certificate certificate(String name, Path file, ConfigurationKeys keys) {
        try (InputStream in = new ByteArrayInputStream(OwnCertificate.pem(file))) {
            X509Certificate certificate =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
            // One that a wrong clock has dated into the future is replaced by the manager, once the agent runs.
            if (certificate.getNotBefore().getTime() <= System.currentTimeMillis()) {
                certificate.checkValidity();
            }
            return certificate;
        } catch (CertificateException e) {
            keys.wrong(name, file.toString(), "which holds no valid certificate (" + e.getMessage() + ")" + ANEW);
        } catch (IOException e) {
            keys.wrong(name, file.toString(), unreadable(e) + ANEW);
        }
        return null;
    }

    private static String unreadable(IOException e) {
        return e instanceof NoSuchFileException
                ? "which doesn't exist"
                : "which can't be read (" + e.getMessage() + ")";
    }

    private static @Nullable PrivateKey key(Path file, @Nullable X509Certificate own, ConfigurationKeys keys) {
        try {
            Matcher text = KEY.matcher(SavedText.pem(file));
            if (!text.find()) {
                keys.wrong(AgentConfiguration.TLS_KEY, file.toString(), "which holds no private key in PEM" + ANEW);
                return null;
            }
            byte[] encoded = Base64.getMimeDecoder().decode(text.group(1));
            return own == null
                    ? null
                    : KeyFactory.getInstance(own.getPublicKey().getAlgorithm())
                            .generatePrivate(new PKCS8EncodedKeySpec(encoded));
        } catch (IOException e) {
            keys.wrong(AgentConfiguration.TLS_KEY, file.toString(), unreadable(e) + ANEW);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            keys.wrong(AgentConfiguration.TLS_KEY, file.toString(), "which holds no usable private key" + ANEW);
        }
        return null;
    }

    /** The file holds two authorities while the cluster's is changed. */
    private static boolean signedBy(X509Certificate certificate, Path authorities) {
        try {
            return OwnCertificate.signer(certificate, OwnCertificate.readAll(OwnCertificate.pem(authorities)))
                    .isPresent();
        } catch (GeneralSecurityException | IOException e) {
            return false;
        }
    }

    private static boolean pair(X509Certificate certificate, PrivateKey key) {
        String algorithm = key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256with" + key.getAlgorithm();
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            signature.update((byte) 1);
            byte[] signed = signature.sign();
            signature.initVerify(certificate);
            signature.update((byte) 1);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
