package io.holdfast.agent.keeper;

import io.holdfast.agent.state.RunJournal;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.system.DyingProcesses;
import io.holdfast.agent.system.HostProcesses;
import io.holdfast.agent.system.ProcessWatch;
import io.holdfast.agent.system.QemuProcess;
import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.agent.system.StorageSockets;
import io.holdfast.protocol.agent.AgentStatus;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.ProcessId;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The runs that may write on this host: those that the agent has announced, and every QEMU in /proc. An announced run
 * counts until the agent takes it back, or until its QEMU has been seen to end, or to be dying harmlessly, and the
 * kernel holds none of its writes.
 *
 * <p>A read of /proc can hang on a stuck process. So the search has a thread of its own, and questions never wait for
 * it.
 */
final class LivingRuns implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(LivingRuns.class);
    private static final long CALM_MILLIS = 2000;
    /** The least pause between two searches, because the keeper runs at real-time priority. */
    private static final long URGENT_MILLIS = 50;

    private final Supplier<AgentStatus> agent;
    private final Supplier<Welcome> welcome;
    private final HostProcesses processes;
    private final ProcessWatch watch;
    private final StorageSockets sockets;
    private final QueuedWrites queued;
    private final Semaphore wake = new Semaphore(0);
    private final Set<GuardedRun> exited = ConcurrentHashMap.newKeySet();
    private final Set<GuardedRun> found = new HashSet<>();
    private final Set<RunId> ended = new HashSet<>();
    private final DyingProcesses dying = new DyingProcesses();

    LivingRuns(
            Supplier<AgentStatus> agent,
            Supplier<Welcome> welcome,
            HostProcesses processes,
            ProcessWatch watch,
            StorageSockets sockets,
            NfsRequests nfs) {
        this.agent = agent;
        this.welcome = welcome;
        this.processes = processes;
        this.watch = watch;
        this.sockets = sockets;
        queued = new QueuedWrites(welcome, sockets, QueuedWrites.ofKernel(nfs));
    }

    /** A run is listed once as announced, and once more for its QEMU. */
    synchronized List<GuardedRun> all() {
        List<GuardedRun> announced = agent.get().getRunsList();
        Map<ProcessId, GuardedRun> byProcess = new HashMap<>();
        announced.forEach(run -> byProcess.put(run.getProcess(), run));
        List<GuardedRun> all = new ArrayList<>();
        found.forEach(run -> all.add(asAnnounced(run, byProcess.get(run.getProcess()))));
        Set<RunId> over = ended();
        for (GuardedRun run : announced) {
            if (!over.contains(RunId.of(run))) {
                all.add(run);
            }
        }
        return all;
    }

    /** A command line still names the datastores whose leases the run has given back. */
    private static GuardedRun asAnnounced(GuardedRun run, @Nullable GuardedRun announced) {
        return announced == null
                        || !RunId.of(announced).equals(RunId.of(run))
                        || announced.getDatastoresList().containsAll(run.getDatastoresList())
                ? run
                : run.toBuilder()
                        .clearDatastores()
                        .addAllDatastores(announced.getDatastoresList())
                        .build();
    }

    /** The announced runs that have ended. Of one that the agent has killed, only the agent may have the sockets. */
    synchronized Set<RunId> ended() {
        AgentStatus status = agent.get();
        Set<RunId> over = new HashSet<>(ended);
        status.getRunsList().stream()
                .filter(run -> status.getSendingList().contains(run.getProcess()))
                .map(RunId::of)
                .forEach(over::remove);
        return over;
    }

    /** Those of them whose firmware volumes no tool writes any more. */
    synchronized Set<RunId> endedWithWriters() {
        Set<String> written = all().stream().map(GuardedRun::getWritesFor).collect(Collectors.toSet());
        return ended().stream().filter(run -> !written.contains(run.vmId())).collect(Collectors.toSet());
    }

    /**
     * Before a kill, which takes the sockets along. The run must name {@link #withAllDatastores all its datastores}.
     */
    void disconnect(GuardedRun run) {
        if (run.getProcess().getPid() != 0) {
            sockets.resetIfPossible(run.getProcess(), Drivers.ports(welcome.get(), run.getDatastoresList()));
        }
    }

    /** See {@link DyingProcesses#prepare}. */
    void prepareKill(GuardedRun run) {
        dying.prepare(run.getProcess());
    }

    /** Kills the process of a run, if it has one. The run must name all its datastores. */
    void kill(GuardedRun run) {
        if (run.getProcess().getPid() != 0) {
            dying.kill(run.getProcess(), Drivers.writesNoFile(welcome.get(), run.getDatastoresList()));
        }
    }

    /**
     * Adds to each of these runs the datastores that another listing of it names. The command line does not name one
     * that a disk has moved to.
     */
    List<GuardedRun> withAllDatastores(List<GuardedRun> runs) {
        if (runs.isEmpty()) {
            return runs;
        }
        Map<RunId, Set<String>> named = new HashMap<>();
        Stream.concat(runs.stream(), all().stream())
                .forEach(run -> named.computeIfAbsent(RunId.of(run), _ -> new TreeSet<>())
                        .addAll(run.getDatastoresList()));
        return runs.stream()
                .map(run -> run.toBuilder()
                        .clearDatastores()
                        .addAllDatastores(named.getOrDefault(RunId.of(run), Set.of()))
                        .build())
                .toList();
    }

    /** The processes that this keeper has killed, and that write no more although they are not gone. */
    List<ProcessId> harmless() {
        return dying.harmless();
    }

    /** Whether the search has found the processes of all these runs, so that their ends will be noticed. */
    synchronized boolean follows(List<GuardedRun> runs) {
        Set<ProcessId> followed = found.stream().map(GuardedRun::getProcess).collect(Collectors.toSet());
        return runs.stream().map(GuardedRun::getProcess).allMatch(followed::contains);
    }

    /** Has /proc searched soon. */
    void hurry() {
        wake.release();
    }

    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(URGENT_MILLIS);
                if (wake.tryAcquire(CALM_MILLIS, TimeUnit.MILLISECONDS)) {
                    wake.drainPermits();
                }
                try {
                    search();
                } catch (RuntimeException e) {
                    LOG.error("the search for VMs failed; it's tried again", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void search() {
        for (QemuProcess process : processes.scan()) {
            QemuProcess.Placement placement = process.placement().orElseThrow();
            GuardedRun run = GuardedRun.newBuilder()
                    .setVmId(placement.vmId())
                    .setRun(placement.run())
                    .addAllDatastores(placement.datastores())
                    .setProcess(ProcessId.newBuilder().setPid(process.pid()).setStartTicks(process.startTicks()))
                    .setOwnershipIndex(RunJournal.NO_INDEX)
                    .build();
            follow(run);
        }
        ProcessId former = agent.get().getProcess();
        if (QemuProcesses.startTicks(former.getPid()).orElse(0L) != former.getStartTicks()) {
            // A dead agent gives no run another process. So the announced one is the last, also if it is no QEMU.
            AgentStatus last = agent.get();
            for (GuardedRun run : last.getRunsList()) {
                if (last.getProcess().equals(former)
                        && run.getProcess().getPid() != 0
                        && !ended().contains(RunId.of(run))) {
                    follow(run);
                }
            }
        }
    }

    private void follow(GuardedRun run) {
        if (add(run)) {
            watch.add(run.getProcess().getPid(), run.getProcess().getStartTicks(), () -> exited.add(run));
        }
    }

    /** Takes note of the processes that have ended. Not on the search's thread, which may hang. */
    void settle() {
        Set<ProcessId> harmless = new HashSet<>(harmless());
        harmless.addAll(agent.get().getHarmlessList());
        synchronized (this) {
            found.stream().filter(run -> harmless.contains(run.getProcess())).forEach(exited::add);
        }
        List<IOException> failures = new ArrayList<>();
        for (GuardedRun run : queued.ended(List.copyOf(exited), (_, failure) -> failures.add(failure))) {
            exited.remove(run);
            remove(run);
        }
        if (!failures.isEmpty()) {
            LOG.error("can't tell whether the kernel holds writes of a dead VM; it's tried again", failures.getFirst());
        }
        forgetWithdrawn();
    }

    private synchronized boolean add(GuardedRun run) {
        ended.remove(RunId.of(run));
        return found.add(run);
    }

    private synchronized void remove(GuardedRun run) {
        found.remove(run);
        if (found.stream().map(RunId::of).noneMatch(RunId.of(run)::equals)) {
            ended.add(RunId.of(run));
        }
    }

    private synchronized void forgetWithdrawn() {
        ended.retainAll(agent.get().getRunsList().stream().map(RunId::of).toList());
    }
}
