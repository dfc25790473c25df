package io.holdfast.manager.frame.link;

import io.holdfast.core.Command;
import io.holdfast.core.cpu.CpuAllocation;
import io.holdfast.core.guests.Generations;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.CpuBaseline;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Datastore.Nfs;
import io.holdfast.core.inventory.GuestDevices.NicModel;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.IoLimits;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.Slots;
import io.holdfast.core.inventory.Tuning;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.volumes.DrillCopy;
import io.holdfast.core.volumes.Memory;
import io.holdfast.core.volumes.ReplicaHistory;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.protocol.agent.AcknowledgeEnded;
import io.holdfast.protocol.agent.Boot;
import io.holdfast.protocol.agent.CancelMigration;
import io.holdfast.protocol.agent.CephPool;
import io.holdfast.protocol.agent.Disc;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.Grant;
import io.holdfast.protocol.agent.GuestDevices;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.Iscsi;
import io.holdfast.protocol.agent.Layout;
import io.holdfast.protocol.agent.LeaderInstant;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.Machine;
import io.holdfast.protocol.agent.MailboxStopVm;
import io.holdfast.protocol.agent.ManagerMessage;
import io.holdfast.protocol.agent.MigrateVm;
import io.holdfast.protocol.agent.Network;
import io.holdfast.protocol.agent.Nic;
import io.holdfast.protocol.agent.Peer;
import io.holdfast.protocol.agent.PrepareIncoming;
import io.holdfast.protocol.agent.ProbePeer;
import io.holdfast.protocol.agent.ReceiveReplica;
import io.holdfast.protocol.agent.ReleaseLeases;
import io.holdfast.protocol.agent.ReplicaWork;
import io.holdfast.protocol.agent.ResumeVm;
import io.holdfast.protocol.agent.SanLun;
import io.holdfast.protocol.agent.SavedMemory;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.ShutDownVm;
import io.holdfast.protocol.agent.Slot;
import io.holdfast.protocol.agent.SnapshotAction;
import io.holdfast.protocol.agent.SnapshotWork;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StopVm;
import io.holdfast.protocol.agent.WakeVm;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.agent.WorkOnDisks;
import io.holdfast.protocol.agent.WriteMailbox;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/** Translates the core's commands into messages for agents. */
public final class AgentCommands {
    /** The finest step of the performance history. */
    private static final int USAGE_INTERVAL_MILLIS = 60_000;

    /** Port of the agents' probe answer where a host's address names none (docs/development/architecture.md). */
    public static final int PROBE_PORT = 7420;

    private AgentCommands() {}

    /**
     * A command of the core as a message.
     *
     * @param commit number of the latest one of the cluster's data
     */
    public static ManagerMessage message(Command.ToAgent command, long commit) {
        var result = io.holdfast.protocol.agent.Command.newBuilder()
                .setOperationId(command.operation().toString())
                .setEpoch(command.epoch())
                .setCommit(commit);
        switch (command) {
            case Command.StartVm start -> {
                StartVm vm = start(start.vm(), start.run(), start.generations());
                Replica part = start.vm().replica();
                if (part != null && part.workOf(start.run()) instanceof Replica.Work work) {
                    result.setReceiveReplica(ReceiveReplica.newBuilder()
                            .setVm(vm)
                            .setWork(ReplicaWork.newBuilder()
                                    .setPlan(part.plan())
                                    .setHome(work.home())
                                    .setBase(work.base())
                                    .setSettle(work.settle())
                                    .setPoint(work.point())));
                } else if (start.memory() instanceof Memory.Load load) {
                    result.setStartVm(vm.toBuilder()
                            .setMemory(SavedMemory.newBuilder()
                                    .setTag(load.tag())
                                    .setCpu(load.cpu())
                                    .setOnce(load.once())));
                } else if (start.work().isEmpty()) {
                    result.setStartVm(
                            vm.toBuilder().setReplicaPoint(part == null ? "" : part.pointBefore(start.run())));
                } else {
                    // A command of its own: an agent that does not know it must not start the guest instead.
                    result.setWorkOnDisks(WorkOnDisks.newBuilder()
                            .setVm(vm.toBuilder().clearSitePlan().clearSiteHome())
                            .addAllWork(start.work().stream()
                                    .map(AgentCommands::work)
                                    .toList()));
                }
            }
            case Command.PrepareIncoming prepare ->
                result.setPrepareIncoming(PrepareIncoming.newBuilder()
                        .setVm(start(prepare.vm(), prepare.run(), prepare.generations()))
                        .setSourceHostId(prepare.source().value()));
            case Command.MigrateVm migrate ->
                result.setMigrateVm(MigrateVm.newBuilder()
                        .setVmId(migrate.vm().value())
                        .setRun(migrate.run())
                        .setTargetRun(migrate.targetRun())
                        .setTargetHostId(migrate.target().value())
                        .setTargetAddress(withoutPort(migrate.way().address()))
                        .setFallbackAddress(withoutPort(migrate.way().fallbackAddress()))
                        .setStreams(migrate.way().streams())
                        .setLongestPauseMillis(migrate.way().longestPauseMillis())
                        .addAllGenerations(generations(migrate.generations())));
            case Command.ResumeVm resume ->
                result.setResumeVm(ResumeVm.newBuilder()
                        .setVmId(resume.vm().value())
                        .setRun(resume.run())
                        .addAllGenerations(generations(resume.generations())));
            case Command.WakeVm wake ->
                result.setWakeVm(WakeVm.newBuilder()
                        .setVmId(wake.vm().value())
                        .setRun(wake.run())
                        .addAllGenerations(generations(wake.generations())));
            case Command.ReleaseLeases release ->
                result.setReleaseLeases(ReleaseLeases.newBuilder()
                        .setVmId(release.vm().value())
                        .setRun(release.run())
                        .addAllDisks(release.disks().stream()
                                .map(AgentCommands::disk)
                                .toList())
                        .setReportSentNanos(release.reportSentNanos()));
            case Command.Grant grant -> {
                return message(grant);
            }
            case Command.CancelMigration cancel ->
                result.setCancelMigration(CancelMigration.newBuilder()
                        .setVmId(cancel.vm().value())
                        .setRun(cancel.run())
                        .setTargetRun(cancel.targetRun()));
            case Command.StopVm stop
            when !stop.force() && stop.graceMillis() == Command.StopVm.NEVER_KILLS ->
                result.setShutDownVm(
                        ShutDownVm.newBuilder().setVmId(stop.vm().value()).setRun(stop.run()));
            case Command.StopVm stop ->
                result.setStopVm(StopVm.newBuilder()
                        .setVmId(stop.vm().value())
                        .setRun(stop.run())
                        .setForce(stop.force())
                        .setGraceMillis(stop.graceMillis()));
            case Command.ProbePeer probe ->
                result.setProbePeer(ProbePeer.newBuilder()
                        .setHostId(probe.target().value())
                        .setAddress(withProbePort(probe.targetAddress()))
                        .setTimeoutMillis(probe.timeoutMillis()));
            case Command.AcknowledgeEnded acknowledge ->
                result.setAcknowledgeEnded(AcknowledgeEnded.newBuilder()
                        .setVmId(acknowledge.vm().value())
                        .setRun(acknowledge.run()));
            case Command.WriteMailbox write
            when write.mail() instanceof Command.Mail.WakeVms -> result.setWriteWakeLetter(mailbox(write));
            case Command.WriteMailbox write -> result.setWriteMailbox(mailbox(write));
        }
        return ManagerMessage.newBuilder().setCommand(result).build();
    }

    /** A grant is no command on the wire: it has no operation, and gets no answer. */
    public static ManagerMessage message(Command.Grant grant) {
        Grant.Builder given = Grant.newBuilder()
                .setGiven(LeaderInstant.newBuilder().setEpoch(grant.epoch()).setNanos(grant.givenNanos()))
                .setBootId(grant.bootId())
                .setReportSentNanos(grant.reportSentNanos());
        grant.graceMillis().forEach((datastore, millis) -> given.putGraceMillis(datastore.value(), millis));
        grant.mayRetain().forEach((datastore, may) -> given.putMayRetain(datastore.value(), may));
        grant.leases().forEach(lease -> given.addLeases(generation(lease)));
        return ManagerMessage.newBuilder().setGrant(given).build();
    }

    private static SharedPath sharedPath(io.holdfast.core.inventory.Datastore.Location.SharedPath shared) {
        SharedPath.Builder result = SharedPath.newBuilder().setPath(shared.path());
        if (shared.nfs() instanceof Nfs nfs) {
            result.getNfsBuilder()
                    .setServer(nfs.server())
                    .setExport(nfs.export())
                    .setVersion(nfs.version());
        }
        return result.build();
    }

    private static StartVm start(Vm vm, long run, List<io.holdfast.core.placement.LeaseGeneration> generations) {
        StartVm.Builder result = StartVm.newBuilder()
                .setVmId(vm.id().value())
                .setVmName(vm.name())
                .setRun(run)
                .setCpuCores(vm.cpuCores())
                .setMemoryBytes(vm.memoryBytes())
                .setOwnershipIndex(vm.ownershipIndex())
                .setGenerationId(generationId(vm))
                .setBiosUuid(vm.biosUuid())
                .setBoot(Boot.newBuilder()
                        .setKernel(vm.boot().kernel())
                        .setInitrd(vm.boot().initrd())
                        .setCommandLine(vm.boot().commandLine()));
        if (vm.replica() instanceof Replica part && part.witnessed() && !vm.onStandby()) {
            result.setSitePlan(part.plan()).setSiteHome(part.home());
        }
        if (!vm.limits().equals(IoLimits.NONE)) {
            result.setLimits(limits(vm));
        }
        if (!vm.cpu().equals(CpuAllocation.USUAL)) {
            result.setCpu(cpu(vm));
        }
        if (!vm.hardware().classic()) {
            result.setHardware(hardware(vm.hardware()));
        }
        if (vm.nestedVirtualization()) {
            result.getHardwareBuilder().setNestedVirtualization(true);
        }
        Layout.Builder layout = result.getLayoutBuilder()
                .setMachineVersion(vm.hardware().machineVersion())
                .addAllBootDisks(vm.bootDisks());
        Slots.of(vm).all().forEach(slot -> layout.addSlots(slot(slot)));
        vm.disks()
                .forEach(disk -> result.addDisks(
                        disk.firmware() && !DrillCopy.is(vm)
                                ? disk(disk).toBuilder()
                                        .setFormat(DiskFormat.DISK_FIRMWARE)
                                        .build()
                                : disk(disk)));
        vm.nics().forEach(nic -> result.addNics(nic(nic)));
        return result.addAllGenerations(generations(generations)).build();
    }

    private static String generationId(Vm vm) {
        byte[] text = Generations.id(vm).getBytes(StandardCharsets.UTF_8);
        return text.length == 0 ? "" : UUID.nameUUIDFromBytes(text).toString();
    }

    private static Hardware hardware(io.holdfast.core.inventory.Hardware hardware) {
        Hardware.Builder result = Hardware.newBuilder()
                .setMachine(machine(hardware))
                .setUefi(hardware.firmware().uefi())
                .setDrive(hardware.drive())
                .setDevices(devices(hardware))
                .setDiscFirst(hardware.discFirst());
        hardware.bootOrder()
                .forEach(device -> result.addBootOrder(
                        switch (device) {
                            case DISK -> "hd";
                            case CDROM -> "cdrom";
                            case NETWORK -> "network";
                        }));
        if (!hardware.tuning().equals(Tuning.NONE)) {
            result.setTuning(tuning(hardware));
        }
        if (CpuBaseline.named(hardware.cpuModel())) {
            result.setCpuModel(CpuBaseline.nameOf(hardware.cpuModel()))
                    .addAllCpuFeatures(CpuBaseline.featuresOf(hardware.cpuModel()));
        }
        var drivers = hardware.devices().drivers();
        if (drivers != null) {
            result.setDrivers(disc(drivers));
        }
        var disc = hardware.disc();
        return (disc == null ? result : result.setDisc(disc(disc))).build();
    }

    /** The tuning as agents know it. */
    public static io.holdfast.protocol.agent.Tuning tuning(io.holdfast.core.inventory.Hardware hardware) {
        Tuning tuning = hardware.tuning();
        return io.holdfast.protocol.agent.Tuning.newBuilder()
                .setFast(tuning.fast())
                .setHugePages(tuning.hugePages())
                .setNumaNodes(tuning.numaNodes())
                .setMaxCpuCores(tuning.maxCpuCores())
                .setMaxMemoryBytes(tuning.maxMemoryBytes())
                .build();
    }

    /** The limits as agents know them. */
    public static io.holdfast.protocol.agent.IoLimits limits(Vm vm) {
        return io.holdfast.protocol.agent.IoLimits.newBuilder()
                .setDiskIops(vm.limits().diskIops())
                .setDiskBytesPerSecond(vm.limits().diskBytesPerSecond())
                .setNetworkBytesPerSecond(vm.limits().networkBytesPerSecond())
                .build();
    }

    /** The CPU shares and the reservation as agents know them. */
    public static io.holdfast.protocol.agent.CpuAllocation cpu(Vm vm) {
        return io.holdfast.protocol.agent.CpuAllocation.newBuilder()
                .setShares(vm.cpu().shares())
                .setReservationMillicores(vm.cpu().reservedMillicores(vm.cpuCores()))
                .build();
    }

    private static String qemuName(NicModel model) {
        return model.name().toLowerCase(Locale.ROOT);
    }

    /** The devices as agents know them. */
    public static GuestDevices devices(io.holdfast.core.inventory.Hardware hardware) {
        NicModel model = hardware.devices().nicModel();
        GuestDevices.Builder devices = GuestDevices.newBuilder();
        hardware.devices()
                .diskBuses()
                .forEach((disk, bus) -> devices.putDiskBuses(disk, GuestDevices.DiskBus.valueOf(bus.name())));
        return devices.setDiskBus(GuestDevices.DiskBus.valueOf(
                        hardware.devices().diskBus().name()))
                .setIntelNic(model != NicModel.VIRTIO)
                .setNicModel(model == NicModel.VIRTIO || model == NicModel.E1000E ? "" : qemuName(model))
                .setWindows(hardware.devices().windows())
                .setSecureBoot2023(hardware.devices().secureBoot2023())
                .setTimeZone(hardware.devices().timeZone())
                .build();
    }

    /** The machine as agents know it. */
    public static Machine machine(io.holdfast.core.inventory.Hardware hardware) {
        return switch (hardware.machine()) {
            case PC -> Machine.PC;
            case VIRT -> hardware.tpm() ? Machine.VIRT_TPM : Machine.VIRT;
            case Q35 ->
                hardware.firmware() == io.holdfast.core.inventory.Hardware.Firmware.SECURE_BOOT
                        ? (hardware.tpm() ? Machine.Q35_SECURE_BOOT_TPM : Machine.Q35_SECURE_BOOT)
                        : (hardware.tpm() ? Machine.Q35_TPM : Machine.Q35);
        };
    }

    /** A disc as agents know it. */
    public static Disc disc(io.holdfast.core.inventory.Hardware.Disc disc) {
        return Disc.newBuilder()
                .setDatastoreId(disc.datastore().value())
                .setVolume(disc.volume())
                .build();
    }

    /** Work on a snapshot as agents know it. */
    public static SnapshotWork work(Snapshot.Work work) {
        SnapshotWork.Builder told = SnapshotWork.newBuilder()
                .setAction(
                        switch (work.stage()) {
                            case CREATING, READY -> SnapshotAction.SNAPSHOT_CREATE;
                            case REVERTING -> SnapshotAction.SNAPSHOT_REVERT;
                            case DELETING -> SnapshotAction.SNAPSHOT_DELETE;
                            case KEPT -> throw new IllegalArgumentException("no host works on a kept snapshot");
                        })
                .setTag(work.tag())
                .addAllDisks(work.disks().stream().map(AgentCommands::disk).toList());
        if (work.history() instanceof ReplicaHistory history) {
            told.setAction(SnapshotAction.SNAPSHOT_REWIND)
                    .setJournal(disk(history.journal()).toBuilder().setReadOnly(true))
                    .setBeforeWallMillis(history.wantedWallMillis());
        }
        return told.build();
    }

    /** A disk as agents know it. */
    public static Disk disk(io.holdfast.core.inventory.Disk disk) {
        Disk.Builder result = Disk.newBuilder()
                .setDiskId(disk.id())
                .setDatastoreId(disk.datastore().value())
                .setVolume(disk.volume())
                .setSizeBytes(disk.sizeBytes())
                .setReadOnly(disk.readOnly())
                .setFormat(format(disk.format()));
        if (DrillCopy.origin(disk) instanceof DrillCopy.Origin(String volume, String tag)) {
            result.setFormat(DiskFormat.DISK_DRILL)
                    .getSnapshotBuilder()
                    .setVolume(volume)
                    .setTag(tag);
        }
        return result.build();
    }

    /** A network interface as agents know it. */
    public static Nic nic(io.holdfast.core.inventory.Nic nic) {
        return Nic.newBuilder()
                .setNetwork(nic.network())
                .setMac(nic.mac())
                .setDisconnected(!nic.connected())
                .setModel(nic.model() instanceof NicModel own ? qemuName(own) : "")
                .build();
    }

    /** A slot as agents know it. */
    public static Slot slot(io.holdfast.core.inventory.Slot slot) {
        return Slot.newBuilder()
                .setDevice(slot.device())
                .setPci(slot.pci())
                .setUnit(slot.unit())
                .setScsi(slot.scsi())
                .build();
    }

    /** A format as agents know it. */
    public static DiskFormat format(io.holdfast.core.inventory.DiskFormat format) {
        return switch (format) {
            case RAW -> DiskFormat.DISK_RAW;
            case QCOW2 -> DiskFormat.DISK_QCOW2;
            case SHARED -> DiskFormat.DISK_SHARED;
            case SHARED_LUN -> DiskFormat.DISK_SHARED_LUN;
        };
    }

    private static List<LeaseGeneration> generations(List<io.holdfast.core.placement.LeaseGeneration> generations) {
        return generations.stream().map(AgentCommands::generation).toList();
    }

    private static LeaseGeneration generation(io.holdfast.core.placement.LeaseGeneration generation) {
        return LeaseGeneration.newBuilder()
                .setDatastoreId(generation.datastore().value())
                .setGeneration(generation.generation())
                .build();
    }

    private static WriteMailbox mailbox(Command.WriteMailbox write) {
        WriteMailbox.Builder result = WriteMailbox.newBuilder()
                .setDatastoreId(write.datastore().value())
                .setHostId(write.target().value())
                .setCommandId(write.operation().toLong());
        switch (write.mail()) {
            case Command.Mail.WakeVms wake ->
                wake.runs()
                        .forEach(run -> result.getWakeVmsBuilder()
                                .addRunsBuilder()
                                .setVmId(run.vm().value())
                                .setRun(run.run())
                                .addAllGenerations(generations(run.generations())));
            case Command.Mail.StopVm stop ->
                result.setStopVm(
                        MailboxStopVm.newBuilder().setVmId(stop.vm().value()).setRun(stop.run()));
        }
        return result.build();
    }

    /**
     * The complete Welcome for one host.
     *
     * @param hosts all hosts of the cluster, by {@link #peer}; its peers are the others
     */
    public static Welcome welcome(
            String managerId,
            long epoch,
            boolean leader,
            Cluster cluster,
            Host host,
            List<Peer> hosts,
            Collection<Datastore> datastores) {
        Welcome.Builder result = Welcome.newBuilder()
                .setManagerId(managerId)
                .setEpoch(epoch)
                .setLeader(leader)
                .setLease(lease(cluster.settings().lease()))
                .setLeaseSlot(host.leaseSlot())
                .setUsageIntervalMillis(USAGE_INTERVAL_MILLIS)
                .setReportIntervalMillis(cluster.settings().reportIntervalMillis())
                .setClusterId(cluster.id().value());
        datastores.stream()
                .filter(datastore -> host.datastores().contains(datastore.id()))
                .forEach(datastore -> result.addDatastores(datastore(datastore)));
        for (Peer other : hosts) {
            if (!other.getHostId().equals(host.id().value())) {
                result.addPeers(other);
            }
        }
        host.networks()
                .forEach(network -> result.addNetworks(Network.newBuilder()
                        .setName(network.network())
                        .setBridge(network.bridge())
                        .setAntiSpoofing(cluster.filtersBridges(network.network()))
                        .addAllUplinks(network.uplinks())));
        return result.build();
    }

    /** A host as the other agents of its cluster know it. */
    static Peer peer(Host host) {
        return Peer.newBuilder()
                .setHostId(host.id().value())
                .setAddress(withProbePort(host.managementAddress()))
                .setLeaseSlot(host.leaseSlot())
                .build();
    }

    /** A datastore as agents know it. Its password or key is still sealed; {@link DatastoreSecrets} opens it. */
    public static io.holdfast.protocol.agent.Datastore datastore(Datastore datastore) {
        var result = io.holdfast.protocol.agent.Datastore.newBuilder()
                .setDatastoreId(datastore.id().value());
        switch (datastore.location()) {
            case Datastore.Location.Iscsi iscsi ->
                result.setIscsi(Iscsi.newBuilder()
                        .setPortal(iscsi.portal())
                        .setTarget(iscsi.target())
                        .setLeaseLun(iscsi.leaseLun())
                        .setChapUser(iscsi.chap() == null ? "" : iscsi.chap().user())
                        .setChapPassword(
                                iscsi.chap() == null ? "" : iscsi.chap().sealedPassword()));
            case Datastore.Location.Ceph ceph ->
                result.setCeph(CephPool.newBuilder()
                        .setFsid(ceph.fsid())
                        .addAllMonitors(ceph.monitors())
                        .setPool(ceph.pool())
                        .setUser(ceph.user())
                        .setKey(ceph.sealedKey()));
            case Datastore.Location.San san ->
                result.setSan(SanLun.newBuilder()
                        .setWwid(san.wwid())
                        .setThin(san.thin())
                        .setInFlightMillis(datastore.inFlightMillis())
                        .setReserved(datastore.reserved()));
            case Datastore.Location.SharedPath shared -> result.setSharedPath(sharedPath(shared));
        }
        return result.build();
    }

    static io.holdfast.protocol.agent.LeaseProfile lease(LeaseProfile lease) {
        return io.holdfast.protocol.agent.LeaseProfile.newBuilder()
                .setRenewMillis(lease.renewMillis())
                .setLossMillis(lease.lossMillis())
                .setKillMillis(lease.killMillis())
                .setWatchdogMillis(lease.watchdogMillis())
                .setInFlightMillis(lease.inFlightMillis())
                .setExpiryMillis(lease.expiryMillis())
                .setClockRateErrorPpm(lease.clockRateErrorPpm())
                .build();
    }

    static String withoutPort(String address) {
        int colon = address.indexOf(':');
        return colon < 0 ? address : address.substring(0, colon);
    }

    private static String withProbePort(String address) {
        return address.contains(":") ? address : address + ":" + PROBE_PORT;
    }
}
