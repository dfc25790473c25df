package io.holdfast.agent.storage.ceph;

import com.google.gson.JsonObject;
import io.holdfast.protocol.agent.CephOsd;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The OSDs of one host that Ceph counts as up.
 *
 * @param addresses the IP address of each, by the OSD's number
 * @param spare every placement group keeps min_size replicas without them
 */
record HostOsds(Map<Integer, String> addresses, boolean spare) {
    static HostOsds read(Rados rados, String host) throws IOException {
        JsonObject map = rados.ask("osd dump").getAsJsonObject();
        Map<Integer, String> addresses = new TreeMap<>();
        Set<String> serving = new TreeSet<>();
        Set<String> lacking = new TreeSet<>(Set.of(host));
        for (CephOsd osd : CephState.osds(rados)) {
            JsonObject its = CephState.find(map.get("osds"), "osd", String.valueOf(osd.getId()));
            if (osd.getHost().equals(host) && osd.getUp()) {
                addresses.put(
                        osd.getId(), Rados.addressOf(its.get("public_addr").getAsString()));
            } else if (its.get("in").getAsInt() == 1) {
                (osd.getUp() ? serving : lacking).add(osd.getHost());
            }
        }
        JsonObject pool = CephState.find(map.get("pools"), "pool_name", rados.pool());
        serving.removeAll(lacking);
        int each = SmallPool.isRule(CephState.steps(rados, pool)) ? SmallPool.PER_HOST : 1;
        int left = Math.min(each * serving.size(), pool.get("size").getAsInt() - each * lacking.size());
        return new HostOsds(addresses, left >= pool.get("min_size").getAsInt());
    }

    /** Sets or clears the host's flag {@code noup}. It does nothing to an OSD that is up. */
    static void keepDown(Rados rados, String host, boolean down) throws IOException {
        rados.ask(down ? "osd set-group" : "osd unset-group", Map.of("flags", "noup", "who", List.of(host)));
    }

    void requireSpare() throws IOException {
        if (!spare) {
            throw new IOException("without that host the pool would have fewer replicas than its min_size");
        }
    }

    /** Never with definitely_dead: Ceph would skip their read leases, and a living one could give an old read. */
    void markDown(Rados rados) throws IOException {
        if (!addresses.isEmpty()) {
            requireSpare();
            rados.ask("osd down", Map.of("ids", List.copyOf(addresses.keySet())));
        }
    }
}
