package io.holdfast.cli.selftest;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.ClusterChoice;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.walk.Bilingual;
import io.holdfast.cli.walk.OwnObjects;
import io.holdfast.cli.walk.Requests;
import io.holdfast.cli.walk.Scope;
import io.holdfast.cli.walk.Storage;
import io.holdfast.cli.walk.TestVms;
import io.holdfast.cli.walk.WalkFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code holdfast selftest}. */
@Command(
        name = "selftest",
        description = "Tests each host and datastore with small VMs of its own, and deletes them again",
        footer = {"", "Exit code 6: the test has not passed. See: holdfast help selftest"})
public final class SelftestCommand implements Callable<Integer> {
    private static final int USUAL_MINUTES = 15;
    private static final int MOST_MINUTES = 1440;

    /** A step may take this many of the cluster's start time-outs. */
    private static final int PATIENCE_IN_STARTS = 6;

    private final Holdfast root;

    @Mixin
    private ClusterChoice cluster = new ClusterChoice();

    @Option(
            names = "--minutes",
            paramLabel = "N",
            description = "Begin no new step after this time. Default: " + USUAL_MINUTES)
    private @Nullable Integer minutes;

    @Option(
            names = "--network",
            paramLabel = "NAME",
            split = ",",
            description = "The networks that every host must have. Default: all of the cluster")
    private List<String> networks = new ArrayList<>();

    @Option(names = "--repository", paramLabel = "NAME", description = "Also test backups, in this repository")
    private String repository = "";

    @Option(
            names = "--other-cluster",
            paramLabel = "NAME",
            description = "Also test migrations to this cluster and back")
    private String otherCluster = "";

    @Option(
            names = "--evacuate",
            paramLabel = "DATASTORE",
            description = "Also test evacuations of this datastore, which must be empty")
    private String evacuated = "";

    @Option(
            names = "--power-off",
            paramLabel = "HOST",
            split = ",",
            description = "Also test a failover: the BMC cuts the power of this host, which must be empty")
    private List<String> poweredOff = new ArrayList<>();

    @Option(names = "--report", description = "Test nothing; show the latest report")
    private boolean onlyReport;

    @Option(names = "--clean-up", description = "Test nothing; delete what an interrupted self-test has left")
    private boolean onlyCleanUp;

    public SelftestCommand(Holdfast root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        boolean tests = minutes != null
                || !networks.isEmpty()
                || !repository.isEmpty()
                || !poweredOff.isEmpty()
                || !evacuated.isEmpty()
                || !otherCluster.isEmpty();
        if ((onlyReport && onlyCleanUp) || ((onlyReport || onlyCleanUp) && tests)) {
            throw root.wrong("selftest.reportAlone");
        }
        int limit = Objects.requireNonNullElse(minutes, USUAL_MINUTES);
        if (limit < 1 || limit > MOST_MINUTES) {
            throw root.wrong("selftest.minutesRange", limit, MOST_MINUTES);
        }
        Session session = root.session();
        Api.Cluster chosen = cluster(session.api());
        String path = ApiClient.path("clusters", chosen.id(), "selftest");
        Requests requests = new Requests(
                session.api(),
                Duration.ofMillis(
                        PATIENCE_IN_STARTS * chosen.startTimeoutMillis().orElseThrow()));
        if (onlyCleanUp) {
            return cleanUp(session, requests, path);
        }
        Api.Selftest report =
                onlyReport ? requests.read(path, Api.Selftest::new) : test(session, requests, chosen, path, limit);
        session.show(report.toString(), Api.Selftest::new, seen -> ReportView.print(session, seen));
        return report.passed() ? ExitCode.OK : ExitCode.NOT_WELL;
    }

    private Api.Cluster cluster(ApiClient api) {
        return api.read(ApiClient.path("clusters", cluster.name()), Api.Cluster::new);
    }

    private static int cleanUp(Session session, Requests requests, String path) {
        try (Progress progress = session.progress();
                Journal journal = new Journal(requests, path, true, progress, session.words())) {
            Progress.Step shown = progress.begin(session.words().of("selftest.cleanUp"));
            try {
                new OwnObjects(requests, journal.leftovers(), journal::store).delete(Set.of());
                shown.done();
            } catch (WalkFailure failure) {
                shown.failed(failure.text().in(session.words()));
            }
            Api.Selftest report = journal.end(true);
            session.show(report.toString(), Api.Selftest::new, _ -> {});
            return report.objects().isEmpty() ? ExitCode.OK : ExitCode.NOT_WELL;
        }
    }

    private Api.Selftest test(Session session, Requests requests, Api.Cluster chosen, String path, int limit) {
        List<Api.Datastore> datastores = requests.read(
                        "/datastores?cluster=" + chosen.id(), Api.ListDatastoresAnswer::new)
                .items();
        List<Api.Host> hosts = requests.read("/hosts?cluster=" + chosen.id(), Api.ListHostsAnswer::new)
                .items();
        List<String> bridged = hosts.stream()
                .flatMap(host -> host.networks().stream())
                .map(Api.HostNetwork::name)
                .distinct()
                .sorted()
                .toList();
        networks.forEach(network -> requireAmong("--network", network, bridged));
        List<String> wanted = networks.isEmpty() ? bridged : networks;
        Scope scope = scope(session, chosen, hosts, datastores, wanted.isEmpty() ? "" : wanted.getFirst());
        try (Progress progress = session.progress();
                Journal journal = new Journal(requests, path, false, progress, session.words());
                Interruption interruption = new Interruption()) {
            progress.line(session.words().of("selftest.begins", chosen.name(), limit));
            TestVms vms = new TestVms(requests, new OwnObjects(requests, journal.leftovers(), journal::store));
            BooleanSupplier cleanUp =
                    () -> journal.step(Bilingual.of("cleanUp"), Journal.Place.CLUSTER, vms::deleteAll);
            boolean finished = interruption.run(() -> {
                if (journal.leftovers().isEmpty() || cleanUp.getAsBoolean()) {
                    new Selftest(requests, journal, vms, Waiting.atMost(Duration.ofMinutes(limit))::inTime)
                            .run(scope, datastores, wanted, poweredOff);
                }
            });
            boolean _ = cleanUp.getAsBoolean();
            progress.line("");
            return journal.end(finished);
        }
    }

    private Scope scope(
            Session session, Api.Cluster chosen, List<Api.Host> hosts, List<Api.Datastore> datastores, String network) {
        List<Api.Datastore> withVolumes = datastores.stream()
                .filter(datastore -> Storage.of(datastore).isPresent())
                .toList();
        refuseIf(hosts.isEmpty() || withVolumes.isEmpty(), "nothingToTest", chosen.name());
        refuseIf(chosen.architecture().equals("aarch64"), "onlyX86", chosen.name());
        poweredOff.forEach(host -> requireAmong(
                "--power-off", host, hosts.stream().map(Api.Host::name).toList()));
        hosts.forEach(
                host -> refuseIf(poweredOff.contains(host.name()) && host.vmCount() > 0, "notEmpty", host.name()));
        if (!repository.isEmpty()) {
            List<Api.BackupRepository> all = session.api()
                    .read("/backup-repositories", Api.ListBackupRepositoriesAnswer::new)
                    .items();
            requireAmong(
                    "--repository",
                    repository,
                    all.stream().map(Api.BackupRepository::name).toList());
            all.forEach(
                    each -> refuseIf(each.name().equals(repository) && each.appendOnly(), "appendOnly", repository));
        }
        if (!otherCluster.isEmpty()) {
            requireAmong(
                    "--other-cluster",
                    otherCluster,
                    session.api().read("/clusters", Api.ListClustersAnswer::new).items().stream()
                            .map(Api.Cluster::name)
                            .filter(name -> !name.equals(chosen.name()))
                            .toList());
        }
        return new Scope(
                chosen.id(),
                hosts.stream()
                        .map(host -> new Api.Reference().id(host.id()).name(host.name()))
                        .toList(),
                withVolumes,
                network,
                repository,
                session.api().read("/encryption", Api.Encryption::new).state().equals(Api.Encryption.STATE_READY),
                otherCluster,
                evacuated.isEmpty() ? Set.of() : Set.of(findSpare(session, withVolumes)));
    }

    /** What an interrupted self-test has left does not count, for it is deleted first. */
    private String findSpare(Session session, List<Api.Datastore> datastores) {
        List<String> names = datastores.stream().map(Api.Datastore::name).toList();
        requireAmong("--evacuate", evacuated, names);
        String id = datastores.get(names.indexOf(evacuated)).id();
        Stream<String> users = Stream.concat(
                session.api().read("/volumes?datastore=" + id, Api.ListVolumesAnswer::new).items().stream()
                        .map(Api.Volume::name),
                session.api().read("/vms?datastore=" + id, Api.ListVmsAnswer::new).items().stream()
                        .map(Api.Vm::name));
        refuseIf(users.anyMatch(name -> !name.startsWith(OwnObjects.PREFIX)), "inUseAndNotSpare", evacuated);
        return id;
    }

    private void requireAmong(String option, String name, List<String> known) {
        if (!known.contains(name)) {
            throw known.isEmpty()
                    ? root.wrong("selftest.noneToChoose", option, name)
                    : root.wrong("selftest.chooseOne", option, name, String.join(", ", known));
        }
    }

    private void refuseIf(boolean wrong, String key, String name) {
        if (wrong) {
            throw root.wrong("selftest." + key, name);
        }
    }
}
