package io.holdfast.agent.keeper;

import io.holdfast.agent.system.HostProcesses;
import io.holdfast.agent.system.QemuProcess;
import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.agent.system.WatchdogDevice;
import java.io.UncheckedIOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills the VMs that this machine started before it was enrolled under another id. Nobody renews their lease, so the
 * manager counts on the watchdog to end them. The keeper that feeds the watchdog must end them instead.
 *
 * <p>Only the holder of the watchdog kills. The kernel gives the device to one process, so a second keeper that
 * somebody starts by mistake harms nothing. Used by one thread.
 */
public final class FormerIdentity {
    private static final Logger LOG = LoggerFactory.getLogger(FormerIdentity.class);

    private final HostProcesses processes;
    private final WatchdogDevice watchdog;
    private boolean gone;

    public FormerIdentity(HostProcesses processes, WatchdogDevice watchdog) {
        this.processes = processes;
        this.watchdog = watchdog;
    }

    /** Kills what is left. True when the watchdog may be fed: nothing is left, or the first feed has yet to open it. */
    public boolean fenced() {
        if (gone || !watchdog.armed()) {
            return true;
        }
        try {
            List<QemuProcess> left = processes.ofOtherHosts();
            for (QemuProcess process : left) {
                QemuProcesses.kill(process.pid(), process.startTicks());
                LOG.error("VM {} is killed: this machine started it as another host", process.name());
            }
            gone = left.isEmpty();
        } catch (UncheckedIOException e) {
            LOG.error("the VMs of a former host id can't be ended; it's tried again", e);
        }
        return gone;
    }
}
