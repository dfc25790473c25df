package io.holdfast.core.guests;

import io.holdfast.core.inventory.Vm;

/**
 * The generation id tells Windows that its disks are not those that it wrote last. A domain controller then avoids
 * update numbers that it has used before. A restart, a failover within the cluster and a migration keep the id.
 */
public final class Generations {
    private Generations() {}

    /** The text of which the guest's UUID is made. Empty: the guest has no such device. */
    public static String id(Vm vm) {
        return vm.hardware().devices().windows() ? vm.id().value() + "/" + vm.generation() : "";
    }

    /**
     * Gives the VM a new id for its next start. The time is used because a counter would repeat its values at the other
     * site, or after a restore of the database.
     */
    public static Vm renew(Vm vm, long wallMillis) {
        return vm.atNextStart().hardware().devices().windows()
                ? vm.but().generation(Math.max(vm.generation() + 1, wallMillis)).build()
                : vm;
    }
}
