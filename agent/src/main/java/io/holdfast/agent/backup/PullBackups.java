package io.holdfast.agent.backup;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.encryption.EncryptedQcow2;
import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.encryption.VolumeKeys;
import io.holdfast.agent.libvirt.Virsh;
import io.holdfast.agent.qemu.VmLocks;
import io.holdfast.agent.replication.blocks.NbdClient;
import io.holdfast.agent.state.TpmStore;
import io.holdfast.agent.system.Program;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.StorageLogin;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.disk.KeyIds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Libvirt's backup jobs in pull mode. QEMU serves the disks as they were at one instant. Before the guest overwrites a
 * block, QEMU copies the block to a scratch file. A full scratch disk would pause the guest, so no job may outlive its
 * reader. A VM's scratch folder exists as long as its job may exist.
 */
final class PullBackups {
    private static final Logger LOG = LoggerFactory.getLogger(PullBackups.class);
    private static final Path SCRATCH = Path.of("/var/lib/libvirt/holdfast-scratch");
    private static final long RESERVE_BYTES = 1L << 30;
    private static final int LIMIT_SECONDS = 30;
    /** Ends the job when the pipe from the agent breaks. Another kind of job, such as a live move, is left alone. */
    private static final String GUARD =
            "read line; virsh -c \"$0\" backup-dumpxml \"$1\" && virsh -c \"$0\" domjobabort \"$1\"";

    private final Hypervisor hypervisor;
    private final Virsh virsh;
    private final VmLocks locks;
    private final Map<String, Reading> readings = new ConcurrentHashMap<>();

    private record Reading(Job job, Process guard) {}

    /** @param name libvirt's, such as vda */
    record Target(String name, String volume, long sizeBytes) {}

    PullBackups(Hypervisor hypervisor, Virsh virsh, VmLocks locks) {
        this.locks = locks;
        this.hypervisor = hypervisor;
        this.virsh = virsh;
    }

    /** Where QEMU serves the disks: in its own folder, which AppArmor allows. */
    Path socket(String uuid) throws Hypervisor.Failure {
        return Path.of(hypervisor.screenSocket(uuid)).resolveSibling("backup.sock");
    }

    /** Holds the present instant of these disks, each under the name of its target. After {@link #prepare}. */
    void begin(Job job, String uuid, List<Target> targets)
            throws IOException, Hypervisor.Failure, InterruptedException {
        try (VmLocks.Held _ = locks.hold(VmLocks.Kind.PULL_BACKUP, uuid)) {
            job.check();
            Path folder = Files.createDirectories(SCRATCH.resolve(uuid));
            checkRoom();
            String keyId = keyId(targets);
            for (Target target : keyId.isEmpty() ? List.<Target>of() : targets) {
                Files.move(
                        job.folder().resolve(target.name()),
                        folder.resolve(target.name()),
                        StandardCopyOption.REPLACE_EXISTING);
            }
            Xml disks = Xml.each(
                    targets,
                    target -> element("disk")
                            .with("name", target.name())
                            .with("backup", "yes")
                            .with("type", "file")
                            .add(element("scratch")
                                    .with("file", folder.resolve(target.name()))
                                    .add(Encryption.xml(keyId))));
            Xml backup = element("domainbackup")
                    .with("mode", "pull")
                    .add(element("server").with("transport", "unix").with("socket", socket(uuid)))
                    .add(element("disks").add(disks));
            Path file = Files.writeString(job.folder().resolve("backup.xml"), backup.toString());
            readings.put(
                    uuid,
                    new Reading(
                            job,
                            Program.of("sh", "-c", GUARD, virsh.uri(), uuid)
                                    .mergeErrors()
                                    .dropOutput()
                                    .start()));
            if (keyId.isEmpty()) {
                virsh.run("backup-begin", uuid, file.toString());
            } else {
                virsh.run("backup-begin", uuid, file.toString(), "--reuse-external");
            }
        }
    }

    /** Makes the scratch files of an encrypted VM, before its guest is frozen. Libvirt would take seconds for each. */
    void prepare(Job job, List<Target> targets) throws IOException, Hypervisor.Failure {
        String keyId = keyId(targets);
        if (!keyId.isEmpty()) {
            StorageLogin.tellKey(hypervisor, keyId);
            for (Target target : targets) {
                Path file = Files.createFile(
                        job.folder().resolve(target.name()),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
                EncryptedQcow2.create(file, target.sizeBytes(), NbdClient.BLOCK, VolumeKeys.passphrase(keyId));
            }
        }
    }

    /** Of all scratch files, because libvirt makes all of them or none. Empty: the disks are plain. */
    private static String keyId(List<Target> targets) {
        return targets.stream()
                .map(Target::volume)
                .filter(Encryption::of)
                .map(KeyIds::of)
                .findFirst()
                .orElse("");
    }

    /**
     * QEMU syncs the scratch files at each flush of the guest, which then waits for two disks. A crash ends the backup
     * anyway. Libvirt has no setting for this.
     */
    static void spareFlushes(DirtyBitmaps vm, String uuid, List<Target> targets) {
        try {
            vm.neverSync(targets.stream()
                    .map(target -> scratchFile(uuid, target.name()).toString())
                    .collect(Collectors.toSet()));
        } catch (IOException e) {
            LOG.warn("the backup slows the flushes of VM {}: {}", uuid, e.getMessage());
        }
    }

    static Path scratchFile(String uuid, String target) {
        return SCRATCH.resolve(uuid).resolve(target);
    }

    /** The scratch space of the VM that has these bitmaps. */
    static Pace.Scratch scratch(DirtyBitmaps vm) {
        return new Pace.Scratch() {
            @Override
            public long copiedBytes() throws IOException {
                return vm.copiedBytes();
            }

            @Override
            public long freeBytes() {
                return SCRATCH.toFile().getUsableSpace() - RESERVE_BYTES;
            }
        };
    }

    private static void checkRoom() throws IOException {
        if (SCRATCH.toFile().getUsableSpace() < RESERVE_BYTES) {
            throw new IOException("less than 1 GiB is free in " + SCRATCH + "; make room there");
        }
    }

    /** Ends libvirt's job if this job has failed or would harm the guest. */
    void watch(Job job, String uuid) {
        if (!reads(job, uuid)) {
            return;
        }
        try {
            checkRoom();
            if (hypervisor.pause(uuid) == Hypervisor.Pause.IO_ERROR) {
                job.fail("a write of the guest has failed; look at its datastore and at " + SCRATCH);
            }
        } catch (IOException | Hypervisor.Failure e) {
            job.fail(String.valueOf(e.getMessage()));
        }
        if (job.failed()) {
            end(job, uuid);
        }
    }

    /** A backup or an export ends with its leader, and must not hold up the next leader's job. */
    void cancelOfEarlierLeader(Job next, String uuid) {
        if (readings.get(uuid) instanceof Reading reading && reading.job().ofEarlierLeaderThan(next)) {
            cancel(uuid, "another manager leads now");
        }
    }

    /** Whether any job reads this VM. */
    boolean busy(String uuid) {
        return readings.containsKey(uuid);
    }

    private boolean reads(Job job, String uuid) {
        Reading reading = readings.get(uuid);
        return reading != null && reading.job().equals(job);
    }

    /** Ends libvirt's job, unless it belongs to another job by now. */
    void end(Job job, String uuid) {
        try (VmLocks.Held _ = locks.hold(VmLocks.Kind.PULL_BACKUP, uuid)) {
            if (reads(job, uuid) || !readings.containsKey(uuid)) {
                release(uuid);
            }
        }
    }

    /** Gives up the backup that reads this VM, if there is one. */
    void cancel(String uuid, String why) {
        try (VmLocks.Held _ = locks.hold(VmLocks.Kind.PULL_BACKUP, uuid)) {
            Reading reading = readings.get(uuid);
            if (reading != null) {
                reading.job().fail(why);
            }
            release(uuid);
        }
    }

    /** Removes what a killed agent, a power cut or an absent libvirtd has left. */
    void sweep() {
        for (String uuid : Objects.requireNonNullElse(SCRATCH.toFile().list(), new String[0])) {
            try (VmLocks.Held _ = locks.hold(VmLocks.Kind.PULL_BACKUP, uuid)) {
                if (uuid.matches("[0-9a-f-]{36}") && !readings.containsKey(uuid)) {
                    release(uuid);
                }
            }
        }
    }

    private void release(String uuid) {
        Reading reading = readings.remove(uuid);
        try {
            if (Files.exists(SCRATCH.resolve(uuid))) {
                abort(uuid);
                TpmStore.deleteTree(SCRATCH.resolve(uuid));
            }
        } catch (IOException | Hypervisor.Failure e) {
            LOG.warn("the backup job of VM {} can't be ended yet: {}", uuid, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (reading != null) {
                reading.guard().destroyForcibly();
            }
        }
    }

    private void abort(String uuid) throws IOException, Hypervisor.Failure, InterruptedException {
        if (hypervisor.domains().stream().noneMatch(domain -> domain.uuid().equals(uuid))
                || !hypervisor.jobActive(uuid)) {
            return;
        }
        // This fails for another kind of job, which is left alone.
        virsh.run("backup-dumpxml", uuid);
        hypervisor.abortJob(uuid);
        for (int waited = 0; hypervisor.jobActive(uuid); waited++) {
            if (waited == LIMIT_SECONDS * 20) {
                throw new IOException("libvirt does not end the job");
            }
            Thread.sleep(50);
        }
    }
}
