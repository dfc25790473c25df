package io.holdfast.core;

import io.holdfast.core.crosscluster.CrossClusterRequest;
import io.holdfast.core.guests.Service;
import io.holdfast.core.health.DiskFinding;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.DistributedSwitch;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.HostNetwork;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Qualification;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.sites.SiteRequest;
import io.holdfast.core.volumes.Definitions;
import io.holdfast.core.volumes.Memory;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.core.volumes.SnapshotPlan;
import io.holdfast.core.volumes.Template;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What an operator can ask for. Ids of new things are chosen by the caller. A refusal changes nothing
 * ({@link Rejected}).
 */
public sealed interface Request {
    /** A VM that is to run takes more of its host afterwards, so admission control has a say. */
    default boolean takesMoreRoom(State state) {
        return this instanceof GrowVm
                || (this instanceof ChangeVm(Vm wanted)
                        && wanted.requested() == RequestedState.STARTED
                        && state.vms().get(wanted.id()) instanceof Vm present
                        && wanted.cpu().reservationMillicores() > present.cpu().reservationMillicores());
    }

    /** Settings of the cluster, checked as a whole. */
    record ChangeSettings(ClusterSettings settings) implements Request {}

    /** Another name of the cluster. That no other cluster has it is the caller's to know: a state is one cluster's. */
    record RenameCluster(String name) implements Request {}

    /** Only an empty one. Its history stays. */
    record RemoveCluster() implements Request {}

    /** Switches the anti-spoofing of a network of Linux bridges, also for the guests that run. */
    record SetAntiSpoofing(String network, boolean on) implements Request {}

    /**
     * Each vendor's CPU baseline becomes what its hosts share. Running guests keep their CPU.
     *
     * @param allowLower also when it loses features by that
     * @param allVms every VM gets the CPU model auto at its next start
     */
    record RaiseCpuBaseline(boolean allowLower, boolean allVms) implements Request {}

    /** The cluster's networks. */
    record ChangeNetworks(List<String> networks) implements Request {
        public ChangeNetworks {
            networks = List.copyOf(networks);
        }
    }

    /** Adds or replaces a distributed switch. The hosts get it afterwards, one by one. */
    record PutSwitch(DistributedSwitch definition) implements Request {}

    /** Only when no VM has one of its port groups. The hosts take it down afterwards. */
    record RemoveSwitch(String name) implements Request {}

    /** No host has this revision's switch any more. */
    record ForgetSwitch(String name, long revision) implements Request {}

    /** A host has confirmed this revision: VMs may use its port groups there. */
    record SwitchApplied(String name, long revision, HostId host) implements Request {}

    /** A host has not taken this revision, or with 0 the present one. No further host gets it. */
    record SwitchFailed(String name, long revision, HostId host, String why) implements Request {}

    /** With lease slot -1: it is assigned. */
    record AddHost(Host host) implements Request {}

    /** Everything of it but its lease slot. */
    record ChangeHost(Host host) implements Request {}

    /** Only when no run of any VM may be alive on it. */
    record RemoveHost(HostId host) implements Request {}

    /** Only the BMC. */
    record SetBmc(HostId host, @Nullable Bmc bmc) implements Request {}

    /** Figures that were just measured. Those that are 0 keep their former values. */
    record QualifyHost(HostId host, Qualification measured) implements Request {}

    /**
     * Gives devices of a host a label that VMs can ask for.
     *
     * @param label empty: they lose theirs
     * @param vlan of network functions; 0: untagged; null: that of the label
     */
    record LabelDevices(
            HostId host,
            List<String> addresses,
            String label,
            @Nullable Integer vlan) implements Request {}

    /** Enable, disable, or put into maintenance. */
    record SetAdminState(HostId host, AdminState admin) implements Request {}

    /**
     * A host is about to be shut down or rebooted in an orderly way: its VMs are treated as the cluster's shutdown
     * policy says, and it takes no others until it has booted anew or is enabled again. It may be switched off when no
     * VM is left on it; nothing here switches it off.
     */
    record ShutDownHost(HostId host, boolean reboot) implements Request {}

    /** Every VM is stopped, and starts again when its host has booted. */
    record ShutDownCluster(String clusterNameAgain) implements Request {}

    /** Hosts that were to go down and still run take their VMs again. */
    record StartCluster() implements Request {}

    record AddDatastore(Datastore datastore) implements Request {}

    record ChangeDatastore(Datastore datastore) implements Request {}

    /** Only when neither a VM nor a host uses it. */
    record RemoveDatastore(DatastoreId datastore) implements Request {}

    /** Its storage is lost for good. Its volumes leave the inventory, and no host is ever told to delete them. */
    record GiveUpDatastore(DatastoreId datastore) implements Request {}

    /** While a datastore is being emptied, it takes no new volumes. */
    record SetEvacuating(DatastoreId datastore, boolean evacuating) implements Request {}

    /** Takes over volumes that were found on a datastore. */
    record ImportVolumes(DatastoreId datastore, List<Volume> volumes) implements Request {}

    /**
     * Takes over a VM that was found on a datastore, and leaves it stopped. Its former runs must be proven to have
     * ended.
     *
     * @param highestRun that its ownership records show
     */
    record ImportVm(Definitions.Machine machine, long highestRun) implements Request {}

    /** Begins a volume, in stage CREATING: no VM can have it yet. */
    record AddVolume(Volume volume) implements Request {}

    /** A host has made the empty file of an overlay: its VM may start. */
    record OpenOverlay(VolumeId volume) implements Request {}

    /** A host has made it whole: VMs may use it. */
    record FinishVolume(VolumeId volume, DiskFormat format, long sizeBytes, String sha256) implements Request {}

    /**
     * A disk becomes larger, never smaller. Its file grows when its VM runs: at once where it does, else at its next
     * start.
     *
     * @param grown a host has enlarged it already, so it needs no more room
     */
    record ResizeVolume(VolumeId volume, long sizeBytes, boolean grown) implements Request {
        public ResizeVolume(VolumeId volume, long sizeBytes) {
            this(volume, sizeBytes, false);
        }
    }

    record DescribeVolume(VolumeId volume, String displayName, Template.@Nullable Description description)
            implements Request {}

    /** Only when no VM has it. No VM can have it from then on, and its file may be removed. */
    record DeleteVolume(VolumeId volume) implements Request {}

    /**
     * What a host says of a disk that moves under its guest, to this volume.
     *
     * @param generation of the lease that guards the run on the volume's datastore; 0: none does
     * @param sizeBytes what the guest sees of the volume, once QEMU has switched
     */
    record MirrorReported(VolumeId volume, Found found, long generation, long sizeBytes, String problem)
            implements Request {
        /** As in storage.proto. */
        public enum Found {
            WORKING,
            CAUGHT_UP,
            SWITCHED,
            OVER
        }
    }

    /** Its file is gone. */
    record ForgetVolume(VolumeId volume) implements Request {}

    /**
     * Begins a snapshot of all disks of a VM at one instant. Of a VM that runs, its host takes it after this; of one
     * that is off, a run does, which the core begins.
     */
    record AddSnapshot(SnapshotId id, VmId vm, String name, String displayName, String description, Memory.Wish memory)
            implements Request {
        public AddSnapshot(SnapshotId id, VmId vm, String name, String displayName, String description) {
            this(id, vm, name, displayName, description, Memory.Wish.NONE);
        }

        public AddSnapshot(SnapshotId id, VmId vm, String name) {
            this(id, vm, name, "", "");
        }
    }

    record DescribeSnapshot(SnapshotId snapshot, String displayName, String description) implements Request {}

    /** The host has taken it. With its memory, it has told the guest's {@code cpu}. */
    record FinishSnapshot(SnapshotId snapshot, boolean frozen, String cpu) implements Request {
        public FinishSnapshot(SnapshotId snapshot, boolean frozen) {
            this(snapshot, frozen, "");
        }
    }

    /** A suspended VM is to boot at its next start, as after a power cut. */
    record DiscardMemory(VmId vm) implements Request {}

    /** The host could not take or delete it, or did not answer. It stays unfinished, and hinders nothing. */
    record SnapshotBrokeOff(SnapshotId snapshot, String why) implements Request {}

    /** Nobody can go back to it any more, and its space may be given back: by the VM's host, or by a run. */
    record DeleteSnapshot(SnapshotId snapshot) implements Request {}

    /** The host has given its space back. */
    record ForgetSnapshot(SnapshotId snapshot) implements Request {}

    /** A snapshot of a deleted VM has been removed from this disk. */
    record ForgetLeftover(SnapshotId snapshot, Disk disk) implements Request {}

    /**
     * Takes the disks of a VM that is off back to this snapshot. What they hold now is lost. Newer disks are detached.
     *
     * @param settings its size, its hardware and its network interfaces go back too
     * @param beforeMillis on to the last point of its history up to then; 0: no further
     */
    record RevertToSnapshot(SnapshotId snapshot, boolean settings, long beforeMillis) implements Request {
        public RevertToSnapshot(SnapshotId snapshot, boolean settings) {
            this(snapshot, settings, 0);
        }

        public RevertToSnapshot(SnapshotId snapshot) {
            this(snapshot, false);
        }
    }

    /** A revert has broken off, and the disks stay as they are: some may have gone back, and others not. */
    record GiveUpRevert(SnapshotId snapshot) implements Request {}

    /** Snapshots are taken by themselves while the VM runs. */
    record PutSnapshotPlan(SnapshotPlan plan) implements Request {}

    /** No more are; those that there are stay. */
    record RemoveSnapshotPlan(VmId vm) implements Request {}

    /** One could not be taken several times; with an empty reason: one was taken. */
    record SnapshotPlanFailed(VmId vm, String why) implements Request {}

    /** With ownership index -1: it is assigned. */
    record AddVm(Vm vm) implements Request {}

    /** The same for a {@code DrillCopy}, which no other request makes. */
    record AddDrillCopy(Vm copy) implements Request {}

    /** Devices only while it does not run. What else a running VM can't take is kept for its next start. */
    record ChangeVm(Vm vm) implements Request {}

    /**
     * A running VM becomes larger, within its {@code Tuning}. Its host is told afterwards, so that the room is kept.
     */
    record GrowVm(VmId vm, int cpuCores, long memoryBytes) implements Request {}

    /** This run has surely not grown, and still has this size. The larger one waits for the next start. */
    record GrowthRefused(VmId vm, long run, int cpuCores, long memoryBytes) implements Request {}

    /**
     * One more disk, also while it runs: its host is told afterwards, so that no proof ever misses that disk.
     *
     * @param replaces it gets the slot and the position of the disk that had its id
     * @param guard needed where the live run has no lease on the disk's datastore
     * @param lender the stopped VM that has the volume, and gets it back when it is unplugged; null: no VM has it
     */
    record PlugDisk(
            VmId vm,
            Disk disk,
            boolean replaces,
            @Nullable Guard guard,
            @Nullable VmId lender) implements Request {
        /**
         * A host's word that it guards a run by one more lease.
         *
         * @param agentStart of the agent process that was asked
         * @param heldUntilNanos it gives the lease back for no report that it has sent before this instant of its clock
         */
        public record Guard(long run, long generation, long agentStart, long heldUntilNanos) {}

        public PlugDisk(VmId vm, Disk disk, boolean replaces, @Nullable Guard guard) {
            this(vm, disk, replaces, guard, null);
        }

        public PlugDisk(VmId vm, Disk disk, boolean replaces) {
            this(vm, disk, replaces, null);
        }

        public PlugDisk(VmId vm, Disk disk) {
            this(vm, disk, false);
        }
    }

    /**
     * Takes a disk away, which is free from then on.
     *
     * @param run that has let go of it, by its agent's word; 0: none runs
     */
    record UnplugDisk(VmId vm, long run, String disk) implements Request {}

    /** One more network interface, also while it runs; its host is told afterwards. */
    record PlugNic(VmId vm, Nic nic) implements Request {}

    /**
     * The network adapter with this MAC address gets another network or link.
     *
     * @param done the VM's host has carried it out, so it holds also if a migration has begun since
     */
    record ChangeNic(VmId vm, Nic nic, boolean done) implements Request {}

    /**
     * Takes a network interface away.
     *
     * @param run that has let go of it, by its agent's word; 0: none runs
     */
    record UnplugNic(VmId vm, long run, String mac) implements Request {}

    /**
     * Only when no run of it may be alive.
     *
     * @param keepsFirmware its firmware volume stays, with the keys of its TPM
     */
    record RemoveVm(VmId vm, boolean keepsFirmware) implements Request {
        public RemoveVm(VmId vm) {
            this(vm, false);
        }
    }

    /** Requested state STARTED, and a new try if it waits. */
    record StartVm(VmId vm) implements Request {}

    /** The same for a VM that is off, on a host that can take it now. The wish holds for this start only. */
    record StartVmOn(VmId vm, HostId host) implements Request {}

    /**
     * Shuts a guest down and starts it again, with the changes that wait. The requested state stays STARTED.
     *
     * @param kills after the grace the guest's power is cut; else it runs on
     */
    record RestartVm(VmId vm, int graceMillis, boolean kills) implements Request {}

    /**
     * Starts a VM or shuts it down, if a time of its schedule has come. A time that is not admitted counts as missed.
     */
    record FollowSchedule(VmId vm, boolean admitted) implements Request {}

    /**
     * Requested state STOPPED.
     *
     * @param kills after the grace the guest's power is cut; else an alarm is raised
     * @param sequence guests with the same one shut down in the reverse of their start order; empty: none
     */
    record StopVm(VmId vm, boolean force, int graceMillis, boolean kills, String sequence) implements Request {
        /** A stop that waits for no other guest. */
        public StopVm(VmId vm, boolean force, int graceMillis, boolean kills) {
            this(vm, force, graceMillis, kills, "");
        }

        /** A stop that kills. */
        public StopVm(VmId vm, boolean force, int graceMillis) {
            this(vm, force, graceMillis, true);
        }
    }

    /** DISABLED, IGNORED and so on. */
    record SetRequestedState(VmId vm, RequestedState state) implements Request {}

    /**
     * Move a VM that runs to this host: live, or by stopping it and starting it there. Refused, with the reason, when
     * it cannot go there now. VMs that a strict rule binds together move together.
     */
    record MoveVm(VmId vm, HostId host, boolean live) implements Request {}

    /** Begin a live move for load balancing at once, or refuse. The sender has checked the gain and the reserve. */
    record BalanceVm(VmId vm, HostId host) implements Request {}

    /** Kills this run for a drill, if the VM allows it. The sender has checked the reserve. */
    record DrillVm(VmId vm, long run) implements Request {}

    /**
     * Cuts a host's power for a drill, if all its VMs allow it. The sender has checked the reserve.
     *
     * @param guid what the host's BMC has just told as its machine; empty: nothing
     */
    record DrillHost(HostId host, String guid) implements Request {}

    /**
     * A program's order about one guest. A hold that an earlier order has asked for stays.
     *
     * @param run any run of that guest; 0: the present guest
     * @param kills its power is cut; else the order waits for its end
     * @param holds after its end the VM stays down until it is released
     */
    record FenceVm(VmId vm, long run, boolean kills, boolean holds) implements Request {}

    /** Ends the order. A VM that the hold has kept down starts. */
    record ReleaseVm(VmId vm) implements Request {}

    /** Adds or replaces a service. What was measured stays while its probe does. */
    record PutService(Service service) implements Request {}

    record RemoveService(String name) implements Request {}

    record PutRule(Rule rule) implements Request {}

    record RemoveRule(RuleId rule) implements Request {}

    /**
     * A person states that the host is powered off or cut from all shared storage. The second statement is the host's
     * name, typed again. Refused while the host reports.
     */
    record ConfirmIsolation(HostId host, String hostNameAgain, String reason) implements Request {}

    /** Let forced power-off go on in spite of the brake, for as long as the brake's window. */
    record ReleaseBrake() implements Request {}

    /** Let a flapping host take VMs again. */
    record LiftHold(HostId host) implements Request {}

    /**
     * A new certificate was made for the host: where nothing may be alive on it and it does not report, the next
     * machine to connect is this host.
     */
    record EnrolHost(HostId host) implements Request {}

    /**
     * New hardware takes the host's place: the next machine to connect is this host. Refused while the former machine
     * shows a sign of life, or may still run a VM.
     */
    record ReplaceHost(HostId host) implements Request {}

    /**
     * The database is older than the cluster: the VMs that hosts report become what it says, the others count as
     * stopped. HA stays paused. Every host must report, but those of which a person states that they are powered off.
     *
     * @param clusterNameAgain the cluster's name, typed by the person
     * @param forgotten the running VMs, as their hosts have kept them
     * @param without ids of hosts and VMs that the database does not know, and that a person leaves running as they are
     */
    record AdoptRuns(String clusterNameAgain, List<HostId> poweredOff, List<Forgotten> forgotten, List<String> without)
            implements Request {
        /**
         * A VM and what it needs, as the lost database had them.
         *
         * @param networks those of its cards, as its host carries them
         * @param switches the distributed switches of these networks
         */
        public record Forgotten(
                Vm vm,
                List<Volume> volumes,
                List<Datastore> datastores,
                List<HostNetwork> networks,
                List<DistributedSwitch> switches,
                List<String> unfilteredNetworks) {
            /** A VM that needs nothing new but its volumes. */
            public Forgotten(Vm vm, List<Volume> volumes) {
                this(vm, volumes, List.of(), List.of(), List.of(), List.of());
            }

            /** What this database says of a VM that runs on this host. */
            public static Forgotten of(StoredState stored, Vm vm, Host host) {
                Set<String> files = vm.disks().stream().map(Disk::volume).collect(Collectors.toSet());
                List<String> networks = vm.nics().stream().map(Nic::network).toList();
                return new Forgotten(
                        vm,
                        stored.volumes().values().stream()
                                .filter(volume -> files.contains(volume.file()))
                                .toList(),
                        stored.datastores().values().stream()
                                .filter(one -> vm.datastores().contains(one.id()))
                                .toList(),
                        host.networks().stream()
                                .filter(one -> networks.contains(one.network()))
                                .toList(),
                        stored.cluster().switches().stream()
                                .filter(one -> networks.stream().anyMatch(one::carries))
                                .toList(),
                        networks.stream()
                                .filter(stored.cluster().unfilteredNetworks()::contains)
                                .toList());
            }
        }

        /** When the database knows every VM that runs. */
        public AdoptRuns(String clusterNameAgain, List<HostId> poweredOff) {
            this(clusterNameAgain, poweredOff, List.of());
        }

        /** When nothing is left out. */
        public AdoptRuns(String clusterNameAgain, List<HostId> poweredOff, List<Forgotten> forgotten) {
            this(clusterNameAgain, poweredOff, forgotten, List.of());
        }

        public AdoptRuns {
            forgotten = List.copyOf(forgotten);
            poweredOff = List.copyOf(poweredOff);
            without = List.copyOf(without);
        }
    }

    /** What hosts have found on the storage, for each disk of an unverified VM in turn. */
    record VmCompared(VmId vm, List<DiskFinding> disks) implements Request {
        public VmCompared {
            disks = List.copyOf(disks);
        }
    }

    /** A person has read why a VM is unverified, and takes its record as it stands. */
    record AcceptVm(VmId vm) implements Request {}

    /** A step of a migration between two clusters. */
    record CrossCluster(CrossClusterRequest asked) implements Request {}

    /** About a plan with two sites. */
    record Site(SiteRequest asked) implements Request {}

    /** Pause or resume HA. */
    record SetHaMode(HaMode mode) implements Request {}
}
