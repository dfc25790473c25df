package io.holdfast.core;

import io.holdfast.core.health.HostFacts;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.ClusterSettings;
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
import io.holdfast.core.policy.PolicyTable;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.text.Message;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.core.volumes.SnapshotPlan;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;

/** What a step reads of the stored state. {@link StepDraft} changes it. */
public abstract sealed class StepView permits StepDraft {
    private @Nullable Vm lastVm;
    private @Nullable PSortedMap<VmId, Vm> lastVmAmong;

    /**
     * What the database will hold after this step, without the failovers and recoveries that are still being written.
     */
    public abstract StoredState stored();

    public long epoch() {
        return stored().epoch();
    }

    public Cluster cluster() {
        return stored().cluster();
    }

    public PSortedMap<HostId, Host> hosts() {
        return stored().hosts();
    }

    public PSortedMap<HostId, HostFacts> facts() {
        return stored().facts();
    }

    public PSortedMap<DatastoreId, Datastore> datastores() {
        return stored().datastores();
    }

    public PSortedMap<VolumeId, Volume> volumes() {
        return stored().volumes();
    }

    public PSortedMap<SnapshotId, Snapshot> snapshots() {
        return stored().snapshots();
    }

    public PSortedMap<VmId, SnapshotPlan> snapshotPlans() {
        return stored().snapshotPlans();
    }

    public PSortedMap<VmId, Vm> vms() {
        return stored().vms();
    }

    public PSortedMap<RuleId, Rule> rules() {
        return stored().rules();
    }

    public PSortedMap<VmId, Placement> placements() {
        return stored().placements();
    }

    public PSortedMap<VmId, Move> moves() {
        return stored().moves();
    }

    public PSortedMap<HostId, HostWork> hostWork() {
        return stored().hostWork();
    }

    public PSortedMap<String, Alarm> alarms() {
        return stored().alarms();
    }

    public ClusterSettings settings() {
        return cluster().settings();
    }

    public Host host(HostId host) {
        return Objects.requireNonNull(hosts().get(host));
    }

    public String name(HostId host) {
        Host found = hosts().get(host);
        return found == null ? host.value() : found.name();
    }

    public String name(VmId vm) {
        Vm found = vms().get(vm);
        return found == null ? vm.value() : found.name();
    }

    public String name(DatastoreId datastore) {
        Datastore found = datastores().get(datastore);
        return found == null ? datastore.value() : found.name();
    }

    /** The VM's placement, while a process of its run may be alive. */
    public @Nullable Placement live(VmId vm) {
        Placement placement = placements().get(vm);
        return placement != null && placement.live() ? placement : null;
    }

    public @Nullable Placement live(VmId vm, HostId host, long run) {
        Placement placement = placements().get(vm);
        Placement here = placement == null ? null : placement.on(host);
        return here != null && here.live() && here.run() == run ? here : null;
    }

    /** The part that concerns this host of the placement of a VM that is in {@link #liveOn}. */
    public Placement liveHere(VmId vm, HostId host) {
        return Objects.requireNonNull(
                Objects.requireNonNull(placements().get(vm)).on(host));
    }

    /** HA does nothing by itself. */
    public boolean haPaused() {
        return settings().haMode() != HaMode.ACTIVE;
    }

    /** What operators ask for waits, too. */
    public boolean haFrozen() {
        return settings().haMode() == HaMode.FREEZE;
    }

    /** The policy table that counts for a VM. */
    public PolicyTable policy(Vm vm) {
        return settings().policy().with(vm.ha().policy());
    }

    /**
     * Null: it is not in the inventory. Several rules ask in a row for each VM of a report, so the last one is kept.
     */
    @SuppressWarnings("ReferenceEquality")
    public @Nullable Vm findVm(VmId id) {
        if (lastVm == null || lastVmAmong != vms() || !lastVm.id().equals(id)) {
            lastVmAmong = vms();
            lastVm = lastVmAmong.get(id);
        }
        return lastVm;
    }

    /** The VM must be in the inventory. */
    public Vm vm(VmId vm) {
        return Objects.requireNonNull(findVm(vm));
    }

    /** The VM must have been placed. */
    public Placement placement(VmId vm) {
        return Objects.requireNonNull(placements().get(vm));
    }

    /** Null: it is not raised. */
    public @Nullable Alarm alarm(Message message, String subject) {
        return alarms().isEmpty() ? null : alarms().get(message.name() + "/" + subject);
    }

    public boolean alarmed(Message message, String subject) {
        return alarm(message, subject) != null;
    }
}
