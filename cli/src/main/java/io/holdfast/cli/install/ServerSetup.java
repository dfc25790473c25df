package io.holdfast.cli.install;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.hosts.EnrolmentFolder;
import io.holdfast.cli.hosts.HostFields;
import io.holdfast.cli.output.Dialogue;
import io.holdfast.cli.setup.BmcOnBoard;
import io.holdfast.cli.setup.Changes;
import io.holdfast.cli.setup.Findings;
import io.holdfast.cli.setup.Server;
import io.holdfast.cli.setup.WatchdogChoice;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes a host of this server: looks, says what it will do, does it, and waits until the host's agent is connected.
 * When a step fails, everything is taken back.
 */
final class ServerSetup {
    static final String FOLDER = "/etc/holdfast";
    static final Path LOCK = Path.of("/run/holdfast-setup.lock");

    private static final List<String> FILES = List.of("agent.properties", "ca.pem", "certificate.pem", "key.pem");
    private static final long CONNECT_SECONDS = 120;

    private final Holdfast root;
    private final Session session;
    private final Server server;
    private final ServerOptions options;
    private final Optional<Dialogue> dialogue;
    private final Changes changes;

    /** @param dialogue empty: nobody is asked */
    ServerSetup(Holdfast root, Server server, ServerOptions options, Optional<Dialogue> dialogue) {
        this.root = root;
        this.session = root.session();
        this.server = server;
        this.options = options;
        this.dialogue = dialogue;
        this.changes = new Changes(server);
    }

    /**
     * What is to be done.
     *
     * @param host as the manager is told of it; without the password of a user that is still to be made
     * @param ports that are opened in the firewall
     */
    record Plan(Findings findings, Api.NewHost host, boolean ownBmcUser, List<Integer> ports) {
        /** The same, but only these ports are opened for the host. */
        Plan opening(List<Integer> some) {
            return new Plan(findings, host, ownBmcUser, some);
        }
    }

    /** Whether this server is a host already. */
    static boolean isHost(Server server) {
        return Files.exists(server.file(FOLDER + "/agent.properties"));
    }

    /** Whether the package for hosts is there. */
    static boolean hasHypervisor(Server server) {
        return Files.exists(server.file("/usr/bin/qemu-system-x86_64"))
                || Files.exists(server.file("/usr/bin/qemu-system-aarch64"));
    }

    /**
     * Looks at the server and shows what is found.
     *
     * @param address chosen or found
     */
    Plan look(Findings findings, String address, List<Integer> ports) throws IOException {
        requireReady();
        HostFields fields = new HostFields(root);
        List<Api.HostNetwork> found = findings.bridges().stream()
                .map(bridge -> new Api.HostNetwork()
                        .name(bridge.name())
                        .bridge(bridge.name())
                        .uplinks(bridge.uplinks()))
                .toList();
        Api.NewHost host = new Api.NewHost()
                .name(options.name == null ? findings.name() : options.name)
                .address(address)
                .cluster(options.cluster)
                .networks(options.networks == null ? found : fields.networks(options.networks))
                .bmc(given(fields));
        if (options.replace) {
            ((ObjectNode) host.json()).put(ManagerAdmission.REPLACES, true);
        }
        boolean own =
                options.bmcAddress == null && !options.noBmc && findings.bmc().isPresent();
        Plan plan = new Plan(findings, host, own, ports);
        show(plan);
        return plan;
    }

    private Api.@Nullable NewBmc given(HostFields fields) {
        Api.NewBmc bmc = fields.bmc(options.bmcAddress, options.bmcPort, options.bmcUsername, null);
        if (bmc == null && options.bmcKind != null) {
            throw root.wrong("bmc.kindAlone");
        }
        return bmc == null ? null : bmc.kind(options.bmcKind);
    }

    /** @throws IOException somebody else types this */
    static void requireRoot(Session session) throws IOException {
        if (!System.getProperty("user.name", "").equals("root")) {
            throw new IOException(session.words().of("setup.root"));
        }
    }

    private void requireReady() throws IOException {
        if (!hasHypervisor(server)) {
            throw new IOException(word("setup.noHypervisor"));
        }
    }

    /**
     * Two at once would take back each other's changes.
     *
     * @return ends with this process at the latest
     * @throws IOException another one runs
     */
    static FileChannel alone(Session session, Path file) throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (channel.tryLock() == null) {
            channel.close();
            throw new IOException(session.words().of("setup.runs"));
        }
        return channel;
    }

    /**
     * Takes back what an interrupted set-up had changed. This comes before {@link Findings#of}: else the watchdog that
     * it had loaded would be found ready, and be gone a moment later.
     */
    static void clear(Server server, ServerOptions options) throws IOException {
        if (!options.preview && !isHost(server)) {
            new Changes(server).undo();
        }
    }

    private void show(Plan plan) {
        Findings found = plan.findings();
        String networks = networks(plan.host());
        session.terminal().line(word("setup.becomes", plan.host().name()));
        session.details()
                .add("address", plan.host().address())
                .add("networks", networks.isEmpty() ? word("setup.network.none") : networks)
                .add("bmc", bmc(plan))
                .add(
                        "watchdog",
                        found.watchdog().ready().isEmpty()
                                ? word(
                                        "setup.watchdog.load",
                                        String.join(", ", found.watchdog().drivers()))
                                : found.watchdog().ready())
                .add("clock", word("setup.clock." + found.clock().name()))
                .add("firewall", firewall(found, plan.ports()))
                .add("accelerator", found.kvm() ? "KVM" : word("setup.noKvm"))
                .print();
    }

    /** Shows only what happens to the firewall, on a server that becomes no host now. */
    void showFirewall(Findings found, List<Integer> ports) {
        session.details().add("firewall", firewall(found, ports)).print();
    }

    private String firewall(Findings found, List<Integer> ports) {
        String numbers = ports.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return word("setup.firewall." + found.firewall().kind().name(), numbers);
    }

    private static String networks(Api.NewHost host) {
        StringBuilder text = new StringBuilder();
        for (Api.HostNetwork network : host.networks()) {
            text.append(text.isEmpty() ? "" : ", ").append(network.name());
            String uplinks = String.join(", ", network.uplinks());
            text.append(uplinks.isEmpty() ? "" : " (" + uplinks + ")");
        }
        return text.toString();
    }

    private String bmc(Plan plan) {
        if (plan.ownBmcUser()) {
            return word(
                    "setup.bmc.own",
                    plan.findings().bmc().map(BmcOnBoard::address).orElse(""),
                    BmcOnBoard.USER);
        }
        String given = plan.host().bmc().address();
        return given.isEmpty() ? word("setup.bmc.none") : given;
    }

    /** False when this was only a preview, or the person says no. */
    boolean wanted() throws IOException {
        if (options.preview) {
            return false;
        }
        if (options.yes) {
            return true;
        }
        Dialogue asked = dialogue.orElseThrow(() -> root.wrong("setup.nobody"));
        String answer = asked.ask(word("setup.goOn"), word("yes")).toLowerCase(Locale.ROOT);
        return !answer.startsWith("n") && !answer.equals(word("no"));
    }

    /** Does it. @throws IOException a step failed, and everything was taken back */
    void carryOut(Plan plan, Admission admission) throws IOException {
        String name = plan.host().name();
        EnrolmentFolder folder = new EnrolmentFolder(server.file(FOLDER));
        folder.checkEmpty();
        boolean admitted = false;
        try {
            String watchdog = plan.findings().prepare(server, changes, plan.ports());
            session.terminal().line("  " + protection(watchdog));
            Api.NewHost host = plan.host();
            BmcOnBoard bmc = plan.findings().bmc().orElse(null);
            BmcSetup power = new BmcSetup(session, server, changes);
            Api.Enrolment enrolment = new Api.Enrolment(
                    plan.ownBmcUser() && bmc != null
                            ? power.admit(host, bmc, admission, dialogue.filter(_ -> !options.yes))
                            : admission.admit(host.json()));
            admitted = true;
            changes.note(
                    "systemctl stop holdfast-agent.service holdfast-agentd.service holdfast-keeper.service 2>/dev/null\nrm -f "
                            + FILES.stream().map(file -> FOLDER + "/" + file).collect(Collectors.joining(" "))
                            + " /var/lib/holdfast/agent.properties");
            folder.write(enrolment, WatchdogChoice.setting(watchdog));
            awaitConnected(name, admission);
            power.tell(admission.state(name).path("power"), plan.findings().bmc());
        } catch (IOException | RuntimeException failure) {
            takeBack(admitted ? name : null, admission);
            throw failure;
        }
    }

    /** Which protection a watchdog gives. */
    private String protection(String watchdog) {
        if (watchdog.isEmpty()) {
            return word("setup.watchdog.none");
        }
        boolean software = watchdog.equals("Software Watchdog");
        return word(software ? "setup.watchdog.software" : "setup.watchdog.hardware", watchdog);
    }

    private void awaitConnected(String name, Admission admission) throws IOException {
        if (!Waiting.atMost(Duration.ofSeconds(CONNECT_SECONDS))
                .reaches(() -> admission.state(name).path("connected").asBoolean())) {
            throw new IOException(word("setup.notConnected", CONNECT_SECONDS));
        }
        session.terminal().line("  " + word("setup.connected", name));
    }

    private void takeBack(@Nullable String admitted, Admission admission) throws IOException {
        changes.undo();
        if (admitted != null) {
            try {
                admission.withdraw(admitted);
            } catch (ApiException stays) {
                session.terminal()
                        .line(word("setup.stays", admitted, stays.problem().title()));
            }
        }
        session.terminal().line(word("setup.undone"));
    }

    private String word(String key, Object... arguments) {
        return session.words().of(key, arguments);
    }
}
