package io.holdfast.simulator.fault;

import io.holdfast.core.Request;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.World;
import java.util.List;

/** What operators set for the VMs of one host. */
final class GuestSettings {
    private static final RuleId TOGETHER = new RuleId("together");

    private GuestSettings() {}

    static void apply(World world, Fault fault, SimHost host, boolean on) {
        if (!on) {
            world.request(new Request.RemoveRule(TOGETHER));
            return;
        }
        StoredState stored = world.database.stored();
        List<Vm> vms = stored.vms().values().stream()
                .filter(vm -> stored.placements().get(vm.id()) instanceof Placement run
                        && run.live()
                        && run.host().equals(host.id))
                .toList();
        if (vms.isEmpty()) {
            return;
        }
        Vm vm = vms.get(fault.part() % vms.size());
        world.request(
                switch (fault.kind()) {
                    case GUEST_NEVER_RESTARTS -> new Request.ChangeVm(vm.withPriority(RestartPriority.NEVER));
                    case GUEST_IMPATIENT ->
                        new Request.ChangeVm(
                                vm.withHa(vm.ha().withPatienceMillis(ClusterSettings.LEAST_PATIENCE_MILLIS)));
                    default ->
                        new Request.PutRule(new Rule.Together(
                                TOGETHER,
                                true,
                                vms.stream().limit(2).map(Vm::id).toList()));
                });
    }
}
