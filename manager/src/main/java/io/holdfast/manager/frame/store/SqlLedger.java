package io.holdfast.manager.frame.store;

import static io.holdfast.manager.schema.Tables.ARBITER;
import static io.holdfast.manager.schema.Tables.AUDIT_ENTRIES;
import static io.holdfast.manager.schema.Tables.JOURNAL;
import static io.holdfast.manager.schema.Tables.LEADERSHIP;
import static io.holdfast.manager.schema.Tables.OPERATIONS;
import static io.holdfast.manager.schema.Tables.PROOFS;
import static io.holdfast.manager.schema.Tables.RECEIVERS;
import static io.holdfast.manager.schema.Tables.SECRETS;
import static io.holdfast.manager.schema.Tables.SERVICES;
import static io.holdfast.manager.schema.Tables.TIMELINE;
import static org.jooq.impl.DSL.coalesce;
import static org.jooq.impl.DSL.max;
import static org.jooq.impl.DSL.val;

import io.holdfast.core.Change;
import io.holdfast.core.StoredState;
import io.holdfast.core.arbiter.ArbiterPlacement;
import io.holdfast.core.guests.Service;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.recovery.Failover;
import io.holdfast.manager.frame.store.audit.AuditEntry;
import io.holdfast.manager.frame.store.audit.AuditLine;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jspecify.annotations.Nullable;

/**
 * The ledger on SQL: one connection that writes, one that reads.
 *
 * <p>Every transaction of the leader touches the leadership row for its epoch; zero rows mean that another manager
 * leads, and everything is rolled back (safety argument, section 2). Identities that only grow (journal, proofs,
 * timeline) are given here, by the one writer.
 *
 * <p>On the replicated database a transaction that lost against another is repeated as a whole. The number of its
 * journal line makes that harmless: where the line is there already, the transaction had been committed after all.
 */
public final class SqlLedger implements Ledger {
    /** The journal keeps this many transactions; older ones have been superseded by the tables long since. */
    static final long JOURNAL_LENGTH = 100_000;

    /** Lines of the timeline that are kept; people look back over weeks, not over years. */
    static final long TIMELINE_LENGTH = 200_000;

    private static final int LEADERSHIP_ROW = 1;
    private static final int ARBITER_ROW = 1;
    private static final int TRIES = 4;
    /**
     * Above the longest write pause of the replicated database (1.3 s), so that a pause alone leaves no outcome in
     * doubt.
     */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);
    /** Answers are kept for a day: no client repeats a request after that. */
    private static final long OPERATION_LIFE_MILLIS = 86_400_000L;

    private final RecordJson json;
    private final SecretBox box;
    private final LongSupplier wallMillis;
    private final LongSupplier earliestWallMillis;
    private final Session writing;
    private final Session reading;
    private final LedgerReads reads;
    private final Object lock = new Object();

    private String holder = "";
    private volatile long epoch;
    private Numbers next = new Numbers(0, 0, 0);
    private volatile long lastCommitNanos;

    /** The identities to be given next. */
    private record Numbers(long journal, long proof, long timeline) {}

    /** What a transaction came to, if the row was still this holder's. */
    private record Written(List<TimelineRecord> lines, Numbers next) {}

    /** @param wallMillis wall clock, for people only */
    public SqlLedger(Database database, RecordJson json, SecretBox box, LongSupplier wallMillis) {
        this(database, json, box, wallMillis, wallMillis);
    }

    /** @param earliestWallMillis the earliest that it may be now; rows are deleted for their age by it */
    public SqlLedger(
            Database database,
            RecordJson json,
            SecretBox box,
            LongSupplier wallMillis,
            LongSupplier earliestWallMillis) {
        this.earliestWallMillis = earliestWallMillis;
        this.json = json;
        this.box = box;
        this.wallMillis = wallMillis;
        this.writing = new Session(database, ANSWER_LIMIT);
        this.reading = new Session(database, ANSWER_LIMIT);
        this.reads = new LedgerReads(reading, json, box);
    }

    @Override
    public long takeLeadership(String newHolder) {
        synchronized (lock) {
            writing.transaction(write -> {
                int changed = write.update(LEADERSHIP)
                        .set(LEADERSHIP.HOLDER, newHolder)
                        .set(LEADERSHIP.EPOCH, LEADERSHIP.EPOCH.plus(1L))
                        .set(LEADERSHIP.BEAT, LEADERSHIP.BEAT.plus(1L))
                        .where(LEADERSHIP.ID.eq(LEADERSHIP_ROW))
                        .execute();
                if (changed != 1) {
                    throw new IllegalStateException("The leadership row is missing: the schema is not complete");
                }
                begin(write, newHolder, epochOf(write));
                return changed;
            });
            return epoch;
        }
    }

    private static long epochOf(DSLContext write) {
        return write.select(LEADERSHIP.EPOCH)
                .from(LEADERSHIP)
                .where(LEADERSHIP.ID.eq(LEADERSHIP_ROW))
                .fetchSingle(LEADERSHIP.EPOCH);
    }

    private void begin(DSLContext write, String newHolder, long newEpoch) {
        holder = newHolder;
        epoch = newEpoch;
        sealProbes(write);
        next = new Numbers(
                nextOf(write, JOURNAL, JOURNAL.SEQUENCE),
                nextOf(write, PROOFS, PROOFS.ID),
                nextOf(write, TIMELINE, TIMELINE.ID));
    }

    private static long nextOf(DSLContext write, Table<?> table, Field<Long> identity) {
        return write.select(coalesce(max(identity), val(0L)))
                        .from(table)
                        .fetchSingle()
                        .value1()
                + 1;
    }

    @Override
    public void lead(String newHolder, SwitchOverRecord takeover) throws DeposedException {
        synchronized (lock) {
            Boolean begun = writing.transaction(write -> {
                if (!touchLeadership(write, newHolder, takeover.epoch())) {
                    return null;
                }
                begin(write, newHolder, takeover.epoch());
                LedgerRows.storeSwitchOver(write, takeover);
                return true;
            });
            if (begun == null) {
                throw new DeposedException(newHolder, takeover.epoch());
            }
        }
    }

    @Override
    public void rehearse() {
        synchronized (lock) {
            String heldBy = holder;
            long heldEpoch = epoch;
            Numbers numbers = next;
            try {
                writing.transaction(write -> {
                    begin(write, "rehearsal", 0);
                    // Far from the numbers that the leader gives just now.
                    next = new Numbers(Long.MAX_VALUE / 2, Long.MAX_VALUE / 2, Long.MAX_VALUE / 2);
                    LedgerRows.storeSwitchOver(
                            write, new SwitchOverRecord(0, 0, SwitchOverRecord.Cause.STALL, "", "", 0));
                    writeAll(write, Rehearsal.transaction(), false);
                    return null; // Rolled back.
                });
            } finally {
                holder = heldBy;
                epoch = heldEpoch;
                next = numbers;
            }
        }
    }

    @Override
    public List<TimelineRecord> commit(Transaction transaction) throws DeposedException {
        synchronized (lock) {
            if (transaction.epoch() != Transaction.LATEST_EPOCH && transaction.epoch() != epoch) {
                throw new DeposedException(holder, transaction.epoch());
            }
            long start = System.nanoTime();
            Written written = repeated(transaction);
            if (written == null) {
                throw new DeposedException(holder, epoch);
            }
            next = written.next();
            stored(audit(transaction));
            lastCommitNanos = System.nanoTime() - start;
            return written.lines();
        }
    }

    /** What a request's own thread commits beside the loops is not the end of it. */
    private static @Nullable PendingEntry audit(Transaction transaction) {
        AuditedRequest request = AuditedRequest.present();
        return transaction.audit() != null || request == null ? transaction.audit() : request.begun();
    }

    private @Nullable Written repeated(Transaction transaction) {
        for (int tries = 1; ; tries++) {
            boolean again = tries > 1;
            try {
                return writing.transaction(write -> write(write, transaction, again));
            } catch (Session.RolledBackException lost) {
                if (tries == TRIES) {
                    throw lost;
                }
            }
        }
    }

    private @Nullable Written write(DSLContext write, Transaction transaction, boolean again) {
        if (!touchLeadership(write, holder, epoch)) {
            return null;
        }
        return writeAll(write, transaction, again);
    }

    private Written writeAll(DSLContext write, Transaction transaction, boolean again) {
        boolean stored = again && isWritten(write);
        Written own = writeChanges(write, transaction, new Written(List.of(), next), stored);
        if (!stored) {
            transaction.secrets().forEach((reference, secret) -> storeSecret(write, reference, secret));
            if (transaction.operation() != null) {
                storeOperation(write, transaction.operation());
            }
            if (transaction.arbiter() != null) {
                storeArbiter(write, transaction.arbiter());
            }
            transaction.records().forEach(record -> LedgerRows.storeAccess(write, record));
            appendAudit(write, audit(transaction));
        }
        return transaction.ofShare() instanceof Transaction other ? writeChanges(write, other, own, stored) : own;
    }

    /** Writes the changes of one cluster, with their line in the journal. */
    private Written writeChanges(DSLContext write, Transaction transaction, Written before, boolean stored) {
        Numbers from = before.next();
        ChangeWriter writer =
                new ChangeWriter(write, json, transaction.cluster(), epoch, from.proof(), from.timeline());
        if (stored) {
            writer.number(transaction.changes());
        } else {
            List<Change> changes = sealed(transaction.changes());
            writer.apply(changes);
            appendJournal(write, transaction, changes, from);
        }
        return new Written(
                Stream.concat(before.lines().stream(), writer.lines().stream()).toList(),
                new Numbers(from.journal() + 1, writer.nextProof(), writer.nextTimeline()));
    }

    private List<Change> sealed(List<Change> changes) {
        return changes.stream()
                .map(change -> change instanceof Change.PutService(Service service)
                        ? new Change.PutService(json.sealed(service, box))
                        : change)
                .toList();
    }

    /** Seals the probes that an older version has stored. */
    private void sealProbes(DSLContext write) {
        for (var row : write.selectFrom(SERVICES).fetch()) {
            Service stored = json.read(row.getContent(), Service.class);
            Service sealed = json.sealed(stored, box);
            if (!sealed.equals(stored)) {
                write.update(SERVICES)
                        .set(SERVICES.CONTENT, json.write(sealed))
                        .where(SERVICES.CLUSTER_ID.eq(row.getClusterId()), SERVICES.ID.eq(row.getId()))
                        .execute();
            }
        }
    }

    private boolean isWritten(DSLContext write) {
        return write.fetchExists(
                write.selectOne().from(JOURNAL).where(JOURNAL.SEQUENCE.eq(next.journal()), JOURNAL.EPOCH.eq(epoch)));
    }

    private static boolean touchLeadership(DSLContext write, String holder, long epoch) {
        return write.update(LEADERSHIP)
                        .set(LEADERSHIP.BEAT, LEADERSHIP.BEAT.plus(1L))
                        .where(LEADERSHIP.ID.eq(LEADERSHIP_ROW))
                        .and(LEADERSHIP.HOLDER.eq(holder))
                        .and(LEADERSHIP.EPOCH.eq(epoch))
                        .execute()
                == 1;
    }

    private void appendJournal(DSLContext write, Transaction transaction, List<Change> changes, Numbers at) {
        write.insertInto(JOURNAL)
                .set(JOURNAL.SEQUENCE, at.journal())
                .set(JOURNAL.EPOCH, epoch)
                .set(JOURNAL.CLUSTER_ID, transaction.cluster().value())
                .set(JOURNAL.COMMITTED_AT, wallMillis.getAsLong())
                .set(JOURNAL.CAUSE, transaction.cause())
                .set(JOURNAL.CHANGES, json.writeChanges(changes))
                .execute();
        if (at.journal() % 1000 == 0) {
            write.deleteFrom(JOURNAL)
                    .where(JOURNAL.SEQUENCE.lt(at.journal() - JOURNAL_LENGTH))
                    .execute();
            write.deleteFrom(TIMELINE)
                    .where(TIMELINE.ID.lt(at.timeline() - TIMELINE_LENGTH))
                    .execute();
            write.deleteFrom(OPERATIONS)
                    .where(OPERATIONS.CREATED_AT.lt(earliestWallMillis.getAsLong() - OPERATION_LIFE_MILLIS))
                    .execute();
        }
    }

    private void storeSecret(DSLContext write, String reference, String secret) {
        String sealed = box.seal(secret);
        write.insertInto(SECRETS)
                .set(SECRETS.REFERENCE, reference)
                .set(SECRETS.SEALED, sealed)
                .onDuplicateKeyUpdate()
                .set(SECRETS.SEALED, sealed)
                .execute();
    }

    private void storeArbiter(DSLContext write, ArbiterPlacement placement) {
        String content = json.write(placement);
        write.insertInto(ARBITER)
                .set(ARBITER.ID, ARBITER_ROW)
                .set(ARBITER.GENERATION, placement.generation())
                .set(ARBITER.CONTENT, content)
                .onDuplicateKeyUpdate()
                .set(ARBITER.GENERATION, placement.generation())
                .set(ARBITER.CONTENT, content)
                .execute();
    }

    private void storeOperation(DSLContext write, OperationRecord operation) {
        write.insertInto(OPERATIONS)
                .set(OPERATIONS.IDEMPOTENCY_KEY, operation.key())
                .set(OPERATIONS.FINGERPRINT, operation.fingerprint())
                .set(OPERATIONS.STATUS, operation.status())
                // An answer may hold what only its caller may read.
                .set(OPERATIONS.BODY, box.marked(operation.body()))
                .set(OPERATIONS.CREATED_AT, wallMillis.getAsLong())
                .execute();
    }

    @Override
    public void store(ReceiverRecord receiver, Map<String, String> secrets) throws DeposedException {
        led(write -> {
            write.insertInto(RECEIVERS)
                    .set(RECEIVERS.NAME, receiver.name())
                    .set(RECEIVERS.SETTINGS, receiver.settings())
                    .set(RECEIVERS.DELIVERY, receiver.delivery())
                    .onDuplicateKeyUpdate()
                    .set(RECEIVERS.SETTINGS, receiver.settings())
                    .set(RECEIVERS.DELIVERY, receiver.delivery())
                    .execute();
            secrets.forEach((reference, secret) -> storeSecret(write, reference, secret));
        });
    }

    @Override
    public void removeReceiver(String name, String secret) throws DeposedException {
        led(write -> {
            write.deleteFrom(RECEIVERS).where(RECEIVERS.NAME.eq(name)).execute();
            write.deleteFrom(SECRETS)
                    .where(SECRETS.REFERENCE.in(secret, ReceiverRecord.addressSecret(name)))
                    .execute();
        });
    }

    @Override
    public List<ReceiverRecord> receivers() {
        return reads.receivers();
    }

    @Override
    public List<ClusterId> clusters() {
        return reads.clusters();
    }

    @Override
    public StoredState load(ClusterId cluster) {
        return reads.load(cluster, epoch);
    }

    @Override
    public List<TimelineRecord> timeline(TimelineQuery query) {
        return reads.timeline(query);
    }

    @Override
    public List<TimelineRecord> vmNamings(long after) {
        return reads.vmNamings(after);
    }

    @Override
    public List<Failover> failovers(ClusterId cluster, int limit) {
        return reads.failovers(cluster, limit);
    }

    @Override
    public Optional<Failover> failover(ClusterId cluster, String id) {
        return reads.failover(cluster, id);
    }

    @Override
    public Optional<OperationRecord> operation(String key) {
        return reads.operation(key);
    }

    @Override
    public Map<String, String> secrets(List<String> references) {
        return reads.secrets(references);
    }

    @Override
    public List<SwitchOverRecord> switchOvers(int limit) {
        return reads.switchOvers(limit);
    }

    @Override
    public Optional<ArbiterPlacement> arbiter() {
        return reads.arbiter();
    }

    @Override
    public List<AccessRecord> access() {
        return reads.access();
    }

    @Override
    public List<AccessRecord> access(Collection<String> kinds) {
        return reads.access(kinds);
    }

    @Override
    public void storeAccess(List<AccessRecord> records) throws DeposedException {
        led(write -> records.forEach(record -> LedgerRows.storeAccess(write, record)));
    }

    @Override
    public void audit(AuditLine line) throws DeposedException {
        led(write -> appendAudit(write, line), null);
    }

    @Override
    public List<AuditEntry> audit(AuditQuery query) {
        return reads.audit(query);
    }

    /** The same for what the request of this thread asks for. */
    private void led(Consumer<DSLContext> work) throws DeposedException {
        AuditedRequest request = AuditedRequest.present();
        led(work, request == null ? null : request.done());
    }

    /** Writes under the present leadership. To do it twice must do no harm but where it was rolled back for certain. */
    private void led(Consumer<DSLContext> work, @Nullable PendingEntry audit) throws DeposedException {
        synchronized (lock) {
            for (int tries = 1; ; tries++) {
                try {
                    Boolean stored = writing.transaction(write -> {
                        if (!touchLeadership(write, holder, epoch)) {
                            return null;
                        }
                        work.accept(write);
                        appendAudit(write, audit);
                        return true;
                    });
                    if (stored == null) {
                        throw new DeposedException(holder, epoch);
                    }
                    stored(audit);
                    return;
                } catch (Session.RolledBackException lost) {
                    if (tries == TRIES) {
                        throw lost;
                    }
                }
            }
        }
    }

    private void appendAudit(DSLContext write, @Nullable PendingEntry entry) {
        if (entry != null && !entry.stored()) {
            appendAudit(write, entry.line());
        }
    }

    private static void stored(@Nullable PendingEntry entry) {
        if (entry != null) {
            entry.storedNow();
        }
    }

    private void appendAudit(DSLContext write, AuditLine line) {
        AuditEntry last = LedgerReads.newestAudit(write);
        AuditEntry entry = AuditEntry.after(last, line);
        write.insertInto(AUDIT_ENTRIES)
                .set(AUDIT_ENTRIES.ID, entry.id())
                .set(AUDIT_ENTRIES.RECORDED_AT, entry.atWallMillis())
                .set(AUDIT_ENTRIES.ACTOR, entry.actor())
                .set(AUDIT_ENTRIES.OUTCOME, entry.outcome())
                .set(AUDIT_ENTRIES.CONTENT, entry.content())
                .set(AUDIT_ENTRIES.PREVIOUS, entry.previous())
                .set(AUDIT_ENTRIES.HASH, entry.hash())
                .execute();
        if (entry.id() % 100 == 0) {
            // Only from the oldest end: an entry that a wrong clock has dated back must not tear the chain.
            long keptSince =
                    earliestWallMillis.getAsLong() - reads.auditRetention(write).toMillis();
            write.select(AUDIT_ENTRIES.ID)
                    .from(AUDIT_ENTRIES)
                    .where(AUDIT_ENTRIES.RECORDED_AT.ge(keptSince))
                    .orderBy(AUDIT_ENTRIES.ID)
                    .limit(1)
                    .fetchOptional(AUDIT_ENTRIES.ID)
                    .ifPresent(first -> write.deleteFrom(AUDIT_ENTRIES)
                            .where(AUDIT_ENTRIES.ID.lt(first))
                            .execute());
        }
    }

    @Override
    public int schemaVersion() {
        return reads.schemaVersion();
    }

    @Override
    public long journalSequence() {
        return reads.journalSequence();
    }

    @Override
    public long lastCommitNanos() {
        return lastCommitNanos;
    }

    @Override
    public long refusedMillis() {
        return writing.refusedMillis();
    }

    @Override
    public void close() {
        // With its lock, nothing is under way.
        synchronized (lock) {
            writing.close();
            reading.close();
        }
    }
}
