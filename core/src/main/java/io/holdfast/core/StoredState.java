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
import io.holdfast.core.inventory.Shutdown;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.movement.HostWork;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Failover;
import io.holdfast.core.recovery.FailoverId;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.text.Message;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.core.volumes.SnapshotPlan;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/**
 * Everything durable that decisions need, as the database holds it: an immutable value. {@link #apply} is the only
 * place that says what a {@link Change} does to it; the core, the database of the tests and that of the simulator all
 * use it.
 *
 * <p>Timeline, proof ledger and closed failovers are durable too, but no decision needs them.
 */
public final class StoredState {
    // Written only while the next value is made, in apply.
    private long epoch;
    private long commit;
    private PVector<CommitGap> gaps = TreePVector.empty();
    private Cluster cluster;
    private PSortedMap<HostId, Host> hosts = TreePMap.empty();
    private PSortedMap<HostId, HostFacts> facts = TreePMap.empty();
    private PSortedMap<DatastoreId, Datastore> datastores = TreePMap.empty();
    private PSortedMap<VolumeId, Volume> volumes = TreePMap.empty();
    private PSortedMap<VolumeId, Volume> mirrors = TreePMap.empty();
    private PSortedMap<VolumeId, Volume> replacements = TreePMap.empty();
    private PSortedMap<SnapshotId, Snapshot> snapshots = TreePMap.empty();
    private PSortedMap<VmId, Snapshot> suspended = TreePMap.empty();
    private PSortedMap<SnapshotId, Snapshot> inRuns = TreePMap.empty();
    private PSortedMap<VmId, SnapshotPlan> snapshotPlans = TreePMap.empty();
    private PSortedMap<VmId, Vm> vms = TreePMap.empty();
    private PSortedMap<VmId, Vm> replicated = TreePMap.empty();
    private PSortedMap<VmId, Vm> sharing = TreePMap.empty();
    private PSortedMap<VmId, Shutdown> sequenced = TreePMap.empty();
    private PSortedMap<RuleId, Rule> rules = TreePMap.empty();
    private PSortedMap<String, Service> services = TreePMap.empty();
    private PSortedMap<VmId, GuestFence> fences = TreePMap.empty();
    private PSortedMap<VmId, GuestFence> straying = TreePMap.empty();
    private PSortedMap<VmId, Placement> placements = TreePMap.empty();
    private PSortedMap<FailoverId, Failover> failovers = TreePMap.empty();
    private PSortedMap<VmId, Recovery> recoveries = TreePMap.empty();
    private PSortedMap<VmId, Move> moves = TreePMap.empty();
    private PSortedMap<VmId, Departure> departures = TreePMap.empty();
    private PSortedMap<HostId, HostWork> hostWork = TreePMap.empty();
    private PSortedMap<String, Alarm> alarms = TreePMap.empty();

    private StoredState(Cluster cluster) {
        this.cluster = cluster;
    }

    private StoredState(StoredState other) {
        epoch = other.epoch;
        commit = other.commit;
        gaps = other.gaps;
        cluster = other.cluster;
        hosts = other.hosts;
        facts = other.facts;
        datastores = other.datastores;
        volumes = other.volumes;
        mirrors = other.mirrors;
        replacements = other.replacements;
        snapshots = other.snapshots;
        suspended = other.suspended;
        inRuns = other.inRuns;
        snapshotPlans = other.snapshotPlans;
        vms = other.vms;
        replicated = other.replicated;
        sharing = other.sharing;
        sequenced = other.sequenced;
        rules = other.rules;
        services = other.services;
        fences = other.fences;
        straying = other.straying;
        placements = other.placements;
        failovers = other.failovers;
        recoveries = other.recoveries;
        moves = other.moves;
        departures = other.departures;
        hostWork = other.hostWork;
        alarms = other.alarms;
    }

    /** A cluster with nothing in it. */
    public static StoredState empty(Cluster cluster) {
        return new StoredState(cluster);
    }

    /** The same after one change. */
    public StoredState apply(Change change) {
        StoredState next = new StoredState(this);
        next.take(change);
        return next;
    }

    /** The same after these changes, in order. */
    public StoredState apply(Iterable<? extends Change> changes) {
        StoredState next = new StoredState(this);
        changes.forEach(next::take);
        return next;
    }

    private void take(Change change) {
        switch (change) {
            case Change.BeginEpoch begin -> epoch = begin.epoch();
            case Change.RaiseEpoch ignored -> {} // Kept in the leadership row.
            case Change.NumberCommit count -> {
                if (count.first()) {
                    gaps = gaps.plus(new CommitGap(commit, count.number()));
                    gaps = gaps.size() > CommitGap.MOST ? gaps.minus(0) : gaps;
                }
                commit = count.number();
            }
            case Change.ForgetCommitGaps ignored -> gaps = TreePVector.empty();
            case Change.PutCluster put -> cluster = put.cluster();
            case Change.RemoveCluster ignored -> {} // No state follows.
            case Change.PutHost put -> hosts = hosts.plus(put.host().id(), put.host());
            case Change.RemoveHost remove -> {
                hosts = hosts.minus(remove.host());
                facts = facts.minus(remove.host());
            }
            case Change.PutHostFacts put -> facts = facts.plus(put.facts().host(), put.facts());
            case Change.PutDatastore put ->
                datastores = datastores.plus(put.datastore().id(), put.datastore());
            case Change.RemoveDatastore remove -> datastores = datastores.minus(remove.datastore());
            case Change.PutVolume put -> {
                Volume volume = put.volume();
                volumes = volumes.plus(volume.id(), volume);
                mirrors = volume.source() instanceof Volume.Source.Mirror
                        ? mirrors.plus(volume.id(), volume)
                        : mirrors.minus(volume.id());
                replacements = volume.source() instanceof Volume.Source.Replacement
                        ? replacements.plus(volume.id(), volume)
                        : replacements.minus(volume.id());
            }
            case Change.RemoveVolume remove -> {
                volumes = volumes.minus(remove.volume());
                mirrors = mirrors.minus(remove.volume());
                replacements = replacements.minus(remove.volume());
            }
            case Change.PutSnapshot put -> putSnapshot(put.snapshot());
            case Change.RemoveSnapshot remove -> removeSnapshot(remove.snapshot());
            case Change.PutSnapshotPlan put ->
                snapshotPlans = snapshotPlans.plus(put.plan().vm(), put.plan());
            case Change.RemoveSnapshotPlan remove -> snapshotPlans = snapshotPlans.minus(remove.vm());
            case Change.PutVm put -> {
                Vm vm = put.vm();
                vms = vms.plus(vm.id(), vm);
                replicated = vm.replica() == null ? replicated.minus(vm.id()) : replicated.plus(vm.id(), vm);
                sharing = vm.sharesDisks() ? sharing.plus(vm.id(), vm) : sharing.minus(vm.id());
                sequenced = vm.shutdown() instanceof Shutdown order && order.sequence() != null
                        ? sequenced.plus(vm.id(), order)
                        : sequenced.minus(vm.id());
            }
            case Change.RemoveVm remove -> {
                vms = vms.minus(remove.vm());
                replicated = replicated.minus(remove.vm());
                sharing = sharing.minus(remove.vm());
                sequenced = sequenced.minus(remove.vm());
            }
            case Change.PutRule put -> rules = rules.plus(put.rule().id(), put.rule());
            case Change.RemoveRule remove -> rules = rules.minus(remove.rule());
            case Change.PutService put -> services = services.plus(put.service().name(), put.service());
            case Change.RemoveService remove -> services = services.minus(remove.name());
            case Change.PutGuestFence put -> {
                GuestFence fence = put.fence();
                fences = fences.plus(fence.vm(), fence);
                straying = fence.strays().isEmpty() ? straying.minus(fence.vm()) : straying.plus(fence.vm(), fence);
            }
            case Change.RemoveGuestFence remove -> {
                fences = fences.minus(remove.vm());
                straying = straying.minus(remove.vm());
            }
            case Change.PutPlacement put ->
                placements = placements.plus(put.placement().vm(), put.placement());
            case Change.RemovePlacement remove -> placements = placements.minus(remove.vm());
            case Change.PutFailover put ->
                failovers = put.failover().open()
                        ? failovers.plus(put.failover().id(), put.failover())
                        : failovers.minus(put.failover().id());
            case Change.PutRecovery put ->
                recoveries = recoveries.plus(put.recovery().vm(), put.recovery());
            case Change.RemoveRecovery remove -> recoveries = recoveries.minus(remove.vm());
            case Change.PutMove put -> moves = moves.plus(put.move().vm(), put.move());
            case Change.RemoveMove remove -> moves = moves.minus(remove.vm());
            case Change.PutDeparture put ->
                departures = departures.plus(put.departure().vm(), put.departure());
            case Change.RemoveDeparture remove -> departures = departures.minus(remove.vm());
            case Change.PutHostWork put -> hostWork = hostWork.plus(put.work().host(), put.work());
            case Change.RemoveHostWork remove -> hostWork = hostWork.minus(remove.host());
            case Change.RaiseAlarm raise -> alarms = alarms.plus(raise.alarm().key(), raise.alarm());
            case Change.ClearAlarm clear -> alarms = alarms.minus(clear.key());
            case Change.RecordProof ignored -> {} // Kept in the ledger of proofs.
            case Change.AppendTimeline ignored -> {} // Kept in the timeline.
        }
    }

    /**
     * The same with the highest epoch below this one: the row shows an epoch as soon as it is taken, begun is it by the
     * core.
     */
    public StoredState beforeEpoch(long begins) {
        return epoch < begins ? this : apply(new Change.BeginEpoch(begins - 1));
    }

    /** The changes that make this of an empty cluster, but for the gaps. */
    public List<Change> asChanges() {
        List<Change> all =
                new ArrayList<>(List.of(new Change.BeginEpoch(epoch), new Change.NumberCommit(commit, false)));
        hosts.values().forEach(each -> all.add(new Change.PutHost(each)));
        facts.values().forEach(each -> all.add(new Change.PutHostFacts(each)));
        datastores.values().forEach(each -> all.add(new Change.PutDatastore(each)));
        volumes.values().forEach(each -> all.add(new Change.PutVolume(each)));
        snapshots.values().forEach(each -> all.add(new Change.PutSnapshot(each)));
        snapshotPlans.values().forEach(each -> all.add(new Change.PutSnapshotPlan(each)));
        vms.values().forEach(each -> all.add(new Change.PutVm(each)));
        rules.values().forEach(each -> all.add(new Change.PutRule(each)));
        services.values().forEach(each -> all.add(new Change.PutService(each)));
        fences.values().forEach(each -> all.add(new Change.PutGuestFence(each)));
        placements.values().forEach(each -> all.add(new Change.PutPlacement(each)));
        failovers.values().forEach(each -> all.add(new Change.PutFailover(each)));
        recoveries.values().forEach(each -> all.add(new Change.PutRecovery(each)));
        moves.values().forEach(each -> all.add(new Change.PutMove(each)));
        departures.values().forEach(each -> all.add(new Change.PutDeparture(each)));
        hostWork.values().forEach(each -> all.add(new Change.PutHostWork(each)));
        alarms.values().forEach(each -> all.add(new Change.RaiseAlarm(each)));
        return all;
    }

    /** The highest leadership epoch ever begun; 0: none. */
    public long epoch() {
        return epoch;
    }

    /** Number of the latest transaction that changed this cluster's data; 0: none was numbered yet. */
    public long commit() {
        return commit;
    }

    /** Where leaders began, the oldest first. */
    public PVector<CommitGap> gaps() {
        return gaps;
    }

    /** The same with these gaps, as the database holds them. */
    public StoredState withGaps(List<CommitGap> stored) {
        StoredState next = new StoredState(this);
        next.gaps = TreePVector.from(stored);
        return next;
    }

    /** Whether this database holds a commit of which an agent has heard. */
    public boolean holds(long heard) {
        return heard <= commit && gaps.stream().noneMatch(gap -> gap.contains(heard));
    }

    /** The cluster. */
    public Cluster cluster() {
        return cluster;
    }

    /** Hosts by id. */
    public PSortedMap<HostId, Host> hosts() {
        return hosts;
    }

    /** What hosts last said of themselves. */
    public PSortedMap<HostId, HostFacts> facts() {
        return facts;
    }

    /** Datastores by id. */
    public PSortedMap<DatastoreId, Datastore> datastores() {
        return datastores;
    }

    /** Volumes that the platform made, by id. */
    public PSortedMap<VolumeId, Volume> volumes() {
        return volumes;
    }

    /** The volumes to which disks move under their guests: mostly none, so that thousands of VMs are judged quickly. */
    public PSortedMap<VolumeId, Volume> mirrors() {
        return mirrors;
    }

    /** The same for the disks of VMs that are off. */
    public PSortedMap<VolumeId, Volume> replacements() {
        return replacements;
    }

    /** Snapshots of virtual machines, by id. */
    public PSortedMap<SnapshotId, Snapshot> snapshots() {
        return snapshots;
    }

    /** By virtual machine, the snapshot from whose memory its next guest goes on. */
    public PSortedMap<VmId, Snapshot> suspended() {
        return suspended;
    }

    /** A run works on a snapshot of this VM, or is about to. Quick, for each tick asks it of each replica. */
    public boolean inDiskWork(VmId vm) {
        return !inRuns.isEmpty()
                && inRuns.values().stream().anyMatch(snapshot -> snapshot.vm().equals(vm));
    }

    private void putSnapshot(Snapshot snapshot) {
        removeSnapshot(snapshot.id());
        snapshots = snapshots.plus(snapshot.id(), snapshot);
        inRuns = snapshot.inRun() ? inRuns.plus(snapshot.id(), snapshot) : inRuns;
        suspended = snapshot.due() ? suspended.plus(snapshot.vm(), snapshot) : suspended;
    }

    private void removeSnapshot(SnapshotId id) {
        if (snapshots.get(id) instanceof Snapshot before && before.due()) {
            suspended = suspended.minus(before.vm());
        }
        snapshots = snapshots.minus(id);
        inRuns = inRuns.minus(id);
    }

    /** Snapshots that are taken by themselves, by virtual machine. */
    public PSortedMap<VmId, SnapshotPlan> snapshotPlans() {
        return snapshotPlans;
    }

    /** Virtual machines by id. */
    public PSortedMap<VmId, Vm> vms() {
        return vms;
    }

    /** The shutdowns that are part of a sequence: mostly none, and each tick asks. */
    public PSortedMap<VmId, Shutdown> sequenced() {
        return sequenced;
    }

    /** The VMs with a shared disk: mostly none. */
    public PSortedMap<VmId, Vm> sharing() {
        return sharing;
    }

    /** The VMs that have a {@link Vm#replica}, in any role. */
    public PSortedMap<VmId, Vm> replicated() {
        return replicated;
    }

    /** Those of one plan. */
    public List<Vm> members(String plan) {
        return replicated.values().stream()
                .filter(vm -> vm.part().plan().equals(plan))
                .toList();
    }

    public boolean onStandby(VmId id) {
        return !replicated.isEmpty() && replicated.get(id) instanceof Vm vm && vm.onStandby();
    }

    PSortedSet<VmId> withoutReplicas(PSortedSet<VmId> all) {
        return replicated.isEmpty()
                ? all
                : all.minusAll(all.stream().filter(this::onStandby).toList());
    }

    /** Rules by id. */
    public PSortedMap<RuleId, Rule> rules() {
        return rules;
    }

    /** Services by name. */
    public PSortedMap<String, Service> services() {
        return services;
    }

    /** As they are stored; see {@link #fence}. */
    public PSortedMap<VmId, GuestFence> fences() {
        return fences;
    }

    /** Those with strays: mostly none, and each report asks. */
    public PSortedMap<VmId, GuestFence> straying() {
        return straying;
    }

    /** What may be told about the end of this VM's guest. */
    public GuestFence fence(VmId vm) {
        // The run of a suspended guest has ended, but the guest has not.
        return GuestFence.of(vm, fences.get(vm), suspended.containsKey(vm) ? null : placements.get(vm));
    }

    /** The latest placement of each VM that ever had one. */
    public PSortedMap<VmId, Placement> placements() {
        return placements;
    }

    /** Open failovers. */
    public PSortedMap<FailoverId, Failover> failovers() {
        return failovers;
    }

    /** Recoveries under way. */
    public PSortedMap<VmId, Recovery> recoveries() {
        return recoveries;
    }

    /** Live moves wanted or under way. */
    public PSortedMap<VmId, Move> moves() {
        return moves;
    }

    /** The VMs whose disks are being copied to another cluster. */
    public PSortedMap<VmId, Departure> departures() {
        return departures;
    }

    /** Orderly work on hosts under way. */
    public PSortedMap<HostId, HostWork> hostWork() {
        return hostWork;
    }

    /** Alarms that stand. */
    public PSortedMap<String, Alarm> alarms() {
        return alarms;
    }

    /**
     * This database is known to be older than the cluster; the alarm that says so is the durable mark
     * ({@code OldDatabase}).
     */
    public boolean old() {
        return !alarms.isEmpty()
                && (stands(Message.ALARM_OLD_EPOCH)
                        || stands(Message.ALARM_OLD_COMMIT)
                        || stands(Message.ALARM_OLD_RUN));
    }

    private boolean stands(Message alarm) {
        return alarms.containsKey(alarm.name() + "/" + cluster.id().value());
    }

    private List<Object> parts() {
        return List.of(
                epoch,
                commit,
                gaps,
                cluster,
                hosts,
                facts,
                datastores,
                volumes,
                snapshots,
                snapshotPlans,
                vms,
                rules,
                services,
                fences,
                placements,
                failovers,
                recoveries,
                moves,
                departures,
                hostWork,
                alarms);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StoredState stored && parts().equals(stored.parts());
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(parts());
    }

    @Override
    public String toString() {
        return "StoredState" + parts();
    }
}
