package io.holdfast.agent.backup;

import io.holdfast.agent.libvirt.Virsh;
import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.system.Program;
import io.holdfast.agent.vm.DomainNames;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.Overlays;
import io.holdfast.agent.vm.StorageLogin;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.agent.BackupWork;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.RemoteDisk;
import io.holdfast.protocol.agent.RestoreDisk;
import io.holdfast.protocol.agent.ServedDisk;
import io.holdfast.protocol.agent.StartVm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The backups that VMs of this host have started from. The VM's own QEMU copies each into its overlay, so the overlay
 * has no second writer. This needs no manager: the host begins the copy, repeats it after an error, and cleans up.
 */
final class ServedDisks {
    private static final Logger LOG = LoggerFactory.getLogger(ServedDisks.class);
    private static final long WAITS_FOR_RUN_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long STANDS_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long POLL_MILLIS = 250;
    /** QEMU connects to a new server only after a read has failed, and then pauses for up to 16 s between attempts. */
    private static final int TRIES_TO_CONNECT = 6;

    private final VmCommands.Parts vms;
    private final BlockPulls pulls;
    private final Path folders;
    private final Path cache;
    private final Map<String, Copy> copies = new ConcurrentHashMap<>();

    /** What this agent process has seen of one overlay. Whoever holds the lock may change its server. */
    private static final class Copy {
        private final ReentrantLock lock = new ReentrantLock();
        /** Starts that are still serving their VM's disks. The later disks may take minutes. */
        private final AtomicInteger starts = new AtomicInteger();

        private volatile long keptUntilNanos = System.nanoTime();
        /** Copy jobs that were begun since the last progress, or since the server's start. */
        private int tries;

        private volatile long movedNanos = System.nanoTime();
        private volatile double share;
        private volatile String problem = "";
    }

    ServedDisks(VmCommands.Parts vms, Virsh virsh, Path folders, Path cache) {
        this.vms = vms;
        pulls = new BlockPulls(vms, virsh);
        this.folders = folders;
        this.cache = cache;
    }

    private Copy copy(String key) {
        return copies.computeIfAbsent(key, same -> new Copy());
    }

    /** Proves that the backup can be served, and marks the empty draft as its overlay. */
    void prepare(BackupWork work, Image draft) throws IOException, InterruptedException {
        RestoreDisk asked = work.getRestore();
        serve(
                ServedDisk.newBuilder()
                        .setOverlay(Disk.newBuilder()
                                .setDatastoreId(asked.getDatastore().getDatastoreId())
                                .setVolume(asked.getFile()))
                        .setRepository(work.getRepository())
                        .setBackupId(asked.getBackupId())
                        .setDiskId(asked.getDiskId())
                        .build(),
                null);
        Overlays.mark(draft);
    }

    /**
     * Before the run is admitted: the lease keeper must never wait for a run that waits for a repository.
     *
     * @return why the run can't start; null: it can
     */
    @Nullable
    String before(StartVm start) {
        List<Copy> all = start.getServedList().stream()
                .map(order -> copy(Overlays.key(order.getOverlay())))
                .toList();
        all.forEach(copy -> copy.starts.incrementAndGet());
        try {
            for (ServedDisk order : start.getServedList()) {
                if (vms.localRuns().find(start.getVmId()).isEmpty()) {
                    serve(order, DomainNames.domain(start.getVmName(), DomainXml.uuid(start.getVmId())));
                }
            }
            return null;
        } catch (IOException e) {
            boolean remote = start.getServedList().stream().anyMatch(ServedDisk::hasRemote);
            return "its disks are not yet copied back, and " + (remote ? "vSphere" : "their backup")
                    + " can't be read: " + e.getMessage();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "the agent is being stopped";
        } finally {
            for (Copy copy : all) {
                copy.keptUntilNanos = System.nanoTime() + WAITS_FOR_RUN_NANOS;
                copy.starts.decrementAndGet();
            }
        }
    }

    /** @param domain that is about to start on it; null: none */
    private void serve(ServedDisk order, @Nullable String domain) throws IOException, InterruptedException {
        if (!order.hasRepository() && !order.hasRemote()) {
            throw new IOException("the manager can't read the password; its log says why");
        }
        String key = Overlays.key(order.getOverlay());
        BackupServer server = new BackupServer(folders.resolve(key), cache);
        Copy copy = copy(key);
        if (!copy.lock.tryLock(1, TimeUnit.MINUTES)) {
            throw new IOException("this host still waits for the repository");
        }
        try {
            // A late job of a former leader must not take the disk from a VM that runs on it.
            if (!order.getVmId().isEmpty() || server.order().isEmpty()) {
                take(server, order);
            }
            if (!server.runs() || (domain != null && server.socket().ofFormerRelease())) {
                server.start(order);
            }
            if (domain != null) {
                server.socket().allow(domain);
            }
            copy.keptUntilNanos = System.nanoTime() + WAITS_FOR_RUN_NANOS;
            copy.movedNanos = System.nanoTime();
            copy.tries = 0;
            copy.problem = "";
        } finally {
            copy.lock.unlock();
        }
    }

    /** A server must not go on with a login that is replaced or withdrawn. */
    private static void take(BackupServer server, ServedDisk order) throws IOException, InterruptedException {
        boolean other = server.order()
                .filter(former -> !source(former).equals(source(order)))
                .isPresent();
        server.take(order);
        if (order.hasRemote()) {
            RemoteServer.session(server.folder(), order.getRemote()).hear();
        }
        if (other) {
            server.stop();
        }
    }

    private static RemoteDisk source(ServedDisk order) {
        return order.getRemote().toBuilder().clearLoginRefused().build();
    }

    /** Gives a disk that is served here another login. The next look starts its server. */
    void renew(ServedDisk order) throws IOException, InterruptedException {
        String key = Overlays.key(order.getOverlay());
        BackupServer server = new BackupServer(folders.resolve(key), cache);
        Copy copy = copy(key);
        copy.lock.lockInterruptibly();
        try {
            if (server.order().orElse(null) instanceof ServedDisk former) {
                take(server, former.toBuilder().setRemote(order.getRemote()).build());
                copy.problem = "";
                copy.movedNanos = System.nanoTime();
            }
        } finally {
            copy.lock.unlock();
        }
    }

    /** Never waits: each disk gets a thread, because its QEMU or its repository may hang. */
    void look() {
        for (String key : Objects.requireNonNullElse(folders.toFile().list(), new String[0])) {
            Thread.ofPlatform().daemon().name("served-disk").start(() -> look(key, copy(key)));
        }
    }

    private void look(String key, Copy copy) {
        if (!copy.lock.tryLock()) {
            return;
        }
        try {
            look(new BackupServer(folders.resolve(key), cache), copy);
        } catch (IOException | Hypervisor.Failure | IllegalArgumentException e) {
            LOG.warn("the copy into overlay {} is held up: {}", key, e.getMessage());
            copy.problem = String.valueOf(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            copy.lock.unlock();
        }
    }

    private void look(BackupServer server, Copy copy) throws IOException, Hypervisor.Failure, InterruptedException {
        Optional<ServedDisk> order = server.order();
        Optional<LocalRun> run = order.flatMap(served -> vms.localRuns().find(served.getVmId()));
        if (order.isEmpty() || run.isEmpty()) {
            if (copy.starts.get() == 0 && System.nanoTime() - copy.keptUntilNanos > 0) {
                server.remove();
            }
        } else if (run.get().phase() != LocalRun.Phase.STARTING) {
            if (needs(run.get().uuid(), server)) {
                follow(
                        server,
                        order.get(),
                        copy,
                        DomainNames.domain(run.get().name(), run.get().uuid()));
            } else {
                server.remove();
            }
        }
    }

    /** QEMU lets go of the backup when it has copied the last block. */
    private boolean needs(String uuid, BackupServer server) throws Hypervisor.Failure {
        return vms.hypervisor().liveXml(uuid).contains(server.socket().link().toString());
    }

    private static void restart(BackupServer server, ServedDisk order, Copy copy)
            throws IOException, InterruptedException {
        server.start(order);
        copy.tries = 0;
    }

    private void follow(BackupServer server, ServedDisk order, Copy copy, String domain)
            throws IOException, Hypervisor.Failure, InterruptedException {
        // First, because QEMU may wait for the server, and virsh for QEMU.
        if (!server.runs()) {
            restart(server, order, copy);
        }
        server.socket().allow(domain);
        String uuid = DomainXml.uuid(order.getVmId());
        OptionalDouble copied = pulls.share(order.getVmId(), order.getOverlay());
        if (copied.isPresent()) {
            double share = copied.getAsDouble();
            if (share > copy.share) {
                copy.movedNanos = System.nanoTime();
                copy.problem = "";
                copy.tries = 0;
            }
            copy.share = share;
        } else if (needs(uuid, server)) {
            if (copy.tries >= TRIES_TO_CONNECT) {
                copy.problem = "QEMU can't read the source, or can't write to the datastore; it tries again";
            }
            if (order.hasRemote() && RemoteServer.problem(server.folder()) instanceof String why && !why.isEmpty()) {
                copy.problem = why;
            }
            if (copy.tries >= 2 * TRIES_TO_CONNECT) {
                // After a prune, only a new mount finds the data.
                restart(server, order, copy);
                server.socket().allow(domain);
            }
            if (pulls.begin(order.getVmId(), order.getOverlay())) {
                copy.tries++;
            } else {
                copy.movedNanos = System.nanoTime();
            }
        }
    }

    private Path file(ServedDisk order) {
        return pulls.file(order.getOverlay());
    }

    /** Returns when the overlay needs its backup no more, even after a power cut. */
    void awaitCopy(Job job, ServedDisk asked) throws IOException, InterruptedException, Hypervisor.Failure {
        String key = Overlays.key(asked.getOverlay());
        Copy copy = copy(key);
        while (Files.exists(folders.resolve(key)) || starts(asked)) {
            String problem = copy.problem;
            if (!problem.isEmpty() || System.nanoTime() - copy.movedNanos > STANDS_NANOS) {
                throw new IOException(problem.isEmpty() ? "the copy has stood still for a minute" : problem);
            }
            job.at(copy.share);
            Thread.sleep(POLL_MILLIS);
        }
        pulls.flush(asked.getVmId(), asked.getOverlay());
        requireWhole(job, asked);
    }

    private boolean starts(ServedDisk asked) {
        return vms.localRuns()
                .find(asked.getVmId())
                .filter(run -> run.phase() == LocalRun.Phase.STARTING)
                .isPresent();
    }

    /** Believes only the file: it has no mark, its tables name every block, and all that is on stable storage. */
    private void requireWhole(Job job, ServedDisk asked) throws IOException, InterruptedException {
        Program tool = Program.of(
                "qemu-img",
                "map",
                "--force-share",
                "--output=json",
                "--max-length=" + asked.getOverlay().getSizeBytes(),
                Overlays.alone(asked.getOverlay(), vms.environment().get().datastores())
                        .argument());
        Process map = job.own(StorageLogin.tool(tool).dropErrors().start());
        boolean present;
        try (BufferedReader extents = map.inputReader(StandardCharsets.UTF_8)) {
            present = extents.lines().allMatch(extent -> extent.contains("\"present\": true"));
        }
        if (!present || map.waitFor() != 0 || Overlays.marked(file(asked))) {
            throw new IOException("the datastore does not hold all of the disk; stop the VM, and start it again");
        }
        try (FileChannel written = FileChannel.open(file(asked))) {
            written.force(true);
        }
    }
}
