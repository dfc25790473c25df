package io.holdfast.manager.compute.vms;

import io.holdfast.core.State;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.VmId;
import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** The MAC addresses that one request may give out. Clusters usually share their networks, so all of them count. */
public final class MacPool {
    private final Set<String> taken;

    public MacPool(Collection<State> clusters) {
        taken = clusters.stream()
                .flatMap(state -> state.vms().values().stream())
                .flatMap(vm -> vm.nics().stream())
                .map(Nic::mac)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Takes this address, and tells whether it was free. */
    public boolean take(String mac) {
        return taken.add(mac);
    }

    /**
     * Takes an address in QEMU's own range, from the VM's id, or the next one that is free: with thousands of VMs two
     * ids do give the same.
     */
    public String next(VmId id, int index) {
        int number = UUID.fromString(id.value()).hashCode() + index;
        String mac;
        do {
            mac = String.format(
                    Locale.ROOT, "52:54:00:%02x:%02x:%02x", (number >> 16) & 0xff, (number >> 8) & 0xff, number & 0xff);
            number++;
        } while (!take(mac));
        return mac;
    }
}
