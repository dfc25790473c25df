package io.holdfast.simulator.clusters;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.Step;
import io.holdfast.core.crosscluster.CrossClusterRequest;
import io.holdfast.core.crosscluster.Departure;
import io.holdfast.core.crosscluster.Destination;
import io.holdfast.core.crosscluster.DiskCopy;
import io.holdfast.core.crosscluster.Shipment;
import io.holdfast.core.decision.crosscluster.Departures;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import io.holdfast.simulator.world.Dice;
import io.holdfast.simulator.world.SimManager;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Plays one attempt of the manager to take a VM to the other cluster. It is more careless than the real one: it goes on
 * after a change of leader or a cancellation, and may read the disks too early or try the hand-over unasked. The core
 * alone must keep that harmless.
 */
final class MovePlayer {
    private static final long GIVE_UP_MILLIS = 90_000;

    final VmId vm;
    private final Side source;
    private final Side target;
    private final String attempt;
    private final Dice dice;
    private final long sinceMillis;
    private final long aheadMillis;
    private final long restMillis;
    private List<DiskCopy> copies = List.of();
    private long sealedMillis;
    private boolean handedOver;

    MovePlayer(VmId vm, Side source, Side target, String attempt, Dice dice, long millis) {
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
            source.ask(new CrossClusterRequest.Begin(vm, attempt, target.label, false, List.of()));
        } else if (departure.stage() == Departure.Stage.SEALED) {
            sealedMillis = millis;
            copies.forEach(copy -> target.contents.put(
                    copy.copy().file(),
                    source.contents.getOrDefault(copy.original().volume(), 0L)));
            return;
        } else if (departure.stage() == Departure.Stage.STOPPING) {
            source.ask(new CrossClusterRequest.Seal(vm, attempt));
        } else if (millis - sinceMillis >= aheadMillis) {
            source.ask(new CrossClusterRequest.Stop(vm, attempt));
        }
        // The core must refuse a hand-over that comes too early.
        if (sealedMillis == 0 && !isSealed() && dice.percent(5)) {
            handOver(shipment);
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
        Request release =
                new Request.CrossCluster(new CrossClusterRequest.Release(shipment, attempt, copies, List.of()));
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
