package io.holdfast.manager.compute.crosscluster;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.crosscluster.CrossClusterRequest;
import io.holdfast.core.crosscluster.Destination;
import io.holdfast.core.crosscluster.DiskCopy;
import io.holdfast.core.crosscluster.GuestWish;
import io.holdfast.core.crosscluster.Shipment;
import io.holdfast.core.crosscluster.Ties;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.decision.crosscluster.Departures;
import io.holdfast.core.decision.crosscluster.Partners;
import io.holdfast.core.decision.crosscluster.PauseFitness;
import io.holdfast.core.decision.placement.DatastoreSpace;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Succession;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.availability.readiness.AdmissionControl;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.storage.usage.VolumeUsage;
import io.holdfast.manager.storage.volumes.CopyRoom;
import io.holdfast.manager.storage.volumes.VolumeNames;
import io.holdfast.manager.storage.volumes.VolumeWorks;
import io.holdfast.protocol.agent.VolumeUse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Plans the migration of a VM to another cluster, and finds what would refuse it. It changes nothing. */
record Preflight(Frame frame, AdmissionControl admission, VolumeUsage usage) {
    static final String PREVIEW = "preview";

    /**
     * @param datastore null: the target has none that takes the disks
     * @param pauses the guest goes on in the target from its saved memory
     * @param whyRestart null: no guest restarts, or that was asked for
     * @param blockers empty: the migration can begin
     */
    record Verdict(
            @Nullable Datastore datastore,
            boolean pauses,
            @Nullable Rejected whyRestart,
            List<ProblemException> blockers) {}

    TargetFolders folders() {
        return new TargetFolders(frame.folders());
    }

    ClusterLoop target(Order order) {
        return frame.clusters().all().stream()
                .filter(loop -> loop.cluster().equals(order.target()))
                .findFirst()
                .orElseThrow();
    }

    Destination destination(State source, Vm vm, State target, Order order) {
        return new Destination(order.networks(), folders().findNearest(source, vm, target));
    }

    /** May wait for a host. */
    Verdict judge(State source, Order order) {
        return judge(source, order, target(order).state());
    }

    /** @param foreseen the target once it has the ISOs that are yet to be copied */
    Verdict judge(State source, Order order, State foreseen) {
        State target = target(order).state();
        List<Shipment> shipments = ship(source, order);
        List<Destination> destinations = shipments.stream()
                .map(each -> destination(source, each.vm(), target, order))
                .toList();
        Datastore datastore = chooseDatastore(target, order, destinations);
        List<Rejected> found = new ArrayList<>();
        boolean canBeTried = true;
        for (int at = 0; at < shipments.size(); at++) {
            Vm vm = shipments.get(at).vm();
            found.addAll(RequestPreview.departureBlockers(source, vm, order.discardsMemory(), order.vms()));
            List<Rejected> lacking = RequestPreview.arrivalBlockers(target, shipments.get(at), destinations.get(at));
            found.addAll(RequestPreview.arrivalBlockers(foreseen, shipments.get(at), destinations.get(at)));
            canBeTried &= lacking.isEmpty() && !vm.sharesDisks() && !vm.onStandby();
        }
        List<ProblemException> blockers =
                new ArrayList<>(found.stream().map(ProblemException::of).toList());
        if (datastore == null) {
            blockers.add(CrossClusterText.NO_DATASTORE.refusal(target.cluster().name()));
        } else if (canBeTried) {
            try {
                tryArrival(source, target, order, datastore);
            } catch (ProblemException refused) {
                blockers.add(refused);
            }
        }
        Shipment running =
                shipments.stream().filter(Shipment::starts).findFirst().orElse(null);
        if (running == null || datastore == null || order.guest() == GuestWish.RESTART) {
            return new Verdict(datastore, false, null, blockers);
        }
        Rejected why = whyNotPaused(source, running.vm(), order, datastore);
        if (why == null || why.code() == Rejected.Code.NOT_NOW) {
            return new Verdict(datastore, true, null, blockers);
        }
        if (order.guest() == GuestWish.PAUSE) {
            blockers.add(ProblemException.of(why));
        }
        return new Verdict(datastore, false, why, blockers);
    }

    /** See {@link PauseFitness#whyNot}. */
    @Nullable
    Rejected whyNotPaused(State source, Vm vm, Order order, Datastore datastore) {
        State target = target(order).state();
        return RequestPreview.pauseFitness(source, target)
                .whyNot(vm, order.guest(), datastore, destination(source, vm, target, order));
    }

    private void tryArrival(State source, State target, Order order, Datastore datastore) {
        Map<VmId, List<DiskCopy>> copies = planCopies(target, ship(source, order), datastore, PREVIEW);
        List<DiskCopy> all = copies.values().stream().flatMap(List::stream).toList();
        List<Request> requests = new ArrayList<>(addVolumes(all));
        requests.addAll(receipts(source, target, order, PREVIEW, copies));
        requireAccepted(target(order), requests);
        requireRoom(source, target, all);
    }

    /** In the order of {@link Order#vms}. */
    static List<Shipment> ship(State source, Order order) {
        return order.vms().stream()
                .map(id -> Departures.ship(source.stored(), Directory.vmIn(source, "vm", id.value())))
                .toList();
    }

    /** The target's half of the hand-over. */
    List<Request> receipts(State from, State to, Order order, String attempt, Map<VmId, List<DiskCopy>> copies) {
        // Ties to a VM that stays are a blocker of their own.
        boolean whole = Set.copyOf(order.vms())
                .containsAll(Partners.around(from.stored(), order.vms().getFirst()));
        Ties ties = Partners.collect(from.stored(), whole ? order.vms() : List.of());
        List<CrossClusterRequest> steps = new ArrayList<>();
        List<VmId> starts = new ArrayList<>();
        for (Shipment shipment : ship(from, order)) {
            steps.add(new CrossClusterRequest.Receive(
                    ties.isEmpty() ? shipment : shipment.withoutStart(),
                    attempt,
                    Objects.requireNonNull(copies.get(shipment.vm().id())),
                    destination(from, shipment.vm(), to, order)));
            if (shipment.starts()) {
                starts.add(shipment.vm().id());
            }
        }
        if (!ties.isEmpty()) {
            steps.add(new CrossClusterRequest.ReceiveTies(ties, starts));
        }
        return steps.stream().<Request>map(Request.CrossCluster::new).toList();
    }

    /**
     * Tries requests that end with a receipt.
     *
     * @throws ProblemException the core, a folder or the failover reserve would refuse them
     */
    void requireAccepted(ClusterLoop target, List<Request> requests) {
        State state = target.state();
        for (Request request : requests) {
            if (RequestPreview.refusal(state, request) instanceof Rejected refused) {
                throw ProblemException.of(refused);
            }
            if (request instanceof Request.CrossCluster(CrossClusterRequest.Receive receive)
                    && receive.shipment().starts()) {
                requireReserve(
                        state,
                        new CrossClusterRequest.Receive(
                                receive.shipment().withoutStart(),
                                receive.attempt(),
                                receive.copies(),
                                receive.destination()),
                        List.of(receive.shipment().vm().id()));
            } else if (request instanceof Request.CrossCluster(CrossClusterRequest.ReceiveTies receive)) {
                requireReserve(state, new CrossClusterRequest.ReceiveTies(receive.ties(), List.of()), receive.starts());
            }
            state = RequestPreview.after(state, request);
        }
        target.previewLimits(requests);
    }

    private void requireReserve(State before, CrossClusterRequest withoutStarts, List<VmId> starts) {
        State state = RequestPreview.after(before, new Request.CrossCluster(withoutStarts));
        for (VmId vm : starts) {
            admission.preview(state, Objects.requireNonNull(state.vms().get(vm)));
            state = RequestPreview.after(state, new Request.StartVm(vm));
        }
    }

    /** For what has no folder. */
    Datastore requireDatastore(State target, Order order) {
        if (chooseDatastore(target, order, List.of()) instanceof Datastore datastore) {
            return datastore;
        }
        throw CrossClusterText.NO_DATASTORE.refusal(target.cluster().name());
    }

    private @Nullable Datastore chooseDatastore(State target, Order order, List<Destination> destinations) {
        if (!order.datastore().isEmpty()) {
            return target.datastores().get(new DatastoreId(order.datastore()));
        }
        return findMostFree(
                target,
                each -> destinations.stream().allMatch(its -> folders().allows(target, its.folder(), each.id())));
    }

    static @Nullable Datastore findMostFree(State target, Predicate<Datastore> fits) {
        // A VM in the folder of one host would lose its failover.
        return target.datastores().values().stream()
                .filter(each ->
                        !each.evacuating() && !(each.location() instanceof Datastore.Location.Iscsi) && fits.test(each))
                .filter(each -> !each.onOneHost() || target.hosts().size() == 1)
                .max(Comparator.comparingLong(
                        each -> DatastoreSpace.spare(DatastoreSpace.of(target.health(), each.id()))))
                .orElse(null);
    }

    /** May wait for a host. */
    void requireRoom(State source, State target, List<DiskCopy> copies) {
        Map<VolumeUsage.File, Set<String>> files = new HashMap<>();
        copies.stream()
                .map(DiskCopy::original)
                .forEach(disk -> files.put(new VolumeUsage.File(disk.datastore(), disk.volume()), Set.of()));
        long usedBytes = usage.of(List.of(source), files).values().stream()
                .mapToLong(VolumeUse::getUsedBytes)
                .sum();
        CopyRoom.require(target, copies.stream().map(DiskCopy::copy).toList(), usedBytes);
    }

    /** Each attempt has files of its own, so nothing that an earlier one writes late can reach them. */
    static Map<VmId, List<DiskCopy>> planCopies(
            State target, List<Shipment> shipments, Datastore datastore, String attempt) {
        Map<VmId, List<DiskCopy>> copies = new LinkedHashMap<>();
        shipments.forEach(each -> copies.put(each.vm().id(), planCopies(target, each, datastore, attempt)));
        return copies;
    }

    private static List<DiskCopy> planCopies(State target, Shipment shipment, Datastore datastore, String attempt) {
        List<DiskCopy> copies = new ArrayList<>();
        for (Disk disk : shipment.disks()) {
            String id = UUID.randomUUID().toString();
            boolean detached = shipment.vm().disks().stream().noneMatch(disk::sameVolume);
            String label = detached ? "detached" + copies.size() : disk.id();
            String name = VolumeNames.free(target, shipment.vm().name(), label + "-copy", id);
            String stem =
                    VolumeNames.free(target, shipment.vm().name(), label, id).replace('.', '-');
            Volume volume = VolumeWorks.volume(
                            id,
                            datastore.id(),
                            stem,
                            false,
                            datastore.formatFor(DiskFormat.QCOW2),
                            Math.max(1, disk.sizeBytes()))
                    .withName(name)
                    .encryptedWith(disk.keyId())
                    .madeOf(new Volume.Source.Arrival(shipment.vm().id(), attempt));
            copies.add(new DiskCopy(disk, Succession.unnamed(volume)));
        }
        return copies;
    }

    static List<Request> addVolumes(List<DiskCopy> copies) {
        return copies.stream()
                .<Request>map(copy -> new Request.AddVolume(copy.copy()))
                .toList();
    }
}
