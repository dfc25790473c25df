package io.holdfast.manager;

import com.google.protobuf.ByteString;
import io.holdfast.manager.frame.link.AgentListener;
import io.holdfast.protocol.agent.Carried;
import io.holdfast.protocol.agent.CephRequest;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskContent;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.Hello;
import io.holdfast.protocol.agent.LateWrites;
import io.holdfast.protocol.agent.Layout;
import io.holdfast.protocol.agent.LeaseObservation;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.ManagerMessage;
import io.holdfast.protocol.agent.Measure;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.PeerAnswer;
import io.holdfast.protocol.agent.PlaneState;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.UplinkStatus;
import io.holdfast.protocol.agent.Usage;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.VmState;
import io.holdfast.protocol.agent.Watchdog;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.disk.KeyIds;
import io.holdfast.protocol.release.Releases;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** One host of {@link TwinAgents}; called with that object's lock held. */
final class TwinHost {
    private final TwinAgents world;
    private final String id;
    final TwinRuns runs;
    private final Set<String> leased = new HashSet<>();
    private final Set<String> blindTo = new HashSet<>();
    volatile @Nullable Welcome welcome;
    private boolean powered = true;
    private boolean uplinkDown;
    private final Set<AgentListener> connected = new HashSet<>();
    private volatile boolean slowStorage;
    private volatile boolean guestsAnswer;
    /** The size of its datastores, all of it free; 0: unknown. */
    volatile long datastoreBytes;

    /** What of that is taken. */
    volatile long takenBytes;

    /** Its mounts have failed, so it has never held a lease. */
    volatile boolean unmounted;

    /** The ids of the keys in its memory. */
    final Set<String> keys = ConcurrentHashMap.newKeySet();

    /** It sends no reports, but carries out commands. */
    volatile boolean reportsLate;

    private long reports;
    private long sequence;
    private long highestEpoch;
    private long highestCommit;
    private long offSinceNanos;
    private int boot = 1;
    private final String architecture;

    TwinHost(TwinAgents world, String id) {
        this.world = world;
        this.id = id;
        architecture = world.architecture;
        runs = new TwinRuns(world, generation -> generation == boot && !unmounted);
    }

    String id() {
        return id;
    }

    boolean connected(AgentListener to) {
        return connected.contains(to);
    }

    boolean powered() {
        synchronized (world) {
            return powered;
        }
    }

    /** Pulls the plug: no goodbye, every process gone. */
    void powerOff() {
        synchronized (world) {
            powered = false;
            connected.clear();
            keys.clear();
            runs.powerOff();
            offSinceNanos = world.clock.nanos();
        }
    }

    /** Boots again, with nothing running. */
    void powerOn() {
        synchronized (world) {
            powered = true;
            boot++;
            sequence++;
        }
    }

    /** Its storage works, but is slow; or no longer. */
    void slowStorage(boolean slow) {
        slowStorage = slow;
    }

    /** The guests of its VMs have a guest agent that answers. */
    void guestsAnswer() {
        guestsAnswer = true;
    }

    /** This host doesn't see what others write to this datastore location. */
    void blindTo(String location) {
        synchronized (world) {
            blindTo.add(location);
        }
    }

    /** The uplink of its business network loses its carrier, or gets it back. */
    void uplinkDown(boolean down) {
        synchronized (world) {
            uplinkDown = down;
        }
    }

    boolean runs(String vm) {
        return runs.running.containsKey(vm);
    }

    void connectionLost() {
        connected.clear();
    }

    void beat(Collection<AgentListener> managers, List<TwinHost> all) {
        if (!powered || reportsLate) {
            return;
        }
        sequence++;
        connected.retainAll(managers);
        runs.running.keySet().forEach(world.streams::write);
        managers.forEach(to -> report(to, all));
    }

    /** Asks the manager whether an agent of this version may connect. Null: it may. */
    @Nullable
    String refusalOf(String version) {
        synchronized (world) {
            return connected
                    .iterator()
                    .next()
                    .refusal(id, hello().setVersion(version).build(), "");
        }
    }

    private Hello.Builder hello() {
        return Hello.newBuilder()
                .addAllMachineTypes(machineTypes)
                .setHostId(id)
                .setBootId("boot-" + boot)
                .setAgentStart(1)
                .setVersion(level == 0 ? Releases.PREVIOUS : "twin")
                .setLevel(level)
                .setHighestEpoch(highestEpoch)
                .setCpuCores(8)
                .setMemoryBytes(8L << 30)
                .setAccelerator(world.accelerator)
                .setMachine(id)
                .setArchitecture(architecture);
    }

    private void report(AgentListener to, List<TwinHost> all) {
        if (!connected(to)) {
            Hello hello = hello().setHighestCommit(world.tellsCommits ? highestCommit : 0)
                    .build();
            Welcome answer = to.welcome(id, hello);
            if (answer == null) {
                return;
            }
            welcomed(answer);
            connected.add(to);
            to.connected(id, hello);
        }
        to.reported(id, report(all));
    }

    private void welcomed(Welcome answer) {
        if (answer.getLeader() || welcome == null) {
            // As an agent does, it keeps the lease of a datastore on which a VM lives.
            Welcome.Builder next = answer.toBuilder();
            for (Datastore old : welcome == null ? List.<Datastore>of() : welcome.getDatastoresList()) {
                String id = old.getDatastoreId();
                if (runs.running.keySet().stream().anyMatch(vm -> leased.contains(vm + "/" + id))
                        && answer.getDatastoresList().stream()
                                .noneMatch(named -> named.getDatastoreId().equals(id))) {
                    next.addDatastores(old);
                }
            }
            welcome = next.build();
        }
        highestCommit =
                answer.getEpoch() > highestEpoch ? answer.getCommit() : Math.max(highestCommit, answer.getCommit());
        highestEpoch = Math.max(highestEpoch, answer.getEpoch());
    }

    final TwinSwitches switches = new TwinSwitches();
    final TwinNetworks ownNetworks = new TwinNetworks();

    volatile BiConsumer<Measure, CommandResult.Builder> measures = (_, result) -> result.getMeasuredBuilder()
            .setMedianMicros(400)
            .setWorstMicros(2500)
            .setSamples(100)
            .setBytesPerSecond(1L << 30);

    volatile BiConsumer<CephRequest, CommandResult.Builder> ceph = (_, _) -> {};

    /** What it reports besides. */
    volatile Report hardware = Report.getDefaultInstance();
    /** It tells them when it connects. */
    volatile List<String> machineTypes = List.of();

    volatile int level = Releases.AGENT_LEVEL;
    /** Of every guest here. */
    volatile @Nullable Layout layout;

    private Report report(List<TwinHost> all) {
        Report.Builder report = hardware.toBuilder()
                .setSequence(++reports)
                .setLibvirtConnected(true)
                .setInventoryComplete(true)
                .setHighestEpoch(highestEpoch)
                .setHighestCommit(world.tellsCommits ? highestCommit : 0)
                .addUplinks(UplinkStatus.newBuilder()
                        .setInterface("b0")
                        .setNetwork("business")
                        .setAdminUp(true)
                        .setCarrier(!uplinkDown))
                .setWatchdog(Watchdog.newBuilder()
                        .setArmed(true)
                        .setPath("/dev/watchdog")
                        .setTimeoutMillis(6000));
        if (world.clocksWrongBy instanceof Duration error) {
            report.setWallMillis(world.clock.trueWallMillis() + error.toMillis());
        }
        Welcome config = welcome;
        if (config != null) {
            for (Datastore datastore : config.getDatastoresList()) {
                report.addLeases(LeaseStatus.newBuilder()
                        .setDatastoreId(datastore.getDatastoreId())
                        .setGeneration(boot)
                        .setSequence(sequence)
                        .setAgeMillis(unmounted ? -1 : 20)
                        .setLastWriteMillis(2)
                        .setSlow(slowStorage)
                        .setPathPauseMillis(datastore.hasSan() ? world.lun.getPauseMillis() : 0)
                        .setCapacityBytes(datastoreBytes)
                        .setFreeBytes(datastoreBytes - takenBytes)
                        .setLateWrites(
                                !datastore.hasSharedPath()
                                        ? LateWrites.LATE_WRITES_UNKNOWN
                                        : datastore.getSharedPath().hasNfs()
                                                ? LateWrites.LATE_WRITES_REFUSED
                                                : LateWrites.LATE_WRITES_NONE)
                        .setHeld(!unmounted));
                if (datastore.getSharedPath().hasNfs()) {
                    report.getLeasesBuilder(report.getLeasesCount() - 1)
                            .getNfsBuilder()
                            .setVersion("4.2")
                            .setLockMillis(90_000);
                }
                all.stream()
                        .filter(other -> other != this
                                && !(other.welcome instanceof Welcome its
                                        && !its.getClusterId().equals(config.getClusterId())))
                        .forEach(other -> report.addObservations(observe(other, datastore.getDatastoreId())));
            }
        }
        runs.running.forEach((vm, run) -> report.addVms(VirtualMachine.newBuilder()
                .setVmId(vm)
                .setRun(run)
                .setState(VmState.VM_RUNNING)
                .setGuestAnswered(guestsAnswer)));
        if (layout instanceof Layout seen) {
            report.getVmsBuilderList().forEach(vm -> vm.setLayout(seen));
        }
        switches.addTo(report);
        runs.addTo(report);
        return report.build();
    }

    private static LeaseObservation observe(TwinHost other, String datastore) {
        long unchanged = other.powered ? 10 : (other.world.clock.nanos() - other.offSinceNanos) / 1_000_000;
        return LeaseObservation.newBuilder()
                .setDatastoreId(datastore)
                .setHostId(other.id)
                .setGeneration(other.boot)
                .setSequence(other.sequence)
                .setUnchangedMillis(unchanged)
                .setObserverHeld(true)
                .setManagement(PlaneState.PLANE_OK)
                .setBusiness(PlaneState.PLANE_OK)
                .build();
    }

    void receive(ManagerMessage message, AgentListener from) {
        if (message.hasWelcome()) {
            welcomed(message.getWelcome());
            return;
        }
        if (message.hasKeys()) {
            message.getKeys().getKeysList().forEach(key -> keys.add(key.getId()));
            return;
        }
        if (message.hasEncryptedVms()) {
            message.getEncryptedVms().getVmIdsList().forEach(vm -> world.findings.deletedLogs.add(id + " " + vm));
            return;
        }
        if (message.hasVmCopy()) {
            world.findings.copies.put(
                    message.getVmCopy().getVmId(), message.getVmCopy().getSealed());
            return;
        }
        Command command = message.getCommand();
        CommandResult.Builder result = CommandResult.newBuilder().setOperationId(command.getOperationId());
        if (command.getEpoch() < highestEpoch) {
            from.resulted(
                    id,
                    result.setOutcome(Outcome.REFUSED).setMessage("old epoch").build());
            return;
        }
        highestEpoch = command.getEpoch();
        if (world.transfers.takes(id, command, from) || world.streams.takes(id, command, from)) {
            return;
        }
        if (command.hasCopyVolume() || command.hasFillOverlay()) {
            from.dialled(id, new TwinCall())
                    .onNext(Carried.newBuilder()
                            .setSessionId(command.getOperationId())
                            .build());
        }
        if (world.refuses.test(command) || lacksKey(command)) {
            result.setOutcome(Outcome.REFUSED).setMessage("not now").setReasonCode(world.refusalCode);
        } else {
            carryOut(command, result.setOutcome(world.uncertain.test(command) ? Outcome.FAILED : Outcome.DONE));
        }
        if (world.slow.test(command)) {
            world.slowAnswers.add(() -> from.resulted(id, result.build()));
        } else {
            from.resulted(id, result.build());
        }
    }

    private boolean lacksKey(Command command) {
        return command.getStartVm().getDisksList().stream()
                .anyMatch(disk -> !keys.containsAll(KeyIds.in(disk.getVolume())));
    }

    private void carryOut(Command command, CommandResult.Builder result) {
        if (world.storageFails && (command.hasSnapshotRun() || command.hasDeleteVolume())) {
            result.setOutcome(Outcome.FAILED).setMessage("input/output error");
            return;
        }
        switch (command.getKindCase()) {
            case CHANGE_SWITCH -> switches.carryOut(command.getChangeSwitch(), result);
            case CHANGE_HOST_NETWORKS -> ownNetworks.carryOut(command.getChangeHostNetworks(), result);
            case GUARD_RUN -> result.getGuardBuilder().setGeneration(boot).setHeldUntilNanos(Long.MAX_VALUE);
            case PROBE_GUEST -> {
                world.guestCommands.add(command.getProbeGuest().getCommandList());
                if (world.probesFail) {
                    result.setOutcome(Outcome.FAILED).setMessage("connection refused");
                } else if (world.guestExitCode != 0) {
                    result.setOutcome(Outcome.FAILED).setMessage("the command has ended with " + world.guestExitCode);
                }
            }
            case START_VM -> {
                var vm = command.getStartVm();
                vm.getGenerationsList().forEach(lease -> leased.add(vm.getVmId() + "/" + lease.getDatastoreId()));
                if (runs.start(vm, result)) {
                    world.replication.guests.add(vm);
                    world.streams.started(vm);
                    world.repository.served = vm.getServedList();
                    world.started(id, vm.getVmId(), vm.getRun());
                }
            }
            case STOP_VM ->
                runs.stop(command.getStopVm().getVmId(), command.getStopVm().getRun(), result);
            case SHUT_DOWN_VM -> {
                var asked = command.getShutDownVm();
                if (!runs.runs(asked.getVmId(), asked.getRun())) {
                    runs.stop(asked.getVmId(), asked.getRun(), result);
                } else if (world.guestsShutDown) {
                    runs.end(asked.getVmId(), asked.getRun(), EndCause.END_CAUSE_COMMANDED, "");
                }
            }
            case PREPARE_INCOMING -> runs.prepare(command.getPrepareIncoming().getVm(), result);
            case MIGRATE_VM -> runs.migrate(command.getMigrateVm(), result);
            case CANCEL_MIGRATION ->
                runs.spend(
                        command.getCancelMigration().getVmId(),
                        command.getCancelMigration().getTargetRun());
            case RESUME_VM -> runs.resume(command.getResumeVm(), result);
            case ACKNOWLEDGE_ENDED ->
                runs.acknowledge(
                        command.getAcknowledgeEnded().getVmId(),
                        command.getAcknowledgeEnded().getRun());
            case PROBE_PEER -> result.setPeerAnswer(PeerAnswer.PEER_SILENT);
            case ASK_GUEST -> result.getGuestBuilder().setHostName("twin").addAddresses("192.0.2.7");
            case RESCUE_GUEST -> world.guest.carryOut(command.getRescueGuest(), result);
            case MEASURE_USAGE -> {
                Usage busy = Usage.newBuilder().setCpuCores(0.75).build();
                result.getUsageBuilder().setHost(busy);
                runs.running.keySet().forEach(vm -> result.getUsageBuilder().putVms(vm, busy));
            }
            case MEASURE -> measures.accept(command.getMeasure(), result);
            case SUPPORT_REPORT -> result.setToken(world.supportReport);
            case CEPH -> ceph.accept(command.getCeph(), result.setCephStatus(world.ceph));
            case INSPECT_LUN -> result.setLun(world.lun);
            case STORAGE -> world.storage.answer(command.getStorage(), world.files, result);
            case PROBE_DATASTORE -> {
                var probe = command.getProbeDatastore();
                String place = TwinStorage.place(probe.getDatastore());
                if (probe.getDatastore().getSharedPath().hasNfs() && !world.mountFailure.isEmpty()) {
                    result.setOutcome(Outcome.FAILED).setMessage(world.mountFailure);
                    return;
                }
                if (!probe.getWriteToken().isEmpty()) {
                    world.storage.layOut(probe.getDatastore());
                    world.write(place, probe.getWriteToken().toByteArray());
                }
                result.setToken(blindTo.contains(place) ? ByteString.EMPTY : ByteString.copyFrom(world.read(place)));
            }
            case CREATE_VOLUME -> {
                var volume = command.getCreateVolume();
                make(volume.getFile(), volume.getSizeBytes(), result);
                share(volume.getFormat() == DiskFormat.DISK_SHARED, volume.getFile(), result);
            }
            case COPY_VOLUME -> {
                var volume = command.getCopyVolume();
                world.copies.add(volume);
                make(volume.getFile(), volume.getSizeBytes(), result);
                share(volume.getShared(), volume.getFile(), result);
                if (volume.getMayOverlay() && !world.sharesBlocks) {
                    result.getDiskContentBuilder().setOtherFile("its image");
                    world.overlays.add(volume.getFile());
                }
                if (volume.getRaw() && result.hasDiskContent()) {
                    result.getDiskContentBuilder().setFormat("raw");
                }
            }
            case FILL_OVERLAY ->
                world.filled.add(command.getFillOverlay().getOverlay().getVolume());
            case MIRROR_DISK -> runs.mirror(command.getMirrorDisk(), boot, result);
            case RELEASE_LEASES -> runs.release(command.getReleaseLeases());
            case BACKUP_WORK -> world.repository.answer(id, command.getBackupWork(), result);
            case MAKE_SEED -> {
                world.seeds.putAll(command.getMakeSeed().getContentsMap());
                make(command.getMakeSeed().getFile(), 2880 * 1024, result);
            }
            case SNAPSHOT_RUN -> {
                var work = command.getSnapshotRun().getWork();
                world.snapshot(work);
                result.setGuestFrozen(!world.freezesFail);
            }
            case SAVE_MEMORY -> {
                var save = command.getSaveMemory();
                world.snapshot(save.getWork());
                world.streams.memories.add(save.getWork().getDisks(0).getVolume() + "@"
                        + save.getWork().getTag());
                result.setSavedCpu("emulated qemu64");
                if (save.getSuspend()) {
                    String detail = "suspended: " + save.getWork().getTag() + " " + result.getSavedCpu();
                    runs.end(save.getVmId(), save.getRun(), EndCause.END_CAUSE_COMMANDED, detail);
                }
            }
            case WORK_ON_DISKS -> {
                var vm = command.getWorkOnDisks().getVm();
                if (!runs.start(vm, result) && result.getOutcome() == Outcome.REFUSED) {
                    return;
                }
                command.getWorkOnDisks().getWorkList().forEach(work -> world.snapshot(work));
                if (world.findings.diskWorkLasts) {
                    return;
                }
                String failure = world.findings.diskWorkFailure;
                EndCause cause = failure.isEmpty() ? EndCause.END_CAUSE_DISKS_DONE : EndCause.END_CAUSE_DISKS_FAILED;
                runs.end(vm.getVmId(), vm.getRun(), cause, failure);
            }
            case REPLICATE -> {
                // Without the commit, no host could show that a database is old.
                if (command.getCommit() > 0) {
                    result.setReplication(world.replication.order(command.getReplicate(), runs, world.clock.get()));
                }
            }
            case RECEIVE_REPLICA -> {
                if (runs.start(command.getReceiveReplica().getVm(), result)) {
                    world.replication.begin(command.getReceiveReplica(), runs);
                }
            }
            case DELETE_VOLUME -> world.files.remove(command.getDeleteVolume().getFile());
            case ERASE_VOLUME -> world.files.remove(command.getEraseVolume().getFile());
            case READ_VM_COPY ->
                result.setToken(world.findings.copies.getOrDefault(command.getReadVmCopy(), ByteString.EMPTY));
            case EXAMINE_DISK, MARK_REPLACED -> world.findings.answer(command, result);
            case INSPECT_DISK -> look(command.getInspectDisk().getDisk(), result);
            default -> {}
        }
    }

    /** A volume that is named so meets an older agent. */
    static void share(boolean asked, String file, CommandResult.Builder result) {
        if (asked) {
            result.getDiskContentBuilder().setFormat("raw").setShared(!file.startsWith("older"));
        }
    }

    private void make(String file, long size, CommandResult.Builder result) {
        if (file.startsWith("unlucky")) {
            result.setOutcome(Outcome.FAILED).setMessage("no space left on device");
        } else {
            world.files.add(file);
            result.setDiskContent(DiskContent.newBuilder().setFormat("qcow2").setSizeBytes(size));
        }
    }

    /** What lies there is told by the volume's name; an ordinary one is a raw disk with a system, as large as said. */
    private void look(Disk disk, CommandResult.Builder result) {
        String volume = disk.getVolume();
        long size = volume.startsWith("terabyte") ? 1L << 40 : Math.clamp(disk.getSizeBytes(), 1 << 20, 1L << 40);
        DiskContent.Builder content =
                DiskContent.newBuilder().setFormat("raw").setSizeBytes(size).setBootRecord(true);
        switch (volume) {
            case "missing" -> result.setOutcome(Outcome.FAILED).setMessage("there is no file missing");
            case "image.qcow2" -> content.setFormat("qcow2");
            case "image.vmdk" -> content.setFormat("vmdk");
            case "overlay" -> content.setFormat("qcow2").setOtherFile("base.qcow2");
            case "blank" -> content.setBootRecord(false);
            default -> {}
        }
        if (world.overlays.contains(volume) && !world.filled.contains(volume)) {
            content.setFormat("qcow2").setOtherFile("its image");
        }
        if (volume.startsWith("old-disk0-")) {
            content.setFormat("qcow2");
        }
        if (volume.startsWith("ungrown")) {
            content.setFormat("qcow2").setSizeBytes(1 << 20);
        }
        result.setDiskContent(content.setDataBytes(volume.startsWith("crammed") ? 900L << 20 : 1 << 20));
        share(
                disk.getFormat() == DiskFormat.DISK_SHARED || disk.getFormat() == DiskFormat.DISK_SHARED_LUN,
                volume,
                result);
    }
}
