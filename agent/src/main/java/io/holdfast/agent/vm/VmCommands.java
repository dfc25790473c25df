package io.holdfast.agent.vm;

import io.holdfast.agent.lease.Leases;
import io.holdfast.agent.passthrough.GivenDevice;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.state.EpochMemory;
import io.holdfast.agent.state.RunJournal;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.system.DyingProcesses;
import io.holdfast.agent.system.HostProcesses;
import io.holdfast.agent.system.QemuProcess;
import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.agent.vm.LocalRun.Transfer;
import io.holdfast.agent.vm.tuning.HugePages;
import io.holdfast.agent.vm.tuning.IoXml;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.AcknowledgeEnded;
import io.holdfast.protocol.agent.ChangeDisc;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Disc;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.ShutDownVm;
import io.holdfast.protocol.agent.SnapshotWork;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StopVm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops runs on command (safety argument, section 1). A start passes these, in this order, and each is
 * checked again as late as possible: epoch, not ended here, no other run here, every disk's lease held in the
 * generation that was meant, ownership record on every datastore, journal; then QEMU is started.
 */
public final class VmCommands {
    private static final Logger LOG = LoggerFactory.getLogger(VmCommands.class);
    private static final long RETRY_MILLIS = 50;
    private static final long ALREADY_THERE_MILLIS = 5000;
    /** Of the machine's own end; the unit's TimeoutStopSec is longer. */
    private static final int LAST_GRACE_MILLIS = 60_000;

    /** What starting and stopping works on. */
    public record Parts(
            String hostId,
            String bootId,
            LocalRuns localRuns,
            RunJournal journal,
            Leases leases,
            Drivers drivers,
            EpochMemory epochs,
            Hypervisor hypervisor,
            HostProcesses processes,
            Adoption adoption,
            RunEnds ends,
            RunFirmware.Registry firmware,
            HugePages hugePages,
            Supplier<DomainXml.Environment> environment,
            Runnable changed) {}

    private final Parts parts;
    private final Admission admission;
    private final DiskWork diskWork;
    private final GuestShutdowns shutdowns;
    private final FirmwareSaver firmware;
    private final CpuModels cpus;
    private final GuestViews views;
    private final SecureBootWatch secureBoot;
    private volatile boolean closed;

    public VmCommands(Parts parts) {
        this.parts = parts;
        admission = new Admission(parts);
        diskWork = new DiskWork(parts);
        shutdowns = new GuestShutdowns(parts);
        cpus = new CpuModels(parts);
        views = new GuestViews(parts, cpus);
        firmware = new FirmwareSaver(parts);
        secureBoot = new SecureBootWatch(
                parts.localRuns(),
                parts.hypervisor(),
                look -> Thread.ofPlatform().daemon().name("secure-boot").start(look));
        parts.ends().beforeReport(firmware::finish);
    }

    /** Needs a thread of its own. */
    public FirmwareSaver firmwareSaver() {
        return firmware;
    }

    /** Adds this host's CPU models, and the firmware that can't be saved. Never waits. */
    public void addHardware(Report.Builder report) {
        cpus.known().ifPresent(report::setCpu);
        report.putAllUnsavedTpms(firmware.unsaved());
    }

    /** Adds to the report's VMs what their guests see. Never waits. */
    public void addGuestViews(Report.Builder report) {
        views.addTo(report);
        report.addAllOldSecureBootVms(secureBoot.outdated(System.nanoTime()));
        parts.hugePages()
                .settleSoon(() -> parts.localRuns().all().stream()
                        .anyMatch(run -> run.awaited() && !parts.localRuns().isReplica(run)));
    }

    public CommandResult start(Command command) {
        return start(command, null);
    }

    /** @param obstacle why the run can't start here, as found beforehand; it ends the run as any failed start does */
    public CommandResult start(Command command, @Nullable String obstacle) {
        return start(command, command.getStartVm(), obstacle, (localRun, xml) -> launch(command, localRun, xml, null));
    }

    /**
     * A start whose QEMU is paused at first.
     *
     * @param definition changes the domain
     * @param goOn lets the guest run, or ends the run
     */
    public CommandResult startPaused(
            Command command, UnaryOperator<String> definition, Function<LocalRun, CommandResult> goOn) {
        return start(command, command.getStartVm(), null, (localRun, xml) -> {
            String changed;
            try {
                changed = definition.apply(xml);
            } catch (IllegalArgumentException e) {
                return launchFailed(
                        command, localRun, new Hypervisor.Failure(String.valueOf(e.getMessage()), false, false));
            }
            return launch(command, localRun, changed, goOn);
        });
    }

    /** A run that works on the VM's disks and has no guest. */
    public CommandResult workOnDisks(Command command, DiskWork.Rewinder rewinder) {
        // It gets no working copy of the firmware: that would be saved over what a revert has brought back.
        StartVm.Builder vm = command.getWorkOnDisks().getVm().toBuilder().clearDevices();
        vm.getHardwareBuilder().setUefi(false).clearTuning();
        command.getWorkOnDisks().getWorkList().stream()
                .filter(SnapshotWork::hasJournal)
                .forEach(work -> vm.addDisks(work.getJournal()).clearHardware().clearLayout());
        return start(command, vm.build(), null, (localRun, xml) -> {
            parts.changed().run();
            diskWork.carryOut(localRun, command.getWorkOnDisks().getWorkList(), rewinder);
            return Results.done(command.getOperationId());
        });
    }

    /** A run of a replica. {@code life} has it end. */
    public CommandResult startReplica(Command command, Consumer<LocalRun> life) {
        // This site need not have the guest's networks or processor yet.
        StartVm vm = command.getReceiveReplica().getVm().toBuilder()
                .clearHardware()
                .clearNics()
                .clearDevices()
                .clearLayout()
                .clearBoot()
                .build();
        return start(command, vm, null, (localRun, xml) -> {
            parts.localRuns().beginsReplica(localRun);
            parts.changed().run();
            life.accept(localRun);
            return Results.done(command.getOperationId());
        });
    }

    /** What a run does once it has been let in. */
    @FunctionalInterface
    private interface Life {
        CommandResult begin(LocalRun localRun, String xml);
    }

    private CommandResult start(Command command, StartVm start, @Nullable String obstacle, Life life) {
        Set<String> datastores = Admission.leasedDatastores(start);
        LocalRun localRun = LocalRun.starting(start.getVmId(), start.getRun(), start.getVmName(), datastores);
        if (livesHere(localRun)) {
            return Results.done(command.getOperationId());
        }
        boolean added = false;
        String xml;
        try {
            if (closed) {
                throw new Admission.Refusal("host-stops", "the host is being shut down");
            }
            admission.checkNotEnded(localRun);
            if (command.hasWorkOnDisks() || command.hasReceiveReplica()) {
                parts.leases().sites().withoutGuest(start);
            }
            admission.checkSiteLease(start);
            added = parts.localRuns().add(localRun);
            if (!added) {
                throw new Admission.Refusal(
                        "other-run-here", "another run of the VM lives here, or the same one is being started");
            }
            if (obstacle != null) {
                throw new IOException(obstacle);
            }
            xml = admission.admit(
                    command.getEpoch(),
                    cpus.fitted(start),
                    localRun,
                    RunJournal.Phase.STARTING,
                    parts.environment().get());
        } catch (Admission.Refusal e) {
            abandon(localRun, added, e.getMessage());
            return refused(command, start, e.code(), e.getMessage());
        } catch (IllegalArgumentException e) {
            abandon(localRun, added, e.getMessage());
            return refused(command, start, "impossible-here", e.getMessage());
        } catch (IOException | RuntimeException e) {
            abandon(localRun, added, e.getMessage());
            return Results.failed(command.getOperationId(), describe(start) + e.getMessage()).toBuilder()
                    .setReasonCode("storage")
                    .setNothingRunning(true)
                    .build();
        }
        return life.begin(localRun, xml);
    }

    private boolean livesHere(LocalRun wanted) {
        return parts.localRuns()
                .find(wanted.vmId())
                .filter(r -> r.run() == wanted.run()
                        && r.transfer() == Transfer.NONE
                        && (r.phase() == Phase.RUNNING
                                || r.phase() == Phase.PAUSED
                                || parts.localRuns().receives(r)))
                .isPresent();
    }

    private CommandResult launch(
            Command command, LocalRun localRun, String xml, @Nullable Function<LocalRun, CommandResult> goOn) {
        parts.localRuns().change(localRun.vmId(), localRun.run(), r -> r.commandedAt(System.nanoTime()));
        parts.changed().run();
        try {
            Overlays.requireBackups(
                    command.getStartVm(), parts.environment().get().datastores());
            create(xml, goOn != null);
        } catch (Hypervisor.Failure e) {
            return launchFailed(command, localRun, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(command.getOperationId(), "the agent is being stopped");
        }
        for (QemuProcess process : parts.processes().scan()) {
            if (process.uuid().equals(localRun.uuid())) {
                parts.adoption().found(localRun, process);
            }
        }
        CommandResult result = goOn == null ? Results.done(command.getOperationId()) : goOn.apply(localRun);
        if (result.getOutcome() != Outcome.DONE) {
            return result;
        }
        parts.adoption().guestRuns(localRun);
        boolean here = parts.localRuns()
                .find(localRun.vmId())
                .filter(r -> r.pid() != 0)
                .isPresent();
        if (!here) {
            parts.ends().gone(localRun);
        }
        parts.changed().run();
        parts.drivers()
                .joined(
                        localRun.vmId(),
                        localRun.run(),
                        command.getStartVm().getDisksList(),
                        parts.environment().get().datastores(),
                        () -> parts.localRuns()
                                .find(localRun.vmId())
                                .filter(r -> r.run() == localRun.run() && r.processLives())
                                .isPresent());
        return result;
    }

    /** Libvirt may need a moment to notice that a killed domain of the same VM is gone, or to free its devices. */
    private void create(String xml, boolean paused) throws Hypervisor.Failure, InterruptedException {
        long deadline = System.nanoTime() + (ALREADY_THERE_MILLIS + parts.ends().lingeringMillis()) * 1_000_000;
        while (true) {
            try {
                parts.hypervisor().create(xml, paused);
                return;
            } catch (Hypervisor.Failure e) {
                if (!e.outcomeUnknown() && IoXml.refusedCardLimits(String.valueOf(e.getMessage()), xml)) {
                    LOG.error("a VM starts without the limit of its network: {}", e.getMessage());
                    create(IoXml.withoutCardLimits(xml), paused);
                    return;
                }
                boolean lingers = e.alreadyThere()
                        || (!e.outcomeUnknown() && GivenDevice.notReleased(String.valueOf(e.getMessage())));
                if (!lingers || System.nanoTime() > deadline) {
                    throw e;
                }
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }

    private CommandResult launchFailed(Command command, LocalRun localRun, Hypervisor.Failure failure) {
        boolean certain = !failure.outcomeUnknown()
                && parts.processes().scan().stream().noneMatch(p -> p.uuid().equals(localRun.uuid()));
        if (certain) {
            abandon(localRun, true, String.valueOf(failure.getMessage()));
        } else {
            parts.localRuns().change(localRun.vmId(), localRun.run(), LocalRun::withUnknownOutcome);
        }
        LOG.warn("VM {} run {} can't be started: {}", localRun.vmId(), localRun.run(), failure.getMessage());
        return Results.failed(command.getOperationId(), describe(command.getStartVm()) + failure.getMessage())
                .toBuilder()
                .setReasonCode("hypervisor")
                .setNothingRunning(certain)
                .build();
    }

    /** No process of this run exists; if it has been written down as being started, its end is too. */
    private void abandon(LocalRun localRun, boolean added, @Nullable String why) {
        if (!added) {
            return;
        }
        parts.journal().ended(localRun.vmId(), localRun.run(), EndCause.END_CAUSE_START_FAILED, String.valueOf(why));
        parts.localRuns().remove(localRun.vmId(), localRun.run());
        parts.changed().run();
    }

    private CommandResult refused(Command command, StartVm start, String code, @Nullable String why) {
        return Results.refused(command.getOperationId(), code, describe(start) + why).toBuilder()
                .setNothingRunning(nothingRunning(start))
                .build();
    }

    private boolean nothingRunning(StartVm start) {
        return parts.localRuns()
                .find(start.getVmId())
                .filter(r -> r.run() == start.getRun())
                .isEmpty();
    }

    private String describe(StartVm start) {
        return "asked to start VM " + start.getVmName() + " run " + start.getRun() + " on host " + parts.hostId()
                + ": ";
    }

    /**
     * Done when the run has ended here, also when it had before. One that was never here will never be started here
     * from now on.
     */
    public CommandResult stop(Command command) {
        if (command.hasShutDownVm()) {
            return shutDown(command);
        }
        StopVm stop = command.getStopVm();
        boolean replica = parts.localRuns()
                .find(stop.getVmId())
                .filter(parts.localRuns()::isReplica)
                .isPresent();
        if (stop.getForce() || replica || parts.leases().frozen(stop.getVmId(), stop.getRun())) {
            kill(stop.getVmId(), stop.getRun(), "destroyed on command");
            return confirmEnd(command, stop.getVmId(), stop.getRun(), "");
        }
        try {
            return switch (shutdowns.withGrace(stop)) {
                case ENDED -> confirmEnd(command, stop.getVmId(), stop.getRun(), "");
                case KILLED -> confirmEnd(command, stop.getVmId(), stop.getRun(), GuestShutdowns.KILLED);
                case REPLACED -> Results.refused(command.getOperationId(), "replaced", "a later order counts");
            };
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(command.getOperationId(), "the agent is being stopped");
        }
    }

    private CommandResult confirmEnd(Command command, String vmId, long run, String how) {
        try {
            if (!awaitEnd(vmId, run, killedMillis())) {
                return Results.failed(
                        command.getOperationId(),
                        "asked to stop VM " + vmId + " run " + run
                                + ": its process can't be killed; the watchdog resets the host if the lease is lost");
            }
            parts.journal().neverStart(vmId, run, parts.bootId());
            return Results.done(command.getOperationId()).toBuilder()
                    .setNothingRunning(true)
                    .setMessage(how)
                    .build();
        } catch (IOException e) {
            return Results.failed(command.getOperationId(), "can't write the run journal: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(command.getOperationId(), "the agent is being stopped");
        }
    }

    /** Never kills. For a run that isn't here it answers as a stop does. */
    private CommandResult shutDown(Command command) {
        ShutDownVm asked = command.getShutDownVm();
        try {
            if (shutdowns.ask(asked.getVmId(), asked.getRun())) {
                return Results.done(command.getOperationId());
            }
        } catch (Hypervisor.Failure e) {
            return Results.failed(command.getOperationId(), String.valueOf(e.getMessage()));
        }
        return confirmEnd(command, asked.getVmId(), asked.getRun(), "");
    }

    /** Kills one run if it's here. */
    public void kill(String vmId, long run, String why) {
        parts.localRuns()
                .change(vmId, run, r -> r)
                .ifPresent(r -> parts.ends().kill(r, EndCause.END_CAUSE_COMMANDED, why));
    }

    /** True when the run isn't here any more. */
    public boolean killAndAwait(String vmId, long run, String why) throws InterruptedException, IOException {
        kill(vmId, run, why);
        boolean ended = awaitEnd(vmId, run, killedMillis());
        if (ended) {
            parts.journal().neverStart(vmId, run, parts.bootId());
        }
        return ended;
    }

    /** Kills every VM and waits until they have ended. */
    public boolean killAll(String why) throws InterruptedException {
        List<LocalRun> all = List.copyOf(parts.localRuns().all());
        all.forEach(r -> parts.ends().kill(r, EndCause.END_CAUSE_COMMANDED, why));
        boolean ended = true;
        for (LocalRun localRun : all) {
            ended &= awaitEnd(localRun.vmId(), localRun.run(), killedMillis());
        }
        return ended;
    }

    /**
     * The host's own end: guests are asked to shut down, all at once, and killed after a minute. Returns when none is
     * left or can be ended.
     */
    public void endAll(ExecutorService workers) {
        closed = true;
        List<Future<?>> stops = new ArrayList<>();
        for (LocalRun localRun : parts.localRuns().all()) {
            Command stop = Command.newBuilder()
                    .setStopVm(StopVm.newBuilder()
                            .setVmId(localRun.vmId())
                            .setRun(localRun.run())
                            .setGraceMillis(LAST_GRACE_MILLIS))
                    .build();
            stops.add(workers.submit(() -> stop(stop)));
        }
        for (Future<?> stop : stops) {
            try {
                stop.get();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            } catch (ExecutionException e) {
                LOG.error("a VM can't be shut down", e.getCause());
            }
        }
    }

    /** Changes what lies in the drive of a run. A disc is only read, so it needs no lease. */
    public CommandResult changeDisc(Command command) {
        ChangeDisc change = command.getChangeDisc();
        String id = command.getOperationId();
        Optional<LocalRun> run =
                parts.localRuns().find(change.getVmId()).filter(r -> r.run() == change.getRun() && r.lasting());
        if (run.isEmpty()) {
            return Results.refused(id, "not-here", "run " + change.getRun() + " of the VM isn't on this host");
        }
        try {
            Disc disc = change.hasDisc() ? change.getDisc() : null;
            Xml drive = HardwareXml.drive(
                    change.getMachine(),
                    change.getSecondDrive() ? 1 : 0,
                    disc,
                    parts.environment().get().datastores());
            StorageLogin.tell(
                    parts.hypervisor(),
                    List.of(change.getDisc().getDatastoreId()),
                    parts.environment().get().datastores());
            parts.hypervisor().changeDevice(run.get().uuid(), drive.toString(), change.getForce());
            return Results.done(id);
        } catch (Hypervisor.Failure | IllegalArgumentException e) {
            return e instanceof Hypervisor.Failure failure && failure.outcomeUnknown()
                    ? Results.failed(id, String.valueOf(e.getMessage()))
                    : Results.refused(id, "not-changed", String.valueOf(e.getMessage()));
        }
    }

    public CommandResult fenceSelf(Command command) {
        try {
            return killAll("fenced on command")
                    ? Results.done(command.getOperationId())
                    : Results.failed(command.getOperationId(), "a VM's process can't be killed");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(command.getOperationId(), "the agent is being stopped");
        }
    }

    public CommandResult acknowledge(Command command) {
        AcknowledgeEnded end = command.getAcknowledgeEnded();
        parts.journal().acknowledged(end.getVmId(), end.getRun());
        return Results.done(command.getOperationId());
    }

    /** False: its process has outlived a kill. */
    public boolean awaitEnd(LocalRun killed) throws InterruptedException {
        return awaitEnd(killed.vmId(), killed.run(), killedMillis());
    }

    private boolean awaitEnd(String vmId, long run, long millis) throws InterruptedException {
        long deadline = System.nanoTime() + millis * 1_000_000;
        while (parts.localRuns().find(vmId).filter(r -> r.run() == run).isPresent()) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            Thread.sleep(10);
        }
        return true;
    }

    /** How long a killed process may take to end. */
    private static long killedMillis() {
        return 20_000 + DyingProcesses.freeingMillis();
    }
}
