package io.holdfast.cli.clusters;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.command.ClusterChoice;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.install.TimeSync;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.NameOrder;
import io.holdfast.cli.output.Table;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast cluster …}. */
@Command(name = "cluster", description = "Clusters and their settings", subcommands = ClusterRetirement.class)
public final class ClusterCommands implements Runnable {

    final Holdfast root;

    public ClusterCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("cluster.whatToDo");
    }

    @Command(name = "list", description = "All clusters")
    int list() {
        Session session = root.session();
        return session.show(session.api().get("/clusters"), Api.ListClustersAnswer::new, answer -> {
            Table table = session.table("name", "leaseProfile", ">expiry", "withoutWatchdog", "architecture");
            for (Api.Cluster cluster : NameOrder.byName(answer.items(), Api.Cluster::name)) {
                table.row(
                        View.value(cluster.name()),
                        View.value(cluster.lease().profile()),
                        Cell.of(cluster.lease().expiryMillis() + " ms"),
                        View.yesNo(session, cluster.acceptWithoutWatchdog()),
                        View.value(cluster.architecture()));
            }
            table.print(session.terminal(), session.words().of("none.clusters"));
        });
    }

    @Command(name = "show", description = "One cluster's settings")
    int show(
            @Parameters(paramLabel = "NAME", arity = "0..1", description = ClusterChoice.DESCRIPTION) @Nullable
                    String name) {
        Session session = root.session();
        return session.show(
                session.api().get(ApiClient.path("clusters", orDefault(name))),
                Api.Cluster::new,
                cluster -> print(session, cluster));
    }

    @Command(name = "add", description = "Adds a cluster")
    int add(@Parameters(paramLabel = "NAME") String name, @ArgGroup(exclusive = false) @Nullable Settings settings) {
        Session session = root.session();
        Api.NewCluster body = new Api.NewCluster().name(name);
        if (settings != null) {
            body.setAll(settings.given());
        }
        return session.done(session.api().post("/clusters", body.json()), "cluster.added", name);
    }

    @Command(name = "set", description = "Changes settings; refused as a whole when the lease inequality does not hold")
    int set(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Option(names = "--name", paramLabel = "NEW") @Nullable String newName,
            @Option(
                            names = "--anti-spoofing",
                            paramLabel = "NETWORK=true|false",
                            description =
                                    "Guests of these bridges send only from their own MAC addresses, and have no VLANs")
                    @Nullable
                    Map<String, Boolean> antiSpoofing,
            @ArgGroup(exclusive = false) @Nullable Settings settings) {
        Api.ClusterChange body = new Api.ClusterChange().name(newName).antiSpoofing(antiSpoofing);
        if (settings != null) {
            body.setAll(settings.given());
        }
        if (body.json().isEmpty()) {
            throw root.wrong("cluster.whatToChange");
        }
        Session session = root.session();
        return session.done(
                session.api().patch(ApiClient.path("clusters", name), body.json()), "cluster.changed", name);
    }

    @Command(
            name = "remove",
            description = "Removes an empty cluster, or names all that it still has",
            footer = {"", "See: holdfast help change-cluster"})
    int remove(@Parameters(paramLabel = "NAME", description = "Name or id") String name) {
        Session session = root.session();
        session.api().delete(ApiClient.path("clusters", name));
        return session.removed("cluster.removed", name);
    }

    @Command(
            name = "cpu",
            description = "The CPU baseline, the hosts' CPUs, and the guests that must restart to change their host",
            footer = {"", "See: holdfast help cpu-compatibility"})
    int cpu(
            @Parameters(paramLabel = "NAME", arity = "0..1", description = ClusterChoice.DESCRIPTION) @Nullable
                    String name) {
        return new ClusterCpu(root.session(), orDefault(name)).show();
    }

    @Command(
            name = "sync-time",
            description = "Makes all servers keep one time, also without an outside time server",
            footer = {"", "It installs chrony on them, by ssh as root. See: holdfast help offline"})
    int syncTime() throws IOException {
        return new TimeSync(root.session(), root::environment).run();
    }

    @Command(
            name = "raise-cpu",
            description = "Sets the CPU baseline to all that the hosts share; running guests keep their CPU",
            footer = {"", "See: holdfast help cpu-compatibility"})
    int raiseCpu(
            @Parameters(paramLabel = "NAME", arity = "0..1", description = ClusterChoice.DESCRIPTION) @Nullable
                    String name,
            @Option(names = "--allow-lower", description = "Also when the baseline loses features by that")
                    boolean allowLower,
            @Option(names = "--all-vms", description = "Every VM gets the CPU model auto at its next start")
                    boolean allVms) {
        return new ClusterCpu(root.session(), orDefault(name)).raise(allowLower, allVms);
    }

    @Command(
            name = "shutdown",
            description = "Shuts every virtual machine down, so that all servers can be switched off",
            footer = {"", "Each starts again when its host has booted. See: holdfast help switch-off"})
    int shutDown(
            @Parameters(paramLabel = "NAME", description = "Name of the cluster") String name,
            @Option(names = "--confirm", required = true, paramLabel = "NAME", description = "The name, once more")
                    String confirm) {
        return new ClusterPower(root.session(), name).shutDown(confirm);
    }

    @Command(
            name = "start",
            description = "Ends a planned shutdown: switches the hosts on, and waits for their virtual machines")
    int start(
            @Parameters(paramLabel = "NAME", arity = "0..1", description = ClusterChoice.DESCRIPTION) @Nullable
                    String name) {
        return new ClusterPower(root.session(), orDefault(name)).start();
    }

    @Command(
            name = "release-brake",
            description = "Lets forced power-off go on, once, although many hosts failed at a time")
    int releaseBrake(
            @Parameters(paramLabel = "NAME", arity = "0..1", description = ClusterChoice.DESCRIPTION) @Nullable
                    String name) {
        Session session = root.session();
        String chosen = orDefault(name);
        String answer = session.api().post(ApiClient.path("clusters", chosen) + "/actions/release-brake", null);
        return session.done(answer, "cluster.brakeReleased", chosen);
    }

    private String orDefault(@Nullable String name) {
        return ClusterChoice.orDefault(root.session(), name);
    }

    @Command(
            name = "adopt",
            description = {
                "Brings a database that is older than what runs up to date: what the hosts report becomes what it says.",
                "Nothing is started or ended, and HA stays paused until you resume it."
            })
    int adopt(
            @Parameters(paramLabel = "NAME", description = "Name of the cluster") String name,
            @Option(names = "--confirm", required = true, paramLabel = "NAME", description = "The name, once more")
                    String confirm,
            @Option(
                            names = "--powered-off",
                            paramLabel = "HOST",
                            split = ",",
                            description = "Hosts that do not report and are certainly without power")
                    @Nullable
                    List<String> poweredOff,
            @Option(
                            names = "--without",
                            paramLabel = "ID",
                            split = ",",
                            description = "Unknown hosts and VMs that shall run on unprotected")
                    @Nullable
                    List<String> without) {
        Api.AdoptRunsRequest body = new Api.AdoptRunsRequest()
                .cluster(confirm)
                .poweredOff(poweredOff)
                .without(without);
        Session session = root.session();
        String answer = session.api().post(ApiClient.path("clusters", name) + "/actions/adopt", body.json());
        return session.done(answer, "cluster.adopted", name);
    }

    /** Options that change a cluster; those not given are not sent. */
    public static final class Settings extends HostMemoryOptions {
        @Option(
                names = "--lease-profile",
                paramLabel = "standard|fast|array|custom",
                description = "custom needs every time below")
        @Nullable
        String profile;

        @Option(names = "--renew-millis", paramLabel = "N")
        @Nullable
        Integer renewMillis;

        @Option(names = "--loss-millis", paramLabel = "N")
        @Nullable
        Integer lossMillis;

        @Option(names = "--kill-millis", paramLabel = "N")
        @Nullable
        Integer killMillis;

        @Option(names = "--watchdog-millis", paramLabel = "N")
        @Nullable
        Integer watchdogMillis;

        @Option(names = "--in-flight-millis", paramLabel = "N")
        @Nullable
        Integer inFlightMillis;

        @Option(names = "--expiry-millis", paramLabel = "N")
        @Nullable
        Integer expiryMillis;

        @Option(names = "--clock-rate-error-ppm", paramLabel = "N")
        @Nullable
        Integer clockRateErrorPpm;

        @Option(
                names = "--accept-without-watchdog",
                paramLabel = "true|false",
                arity = "1",
                description = "Accept an expired lease of a host without watchdog as proof (weaker bound)")
        @Nullable
        Boolean acceptWithoutWatchdog;

        @Option(
                names = "--shutdown-policy",
                paramLabel = "conditional|failover|freeze|migrate",
                description = "What becomes of the VMs of a host that is shut down or rebooted in an orderly way")
        @Nullable
        String shutdownPolicy;

        @Option(
                names = "--degraded-action",
                paramLabel = "alarm|evacuate",
                description = "What happens when a plane of a host works badly; evacuate migrates its VMs away live")
        @Nullable
        String degradedAction;

        @Option(
                names = "--hardware-action",
                paramLabel = "alarm|evacuate",
                description = "What happens when a power supply, a fan or memory fails, or a host runs hot")
        @Nullable
        String hardwareAction;

        @Option(
                names = "--move-network",
                paramLabel = "CIDR",
                description = "For live migrations, such as 10.0.9.0/24; \"\": the management network")
        @Nullable
        String moveNetwork;

        @Option(
                names = "--move-streams",
                paramLabel = "N",
                description = "Connections of one live migration (default 4)")
        @Nullable
        Integer moveStreams;

        @Option(
                names = "--move-pause-millis",
                paramLabel = "N",
                description = "The last pause of a busy guest may grow to this (default 2000)")
        @Nullable
        Integer movePauseMillis;

        @Option(
                names = "--ha-mode",
                paramLabel = "active|freeze|ignore",
                description =
                        "pause of HA: freeze makes what you ask for wait too, ignore lets you start, stop and migrate by hand; active resumes HA and makes up for what failed meanwhile")
        @Nullable
        String haMode;

        @Option(names = "--reserve-hosts", paramLabel = "N", description = "Keep room for the failure of 0 to 3 hosts")
        @Nullable
        Integer reserveHosts;

        @Option(
                names = "--reserve-rack",
                paramLabel = "true|false",
                arity = "1",
                description = "Keep room for the failure of any one rack")
        @Nullable
        Boolean reserveRack;

        @Option(
                names = "--reserve-site",
                paramLabel = "true|false",
                arity = "1",
                description = "Keep room for the failure of any one site")
        @Nullable
        Boolean reserveSite;

        @Option(
                names = "--management-site",
                paramLabel = "ADDRESS=SITE",
                description = "The site of a management node or arbiter that is no host; ADDRESS= removes it")
        @Nullable
        Map<String, String> managementSites;

        @Option(
                names = "--admission",
                paramLabel = "warn|refuse",
                description = "Admission control: what happens to a start that breaks the reserve")
        @Nullable
        String admission;

        @Option(
                names = "--balancing",
                paramLabel = "manual|automatic",
                description = "Who applies the migrations that balance the load: a person, or the manager")
        @Nullable
        String balancing;

        @Option(names = "--missed-reports", paramLabel = "N", description = "Silence alone decides nothing before")
        @Nullable
        Integer missedReports;

        @Option(names = "--starts-per-host", paramLabel = "N", description = "At most so many starts at a time")
        @Nullable
        Integer startsPerHost;

        @Option(names = "--start-timeout-millis", paramLabel = "N")
        @Nullable
        Integer startTimeoutMillis;

        @Option(
                names = "--storage-wait-millis",
                paramLabel = "N",
                description = "How long guests wait on a host that alone has lost a datastore")
        @Nullable
        Integer storageWaitMillis;

        @Option(
                names = "--patience-millis",
                paramLabel = "N",
                description = "How long a host may be cut off before HA ends its guests (default 15000)")
        @Nullable
        Integer patienceMillis;

        @Option(
                names = "--power-on-after-fence",
                paramLabel = "true|false",
                arity = "1",
                description = "A host that HA has switched off is switched on again (default true)")
        @Nullable
        Boolean powerOnAfterFence;

        @Option(
                names = "--power-off-on-hang",
                paramLabel = "true|false",
                arity = "1",
                description = "switch a silent host off 2 s after its sign of life has stopped")
        @Nullable
        Boolean powerOffOnHang;

        @Option(names = "--cpu-overcommit", paramLabel = "RATIO", description = "vCPUs per physical core")
        @Nullable
        Double cpuOvercommit;

        @Option(names = "--memory-overcommit", paramLabel = "RATIO")
        @Nullable
        Double memoryOvercommit;

        @Option(
                names = "--placement-score",
                paramLabel = "fewest-vms|configured-size|runtime-load",
                description = "How hosts that may take a VM are compared")
        @Nullable
        String placementScore;

        @Option(names = "--brake-share-percent", paramLabel = "N", description = "More hosts failing at once: braked")
        @Nullable
        Integer brakeSharePercent;

        @Option(names = "--brake-minimum-hosts", paramLabel = "N")
        @Nullable
        Integer brakeMinimumHosts;

        @Option(names = "--brake-window-millis", paramLabel = "N")
        @Nullable
        Integer brakeWindowMillis;

        public Api.ClusterChange given() {
            Api.Brake brake = new Api.Brake()
                    .sharePercent(brakeSharePercent)
                    .minimumHosts(brakeMinimumHosts)
                    .windowMillis(brakeWindowMillis);
            Api.ReservePolicy reserve = new Api.ReservePolicy()
                    .hosts(reserveHosts)
                    .rack(reserveRack)
                    .site(reserveSite)
                    .admission(admission);
            return new Api.ClusterChange()
                    .lease(Given.object(lease()))
                    .acceptWithoutWatchdog(acceptWithoutWatchdog)
                    .shutdownPolicy(shutdownPolicy)
                    .degradedAction(degradedAction)
                    .hardwareAction(hardwareAction)
                    .managementSites(managementSites)
                    .moves(Given.object(new Api.MoveSettings()
                            .network(moveNetwork)
                            .streams(moveStreams)
                            .longestPauseMillis(movePauseMillis)))
                    .haMode(haMode)
                    .balancing(balancing)
                    .missedReports(missedReports)
                    .startsPerHost(startsPerHost)
                    .startTimeoutMillis(startTimeoutMillis)
                    .storageWaitMillis(storageWaitMillis)
                    .patienceMillis(patienceMillis)
                    .powerOnAfterFence(powerOnAfterFence)
                    .powerOffOnHang(powerOffOnHang)
                    .cpuOvercommit(cpuOvercommit)
                    .memoryOvercommit(memoryOvercommit)
                    .hostMemory(Given.object(hostMemory()))
                    .placementScore(placementScore)
                    .brake(Given.object(brake))
                    .reserve(Given.object(reserve));
        }

        private Api.LeaseChange lease() {
            Api.LeaseChange lease = new Api.LeaseChange()
                    .renewMillis(renewMillis)
                    .lossMillis(lossMillis)
                    .killMillis(killMillis)
                    .watchdogMillis(watchdogMillis)
                    .inFlightMillis(inFlightMillis)
                    .expiryMillis(expiryMillis)
                    .clockRateErrorPpm(clockRateErrorPpm);
            return lease.profile(profile == null && !lease.json().isEmpty() ? "custom" : profile);
        }
    }

    private static void print(Session session, Api.Cluster cluster) {
        session.details()
                .add("name", cluster.name())
                .add("id", cluster.id())
                .add("architecture", cluster.architecture())
                .add("leaseProfile", cluster.lease().profile())
                .add("renew", cluster.lease().renewMillis() + " ms")
                .add("loss", cluster.lease().lossMillis() + " ms")
                .add("kill", cluster.lease().killMillis() + " ms")
                .add("watchdog", cluster.lease().watchdogMillis() + " ms")
                .add("inFlight", cluster.lease().inFlightMillis() + " ms")
                .add("expiry", cluster.lease().expiryMillis() + " ms")
                .add("worstCase", milliseconds(View.text(cluster.lease().worstCaseMillis())))
                .add("withoutWatchdog", View.yesNo(session, cluster.acceptWithoutWatchdog()))
                .add("shutdownPolicy", session.words().code(cluster.shutdownPolicy()))
                .add("degradedAction", session.words().code(cluster.degradedAction()))
                .add("hardwareAction", session.words().code(cluster.hardwareAction()))
                .add("liveMoves", moves(session, cluster.moves()))
                .add("haMode", session.words().code(cluster.haMode()))
                .add("reserveHosts", View.text(cluster.reserve().hosts()))
                .add("reserveRack", View.yesNo(session, cluster.reserve().rack()))
                .add("reserveSite", View.yesNo(session, cluster.reserve().site()))
                .add(
                        "managementSites",
                        cluster.managementSites().entrySet().stream()
                                .map(site -> site.getKey() + "=" + site.getValue())
                                .collect(Collectors.joining(" ")))
                .add(
                        "antiSpoofing",
                        cluster.antiSpoofing().entrySet().stream()
                                .map(network -> network.getKey() + "=" + network.getValue())
                                .collect(Collectors.joining(" ")))
                .add("admission", session.words().code(cluster.reserve().admission()))
                .add("balancing", session.words().code(cluster.balancing()))
                .add("missedReports", View.text(cluster.missedReports()))
                .add("startsPerHost", View.text(cluster.startsPerHost()))
                .add("startTimeout", milliseconds(View.text(cluster.startTimeoutMillis())))
                .add("storageWait", milliseconds(View.text(cluster.storageWaitMillis())))
                .add("patience", milliseconds(View.text(cluster.patienceMillis())))
                .add(
                        "powerOnAfterFence",
                        cluster.hasPowerOnAfterFence() ? View.yesNo(session, cluster.powerOnAfterFence()) : Cell.of(""))
                .add(
                        "powerOffOnHang",
                        cluster.hasPowerOffOnHang() ? View.yesNo(session, cluster.powerOffOnHang()) : Cell.of(""))
                .add("cpuOvercommit", View.text(cluster.cpuOvercommit()))
                .add("memoryOvercommit", View.text(cluster.memoryOvercommit()))
                .add("hostMemory", HostMemoryOptions.shown(session, cluster.hostMemory()))
                .add("placementScore", View.code(session, cluster.placementScore()))
                .add("brake", brake(cluster.brake()))
                .print();
    }

    private static String moves(Session session, Api.MoveSettings moves) {
        String network = moves.network().isEmpty() ? session.words().of("cluster.managementNetwork") : moves.network();
        return moves.exists()
                ? session.words()
                        .of("cluster.moves", network, View.text(moves.streams()), View.text(moves.longestPauseMillis()))
                : "";
    }

    private static String brake(Api.Brake brake) {
        return brake.exists()
                ? "> " + View.text(brake.sharePercent()) + " %, >= " + View.text(brake.minimumHosts()) + ", "
                        + View.text(brake.windowMillis()) + " ms"
                : "";
    }

    private static String milliseconds(String millis) {
        return millis.isEmpty() ? "" : millis + " ms";
    }
}
