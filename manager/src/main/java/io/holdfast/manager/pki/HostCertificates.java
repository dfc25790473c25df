package io.holdfast.manager.pki;

import io.holdfast.manager.store.AccessRecord;
import io.holdfast.manager.store.DeposedException;
import io.holdfast.manager.store.Ledger;
import io.holdfast.manager.store.RecordJson;
import io.holdfast.manager.store.StorageException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which certificates of hosts still count. A host may be enrolled anew because its old certificate was lost or stolen.
 * From the first connection with the new one on, older ones are refused; until then the host goes on with the old one.
 */
public final class HostCertificates {
    private static final String KIND = "enrolment";
    private static final Logger LOG = LoggerFactory.getLogger(HostCertificates.class);

    private final Ledger ledger;
    private final RecordJson json = new RecordJson();
    private volatile Map<String, Enrolment> enrolments = Map.of();
    private long readNanos = System.nanoTime();

    /** As stored, for each host. @param used the host has connected with the certificate that was made then */
    private record Enrolment(long beginsWallMillis, boolean used) {}

    /** Begins to read what is stored: a database that is away must not keep the manager from starting. */
    public HostCertificates(Ledger ledger) {
        this.ledger = ledger;
        Thread.ofVirtual().start(() -> reload(System.nanoTime()));
    }

    /** A read that began after the question answers it too: all hosts connect at once when a manager starts. */
    private synchronized void reload(long askedNanos) {
        if (readNanos - askedNanos > 0) {
            return;
        }
        long begun = System.nanoTime();
        Map<String, Enrolment> read = new HashMap<>();
        try {
            for (AccessRecord record : ledger.access()) {
                if (record.kind().equals(KIND)) {
                    read.put(record.id(), json.read(Objects.requireNonNull(record.content()), Enrolment.class));
                }
            }
            enrolments = Map.copyOf(read);
            readNanos = begun;
        } catch (StorageException away) {
            LOG.debug("The enrolments can't be read now: {}", away.getMessage());
        }
    }

    /** A certificate was made for a host that begins then. */
    public void made(String host, long beginsWallMillis) throws DeposedException {
        store(host, new Enrolment(beginsWallMillis, false));
    }

    private void store(String host, Enrolment enrolment) throws DeposedException {
        ledger.storeAccess(List.of(new AccessRecord(KIND, host, json.write(enrolment))));
    }

    /**
     * Whether the host may connect with a certificate that begins then. Never waits for the database: what has changed
     * there counts from the next connection on.
     */
    public boolean counts(String host, long beginsWallMillis) {
        Enrolment enrolment = enrolments.get(host);
        boolean counts = enrolment == null || !enrolment.used() || beginsWallMillis >= enrolment.beginsWallMillis();
        if (counts) {
            Thread.ofVirtual().start(() -> learn(host, beginsWallMillis));
        }
        return counts;
    }

    /** What a host's certificate is worth. */
    public enum Worth {
        /** That of the last enrolment, or newer: it may be renewed. */
        CURRENT,
        /** Of before the last enrolment, whose certificate hasn't been used yet: it counts, and is not renewed. */
        OLDER,
        /** It counts no more. */
        REPLACED
    }

    /** By what the database says now; may wait for it. */
    public Worth worth(String host, long beginsWallMillis) {
        learn(host, beginsWallMillis);
        Enrolment enrolment = enrolments.get(host);
        if (enrolment == null || beginsWallMillis >= enrolment.beginsWallMillis()) {
            return Worth.CURRENT;
        }
        return enrolment.used() ? Worth.REPLACED : Worth.OLDER;
    }

    /** A host has connected with this certificate. */
    void learn(String host, long beginsWallMillis) {
        learn(host, beginsWallMillis, System.nanoTime());
    }

    private synchronized void learn(String host, long beginsWallMillis, long askedNanos) {
        reload(askedNanos);
        Enrolment enrolment = enrolments.get(host);
        if (enrolment != null && !enrolment.used() && beginsWallMillis >= enrolment.beginsWallMillis()) {
            try {
                store(host, new Enrolment(enrolment.beginsWallMillis(), true));
                reload(System.nanoTime());
            } catch (DeposedException | StorageException later) {
                LOG.debug("Left to the leader, or to the next connection: {}", later.getMessage());
            }
        }
    }
}
