package io.holdfast.agent.vm.migration;

import com.google.gson.JsonObject;
import io.holdfast.agent.qemu.Qmp;
import io.holdfast.agent.qemu.VmLocks;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.state.RunJournal;
import io.holdfast.agent.system.DyingProcesses;
import io.holdfast.agent.vm.Admission;
import io.holdfast.agent.vm.DiskTurns;
import io.holdfast.agent.vm.DomainNames;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.Hypervisor.Pause;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.agent.vm.LocalRun.Transfer;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.agent.CancelMigration;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.MigrateVm;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.VmState;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The source of live migrations (safety argument, section 1). Only libvirt's answer to this very agent process,
 * together with the reaped QEMU, makes END_CAUSE_MIGRATED; everything less certain is what it is: a guest that runs on,
 * or a crash.
 */
public final class MigrationSource {
    private static final Logger LOG = LoggerFactory.getLogger(MigrationSource.class);
    private static final long SETTLE_MILLIS = 10_000;
    private static final long POLL_MILLIS = 100;
    private static final long GONE_MILLIS = 5000;
    private static final long KILLED_MILLIS = 15_000;
    /** Libvirt has so long to break a migration off in order. Then its way to the target is closed. */
    private static final long ABORT_MILLIS = 5000;
    /** A migration that outlives its cancel for so long has a QEMU that does not answer. */
    private static final long HUNG_NANOS = 30_000_000_000L;

    private static final Pattern KVM_DOMAIN = Pattern.compile("<domain\\b[^>]*\\stype=['\"]kvm['\"]");

    /**
     * What a QEMU before 9 is trusted with, too.
     *
     * @param live an emulated guest runs while its memory is copied
     * @param streams several of them. Such a QEMU may hang when the agent dies meanwhile
     */
    public record OldQemu(boolean live, boolean streams) {}

    private static final class Ongoing {
        final long targetRun;
        final CountDownLatch over = new CountDownLatch(1);
        volatile boolean cancelled;
        volatile long cancelledNanos;
        /** Why the management network had to stand in; empty: it had not. */
        volatile String fellBack = "";

        volatile @Nullable CopyWatch watch;
        volatile PeerTunnels.@Nullable Tunnel tunnel;

        Ongoing(long targetRun) {
            this.targetRun = targetRun;
        }

        /** False: it was cancelled before. */
        synchronized boolean cancel() {
            if (cancelled) {
                return false;
            }
            cancelledNanos = System.nanoTime();
            cancelled = true;
            return true;
        }

        void closeWay() {
            if (tunnel instanceof PeerTunnels.Tunnel open) {
                open.close();
            }
        }
    }

    private final VmCommands.Parts parts;
    private final PeerTunnels tunnels;
    private final Supplier<Map<String, String>> networks;
    private final Executor executor;
    private final OldQemu old;
    private final Predicate<String> frozen;
    private final Admission admission;
    private final Map<String, Ongoing> ongoing = new ConcurrentHashMap<>();
    private final Set<String> settling = ConcurrentHashMap.newKeySet();

    /**
     * @param networks name of each network by its bridge on this host
     * @param executor for settling, which may wait for libvirt
     * @param frozen whether the guest of this UUID may be frozen: at the target nobody would thaw it
     */
    public MigrationSource(
            VmCommands.Parts parts,
            PeerTunnels tunnels,
            Supplier<Map<String, String>> networks,
            Executor executor,
            OldQemu old,
            Predicate<String> frozen) {
        this.frozen = frozen;
        this.old = old;
        this.parts = parts;
        this.tunnels = tunnels;
        this.networks = networks;
        this.executor = executor;
        admission = new Admission(parts);
    }

    public CommandResult migrate(Command command) {
        MigrateVm migrate = command.getMigrateVm();
        String id = command.getOperationId();
        String asked = "on the source: ";
        // A manager that has adopted this move asks for it under another operation. A refusal would end the target.
        if (ongoing.get(migrate.getVmId()) instanceof Ongoing its && its.targetRun == migrate.getTargetRun()) {
            try {
                its.over.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Results.failed(id, "the agent is being stopped");
            }
        }
        Optional<RunJournal.Entry> ended = ended(migrate.getVmId(), migrate.getRun());
        if (ended.isPresent()) {
            return ended(id, asked, ended.get(), migrate.getTargetRun());
        }
        LocalRun localRun;
        Ongoing mine = new Ongoing(migrate.getTargetRun());
        try {
            localRun = begin(command, migrate);
            ongoing.put(localRun.vmId(), mine);
        } catch (Admission.Refusal e) {
            LOG.warn("VM {} run {} isn't handed over: {}", migrate.getVmId(), migrate.getRun(), e.getMessage());
            return Results.refused(id, e.code(), asked + e.text());
        } catch (IOException e) {
            return Results.failed(id, asked + "can't write the run journal: " + e.getMessage());
        }
        parts.changed().run();
        try {
            return handOver(id, asked, migrate, localRun, mine);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(id, "the agent is being stopped");
        } finally {
            mine.over.countDown();
            ongoing.remove(localRun.vmId(), mine);
            notOutgoing(localRun);
            parts.changed().run();
        }
    }

    /** Adds to the report's VMs how far their memory has been copied, or that their QEMU hangs. Never waits. */
    public void addProgress(Report.Builder report) {
        for (int index = 0; index < report.getVmsCount(); index++) {
            Ongoing its = ongoing.get(report.getVms(index).getVmId());
            if (its == null || report.getVms(index).getState() != VmState.VM_MIGRATING) {
                continue;
            }
            if (its.cancelled && System.nanoTime() - its.cancelledNanos > HUNG_NANOS) {
                report.getVmsBuilder(index).setState(VmState.VM_PAUSED).setDetail("its QEMU hangs in a live move");
            } else if (its.watch instanceof CopyWatch watch) {
                watch.seen().ifPresent(report.getVmsBuilder(index)::setMemoryCopy);
            }
        }
    }

    private Optional<RunJournal.Entry> ended(String vmId, long run) {
        return parts.journal().find(vmId, run).filter(e -> e.phase() == RunJournal.Phase.ENDED);
    }

    private static CommandResult ended(String id, String asked, RunJournal.Entry entry, long targetRun) {
        boolean handedOver = entry.cause() == EndCause.END_CAUSE_MIGRATED && entry.spentTarget() == targetRun;
        CommandResult result = handedOver
                ? Results.done(id)
                : Results.refused(
                        id, "run-ended", asked + "the run has ended: " + entry.cause() + " " + entry.detail());
        return result.toBuilder().setNothingRunning(true).build();
    }

    /** From here on the run is being handed over, written down with the run that it is to become. */
    private LocalRun begin(Command command, MigrateVm migrate) throws Admission.Refusal, IOException {
        LocalRun localRun = parts.localRuns()
                .find(migrate.getVmId())
                .filter(r -> r.run() == migrate.getRun())
                .orElseThrow(() -> new Admission.Refusal("not-here", "the run isn't here"));
        admission.checkStillAllowed(command.getEpoch(), migrate.getGenerationsList(), localRun.datastores());
        admission.checkNotSiteFrozen(localRun);
        if (localRun.member()) {
            throw new Admission.Refusal("impossible-here", LocalRun.NEVER_PAUSED);
        }
        if (!localRun.devices().isEmpty()) {
            throw new Admission.Refusal("impossible-here", LocalRun.TIED_TO_DEVICE);
        }
        FormerMounts.refuse(parts, localRun);
        AtomicBoolean begun = new AtomicBoolean();
        parts.localRuns().change(localRun.vmId(), localRun.run(), r -> {
            begun.set(r.lasting() && r.phase() == Phase.RUNNING && r.transfer() == Transfer.NONE);
            return begun.get() ? r.moving(Transfer.OUTGOING) : r;
        });
        if (!begun.get()) {
            throw new Admission.Refusal("not-running", "the run isn't running, or is being moved or ended");
        }
        if (frozen.test(localRun.uuid())) {
            notOutgoing(localRun);
            throw new Admission.Refusal("frozen", "a snapshot of the VM is being taken");
        }
        boolean written = false;
        try {
            written = parts.journal().handOver(localRun.vmId(), localRun.run(), migrate.getTargetRun());
        } finally {
            if (!written) {
                notOutgoing(localRun);
            }
        }
        if (!written) {
            throw new Admission.Refusal(
                    "target-run-spent", "that hand-over has been cancelled, or was tried before and came to nothing");
        }
        return localRun;
    }

    private void notOutgoing(LocalRun localRun) {
        parts.localRuns()
                .change(
                        localRun.vmId(),
                        localRun.run(),
                        r -> r.transfer() == Transfer.OUTGOING ? r.moving(Transfer.NONE) : r);
    }

    private CommandResult handOver(String id, String asked, MigrateVm migrate, LocalRun localRun, Ongoing mine)
            throws InterruptedException {
        try (VmLocks.Held _ = parts.localRuns().locks().hold(VmLocks.Kind.EXTENSION, localRun.vmId())) {
            // The target takes the sizes of thin volumes when the tunnel opens.
            LOG.debug("VM {}: no volume is being extended, and none will be", localRun.vmId());
        }
        try (VmLocks.Held _ = parts.localRuns().locks().hold(VmLocks.Kind.DEVICES, localRun.vmId())) {
            // A move fails when the guest loses a device after its definition was read.
            LOG.debug("VM {}: no device comes or goes, and none will", localRun.vmId());
        }
        try (PeerTunnels.Tunnel tunnel = open(migrate, localRun, mine)) {
            mine.tunnel = tunnel;
            String definition = MigrationXml.of(
                    parts.hypervisor().migratableXml(localRun.uuid()),
                    localRun,
                    migrate.getTargetRun(),
                    tunnel.destination(),
                    networks.get(),
                    parts.environment().get());
            boolean running = old.live() || underKvm(definition) || nineOrLater(localRun);
            if (mine.cancelled) {
                throw new IOException("it was cancelled");
            }
            try (CopyWatch watch =
                    new CopyWatch(parts.hypervisor(), localRun.uuid(), migrate.getLongestPauseMillis()).start()) {
                mine.watch = watch;
                LOG.info("VM {} run {} leaves in {} stream(s)", localRun.vmId(), localRun.run(), tunnel.streams());
                // The target keeps QEMU's log of an encrypted VM in memory, under the name that it knows.
                String vmName = definition.contains("<encryption ")
                        ? tunnel.destination().vmName()
                        : localRun.name();
                String name = DomainNames.domain(vmName, localRun.uuid());
                parts.hypervisor()
                        .migrate(
                                localRun.uuid(),
                                tunnel.uri(),
                                tunnel.memory(),
                                name,
                                definition,
                                running,
                                tunnel.streams());
            }
        } catch (Hypervisor.Failure | IOException | IllegalArgumentException e) {
            LOG.warn("VM {} run {} isn't handed over: {}", localRun.vmId(), localRun.run(), e.getMessage());
            notOutgoing(localRun);
            settle(localRun);
            return Results.failed(id, asked + e.getMessage());
        }
        // An adoption reads the target's run from the end of this text.
        parts.localRuns()
                .change(
                        localRun.vmId(),
                        localRun.run(),
                        r -> r.lasting()
                                ? r.ending(
                                        EndCause.END_CAUSE_MIGRATED,
                                        "handed over to host " + migrate.getTargetHostId() + " as run "
                                                + migrate.getTargetRun())
                                : r);
        awaitEnd(localRun);
        Optional<RunJournal.Entry> end = ended(localRun.vmId(), localRun.run());
        if (end.isEmpty()) {
            return Results.failed(
                    id,
                    asked + "it was handed over, but its process here can't be ended; the watchdog resets the host"
                            + " if the lease is lost");
        }
        CommandResult result = ended(id, asked, end.get(), migrate.getTargetRun());
        return mine.fellBack.isEmpty() || result.getOutcome() != Outcome.DONE
                ? result
                : result.toBuilder()
                        .setReasonCode("fell-back")
                        .setMessage(mine.fellBack)
                        .build();
    }

    private PeerTunnels.Tunnel open(MigrateVm migrate, LocalRun localRun, Ongoing mine)
            throws Hypervisor.Failure, IOException, InterruptedException {
        // Waits for a cut that is under way. No other begins while the run is outgoing.
        DiskTurns turns = parts.localRuns().turns();
        turns.take(localRun.vmId()).close();
        turns.tracker().moves(localRun, migrate.getTargetRun());
        int streams = migrate.getStreams() > 1 && (old.streams() || nineOrLater(localRun)) ? migrate.getStreams() : 1;
        String host = migrate.getTargetHostId();
        try {
            return tunnels.open(
                    new PeerTunnels.Route(host, migrate.getTargetAddress(), streams),
                    migrate.getVmId(),
                    migrate.getTargetRun());
        } catch (PeerTunnels.Unreachable e) {
            if (migrate.getFallbackAddress().isEmpty() || mine.cancelled) {
                throw e;
            }
            mine.fellBack = String.valueOf(e.getMessage());
            LOG.warn("VM {} takes the management network: {}", localRun.vmId(), mine.fellBack);
            return tunnels.open(
                    new PeerTunnels.Route(host, migrate.getFallbackAddress(), streams),
                    migrate.getVmId(),
                    migrate.getTargetRun());
        }
    }

    /** The run is asked, not the host: KVM may have come after its start. */
    static boolean underKvm(String definition) {
        return KVM_DOMAIN.matcher(definition).find();
    }

    /** The process is asked, not the installed program: it may be older. */
    private boolean nineOrLater(LocalRun localRun) throws Hypervisor.Failure {
        return emulatesLive(Qmp.of(parts.hypervisor(), localRun.uuid()));
    }

    /** Before 9.0, QEMU loses pages that an emulated guest writes during the copy. */
    static <X extends Exception> boolean emulatesLive(Qmp<X> qemu) throws X {
        return qemu.send("query-version").value() instanceof JsonObject version
                && version.getAsJsonObject("qemu").get("major").getAsInt() >= 9;
    }

    /** Libvirt has ended the process; one that's still there is killed, for the guest isn't in it any more. */
    private void awaitEnd(LocalRun localRun) throws InterruptedException {
        if (!isGone(localRun, GONE_MILLIS)) {
            parts.localRuns()
                    .find(localRun.vmId())
                    .filter(r -> r.run() == localRun.run())
                    .ifPresent(r -> parts.ends().kill(r, EndCause.END_CAUSE_MIGRATED, r.detail()));
            isGone(localRun, KILLED_MILLIS + DyingProcesses.freeingMillis());
        }
    }

    private boolean isGone(LocalRun localRun, long millis) throws InterruptedException {
        long deadline = System.nanoTime() + millis * 1_000_000;
        while (parts.localRuns()
                .find(localRun.vmId())
                .filter(r -> r.run() == localRun.run())
                .isPresent()) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            Thread.sleep(10);
        }
        return true;
    }

    /** In any case DONE, when the journal has it. */
    public CommandResult cancel(Command command) {
        CancelMigration cancel = command.getCancelMigration();
        try {
            parts.journal().spend(cancel.getVmId(), cancel.getRun(), cancel.getTargetRun());
        } catch (IOException e) {
            return Results.failed(command.getOperationId(), "can't write the run journal: " + e.getMessage());
        }
        Ongoing its = ongoing.get(cancel.getVmId());
        Optional<LocalRun> localRun = parts.localRuns()
                .find(cancel.getVmId())
                .filter(r -> r.run() == cancel.getRun() && r.transfer() == Transfer.OUTGOING);
        if (its != null && localRun.isPresent() && its.cancel()) {
            // The monitor of a QEMU without its disks hangs, and the caller's workers also kill runs.
            Thread.ofPlatform().daemon().name("migration-abort").start(() -> breakOff(localRun.get(), its));
            Thread.ofPlatform().daemon().name("migration-cut").start(() -> cutUnlessOver(its));
        }
        return Results.done(command.getOperationId());
    }

    /** Libvirt may wait for a target that hangs. To lose it is as harmless as a break of the network. */
    private static void cutUnlessOver(Ongoing its) {
        try {
            if (!its.over.await(ABORT_MILLIS, TimeUnit.MILLISECONDS)) {
                its.closeWay();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void breakOff(LocalRun localRun, Ongoing its) {
        try {
            if (parts.hypervisor().jobActive(localRun.uuid())) {
                parts.hypervisor().abortJob(localRun.uuid());
                return;
            }
        } catch (Hypervisor.Failure e) {
            LOG.warn("the migration of VM {} can't be aborted, its way is closed: {}", localRun.vmId(), e.getMessage());
        }
        its.closeWay();
    }

    /**
     * Called when libvirt's domains have been read: migrations that an earlier agent process began, or whose outcome is
     * unknown, are given up.
     */
    public void settleAll() {
        for (RunJournal.Entry entry : parts.journal().entries()) {
            if (entry.phase() == RunJournal.Phase.OUTGOING && !ongoing.containsKey(entry.vmId())) {
                parts.localRuns()
                        .find(entry.vmId())
                        .filter(r -> r.run() == entry.run() && r.transfer() == Transfer.NONE && r.lasting())
                        .ifPresent(r -> executor.execute(() -> settleQuietly(r)));
            }
        }
    }

    private void settleQuietly(LocalRun localRun) {
        try {
            settle(localRun);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * A migration that came to nothing is broken off, and a guest that it left paused runs on: it has not been handed
     * over, so nobody lets it run anywhere else. What can't be settled now is tried again when libvirt's domains are
     * read.
     */
    private void settle(LocalRun localRun) throws InterruptedException {
        if (!settling.add(localRun.vmId())) {
            return;
        }
        try {
            long deadline = System.nanoTime() + SETTLE_MILLIS * 1_000_000;
            while (!settledNow(localRun) && System.nanoTime() < deadline) {
                Thread.sleep(POLL_MILLIS);
            }
        } finally {
            settling.remove(localRun.vmId());
        }
    }

    /** False: not yet. */
    private boolean settledNow(LocalRun localRun) {
        if (parts.localRuns()
                .find(localRun.vmId())
                .filter(r -> r.run() == localRun.run() && r.lasting())
                .isEmpty()) {
            return true;
        }
        try {
            parts.hypervisor().abortJob(localRun.uuid());
            if (parts.hypervisor().jobActive(localRun.uuid())) {
                return false;
            }
            Pause pause = parts.hypervisor().pause(localRun.uuid());
            if (pause == Pause.MIGRATION) {
                parts.hypervisor().resume(localRun.uuid());
                return false;
            }
            parts.localRuns()
                    .change(
                            localRun.vmId(),
                            localRun.run(),
                            r -> r.phase() == Phase.RUNNING || r.phase() == Phase.PAUSED
                                    ? r.in(pause == Pause.NOT ? Phase.RUNNING : Phase.PAUSED)
                                    : r);
            parts.journal().enter(localRun.vmId(), localRun.run(), RunJournal.Phase.RUNNING);
            LOG.info("VM {} run {} stays here", localRun.vmId(), localRun.run());
            parts.changed().run();
            return true;
        } catch (Hypervisor.Failure | IOException e) {
            LOG.warn(
                    "VM {} run {}: its migration isn't settled yet: {}",
                    localRun.vmId(),
                    localRun.run(),
                    e.getMessage());
            return false;
        }
    }
}
