package io.holdfast.cli.upgrade;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.ceph.CephUpgrade;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.RootShell;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.NameOrder;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Sentence;
import io.holdfast.cli.output.Terminal;
import io.holdfast.cli.output.Words;
import io.holdfast.cli.pair.HaCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast upgrade}: the manager and all hosts, one machine after the other. */
@Command(
        name = "upgrade",
        description = "Brings the manager and all hosts to another version, one machine after the other",
        footer = {
            "",
            "Type it on the management node, as root; the hosts are reached by ssh as root.",
            "It stops as soon as something is not well, and says what. Then, and after an interruption, type the same",
            "command again: it goes on where it was. Exit code 6: stopped because something is not well.",
            "Of a pair, type it on the node that leads: holdfast ha status."
        })
public final class UpgradeCommand implements Callable<Integer> {

    /** What must be well. A missing watchdog, for example, was missing before, and no update makes that worse. */
    private static final Set<String> WELL = Set.of("ha", "management", "arbiter", "agent", "lease");

    private static final Duration WELL_LIMIT = Duration.ofMinutes(2);
    private static final Duration MANAGER_LIMIT = Duration.ofMinutes(3);

    private final Holdfast root;
    /** Of programs that are too old, and of hosts that let root not in, or for which there are no packages. */
    private final List<String> refusals = new ArrayList<>();

    /** A preview has none. */
    private @Nullable UpgradeTask task;

    @Parameters(
            paramLabel = "FOLDER",
            description = "The packages of the new version: holdfast-{cli,host,manager}_VERSION_*.deb")
    private Path folder = Path.of("");

    @Option(
            names = "--drain",
            description = "Virtual machines leave every host first, and not only those that ask for a reboot")
    private boolean drain;

    @Option(
            names = "--finish-ceph",
            description = "After a major upgrade of Ceph, forbid its former release; that can't be undone")
    private boolean finishCeph;

    @Option(
            names = {"--preview", "--dry-run"},
            description = "Only say what would be done and what speaks against it")
    private boolean preview;

    public UpgradeCommand(Holdfast root) {
        this.root = root;
    }

    @Override
    public Integer call() throws IOException {
        Session session = root.session();
        UpgradePackages packages = UpgradePackages.in(folder);
        Api.ManagementStatus management = session.api().read("/management", Api.ManagementStatus::new);
        requireUpgradable(session, management, packages);
        if (preview) {
            return upgrade(session, management, packages);
        }
        try (UpgradeTask announced = new UpgradeTask(session.api(), packages.version())) {
            task = announced;
            try {
                int code = upgrade(session, management, packages);
                if (code == ExitCode.OK) {
                    announced.done();
                } else {
                    announced.failed(code == ExitCode.NOT_WELL ? "upgrade.task.notWell" : "upgrade.task.pairFailed");
                }
                return code;
            } catch (IOException | RuntimeException failure) {
                announced.failed("upgrade.task.failed", Sentence.reason(failure));
                throw failure;
            }
        }
    }

    private int upgrade(Session session, Api.ManagementStatus management, UpgradePackages packages) throws IOException {
        new TokenLosses(session).lines().forEach(line -> session.forPeople().line("  " + line));
        new UnfilteredNetworks(session)
                .lines()
                .forEach(line -> session.forPeople().line("  " + line));
        if (!managerVersion(session).equals(packages.version())) {
            new NewDefaults(session)
                    .lines(managerVersion(session))
                    .forEach(line -> session.forPeople().line("  " + line));
        }
        DebianUpdate debian = new DebianUpdate(session, root::environment, packages, folder);
        if (!preview) {
            debian.distribute();
        }
        if (!management.mode().equals("pair")) {
            return machines(session, packages, debian, !managerVersion(session).equals(packages.version()));
        }
        int code = pair(session, management, packages);
        return code == ExitCode.OK ? machines(session, packages, debian, false) : code;
    }

    private void announce(String key, Object... arguments) {
        if (task != null) {
            task.step(key, arguments);
        }
    }

    /** Before the first machine changes. A host that is away is left to {@link #isWell}. */
    private void requireUpgradable(Session session, Api.ManagementStatus management, UpgradePackages packages)
            throws IOException {
        OutdatedPrograms outdated = new OutdatedPrograms(session);
        refusals.addAll(outdated.findInCluster(management));
        for (Api.Host host : due(session, packages)) {
            if (host.state().equals("ok")) {
                try {
                    RootShell shell = RootShell.at(root::environment, host.address());
                    refusals.addAll(outdated.findOnHost(host, shell));
                    String architecture = UpgradePackages.architecture(shell);
                    if (!packages.files().containsKey(architecture)) {
                        refusals.add(session.words().of("upgrade.noPackages", host.name(), architecture));
                    }
                } catch (IOException closed) {
                    refusals.add(session.words().of("upgrade.noSsh", host.name(), Sentence.reason(closed)));
                }
            }
        }
        if (!refusals.isEmpty() && !preview) {
            throw new IOException(String.join("\n", refusals));
        }
    }

    private int machines(Session session, UpgradePackages packages, DebianUpdate debian, boolean managerToo)
            throws IOException {
        List<Api.Host> hosts = due(session, packages);
        if (preview) {
            return preview(session, packages, debian, managerToo, hosts);
        }
        Terminal terminal = session.forPeople();
        ObjectNode result = Json.object().put("version", packages.version());
        try (Progress progress = new Progress(terminal)) {
            new Restarts(session).lines().forEach(progress::line);
            if (managerToo) {
                if (!isWell(session, progress)) {
                    return ExitCode.NOT_WELL;
                }
                // Where the manager's machine is a host, agent and manager change together.
                for (Api.Host host : hosts) {
                    HostUpgrade upgrade = new HostUpgrade(session, packages, host, root::environment);
                    if (upgrade.isHere()) {
                        announce("upgrade.task.host", host.name());
                        step(progress, host.name(), step -> upgrade.run(drain, step));
                    }
                }
                announce("upgrade.manager");
                step(progress, session.words().of("upgrade.manager"), step -> manager(session, packages, step));
            }
            for (Api.Host host : managerToo ? due(session, packages) : hosts) {
                if (!isWell(session, progress)) {
                    return ExitCode.NOT_WELL;
                }
                HostUpgrade upgrade = new HostUpgrade(session, packages, host, root::environment);
                announce("upgrade.task.host", host.name());
                step(progress, host.name(), step -> upgrade.run(drain, step));
            }

            BooleanSupplier well = () -> isWell(session, progress);
            if (!debian.run(false, drain, progress, well)
                    || !reboots(session, packages, progress, result.putArray("rebootLeftOut"))) {
                return ExitCode.NOT_WELL;
            }
            for (CephUpgrade ceph : CephUpgrade.all(session, root::environment)) {
                announce("upgrade.task.ceph");
                new WitnessUpgrade(session, packages, DebianPackages.in(folder)).run(ceph, progress);
                if (!ceph.run(progress, finishCeph)) {
                    return ExitCode.NOT_WELL;
                }
            }
            if (!debian.run(true, drain, progress, well)) {
                return ExitCode.NOT_WELL;
            }
            debian.leftOut().forEach(name -> result.withArray("debianLeftOut").add(name));
        }
        return session.done(result.toString(), "upgrade.done", packages.version());
    }

    /**
     * Reboots come last, so a host that can't be emptied keeps no other one from its update. False: something is not
     * well.
     */
    private boolean reboots(Session session, UpgradePackages packages, Progress progress, ArrayNode leftOut)
            throws IOException {
        boolean well = isWell(session, progress);
        for (Api.Host host : NameOrder.byName(
                session.api().read("/hosts", Api.ListHostsAnswer::new).items(), Api.Host::name)) {
            String name = host.name();
            HostUpgrade upgrade = new HostUpgrade(session, packages, host, root::environment);
            if (!well || !upgrade.getsReboot()) {
                continue;
            }
            if (drain || upgrade.canBeEmptiedLive()) {
                announce("upgrade.task.reboot", name);
                step(progress, name, step -> upgrade.run(true, step));
                well = isWell(session, progress);
            } else {
                leftOut.add(name);
                progress.line(session.words().of("upgrade.rebootLeftOut", name));
            }
        }
        return well;
    }

    /** Both management nodes go first. */
    private int pair(Session session, Api.ManagementStatus management, UpgradePackages packages) throws IOException {
        boolean due = false;
        for (Api.ManagementNode node : management.nodes()) {
            due |= !node.version().equals(packages.version());
        }
        if (!due || preview) {
            if (due) {
                session.terminal().line("  " + session.words().of("upgrade.pair"));
            }
            return ExitCode.OK;
        }
        announce("upgrade.pair");
        Path archive = packages.archive();
        try {
            return HaCommands.upgrade(session, archive.toString(), false);
        } finally {
            Files.deleteIfExists(archive);
        }
    }

    private static String managerVersion(Session session) {
        return session.api().read("/status", Api.Status::new).version();
    }

    private List<Api.Host> due(Session session, UpgradePackages packages) throws IOException {
        List<Api.Host> result = new ArrayList<>();
        for (Api.Host host : NameOrder.byName(
                session.api().read("/hosts", Api.ListHostsAnswer::new).items(), Api.Host::name)) {
            if (!new HostUpgrade(session, packages, host, root::environment).isDone(host)) {
                result.add(host);
            }
        }
        return result;
    }

    private int preview(
            Session session, UpgradePackages packages, DebianUpdate debian, boolean managerToo, List<Api.Host> hosts)
            throws IOException {
        Words words = session.words();
        if (managerToo) {
            session.terminal().line("  " + words.of("upgrade.manager"));
        }
        for (Api.Host host : hosts) {
            session.terminal()
                    .line("  "
                            + words.of(
                                    drain ? "upgrade.hostDrained" : "upgrade.host",
                                    host.name(),
                                    host.agent().version(),
                                    packages.version(),
                                    String.valueOf(host.vmCount())));
        }
        for (Api.Host host : NameOrder.byName(
                session.api().read("/hosts", Api.ListHostsAnswer::new).items(), Api.Host::name)) {
            HostUpgrade upgrade = new HostUpgrade(session, packages, host, root::environment);
            if (upgrade.getsReboot()) {
                String key = drain || upgrade.canBeEmptiedLive() ? "upgrade.reboot" : "upgrade.rebootLeftOut";
                session.terminal().line("  " + words.of(key, host.name()));
            }
        }
        debian.preview().forEach(line -> session.terminal().line("  " + line));
        for (CephUpgrade ceph :
                refusals.isEmpty() ? CephUpgrade.all(session, root::environment) : List.<CephUpgrade>of()) {
            if (ceph.witness().isPresent()) {
                session.terminal().line("  " + words.of("upgrade.witness"));
            }
            ceph.preview().forEach(line -> session.terminal().line("  " + line));
        }
        new Restarts(session).lines().forEach(line -> session.terminal().line("  " + line));
        List<String> problems = problems(session);
        problems.addAll(refusals);
        problems.forEach(problem -> session.terminal().line(words.of("ha.refused", problem)));
        if (problems.isEmpty()) {
            session.terminal().line(words.of("ha.nothingAgainst"));
        }
        return problems.isEmpty() ? ExitCode.OK : ExitCode.NOT_WELL;
    }

    /** Waits a while for what the last step has stirred up, then says what is still wrong. */
    private boolean isWell(Session session, Progress progress) {
        announce("upgrade.well");
        Progress.Step step = progress.begin(session.words().of("upgrade.well"));
        List<String> problems = Waiting.atMost(WELL_LIMIT)
                .until(() -> problems(session), List::isEmpty, now -> step.detail(now.getFirst()));
        if (problems.isEmpty()) {
            step.done();
            return true;
        }
        step.failed(session.words().of("upgrade.stopped"));
        problems.forEach(problem -> progress.line("   " + problem));
        return false;
    }

    /** What speaks against work on one more host. */
    private List<String> problems(Session session) {
        List<String> result = new ArrayList<>();
        try {
            for (Api.ReadinessCheck check :
                    session.api().read("/readiness", Api.Readiness::new).checks()) {
                // No other host can read the lease of a single server.
                boolean matters =
                        WELL.contains(check.topic()) && !(check.code().equals("lease-unread") && isAlone(session));
                if (check.state().equals("problem") && matters) {
                    result.add((check.hasHost() ? check.host() : check.cluster()).name() + ": "
                            + session.words().text(check.text()));
                }
            }
        } catch (ApiException away) {
            // A manager of a version that cannot say it yet is about to be upgraded.
            if (away.exitCode() != ExitCode.NOT_FOUND) {
                result.add(away.problem().title());
            }
        }
        return result;
    }

    private static boolean isAlone(Session session) {
        return session.api().read("/hosts", Api.ListHostsAnswer::new).items().size() == 1;
    }

    private void manager(Session session, UpgradePackages packages, Progress.Step step) throws IOException {
        RootShell here = RootShell.here(root::environment);
        if (!here.holds("test -e /var/lib/holdfast-manager")) {
            throw new IOException(session.words().of("upgrade.notHere"));
        }
        packages.installOn(here);
        boolean back = Waiting.atMost(MANAGER_LIMIT).reaches(() -> {
            try {
                return managerVersion(session).equals(packages.version());
            } catch (ApiException away) {
                step.detail(away.problem().title());
                return false;
            }
        });
        if (!back) {
            throw new IOException(session.words().of("upgrade.managerLate", packages.version()));
        }
    }

    interface Work {
        void run(Progress.Step step) throws IOException;
    }

    static void step(Progress progress, String title, Work work) throws IOException {
        Progress.Step step = progress.begin(title);
        try {
            work.run(step);
            step.done();
        } catch (IOException | RuntimeException failure) {
            step.failed("");
            throw failure;
        }
    }
}
