package io.holdfast.manager.compute.vmdefinition;

import io.holdfast.api.Api;
import io.holdfast.core.State;
import io.holdfast.core.guests.GuestFence;
import io.holdfast.core.guests.Service;
import io.holdfast.core.inventory.PortGroup;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.text.Bundled;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.problem.Words;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a VM may have that its clone or its restored VM does not get by itself. Backups store these names, so none is
 * ever renamed. {@code NothingIsLostTest} fails for a field or a record that is neither carried over nor listed here.
 */
public enum Belonging implements Bundled {
    FIREWALL,
    ADDRESSES,
    RULES,
    SERVICES,
    REPLICATION,
    HOLD,
    POLICY_ROWS,
    SCHEDULE,
    SNAPSHOT_PLAN,
    SNAPSHOTS,
    DISCS,
    DEVICES,
    SEED,
    TAGS,
    CUSTOMIZATION,
    NOTES;

    private static final String WITHHELD = "…";

    /** What this VM has, with the names of the things. The VM itself may be gone. */
    public static Map<Belonging, List<String>> of(State state, Vm vm) {
        Map<Belonging, List<String>> all = new EnumMap<>(Belonging.class);
        for (Belonging kind : values()) {
            List<String> things = kind.things(state, vm).distinct().toList();
            if (!things.isEmpty()) {
                all.put(kind, things);
            }
        }
        return all;
    }

    /** The same with what only the manager knows: whether its customization is still to come. */
    public static Map<Belonging, List<String>> of(State state, Vm vm, boolean uncustomized) {
        Map<Belonging, List<String>> all = of(state, vm);
        if (uncustomized) {
            all.put(CUSTOMIZATION, List.of(""));
        }
        return all;
    }

    /**
     * A warning for each kind of which the new VM has less than its original had.
     *
     * @param named the reader may know the names of the cluster's rules, services and filters
     */
    public static List<Words> lacking(Map<Belonging, List<String>> had, State state, Vm made, boolean named) {
        List<Words> warnings = new ArrayList<>();
        had.forEach((kind, things) -> {
            List<String> lost = new ArrayList<>(things);
            lost.removeAll(kind.things(state, made).toList());
            if (!lost.isEmpty()) {
                String names = named || kind == TAGS ? String.join(", ", lost) : WITHHELD;
                warnings.add(kind.lackedBy(made.name(), names));
            }
        });
        return warnings;
    }

    /** Says that this VM lacks such things, without their names. */
    public Api.Text lackedBy(String vm) {
        return lackedBy(vm, WITHHELD).text();
    }

    private Words lackedBy(String vm, String names) {
        return Words.fill("behind-" + Texts.code(this), english(), chinese(), vm, names);
    }

    private Stream<String> things(State state, Vm vm) {
        return switch (this) {
            case FIREWALL ->
                portGroups(state, vm)
                        .filter(group -> group.firewall().stream()
                                .anyMatch(rule -> vm.id().equals(rule.vm())))
                        .map(PortGroup::name);
            case ADDRESSES ->
                portGroups(state, vm)
                        .flatMap(group -> group.addresses().stream())
                        .filter(address -> address.vm().equals(vm.id()))
                        .map(PortGroup.Address::cidr);
            case RULES ->
                state.rules().values().stream()
                        .filter(rule -> rule.vms().contains(vm.id()))
                        .map(rule -> rule.id().value());
            case SERVICES ->
                state.services().values().stream()
                        .filter(service -> service.member(vm.id()) != null)
                        .map(Service::name);
            case HOLD ->
                oneIf(state.stored().fences().get(vm.id()) instanceof GuestFence fence
                        && fence.order() instanceof GuestFence.Order order
                        && order.holds());
            case REPLICATION -> oneIf(vm.replica() != null);
            case POLICY_ROWS -> oneIf(vm.ha().policy() != null);
            case SCHEDULE -> oneIf(vm.schedule() != null);
            case SNAPSHOT_PLAN -> oneIf(state.snapshotPlans().containsKey(vm.id()));
            case SNAPSHOTS ->
                oneIf(state.snapshots().values().stream()
                        .anyMatch(snapshot -> snapshot.vm().equals(vm.id())));
            case DISCS ->
                oneIf(vm.hardware().disc() != null || vm.hardware().devices().drivers() != null);
            case DEVICES -> vm.atNextStart().hardware().devices().passthrough().stream();
            case SEED -> oneIf(vm.usesCloudInit());
            case TAGS -> vm.tags().stream();
            case CUSTOMIZATION -> Stream.empty();
            case NOTES -> oneIf(!vm.notes().isEmpty() || !vm.contact().isEmpty());
        };
    }

    private static Stream<String> oneIf(boolean has) {
        return has ? Stream.of("") : Stream.empty();
    }

    /** Those on which it has a card. */
    private static Stream<PortGroup> portGroups(State state, Vm vm) {
        return state.cluster().switches().stream()
                .flatMap(one -> one.portGroups().stream())
                .filter(group ->
                        vm.nics().stream().anyMatch(nic -> nic.network().equals(group.name())));
    }
}
