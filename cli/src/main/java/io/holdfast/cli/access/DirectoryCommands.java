package io.holdfast.cli.access;

import io.holdfast.api.Api;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast directory …}. */
@Command(name = "directory", description = "Lets people of an LDAP directory or Active Directory sign in")
public final class DirectoryCommands implements Runnable {
    private static final String PASSWORD = "HOLDFAST_DIRECTORY_PASSWORD";

    private final Holdfast root;

    public DirectoryCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("directory.whatToDo");
    }

    @Command(name = "show", description = "Which directory is asked, and which of its groups have roles")
    int show() {
        Session session = root.session();
        return session.show(session.api().get("/directory"), Api.Directory::new, shown -> print(session, shown));
    }

    private static void print(Session session, Api.Directory shown) {
        if (shown.servers().isEmpty()) {
            session.terminal().line(session.words().of("none.directory"));
            return;
        }
        List<String> servers = shown.servers();
        session.details()
                .add("address", String.join(", ", servers))
                .add("base", shown.base())
                .add("bindName", shown.bindName())
                .add("problem", shown.problem())
                .print();
        roles(session, shown.roles());
    }

    /** Which groups have which roles. */
    static void roles(Session session, List<Api.GroupRole> roles) {
        Table table = session.table("role", "group");
        for (Api.GroupRole one : roles) {
            table.row(Cell.of(AccountCommands.role(session, one.role())), View.value(one.group()));
        }
        table.print(session.terminal(), "");
    }

    @Command(
            name = "set",
            description = "Asks this directory from now on, in the place of another one",
            footer = {
                "",
                "The password for --bind-name is taken from HOLDFAST_DIRECTORY_PASSWORD. Without it, it stays as it is.",
                "Example: directory set --url ldaps://dc1.example.com --base dc=example,dc=com \\",
                "         --bind-name holdfast@example.com \\",
                "         --role operator=cn=vm-operators,ou=groups,dc=example,dc=com"
            })
    int set(
            @Option(
                            names = "--url",
                            required = true,
                            paramLabel = "URL",
                            description =
                                    "ldaps://HOST[:PORT], or ldap://HOST[:PORT] with StartTLS. May be repeated: the first that answers is asked")
                    List<String> servers,
            @Option(
                            names = "--base",
                            required = true,
                            paramLabel = "DN",
                            description = "Below which people are searched")
                    String base,
            @Option(
                            names = "--role",
                            required = true,
                            paramLabel = "ROLE=GROUP",
                            description =
                                    "Gives members of a group a role; the group is named by its DN. May be repeated")
                    List<String> roles,
            @Option(
                            names = "--bind-name",
                            paramLabel = "NAME",
                            description = "The account with which people are searched")
                    @Nullable
                    String bindName,
            @Option(
                            names = "--authority",
                            paramLabel = "FILE",
                            description =
                                    "PEM: who signed the servers' certificates. Default: whom the management node trusts")
                    @Nullable
                    Path authority,
            @Option(
                            names = "--name-attribute",
                            paramLabel = "ATTRIBUTE",
                            description =
                                    "Holds the name that people type. Default: uid, in Active Directory sAMAccountName")
                    @Nullable
                    String nameAttribute,
            @Option(
                            names = "--filter",
                            paramLabel = "FILTER",
                            description = "What else an entry must be. Default: (objectClass=person)")
                    @Nullable
                    String filter)
            throws IOException {
        Api.SetDirectoryRequest body = new Api.SetDirectoryRequest()
                .base(base)
                .servers(servers)
                .roles(groupRoles(root, roles))
                .bindName(Given.text(bindName))
                .nameAttribute(Given.text(nameAttribute))
                .filter(Given.text(filter))
                .authority(authority == null ? null : Given.text(root.text(authority)))
                .bindPassword(Given.text(root.environment(PASSWORD)));
        Session session = root.session();
        return session.show(
                session.api().put("/directory", body.json()), Api.Directory::new, shown -> print(session, shown));
    }

    /** @param roles each as ROLE=GROUP */
    static List<Api.GroupRole> groupRoles(Holdfast root, List<String> roles) {
        List<Api.GroupRole> list = new ArrayList<>();
        for (String one : roles) {
            int sign = one.indexOf('=');
            if (sign < 1) {
                throw root.wrong("directory.roleForm", one);
            }
            list.add(new Api.GroupRole().role(one.substring(0, sign)).group(one.substring(sign + 1)));
        }
        return list;
    }

    @Command(name = "find", description = "Says which roles somebody of the directory has here")
    int find(@Parameters(paramLabel = "NAME") String name) {
        Session session = root.session();
        String answer = session.api()
                .post(
                        "/directory/actions/find",
                        new Api.FindInDirectoryRequest().name(name).json());
        return session.show(
                answer,
                Api.FindInDirectoryAnswer::new,
                found -> session.details()
                        .add("name", found.name())
                        .add("entry", found.entry())
                        .add("roles", AccountCommands.roles(session, found.roles()))
                        .print());
    }

    @Command(name = "remove", description = "Asks no directory any more; the sessions of its people end")
    int remove() {
        Session session = root.session();
        session.api().delete("/directory");
        return session.removed("directory.removed");
    }
}
