package io.holdfast.core.health;

import io.holdfast.core.inventory.VmId;
import java.util.List;

/**
 * The CPU that a running guest really has, by libvirt's names.
 *
 * @param model empty: the agent has not read the CPU yet
 * @param features with spaces between them; one text, because every report repeats it
 * @param multiCoreSockets a socket of it has several cores
 * @param ht libvirt has noted the feature {@code ht}, as it does for such a socket from QEMU 10 on
 */
public record GuestCpu(String vendor, String model, String features, boolean multiCoreSockets, boolean ht) {
    public static final GuestCpu UNREAD = new GuestCpu("", "", "", false, false);

    /** The guests of a host that have the same CPU. */
    public record OfGuests(GuestCpu cpu, List<VmId> vms) {
        public OfGuests {
            vms = List.copyOf(vms);
        }
    }

    public boolean unread() {
        return model.isEmpty();
    }

    public List<String> featureList() {
        return features.isEmpty() ? List.of() : List.of(features.split(" "));
    }
}
