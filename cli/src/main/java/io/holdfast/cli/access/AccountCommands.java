package io.holdfast.cli.access;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast account …}. */
@Command(name = "account", description = "Who may sign in, and with which roles")
public final class AccountCommands implements Runnable {
    static final String ROLES =
            "viewer, operator, administrator, security-officer, auditor, fencer, rescuer. On one cluster: ROLE@CLUSTER. On its VMs with a tag: ROLE@CLUSTER/TAG. On a folder: ROLE@CLUSTER:/FOLDER";

    private final Holdfast root;

    public AccountCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("account.whatToDo");
    }

    @Command(name = "list", description = "All accounts")
    int list() {
        Session session = root.session();
        return session.show(session.api().get("/accounts"), Api.ListAccountsAnswer::new, answer -> {
            Table table = session.table("name", "roles", "state");
            for (Api.Account account : answer.items()) {
                String state = !account.enabled()
                        ? "disabled"
                        : account.locked() ? "locked" : account.hasPassword() ? "ok" : "no-password";
                table.row(View.value(account.name()), roles(session, account.roles()), View.code(session, state));
            }
            table.print(session.terminal(), session.words().of("none.accounts"));
        });
    }

    @Command(name = "idle-limit", description = "Shows or changes after how long a session without use ends")
    int idleLimit(
            @Option(names = "--console", paramLabel = "MINUTES", description = "2 to 720, or 0 for none; at first 30")
                    @Nullable
                    Long console,
            @Option(names = "--login", paramLabel = "MINUTES", description = "The same for holdfast login; at first 0")
                    @Nullable
                    Long login) {
        Api.IdleLimits body = new Api.IdleLimits().consoleMinutes(console).loginMinutes(login);
        Session session = root.session();
        String path = "/idle-limits";
        return session.show(
                body.json().isEmpty() ? session.api().get(path) : session.api().patch(path, body.json()),
                Api.IdleLimits::new,
                limits -> {
                    idleLimit(session, "idle.console", limits.consoleMinutes().orElse(0));
                    idleLimit(session, "idle.login", limits.loginMinutes().orElse(0));
                });
    }

    private static void idleLimit(Session session, String key, long minutes) {
        session.terminal().line(session.words().of(minutes == 0 ? key + ".none" : key, String.valueOf(minutes)));
    }

    /** A role in the user's language, with its cluster and tag. */
    static String role(Session session, String word) {
        String role = word.split("@", 2)[0];
        return session.words().of("role." + role) + word.substring(role.length());
    }

    static Cell roles(Session session, List<String> roles) {
        return Cell.of(roles.stream().map(role -> role(session, role)).collect(Collectors.joining(", ")));
    }

    @Command(name = "add", description = "Adds an account, and prints a link with which its person signs in")
    int add(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--role", required = true, split = ",", paramLabel = "ROLE", description = ROLES)
                    List<String> roles) {
        Session session = root.session();
        session.api()
                .post(
                        "/accounts",
                        new Api.CreateAccountRequest().name(name).roles(roles).json());
        return link(session, name);
    }

    @Command(
            name = "link",
            description = {
                "Prints a link that lets an account in once, within a day: for a new account, or a lost password.",
                "While there is no account yet, it makes the first one, with every role."
            })
    int link(@Parameters(paramLabel = "NAME") String name) {
        return link(root.session(), name);
    }

    private int link(Session session, String name) {
        String answer = session.api().post(ApiClient.path("accounts", name) + "/link", null);
        return session.show(answer, Api.CreateSignInLinkAnswer::new, link -> {
            URI asked = root.address();
            String path = link.path();
            String here = asked.getScheme() + "://" + asked.getAuthority() + path;
            String host = link.host();
            boolean onlyHere = isLoopback(asked.getHost()) && !host.isEmpty() && !isLoopback(host);
            String port = asked.getPort() < 0 ? "" : ":" + asked.getPort();
            String address = onlyHere ? asked.getScheme() + "://" + host + port + path : here;
            session.terminal().line(session.words().of("account.link", link.name(), address));
            if (onlyHere) {
                session.terminal().line(session.words().of("account.linkHere", here));
            }
        });
    }

    private static boolean isLoopback(String host) {
        return host.matches("localhost|127(\\.\\d+){3}|\\[::1]");
    }

    @Command(name = "set", description = "Changes the roles of an account, or switches it off or on")
    int set(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--role", split = ",", paramLabel = "ROLE", description = ROLES) @Nullable
                    List<String> roles,
            @Option(names = "--enabled", arity = "1", paramLabel = "true|false", description = "Whether it may sign in")
                    @Nullable
                    Boolean enabled) {
        Api.UpdateAccountRequest body =
                new Api.UpdateAccountRequest().roles(roles).enabled(enabled);
        if (body.json().isEmpty()) {
            throw root.wrong("account.whatToChange");
        }
        return change(name, body);
    }

    @Command(name = "unlock", description = "Lets an account sign in again after too many wrong passwords")
    int unlock(@Parameters(paramLabel = "NAME") String name) {
        return change(name, new Api.UpdateAccountRequest().locked(false));
    }

    private int change(String name, Api.UpdateAccountRequest body) {
        Session session = root.session();
        return session.done(
                session.api().patch(ApiClient.path("accounts", name), body.json()), "account.changed", name);
    }

    @Command(
            name = "reset-second-factor",
            description = "Resets MFA: removes the second factor and the passkeys of a person who has lost the phone")
    int resetSecondFactor(@Parameters(paramLabel = "NAME") String name) {
        Session session = root.session();
        session.api().delete(ApiClient.path("accounts", name) + "/second-factor");
        return session.removed("account.changed", name);
    }

    @Command(name = "remove", description = "Removes an account; its sessions end")
    int remove(@Parameters(paramLabel = "NAME") String name) {
        Session session = root.session();
        session.api().delete(ApiClient.path("accounts", name));
        return session.removed("account.removed", name);
    }
}
