package io.holdfast.core.readiness;

import io.holdfast.core.inventory.HostId;
import java.util.List;

/**
 * A failure that somebody wants to see played.
 *
 * @param hosts lose the plane at one instant, and for good; empty: no host fails
 * @param only ids of the datastores, or names of the networks, that are lost; empty: all of the plane
 * @param bmcSurvives a BMC still answers after its host has lost power or all networks
 * @param leader the management node that leads fails at the same instant
 * @param standby the other node of a pair fails at the same instant
 */
public record Outage(
        List<HostId> hosts, Plane plane, List<String> only, boolean bmcSurvives, boolean leader, boolean standby) {
    public Outage {
        hosts = List.copyOf(hosts);
        only = List.copyOf(only);
    }

    /** The loss of one datastore or network; of the whole plane if {@code only} is empty. */
    public Outage(List<HostId> hosts, Plane plane, String only, boolean bmcSurvives, boolean leader) {
        this(hosts, plane, only.isEmpty() ? List.of() : List.of(only), bmcSurvives, leader, false);
    }

    /** The planes of the glossary. */
    public enum Plane {
        POWER,
        MANAGEMENT,
        STORAGE,
        BUSINESS,
        /** Management, storage and business together: the hosts hang on one physical switch. */
        NETWORKS
    }

    /** Whether anything fails. */
    public boolean any() {
        return leader || standby || !hosts.isEmpty();
    }

    /** Whether nobody hears anything of its hosts any more. */
    public boolean silences() {
        return plane == Plane.POWER || plane == Plane.NETWORKS;
    }

    /** Whether it takes this datastore or network from its hosts. */
    public boolean cuts(Plane of, String part) {
        return (plane == of || (plane == Plane.NETWORKS && of != Plane.POWER))
                && (only.isEmpty() || only.contains(part));
    }
}
