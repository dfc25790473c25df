package io.holdfast.cli.install;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Problem;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Dialogue;
import io.holdfast.cli.output.Words;
import io.holdfast.cli.pair.HaCommands;
import io.holdfast.cli.pair.PairOffer;
import io.holdfast.cli.setup.Findings;
import io.holdfast.cli.setup.FirewallChoice;
import io.holdfast.cli.setup.NetworkCards;
import io.holdfast.cli.setup.Server;
import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code holdfast setup}: on the server that manages, first to make a host of it, later to let further servers in. */
@Command(
        name = "setup",
        description = "Makes a host of this server, which also manages, and prints what to type on the others",
        footer = {
            "",
            "Finds address, bridges, BMC, watchdog, clock and firewall by itself, shows them, and asks before it changes",
            "anything. When a step fails, everything is taken back. Type it again for a new code."
        })
public final class SetupCommand implements Callable<Integer> {
    private static final int AGENT_PORT = 7443;
    private static final int CONSOLE_PORT = 7480;
    private static final List<Integer> MANAGER_PORTS = List.of(AGENT_PORT, JoinDesk.PORT);
    private static final long MANAGER_SECONDS = 60;
    private static final long DESK_SECONDS = 30;
    private static final long CODE_MINUTES = 60;
    private static final String MAIN_CLASS = "io.holdfast.cli.Main";
    private static final Path DESK = Path.of("/run/holdfast-join");

    private final Holdfast root;

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            description = "At which the other servers reach this one. Default: that of the default route")
    private @Nullable String address;

    @Option(names = "--desk", hidden = true, description = "Lets servers join, in this process, for an hour")
    private boolean desk;

    @Mixin
    private ServerOptions options = new ServerOptions();

    public SetupCommand(Holdfast root) {
        this.root = root;
    }

    @Override
    public Integer call() throws IOException {
        Session session = root.session();
        ServerSetup.requireRoot(session);
        if (desk) {
            return serve(new ManagerAdmission(session.api()));
        }
        try (FileChannel _ = ServerSetup.alone(session, ServerSetup.LOCK)) {
            session = answering();
            requireLeader(session);
            return setUp(session, new ManagerAdmission(session.api()));
        }
    }

    private int setUp(Session session, ManagerAdmission manager) throws IOException {
        Server server = Server.here();
        ServerSetup.clear(server, options);
        Findings findings = Findings.of(server);
        Optional<Dialogue> dialogue = options.yes ? Optional.empty() : Dialogue.here(session.terminal());
        String own = address(session, findings, dialogue);
        ServerSetup setup = new ServerSetup(root, server, options, dialogue);
        if (!ServerSetup.hasHypervisor(server)) {
            session.terminal().line(session.words().of("setup.onlyManages"));
        }
        if (ServerSetup.isHost(server) || !ServerSetup.hasHypervisor(server)) {
            if (findings.firewall().closes(MANAGER_PORTS)) {
                setup.showFirewall(findings, MANAGER_PORTS);
                if (findings.firewall().kind() != FirewallChoice.Kind.OWN_RULES && !setup.wanted()) {
                    return ExitCode.OK;
                }
            }
        } else {
            ServerSetup.Plan plan = setup.look(
                    findings,
                    own,
                    Stream.of(JoinCommand.AGENT_PORTS, MANAGER_PORTS)
                            .flatMap(List::stream)
                            .toList());
            if (!setup.wanted()) {
                return ExitCode.OK;
            }
            setup.carryOut(plan.opening(JoinCommand.AGENT_PORTS), manager);
        }
        findings.openForManager(server, MANAGER_PORTS);
        String code = opened(session);
        session.terminal().line(session.words().of("setup.others", CODE_MINUTES));
        String join = " join " + own + " --code " + code;
        String installer = root.environment("HOLDFAST_INSTALLER");
        session.terminal().line("  sh " + (installer.isEmpty() ? "FOLDER/install.sh" : installer) + join);
        session.terminal().line(session.words().of("setup.installed"));
        session.terminal().line("  holdfast" + join);
        invite(session, own);
        // Not the key itself: the output of an unattended setup goes into a log.
        session.terminal().line(session.words().of("backup.onHosts"));
        tellOfConsolePort(session, findings.firewall());
        JsonNode state = manager.state(findings.name());
        offerPair(session, state);
        String vip = dialogue.isEmpty() || options.preview || !state.has("offer")
                ? ""
                : dialogue.get().ask(session.words().of("setup.pairNow"), "").strip();
        return vip.isEmpty()
                ? ExitCode.OK
                : HaCommands.ofHosts(session, root::environment, PairOffer.read(state.path("offer")), vip, null);
    }

    /** A standby hands out no keys, so a code of its desk would let nobody in. */
    static void requireLeader(Session session) {
        Api.Status status = session.api().read("/status", Api.Status::new);
        if (status.role().equals("standby")) {
            String leader = status.leader();
            Words words = session.words();
            String remedy = leader.isEmpty() ? words.of("setup.noLeader") : words.of("setup.onLeader", leader);
            throw ApiException.refused(new Problem(409, words.of("setup.standby"), "", "", remedy, "not-leader"));
        }
    }

    /** The first person comes in by a link that works once. */
    private static void invite(Session session, String own) {
        if (session.api().read("/accounts", Api.ListAccountsAnswer::new).items().isEmpty()) {
            Api.CreateSignInLinkAnswer link =
                    Json.parse(session.api().post("/accounts/admin/link", null), Api.CreateSignInLinkAnswer::new);
            session.terminal().line(session.words().of("setup.signIn"));
            session.terminal().line("  https://" + own + ":" + CONSOLE_PORT + link.path());
        }
    }

    /** Who may reach the console is the owner's choice, and a second {@code setup} must not widen a narrow rule. */
    static void tellOfConsolePort(Session session, FirewallChoice firewall) {
        if (firewall.closes(List.of(CONSOLE_PORT))) {
            session.terminal().line(session.words().of("setup.consolePort", String.valueOf(CONSOLE_PORT)));
        }
    }

    /** Three servers are enough to lose any one of them. */
    static void offerPair(Session session, JsonNode state) {
        JsonNode offer = state.path("offer");
        if (!offer.isMissingNode()) {
            session.terminal()
                    .line(session.words().of("setup.pair", Json.string(offer, "manager"), Json.string(offer, "peer")));
            session.terminal().line("  holdfast ha enable --vip FREE-ADDRESS/24");
        }
    }

    /** The manager has just been started; only then there is the key by which it knows root. */
    private Session answering() {
        Waiting.endless()
                .bearing(silent -> silent.exitCode() == ExitCode.UNREACHABLE, Duration.ofSeconds(MANAGER_SECONDS))
                .answer(() -> root.session().api().get("/status"));
        return root.session();
    }

    private String address(Session session, Findings findings, Optional<Dialogue> dialogue) throws IOException {
        if (address != null) {
            return address;
        }
        List<String> found =
                findings.addresses().stream().map(NetworkCards.Address::address).toList();
        if (found.isEmpty()) {
            throw root.wrong("setup.noAddress");
        }
        if (found.size() == 1 || dialogue.isEmpty() || options.preview) {
            return found.getFirst();
        }
        String cards = findings.addresses().stream()
                .map(each -> each.address() + " (" + each.card() + ")")
                .collect(Collectors.joining(", "));
        return dialogue.get().ask(session.words().of("setup.whichAddress", cards), found.getFirst());
    }

    /** Starts the process that lets servers join, in place of a former one; its code. */
    private String opened(Session session) throws IOException {
        Path file = DESK.resolve("code");
        Files.createDirectories(
                DESK, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Server server = Server.here();
        server.run(List.of("systemctl", "stop", "holdfast-join.service"));
        Files.deleteIfExists(file);
        List<String> command = new ArrayList<>(List.of("systemd-run", "--quiet", "--collect", "--unit=holdfast-join"));
        String manager = root.environment("HOLDFAST_SERVER");
        if (!manager.isEmpty()) {
            command.add("--setenv=HOLDFAST_SERVER=" + manager);
        }
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                MAIN_CLASS,
                "setup",
                "--desk"));
        Server.Said started = server.run(command);
        if (!started.well() || !Waiting.atMost(Duration.ofSeconds(DESK_SECONDS)).reaches(() -> Files.exists(file))) {
            throw new IOException(session.words().of("setup.noDesk", started.text()));
        }
        return Files.readString(file).strip();
    }

    private static int serve(ManagerAdmission manager) throws IOException {
        try (JoinDesk open = new JoinDesk(new InetSocketAddress(JoinDesk.PORT), DESK, manager)) {
            DurableFile.replacePrivate(DESK.resolve("code"), open.code() + "\n");
            Duration valid = Duration.ofMinutes(CODE_MINUTES);
            Waiting.atMost(valid).every(valid).reaches(() -> false);
        } finally {
            Files.deleteIfExists(DESK.resolve("code"));
        }
        return ExitCode.OK;
    }
}
