package io.holdfast.lab.setups;

import io.holdfast.lab.installation.DebianServer;
import io.holdfast.lab.system.LabException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Command;

/** A copy of all keys stands for the system disk of a server that has left. */
@Command(
        name = "ceph-keys",
        mixinStandardHelpOptions = true,
        description = "All keys of a Ceph change under writing guests, and no former one is accepted afterwards.")
public final class CephKeysStory extends SetupStory {
    private static final String ROTATE = "holdfast datastore rotate-keys fast --yes";

    @Override
    List<Map.Entry<String, Supplier<String>>> steps(ReferenceCluster cluster, SetupGuests guests) {
        long began = SetupGuests.now();
        return List.of(
                Map.entry("a guest that can't migrate keeps the pool's key valid", () -> heldUp(cluster.first())),
                Map.entry("the same command ends the change", () -> finish(cluster, guests, began)),
                Map.entry("Ceph refuses each former key", () -> refused(cluster.first())),
                Map.entry("the restarts of ceph-mgr raise no alarm", () -> quiet(cluster.first())));
    }

    private static String quiet(DebianServer server) {
        String complaints = server.type("journalctl -u ceph-mgr@server1 | grep -c NOTIFY_TYPES || true");
        LabException.require(complaints.strip().equals("0"), "ceph-mgr misses NOTIFY_TYPES " + complaints + " times");
        says(server, "ceph health", "muted: RECENT_MGR_MODULE_CRASH");
        return "none";
    }

    private static String heldUp(DebianServer server) {
        server.type("""
        { ceph auth export; ceph auth get mon.; } >former.keyring
        holdfast vm set vm2 --live-migration=false
        """);
        says(server, ROTATE, "  vm2: ");
        says(server, "rados -n client.holdfast -k former.keyring -p holdfast ls", "holdfast.leases.0");
        return "vm2 is named";
    }

    private String finish(ReferenceCluster cluster, SetupGuests guests, long began) {
        String others = guests.host("vm1") + guests.host("vm3");
        cluster.first().type("holdfast vm set vm2 --live-migration=true; " + ROTATE);
        LabException.require(others.equals(guests.host("vm1") + guests.host("vm3")), "a guest has migrated twice");
        cluster.awaitWell();
        guests.awaitWrites();
        return longestGap(cluster, guests, began);
    }

    private String refused(DebianServer server) {
        List<String> users = server.type("sed -n 's/^\\[\\(.*\\)\\]$/\\1/p' former.keyring")
                .lines()
                .toList();
        LabException.require(
                users.containsAll(List.of("mon.", "client.admin", "client.holdfast", "osd.0", "mgr.server1")),
                "the copy lacks keys: " + users);
        for (String user : users) {
            says(server, "ceph -n " + user + " -k former.keyring fsid", "errno 13");
        }
        says(server, "ceph -n client.holdfast-agent --keyfile /etc/ceph/holdfast-agent.key osd stat", "3 up");
        figures.put("keysRefused", users.size());
        return users.size() + " keys";
    }
}
