package io.holdfast.cli.pair;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Environment;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast ha …}: the management nodes. */
@Command(
        name = "ha",
        description = "The management nodes: make a pair of one, see how it is, hand over, upgrade, go back to one")
public final class HaCommands implements Runnable {

    /** The manager is stopped for its copy and started again meanwhile. */
    private static final Duration SILENCE_LIMIT = Duration.ofMinutes(5);

    /** Above the manager's own limit for a copy. */
    private static final Duration ADD_LIMIT = Duration.ofMinutes(25);

    private final Holdfast root;

    public HaCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("ha.whatToDo");
    }

    @Command(
            name = "enable",
            description = "Makes this single management node the first of a pair; clients then use the virtual IP",
            footer = {
                "",
                "Three hosts need nothing but --vip: a second one manages, too, and the third one gets the arbiter. The second",
                "one is reached by ssh as root. Example: ha enable --vip 10.0.0.10/24",
                "Two hosts need --witness too: holdfast help small-clusters",
                "",
                "With other machines, first type on the second one:     holdfast-supervisor join --address ITS-ADDRESS",
                "The arbiter (16 MB) goes to a hypervisor host by its name, whose agent runs it; or to a third machine",
                "without an agent, on which you type: holdfast-supervisor join --arbiter --address ITS-ADDRESS",
                "Each prints a code. Type this command on the node itself, without --server.",
                "When a step fails everything is undone, and this node serves alone as before: exit code 1."
            })
    int enable(
            @Option(
                            names = "--peer",
                            paramLabel = "ADDRESS",
                            description = "The other machine, on the management network. Default: another host")
                    @Nullable
                    String peer,
            @Option(names = "--code", paramLabel = "CODE", description = "What it has printed") @Nullable String code,
            @Option(
                            names = "--vip",
                            required = true,
                            paramLabel = "ADDRESS/LENGTH",
                            description = "A free address of the management network")
                    String vip,
            @Option(
                            names = "--arbiter",
                            paramLabel = "HOST|ADDRESS",
                            description = "A host by its name, or another machine; neither of the two nodes")
                    @Nullable
                    String arbiter,
            @Option(
                            names = "--arbiter-code",
                            paramLabel = "CODE",
                            description = "What that machine has printed; not for a host, whose agent runs it")
                    @Nullable
                    String arbiterCode,
            @Option(
                            names = "--witness",
                            paramLabel = "ADDRESS",
                            description = "For two hosts: the small machine that gets the arbiter, by ssh as root")
                    @Nullable
                    String witness,
            @Option(
                            names = "--gateway",
                            paramLabel = "ADDRESS",
                            description = "Tried as evidence of a node's own isolation; the default route's")
                    @Nullable
                    String gateway,
            @Option(names = "--preview", description = "Only say what would be done and what speaks against it")
                    boolean preview)
            throws IOException {
        Session session = root.session();
        if (witness != null) {
            if (peer != null || code != null || arbiter != null || arbiterCode != null || preview) {
                throw root.wrong("ha.witnessOptions");
            }
            if (!witness.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}")) {
                throw root.wrong("witness.addressForm", witness);
            }
            return ofHosts(session, root::environment, PairOffer.withWitness(session, witness), vip, gateway);
        }
        if (peer == null && code == null && arbiter == null && !preview) {
            return ofHosts(session, root::environment, PairOffer.asked(session), vip, gateway);
        }
        if (peer == null || code == null || arbiter == null) {
            throw root.wrong("ha.peerOptions");
        }
        Api.EnableHaRequest body =
                new Api.EnableHaRequest().peer(peer).code(code).arbiter(arbiter).arbiterCode(arbiterCode);
        return enable(session, body.vip(vip).preview(preview), gateway);
    }

    /** Makes a pair of two hosts, with the arbiter on a third one. */
    public static int ofHosts(
            Session session, Environment environment, PairOffer offer, String vip, @Nullable String gateway)
            throws IOException {
        Api.EnableHaRequest body = PairPreparation.request(session, environment, offer);
        int code = ExitCode.FAILED;
        try {
            code = enable(session, body.vip(vip).preview(false), gateway);
            return code;
        } finally {
            if (code != ExitCode.OK) {
                PairPreparation.end(environment, offer);
            }
        }
    }

    private static int enable(Session session, Api.EnableHaRequest body, @Nullable String gateway) {
        String answer =
                session.api().post("/management/ha", body.gateway(gateway).json());
        return body.preview() ? previewed(session, answer) : followed(session);
    }

    private static int previewed(Session session, String answer) {
        Api.HaPreview plan = Json.parse(answer, Api.HaPreview::new);
        session.show(answer, Api.HaPreview::new, shown -> {
            for (Api.HaStep step : shown.steps()) {
                session.terminal().line("  " + session.words().text(step.text()));
            }
            for (Api.HaPreview.RefusalsItem refusal : shown.refusals()) {
                session.terminal()
                        .line(session.words().of("ha.refused", session.words().text(refusal.text())));
            }
            if (shown.refusals().isEmpty()) {
                session.terminal().line(session.words().of("ha.nothingAgainst"));
            }
        });
        return plan.refusals().isEmpty() ? ExitCode.OK : ExitCode.REFUSED;
    }

    @Command(
            name = "disable",
            description =
                    "Makes the node that leads a single one again, with every row compared; type it there, without --server")
    int disable(
            @Option(names = "--without-peer", description = "The other node is lost for good: leave it out")
                    boolean withoutPeer) {
        Session session = root.session();
        session.api()
                .post(
                        "/management/ha/disable",
                        new Api.DisableHaRequest().withoutPeer(withoutPeer).json());
        return followed(session);
    }

    @Command(
            name = "upgrade",
            description =
                    "Brings both nodes to another version, the standby first; they serve meanwhile, virtual machines are not touched",
            footer = {
                "",
                "Type it on the node that leads, without --server.",
                "A node that does not come up with the new version is put back, and said so: exit code 1. The arbiter and the",
                "hosts have no part in it: run install.sh of the new version there whenever you like."
            })
    int upgrade(
            @Option(
                            names = "--archive",
                            required = true,
                            paramLabel = "FILE",
                            description = "holdfast-VERSION.tar.gz of the new version: its path on the node that leads")
                    String archive,
            @Option(
                            names = {"--preview", "--dry-run"},
                            description = "Only say what would be done and what speaks against it")
                    boolean preview) {
        Session session = root.session();
        return upgrade(session, archive, preview);
    }

    /** The same for {@code holdfast upgrade}. */
    public static int upgrade(Session session, String archive, boolean preview) {
        String answer = session.api()
                .post(
                        "/management/ha/upgrade",
                        new Api.UpgradeHaRequest()
                                .archive(archive)
                                .preview(preview)
                                .json());
        return preview ? previewed(session, answer) : followed(session);
    }

    /** Shows each step as it ends, through the time in which the manager itself is stopped. */
    private static int followed(Session session) {
        Set<String> told = new HashSet<>();
        String answer = Waiting.endless()
                .afterPause()
                // A manager that is ending or starting may also answer with an error of its own.
                .bearing(silent -> silent.leaderAway() || silent.exitCode() == ExitCode.FAILED, SILENCE_LIMIT)
                .until(
                        () -> session.api().get("/management/ha"),
                        now -> !Set.of("", "running")
                                .contains(Json.parse(now, Api.HaStatus::new)
                                        .setup()
                                        .state()),
                        now -> tell(session, Json.parse(now, Api.HaStatus::new).setup(), told));
        Api.HaStatus.Setup setup = Json.parse(answer, Api.HaStatus::new).setup();
        tell(session, setup, told);
        return ended(session, answer, setup, setup.state());
    }

    private static int ended(Session session, String answer, Api.HaStatus.Setup setup, String state) {
        if (session.json()) {
            session.terminal().line(answer);
        } else if (state.equals("interrupted")) {
            boolean upgrade = setup.operation().equals("upgrade");
            session.terminal().line(session.words().of(upgrade ? "ha.upgradeInterrupted" : "ha.interrupted"));
        } else {
            session.terminal().line(session.words().text(setup.text()));
        }
        return state.equals("done") ? ExitCode.OK : ExitCode.FAILED;
    }

    private static void tell(Session session, Api.HaStatus.Setup setup, Set<String> told) {
        for (Api.HaStep step : setup.steps()) {
            String state = step.state();
            boolean over = state.equals("done") || state.equals("failed");
            if (over && told.add(step.code())) {
                String detail = step.detail();
                session.forPeople()
                        .line("  " + session.words().code(state) + ": "
                                + session.words().text(step.text()) + (detail.isEmpty() ? "" : " (" + detail + ")"));
            }
        }
    }

    @Command(
            name = "add-node",
            description = "Makes a host one more management node, with all keys; type it on the node that leads",
            footer = {
                "",
                "A host that is no spare yet is made one first, as by \"spare add\". There may be five nodes.",
                "When its copy of the database fails, it stays a spare: exit code 1."
            })
    int addNode(
            @Parameters(paramLabel = "HOST|ADDRESS", description = "A host by its name, or another machine")
                    String host,
            @Option(names = "--code", paramLabel = "CODE", description = "What it has printed as a spare") @Nullable
                    String code)
            throws IOException {
        Session session = root.session();
        List<Api.Healing.SparesItem> spares = session.api()
                .read("/management", Api.ManagementStatus::new)
                .healing()
                .spares();
        String address = find(spares, host)
                .map(Api.Healing.SparesItem::address)
                .orElseGet(() -> SpareCommands.address(session, host));
        if (find(spares, address).isEmpty() || code != null) {
            SpareCommands.offer(root, session, host, address, code);
        }
        session.api()
                .post(
                        "/management/nodes",
                        new Api.AddNodeRequest().spare(address).json());
        return added(session, host, address);
    }

    private static Optional<Api.Healing.SparesItem> find(List<Api.Healing.SparesItem> machines, String nameOrAddress) {
        return machines.stream()
                .filter(machine -> machine.name().equals(nameOrAddress)
                        || machine.address().equals(nameOrAddress))
                .findFirst();
    }

    /** Shows each step. The leader's supervisor restarts in between, and tells of no node for a moment. */
    private static int added(Session session, String host, String address) {
        Set<String> told = new HashSet<>();
        Api.ManagementStatus status = Waiting.atMost(ADD_LIMIT)
                .afterPause()
                .bearing(ApiException::leaderAway, ADD_LIMIT)
                .until(
                        () -> session.api().read("/management", Api.ManagementStatus::new),
                        now -> isSettled(now, address),
                        now -> {
                            Api.Healing.Replacement step = now.healing().replacement();
                            if (step.exists() && told.add(step.step())) {
                                session.forPeople().line("  " + session.words().text(step.text()));
                            }
                        });
        if (!isSettled(status, address)) {
            session.done("{}", "ha.addLate", host);
            return ExitCode.FAILED;
        }
        Optional<Api.Healing.SparesItem> spare = find(status.healing().spares(), address);
        if (spare.isPresent()) {
            session.done(status.toString(), "ha.notAdded", host, spare.get().detail());
            return ExitCode.FAILED;
        }
        return session.done(status.toString(), "ha.added", host);
    }

    /** The machine has become a node, or stays a spare. */
    private static boolean isSettled(Api.ManagementStatus status, String address) {
        return !status.healing().replacement().exists()
                && (find(status.healing().spares(), address).isPresent()
                        || status.nodes().stream()
                                .anyMatch(node -> node.name().equals(address)
                                        || node.address().equals(address)));
    }

    @Command(
            name = "remove-node",
            description =
                    "Retires one of more than two nodes: it is erased, and becomes a spare; type it on the node that leads")
    int removeNode(@Parameters(paramLabel = "NAME|ADDRESS", description = "A node that does not lead") String name) {
        Session session = root.session();
        session.api().delete(ApiClient.path("management", "nodes", name));
        return SpareCommands.listed(session);
    }

    @Command(name = "switch-over", description = "Hands the leadership to another node; no command is lost")
    int switchOver(
            @Option(names = "--force", description = "Also when the other node is not known to be ready")
                    boolean force) {
        Session session = root.session();
        String answer = session.api()
                .post(
                        "/management/switch-over",
                        new Api.SwitchOverRequest().force(force).json());
        return session.done(
                answer,
                "ha.handedOver",
                Json.parse(answer, Api.SwitchOverAnswer::new).from());
    }

    @Command(
            name = "status",
            description = "All nodes, service by service, virtual IP, database, arbiter, gateway, alarms")
    int status() {
        Session session = root.session();
        return session.show(
                session.api().get("/management"),
                Api.ManagementStatus::new,
                answer -> new HaView(session).print(answer));
    }
}
