package io.holdfast.agent.keeper;

import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.VirtualMachine;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills every VM that has a disk on a datastore whose lease is not held (safety argument, section 4), paused VMs
 * included. It wakes exactly when a lease runs out, and kills again until the process is gone.
 */
final class SelfFence implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(SelfFence.class);
    /** While a VM is uncovered: it's killed again until it has been reaped. */
    private static final long URGENT_NANOS = 20_000_000;
    /** Else: a VM may have been started meanwhile. Losses themselves are waited for exactly. */
    private static final long CALM_NANOS = 200_000_000;

    private final KeptLeases leases;
    private final LivingRuns runs;
    private final Runnable post;
    private final LongSupplier bootNanos;
    private final Map<RunId, VirtualMachine> killed = new ConcurrentHashMap<>();

    /** {@code post} tells the agent of {@link #killed}. */
    SelfFence(KeptLeases leases, LivingRuns runs, Runnable post, LongSupplier bootNanos) {
        this.leases = leases;
        this.runs = runs;
        this.post = post;
        this.bootNanos = bootNanos;
    }

    @Override
    public void run() {
        while (!Thread.interrupted()) {
            long next = leases.nextLossNanos();
            long pause = URGENT_NANOS;
            try {
                pause = tick() ? URGENT_NANOS : CALM_NANOS;
            } catch (RuntimeException e) {
                LOG.error("self-fence failed; it's tried again", e);
            }
            LockSupport.parkNanos(Math.min(pause, next - bootNanos.getAsLong()));
        }
    }

    /** True when a VM is uncovered. */
    private boolean tick() {
        List<GuardedRun> uncovered = uncovered();
        if (!uncovered.isEmpty()) {
            kill(uncovered, EndCause.END_CAUSE_SELF_FENCED, "killed on loss of a lease");
        }
        if (!killed.isEmpty()) {
            Set<RunId> known = runs.all().stream().map(RunId::of).collect(Collectors.toCollection(HashSet::new));
            known.addAll(runs.ended());
            killed.keySet().retainAll(known);
        }
        return !uncovered.isEmpty();
    }

    /** The runs that live without a lease. The watchdog may be fed only while there is none. */
    List<GuardedRun> uncovered() {
        List<GuardedRun> uncovered = new ArrayList<>();
        for (GuardedRun run : runs.all()) {
            for (String datastore : run.getDatastoresList()) {
                if (!leases.held(datastore)) {
                    uncovered.add(run);
                    break;
                }
            }
        }
        return uncovered;
    }

    /**
     * The agent hears the cause first, so that it takes no kill for a crash. The log comes last, because a log can
     * hang.
     */
    void kill(List<GuardedRun> doomed, EndCause cause, String why) {
        List<GuardedRun> news = new ArrayList<>();
        for (GuardedRun run : doomed) {
            VirtualMachine end = VirtualMachine.newBuilder()
                    .setVmId(run.getVmId())
                    .setRun(run.getRun())
                    .setEndCause(cause)
                    .setDetail(why)
                    .build();
            if (killed.putIfAbsent(RunId.of(run), end) == null) {
                news.add(run);
            }
        }
        post.run();
        for (GuardedRun run : doomed) {
            if (run.getProcess().getPid() != 0) {
                QemuProcesses.kill(run.getProcess().getPid(), run.getProcess().getStartTicks());
            }
        }
        runs.hurry();
        news.forEach(run -> LOG.warn("VM {} run {}: {}", run.getVmId(), run.getRun(), why));
    }

    /** The killed runs whose ends the agent has not noted yet. */
    List<VirtualMachine> killed() {
        return List.copyOf(killed.values());
    }
}
