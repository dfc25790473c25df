package io.holdfast.core;

import io.holdfast.core.crosscluster.Departure;
import io.holdfast.core.guests.GuestFence;
import io.holdfast.core.guests.Service;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.movement.HostWork;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Failover;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.core.volumes.SnapshotPlan;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;

/**
 * A change of durable data. A put inserts or replaces the record of that key; the lists of one step are applied in
 * order, in one transaction.
 */
public sealed interface Change {
    /** This manager leads with this epoch, which no manager has used before. */
    record BeginEpoch(long epoch) implements Change {}

    /**
     * Agents have seen epochs up to this one, which no manager of this database has begun: the leadership ends with
     * this transaction, and the next one is above it.
     */
    record RaiseEpoch(long epoch) implements Change {}

    /**
     * The last change of every transaction: its number, which grows from one to the next. It is the wall clock's
     * milliseconds where those are higher than the last number. So two histories of one database, before and after a
     * backup was put back, do not share their numbers. Agents remember the latest of which they have heard.
     *
     * @param first of this leader: no commit has a number between this one and the last one that the leader found
     */
    record NumberCommit(long number, boolean first) implements Change {}

    /**
     * A person has had what runs adopted: what agents have heard of until now no longer speaks against this database.
     */
    record ForgetCommitGaps() implements Change {}

    record PutCluster(Cluster cluster) implements Change {}

    /** The last change of a cluster. Its timeline, its proofs and its failovers stay. */
    record RemoveCluster() implements Change {}

    record PutHost(Host host) implements Change {}

    record RemoveHost(HostId host) implements Change {}

    record PutHostFacts(HostFacts facts) implements Change {}

    record PutDatastore(Datastore datastore) implements Change {}

    record RemoveDatastore(DatastoreId datastore) implements Change {}

    record PutVolume(Volume volume) implements Change {}

    record RemoveVolume(VolumeId volume) implements Change {}

    record PutSnapshot(Snapshot snapshot) implements Change {}

    record RemoveSnapshot(SnapshotId snapshot) implements Change {}

    /** Key: the VM. */
    record PutSnapshotPlan(SnapshotPlan plan) implements Change {}

    record RemoveSnapshotPlan(VmId vm) implements Change {}

    record PutVm(Vm vm) implements Change {}

    record RemoveVm(VmId vm) implements Change {}

    /** Key: the VM. */
    record PutGuestFence(GuestFence fence) implements Change {}

    record RemoveGuestFence(VmId vm) implements Change {}

    /** Key: its name. */
    record PutService(Service service) implements Change {}

    record RemoveService(String name) implements Change {}

    record PutRule(Rule rule) implements Change {}

    record RemoveRule(RuleId rule) implements Change {}

    /** Key: the VM. */
    record PutPlacement(Placement placement) implements Change {}

    record RemovePlacement(VmId vm) implements Change {}

    /** Appended to the ledger of proofs, which is never changed: why this run of this VM was replaced or ended. */
    record RecordProof(VmId vm, long run, Proof proof) implements Change {}

    /** Key: the failover. Closed ones stay in the database and are no longer part of the state. */
    record PutFailover(Failover failover) implements Change {}

    /** Key: the VM. */
    record PutRecovery(Recovery recovery) implements Change {}

    record RemoveRecovery(VmId vm) implements Change {}

    /** Key: the VM. */
    record PutMove(Move move) implements Change {}

    record RemoveMove(VmId vm) implements Change {}

    /** Key: the VM. */
    record PutDeparture(Departure departure) implements Change {}

    record RemoveDeparture(VmId vm) implements Change {}

    /** Key: the host. */
    record PutHostWork(HostWork work) implements Change {}

    record RemoveHostWork(HostId host) implements Change {}

    /** Key: {@link Alarm#key}. */
    record RaiseAlarm(Alarm alarm) implements Change {}

    record ClearAlarm(String key) implements Change {}

    /** Appended. */
    record AppendTimeline(TimelineEntry entry) implements Change {}
}
