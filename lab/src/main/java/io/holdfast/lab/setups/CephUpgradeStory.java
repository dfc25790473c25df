package io.holdfast.lab.setups;

import io.holdfast.lab.installation.DebianServer;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import java.nio.file.Path;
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
        Path script = Programs.here().home().resolve("lab/src/main/resources/io/holdfast/lab/host/next-ceph.sh");
        Shell.patiently(List.of("bash", script.toString(), base().toString()));
    }

    private Path base() {
        return ReferenceCluster.base(Programs.here(), this);
    }

    @Override
    List<Map.Entry<String, Supplier<String>>> steps(ReferenceCluster cluster, SetupGuests guests) {
        long began = SetupGuests.now();
        Shell.run("cp", "-r", base() + "/next-ceph", LabPaths.INSIDE.root() + "/backup");
        return List.of(
                Map.entry("Ceph 18 on one host", () -> onOneHost(cluster)),
                Map.entry("Ceph 18 on all hosts", () -> onAllHosts(cluster)),
                Map.entry("--finish-ceph", () -> finish(cluster, guests, began)));
    }

    private static void install(DebianServer server) {
        server.type(
                "DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends install /mnt/backup/next-ceph/*");
    }

    private static String onOneHost(ReferenceCluster cluster) {
        install(cluster.server("server3"));
        says(cluster.first(), FINISH, "is not finished: it runs pacific, reef");
        requireRelease(cluster, "pacific");
        return "the upgrade can't be finished yet";
    }

    private static String onAllHosts(ReferenceCluster cluster) {
        cluster.servers().subList(0, 2).forEach(CephUpgradeStory::install);
        says(cluster.first(), UPGRADE, "All daemons of fast run Ceph reef");
        requireRelease(cluster, "pacific");
        return "the former release is still allowed";
    }

    private String finish(ReferenceCluster cluster, SetupGuests guests, long began) {
        says(cluster.first(), FINISH, "fast now requires Ceph reef");
        requireRelease(cluster, "reef");
        cluster.await(() -> cluster.first().type("ceph health").startsWith("HEALTH_OK"), "Ceph is not healthy");
        cluster.awaitWell();
        return longestGap(cluster, guests, began);
    }

    private static void requireRelease(ReferenceCluster cluster, String release) {
        says(cluster.first(), "ceph osd dump", "require_osd_release " + release);
    }
}
