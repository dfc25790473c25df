package io.holdfast.manager;

import io.holdfast.core.StoredState;
import io.holdfast.core.arbiter.ArbiterPlacement;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.recovery.Failover;
import io.holdfast.manager.frame.store.AccessRecord;
import io.holdfast.manager.frame.store.AuditQuery;
import io.holdfast.manager.frame.store.DeposedException;
import io.holdfast.manager.frame.store.Ledger;
import io.holdfast.manager.frame.store.OperationRecord;
import io.holdfast.manager.frame.store.ReceiverRecord;
import io.holdfast.manager.frame.store.SwitchOverRecord;
import io.holdfast.manager.frame.store.TimelineQuery;
import io.holdfast.manager.frame.store.TimelineRecord;
import io.holdfast.manager.frame.store.Transaction;
import io.holdfast.manager.frame.store.audit.AuditEntry;
import io.holdfast.manager.frame.store.audit.AuditLine;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/**
 * A ledger whose process dies at one commit: before it (nothing of the step is there) or after it (it is there, but no
 * command of it was carried out). From then on the calling thread hangs for ever, as that of a killed process, until
 * the test lets it go.
 */
final class CrashingLedger implements Ledger {
    enum When {
        BEFORE,
        AFTER
    }

    private final Ledger inner;
    private final CountDownLatch crashed = new CountDownLatch(1);
    private final CountDownLatch buried = new CountDownLatch(1);
    private volatile boolean armed;
    private int commitsLeft;
    private When when = When.BEFORE;
    private int commits;

    CrashingLedger(Ledger inner) {
        this.inner = inner;
    }

    /** Dies at the n-th commit from now, 1 being the next. */
    synchronized void arm(int commit, When at) {
        commitsLeft = commit;
        when = at;
        armed = true;
    }

    boolean hasCrashed() {
        return crashed.getCount() == 0;
    }

    /** Lets the dead threads end without anything further being done. */
    void bury() {
        buried.countDown();
    }

    synchronized int commits() {
        return commits;
    }

    @Override
    public List<TimelineRecord> commit(Transaction transaction) throws DeposedException {
        boolean dies;
        synchronized (this) {
            commits++;
            dies = armed && --commitsLeft == 0;
        }
        if (hasCrashed() || (dies && when == When.BEFORE)) {
            die();
        }
        List<TimelineRecord> lines = inner.commit(transaction);
        if (dies) {
            die();
        }
        return lines;
    }

    private void die() {
        crashed.countDown();
        try {
            buried.await();
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
        throw new ThreadDeathStandIn();
    }

    /** Ends a thread of a dead process; nothing catches it. */
    static final class ThreadDeathStandIn extends Error {}

    @Override
    public long takeLeadership(String holder) {
        return inner.takeLeadership(holder);
    }

    @Override
    public void lead(String holder, SwitchOverRecord takeover) throws DeposedException {
        inner.lead(holder, takeover);
    }

    @Override
    public void rehearse() {
        inner.rehearse();
    }

    @Override
    public int schemaVersion() {
        return inner.schemaVersion();
    }

    @Override
    public long journalSequence() {
        return inner.journalSequence();
    }

    @Override
    public List<ClusterId> clusters() {
        return inner.clusters();
    }

    @Override
    public StoredState load(ClusterId cluster) {
        return inner.load(cluster);
    }

    @Override
    public List<TimelineRecord> timeline(TimelineQuery query) {
        return inner.timeline(query);
    }

    @Override
    public List<TimelineRecord> vmNamings(long after) {
        return inner.vmNamings(after);
    }

    @Override
    public List<Failover> failovers(ClusterId cluster, int limit) {
        return inner.failovers(cluster, limit);
    }

    @Override
    public Optional<Failover> failover(ClusterId cluster, String id) {
        return inner.failover(cluster, id);
    }

    @Override
    public Optional<OperationRecord> operation(String key) {
        return inner.operation(key);
    }

    @Override
    public Map<String, String> secrets(List<String> references) {
        return inner.secrets(references);
    }

    @Override
    public List<SwitchOverRecord> switchOvers(int limit) {
        return inner.switchOvers(limit);
    }

    @Override
    public Optional<ArbiterPlacement> arbiter() {
        return inner.arbiter();
    }

    @Override
    public List<ReceiverRecord> receivers() {
        return inner.receivers();
    }

    @Override
    public void store(ReceiverRecord receiver, Map<String, String> secrets) throws DeposedException {
        inner.store(receiver, secrets);
    }

    @Override
    public void removeReceiver(String name, String secret) throws DeposedException {
        inner.removeReceiver(name, secret);
    }

    @Override
    public List<AccessRecord> access() {
        return inner.access();
    }

    @Override
    public List<AccessRecord> access(Collection<String> kinds) {
        return inner.access(kinds);
    }

    @Override
    public void storeAccess(List<AccessRecord> records) throws DeposedException {
        inner.storeAccess(records);
    }

    @Override
    public void audit(AuditLine line) throws DeposedException {
        inner.audit(line);
    }

    @Override
    public List<AuditEntry> audit(AuditQuery query) {
        return inner.audit(query);
    }

    @Override
    public long lastCommitNanos() {
        return inner.lastCommitNanos();
    }

    @Override
    public long refusedMillis() {
        return inner.refusedMillis();
    }

    @Override
    public void close() {
        bury();
        inner.close();
    }
}
