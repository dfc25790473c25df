package io.holdfast.lab.setups;

import io.holdfast.api.Api;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.installation.DebianServer;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Command;

/** The servers have a minimal Debian. Their apt names a mirror that they can't reach, and has no package at hand. */
@Command(
        name = "offline",
        mixinStandardHelpOptions = true,
        description = "Three servers without a mirror get a pair, Ceph, one time, a backup and an update of Debian.")
public final class OfflineStory extends SetupStory {
    private static final String BOOT_ID = "cat /proc/sys/kernel/random/boot_id";

    /** The later folder has a newer version of one package of Debian. */
    private static final String FOLDERS = """
        cd "$0/target/packages"
        "$0/packaging/offline.sh" .
        mkdir later
        cp -al ./*.deb debian later/
        cd later/debian
        rm Packages Release InRelease holdfast.gpg
        dpkg-deb --raw-extract hostname_*.deb unpacked
        sed -i 's/^Version: .*/&+later/' unpacked/DEBIAN/control
        rm hostname_*.deb
        dpkg-deb --build unpacked .
        rm -r unpacked
        "$0/packaging/repository.sh" . amd64
        """;

    @Override
    void fetch() {
        try (Progress progress = new Progress(Terminal.standard())) {
            Cluster.step(progress, "the offline folder", _ -> {
                Shell.patiently(
                        List.of("bash", "-ec", FOLDERS, Programs.here().home().toString()));
                return "made";
            });
        }
    }

    @Override
    public boolean minimal() {
        return true;
    }

    @Override
    public void prepare(DebianServer server) {
        server.type("rm -f /var/cache/apt/archives/*.deb /var/lib/apt/lists/*_*");
    }

    @Override
    List<Map.Entry<String, Supplier<String>>> steps(ReferenceCluster cluster, SetupGuests guests) {
        return List.of(
                Map.entry("every feature has its packages", () -> features(cluster.first())),
                Map.entry("one time", () -> time(cluster)),
                Map.entry("a backup", () -> backUp(cluster)),
                Map.entry("a damaged folder is refused", () -> damaged(cluster.first())),
                Map.entry("holdfast upgrade updates Debian", () -> update(cluster)),
                Map.entry("holdfast selftest", () -> selftest(cluster)));
    }

    private String features(DebianServer server) {
        server.type(
                "holdfast-packages apt install --simulate --no-install-recommends $(holdfast-packages list | cut -d: -f2)");
        figures.put(
                "packages",
                Integer.valueOf(server.type("grep -c ^Package: /media/holdfast/debian/Packages")
                        .strip()));
        figures.put(
                "mebibytes",
                Integer.valueOf(
                        server.type("du -sm /media/holdfast/debian | cut -f1").strip()));
        return figures.toString();
    }

    private static String time(ReferenceCluster cluster) {
        cluster.first().type("holdfast cluster sync-time");
        // Of orphans, the one with the lowest address leads.
        cluster.await(
                () -> cluster.servers().stream()
                        .skip(1)
                        .allMatch(server -> server.type("chronyc -n tracking")
                                .contains(cluster.first().address())),
                "the servers follow different clocks");
        return "all follow server1";
    }

    private static String backUp(ReferenceCluster cluster) {
        cluster.servers().forEach(server -> server.type("holdfast-packages add backup"));
        cluster.first().type("""
        HOLDFAST_REPOSITORY_PASSWORD=a-long-lab-password holdfast repository add nas /mnt/backup/holdfast
        holdfast vm-backup create vm1
        """);
        return "of a running guest";
    }

    private static String damaged(DebianServer server) {
        server.type("mkdir -p half; cp /media/holdfast/later/debian/{system,InRelease,Packages,holdfast.gpg} half/");
        says(server, "holdfast-packages use half", "damaged or incomplete");
        server.type("echo >>half/holdfast.gpg");
        says(server, "holdfast-packages use half", "another key");
        LabException.require(!server.type("holdfast-packages updates").contains("hostname"), "it was taken");
        return "nothing has changed";
    }

    private String update(ReferenceCluster cluster) {
        List<String> boots =
                cluster.servers().stream().map(server -> server.type(BOOT_ID)).toList();
        cluster.servers().forEach(DebianServer::returnAfterReboots);
        long began = SetupGuests.now();
        cluster.first().type("holdfast upgrade /media/holdfast/later");
        cluster.await(
                () -> cluster.servers().stream().noneMatch(server -> boots.contains(server.type(BOOT_ID)))
                        && !cluster.client().get("/hosts").toString().contains("\"maintenance\":true"),
                "not every server has rebooted, and is back in service");
        cluster.awaitWell();
        cluster.servers().forEach(server -> says(server, "dpkg-query --show hostname", "+later"));
        figures.put("updateSeconds", (SetupGuests.now() - began) / 1000);
        return "three servers have rebooted";
    }

    private String selftest(ReferenceCluster cluster) {
        long steps = new Api.Selftest(Json.parseOrMissing(cluster.first().type("holdfast selftest --json --minutes 3")))
                .steps();
        figures.put("selftestSteps", steps);
        return steps + " steps";
    }
}
