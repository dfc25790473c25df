package io.holdfast.simulator.clusters;

import io.holdfast.core.Change;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.StoredState;
import io.holdfast.core.crosscluster.CrossClusterRequest;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.simulator.fault.Injector;
import io.holdfast.simulator.invariant.AtMostOneWriter;
import io.holdfast.simulator.invariant.EndedStaysEnded;
import io.holdfast.simulator.invariant.NoPlacementWithoutProof;
import io.holdfast.simulator.invariant.ParkedRunsRest;
import io.holdfast.simulator.world.Dice;
import io.holdfast.simulator.world.Invariant;
import io.holdfast.simulator.world.Inventory;
import io.holdfast.simulator.world.ProductRules;
import io.holdfast.simulator.world.Settings;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimManager;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.Trace;
import io.holdfast.simulator.world.World;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** One of two clusters: a whole simulated world, with what its volumes hold in truth. */
final class Side {
    static final List<VmId> VMS = List.of(new VmId("vm1"), new VmId("vm2"));
    static final DatastoreId DATASTORE = new DatastoreId("ds1");
    private static final int HOSTS = 3;

    final String label;
    final World world;
    final Injector injector;

    /** By file, or by {@link #inSnapshot}: the number of the last write in it. */
    final Map<String, Long> contents = new HashMap<>();

    /** @param holdsMemory its datastore is a directory in any case */
    Side(String label, boolean hasVms, boolean holdsMemory, long seed, ProductRules rules, Trace trace) {
        this.label = label;
        Settings settings = Settings.of(HOSTS, VMS.size(), LeaseProfile.FAST);
        StoredState start = Inventory.random(new Dice(seed), settings, LeaseProfile.FAST);
        if (start.datastores().get(DATASTORE) instanceof Datastore first
                && (first.location() instanceof Datastore.Location.Iscsi || (holdsMemory && !first.holdsMemory()))) {
            start = start.apply(new Change.PutDatastore(first.withLocation(new Datastore.Location.SharedPath("/ds1"))));
        }
        for (Vm vm : start.vms().values()) {
            // The core lets a running VM leave only if its disks can have snapshots.
            List<Disk> disks = vm.disks().stream().map(Side::onFirstDatastore).toList();
            Datastore first = Objects.requireNonNull(start.datastores().get(DATASTORE));
            start = start.apply(
                    hasVms
                            ? new Change.PutVm(vm.withDisks(disks.stream()
                                    .map(disk -> disk.withFormat(first.formatFor(DiskFormat.QCOW2)))
                                    .toList()))
                            : new Change.RemoveVm(vm.id()));
        }
        List<Invariant> invariants = List.of(
                new AtMostOneWriter(), new NoPlacementWithoutProof(), new EndedStaysEnded(), new ParkedRunsRest());
        world = new World(settings, seed, start, invariants, trace.of(label), rules, World.Behaviour.HEALTHY);
        injector = new Injector(world, VMS);
        world.hosts().forEach(host -> host.powerOn(0));
        world.managers().forEach(manager -> manager.powerOn(0));
    }

    private static Disk onFirstDatastore(Disk disk) {
        return new Disk(disk.id(), DATASTORE, disk.volume(), disk.sizeBytes(), disk.readOnly());
    }

    static String inSnapshot(String file, String tag) {
        return file + "@" + tag;
    }

    /** The command reaches that run, whatever the manager has decided since. */
    void suspend(Placement run, Snapshot snapshot, long nanos) {
        SimHost host = world.host(run.host());
        Runnable failed = () -> world.request(new Request.SnapshotBrokeOff(snapshot.id(), "played"));
        StreamSupport.stream(host.processes().spliterator(), false)
                .filter(process -> process.vm.id().equals(run.vm()) && process.run == run.run())
                .findFirst()
                .ifPresentOrElse(
                        process -> process.suspend(host, snapshot.tag(), nanos, saved -> {
                            if (saved) {
                                snapshot.disks().forEach(disk -> keep(disk.volume(), snapshot.tag()));
                            } else {
                                failed.run();
                            }
                        }),
                        failed);
    }

    private void keep(String file, String tag) {
        contents.put(inSnapshot(file, tag), contents.getOrDefault(file, 0L));
    }

    StoredState stored() {
        return world.database.stored();
    }

    /** Null: no manager decides. */
    @Nullable
    State leading() {
        return world.leader() instanceof SimManager leader && leader.state().leading() ? leader.state() : null;
    }

    void ask(CrossClusterRequest step) {
        world.request(new Request.CrossCluster(step));
    }

    /** A guest of this VM can answer here, also where its storage refuses it. */
    boolean answers(VmId vm) {
        return world.hosts().stream()
                .flatMap(host -> StreamSupport.stream(host.processes().spliterator(), false))
                .anyMatch(process -> process.vm.id().equals(vm) && process.hasGuest() && !process.parked());
    }

    /** The processes of this VM that write just now. */
    List<SimProcess> writers(VmId vm) {
        return world.hosts().stream()
                .flatMap(host -> StreamSupport.stream(host.processes().spliterator(), false)
                        .filter(process -> process.vm.id().equals(vm) && !process.incoming() && process.worksOn(host)))
                .toList();
    }
}
