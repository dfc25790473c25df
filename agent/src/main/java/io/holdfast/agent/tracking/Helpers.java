package io.holdfast.agent.tracking;

import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.VmCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Knows which QEMUs may hold jobs, nodes or bitmaps of {@link TrackedQemu}, also those of a former agent process. */
final class Helpers {
    private static final Logger LOG = LoggerFactory.getLogger(Helpers.class);

    private final VmCommands.Parts parts;
    private final Path markers;
    /** A lock for each, by the domain's UUID. */
    private final Map<String, Object> marked = new ConcurrentHashMap<>();

    /** @param markers in memory: after a boot no QEMU is left */
    Helpers(VmCommands.Parts parts, Path markers) throws IOException {
        this.parts = parts;
        this.markers = Files.createDirectories(markers);
        for (String uuid : Objects.requireNonNullElse(markers.toFile().list(), new String[0])) {
            marked.put(uuid, new Object());
        }
    }

    /** Before the first helper is made. */
    TrackedQemu begin(LocalRun run) throws IOException {
        marked.putIfAbsent(run.uuid(), new Object());
        Files.writeString(markers.resolve(run.uuid()), "");
        return new TrackedQemu(parts.hypervisor(), run.uuid());
    }

    boolean in(String uuid) {
        return marked.containsKey(uuid);
    }

    /** A name in memory, where a sparse file can be as large as any disk. */
    Path sparse(LocalRun run) {
        return markers.resolve(run.uuid() + ".data");
    }

    /** QEMU waits for the guest's requests when a job begins or ends. Without storage, that freezes the guest. */
    boolean storageAnswers(LocalRun run) {
        return !parts.leases().frozen(run.vmId(), run.run())
                && run.datastores().stream().allMatch(parts.leases()::storageHeld);
    }

    /** Within a turn. What fails stays marked. */
    void remove(LocalRun run) {
        if (marked.get(run.uuid()) instanceof Object lock && storageAnswers(run)) {
            synchronized (lock) {
                try {
                    new TrackedQemu(parts.hypervisor(), run.uuid()).tidy();
                    forget(run.uuid());
                } catch (IOException | Hypervisor.Failure | RuntimeException e) {
                    LOG.warn("the changed block tracking of VM {} can't be tidied yet: {}", run.vmId(), e.getMessage());
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    void forget(String uuid) {
        if (marked.containsKey(uuid) && !markers.resolve(uuid).toFile().delete()) {
            LOG.debug("the marker of VM {} is gone already", uuid);
        }
        marked.remove(uuid);
    }
}
