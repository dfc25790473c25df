package io.holdfast.agent.vm;

import io.holdfast.agent.lease.KeeperView;
import io.holdfast.agent.state.RunJournal;
import io.holdfast.agent.state.WelcomeMemory;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.system.DyingProcesses;
import io.holdfast.agent.system.HostProcesses;
import io.holdfast.agent.system.ProcessWatch;
import io.holdfast.agent.system.QemuProcess;
import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.agent.system.StorageSockets;
import io.holdfast.agent.system.WaitingPackets;
import io.holdfast.agent.vm.LocalRun.Transfer;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.ProcessId;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends runs, notices that a process has ended, finds out why, and writes it down. It works while libvirt is dead. A run
 * has ended when its process is gone, a zombie or {@linkplain DyingProcesses harmless}, <em>and</em> the kernel holds
 * none of its queued writes to the storage.
 */
public final class RunEnds {
    private static final Logger LOG = LoggerFactory.getLogger(RunEnds.class);
    private static final long CAUSE_WAIT_MILLIS = 400;
    private static final long POLL_MILLIS = 10;

    /** What libvirt said of an end, by UUID. */
    public record Verdict(EndCause cause, String detail) {}

    private final HostProcesses processes;
    private final LocalRuns localRuns;
    private final RunJournal journal;
    private final ProcessWatch watch;
    private final Executor executor;
    private final WelcomeMemory welcomes;
    private final KeeperView keeper;
    private final Runnable changed;
    private final Map<String, Verdict> verdicts = new ConcurrentHashMap<>();
    private final DyingProcesses dying = new DyingProcesses();
    private final StorageSockets sockets = new StorageSockets();
    /** The harmless processes whose runs have been ended. */
    private final Set<ProcessId> endedEarly = ConcurrentHashMap.newKeySet();

    private volatile Consumer<LocalRun> beforeReport = localRun -> {};

    public RunEnds(
            HostProcesses processes,
            LocalRuns localRuns,
            RunJournal journal,
            ProcessWatch watch,
            Executor executor,
            WelcomeMemory welcomes,
            KeeperView keeper,
            Runnable changed) {
        this.keeper = keeper;
        this.processes = processes;
        this.localRuns = localRuns;
        this.journal = journal;
        this.watch = watch;
        this.executor = executor;
        this.welcomes = welcomes;
        this.changed = changed;
    }

    /** Names work of a few seconds at most, done after a process has been reaped and before its end is reported. */
    public synchronized void beforeReport(Consumer<LocalRun> work) {
        beforeReport = beforeReport.andThen(work);
    }

    /** Libvirt told why a domain stopped. */
    public void told(String uuid, Verdict verdict) {
        verdicts.put(uuid, verdict);
    }

    /**
     * Follows the process of a local run to its end. What libvirt said of an older run, too late for it, is forgotten.
     */
    public void follow(LocalRun localRun) {
        verdicts.remove(localRun.uuid());
        watch.add(localRun.pid(), localRun.startTicks(), () -> executor.execute(() -> processEnded(localRun)));
    }

    /** The process of this run is known to be gone. */
    public void gone(LocalRun localRun) {
        executor.execute(() -> processEnded(localRun));
    }

    /** Kills the process at once and returns; the end is noticed by the watch. May be called again and again. */
    public void kill(LocalRun localRun, EndCause cause, String why) {
        localRuns.change(
                localRun.vmId(),
                localRun.run(),
                r -> r.intended() == EndCause.END_CAUSE_NONE ? r.ending(cause, why) : r);
        if (localRun.pid() != 0) {
            // A disk may have moved since the caller looked.
            LocalRun now =
                    localRuns.change(localRun.vmId(), localRun.run(), r -> r).orElse(localRun);
            sockets.resetIfPossible(id(localRun), Drivers.ports(welcomes.last(), now.datastores()));
            if (sockets.holdPackets(id(localRun))) {
                changed.run();
            }
            // A grant could have the keeper thaw such a guest in the middle of the proof.
            boolean staysFrozen = !keeper.siteFrozen(now.vmId(), now.run());
            dying.kill(id(localRun), staysFrozen && Drivers.writesNoFile(welcomes.last(), now.datastores()));
            endHarmless();
            return;
        }
        boolean found = false;
        for (QemuProcess process : processes.scan()) {
            if (process.uuid().equals(localRun.uuid())) {
                QemuProcesses.kill(process.pid(), process.startTicks());
                found = true;
            }
        }
        if (!found && localRun.transfer() == Transfer.INCOMING) {
            // Nothing of it is here, and nothing follows a process that does not exist. One that libvirt is just
            // making is paused and writes nothing. It is killed when it is seen, for its run has ended.
            gone(localRun);
        }
    }

    /** Ends the runs whose processes, killed by the agent or the keeper, only wait for their memory to be freed. */
    public void endHarmless() {
        Set<ProcessId> harmless = new HashSet<>(harmless());
        harmless.addAll(keeper.board().keeper().getHarmlessList());
        endedEarly.retainAll(harmless);
        for (LocalRun localRun : localRuns.all()) {
            // Work on disks ends its run by itself. Devices are free only when the process is gone.
            if (localRun.phase() != LocalRun.Phase.STARTING
                    && localRun.devices().isEmpty()
                    && harmless.contains(id(localRun))
                    && endedEarly.add(id(localRun))) {
                gone(localRun);
            }
        }
    }

    /** The processes that this agent has killed, and that write no more although they are not gone. */
    public List<ProcessId> harmless() {
        return dying.harmless();
    }

    /** The processes that this agent has killed, and of which the kernel still holds a packet. */
    public List<ProcessId> sending() {
        sockets.review();
        return sockets.sending();
    }

    /** How much longer libvirt may still know a domain whose run has ended. */
    long lingeringMillis() {
        return endedEarly.isEmpty() ? 0 : DyingProcesses.freeingMillis();
    }

    private static ProcessId id(LocalRun localRun) {
        return ProcessId.newBuilder()
                .setPid(localRun.pid())
                .setStartTicks(localRun.startTicks())
                .build();
    }

    private void processEnded(LocalRun localRun) {
        try {
            noteKeepersKill(localRun);
            awaitQueuedWrites(localRun);
            awaitHandOver(localRun);
            if (!localRuns.reap(localRun.vmId(), localRun.run())) {
                return;
            }
            Verdict verdict = verdict(localRun);
            beforeReport.accept(localRun);
            writeDown(localRun.vmId(), localRun.run(), verdict);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** To libvirt, and to an agent that was away, the keeper's kill looks like a crash. */
    private void noteKeepersKill(LocalRun localRun) {
        keeper.killed(localRun.vmId(), localRun.run())
                .ifPresent(end -> localRuns.change(
                        localRun.vmId(),
                        localRun.run(),
                        r -> r.intended() == EndCause.END_CAUSE_NONE || r.intended() == EndCause.END_CAUSE_CRASHED
                                ? r.ending(end.getEndCause(), end.getDetail())
                                : r));
    }

    /** The end is written down and reported. */
    void writeDown(String vmId, long run, Verdict verdict) {
        journal.ended(vmId, run, verdict.cause(), verdict.detail());
        localRuns.remove(vmId, run);
        LOG.info("VM {} run {} has ended: {} {}", vmId, run, verdict.cause(), verdict.detail());
        changed.run();
    }

    private void awaitQueuedWrites(LocalRun localRun) throws InterruptedException {
        List<Integer> ports = Drivers.ports(welcomes.last(), localRun.datastores());
        await(localRun, () -> keeper.board().keeper().getCancelledNfsCount() > 0 ? "cancelled NFS writes" : null);
        await(localRun, () -> queuedWrites(ports));
        await(localRun, () -> unsentPackets(id(localRun)));
    }

    private static void await(LocalRun localRun, Supplier<@Nullable String> obstacle) throws InterruptedException {
        for (boolean said = false; obstacle.get() instanceof String why; said = true) {
            if (!said) {
                LOG.warn("VM {} run {}: waiting for {}", localRun.vmId(), localRun.run(), why);
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private @Nullable String unsentPackets(ProcessId process) {
        return sockets.holdPackets(process)
                        || keeper.board().keeper().getSendingList().contains(process)
                ? "packets that a network card has not sent"
                : null;
    }

    /** Null: the kernel's queues hold none any more. */
    private static @Nullable String queuedWrites(List<Integer> ports) {
        try {
            if (StorageSockets.orphansHoldData(ports)) {
                return "writes that the kernel still holds";
            }
            WaitingPackets.drop();
            return null;
        } catch (IOException e) {
            return "writes that the kernel may hold: " + e.getMessage();
        }
    }

    /** Libvirt ends the source of a migration before it says that the hand-over was complete. */
    private void awaitHandOver(LocalRun localRun) throws InterruptedException {
        while (localRuns
                .find(localRun.vmId())
                .filter(r -> r.run() == localRun.run() && r.transfer() == Transfer.OUTGOING && r.lasting())
                .isPresent()) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    /**
     * The agent's own intention counts most, then libvirt's word, which may come a moment after the process has ended.
     */
    private Verdict verdict(LocalRun localRun) throws InterruptedException {
        LocalRun now = localRuns
                .find(localRun.vmId())
                .filter(r -> r.run() == localRun.run())
                .orElse(localRun);
        long deadline = System.nanoTime() + CAUSE_WAIT_MILLIS * 1_000_000;
        Verdict told = verdicts.remove(localRun.uuid());
        if (now.intended() != EndCause.END_CAUSE_NONE) {
            return new Verdict(now.intended(), now.detail());
        }
        if (now.transfer() == Transfer.INCOMING) {
            return new Verdict(EndCause.END_CAUSE_START_FAILED, "the incoming QEMU ended before the guest was let run");
        }
        while (told == null && System.nanoTime() < deadline) {
            Thread.sleep(POLL_MILLIS);
            told = verdicts.remove(localRun.uuid());
        }
        return told != null ? told : new Verdict(EndCause.END_CAUSE_CRASHED, "QEMU ended, libvirt gave no reason");
    }
}
