package io.holdfast.agent.storage.ceph;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.holdfast.protocol.agent.CephSmall;
import java.util.List;

/** Recognises a pool on one or two hosts, with two replicas in each. */
final class SmallPool {
    static final int PER_HOST = 2;

    private static final int MONITORS = 3;
    private static final int BY_CONNECTIVITY = 3;

    private SmallPool() {}

    /** The rule chooses the hosts, and then two disks of each. */
    static boolean isRule(List<JsonObject> steps) {
        return steps.stream()
                .filter(step -> step.has("type"))
                .map(step ->
                        step.get("type").getAsString() + " " + step.get("num").getAsInt())
                .toList()
                .equals(List.of("host 0", "osd " + PER_HOST));
    }

    /** @param reporterLevel by default Ceph wants two hosts to accuse an OSD, and so never gives one of two up */
    static CephSmall read(JsonObject quorum, String reporterLevel) {
        JsonObject map = quorum.getAsJsonObject("monmap");
        // Some releases end this key with a colon and a space.
        String witness = map.entrySet().stream()
                .filter(field -> field.getKey().startsWith("disallowed_leaders"))
                .map(field -> field.getValue().getAsString())
                .findFirst()
                .orElse("");
        return CephSmall.newBuilder()
                .setWitnessed(!witness.isEmpty()
                        && map.getAsJsonArray("mons").size() == MONITORS
                        && map.get("election_strategy").getAsInt() == BY_CONNECTIVITY
                        && reporterLevel.equals("osd"))
                .setWitnessSilent(!witness.isEmpty()
                        && !quorum.getAsJsonArray("quorum_names").contains(new JsonPrimitive(witness)))
                .build();
    }
}
