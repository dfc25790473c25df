package io.holdfast.simulator.fault;

import io.holdfast.core.Request;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Definitions;
import io.holdfast.simulator.world.World;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A person leaves a forgotten VM out of an adoption, and then keeps trying to import it from its datastore. */
final class Imports {
    private static final long AGAIN = 7_000_000_000L;

    private final World world;
    private @Nullable Vm leftOut;
    /** A later backup may still hold the alarm of an earlier adoption. */
    private final Set<VmId> everLeftOut = new TreeSet<>();

    Imports(World world) {
        this.world = world;
    }

    /** A database was put back. Null: the next adoption leaves no VM out. */
    void leaveOut(@Nullable Vm vm) {
        leftOut = vm;
        if (vm != null) {
            everLeftOut.add(vm.id());
            world.at(world.now() + AGAIN, () -> keepTrying(vm));
        }
    }

    boolean leaves(VmId vm) {
        return leftOut != null && leftOut.id().equals(vm);
    }

    private void keepTrying(Vm vm) {
        if (leaves(vm.id()) && !world.database.stored().vms().containsKey(vm.id())) {
            world.request(new Request.ImportVm(new Definitions.Machine(vm, true, List.of(), null), 1));
            world.at(world.now() + AGAIN, () -> keepTrying(vm));
        }
    }

    /** In the end the person does what the refusal says, and ends the guest on its host. */
    void endGuest() {
        for (VmId vm : everLeftOut) {
            if (!world.database.isOld() && !world.database.stored().vms().containsKey(vm)) {
                world.hosts().forEach(host -> host.vmDies(vm, false));
            }
        }
    }
}
