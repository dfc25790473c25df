package io.holdfast.cli.ceph;

import io.holdfast.api.Api;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * How many hosts store a Ceph, and what follows from that. One or two hosts keep two replicas each, and two need a
 * witness. Three or more keep one each.
 *
 * @param disks how many each host has at least when the command is done
 * @param wasSmall it has had fewer than three hosts, or has not finished growing
 */
record CephShape(CephCluster ceph, Map<String, Integer> disks, boolean wasSmall) {
    static final int PER_HOST = 2;

    /** @param osds those that it has already; empty: it is being built */
    static CephShape of(CephCluster ceph, List<Api.CephStatus.OsdsItem> osds, boolean small) throws IOException {
        Map<String, Integer> disks = new HashMap<>();
        osds.stream().filter(osd -> !osd.host().isEmpty()).forEach(osd -> disks.merge(osd.host(), 1, Integer::sum));
        for (CephHost host : ceph.hosts().values()) {
            // Not the sum, because the named disks may be those that it has.
            disks.merge(host.name(), host.disks().size(), Math::max);
        }
        return new CephShape(ceph, disks, !ceph.stretched() && (small || (!osds.isEmpty() && CephWitness.isIn(ceph))));
    }

    static CephShape of(CephCluster ceph, Api.Datastore datastore) throws IOException {
        return of(ceph, datastore.cephStatus().osds(), isSmall(datastore));
    }

    static boolean isSmall(Api.Datastore datastore) {
        return datastore.cephStatus().failureDomain().equals("osd");
    }

    boolean small() {
        return wasSmall && disks.size() < CephCluster.REPLICAS;
    }

    /** @param witness its address; empty: none is named */
    void check(CephPlan plan, String witness) throws IOException {
        if (disks.containsKey(CephWitness.NAME) && wasSmall) {
            plan.refuse("ceph.siteName", CephWitness.NAME);
        }
        boolean two = small() && disks.size() == 2;
        boolean hasWitness = two && ceph.seed().isMember() && CephWitness.isIn(ceph);
        if (!two && !witness.isEmpty()) {
            plan.refuse("ceph.noWitnessNeeded");
        } else if (two && witness.isEmpty() && !hasWitness) {
            plan.refuse("ceph.needsWitness");
        }
        Set<String> away = new TreeSet<>(disks.keySet());
        away.removeAll(ceph.hosts().keySet());
        // Their monitors change, and the remaining ones must stay a majority.
        if (wasSmall && !away.isEmpty() && !(small() && witness.isEmpty())) {
            plan.refuse("ceph.memberAway", String.join(", ", away));
        }
        disks.forEach((host, count) -> {
            if (small() && count < PER_HOST) {
                plan.refuse("ceph.twoDisks", host);
            }
        });
    }

    /** After the disks: Ceph counts them before it accepts more replicas. */
    void planReplicas(CephPlan plan) {
        if (small()) {
            String size = String.valueOf(PER_HOST * disks.size());
            plan.add(_ -> ceph.seed().call("keep_two_per_host", size), "ceph.step.twoPerHost");
        } else if (wasSmall) {
            plan.add(
                    _ -> {
                        CephWitness.drop(ceph);
                        ceph.seed().call("keep_replicas", String.valueOf(CephCluster.REPLICAS), "replicated_rule");
                    },
                    "ceph.step.threeHosts");
        }
    }
}
