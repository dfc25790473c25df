package io.holdfast.agent.storage.ceph;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.holdfast.agent.rule.TwoHostRule;
import io.holdfast.agent.rule.TwoHostRule.Side;
import io.holdfast.protocol.agent.CephOsd;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out {@link TwoHostRule} on a host with a monitor. While that monitor is down, the other host does it. */
final class TwoHostWatch {
    private static final Logger LOG = LoggerFactory.getLogger(TwoHostWatch.class);
    private static final String WITNESS = "witness";

    /** Less than an OSD needs to start again. */
    private static final long PERIOD_NANOS = 4_000_000_000L;

    private final TwoHostRule rule = new TwoHostRule();
    private long lookedNanos = System.nanoTime() - PERIOD_NANOS;
    private String problem = "";

    void lookIfDue(long nowNanos) {
        if (nowNanos - lookedNanos < PERIOD_NANOS) {
            return;
        }
        lookedNanos = nowNanos;
        try {
            if (StorageHost.isMember() && StorageHost.monitor().exists()) {
                look(StorageHost.monitor(), nowNanos);
            }
            problem = "";
        } catch (IOException | RuntimeException e) {
            if (!problem.equals(String.valueOf(e.getMessage()))) {
                problem = String.valueOf(e.getMessage());
                LOG.info("can't see whether Ceph has given a storage host up: {}", problem);
            }
        }
    }

    private void look(LocalMonitor monitor, long nowNanos) throws IOException {
        LocalMonitor.Status status = monitor.status();
        Map<String, String> others = new TreeMap<>(status.addresses());
        others.keySet().removeAll(List.of(monitor.name(), WITNESS));
        if (status.stretched() || others.size() != 1) {
            return;
        }
        try (Rados rados = StorageHost.connect(status.addresses().values())) {
            JsonObject map = rados.ask("osd dump").getAsJsonObject();
            JsonObject pool = CephState.find(map.get("pools"), "pool_name", rados.pool());
            if (!SmallPool.isRule(CephState.steps(rados, pool))) {
                return;
            }
            List<Side> sides = sides(map, CephState.osds(rados));
            boolean reached = sides.stream().anyMatch(side -> !side.up() || side.keptOut())
                    && others.values().stream().allMatch(MonitorPort::takesLargeFrames);
            Set<String> keptOut = rule.keptOut(sides, reached, nowNanos);
            for (Side side : sides) {
                if (side.keptOut() && !keptOut.contains(side.name())) {
                    HostOsds.keepDown(rados, side.name(), false);
                    LOG.info("the OSDs of {} may start again", side.name());
                } else if (!side.keptOut() && keptOut.contains(side.name())) {
                    HostOsds.keepDown(rados, side.name(), true);
                    LOG.warn("the OSDs of {} stay down until the two storage hosts reach each other", side.name());
                }
            }
        }
    }

    private static List<Side> sides(JsonObject map, List<CephOsd> osds) throws IOException {
        Map<String, Side> sides = new TreeMap<>();
        for (CephOsd osd : osds) {
            JsonObject state = CephState.find(map.get("osds"), "osd", String.valueOf(osd.getId()));
            boolean flagged = map.getAsJsonObject("crush_node_flags").get(osd.getHost()) instanceof JsonArray flags
                    && flags.contains(new JsonPrimitive("noup"));
            Side sum = sides.getOrDefault(osd.getHost(), new Side(osd.getHost(), false, 0, 0, flagged));
            sides.put(
                    osd.getHost(),
                    new Side(
                            osd.getHost(),
                            sum.up() || state.get("up").getAsInt() == 1,
                            Math.max(sum.downEpoch(), state.get("down_at").getAsLong()),
                            Math.max(sum.servedEpoch(), state.get("up_thru").getAsLong()),
                            flagged));
        }
        return List.copyOf(sides.values());
    }
}
