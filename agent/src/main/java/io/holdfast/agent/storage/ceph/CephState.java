package io.holdfast.agent.storage.ceph;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.holdfast.protocol.agent.CephOsd;
import io.holdfast.protocol.agent.CephStatus;
import io.holdfast.protocol.agent.CephStretch;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Reads what the monitors know of a pool and its cluster. The manager judges it. */
public final class CephState {
    private static final int REPLICATED = 1;
    private static final double BYTES_OF_WEIGHT = 0x1p40;

    /** Each OSD adds 3 KiB to the answer, and the heap is small. */
    private static final int MOST_DESCRIBED = 200;

    private static final double PEERING_SECONDS = 2;
    private static final List<String> REDUNDANCY_CHECKS = List.of("OSD_DOWN", "MON_DOWN", "MGR_DOWN");

    /** Bytes as guests see them, without the replicas. Both are 0 while no ceph-mgr has counted. */
    public record Room(long stored, long free) {}

    private CephState() {}

    /** @param hostIds all hosts of Holdfast's cluster */
    public static CephStatus read(Rados rados, Set<String> hostIds) throws IOException {
        Blocklist.checkRight(rados);
        JsonObject status = rados.ask("status").getAsJsonObject();
        JsonObject health = status.getAsJsonObject("health");
        JsonObject groups = status.getAsJsonObject("pgmap");
        // From one map, because Ceph changes min_size together with the stretch mode.
        JsonObject map = rados.ask("osd dump").getAsJsonObject();
        JsonObject pool = find(map.get("pools"), "pool_name", rados.pool());
        List<JsonObject> steps = steps(rados, pool);
        CephStatus.Builder result = CephStatus.newBuilder()
                .setFsid(rados.fsid())
                .setHealth(health.get("status").getAsString())
                .setReplicas(
                        pool.get("type").getAsInt() == REPLICATED
                                ? pool.get("size").getAsInt()
                                : 0)
                .setMinReplicas(pool.get("min_size").getAsInt())
                .setFailureDomain(failureDomain(steps))
                .setStretch(stretch(map, steps))
                .setPauseMillis(pauseMillis(rados))
                .addAllOsds(described(rados, map))
                .setRedundancyReduced(
                        redundancyReduced(health, groups) || monitors(rados).size() == 2)
                .setDataServed(served(groups))
                .setDataMissing(missing(groups))
                .setDegradedShare(number(groups, "degraded_ratio"))
                .setRecoveryBytesPerSecond((long) number(groups, "recovering_bytes_per_sec"));
        if (SmallPool.isRule(steps)) {
            result.setSmall(SmallPool.read(
                    rados.ask("quorum_status").getAsJsonObject(),
                    rados.ask("config get", Map.of("who", "mon", "key", "mon_osd_reporter_subtree_level"))
                            .getAsString()));
        }
        for (var check : health.getAsJsonObject("checks").entrySet()) {
            if (new JsonPrimitive(true)
                    .equals(check.getValue().getAsJsonObject().get("muted"))) {
                continue;
            }
            if (check.getKey().equals("OSD_UPGRADE_FINISHED")) {
                // Ceph 18 claims that all OSDs are upgraded as soon as one is.
                result.addReasons("an upgrade of Ceph is not finished; see \"holdfast help ceph\"");
                continue;
            }
            result.addReasons(check.getValue()
                    .getAsJsonObject()
                    .getAsJsonObject("summary")
                    .get("message")
                    .getAsString());
        }
        try {
            Map<String, Set<String>> users = HostAddresses.users(rados, hostIds);
            result.addAllStorageHostIds(storageHosts(rados, map, users));
            users.forEach((address, hosts) -> {
                if (hosts.size() > 1) {
                    result.addSharedAddresses(address);
                }
            });
        } catch (IOException e) {
            // People need the monitors' answer most when the pool itself gives none.
            result.setHealth("HEALTH_ERR").setRedundancyReduced(true).addReasons(String.valueOf(e.getMessage()));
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

    /** The monitors set this flag for a full OSD, and for a quota that is used up. */
    static boolean full(Rados rados) throws IOException {
        return List.of(pool(rados).get("flags_names").getAsString().split(",")).contains("full");
    }

    static JsonObject pool(Rados rados) throws IOException {
        return find(rados.ask("osd pool ls", Map.of("detail", "detail")), "pool_name", rados.pool());
    }

    /** Of the pool's CRUSH rule. */
    static List<JsonObject> steps(Rados rados, JsonObject pool) throws IOException {
        return objects(find(
                        rados.ask("osd crush rule dump"),
                        "rule_id",
                        pool.get("crush_rule").getAsString())
                .get("steps"));
    }

    static boolean served(JsonObject groups) {
        return !missing(groups)
                && !states(groups).isEmpty()
                && states(groups).stream().allMatch(state -> state.contains("active") && !state.contains("stale"));
    }

    static boolean missing(JsonObject groups) {
        return number(groups, "unfound_objects") > 0
                || states(groups).stream().anyMatch(state -> state.matches(".*(down|incomplete|unfound).*"));
    }

    private static List<String> states(JsonObject groups) {
        return objects(groups.get("pgs_by_state")).stream()
                .map(each -> each.get("state_name").getAsString())
                .toList();
    }

    /** The last step that picks several things decides what keeps two replicas apart. */
    private static String failureDomain(List<JsonObject> steps) {
        String domain = "osd";
        for (JsonObject step : steps) {
            if (step.has("type") && step.get("num").getAsInt() != 1) {
                domain = step.get("type").getAsString();
            }
        }
        return domain;
    }

    /** A rule either takes each site by its name, or chooses among the sites first. */
    static CephStretch stretch(JsonObject map, List<JsonObject> steps) {
        if (!(map.get("stretch_mode") instanceof JsonObject mode)
                || !mode.get("stretch_mode_enabled").getAsBoolean()) {
            return CephStretch.getDefaultInstance();
        }
        List<Integer> taken = steps.stream()
                .filter(step -> step.has("item"))
                .map(step -> step.get("item").getAsInt())
                .toList();
        List<Integer> chosen = steps.stream()
                .filter(step -> step.has("type"))
                .map(step -> step.get("num").getAsInt())
                .filter(count -> count != 1)
                .toList();
        boolean divides = chosen.size() == 2
                && (taken.size() > 1
                        ? Set.copyOf(taken).size() == 2 && chosen.getFirst().equals(chosen.getLast())
                        : Set.of(0, 2).contains(chosen.getFirst()));
        return CephStretch.newBuilder()
                .setEnabled(true)
                .setReplicasPerSite(divides ? Math.max(0, chosen.getLast()) : 0)
                .setSiteLost(number(mode, "degraded_stretch_mode") > 0 || number(mode, "recovering_stretch_mode") > 0)
                .build();
    }

    /** An estimate that covers each pause in the table of docs/decisions/ceph.md. */
    private static long pauseMillis(Rados rados) throws IOException {
        double grace = seconds(rados, "osd", "osd_heartbeat_grace");
        double leaderMissed = 2 * seconds(rados, "mon", "mon_lease");
        // An OSD whose disk hangs goes on answering heartbeats for this long.
        double diskMissed = seconds(rados, "osd", "osd_op_thread_timeout");
        // OSDs wait for the grace while the monitors elect. The report, the new map and the peering follow.
        double steps = Math.max(diskMissed + grace, leaderMissed + seconds(rados, "mon", "mon_election_timeout"))
                + seconds(rados, "osd", "osd_mon_report_interval")
                + seconds(rados, "mon", "paxos_propose_interval")
                + PEERING_SECONDS;
        // An OSD whose monitor has died too reports to nobody for this long.
        double monitorMissed = seconds(rados, "osd", "mon_client_ping_timeout");
        return Math.round(1000 * Math.max(steps, Math.max(grace + leaderMissed, monitorMissed)));
    }

    private static double seconds(Rados rados, String daemon, String setting) throws IOException {
        return rados.ask("config get", Map.of("who", daemon, "key", setting)).getAsDouble();
    }

    /** Ceph raises its health checks late, so the states of the placement groups count too. */
    private static boolean redundancyReduced(JsonObject health, JsonObject groups) {
        return REDUNDANCY_CHECKS.stream().anyMatch(health.getAsJsonObject("checks")::has)
                || states(groups).stream()
                        .anyMatch(
                                state -> !state.contains("active") || state.matches(".*(degraded|undersized|stale).*"));
    }

    /** The hosts that reach Ceph from the address of a running OSD or monitor. */
    private static Set<String> storageHosts(Rados rados, JsonObject map, Map<String, Set<String>> users)
            throws IOException {
        Set<String> hosts = new TreeSet<>();
        for (String monitor : monitors(rados)) {
            hosts.addAll(users.getOrDefault(monitor, Set.of()));
        }
        for (JsonObject osd : objects(map.get("osds"))) {
            if (osd.get("up").getAsInt() == 1) {
                hosts.addAll(users.getOrDefault(
                        Rados.addressOf(osd.get("public_addr").getAsString()), Set.of()));
            }
        }
        return hosts;
    }

    /** The addresses of the monitors in the quorum. Of two monitors, none can be spared. */
    private static List<String> monitors(Rados rados) throws IOException {
        JsonObject map = rados.ask("mon dump").getAsJsonObject();
        return objects(map.get("mons")).stream()
                .filter(monitor -> map.getAsJsonArray("quorum").contains(monitor.get("rank")))
                .map(monitor -> Rados.addressOf(monitor.get("public_addr").getAsString()))
                .toList();
    }

    /** With their flags, and with what they have told about their disks. The monitors keep that for dead ones too. */
    private static List<CephOsd> described(Rados rados, JsonObject map) throws IOException {
        Map<Integer, CephOsd.Builder> osds = new TreeMap<>();
        osds(rados).forEach(osd -> osds.put(osd.getId(), osd.toBuilder()));
        for (JsonObject state : objects(map.get("osds"))) {
            if (osds.get(state.get("osd").getAsInt()) instanceof CephOsd.Builder osd) {
                osd.setOut(state.get("in").getAsInt() == 0 || osd.getSizeBytes() == 0)
                        .setNoout(state.getAsJsonArray("state").contains(new JsonPrimitive("noout")));
            }
        }
        if (osds.size() <= MOST_DESCRIBED) {
            for (JsonObject told : objects(rados.ask("osd metadata"))) {
                if (osds.get(told.get("id").getAsInt()) instanceof CephOsd.Builder osd) {
                    osd.setDevice(text(told, "devices"))
                            .setSerial(text(told, "device_ids").replaceAll("[^,=]+=", ""))
                            .setVersion(text(told, "ceph_version_short"));
                }
            }
        }
        return osds.values().stream().map(CephOsd.Builder::build).toList();
    }

    private static String text(JsonObject object, String field) {
        return object.has(field) ? object.get(field).getAsString() : "";
    }

    /** The name of the nearest bucket above a node that has such a type; empty: there is none. */
    private static String above(JsonObject node, Map<Integer, JsonObject> parents, Predicate<String> type) {
        if (!(parents.get(node.get("id").getAsInt()) instanceof JsonObject parent)) {
            return "";
        }
        return type.test(text(parent, "type")) ? text(parent, "name") : above(parent, parents, type);
    }

    static List<CephOsd> osds(Rados rados) throws IOException {
        List<JsonObject> nodes = objects(rados.ask("osd tree").getAsJsonObject().get("nodes"));
        Map<Integer, JsonObject> parents = new HashMap<>();
        for (JsonObject node : nodes) {
            if (node.has("children")) {
                node.getAsJsonArray("children").forEach(child -> parents.put(child.getAsInt(), node));
            }
        }
        return nodes.stream()
                .filter(node -> node.has("status"))
                .map(node -> CephOsd.newBuilder()
                        .setId(node.get("id").getAsInt())
                        .setHost(above(node, parents, _ -> true))
                        .setSite(above(node, parents, "datacenter"::equals))
                        .setSizeBytes((long) (number(node, "crush_weight") * BYTES_OF_WEIGHT))
                        .setUp(node.get("status").getAsString().equals("up"))
                        .build())
                .distinct()
                .toList();
    }

    static JsonObject find(JsonElement list, String field, String value) throws IOException {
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
