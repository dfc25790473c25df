package io.holdfast.supervisor.node;

import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the supervisor's certificate after two thirds of its life, and follows this node's manager through a change of
 * the cluster's authority. The key stays, and the present certificate stays trusted: so the files fit together after a
 * crash at any point.
 */
public final class CertificateRenewal implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(30);
    /**
     * What a renewal adds. The certificate keeps its beginning, so that a wrong clock can't date it into the future.
     */
    private static final Duration LIFE = Duration.ofDays(365);

    private static final String SUBJECT_KEY_ID = "2.5.29.14";
    private static final String AUTHORITY_KEY_ID = "2.5.29.35";

    /** Has the manager's authority sign. */
    public interface Signer {
        /** Writes a newer certificate for the supervisor's key into that file. */
        void sign(Path out) throws IOException, InterruptedException;
    }

    private final PeerTls tls;
    private final PeerTls.Files files;
    private final Path managers;
    private final Signer signer;

    /** @param managers the manager's file of trusted authorities; the first one signs */
    public CertificateRenewal(PeerTls tls, PeerTls.Files files, Path managers, Signer signer) {
        this.tls = tls;
        this.files = files;
        this.managers = managers;
        this.signer = signer;
    }

    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(LOOK_EVERY);
                try {
                    look(System.currentTimeMillis());
                } catch (IOException | RuntimeException e) {
                    LOG.error("the supervisor's certificate can't be renewed: {}", e.getMessage());
                    Thread.sleep(AFTER_FAILURE);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Does what is due at that time. @throws IOException it failed; the files still fit together */
    public void look(long wallMillis) throws IOException, InterruptedException {
        if (!Files.exists(managers)) {
            return;
        }
        List<X509Certificate> wanted = PeerTls.certificates(managers);
        long begins = tls.own().getNotBefore().getTime();
        long ends = tls.own().getNotAfter().getTime();
        boolean due = wallMillis < begins
                || ends - wallMillis <= Math.min(ends - begins, LIFE.toMillis()) / 3
                || lacksKeyId(wanted.getFirst());
        if (!due && tls.authorities().equals(PeerTls.stamp(wanted, wanted.getFirst()))) {
            return;
        }
        Path authorities = Files.writeString(beside(files.authority()), Files.readString(managers));
        PeerTls.of(new PeerTls.Files(authorities, files.certificate(), files.key()));
        publish(files.authority());
        if (due || !PeerTls.signedBy(tls.own(), wanted.getFirst())) {
            signer.sign(beside(files.certificate()));
            PeerTls.of(new PeerTls.Files(files.authority(), beside(files.certificate()), files.key()));
            publish(files.certificate());
        }
        tls.reload(files);
        LOG.info(
                "authorities trusted: {}; the supervisor's certificate ends on {}",
                wanted.size(),
                tls.own().getNotAfter().toInstant());
    }

    /** Strict clients demand it (RFC 5280), and releases up to 0.2.0 wrote none. */
    private boolean lacksKeyId(X509Certificate authority) {
        return authority.getExtensionValue(SUBJECT_KEY_ID) != null
                && tls.own().getExtensionValue(AUTHORITY_KEY_ID) == null;
    }

    private static Path beside(Path file) {
        return file.resolveSibling(file.getFileName() + ".new");
    }

    private static void publish(Path file) throws IOException {
        DurableFile.publish(beside(file), file);
    }
}
