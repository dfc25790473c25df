package io.holdfast.core.health;

import java.util.List;

/**
 * What an agent reads of its machine every few seconds.
 *
 * @param addresses of IPv4, without their prefixes
 * @param correctedMemoryErrors within the last 24 hours
 * @param hugePagePoolBytes memory that somebody has set aside as huge pages
 */
public record HostHardware(List<String> addresses, long correctedMemoryErrors, long hugePagePoolBytes) {
    /** Of an older agent. */
    public static final HostHardware UNKNOWN = new HostHardware(List.of(), 0, 0);

    public HostHardware {
        addresses = List.copyOf(addresses);
    }
}
