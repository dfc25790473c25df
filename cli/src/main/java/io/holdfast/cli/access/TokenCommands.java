package io.holdfast.cli.access;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast token …}. */
@Command(name = "token", description = "What programs show instead of signing in")
public final class TokenCommands implements Runnable {
    private final Holdfast root;

    public TokenCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("token.whatToDo");
    }

    @Command(name = "list", description = "All tokens")
    int list() {
        Session session = root.session();
        return session.show(session.api().get("/tokens"), Api.ListTokensAnswer::new, answer -> {
            Table table = session.table("name", "roles", "ends", "madeBy");
            for (Api.Token token : answer.items()) {
                table.row(
                        View.value(token.name()),
                        roles(session, token),
                        Cell.of(View.instant(token.ends())),
                        View.value(token.by()));
            }
            table.print(session.terminal(), session.words().of("none.tokens"));
        });
    }

    private static Cell roles(Session session, Api.Token token) {
        if (!token.json().has("heldRoles") || token.heldRoles().equals(token.roles())) {
            return AccountCommands.roles(session, token.roles());
        }
        String given = AccountCommands.roles(session, token.roles()).text();
        String held = AccountCommands.roles(session, token.heldRoles()).text();
        return Cell.of(
                held.isEmpty()
                        ? session.words().of("token.holdsNone", given)
                        : session.words().of("token.holdsLess", held, given));
    }

    @Command(name = "add", description = "Makes a token and prints it, this once")
    int add(
            @Parameters(paramLabel = "NAME", description = "What it is for, such as prometheus") String name,
            @Option(
                            names = "--role",
                            required = true,
                            split = ",",
                            paramLabel = "ROLE",
                            description = AccountCommands.ROLES)
                    List<String> roles,
            @Option(names = "--days", defaultValue = "90", description = "How long it lets in (default 90)") int days) {
        Session session = root.session();
        Api.CreateTokenRequest body =
                new Api.CreateTokenRequest().name(name).days(days).roles(roles);
        return session.show(session.api().post("/tokens", body.json()), Api.Token::new, token -> {
            session.terminal().line(token.token());
            if (!token.parent().isEmpty()) {
                root.warn(session.words().of("token.endsWithParent", token.parent(), View.instant(token.ends())));
            }
        });
    }

    @Command(name = "remove", description = "Removes a token, and those that were made with it")
    int remove(@Parameters(paramLabel = "NAME") String name) {
        Session session = root.session();
        session.api().delete(ApiClient.path("tokens", name));
        return session.removed("token.removed", name);
    }
}
