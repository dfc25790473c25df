package io.holdfast.agent.vm.live;

import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.agent.EndCause;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Guests that the agent has paused for their memory, their bitmaps or the growth of a disk. None stays paused when
 * libvirtd is away or the agent dies in between. {@link #run} belongs to a thread of its own.
 */
public final class OwnPauses implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(OwnPauses.class);
    private static final long PERIOD_MILLIS = 1000;
    private static final String LOADS = "loads";

    private final VmCommands.Parts parts;
    private final Path directory;
    private final Set<Path> wanted = ConcurrentHashMap.newKeySet();

    /** @param directory in memory: after a boot no guest is left */
    OwnPauses(VmCommands.Parts parts, Path directory) throws IOException {
        this.parts = parts;
        this.directory = Files.createDirectories(directory);
    }

    private Path marker(String uuid, long run) {
        return directory.resolve(uuid + "." + run);
    }

    /**
     * Before the guest is paused.
     *
     * @param loads it has no memory yet
     */
    public void begin(String uuid, long run, boolean loads) throws IOException {
        wanted.add(marker(uuid, run));
        Files.writeString(marker(uuid, run), loads ? LOADS : "");
    }

    /** Lets the guest go on, now or as soon as that can be done. */
    public void end(String uuid, long run) {
        settle(marker(uuid, run));
        wanted.remove(marker(uuid, run));
    }

    private void settle(Path marker) {
        try {
            boolean loads = Files.exists(marker) && Files.readString(marker).equals(LOADS);
            for (LocalRun run : parts.localRuns().all()) {
                if (marker(run.uuid(), run.run()).equals(marker) && !goOn(run, loads)) {
                    return;
                }
            }
            Files.deleteIfExists(marker);
        } catch (IOException | Hypervisor.Failure later) {
            LOG.warn("guest {} can't be let run yet: {}", marker.getFileName(), later.getMessage());
        }
    }

    /** False: it is to be looked at again. */
    private boolean goOn(LocalRun run, boolean loads) throws Hypervisor.Failure {
        if (loads && !GuestMemory.mayHaveRun(parts, run.vmId(), run.run())) {
            // Let run, it would boot, or go on from half of its memory.
            parts.ends().kill(run, EndCause.END_CAUSE_START_FAILED, "its memory was not loaded to the end");
            return false;
        }
        // A guest that is asked to shut down has to run for that. One that is killed must never run again.
        if (!run.lasting() && run.phase() != LocalRun.Phase.STOPPING) {
            return false;
        }
        if (parts.leases().frozen(run.vmId(), run.run())) {
            return false;
        }
        Hypervisor.Pause pause = parts.hypervisor().pause(run.uuid());
        if (pause == Hypervisor.Pause.WISHED) {
            parts.hypervisor().resume(run.uuid());
            return true;
        }
        // Libvirt may still be making the QEMU that a former agent has asked for.
        return pause == Hypervisor.Pause.NOT || run.phase() != LocalRun.Phase.STARTING;
    }

    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(PERIOD_MILLIS);
                try (DirectoryStream<Path> left = Files.newDirectoryStream(directory)) {
                    for (Path marker : left) {
                        if (!wanted.contains(marker)) {
                            settle(marker);
                        }
                    }
                } catch (IOException e) {
                    LOG.warn("{} can't be read: {}", directory, e.getMessage());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
