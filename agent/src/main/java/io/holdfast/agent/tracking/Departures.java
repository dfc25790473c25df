package io.holdfast.agent.tracking;

import io.holdfast.agent.backup.DirtyBitmaps.Node;
import io.holdfast.agent.qemu.OneAtATime;
import io.holdfast.agent.vm.DiskTurns;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.agent.vm.LocalRun.Transfer;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.peer.TrackedDisk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has a run that is about to move or to shut down leave a tracking file. The run ends all the same if that fails. */
final class Departures implements DiskTurns.Tracker {
    private static final Logger LOG = LoggerFactory.getLogger(Departures.class);
    private static final Duration TURN = Duration.ofSeconds(5);
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(10);

    /** The orders to shut one run down. The manager repeats them for as long as the guest ignores them. */
    record Orders(long run, long firstNanos, long lastNanos) {
        /** Replication makes no point during a recording. */
        private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(3);

        private static final long WITHDRAWN_NANOS = TimeUnit.MINUTES.toNanos(1);

        Orders and(Orders next) {
            boolean same = run == next.run && next.lastNanos - lastNanos < WITHDRAWN_NANOS;
            return same ? new Orders(run, firstNanos, next.lastNanos) : next;
        }

        /** @param inGrace such an order is not repeated */
        boolean worthRecording(long nowNanos, boolean inGrace) {
            return nowNanos - firstNanos < LONGEST_NANOS && (inGrace || nowNanos - lastNanos < WITHDRAWN_NANOS);
        }
    }

    private final VmCommands.Parts parts;
    private final Helpers helpers;
    private final TrackingFiles files;
    private final DiskTurns turns;
    private final OneAtATime sweeps =
            new OneAtATime(Thread.ofPlatform().daemon().name("tracking-tidy")::start);

    // Each by the VM's id.
    private final Map<String, Recording> recordings = new ConcurrentHashMap<>();
    private final Map<String, Orders> orders = new ConcurrentHashMap<>();
    private final Map<String, Long> shutDown = new ConcurrentHashMap<>();
    private final Set<String> beginning = ConcurrentHashMap.newKeySet();

    Departures(VmCommands.Parts parts, Helpers helpers, TrackingFiles files) {
        this.parts = parts;
        this.helpers = helpers;
        this.files = files;
        turns = parts.localRuns().turns();
    }

    @Override
    public void shutsDown(LocalRun run) {
        long now = System.nanoTime();
        Orders all = orders.merge(run.vmId(), new Orders(run.run(), now, now), Orders::and);
        if (all.worthRecording(now, false) && run.transfer() == Transfer.NONE && recorded(run.vmId(), 0) != run.run()) {
            begin(run, 0);
        }
    }

    @Override
    public void moves(LocalRun run, long targetRun) {
        begin(run, targetRun);
    }

    @Override
    public boolean records(String vmId) {
        return helpers.in(DomainXml.uuid(vmId));
    }

    /** The run that is being recorded for this end; 0: none. */
    long recorded(String vmId, long targetRun) {
        return recordings.get(vmId) instanceof Recording its && its.targetRun() == targetRun ? its.run() : 0;
    }

    /** The run is being recorded for a shutdown, or has ended so. */
    boolean leavesFile(String vmId, long run) {
        return run != 0 && (recorded(vmId, 0) == run || shutDown.getOrDefault(vmId, 0L) == run);
    }

    /** On a thread of its own, because QEMU or the host's disk may hang. A recording that is late is still right. */
    private void begin(LocalRun run, long targetRun) {
        if (run.phase() == Phase.STARTING || !helpers.storageAnswers(run) || !beginning.add(run.vmId())) {
            return;
        }
        Thread worker = Thread.ofPlatform().daemon().name("tracking-begin").start(() -> {
            try {
                if (helpers.in(run.uuid()) || new TrackedQemu(parts.hypervisor(), run.uuid()).hasBitmaps()) {
                    try (DiskTurns.Turn _ = turns.takeAlone(run.vmId(), TURN)) {
                        record(run, targetRun);
                    }
                }
            } catch (IOException | Hypervisor.Failure | InterruptedException | RuntimeException e) {
                LOG.warn("VM {} run {} will leave no tracking file: {}", run.vmId(), run.run(), e.getMessage());
            } finally {
                beginning.remove(run.vmId());
            }
        });
        try {
            if (!worker.join(LONGEST_DELAY)) {
                LOG.warn("VM {} run {} waits no longer for its changed block tracking", run.vmId(), run.run());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void record(LocalRun run, long targetRun) throws IOException, Hypervisor.Failure, InterruptedException {
        giveUp(run);
        Recording recording = new Recording(run.vmId(), run.run(), targetRun, new ArrayList<>());
        boolean whole = false;
        try {
            TrackedQemu qemu = helpers.begin(run);
            qemu.requireNoJobs();
            for (Map.Entry<DomainDisk, Node> each : qemu.disks().entrySet()) {
                TrackedDisk disk = TrackedQemu.described(each.getKey(), each.getValue());
                if (disk.getBitmapsCount() > 0) {
                    int number = recording.images().size();
                    FileChannel file = qemu.newImage(number, disk);
                    recording.images().add(new Recording.Image(each.getKey(), disk, file));
                    BitmapImage.create(disk, file, files.draft(), helpers.sparse(run));
                    qemu.record(number, disk, each.getValue(), each.getKey().readOnly());
                }
            }
            whole = !recording.images().isEmpty();
        } finally {
            if (whole) {
                recordings.put(run.vmId(), recording);
                parts.changed().run();
            } else {
                recording.close();
                helpers.remove(run);
            }
        }
    }

    /** In this order: without its job, an image misses writes. */
    private void giveUp(LocalRun run) {
        if (recordings.remove(run.vmId()) instanceof Recording recording) {
            recording.close();
        }
        helpers.remove(run);
    }

    /** QEMU would refuse other work. A run that moves or ends refuses that itself, and keeps its recording. */
    void giveWay(String vmId) {
        parts.localRuns()
                .find(vmId)
                .filter(run -> run.lasting() && run.transfer() == Transfer.NONE)
                .ifPresent(this::giveUp);
    }

    /** The run's process is gone. Never waits. */
    void ended(LocalRun run) {
        if (recordings.remove(run.vmId()) instanceof Recording recording) {
            if (recording.run() != run.run()) {
                recording.close();
            } else {
                shutDown.put(run.vmId(), recording.targetRun() == 0 ? run.run() : 0);
                files.write(recording);
            }
        }
        orders.remove(run.vmId());
        helpers.forget(run.uuid());
    }

    /** Tidies up where a run has not ended after all. Never waits. */
    void sweep() {
        for (LocalRun run : parts.localRuns().all()) {
            if (needless(run)) {
                sweeps.hand(
                        run.vmId(),
                        () -> turns.reserve(run.vmId()).ifPresent(turn -> {
                            try (turn) {
                                parts.localRuns()
                                        .find(run.vmId())
                                        .filter(this::needless)
                                        .ifPresent(this::giveUp);
                            }
                        }));
            }
        }
    }

    private boolean needless(LocalRun run) {
        boolean inGrace = run.phase() == Phase.STOPPING;
        if (!helpers.in(run.uuid())
                || run.transfer() != Transfer.NONE
                || run.phase() == Phase.STARTING
                || !(run.lasting() || inGrace)) {
            return false;
        }
        return recorded(run.vmId(), 0) != run.run()
                || !(orders.get(run.vmId()) instanceof Orders all && all.worthRecording(System.nanoTime(), inGrace));
    }
}
