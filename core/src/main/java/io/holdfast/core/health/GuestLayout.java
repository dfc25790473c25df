package io.holdfast.core.health;

import io.holdfast.core.inventory.Slot;
import java.util.List;

/**
 * The machine version and the slots that a running guest really has, as its agent reads them.
 *
 * @param timeZone of the host, if the guest's clock has taken its local time; else empty
 */
public record GuestLayout(String machineVersion, List<Slot> slots, String timeZone) {
    public GuestLayout {
        slots = List.copyOf(slots);
    }
}
