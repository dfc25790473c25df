package io.holdfast.agent;

import io.holdfast.agent.system.HostFacts;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRuns;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for KVM again on a host that emulates. When it has come, the agent ends, and systemd starts a new one that
 * tells the managers. Guests go on, and stay emulated until their next start.
 */
final class LateKvm implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(LateKvm.class);
    private static final Duration PERIOD = Duration.ofSeconds(5);

    private final LocalRuns localRuns;
    private final BooleanSupplier usable;
    private final Runnable restartAgent;

    LateKvm(LocalRuns localRuns) {
        this(localRuns, HostFacts::kvmUsable, () -> Runtime.getRuntime().exit(0));
    }

    LateKvm(LocalRuns localRuns, BooleanSupplier usable, Runnable restartAgent) {
        this.localRuns = localRuns;
        this.usable = usable;
        this.restartAgent = restartAgent;
    }

    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(PERIOD);
                look();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void look() {
        if (usable.getAsBoolean()
                && localRuns.all().stream().allMatch(run -> settled(run) || localRuns.receives(run))) {
            LOG.warn("KVM has become usable: the agent ends, so that a new one uses it; VMs go on");
            restartAgent.run();
        }
    }

    /** The end of the agent would break off a start or a live migration. */
    private static boolean settled(LocalRun run) {
        return run.phase() != LocalRun.Phase.STARTING && run.transfer() == LocalRun.Transfer.NONE;
    }
}
