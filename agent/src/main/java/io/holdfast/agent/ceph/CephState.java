package io.holdfast.agent.ceph;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.holdfast.protocol.agent.CephOsd;
import io.holdfast.protocol.agent.CephStatus;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads what the monitors know of a pool and its cluster. The manager judges it. */
public final class CephState {
    private static final int REPLICATED = 1;

    /** Bytes as guests see them, without the replicas. Both are 0 while no ceph-mgr has counted. */
    public record Room(long stored, long free) {}

    private CephState() {}

    /** @param hostIds all hosts of Holdfast's cluster */
    public static CephStatus read(Rados rados, Set<String> hostIds) throws IOException {
        Blocklist.checkRight(rados);
        JsonObject status = rados.ask("status").getAsJsonObject();
        JsonObject health = status.getAsJsonObject("health");
        JsonObject groups = status.getAsJsonObject("pgmap");
        JsonObject pool = pool(rados);
        CephStatus.Builder result = CephStatus.newBuilder()
                .setFsid(rados.fsid())
                .setHealth(health.get("status").getAsString())
                .setReplicas(
                        pool.get("type").getAsInt() == REPLICATED
                                ? pool.get("size").getAsInt()
                                : 0)
                .setMinReplicas(pool.get("min_size").getAsInt())
                .setFailureDomain(failureDomain(rados, pool))
                .setPauseMillis(pauseMillis(rados))
                .addAllOsds(osds(rados))
                .setDegradedShare(number(groups, "degraded_ratio"))
                .setRecoveryBytesPerSecond((long) number(groups, "recovering_bytes_per_sec"));
        for (var check : health.getAsJsonObject("checks").entrySet()) {
            result.addReasons(check.getValue()
                    .getAsJsonObject()
                    .getAsJsonObject("summary")
                    .get("message")
                    .getAsString());
        }
        try {
            HostAddresses.users(rados, hostIds).forEach((address, hosts) -> {
                if (hosts.size() > 1) {
                    result.addSharedAddresses(address);
                }
            });
        } catch (IOException e) {
            // People need the monitors' answer most when the pool itself gives none.
            result.setHealth("HEALTH_ERR").addReasons(String.valueOf(e.getMessage()));
        }
        return result.build();
    }

    public static Room room(Rados rados) throws IOException {
        JsonObject figures = find(rados.ask("df").getAsJsonObject().get("pools"), "name", rados.pool())
                .getAsJsonObject("stats");
        long stored = (long) number(figures, "stored");
        long free = (long) number(figures, "max_avail");
        long quota = (long) number(pool(rados), "quota_max_bytes");
        return new Room(stored, quota == 0 ? free : Math.clamp(quota - stored, 0, free));
    }

    static JsonObject pool(Rados rados) throws IOException {
        return find(rados.ask("osd pool ls", Map.of("detail", "detail")), "pool_name", rados.pool());
    }

    /** The last step that picks several things decides what keeps two replicas apart. */
    private static String failureDomain(Rados rados, JsonObject pool) throws IOException {
        String domain = "osd";
        for (JsonObject step : objects(find(
                        rados.ask("osd crush rule dump"),
                        "rule_id",
                        pool.get("crush_rule").getAsString())
                .get("steps"))) {
            if (step.has("type") && step.get("num").getAsInt() != 1) {
                domain = step.get("type").getAsString();
            }
        }
        return domain;
    }

    /** OSDs wait for the grace before they report a dead peer. Monitors miss a dead leader after two leases. */
    private static long pauseMillis(Rados rados) throws IOException {
        double grace = rados.ask("config get", Map.of("who", "osd", "key", "osd_heartbeat_grace"))
                .getAsDouble();
        double lease = rados.ask("config get", Map.of("who", "mon", "key", "mon_lease"))
                .getAsDouble();
        return Math.round(1000 * (grace + 2 * lease));
    }

    private static List<CephOsd> osds(Rados rados) throws IOException {
        List<JsonObject> nodes = objects(rados.ask("osd tree").getAsJsonObject().get("nodes"));
        Map<Integer, String> parents = new HashMap<>();
        for (JsonObject node : nodes) {
            if (node.has("children")) {
                node.getAsJsonArray("children")
                        .forEach(child ->
                                parents.put(child.getAsInt(), node.get("name").getAsString()));
            }
        }
        return nodes.stream()
                .filter(node -> node.has("status"))
                .map(node -> CephOsd.newBuilder()
                        .setId(node.get("id").getAsInt())
                        .setHost(parents.getOrDefault(node.get("id").getAsInt(), ""))
                        .setUp(node.get("status").getAsString().equals("up"))
                        .build())
                .distinct()
                .toList();
    }

    private static JsonObject find(JsonElement list, String field, String value) throws IOException {
        return objects(list).stream()
                .filter(each -> each.get(field).getAsString().equals(value))
                .findFirst()
                .orElseThrow(() -> new IOException("Ceph lists nothing with " + field + " " + value));
    }

    static List<JsonObject> objects(JsonElement list) {
        return list.getAsJsonArray().asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    /** Ceph leaves out figures that are zero. */
    private static double number(JsonObject object, String field) {
        return object.has(field) ? object.get(field).getAsDouble() : 0;
    }
}
