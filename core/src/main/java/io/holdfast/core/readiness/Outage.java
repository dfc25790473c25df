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
 * @param site its hosts are among {@code hosts}, and its management nodes and arbiter share their fate; empty: none
 */
public record Outage(
        List<HostId> hosts,
        Plane plane,
        List<String> only,
        boolean bmcSurvives,
        boolean leader,
        boolean standby,
        String site) {
    public Outage {
        hosts = List.copyOf(hosts);
        only = List.copyOf(only);
    }

    /** Of no whole site. */
    public Outage(
            List<HostId> hosts, Plane plane, List<String> only, boolean bmcSurvives, boolean leader, boolean standby) {
        this(hosts, plane, only, bmcSurvives, leader, standby, "");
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
        NETWORKS,
        /** The link to the other sites, where the storage goes on. */
        LINK
    }

    /** Whether anything fails. */
    public boolean any() {
        return leader || standby || !hosts.isEmpty();
    }

    /** Whether nobody hears anything of its hosts any more. */
    public boolean silences() {
        return plane == Plane.POWER || plane == Plane.NETWORKS || plane == Plane.LINK;
    }

    /** Whether it takes this datastore or network from its hosts. */
    public boolean cuts(Plane of, String part) {
        return (plane == of
                        || (plane == Plane.NETWORKS && of != Plane.POWER)
                        || (plane == Plane.LINK && (of == Plane.MANAGEMENT || of == Plane.STORAGE)))
                && (only.isEmpty() || only.contains(part));
    }
}
