package io.holdfast.manager.frame.store;

import io.holdfast.core.StoredState;
import io.holdfast.core.arbiter.ArbiterPlacement;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.recovery.Failover;
import io.holdfast.manager.frame.store.audit.AuditEntry;
import io.holdfast.manager.frame.store.audit.AuditLine;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the manager stores. What {@link #commit} has returned from survives a power cut; what it has thrown on may or
 * may not be there.
 *
 * <p>Every method throws {@link StorageException} when the database fails.
 */
public interface Ledger extends AutoCloseable {
    /**
     * Takes the leadership for this holder and gives the new epoch, one above every epoch before (safety argument,
     * section 2).
     */
    long takeLeadership(String holder);

    /**
     * Begins to write under the epoch that this holder has taken through {@link LeadershipStore}, and keeps the record
     * of the taking. What is loaded afterwards is what the former leader has left.
     *
     * @throws DeposedException the row is not this holder's any more
     */
    void lead(String holder, SwitchOverRecord takeover) throws DeposedException;

    /**
     * Does once what a new leader does first, and takes it all back: a standby whose code has never run needs a second
     * for its first transaction, and the leadership row is locked meanwhile.
     */
    void rehearse();

    /** Version of the schema that the database holds. */
    int schemaVersion();

    /** Number of the latest transaction; while it stands still, so does everything that {@link #load} gives. */
    long journalSequence();

    /**
     * Stores a transaction, provided that the leadership taken last is still held.
     *
     * @return the timeline lines among its changes, with their ids
     * @throws DeposedException another manager leads; nothing was stored
     */
    List<TimelineRecord> commit(Transaction transaction) throws DeposedException;

    /** Ids of all clusters. */
    List<ClusterId> clusters();

    /** Everything durable of a cluster, to restore its state from. */
    StoredState load(ClusterId cluster);

    /** Lines of the timeline. */
    List<TimelineRecord> timeline(TimelineQuery query);

    /** The lines behind this id that tell of a VM's creation, change, new name or removal, the oldest first. */
    List<TimelineRecord> vmNamings(long after);

    /** Failovers of a cluster, open and closed, newest first. */
    List<Failover> failovers(ClusterId cluster, int limit);

    /** One failover. */
    Optional<Failover> failover(ClusterId cluster, String id);

    /** The answer that was given under this idempotency key. */
    Optional<OperationRecord> operation(String key);

    /** A BMC password by its reference. */
    default Optional<String> secret(String reference) {
        return Optional.ofNullable(secrets(List.of(reference)).get(reference));
    }

    /** Those of these secrets that are stored, by reference. */
    Map<String, String> secrets(List<String> references);

    /** Takings of the leadership, newest first. */
    List<SwitchOverRecord> switchOvers(int limit);

    /** Where the arbiter was placed last; empty: never by an agent. */
    Optional<ArbiterPlacement> arbiter();

    /** Who gets alarms, with what each has been told. */
    List<ReceiverRecord> receivers();

    /**
     * Stores a receiver in the place of the one of its name.
     *
     * @param secrets its password by reference, if that changes; stored sealed
     * @throws DeposedException another manager leads; nothing was stored
     */
    void store(ReceiverRecord receiver, Map<String, String> secrets) throws DeposedException;

    /**
     * Forgets a receiver and its password.
     *
     * @throws DeposedException another manager leads; nothing was changed
     */
    void removeReceiver(String name, String secret) throws DeposedException;

    /** Accounts, tokens, and all other records that belong to no cluster. */
    List<AccessRecord> access();

    /** The rows of these kinds. */
    List<AccessRecord> access(Collection<String> kinds);

    /**
     * Stores and removes such records, all or none, provided that the leadership taken last is still held.
     *
     * @throws DeposedException another manager leads; nothing was stored
     */
    void storeAccess(List<AccessRecord> records) throws DeposedException;

    /**
     * Appends to the audit, provided that the leadership taken last is still held.
     *
     * @throws DeposedException another manager leads; nothing was stored
     */
    void audit(AuditLine line) throws DeposedException;

    /** Entries of the audit, newest first. */
    List<AuditEntry> audit(AuditQuery query);

    /** How long the last commit took, in nanoseconds; 0 before the first. */
    long lastCommitNanos();

    /**
     * For how long the database has refused everything that was to be stored, in ms; 0 when it took the last, or
     * nothing is tried any more.
     */
    long refusedMillis();

    @Override
    void close();
}
