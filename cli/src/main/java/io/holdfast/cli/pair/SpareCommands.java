package io.holdfast.cli.pair;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Table;
import java.io.IOException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast spare …}: the machines that may take the place of a lost management node. */
@Command(name = "spare", description = "Hosts that take the place of a lost management node by themselves")
public final class SpareCommands implements Runnable {
    private static final Pattern ADDRESS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");

    private final Holdfast root;

    public SpareCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("spare.whatToDo");
    }

    @Command(
            name = "add",
            description = "Allows a host to become a management node, with all keys; type it on the node that leads",
            footer = {
                "",
                "Without --code the host is reached by ssh as root, and gets the packages that it needs.",
                "Without ssh, install them there and type: holdfast-supervisor spare --address ITS-ADDRESS"
            })
    int add(
            @Parameters(paramLabel = "HOST|ADDRESS", description = "A host by its name, or another machine")
                    String host,
            @Option(names = "--code", paramLabel = "CODE", description = "What it has printed") @Nullable String code)
            throws IOException {
        Session session = root.session();
        return shown(session, offer(root, session, host, address(session, host), code));
    }

    /** The address of a host, or of another machine. */
    static String address(Session session, String host) {
        return ADDRESS.matcher(host).matches()
                ? host
                : session.api()
                        .read(ApiClient.path("hosts", host), Api.Host::new)
                        .address()
                        .replaceFirst(":\\d+$", "");
    }

    /** Makes it a spare, by ssh where there is no code. Returns the manager's answer. */
    static String offer(Holdfast root, Session session, String host, String address, @Nullable String code)
            throws IOException {
        String shown = code != null ? code : PairPreparation.spare(session, root::environment, host, address);
        return session.api()
                .post(
                        "/management/spares",
                        new Api.AddSpareRequest().address(address).code(shown).json());
    }

    @Command(name = "list", description = "Each spare, and whether it could take over now")
    int list() {
        return listed(root.session());
    }

    static int listed(Session session) {
        return shown(
                session,
                session.api()
                        .read("/management", Api.ManagementStatus::new)
                        .healing()
                        .toString());
    }

    @Command(name = "remove", description = "The host becomes no management node any more")
    int remove(
            @Parameters(paramLabel = "NAME|ADDRESS", description = "A spare, or a retired node's address")
                    String name) {
        Session session = root.session();
        session.api().delete(ApiClient.path("management", "spares", name));
        return listed(session);
    }

    @Command(name = "after", description = "Sets how long a node must be lost before a spare takes its place")
    int after(@Parameters(paramLabel = "SECONDS", description = "10 to 86400, at first 180; 0: never") int seconds) {
        Session session = root.session();
        return shown(
                session,
                session.api()
                        .patch(
                                "/management/healing",
                                new Api.ChangeHealingRequest()
                                        .afterSeconds(seconds)
                                        .json()));
    }

    private static int shown(Session session, String answer) {
        return session.show(answer, Api.Healing::new, healing -> print(session, healing));
    }

    /** Also for {@code ha status}. */
    static void print(Session session, Api.Healing healing) {
        Table table = session.table("spare", "address", "state");
        for (Api.Healing.SparesItem spare : healing.spares()) {
            String detail = spare.detail();
            table.row(
                    View.value(spare.name()),
                    View.value(spare.address()),
                    new Cell(
                            session.words().text(spare.text()) + (detail.isEmpty() ? "" : ": " + detail),
                            !spare.hasObstacle() ? Style.GOOD : Style.WARNING));
        }
        table.print(session.terminal(), session.words().of("spare.none"));
        long seconds = healing.afterSeconds();
        if (seconds == 0) {
            session.terminal().line(session.words().of("spare.never"));
        } else if (!healing.spares().isEmpty()) {
            session.terminal().line(session.words().of("spare.after", seconds));
        }
        if (healing.replacement().exists()) {
            session.terminal().line(session.words().text(healing.replacement().text()));
        }
        healing.retired()
                .forEach(node -> session.terminal().line(session.words().of("spare.retired", node)));
    }
}
