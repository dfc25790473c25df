package io.holdfast.agent.vm.migration;

import io.holdfast.agent.lease.CopyGuard;
import io.holdfast.agent.lease.DatastoreLease;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.vm.Admission;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.VmCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A guest keeps the mount on which it has opened its disks. If path and lease have both gone to a copy since, no
 * renewal tells of the guest's storage, and a target on the copy would pass.
 */
final class FormerMounts {
    private FormerMounts() {}

    /** Refuses a run that writes other files than those which its host's leases stand for. */
    static void refuse(VmCommands.Parts parts, LocalRun run) throws Admission.Refusal {
        List<Path> directories = run.datastores().stream()
                .flatMap(id -> Drivers.of(id, parts.environment().get().datastores()).directory().stream())
                .toList();
        List<DatastoreLease> leases = run.datastores().stream()
                .flatMap(id -> parts.leases().find(id).stream())
                .toList();
        if (directories.isEmpty() || leases.isEmpty()) {
            return;
        }
        Optional<Path> left;
        try {
            left = leases.getFirst().copies().bounded(() -> leftBehind(run.pid(), directories));
            if (left.isPresent()) {
                for (DatastoreLease lease : leases) {
                    lease.copies().require();
                }
            }
        } catch (CopyGuard.Copy remounted) {
            return; // The lease has stayed with the guest, and the target looks for it.
        } catch (IOException e) {
            throw new Admission.Refusal("storage", String.valueOf(e.getMessage()));
        }
        if (left.isPresent()) {
            throw new Admission.Refusal(
                    "storage",
                    "there are two copies of " + left.get() + ": the guest writes the one of a former mount;"
                            + " stop the VM, and see to it that the datastore has its latest data");
        }
    }

    /** A file that the process writes, and whose name means another file in the directories now. */
    static Optional<Path> leftBehind(long pid, List<Path> directories) {
        try (Stream<Path> open = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            return open.flatMap(descriptor -> leftBehind(descriptor, directories).stream())
                    .findFirst();
        } catch (IOException ended) {
            return Optional.empty();
        }
    }

    private static Optional<Path> leftBehind(Path descriptor, List<Path> directories) {
        try {
            Path name = Files.readSymbolicLink(descriptor).getFileName();
            if (name == null
                    || !Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
                            .contains(PosixFilePermission.OWNER_WRITE)
                    || !Files.isRegularFile(descriptor)) {
                return Optional.empty();
            }
            Optional<Path> other = Optional.empty();
            for (Path directory : directories) {
                Path file = directory.resolve(name);
                if (Files.exists(file)) {
                    if (Files.isSameFile(descriptor, file)) {
                        return Optional.empty();
                    }
                    other = Optional.of(file);
                }
            }
            return other;
        } catch (IOException closed) {
            return Optional.empty();
        }
    }
}
