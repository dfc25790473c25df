package io.holdfast.lab.setups;

import io.holdfast.lab.installation.InstalledCeph;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Command;

/** The servers have Debian 12. Of Debian 13 they get only Ceph and what it depends on. */
@Command(
        name = "ceph-upgrade",
        mixinStandardHelpOptions = true,
        description = "Ceph goes from 16 to 18 under writing guests, first on one host and then on all.")
public final class CephUpgradeStory extends SetupStory {
    private static final String UPGRADE = "holdfast upgrade /media/holdfast";
    private static final String FINISH = UPGRADE + " --finish-ceph";

    @Override
    public boolean debian12() {
        return true;
    }

    @Override
    void fetch() {
        fetchPackages("next-ceph", "ceph-mon", "ceph-mgr", "ceph-osd");
    }

    @Override
    List<Map.Entry<String, Supplier<String>>> steps(ReferenceCluster cluster, SetupGuests guests) {
        long began = SetupGuests.now();
        return List.of(
                Map.entry("Ceph 18 on one host", () -> onOneHost(cluster)),
                Map.entry("Ceph 18 on all hosts", () -> onAllHosts(cluster)),
                Map.entry("--finish-ceph", () -> finish(cluster, guests, began)));
    }

    private String onOneHost(ReferenceCluster cluster) {
        installPackages("next-ceph", cluster.server("server3"));
        says(cluster.first(), FINISH, "is not finished: it runs pacific, reef");
        requireRelease(cluster, "pacific");
        return "the upgrade can't be finished yet";
    }

    private String onAllHosts(ReferenceCluster cluster) {
        cluster.servers().subList(0, 2).forEach(server -> installPackages("next-ceph", server));
        says(cluster.first(), UPGRADE, "All daemons of fast run Ceph reef");
        requireRelease(cluster, "pacific");
        return "the former release is still allowed";
    }

    private String finish(ReferenceCluster cluster, SetupGuests guests, long began) {
        says(cluster.first(), FINISH, "fast now requires Ceph reef");
        requireRelease(cluster, "reef");
        cluster.await(
                () -> cluster.first()
                        .type(InstalledCeph.ARCHIVE_CRASHES + "ceph health")
                        .startsWith("HEALTH_OK"),
                "Ceph is not healthy");
        cluster.awaitWell();
        return longestGap(cluster, guests, began);
    }

    private static void requireRelease(ReferenceCluster cluster, String release) {
        says(cluster.first(), "ceph osd dump", "require_osd_release " + release);
    }
}
