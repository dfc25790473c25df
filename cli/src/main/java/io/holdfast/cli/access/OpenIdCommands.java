package io.holdfast.cli.access;

import io.holdfast.api.Api;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code holdfast openid …}. */
@Command(name = "openid", description = "Lets people of an OpenID provider sign in on the console")
public final class OpenIdCommands implements Runnable {
    private static final String SECRET = "HOLDFAST_OPENID_SECRET";

    private final Holdfast root;

    public OpenIdCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("openid.whatToDo");
    }

    @Command(name = "show", description = "Which provider is asked, and which of its groups have roles")
    int show() {
        Session session = root.session();
        return session.show(session.api().get("/openid"), Api.OpenId::new, shown -> print(session, shown));
    }

    private static void print(Session session, Api.OpenId shown) {
        if (shown.issuer().isEmpty()) {
            session.terminal().line(session.words().of("none.openid"));
            return;
        }
        session.details()
                .add("address", shown.issuer())
                .add("name", shown.clientId())
                .print();
        DirectoryCommands.roles(session, shown.roles());
    }

    @Command(
            name = "set",
            description = "Lets people sign in at this provider from now on, in the place of another one",
            footer = {
                "",
                "Register https://NAME/sign-in there, for each NAME under which browsers open the console.",
                "The client's secret is taken from HOLDFAST_OPENID_SECRET. Without it, it stays as it is.",
                "Example: openid set --issuer https://login.example.com --client holdfast \\",
                "         --role operator=vm-team"
            })
    int set(
            @Option(
                            names = "--issuer",
                            required = true,
                            paramLabel = "URL",
                            description = "Address of the provider, as it names itself")
                    String issuer,
            @Option(
                            names = "--client",
                            required = true,
                            paramLabel = "ID",
                            description = "As which Holdfast is known there")
                    String client,
            @Option(
                            names = "--role",
                            required = true,
                            paramLabel = "ROLE=GROUP",
                            description = "Gives members of a group a role. May be repeated")
                    List<String> roles,
            @Option(
                            names = "--scope",
                            paramLabel = "SCOPE",
                            description = "Asked for besides openid. May be repeated. Default: profile")
                    @Nullable
                    List<String> scopes,
            @Option(
                            names = "--name-claim",
                            paramLabel = "CLAIM",
                            description = "Gives the name of the account. Default: preferred_username")
                    @Nullable
                    String nameClaim,
            @Option(names = "--groups-claim", paramLabel = "CLAIM", description = "Gives the groups. Default: groups")
                    @Nullable
                    String groupsClaim,
            @Option(
                            names = "--authority",
                            paramLabel = "FILE",
                            description =
                                    "PEM: who signed the provider's certificate. Default: whom the management node trusts")
                    @Nullable
                    Path authority)
            throws IOException {
        Api.SetOpenIdRequest body = new Api.SetOpenIdRequest()
                .issuer(issuer)
                .clientId(client)
                .roles(DirectoryCommands.groupRoles(root, roles))
                .scopes(scopes)
                .nameClaim(Given.text(nameClaim))
                .groupsClaim(Given.text(groupsClaim))
                .authority(authority == null ? null : Given.text(root.text(authority)))
                .clientSecret(Given.text(root.environment(SECRET)));
        Session session = root.session();
        return session.show(session.api().put("/openid", body.json()), Api.OpenId::new, shown -> print(session, shown));
    }

    @Command(name = "remove", description = "Asks no provider any more; the sessions of its people end")
    int remove() {
        Session session = root.session();
        session.api().delete("/openid");
        return session.removed("openid.removed");
    }
}
