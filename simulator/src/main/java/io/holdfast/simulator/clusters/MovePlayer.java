package io.holdfast.simulator.clusters;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.crosscluster.CrossClusterRequest;
import io.holdfast.core.crosscluster.Departure;
import io.holdfast.core.crosscluster.Destination;
import io.holdfast.core.crosscluster.DiskCopy;
import io.holdfast.core.crosscluster.Shipment;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.decision.crosscluster.Departures;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import io.holdfast.simulator.world.Dice;
import io.holdfast.simulator.world.SimManager;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Plays one attempt of the manager to take a VM to the other cluster. It is more careless than the real one: it goes on
 * after a change of leader or a cancellation, and may read the disks too early or try the hand-over unasked. Its
 * command to save the memory may come seconds late. The core alone must keep that harmless.
 */
final class MovePlayer {
    private static final long MILLI = 1_000_000;
    private static final long GIVE_UP_MILLIS = 90_000;

    final VmId vm;
    private final Side source;
    private final Side target;
    private final String attempt;
    private final Dice dice;
    private final long sinceMillis;
    private final long aheadMillis;
    private final long restMillis;
    private final boolean pauses;
    private List<DiskCopy> copies = List.of();
    private List<SnapshotId> copied = List.of();
    private boolean askedToSave;
    private long sealedMillis;
    private boolean handedOver;

    MovePlayer(VmId vm, Side source, Side target, String attempt, boolean pauses, Dice dice, long millis) {
        this.pauses = pauses;
        this.vm = vm;
        this.source = source;
        this.target = target;
        this.attempt = attempt;
        this.dice = dice;
        sinceMillis = millis;
        aheadMillis = dice.between(0, 4000);
        restMillis = dice.between(0, 4000);
    }

    boolean handedOver() {
        return handedOver;
    }

    boolean isOver(long millis) {
        return handedOver || millis - sinceMillis > GIVE_UP_MILLIS;
    }

    void play(long millis) {
        if (!(source.leading() instanceof State state && state.vms().get(vm) instanceof Vm present)) {
            return;
        }
        Shipment shipment = Departures.ship(state.stored(), present);
        Departure departure = state.stored().departures().get(vm);
        if (copies.isEmpty()) {
            copies = shipment.disks().stream().map(this::plan).toList();
        }
        copies.stream()
                .filter(copy ->
                        !target.stored().volumes().containsKey(copy.copy().id()))
                .forEach(copy -> target.world.request(new Request.AddVolume(copy.copy())));
        if (sealedMillis > 0) {
            if (millis - sealedMillis >= restMillis) {
                handOver(shipment);
            }
        } else if (departure == null || !departure.attempt().equals(attempt)) {
            source.ask(new CrossClusterRequest.Begin(vm, attempt, target.label, true, List.of()));
        } else if (departure.stage() == Departure.Stage.SEALED) {
            sealedMillis = millis;
            copies.forEach(copy -> copy(copy, shipment.suspension()));
            copied = shipment.snapshots().stream().map(Snapshot::id).toList();
            return;
        } else if (departure.stage() != Departure.Stage.COPYING) {
            askToSave(state, millis);
            source.ask(new CrossClusterRequest.Seal(vm, attempt));
        } else if (millis - sinceMillis >= aheadMillis) {
            source.ask(mayPause(state) ? pause() : new CrossClusterRequest.Stop(vm, attempt));
        }
        // The core must refuse a hand-over that comes too early.
        if (sealedMillis == 0 && !isSealed() && dice.percent(5)) {
            handOver(shipment);
        }
    }

    private CrossClusterRequest.Pause pause() {
        String id =
                UUID.nameUUIDFromBytes(attempt.getBytes(StandardCharsets.UTF_8)).toString();
        return new CrossClusterRequest.Pause(vm, attempt, new SnapshotId(Departure.PAUSE_PREFIX + id));
    }

    private boolean mayPause(State state) {
        return pauses
                && !(RequestPreview.refusal(state, new Request.CrossCluster(pause())) instanceof Rejected refused
                        && refused.code() != Rejected.Code.NOT_NOW);
    }

    private void askToSave(State state, long millis) {
        if (!askedToSave
                && state.snapshots().get(pause().suspend()) instanceof Snapshot snapshot
                && state.placements().get(vm) instanceof Placement run) {
            askedToSave = true;
            long lateMillis = dice.percent(80) ? 1 : dice.between(1, 5000);
            long savingNanos = dice.between(100, 3000) * MILLI;
            source.world.at((millis + lateMillis) * MILLI, () -> source.suspend(run, snapshot, savingNanos));
        }
    }

    /** Only memory that is due goes along. */
    private void copy(DiskCopy copy, @Nullable Snapshot due) {
        String from = copy.original().volume();
        target.contents.put(copy.copy().file(), source.contents.getOrDefault(from, 0L));
        if (due != null && source.contents.get(Side.inSnapshot(from, due.tag())) instanceof Long saved) {
            target.contents.put(Side.inSnapshot(copy.copy().file(), due.tag()), saved);
        }
    }

    private boolean isSealed() {
        return source.leading() instanceof State state
                && state.stored().departures().get(vm) instanceof Departure departure
                && departure.attempt().equals(attempt)
                && departure.stage() == Departure.Stage.SEALED;
    }

    private DiskCopy plan(Disk disk) {
        String name = attempt + "-" + disk.id();
        Datastore datastore =
                Objects.requireNonNull(target.stored().datastores().get(Side.DATASTORE));
        return new DiskCopy(
                disk,
                new Volume(
                        new VolumeId(name),
                        Side.DATASTORE,
                        name,
                        name,
                        false,
                        datastore.formatFor(DiskFormat.QCOW2),
                        disk.sizeBytes(),
                        Volume.Stage.CREATING,
                        "",
                        new Volume.Source.Arrival(vm, attempt)));
    }

    /** One transaction stores both halves or neither, whatever becomes of the managers. */
    private void handOver(Shipment shipment) {
        Request release = new Request.CrossCluster(new CrossClusterRequest.Release(shipment, attempt, copies, copied));
        Request receive = new Request.CrossCluster(
                new CrossClusterRequest.Receive(shipment, attempt, copies, new Destination(Map.of(), "")));
        if (!(source.world.leader() instanceof SimManager from
                && target.world.leader() instanceof SimManager to
                && from.decide(release) instanceof Step given
                && to.decide(receive) instanceof Step taken)) {
            return;
        }
        SimManager.Crash crash = dice.percent(70)
                ? SimManager.Crash.NONE
                : dice.percent(50) ? SimManager.Crash.BEFORE_COMMIT : SimManager.Crash.AFTER_COMMIT;
        source.world.say("move", attempt + " hands " + vm + " over, " + crash);
        from.commitShare(given, crash);
        to.commitShare(taken, crash);
        handedOver = crash != SimManager.Crash.BEFORE_COMMIT;
    }
}
