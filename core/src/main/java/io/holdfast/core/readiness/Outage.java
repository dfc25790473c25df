package io.holdfast.core.readiness;

import io.holdfast.core.inventory.HostId;
import java.util.List;

/**
 * A failure that somebody wants to see played. A failed switch is one plane of the hosts that hang on it.
 *
 * @param hosts lose the plane at one instant, and for good; empty: no host fails
 * @param only ids of the datastores, or names of the networks, that are lost; empty: all of the plane
 * @param bmcSurvives a BMC still answers after its host has lost power
 * @param leader the management node that leads fails at the same instant
 */
public record Outage(List<HostId> hosts, Plane plane, List<String> only, boolean bmcSurvives, boolean leader) {
    public Outage {
        hosts = List.copyOf(hosts);
        only = List.copyOf(only);
    }

    /** The loss of one datastore or network; of the whole plane if {@code only} is empty. */
    public Outage(List<HostId> hosts, Plane plane, String only, boolean bmcSurvives, boolean leader) {
        this(hosts, plane, only.isEmpty() ? List.of() : List.of(only), bmcSurvives, leader);
    }

    /** The planes of the glossary. */
    public enum Plane {
        POWER,
        MANAGEMENT,
        STORAGE,
        BUSINESS
    }

    /** Whether it takes this datastore or network from its hosts. */
    public boolean cuts(Plane of, String part) {
        return plane == of && (only.isEmpty() || only.contains(part));
    }
}
