package io.holdfast.agent.backup;

import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.libvirt.Virsh;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.state.FirmwareImage;
import io.holdfast.agent.state.TpmStore;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.FirmwareVolume;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.Overlays;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.agent.vm.live.LiveSnapshots;
import io.holdfast.agent.volume.DiskInspection;
import io.holdfast.agent.volume.VolumeFiles;
import io.holdfast.protocol.agent.BackupProgress;
import io.holdfast.protocol.agent.BackupWork;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CreateVolume;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.ListBackups;
import io.holdfast.protocol.agent.PruneBackups;
import io.holdfast.protocol.agent.RestoreDisk;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StoredBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out {@code BackupWork}. Each job has a thread that works and a thread that watches, so a hung repository
 * holds up nothing else.
 */
public final class BackupJobs implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupJobs.class);
    private static final long WATCH_MILLIS = 250;
    private static final long SWEEP_MILLIS = 5000;
    private static final int MOST_JOBS = 32;
    /** A list takes megabytes of the agent's small heap, and any viewer can ask for one. */
    private static final Semaphore WHOLE_LISTS = new Semaphore(2);

    /** The parts of the agent that jobs use. */
    record Host(
            VmCommands.Parts vms,
            LiveSnapshots snapshots,
            DiskInspection disks,
            PullBackups pulls,
            RestingDisks resting) {}

    private record Taking(String location, String vmId, Thread worker) {}

    private final Host host;
    private final VolumeFiles volumes;
    private final Path folders;
    private final Path cache;
    private final Path uploads;
    private final Path checks;
    private final ServedDisks served;
    private final BrowsedDisks browsed;
    private final Map<String, Job> jobs = new ConcurrentHashMap<>();
    /** The backups whose threads still work. */
    private final Map<Job, Taking> takings = new ConcurrentHashMap<>();

    private final Semaphore threads = new Semaphore(MOST_JOBS);

    public BackupJobs(
            VmCommands.Parts vms,
            LiveSnapshots snapshots,
            RestingDisks resting,
            String libvirtUri,
            Path runDirectory,
            Path stateDirectory) {
        Virsh virsh = new Virsh(libvirtUri);
        host = new Host(
                vms,
                snapshots,
                new DiskInspection(vms.hostId(), vms.drivers()),
                new PullBackups(vms.hypervisor(), virsh, vms.localRuns().locks()),
                resting);
        volumes = new VolumeFiles(
                host.disks(), () -> vms.environment().get().datastores().values(), vms.leases());
        folders = runDirectory.resolve("jobs");
        cache = stateDirectory.resolve("restic-cache");
        uploads = stateDirectory.resolve("site-files");
        checks = stateDirectory.resolve("repository-checks");
        browsed = new BrowsedDisks(runDirectory.resolve("browsed"), cache);
        served = new ServedDisks(vms, virsh, runDirectory.resolve("served"), cache);
    }

    /** Serves the backups that lie under the overlays of a run. Gives the reason if it can't. */
    public @Nullable String serve(StartVm start) {
        return served.before(start);
    }

    /** A live move comes first: gives up the VM's backup. True: the guest may be frozen, and must not move now. */
    public boolean giveWayToMove(String uuid) {
        // In this order: a backup that begins later sees the move, and one that is beginning counts as frozen.
        if (host.snapshots().freezing(uuid)) {
            return true;
        }
        host.pulls().cancel(uuid, "the VM is being moved to another host");
        return false;
    }

    /** Never waits. */
    public CommandResult answer(Command command) {
        BackupWork work = command.getBackupWork();
        String id = command.getOperationId();
        if (command.getEpoch() < host.vms().epochs().highest()) {
            return Results.refused(id, "epoch-old", "a manager of a higher epoch leads now");
        }
        Job job = work.hasSignal()
                ? jobs.get(work.getJobId())
                : jobs.computeIfAbsent(work.getJobId(), key -> begin(work, command.getEpoch()));
        if (job == null) {
            return Results.failed(id, "the agent has restarted, or has given the job up");
        }
        switch (work.getSignal()) {
            case BACKUP_COMMIT -> job.commit(work.getSignature());
            case BACKUP_CANCEL -> job.fail("the job was cancelled");
            case BACKUP_POLL, UNRECOGNIZED -> {}
        }
        CommandResult result = job.asked(id, work);
        if (work.hasSignal() && result.getBackupProgress().getFinished()) {
            jobs.remove(work.getJobId());
        }
        if (work.hasSignal() || !result.hasBackupProgress()) {
            return result;
        }
        return result.toBuilder()
                .setBackupProgress(result.getBackupProgress().toBuilder().setHostname(Leftovers.readHostname()))
                .build();
    }

    private Job begin(BackupWork work, long epoch) {
        Job job = new Job(folders.resolve(UUID.randomUUID().toString().substring(0, 8)), epoch);
        if (threads.tryAcquire()) {
            Thread worker = Thread.ofPlatform().daemon().name("backup").unstarted(() -> carryOut(job, work));
            if (work.hasTake()) {
                takings.put(
                        job,
                        new Taking(
                                work.getRepository().getLocation(),
                                work.getTake().getBackup().getVmId(),
                                worker));
            }
            worker.start();
            Thread.ofPlatform().daemon().name("backup-watch").start(() -> watch(job, work, worker));
        } else {
            job.fail("this host has " + MOST_JOBS + " backup jobs already; see whether a repository hangs");
        }
        return job;
    }

    private void carryOut(Job job, BackupWork work) {
        try {
            Files.createDirectories(
                    job.folder(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            job.finish(result(job, work, new Restic(work.getRepository(), job, cache)));
        } catch (IOException | Hypervisor.Failure | IllegalArgumentException e) {
            LOG.warn("backup job {} ({}) failed: {}", work.getJobId(), work.getKindCase(), e.getMessage());
            job.fail(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            job.fail("the agent is being stopped");
        } catch (RuntimeException | Error e) {
            LOG.error("backup job {} failed", work.getJobId(), e);
            job.fail("the agent met an error of its own; its log says more: journalctl -u 'holdfast-agent*'");
        } finally {
            remove(job.folder());
            takings.remove(job);
            threads.release();
        }
    }

    private BackupProgress.Builder result(Job job, BackupWork work, Restic restic)
            throws IOException, InterruptedException, Hypervisor.Failure {

        BackupProgress.Builder result = BackupProgress.newBuilder();
        if (work.hasOpen() || work.hasTake() || work.hasCheck()) {
            result.setResticVersion(restic.version());
        }
        switch (work.getKindCase()) {
            case OPEN -> {
                restic.open(work.getOpen().getCreate());
                if (work.getOpen().getUnlock()) {
                    Leftovers.unlock(restic, work.getOpen().getGone());
                }
            }
            case LIST -> {
                restic.requireServer();
                list(job, restic, work.getList(), result);
            }
            case TAKE -> result.addBackups(new BackupWriter(host, job, restic, work).write());
            case RESTORE -> restore(job, restic, work);
            case AWAIT_COPY -> served.awaitCopy(job, work.getAwaitCopy());
            case PRUNE -> result.addAllPinnedBackupIds(prune(job, restic, work.getPrune()));
            case CHECK ->
                result.setDamage(RepositoryCheck.carryOut(job, work.getRepository(), work.getCheck(), checks));
            case PIN -> Pins.store(restic, job, work.getPin());
            case STORE_FILE -> SiteFiles.store(job, restic, work.getStoreFile(), uploads);
            case FETCH_FILE -> SiteFiles.fetch(job, restic, work.getFetchFile());
            case BROWSE -> browsed.browse(job, restic, work.getBrowse());
            case PROBE_REMOTE -> RemoteServer.probe(job, work.getProbeRemote());
            case MAKE_OVERLAY -> makeOverlay(work.getMakeOverlay(), work.getJobId());
            case RENEW_SERVED -> served.renew(work.getRenewServed());
            case EXPORT_DISKS -> new DiskExport(host, job, work.getExportDisks()).serve();
            case SIGNAL, KIND_NOT_SET -> throw new IOException("this agent doesn't know the job; upgrade it");
        }
        return result;
    }

    /** The backup of a manager that has died would go on for a minute, and leave new layers behind the cleanup. */
    private List<String> prune(Job job, Restic restic, PruneBackups asked) throws IOException, InterruptedException {
        Instant ordered = Instant.now();
        for (Map.Entry<Job, Taking> each : Map.copyOf(takings).entrySet()) {
            Taking taking = each.getValue();
            if (taking.location().equals(restic.location())
                    && asked.getBrokenVmIdsList().contains(taking.vmId())) {
                each.getKey().fail("the manager has given the backup up");
                if (!taking.worker().join(Duration.ofMinutes(1))) {
                    throw new IOException("the broken backup does not end; see whether the repository hangs");
                }
                ordered = Instant.now();
            }
        }
        return Catalogue.prune(restic, job, asked, ordered);
    }

    private static void listAll(Job job, Restic restic, boolean streamed, BackupProgress.Builder result)
            throws IOException, InterruptedException {
        if (!WHOLE_LISTS.tryAcquire(20, TimeUnit.SECONDS)) {
            throw new IOException("this host is reading other lists of backups; try again in a moment");
        }
        try {
            job.streams()
                    .send(out -> Catalogue.inParts(restic, SnapshotList.readOrReuse(restic), job, part -> {
                        for (Catalogue.Entry entry : part.entries()) {
                            if (streamed) {
                                part.judged(entry).writeDelimitedTo(out);
                            } else {
                                result.addBackups(part.judged(entry));
                            }
                        }
                    }));
        } finally {
            WHOLE_LISTS.release();
        }
    }

    private static void list(Job job, Restic restic, ListBackups asked, BackupProgress.Builder result)
            throws IOException, InterruptedException {
        String reference = asked.getBackupId();
        if (reference.isEmpty()) {
            listAll(job, restic, asked.getStreamed(), result);
            return;
        }
        try (SnapshotList list = SnapshotList.readOrReuse(restic)) {
            describe(restic, list, reference, result);
        }
    }

    private static void describe(Restic restic, SnapshotList list, String reference, BackupProgress.Builder result)
            throws IOException, InterruptedException {
        Catalogue claims = Catalogue.of(restic, list, Catalogue.idTag(reference));
        List<StoredBackup> found = claims.entries().stream()
                .filter(entry -> entry.references().contains(reference))
                .map(Catalogue.Entry::backup)
                .toList();
        if (found.size() > 1 && !reference.contains("@")) {
            // Only the manager can tell the true one. It asks again, with that digest.
            result.addAllBackups(found);
            return;
        }
        Catalogue catalogue = Catalogue.of(
                restic, list, Catalogue.vmTag(claims.find(reference).backup()));
        Catalogue.Entry entry = catalogue.find(reference);
        result.addBackups(catalogue.judged(entry))
                .setDefinition(String.valueOf(catalogue.manifest(entry).get("definition")));
    }

    private void makeOverlay(CreateVolume asked, String jobId) throws IOException, InterruptedException {
        volumes.fill(
                asked.getDatastore(), asked.getFile(), asked.getSizeBytes(), jobId, (draft, _) -> Overlays.mark(draft));
    }

    private void restore(Job job, Restic restic, BackupWork work) throws IOException, InterruptedException {
        RestoreDisk asked = work.getRestore();
        Catalogue catalogue = Catalogue.around(restic, asked.getBackupId());
        boolean firmware = asked.getDiskId().equals(FirmwareVolume.DISK_ID);
        Catalogue.Entry entry = firmware
                ? catalogue.find(asked.getBackupId())
                : catalogue.findWhole(asked.getBackupId(), asked.getDiskId());
        if (entry.backup().getEncrypted() && !Encryption.of(asked.getFile())) {
            throw new IOException("the backup is of an encrypted VM, but the new volume is plain; upgrade the manager");
        }
        long sizeBytes = firmware ? FirmwareImage.BYTES : entry.sizeOf(asked.getDiskId());
        // The host's own description has the key of a Ceph pool.
        Datastore datastore = host.vms()
                .environment()
                .get()
                .datastores()
                .getOrDefault(asked.getDatastore().getDatastoreId(), asked.getDatastore());
        if (Encryption.of(asked.getFile()) && !Drivers.of(datastore).abilities().qcow2()) {
            // A LUKS container is zeroed first, which can take hours.
            job.fallsSilent();
        }
        volumes.fill(datastore, asked.getFile(), sizeBytes, work.getJobId(), (draft, room) -> {
            job.at(0);
            if (asked.getOverlay()) {
                served.prepare(work, draft);
            } else {
                try (DiskServer server = DiskServer.writing(job, draft, datastore)) {
                    Layer.Target disk = (data, offset) -> {
                        room.make(offset, data.byteSize());
                        server.disk().writeAhead(data, offset);
                    };
                    if (firmware) {
                        FirmwareState.restore(catalogue.manifest(entry), disk);
                    } else {
                        catalogue.restore(entry, asked.getDiskId(), disk, job);
                    }
                    server.disk().flush();
                }
            }
            Optional<Path> directory = Drivers.of(datastore).directory();
            if (!asked.getFirmwareFor().isEmpty() && directory.isPresent()) {
                FirmwareState.restoreBesideDisk(catalogue.manifest(entry), directory.get(), asked.getFirmwareFor());
            }
            job.check();
        });
    }

    private void watch(Job job, BackupWork work, Thread worker) {
        try {
            while (!worker.join(Duration.ofMillis(WATCH_MILLIS))) {
                if (job.abandoned()) {
                    job.fail("no manager has asked about the job for a minute");
                } else if (job.stuck() && !silentForHours(work)) {
                    job.fail("the repository or the disk has not answered for 15 minutes");
                }
                String vmId = work.hasTake()
                        ? work.getTake().getBackup().getVmId()
                        : work.getExportDisks().getVmId();
                if (!vmId.isEmpty()) {
                    host.pulls().watch(job, DomainXml.uuid(vmId));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Restic shows no progress for these. */
    private static boolean silentForHours(BackupWork work) {
        return work.hasCheck() || (work.hasPrune() && work.getPrune().getBrokenVmIdsCount() == 0);
    }

    /** Cleans up after jobs that broke off, and looks after served disks; for a thread of its own. */
    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(SWEEP_MILLIS);
                served.look();
                host.pulls().sweep();
                browsed.sweep();
                jobs.values().removeIf(Job::abandoned);
                for (Path parent : List.of(folders, uploads, checks)) {
                    String[] left = parent.toFile().list();
                    if (left != null && threads.availablePermits() == MOST_JOBS) {
                        Stream.of(left).map(parent::resolve).forEach(BackupJobs::remove);
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void remove(Path folder) {
        try {
            TpmStore.deleteTree(folder);
        } catch (IOException e) {
            LOG.warn("{} can't be removed: {}", folder, e.getMessage());
        }
    }
}
