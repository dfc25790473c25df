package io.holdfast.core.health;

import io.holdfast.core.inventory.VmId;
import io.holdfast.core.network.Networking;
import io.holdfast.core.passthrough.HostDevice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an agent reads of its machine every few seconds.
 *
 * @param addresses of IPv4, without their prefixes
 * @param correctedMemoryErrors within the last 24 hours
 * @param hugePagePoolBytes memory that somebody has set aside as huge pages
 * @param guestCpus of the guests that run there; none: an older agent
 * @param diskRefusesWrites the disk with the agent's state is full or read-only, so a start there would fail
 */
public record HostHardware(
        List<String> addresses,
        long correctedMemoryErrors,
        long hugePagePoolBytes,
        List<GuestCpu.OfGuests> guestCpus,
        Networking networking,
        List<HostDevice> devices,
        boolean diskRefusesWrites) {
    /** Of an older agent. */
    public static final HostHardware UNKNOWN = new HostHardware(List.of(), 0, 0);

    public HostHardware {
        addresses = List.copyOf(addresses);
        guestCpus = List.copyOf(guestCpus);
        devices = List.copyOf(devices);
    }

    /** Of a host that does not tell its bridges. */
    public HostHardware(
            List<String> addresses,
            long correctedMemoryErrors,
            long hugePagePoolBytes,
            List<GuestCpu.OfGuests> guestCpus) {
        this(addresses, correctedMemoryErrors, hugePagePoolBytes, guestCpus, Networking.UNKNOWN, List.of(), false);
    }

    /** Of a host that does not tell its guests' CPUs. */
    public HostHardware(List<String> addresses, long correctedMemoryErrors, long hugePagePoolBytes) {
        this(addresses, correctedMemoryErrors, hugePagePoolBytes, List.of());
    }

    public HostHardware withDevices(List<HostDevice> other) {
        return new HostHardware(
                addresses, correctedMemoryErrors, hugePagePoolBytes, guestCpus, networking, other, diskRefusesWrites);
    }

    /** Null: not told. */
    public @Nullable GuestCpu cpuOf(VmId vm) {
        for (GuestCpu.OfGuests guests : guestCpus) {
            if (guests.vms().contains(vm)) {
                return guests.cpu();
            }
        }
        return null;
    }
}
