package io.holdfast.agent.keeper;

import io.holdfast.agent.system.Freezer;
import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.protocol.agent.AgentStatus;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.ProcessId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Freezes the guests whose site lease has lapsed, and thaws them when it holds again. The other site has disks of its
 * own, so a write under way does no harm, and a freeze is enough on any storage. Only the thread of the
 * {@link SelfFence} changes anything; questions never wait.
 */
final class SiteFreeze {
    private final Supplier<AgentStatus> agent;
    private final Runnable post;
    private final LongSupplier bootNanos;

    /** From before the freeze until after the thaw, so that the next keeper leaves none frozen. */
    private final Map<ProcessId, GuardedRun> listed = new ConcurrentHashMap<>();

    /** From after the freeze until before the thaw. */
    private final Set<ProcessId> silent = ConcurrentHashMap.newKeySet();

    /** {@code post} publishes {@link #list}. {@code former} is the list of the keeper before. */
    SiteFreeze(List<GuardedRun> former, Supplier<AgentStatus> agent, Runnable post, LongSupplier bootNanos) {
        this.agent = agent;
        this.post = post;
        this.bootNanos = bootNanos;
        former.forEach(run -> listed.put(run.getProcess(), run));
        listed.keySet().stream().filter(SiteFreeze::stands).forEach(silent::add);
    }

    List<GuardedRun> list() {
        return List.copyOf(listed.values());
    }

    /** The run needs no site lease, or has it. */
    boolean held(GuardedRun run) {
        // The clock first: a pause between the two must not make a renewed lease look lost.
        return bootNanos.getAsLong() < agent.get().getSiteLeaseUntilNanosOrDefault(run.getVmId(), Long.MAX_VALUE);
    }

    /** The watchdog may be fed as far as this run is concerned. */
    boolean covered(GuardedRun run) {
        return held(run) || silent.contains(run.getProcess());
    }

    /**
     * Gives the runs that must be killed: they can't be frozen, have no process yet, or have a shared disk or a device.
     *
     * @param parked those share the freezer, and only a wake thaws them
     */
    List<GuardedRun> step(List<GuardedRun> runs, Predicate<GuardedRun> parked) {
        List<GuardedRun> lapsed = runs.stream().filter(run -> !held(run)).toList();
        int before = listed.size();
        lapsed.stream()
                .filter(run -> run.getProcess().getPid() != 0)
                .forEach(run -> listed.putIfAbsent(run.getProcess(), run));
        if (listed.size() != before) {
            post.run();
        }
        List<GuardedRun> doomed = lapsed.stream()
                .filter(run -> !freeze(run.getProcess()) || run.getMember())
                .toList();
        for (GuardedRun run : listed.values()) {
            if (held(run)) {
                silent.remove(run.getProcess());
                // Asked again: from here on, a keeper that hangs starves the watchdog.
                if (held(run) && (parked.test(run) || thaw(run.getProcess()))) {
                    listed.remove(run.getProcess());
                }
            }
        }
        return doomed;
    }

    private boolean freeze(ProcessId process) {
        if (process.getPid() == 0) {
            return false;
        }
        if (!stands(process)) {
            silent.remove(process);
            try {
                Freezer.freeze(process.getPid(), process.getStartTicks());
            } catch (IOException e) {
                return ended(process);
            }
        }
        silent.add(process);
        return true;
    }

    private static boolean thaw(ProcessId process) {
        try {
            Freezer.thaw(process.getPid(), process.getStartTicks());
            return true;
        } catch (IOException e) {
            return ended(process);
        }
    }

    private static boolean stands(ProcessId process) {
        return Freezer.frozen(process.getPid(), process.getStartTicks()) || ended(process);
    }

    private static boolean ended(ProcessId process) {
        return QemuProcesses.startTicks(process.getPid()).orElse(-1L) != process.getStartTicks()
                || QemuProcesses.dying(process.getPid());
    }
}
