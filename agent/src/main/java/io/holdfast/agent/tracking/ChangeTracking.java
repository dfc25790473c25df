package io.holdfast.agent.tracking;

import io.holdfast.agent.backup.RestingDisks;
import io.holdfast.agent.replication.blocks.Extents;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.agent.vm.live.OwnPauses;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.FormerRun;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.ResumeVm;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.peer.TrackedDisk;
import io.holdfast.protocol.peer.TrackingPiece;
import io.holdfast.protocol.peer.TrackingQuestion;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets dirty bitmaps outlive a live move and an ordered shutdown. The run that ends leaves a tracking file, which only
 * the very next run takes. {@link #run} belongs to a thread of its own.
 */
public final class ChangeTracking implements Runnable, RestingDisks {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeTracking.class);
    private static final long SWEEP_MILLIS = 2000;

    /** The other hosts. */
    public interface Peers {
        /** Copies a tracking file from the former run's host. Gives up within seconds. */
        void fetch(String vmId, FormerRun former, Path into) throws IOException, InterruptedException;
    }

    private record Expected(long targetRun, FormerRun former) {}

    private final VmCommands.Parts parts;
    private final VmCommands vms;
    private final OwnPauses pauses;
    private final Helpers helpers;
    private final TrackingFiles files;
    private final Departures departures;
    private final Map<String, Expected> expected = new ConcurrentHashMap<>();
    private volatile Peers peers = (_, _, _) -> {
        throw new IOException("live migration is off on this host");
    };

    public ChangeTracking(
            VmCommands.Parts parts, VmCommands vms, OwnPauses pauses, Path runDirectory, Path stateDirectory)
            throws IOException {
        this.parts = parts;
        this.vms = vms;
        this.pauses = pauses;
        helpers = new Helpers(parts, runDirectory.resolve("tracking"));
        files = new TrackingFiles(stateDirectory.resolve("tracking"));
        departures = new Departures(parts, helpers, files);
        parts.localRuns().turns().trackWith(departures);
        parts.localRuns().turns().beforeOtherWork(departures::giveWay);
        parts.ends().beforeReport(departures::ended);
    }

    public void fetchFrom(Peers others) {
        peers = others;
    }

    /** Starts a guest. Its QEMU is paused at first only if it has bitmaps to get. */
    public CommandResult start(Command command) {
        StartVm start = command.getStartVm();
        if (!start.hasFormer() && start.getReplicaPoint().isEmpty()) {
            return vms.start(command);
        }
        String uuid = DomainXml.uuid(start.getVmId());
        Inheritance inheritance = new Inheritance(parts, helpers, files, start.getFormer(), 0);
        AtomicBoolean paused = new AtomicBoolean();
        UnaryOperator<String> before = xml -> {
            paused.set(true);
            markPaused(uuid, start.getRun());
            inheritance.reserve(start.getVmId());
            if (start.hasFormer()) {
                inheritance.readStamps(xml);
            }
            return xml;
        };
        try {
            return vms.startPaused(command, before, run -> {
                if (start.getReplicaPoint().isEmpty()) {
                    inheritance.begin(run, () -> true);
                } else {
                    beginPoint(run, start.getReplicaPoint());
                }
                pauses.end(uuid, start.getRun());
                paused.set(false);
                return Results.done(command.getOperationId());
            });
        } finally {
            if (paused.get()) {
                pauses.end(uuid, start.getRun());
            }
            inheritance.finish(true, peers);
        }
    }

    private void markPaused(String uuid, long run) {
        try {
            pauses.begin(uuid, run, false);
        } catch (IOException e) {
            LOG.warn("VM {} would stay paused if the agent died during its start: {}", uuid, e.getMessage());
        }
    }

    private void beginPoint(LocalRun run, String point) {
        try {
            new TrackedQemu(parts.hypervisor(), run.uuid()).beginPoint(point);
        } catch (IOException | Hypervisor.Failure | RuntimeException e) {
            LOG.warn("VM {} starts without changed block tracking: {}", run.vmId(), e.getMessage());
        }
    }

    /** At the source of a live move: the run that will leave a tracking file; 0: none will. */
    public long leaving(String vmId, long targetRun) {
        return departures.recorded(vmId, targetRun);
    }

    /** At the target: the source has said so. */
    public void expect(String vmId, long targetRun, FormerRun former) {
        expected.put(vmId, new Expected(targetRun, former));
    }

    /** @param letRun the last step of a live move */
    public CommandResult resume(Command command, Function<Command, CommandResult> letRun) {
        ResumeVm asked = command.getResumeVm();
        Expected its = expected.get(asked.getVmId());
        if (its == null || its.targetRun() != asked.getRun() || !expected.remove(asked.getVmId(), its)) {
            return letRun.apply(command);
        }
        Inheritance inheritance = new Inheritance(parts, helpers, files, its.former(), its.targetRun());
        boolean runs = false;
        try {
            inheritance.reserve(asked.getVmId());
            incoming(asked)
                    .ifPresent(
                            run -> inheritance.begin(run, () -> incoming(asked).isPresent()));
            CommandResult result = letRun.apply(command);
            runs = result.getOutcome() == Outcome.DONE;
            return result;
        } finally {
            inheritance.finish(runs, peers);
        }
    }

    private Optional<LocalRun> incoming(ResumeVm asked) {
        return parts.localRuns()
                .find(asked.getVmId())
                .filter(run -> run.run() == asked.getRun() && run.transfer() == LocalRun.Transfer.INCOMING)
                .filter(helpers::storageAnswers);
    }

    /** For another host. Throws if that run has left no tracking file here. */
    public TrackingPiece piece(TrackingQuestion asked) throws IOException {
        return files.piece(asked);
    }

    @Override
    public Optional<String> changes(String vmId, long run, Disk disk, Collection<String> bitmaps, Extents.Taker to)
            throws IOException, InterruptedException {
        DomainDisk wanted = DomainDisk.of(disk, parts.environment().get());
        try (FileChannel image = FileChannel.open(
                files.draft(),
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            TrackedDisk found = unpack(vmId, run, wanted, image);
            Optional<String> bitmap =
                    bitmaps.stream().filter(found::containsBitmaps).findFirst();
            if (bitmap.isPresent()) {
                new BitmapImage(image).extents(bitmap.get(), found.getSizeBytes(), to);
            }
            return bitmap;
        }
    }

    @Override
    public String stamp(Disk disk) throws IOException {
        return DomainDisk.of(disk, parts.environment().get()).stamp();
    }

    private TrackedDisk unpack(String vmId, long run, DomainDisk wanted, FileChannel image)
            throws InterruptedException {
        try (TrackingFiles.Reader reader = new TrackingFiles.Reader(files.await(vmId, run))) {
            List<TrackedDisk> disks = reader.disks(vmId, run, 0);
            for (int number = 0; number < disks.size(); number++) {
                TrackedDisk disk = disks.get(number);
                if (disk.getSource().equals(wanted.source()) && disk.getStamp().equals(wanted.stamp())) {
                    reader.unpack(number, disk, image);
                    return disk;
                }
            }
        } catch (IOException e) {
            LOG.info("VM {} run {} has no tracking file: {}", vmId, run, e.toString());
        }
        return TrackedDisk.getDefaultInstance();
    }

    /** Marks the report's runs whose successors should ask for a tracking file. Never waits. */
    public void addTo(Report.Builder report) {
        for (int index = 0; index < report.getVmsCount(); index++) {
            if (departures.leavesFile(
                    report.getVms(index).getVmId(), report.getVms(index).getRun())) {
                report.getVmsBuilder(index).setLeavesTrackingFile(true);
            }
        }
    }

    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(SWEEP_MILLIS);
                departures.sweep();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
