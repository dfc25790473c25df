package io.holdfast.cli.pair;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Details;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Table;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast arbiter …}: the third vote of a management pair, on a hypervisor host. */
@Command(
        name = "arbiter",
        description = "The third vote of a management pair: put it on a hypervisor host, see where it is, end it")
public final class ArbiterCommands implements Runnable {
    /** A member joins within seconds; one that has not by then has a fault that status shows. */
    private static final int LIMIT_SECONDS = 30;

    private final Holdfast root;

    public ArbiterCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("arbiter.whatToDo");
    }

    @Command(
            name = "enable",
            description =
                    "Puts the arbiter on a host, or moves it there; its agent runs it. When that host is lost it is set up on another by itself")
    int enable(
            @Parameters(paramLabel = "HOST", description = "Neither of the two management nodes") String host,
            @Option(names = "--preview", description = "Only say what would be done and what speaks against it")
                    boolean preview) {
        Session session = root.session();
        Api.EnableArbiterRequest body =
                new Api.EnableArbiterRequest().host(host).preview(preview);
        String answer = session.api().post("/management/arbiter", body.json());
        if (preview) {
            return previewed(session, answer);
        }
        if (!session.json()) {
            session.terminal().line(session.words().of("arbiter.told", host));
        }
        return followed(session, host);
    }

    private static int previewed(Session session, String answer) {
        Api.ArbiterPreview plan = Json.parse(answer, Api.ArbiterPreview::new);
        String host = plan.host();
        String from = plan.from();
        session.show(answer, Api.ArbiterPreview::new, shown -> {
            String what = plan.there()
                    ? session.words().of("arbiter.there", host)
                    : from.isEmpty()
                            ? session.words().of("arbiter.new", host)
                            : session.words().of("arbiter.from", from, host);
            session.terminal().line(what);
            for (Api.ArbiterPreview.RefusalsItem refusal : shown.refusals()) {
                session.terminal()
                        .line(session.words().of("ha.refused", session.words().text(refusal.text())));
            }
            if (shown.refusals().isEmpty()) {
                session.terminal().line(session.words().of("ha.nothingAgainst"));
            }
        });
        return plan.refusals().isEmpty() ? ExitCode.OK : ExitCode.REFUSED;
    }

    /** Until the database counts its vote. */
    private static int followed(Session session, String host) {
        String state = session.waitingFor(
                host,
                () -> Waiting.atMost(Duration.ofSeconds(LIMIT_SECONDS))
                        .until(() -> session.api().get("/management/arbiter"), ArbiterCommands::hasJoined));
        if (hasJoined(state)) {
            return session.done(
                    state,
                    "arbiter.counted",
                    Json.parse(state, Api.ArbiterState::new).host());
        }
        session.done(state, "arbiter.notYet", host, LIMIT_SECONDS);
        return ExitCode.FAILED;
    }

    private static boolean hasJoined(String state) {
        Api.ArbiterState arbiter = Json.parse(state, Api.ArbiterState::new);
        return arbiter.running() && !arbiter.connectedTo().isEmpty() && arbiter.counted();
    }

    @Command(name = "status", description = "Where it runs, since when and why, and which hosts could take it")
    int status() {
        Session session = root.session();
        return session.show(
                session.api().get("/management/arbiter"), Api.ArbiterState::new, answer -> print(session, answer));
    }

    private static void print(Session session, Api.ArbiterState arbiter) {
        boolean onHost = arbiter.kind().equals("host");
        List<String> connected = arbiter.connectedTo();
        Details details = session.details()
                .add("arbiter", onHost ? arbiter.host() : session.words().of("arbiter.machine"))
                .add("address", arbiter.address())
                .add("home", onHost ? arbiter.home() : "")
                .add("cause", onHost ? why(session, arbiter) : "")
                .add("connected", String.join(", ", connected))
                .add("what", arbiter.detail())
                .add("time", View.instant(arbiter.seenAt()));
        if (arbiter.hasRunning()) {
            details.add("running", wanted(session, arbiter.running()));
        }
        if (arbiter.hasCounted()) {
            details.add("counted", wanted(session, arbiter.counted()));
        }
        details.print();
        session.terminal().line("");
        Table table = session.table("host", "eligible", "what");
        for (Api.ArbiterState.HostsItem host : arbiter.hosts()) {
            table.row(
                    View.value(host.host()),
                    View.yesNo(session, host.eligible()),
                    Cell.of(session.words().text(host.text())));
        }
        table.print(session.terminal(), "");
    }

    private static Cell wanted(Session session, boolean yes) {
        return new Cell(View.yesNo(session, yes).text(), yes ? Style.GOOD : Style.BAD);
    }

    /** Why it is where it is, and since when. */
    static String why(Session session, Api.ArbiterState placement) {
        return session.words().text(placement.text()) + ", " + View.instant(placement.since());
    }

    @Command(
            name = "disable",
            description = "Ends the arbiter that a host's agent runs; then the loss of one node stops writes")
    int disable(@Option(names = "--preview", description = "Only say what it would mean") boolean preview) {
        Session session = root.session();
        String answer = session.api()
                .post(
                        "/management/arbiter/disable",
                        new Api.DisableArbiterRequest().preview(preview).json());
        if (preview) {
            return session.show(
                    answer,
                    Api.DisableArbiterAnswer::new,
                    shown -> session.terminal().line(session.words().text(shown.text())));
        }
        return session.done(
                answer,
                "arbiter.ended",
                Json.parse(answer, Api.DisableArbiterAnswer::new).from());
    }
}
