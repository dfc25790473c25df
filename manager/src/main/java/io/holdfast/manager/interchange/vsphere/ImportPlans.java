package io.holdfast.manager.interchange.vsphere;

import io.holdfast.api.Api;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.decision.placement.DatastoreSpace;
import io.holdfast.core.decision.readiness.ReserveCheck;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Sentence;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.availability.readiness.AdmissionControl;
import io.holdfast.manager.availability.readiness.ReadinessDesk;
import io.holdfast.manager.compute.vms.NewVm;
import io.holdfast.manager.compute.vms.VmRoutes;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.storage.volumes.GuestConverter;
import io.holdfast.manager.storage.volumes.VolumeNames;
import io.holdfast.manager.storage.volumes.VolumeRoutes;
import io.holdfast.manager.storage.volumes.VolumeWorks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Works imports out, and refuses all that would fail only after a shutdown or a copy. It changes nothing. */
record ImportPlans(Imports.Parts parts, ReadinessDesk readiness) {
    /**
     * How a VM is to come.
     *
     * @param drivers a host puts drivers into it
     * @param virtioWin the disc with those for Windows; null: none
     * @param preview the order is not carried out, so no key is made for it
     */
    record Way(
            String actor,
            ImportOrder.Release release,
            boolean atOnce,
            boolean start,
            boolean drivers,
            @Nullable Volume virtioWin,
            boolean preview) {}

    /** @param state the cluster's, or what it will be after other imports */
    ImportOrder order(ClusterLoop loop, State state, Original original, Api.NewVm definition, Way way) {
        NewVm asked = read(Fields.of(definition.toString()), state);
        VmRoutes.refuse(loop, state, asked);
        if (asked.needsKey()) {
            giveKey(asked, way);
        }
        String id = UUID.randomUUID().toString();
        List<Volume> volumes = List.copyOf(asked.made().keySet());
        if (way.atOnce()) {
            if (way.drivers()) {
                throw VsphereText.AT_ONCE_DRIVERS.refusal();
            }
            volumes = volumes.stream().map(volume -> overlay(state, volume, id)).toList();
        }
        GuestConverter.Order conversion =
                way.drivers() ? conversion(state, asked.vm(), volumes, way.virtioWin()) : null;
        return new ImportOrder(
                id,
                loop.cluster(),
                way.actor(),
                parts.frame().wallMillis(),
                volumes,
                asked.copies(),
                asked.vm(),
                conversion,
                original,
                way.release(),
                way.start());
    }

    private void giveKey(NewVm asked, Way way) {
        if (way.drivers()) {
            throw VsphereText.ENCRYPTED_DRIVERS.refusal();
        }
        parts.frame().keys().requireReady();
        if (!way.preview()) {
            asked.useKey(parts.frame().keys().create(asked.vm().id().value()));
        }
    }

    NewVm read(Fields fields, State state) {
        return new NewVm(
                        new VmId(UUID.randomUUID().toString()),
                        fields,
                        state,
                        parts.frame().clusters().states())
                .imported();
    }

    /** Only there can a volume be an overlay. */
    static boolean startsAtOnce(Datastore datastore) {
        return datastore.location() instanceof Datastore.Location.SharedPath;
    }

    private static Volume overlay(State state, Volume volume, String order) {
        Datastore datastore = VolumeRoutes.datastore(state, volume);
        if (!startsAtOnce(datastore)) {
            throw VsphereText.NO_DIRECTORY.refusal(datastore.name());
        }
        return volume.madeOf(new Volume.Source.RemoteOverlay(order, false));
    }

    /** Gives its disks and cards the kinds that the request names. */
    static Api.NewVm withDevices(Api.NewVm definition, String diskBus, String nicModel) {
        Api.NewHardware hardware = definition.hardware();
        return definition.hardware(hardware.diskBus(diskBus.isEmpty() ? hardware.diskBus() : diskBus)
                .nicModel(nicModel.isEmpty() ? hardware.nicModel() : nicModel));
    }

    GuestConverter.Order conversion(State state, Vm vm, List<Volume> sources, @Nullable Volume virtioWin) {
        if (vm.encrypted()) {
            throw VsphereText.ENCRYPTED_DRIVERS.refusal();
        }
        List<Volume> targets = new ArrayList<>();
        for (Volume source : sources) {
            Volume target = VolumeWorks.volume(
                    UUID.randomUUID().toString(),
                    source.datastore(),
                    VolumeNames.free(state, vm.name(), "v2v" + targets.size(), ""),
                    false,
                    VolumeRoutes.datastore(state, source).formatFor(DiskFormat.QCOW2),
                    source.sizeBytes());
            if (RequestPreview.refusal(state, new Request.AddVolume(target)) instanceof Rejected rejected) {
                throw ProblemException.of(rejected);
            }
            targets.add(target);
        }
        GuestConverter.Order order = new GuestConverter.Order(sources, targets, virtioWin);
        Host _ = parts.converter().host(state, virtioWin != null, order.datastores(state));
        return order;
    }

    /** What adds its VM, as if the disks were whole. */
    static List<Request> adding(ImportOrder order) {
        List<Request> requests = new ArrayList<>();
        for (Volume volume :
                Stream.concat(order.volumes().stream(), order.later().stream()).toList()) {
            requests.add(new Request.AddVolume(volume));
            requests.add(new Request.FinishVolume(volume.id(), volume.format(), volume.sizeBytes(), ""));
        }
        requests.add(new Request.AddVm(order.vm()));
        return requests;
    }

    static State after(State state, List<Request> requests) {
        State later = state;
        for (Request request : requests) {
            later = RequestPreview.after(later, request);
        }
        return later;
    }

    /**
     * Throws unless these VMs could all run here soon after their shutdown.
     *
     * @param sources have passed the {@link Preflight}
     */
    void requireStart(State state, Map<ImportOrder, VsphereVm> sources) throws InterruptedException {
        List<Request> requests = new ArrayList<>();
        Map<Datastore, Long> needed = new HashMap<>();
        for (ImportOrder order : sources.keySet()) {
            requests.addAll(adding(order));
            requests.add(new Request.StartVm(order.vm().id()));
            VsphereVm source = Objects.requireNonNull(sources.get(order));
            long whole = source.disks().stream()
                    .mapToLong(VsphereVm.FlatDisk::sizeBytes)
                    .sum();
            double share = (double) source.takenBytes() / Math.max(1, whole);
            for (Volume volume : order.volumes()) {
                // A multi-writer disk is thick, whichever member vSphere counts it for.
                long bytes = volume.format().shared() ? volume.sizeBytes() : (long) (share * volume.sizeBytes());
                needed.merge(VolumeRoutes.datastore(state, volume), bytes, Long::sum);
            }
        }
        // QEMU's copy stops at no limit, and a full datastore pauses every guest there.
        needed.forEach((datastore, bytes) -> {
            if (!DatastoreSpace.canSpare(DatastoreSpace.of(state.health(), datastore.id()), bytes)) {
                throw VsphereText.NO_SPACE.refusal(datastore.name(), Math.ceilDiv(bytes, 1L << 30));
            }
        });
        if (ReserveCheck.obstacle(state, readiness.now(), requests) instanceof Sentence why) {
            throw VsphereText.NO_HOST.refusal(why.asArgument());
        }
        if (requests.removeLast() instanceof Request.StartVm(VmId last)) {
            State later = after(state, requests);
            if (later.vms().get(last) instanceof Vm vm) {
                new AdmissionControl(readiness).preview(later, vm);
            }
        }
        probeHosts(state, sources);
    }

    private void probeHosts(State state, Map<ImportOrder, VsphereVm> sources) throws InterruptedException {
        Set<DatastoreId> probed = new HashSet<>();
        for (Map.Entry<ImportOrder, VsphereVm> each : sources.entrySet()) {
            ImportOrder order = each.getKey();
            if (order.atOnce() && probed.add(order.volumes().getFirst().datastore())) {
                parts.remotes()
                        .probe(
                                state,
                                VolumeRoutes.datastore(state, order.volumes().getFirst()),
                                order.source(),
                                each.getValue().files().descriptors().getFirst());
            }
        }
    }
}
