package io.holdfast.core;

import io.holdfast.core.guests.Service;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.movement.HostWork;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Failover;
import io.holdfast.core.recovery.FailoverId;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.core.volumes.SnapshotPlan;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * All that is known of one cluster: an immutable value. {@code Core.step} makes the next one.
 *
 * <p><b>Durable</b> ({@link #stored}, changed only by a {@link Change} of a step): the highest epoch, inventory
 * (cluster, hosts, datastores, VMs, rules), host facts, placements, open failovers, recoveries, moves, work on hosts,
 * alarms. Besides, only written: timeline, proof ledger, closed failovers.
 *
 * <p><b>Volatile</b> (rebuilt from reports after a restart): {@link #health}, questions under way, operations counter,
 * whether this manager leads. A recovery in stage STARTING keeps its operation, so a new leader sends it again under
 * the same id.
 *
 * <p>After a commit failed, nothing may be carried out: {@link #reload} from the database, and become leader again with
 * a new epoch.
 */
public final class State {
    final StoredState stored;
    final boolean leading;
    final long counter;
    final PSortedMap<HostId, HostHealth> health;
    final PSortedMap<HostId, PSortedSet<VmId>> liveOn;
    public final LeaderMemory working;

    /** After a step. */
    State(
            StoredState stored,
            boolean leading,
            long counter,
            PSortedMap<HostId, HostHealth> health,
            PSortedMap<HostId, PSortedSet<VmId>> liveOn,
            LeaderMemory working) {
        this.stored = stored;
        this.leading = leading;
        this.counter = counter;
        this.health = health;
        this.liveOn = liveOn;
        this.working = working;
    }

    private static State restore(
            StoredState stored, PSortedMap<HostId, HostHealth> known, PSortedSet<String> lockedKeys) {
        PSortedMap<HostId, HostHealth> health = TreePMap.empty();
        for (HostId host : stored.hosts().keySet()) {
            health = health.plus(host, known.getOrDefault(host, HostHealth.unknown(host, 0)));
        }
        PSortedMap<HostId, PSortedSet<VmId>> live = TreePMap.empty();
        for (Placement placement : stored.placements().values()) {
            if (placement.live()) {
                for (HostId host : List.of(placement.host(), placement.servingHost())) {
                    PSortedSet<VmId> there = live.getOrDefault(host, TreePSet.empty());
                    live = live.plus(host, there.plus(placement.vm()));
                }
            }
        }
        List<HostId> suspects = health.values().stream()
                .filter(host -> host.suspicion() != null)
                .map(HostHealth::host)
                .toList();
        return new State(stored, false, 0, health, live, LeaderMemory.suspecting(suspects, lockedKeys));
    }

    /** What a manager starts with: the database's content, nothing known of health, not leading. */
    public static State restore(StoredState stored) {
        return restore(stored, TreePMap.empty(), TreePSet.empty());
    }

    /**
     * The database's content with the health known to this process; for a standby that takes over, or after a failed
     * commit. Not leading.
     */
    public State reload(StoredState fromDatabase) {
        return restore(fromDatabase, health, working.lockedKeys());
    }

    /** All that a step reads besides the stored state. */
    public record Memory(boolean leading, long counter, List<HostHealth> health, LeaderMemory working) {}

    public Memory memory() {
        return new Memory(leading, counter, List.copyOf(health.values()), working);
    }

    /** The very state that had this memory, for a replay. */
    public static State recall(StoredState stored, Memory memory) {
        PSortedMap<HostId, HostHealth> health = TreePMap.empty();
        for (HostHealth host : memory.health()) {
            health = health.plus(host.host(), host);
        }
        return new State(stored, memory.leading(), memory.counter(), health, restore(stored).liveOn, memory.working());
    }

    /** What the database must hold. */
    public StoredState stored() {
        return stored;
    }

    /** The highest leadership epoch ever begun; this manager's if it leads. */
    public long epoch() {
        return stored.epoch();
    }

    /** This manager leads. */
    public boolean leading() {
        return leading;
    }

    /** The cluster. */
    public Cluster cluster() {
        return stored.cluster();
    }

    /** Hosts by id. */
    public PSortedMap<HostId, Host> hosts() {
        return stored.hosts();
    }

    /** What hosts last said of themselves. */
    public PSortedMap<HostId, HostFacts> facts() {
        return stored.facts();
    }

    /** Datastores by id. */
    public PSortedMap<DatastoreId, Datastore> datastores() {
        return stored.datastores();
    }

    /** Volumes that the platform made, by id. */
    public PSortedMap<VolumeId, Volume> volumes() {
        return stored.volumes();
    }

    /** Snapshots that are taken by themselves, by virtual machine. */
    public PSortedMap<VmId, SnapshotPlan> snapshotPlans() {
        return stored.snapshotPlans();
    }

    /** Snapshots of virtual machines, by id. */
    public PSortedMap<SnapshotId, Snapshot> snapshots() {
        return stored.snapshots();
    }

    /** Virtual machines by id. */
    public PSortedMap<VmId, Vm> vms() {
        return stored.vms();
    }

    /** Rules by id. */
    public PSortedMap<RuleId, Rule> rules() {
        return stored.rules();
    }

    /** Services by name. */
    public PSortedMap<String, Service> services() {
        return stored.services();
    }

    /** The latest placement of each VM that ever had one. */
    public PSortedMap<VmId, Placement> placements() {
        return stored.placements();
    }

    /** The latest placement of a VM; null: it has none, or that of a replica's run without a guest. */
    public @Nullable Placement guestPlacement(VmId id) {
        Placement last = placements().get(id);
        return last != null
                        && stored.replicated().get(id) instanceof Vm vm
                        && vm.onStandby()
                        && vm.part().workOf(last.run()) != null
                ? null
                : last;
    }

    /** Open failovers. */
    public PSortedMap<FailoverId, Failover> failovers() {
        return stored.failovers();
    }

    /** Recoveries under way. */
    public PSortedMap<VmId, Recovery> recoveries() {
        return stored.recoveries();
    }

    /** Live moves wanted or under way. */
    public PSortedMap<VmId, Move> moves() {
        return stored.moves();
    }

    /** Orderly work on hosts under way. */
    public PSortedMap<HostId, HostWork> hostWork() {
        return stored.hostWork();
    }

    /** Alarms that stand. */
    public PSortedMap<String, Alarm> alarms() {
        return stored.alarms();
    }

    /** What is known of each host right now; an entry for each host. */
    public PSortedMap<HostId, HostHealth> health() {
        return health;
    }

    /** {@link #liveOn} without the replicas. */
    public PSortedSet<VmId> guestsOn(HostId host) {
        return stored.withoutReplicas(liveOn(host));
    }

    /** VMs of which a process may be alive on this host. */
    public PSortedSet<VmId> liveOn(HostId host) {
        return liveOn.getOrDefault(host, TreePSet.empty());
    }
}
