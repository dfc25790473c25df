package io.holdfast.manager.storage.volumes;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.work.Jobs;
import io.holdfast.manager.frame.work.Workers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes what a failed host or manager has left half done, while this manager leads: volumes that were being deleted,
 * and snapshots whose taking or deletion broke off. Nobody can use them, but they hold space.
 *
 * <p>A snapshot waits until its VM runs. Work on the disks of a stopped VM would keep a person from starting it.
 */
public final class LeftoverTimer {
    private static final Logger LOG = LoggerFactory.getLogger(LeftoverTimer.class);
    private static final long LOOK_SECONDS = 2;
    /** The request that began the work, or a client's repetition of it, comes first. */
    private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The pause doubles with each try, up to this. */
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(30);

    private final Clusters clusters;
    private final SnapshotWorks snapshots;
    private final BiConsumer<ClusterLoop, Volume> removeFile;
    private final Workers workers;
    private final Jobs<Object> removals;
    /** By the id of the volume or snapshot. Only the timer's thread uses the map. */
    private final Map<Object, Leftover> leftovers = new HashMap<>();

    /** When the next try is due. */
    private final class Leftover {
        private long pauseNanos = FIRST_PAUSE_NANOS;
        private volatile long sinceNanos = workers.now().monotonicNanos();
    }

    private LeftoverTimer(
            Clusters clusters, SnapshotWorks snapshots, BiConsumer<ClusterLoop, Volume> removeFile, Workers workers) {
        this.clusters = clusters;
        this.snapshots = snapshots;
        this.removeFile = removeFile;
        this.workers = workers;
        removals = workers.jobs("leftover-removal");
    }

    /**
     * Looks for leftovers.
     *
     * @param removeFile has a host remove a volume's file, and throws {@link ProblemException} when that fails
     */
    public static void start(
            Clusters clusters, SnapshotWorks snapshots, BiConsumer<ClusterLoop, Volume> removeFile, Workers workers) {
        LeftoverTimer timer = new LeftoverTimer(clusters, snapshots, removeFile, workers);
        workers.every("leftovers", Duration.ofSeconds(LOOK_SECONDS), timer::look);
    }

    private void look() {
        Map<Object, Runnable> found = new HashMap<>();
        clusters.all().stream().filter(loop -> loop.state().leading()).forEach(loop -> find(loop, found));
        leftovers.entrySet().removeIf(each -> !removals.underWay(each.getKey()) && !found.containsKey(each.getKey()));
        found.forEach(this::tryIfDue);
    }

    private void find(ClusterLoop loop, Map<Object, Runnable> found) {
        State state = loop.state();
        SnapshotWorks.Store store = SnapshotWorks.Store.unasked(loop);
        for (Volume volume : state.volumes().values()) {
            // With a source, a QEMU still has to let go of the volume. A clone may still read the firmware of its
            // deleted original.
            if (volume.stage() == Volume.Stage.DELETING
                    && volume.source() == null
                    && state.volumes().values().stream().noneMatch(volume::readBy)) {
                found.put(volume.id(), () -> {
                    removeFile.accept(loop, volume);
                    store.carryOut("ForgetVolume", new Request.ForgetVolume(volume.id()));
                });
            }
        }
        for (Snapshot snapshot : state.snapshots().values()) {
            Placement placement = state.guestPlacement(snapshot.vm());
            if (SnapshotWorks.brokenOff(snapshot) && placement != null && placement.live()) {
                found.put(snapshot.id(), () -> snapshots.deleteBrokenOff(loop, store, snapshot.id()));
            }
        }
        findInDisksOfOthers(loop, found);
    }

    /** Unfinished snapshots of deleted VMs, in disks to which other VMs write now. */
    private void findInDisksOfOthers(ClusterLoop loop, Map<Object, Runnable> found) {
        State state = loop.state();
        Map<List<Object>, List<Snapshot>> byFile = new HashMap<>();
        for (Snapshot snapshot : state.snapshots().values()) {
            if (snapshot.stage() == Snapshot.Stage.DELETING && !state.vms().containsKey(snapshot.vm())) {
                snapshot.disks()
                        .forEach(disk -> byFile.computeIfAbsent(file(disk), _ -> new ArrayList<>())
                                .add(snapshot));
            }
        }
        if (byFile.isEmpty()) {
            return;
        }
        SnapshotWorks.Store store = SnapshotWorks.Store.unasked(loop);
        for (Vm vm : state.vms().values()) {
            Placement placement = state.guestPlacement(vm.id());
            // The deletion would pause a guest that has a shared disk.
            for (Disk disk :
                    placement != null && placement.live() && !vm.sharesDisks() ? vm.disks() : List.<Disk>of()) {
                List<Snapshot> left = byFile.get(file(disk));
                if (left != null && !disk.readOnly() && !moves(state, disk)) {
                    found.put(
                            file(disk),
                            () -> left.forEach(each -> snapshots.deleteLeftover(loop, store, each, disk, vm.id())));
                }
            }
        }
    }

    /** Its copy reads the other snapshots, and leaves these behind anyway. */
    private static boolean moves(State state, Disk disk) {
        return state.volumes().values().stream().anyMatch(copy -> copy.isMoveOf(disk));
    }

    private static List<Object> file(Disk disk) {
        return List.of(disk.datastore(), disk.volume());
    }

    private void tryIfDue(Object id, Runnable removal) {
        Leftover leftover = leftovers.computeIfAbsent(id, _ -> new Leftover());
        if (removals.underWay(id) || workers.now().monotonicNanos() - leftover.sinceNanos < leftover.pauseNanos) {
            return;
        }
        leftover.pauseNanos = Math.min(2 * leftover.pauseNanos, LONGEST_PAUSE_NANOS);
        removals.begin(id, () -> {
            try {
                removal.run();
            } catch (ProblemException later) {
                LOG.info("Leftover {} is removed later: {}", id, later.getMessage());
            } finally {
                leftover.sinceNanos = workers.now().monotonicNanos();
            }
        });
    }
}
