package io.holdfast.manager.compute.crosscluster;

import io.holdfast.core.State;
import io.holdfast.core.decision.crosscluster.Departures;
import io.holdfast.core.decision.crosscluster.Partners;
import io.holdfast.core.decision.crosscluster.TemplateHandOver;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import io.holdfast.manager.frame.tasks.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a person has asked for a whole cluster. How far the work is, the two inventories tell.
 *
 * @param order for each thing that migrates
 * @param keepsHosts the cluster is only emptied, and stays with its hosts, datastores and switches
 */
record Retirement(Order order, boolean keepsHosts) {
    /** In the order in which they go: a VM needs its ISO there, and may need an image here. */
    enum Kind {
        IMAGE,
        VM,
        TEMPLATE
    }

    /**
     * What one task takes to the target.
     *
     * @param vms the subject and those that are tied to it; empty: it is a volume
     */
    record Load(Kind kind, Task.Subject subject, List<VmId> vms) {}

    static Retirement of(Task task) {
        List<String> said = task.references();
        return new Retirement(Order.of(task, said.subList(1, said.size())), Boolean.parseBoolean(said.getFirst()));
    }

    Object[] references() {
        return Stream.concat(Stream.of(keepsHosts), Stream.of(order.references()))
                .toArray();
    }

    /** Returns all that has yet to go to the target. */
    static List<Load> findLoads(State source, State target) {
        List<Load> loads = new ArrayList<>();
        List<Volume> volumes = source.volumes().values().stream()
                .sorted(Comparator.comparing(Volume::name))
                .toList();
        volumes.stream()
                .filter(volume -> ImagePlan.isImage(source, volume) && !ImagePlan.hasCopy(target, volume))
                .filter(volume -> !partsOfTemplates(source).contains(volume.id()))
                .forEach(image -> loads.add(new Load(Kind.IMAGE, Task.Subject.of(image), List.of())));
        Set<VmId> taken = new HashSet<>();
        source.vms().values().stream().sorted(Comparator.comparing(Vm::name)).forEach(vm -> {
            if (!taken.contains(vm.id())) {
                List<VmId> tied = Partners.around(source.stored(), vm.id());
                taken.addAll(tied);
                loads.add(new Load(Kind.VM, Task.Subject.of(vm), tied));
            }
        });
        volumes.stream()
                .filter(volume -> volume.template() != null && volume.stage() != Volume.Stage.DELETING)
                .forEach(image -> loads.add(new Load(Kind.TEMPLATE, Task.Subject.of(image), List.of())));
        return loads;
    }

    private static Set<VolumeId> partsOfTemplates(State state) {
        return state.volumes().values().stream()
                .filter(volume -> volume.template() != null)
                .flatMap(image -> TemplateHandOver.volumes(state.stored(), image).stream())
                .map(Volume::id)
                .collect(Collectors.toSet());
    }

    /** Returns the volumes that no task takes along. They may hold data, so only a person deletes them. */
    static List<Volume> findLoose(State source) {
        Set<VolumeId> taken = new HashSet<>(partsOfTemplates(source));
        for (Vm vm : source.vms().values()) {
            Departures.ship(source.stored(), vm).volumes().forEach(volume -> taken.add(volume.id()));
        }
        return source.volumes().values().stream()
                .filter(volume -> volume.stage() != Volume.Stage.DELETING
                        && !taken.contains(volume.id())
                        && !ImagePlan.isImage(source, volume))
                .sorted(Comparator.comparing(Volume::name))
                .toList();
    }
}
