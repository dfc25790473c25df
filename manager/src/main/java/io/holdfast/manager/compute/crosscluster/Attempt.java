package io.holdfast.manager.compute.crosscluster;

import io.holdfast.core.Alarm;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.crosscluster.CrossClusterRequest;
import io.holdfast.core.crosscluster.Departure;
import io.holdfast.core.crosscluster.DiskCopy;
import io.holdfast.core.crosscluster.GuestWish;
import io.holdfast.core.crosscluster.Shipment;
import io.holdfast.core.crosscluster.Ties;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.decision.crosscluster.Departures;
import io.holdfast.core.decision.crosscluster.Partners;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Message;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.manager.frame.commit.Commits;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.engine.Submission;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.tasks.Progress;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskText;
import io.holdfast.manager.storage.volumes.SnapshotWorks;
import io.holdfast.manager.storage.volumes.VolumesFeature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One try to take the VMs of an order to another cluster: it copies, pauses the guest or shuts the guests down, copies
 * the rest, and hands all VMs over at once.
 */
final class Attempt extends CopyAttempt {
    /** The guest is down meanwhile, and could run in its own cluster. */
    private static final Duration HAND_OVER_PATIENCE = Duration.ofSeconds(20);

    /** Both hosts speak every second. Only the preparation of a large encrypted volume takes long, before any stop. */
    private static final Duration SILENCE_WHILE_DOWN = Duration.ofMinutes(1);

    /** After a longer round the guest has written enough for another one. */
    private static final Duration SHORT_ROUND = Duration.ofSeconds(20);

    private static final int MOST_ROUNDS = 5;

    private final Map<VmId, List<DiskTransfer>> transfers = new ConcurrentHashMap<>();

    /** The snapshots that the copies of each VM hold. */
    private final Map<VmId, List<SnapshotId>> copied = new ConcurrentHashMap<>();

    private volatile boolean copies;
    private volatile boolean stoppedGuest;
    /** The guest was to pause when this attempt began, so it is not restarted. */
    private boolean promisedPause;

    Attempt(Preflight preflight, VolumesFeature volumes, Task task) {
        super(preflight, volumes, task);
    }

    @Override
    boolean stoppedGuest() {
        return stoppedGuest;
    }

    @Override
    void run() throws InterruptedException {
        Datastore datastore = awaitVerdict();
        begin(datastore);
        // Those that are off go first, so that no guest is down while whole disks are copied.
        List<VmId> running = order.vms().stream().filter(this::isToRun).toList();
        finish(order.vms().stream().filter(vm -> !running.contains(vm)).toList(), datastore);
        for (VmId vm : running) {
            copyAhead(vm, MOST_ROUNDS, true);
        }
        // The earlier ones have gone on writing meanwhile.
        for (VmId vm : running.subList(0, Math.max(0, running.size() - 1))) {
            copyAhead(vm, 1, false);
        }
        finish(running, datastore);
        progress = Progress.running(CrossClusterText.HANDING_OVER.of());
        handOver();
    }

    private void begin(Datastore datastore) throws InterruptedException {
        String cluster = target.state().cluster().name();
        for (VmId vm : order.vms()) {
            State state = source.state();
            preflight.folders().makeMissing(state, vm(state, vm), target, order, datastore.id(), task.actor());
            store(vm, PATIENCE, new CrossClusterRequest.Begin(vm, id, cluster, order.discardsMemory(), order.vms()));
        }
        AtomicReference<Map<VmId, List<DiskCopy>>> planned = new AtomicReference<>(Map.of());
        Commits.store(target, task.actor(), "AddVolume", state -> {
            Map<VmId, List<DiskCopy>> all =
                    Preflight.planCopies(state, Preflight.ship(source.state(), order), datastore, id);
            planned.set(all);
            return Preflight.addVolumes(
                    all.values().stream().flatMap(List::stream).toList());
        });
        for (Map.Entry<VmId, List<DiskCopy>> each :
                Objects.requireNonNull(planned.get()).entrySet()) {
            transfers.put(each.getKey(), new CopyOnWriteArrayList<>());
            for (DiskCopy copy : each.getValue()) {
                volumes.works().awaitKey(copy.copy());
                transfersOf(each.getKey()).add(new DiskTransfer(frame.sessions(), target.state(), copy, this));
            }
        }
    }

    private List<DiskTransfer> transfersOf(VmId vm) {
        return Objects.requireNonNull(transfers.get(vm));
    }

    /** The queue may have been long, and a new leader has yet to hear from the hosts. */
    private Datastore awaitVerdict() throws InterruptedException {
        long since = frame.workers().nanos();
        while (true) {
            requireWanted();
            State state = source.state();
            Preflight.Verdict verdict = preflight.judge(state, order);
            if (verdict.blockers().isEmpty() && verdict.datastore() instanceof Datastore datastore) {
                if ((reachesDisks(state, datastore) && !hasUnfinishedPause(state)) || waited(since, PATIENCE)) {
                    promisedPause = verdict.pauses();
                    return datastore;
                }
            } else if (waited(since, PATIENCE)) {
                throw verdict.blockers().getFirst();
            } else {
                progress = Progress.waiting(Words.of(verdict.blockers().getFirst()));
            }
            frame.workers().sleep(LOOK.multipliedBy(5));
        }
    }

    /** A host may still save the memory for a former leader. The guest goes on by itself afterwards. */
    private boolean hasUnfinishedPause(State state) {
        return state.snapshots().values().stream()
                .anyMatch(each -> order.vms().contains(each.vm())
                        && Departure.isPause(each.id())
                        && each.stage() != Snapshot.Stage.READY);
    }

    private boolean reachesDisks(State state, Datastore datastore) {
        return HostCalls.reaching(target.state(), datastore) != null
                && Preflight.ship(state, order).stream()
                        .flatMap(shipment -> shipment.disks().stream())
                        .map(disk -> Objects.requireNonNull(state.datastores().get(disk.datastore())))
                        .allMatch(each -> HostCalls.reaching(state, each) != null);
    }

    /** Copies what a running guest does not change: snapshots, and the disks to which it does not write. */
    private void copyAhead(VmId vm, int rounds, boolean isFirstPass) throws InterruptedException {
        for (int round = 0; round < rounds && isToRun(vm); round++) {
            long since = frame.workers().nanos();
            if (vm(source.state(), vm).guestDisks().stream().anyMatch(disk -> !disk.readOnly())) {
                try {
                    takeSnapshot(vm);
                } catch (ProblemException refused) {
                    if (isFirstPass && round == 0) {
                        throw refused;
                    }
                    return; // A further round would only have shortened the downtime.
                }
            }
            copy(vm, CrossClusterText.COPYING_AHEAD, disk -> isAtRest(vm, disk));
            if (!waited(since, SHORT_ROUND)) {
                return;
            }
        }
    }

    private boolean isToRun(VmId vm) {
        return vm(source.state(), vm).requested() == RequestedState.STARTED;
    }

    /** A second login at an iSCSI target could end the session of the guest. */
    private boolean isAtRest(VmId vm, Disk disk) {
        State state = source.state();
        return vm(state, vm).disks().stream().noneMatch(its -> !its.readOnly() && its.sameVolume(disk))
                && !(Objects.requireNonNull(state.datastores().get(disk.datastore()))
                                .location()
                        instanceof Datastore.Location.Iscsi);
    }

    private void takeSnapshot(VmId vm) throws InterruptedException {
        String name = Departure.SNAPSHOT_PREFIX + UUID.randomUUID().toString().substring(0, 8);
        SnapshotId snapshot = new SnapshotId(Departure.SNAPSHOT_PREFIX + UUID.randomUUID());
        Request.AddSnapshot add = new Request.AddSnapshot(snapshot, vm, name);
        awaitBackups(vm);
        awaitAccepted(vm, PATIENCE, add);
        boolean _ = volumes.snapshots().take(source, SnapshotWorks.Store.unasked(source), add);
        // The guest has just ended, so a run of its own takes it.
        while (source.state().snapshots().get(snapshot) instanceof Snapshot taken && taken.inRun()) {
            check();
            frame.workers().sleep(LOOK);
        }
    }

    /** A stop would end them, and QEMU takes no snapshot beside them. */
    private void awaitBackups(VmId vm) throws InterruptedException {
        while (!frame.directory().operations().workOn(vm(source.state(), vm)).isEmpty()) {
            progress = Progress.waiting(CrossClusterText.AWAITS_BACKUP.of());
            check();
            frame.workers().sleep(LOOK);
        }
    }

    /** @param finishes the disks whose present content is sent too */
    private void copy(VmId vm, CrossClusterText step, Predicate<Disk> finishes) throws InterruptedException {
        // A guest that is to run deletes its suspend as it goes on.
        List<Snapshot> snapshots = Departures.readySnapshots(source.state().stored(), vm).stream()
                .filter(each -> !each.due() || step != CrossClusterText.COPYING_AHEAD)
                .toList();
        List<DiskTransfer> open =
                transfersOf(vm).stream().filter(each -> each.whole() == null).toList();
        doneBytes = 0;
        wholeBytes = open.stream()
                .mapToLong(each -> each.original().sizeBytes()
                        * (each.pending(snapshots).size() + (finishes.test(each.original()) ? 1 : 0)))
                .sum();
        progress = Progress.running(step.of());
        advanced(0);
        copies = true;
        for (DiskTransfer transfer : open) {
            for (Snapshot snapshot : transfer.pending(snapshots)) {
                transfer.sendSnapshot(source.state(), snapshot);
                doneBytes += transfer.original().sizeBytes();
            }
            if (finishes.test(transfer.original())) {
                transfer.sendRest(source.state());
                doneBytes += transfer.original().sizeBytes();
            }
        }
        copies = false;
        copied.put(vm, snapshots.stream().map(Snapshot::id).toList());
    }

    /** Pauses these VMs or shuts them down, each before those on which it depends, and copies the rest. */
    private void finish(List<VmId> vms, Datastore datastore) throws InterruptedException {
        if (vms.isEmpty()) {
            return;
        }
        for (VmId vm : vms) {
            awaitBackups(vm);
        }
        requireTaken();
        Ties ties = Partners.collect(source.state().stored(), order.vms());
        List<VmId> left = new ArrayList<>(vms);
        if (order.vms().size() == 1 && awaitPausable(vms.getFirst(), datastore)) {
            pause(left.removeFirst());
        }
        while (!left.isEmpty()) {
            List<VmId> next = ties.withoutDependents(left);
            stop(next);
            left.removeAll(next);
        }
        for (VmId vm : vms) {
            boolean suspended = source.state().stored().suspended().containsKey(vm);
            copy(vm, suspended ? CrossClusterText.COPYING_MEMORY : CrossClusterText.COPYING_REST, _ -> true);
            if (suspended && transfersOf(vm).stream().noneMatch(DiskTransfer::holdsMemory)) {
                throw CrossClusterText.MEMORY_MISSING.refusal();
            }
        }
    }

    /** False: the guest is to be shut down, or does not run. */
    private boolean awaitPausable(VmId vm, Datastore datastore) throws InterruptedException {
        long since = frame.workers().nanos();
        while (order.guest() != GuestWish.RESTART && isToRun(vm)) {
            State state = source.state();
            if (!(preflight.whyNotPaused(state, vm(state, vm), order, datastore) instanceof Rejected why)) {
                return true;
            }
            boolean lasts = why.code() != Rejected.Code.NOT_NOW;
            if (lasts && !promisedPause && order.guest() == GuestWish.AUTO) {
                return false;
            }
            if (lasts || waited(since, PATIENCE)) {
                throw ProblemException.of(why);
            }
            progress = Progress.waiting(Words.of(ProblemException.of(why)));
            check();
            frame.workers().sleep(LOOK);
        }
        return false;
    }

    private void pause(VmId vm) throws InterruptedException {
        var pause = new CrossClusterRequest.Pause(vm, id, new SnapshotId(Departure.PAUSE_PREFIX + UUID.randomUUID()));
        store(vm, PATIENCE, pause);
        progress = Progress.running(CrossClusterText.PAUSING.of());
        try {
            boolean _ =
                    volumes.snapshots().take(source, SnapshotWorks.Store.unasked(source), Departures.suspendFor(pause));
        } catch (ProblemException failed) {
            // Another attempt would copy the disks again, and most likely meet the same refusal.
            throw failed.code().equals(ProblemText.SNAPSHOT_FAILED.code())
                    ? CrossClusterText.NOT_PAUSED.refusal(Words.of(failed))
                    : failed;
        }
        stoppedGuest = true;
        store(vm, PATIENCE, new CrossClusterRequest.Seal(vm, id));
    }

    /** A guest is ended only while the target would take it, with all its ties. */
    private void requireTaken() {
        State state = source.state();
        for (VmId vm : order.vms()) {
            List<Rejected> blockers = Partners.findBlockers(state.stored(), vm(state, vm), order.vms());
            if (!blockers.isEmpty()) {
                throw ProblemException.of(blockers.getFirst());
            }
        }
        preflight.requireAccepted(
                target, preflight.receipts(state, target.state(), order, id, copies(DiskTransfer::plan)));
    }

    private void stop(List<VmId> vms) throws InterruptedException {
        for (VmId vm : vms) {
            store(vm, PATIENCE, new CrossClusterRequest.Stop(vm, id));
            if (source.state().stored().departures().get(vm) instanceof Departure own && own.restarts()) {
                stoppedGuest = true;
            }
        }
        progress = Progress.running(TaskText.STOPPING.of());
        for (VmId vm : vms) {
            Duration patience = PATIENCE.plusMillis(vm(source.state(), vm).ha().shutdownGraceMillis());
            store(vm, patience, new CrossClusterRequest.Seal(vm, id));
        }
    }

    private Map<VmId, List<DiskCopy>> copies(Function<DiskTransfer, DiskCopy> of) {
        return order.vms().stream()
                .collect(Collectors.toMap(
                        vm -> vm, vm -> transfersOf(vm).stream().map(of).toList()));
    }

    private void handOver() throws InterruptedException {
        Map<VmId, List<DiskCopy>> whole = copies(each -> Objects.requireNonNull(each.whole()));
        Submission release = Submission.unanswered(task.actor(), "HandOverVm", state -> releases(state, whole), null);
        long since = frame.workers().nanos();
        while (true) {
            check();
            try {
                Answer _ = Commits.await(
                        frame.clusters()
                                .askBoth(
                                        source,
                                        release,
                                        target,
                                        (from, to) -> preflight.receipts(from, to, order, id, whole)),
                        release,
                        Duration.ofNanos(Long.MAX_VALUE));
                return;
            } catch (ProblemException refused) {
                if (Commits.undecided(refused) || waited(since, HAND_OVER_PATIENCE)) {
                    throw refused;
                }
                progress = Progress.waiting(Words.of(refused));
                frame.workers().sleep(LOOK);
            }
        }
    }

    private List<Request> releases(State state, Map<VmId, List<DiskCopy>> whole) {
        List<CrossClusterRequest> steps = new ArrayList<>();
        Ties ties = Partners.collect(state.stored(), order.vms());
        if (!ties.isEmpty()) {
            steps.add(new CrossClusterRequest.ReleaseTies(ties));
        }
        for (Shipment shipment : Preflight.ship(state, order)) {
            VmId vm = shipment.vm().id();
            steps.add(new CrossClusterRequest.Release(
                    shipment, id, Objects.requireNonNull(whole.get(vm)), copied.getOrDefault(vm, List.of())));
        }
        return steps.stream().<Request>map(Request.CrossCluster::new).toList();
    }

    private void store(VmId vm, Duration patience, CrossClusterRequest step) throws InterruptedException {
        Request request = new Request.CrossCluster(step);
        awaitAccepted(vm, patience, request);
        Commits.store(source, task.actor(), step.getClass().getSimpleName() + "Departure", List.of(request));
    }

    /** Waits while the core refuses a request only for now. */
    private void awaitAccepted(VmId vm, Duration patience, Request request) throws InterruptedException {
        long since = frame.workers().nanos();
        requireWanted();
        while (RequestPreview.refusal(source.state(), request) instanceof Rejected refused) {
            if (source.state().alarms().get(Message.ALARM_SHUTDOWN_IGNORED.name() + "/" + vm) instanceof Alarm ignored
                    && !isToRun(vm)) {
                throw ProblemException.said(409, null, Words.of(ignored));
            }
            if (refused.code() != Rejected.Code.NOT_NOW || waited(since, patience)) {
                throw ProblemException.of(refused);
            }
            frame.workers().sleep(LOOK);
            requireWanted();
        }
    }

    private void requireWanted() {
        if (!isWanted()) {
            throw TaskText.OVERTAKEN.refusal();
        }
    }

    /** Any thread may ask. A cancellation removes the departure. */
    @Override
    public void check() {
        Map<VmId, Departure> departures = source.state().stored().departures();
        if (!frame.tasks().leadsIn(epoch)
                || !order.vms().stream()
                        .allMatch(vm -> departures.get(vm) instanceof Departure own
                                && own.attempt().equals(id))) {
            throw TaskText.OVERTAKEN.refusal();
        }
        Duration limit = stoppedGuest ? SILENCE_WHILE_DOWN : SILENCE;
        if (copies && waited(heardNanos, limit)) {
            throw CrossClusterText.COPY_STALLED.refusal(limit.toMinutes());
        }
    }

    /** The copy then finds the reason by {@link #check}. */
    @Override
    void breakOffIfDue() {
        try {
            if (copies) {
                check();
            }
        } catch (ProblemException due) {
            close();
        }
    }

    private Vm vm(State state, VmId which) {
        if (state.vms().get(which) instanceof Vm vm) {
            return vm;
        }
        throw TaskText.GONE.refusal(task.subject().name());
    }

    @Override
    public void close() {
        transfers.values().forEach(each -> each.forEach(DiskTransfer::close));
    }
}
