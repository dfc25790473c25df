package io.holdfast.agent.vm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills a libvirtd that hangs while a start waits for it (hole L15). A hung daemon could still start the VM at any
 * time, so the start can't simply be given up, and libvirt's call never returns. Guests survive the kill, and systemd
 * starts the daemon again. {@link Inventory} then finds out what became of the start.
 *
 * <p>A call into libvirt's client can stay stuck even then. Only a new process mends that, so the agent ends itself.
 */
public final class HungLibvirtd implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(HungLibvirtd.class);
    private static final Path PID_FILE = Path.of("/run/libvirtd.pid");
    private static final Duration PERIOD = Duration.ofSeconds(2);

    /** 30 s, unless the cluster gives a start more time: on a slow host, a daemon lists no domains during a start. */
    static final int SILENT_LOOKS = 15;

    /** Five minutes: the next daemon may need long to find its guests again. */
    static final int LOOKS_BETWEEN_KILLS = 150;

    /** 10 s. A sound client notices the daemon's death at once. */
    static final int LOOKS_TO_NOTICE = 5;

    private final BooleanSupplier startWaits;
    private final IntSupplier startTimeoutMillis;
    private final Runnable kill;
    private final Runnable restartAgent;
    private boolean connected;
    /** Looks are counted, not time: an agent that stood still itself must not blame the daemon. */
    private int silentLooks;
    /** The silent look that killed the daemon; 0: none has. */
    private int killedAt;

    /**
     * @param excused the run waits for its storage, and so may the daemon: a new one would hang as well
     * @param answers the daemon's keepalive does. Without it, a guest that is leaving waits as a start does
     * @param startTimeoutMillis the cluster's; 0: an older manager does not tell it
     */
    public HungLibvirtd(
            LocalRuns runs, Predicate<LocalRun> excused, BooleanSupplier answers, IntSupplier startTimeoutMillis) {
        this(
                () -> runs.all().stream().anyMatch(run -> waits(run, answers) && !excused.test(run)),
                startTimeoutMillis,
                HungLibvirtd::killDaemon,
                HungLibvirtd::endAgent);
    }

    HungLibvirtd(BooleanSupplier startWaits, IntSupplier startTimeoutMillis, Runnable kill, Runnable restartAgent) {
        this.startTimeoutMillis = startTimeoutMillis;
        this.startWaits = startWaits;
        this.kill = kill;
        this.restartAgent = restartAgent;
    }

    private static boolean waits(LocalRun run, BooleanSupplier answers) {
        return run.pid() == 0 || (run.transfer() == LocalRun.Transfer.OUTGOING && !answers.getAsBoolean());
    }

    /** The daemon has listed its domains. */
    public synchronized void answered() {
        silentLooks = 0;
        killedAt = 0;
        connected = true;
    }

    /** The client has given its connection up, and dials again. */
    public synchronized void disconnected() {
        connected = false;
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

    synchronized void look() {
        if (!startWaits.getAsBoolean()) {
            return;
        }
        silentLooks++;
        long allowed = Math.ceilDiv(startTimeoutMillis.getAsInt(), PERIOD.toMillis());
        if (silentLooks - killedAt >= Math.max(allowed, killedAt == 0 ? SILENT_LOOKS : LOOKS_BETWEEN_KILLS)) {
            killedAt = silentLooks;
            kill.run();
        } else if (killedAt != 0 && silentLooks == killedAt + LOOKS_TO_NOTICE && connected) {
            restartAgent.run();
        }
    }

    private static void endAgent() {
        LOG.error("a call to libvirt is stuck: the agent ends, so that a new one starts; VMs go on");
        Runtime.getRuntime().halt(1);
    }

    private static void killDaemon() {
        try {
            int pid = Integer.parseInt(Files.readString(PID_FILE).strip());
            // The file may be left over from a daemon whose number another process has now.
            if (Files.readString(Path.of("/proc/" + pid + "/comm")).strip().equals("libvirtd")) {
                LOG.error("libvirtd hangs in the middle of a start or a move: it is killed; VMs go on");
                ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
            }
        } catch (IOException | NumberFormatException e) {
            LOG.warn("libvirtd doesn't answer, and its process isn't found: {}", e.getMessage());
        }
    }
}
