package io.holdfast.lab.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Lab;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.util.Map;
import java.util.TreeMap;

/** The parts of a total loss of the management that are the same on every storage. */
public final class ImportStory {
    /** The manager writes the definitions about a second after a change. */
    private static final long WRITTEN_MILLIS = 3_000;

    private final Lab lab;
    private final Cluster cluster;
    private final ManagerClient api;
    private final Map<String, JsonNode> before;

    /** Notes what must come back. */
    public ImportStory(Lab lab, Cluster cluster) {
        this.lab = lab;
        this.cluster = cluster;
        api = lab.client();
        before = inventory();
        Waiting.pause(WRITTEN_MILLIS);
    }

    /** Database, keys and backups go, and an empty manager starts. */
    public void destroyManager() {
        lab.manager().kill();
        Shell.run("rm", "-r", lab.paths().manager().resolve("state").toString());
        cluster.startManager();
        LabException.require(api.items("/vms").isEmpty(), "the new manager knows VMs");
    }

    /** The host loses its power, and all that its agent knew. */
    public static void reinstall(LabHost host) {
        host.powerCut();
        String folder = host.folder().toString();
        Shell.run("rm", "-rf", folder + "/enrolment", folder + "/var/lib/holdfast", folder + "/etc/holdfast");
        host.powerOn();
    }

    /** Requires that a request is refused with these words, and without advice to erase anything. */
    void refused(String path, Map<String, ?> body, String words) {
        String answer;
        try {
            answer = api.post(path, body).toString();
        } catch (LabException refusal) {
            answer = String.valueOf(refusal.getMessage());
        }
        LabException.require(
                answer.contains(words) && !answer.contains("erase"), "expected '" + words + "': " + answer);
    }

    /** Requires that VMs, volumes and snapshots are as they were. Gives how many there are. */
    public int requireAllBack() {
        Map<String, JsonNode> now = inventory();
        LabException.require(now.equals(before), "before the loss: " + before + "\nafter the import: " + now);
        return now.size();
    }

    private Map<String, JsonNode> inventory() {
        Map<String, JsonNode> all = new TreeMap<>();
        for (JsonNode vm : api.items("/vms")) {
            String id = vm.path("id").asText();
            all.put(
                    id,
                    ((ObjectNode) vm).retain("name", "cpuCores", "memoryBytes", "disks", "nics", "hardware", "boot"));
            api.items("/vms/" + id + "/snapshots")
                    .forEach(snapshot -> all.put(snapshot.path("id").asText(), snapshot));
        }
        api.items("/volumes").forEach(volume -> all.put(volume.path("id").asText(), volume));
        return all;
    }
}
