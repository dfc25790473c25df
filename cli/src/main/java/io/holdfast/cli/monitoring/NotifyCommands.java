package io.holdfast.cli.monitoring;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.ReplaceOption;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.NameOrder;
import io.holdfast.cli.output.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast notify …}. */
@Command(name = "notify", description = "Who gets alarms by mail, webhook or SNMP")
public final class NotifyCommands implements Runnable {

    private final Holdfast root;

    public NotifyCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("notify.whatToDo");
    }

    /** What all receivers have. */
    static final class Wanted {
        @Option(
                names = "--severity",
                paramLabel = "warning|error",
                defaultValue = "warning",
                description = "Only alarms of at least this severity. Default: warning, which is all")
        private String severity = "warning";

        @Option(
                names = "--text-language",
                paramLabel = "en|zh",
                description = "Language of the messages. Default: that of this command")
        private @Nullable String language;

        @Mixin
        private ReplaceOption replace = new ReplaceOption();
    }

    @Command(name = "list", description = "All receivers, and whether alarms reach them")
    int list() {
        Session session = root.session();
        return session.show(session.api().get("/receivers"), Api.ListReceiversAnswer::new, answer -> {
            Table table =
                    session.table("name", "severity", "language", "receiverTo", "delivery", ">waiting", "problem");
            for (Api.Receiver receiver : NameOrder.byName(answer.items(), Api.Receiver::name)) {
                table.row(
                        View.value(receiver.name()),
                        View.code(session, receiver.severity()),
                        View.value(receiver.language()),
                        Cell.of(to(receiver)),
                        View.code(session, receiver.delivery().state()),
                        View.value(receiver.delivery().waiting()),
                        View.value(receiver.delivery().problem()));
            }
            table.print(session.terminal(), session.words().of("none.receivers"));
        });
    }

    private static String to(Api.Receiver receiver) {
        if (receiver.snmp().exists()) {
            return "snmp://" + receiver.snmp().server();
        }
        List<String> addresses = receiver.mail().to();
        return addresses.isEmpty() ? receiver.webhook().url() : String.join(" ", addresses);
    }

    @Command(
            name = "mail",
            description = "Adds a receiver of mails; it gets the alarms that stand at once",
            footer = {
                "",
                "The password is better not typed as an argument: leave --password out and set",
                "HOLDFAST_MAIL_PASSWORD instead. Without both it stays as it is.",
                "Example: notify mail admins --smtp mail.example.com --username holdfast \\",
                "         --from holdfast@example.com --to anna@example.com --to night@example.com"
            })
    int mail(
            @Parameters(paramLabel = "NAME", description = "Your name for the receiver") String name,
            @Option(
                            names = "--smtp",
                            required = true,
                            paramLabel = "HOST[:PORT]",
                            description = "The mail server that takes the mails")
                    String server,
            @Option(names = "--from", required = true, paramLabel = "ADDRESS", description = "Sender of the mails")
                    String from,
            @Option(names = "--to", required = true, paramLabel = "ADDRESS", description = "May be repeated")
                    List<String> to,
            @Option(names = "--username", paramLabel = "NAME", defaultValue = "", description = "To sign in with")
                    String username,
            @Option(names = "--password", paramLabel = "PASSWORD") @Nullable String password,
            @Option(
                            names = "--security",
                            paramLabel = "starttls|tls|none",
                            defaultValue = "starttls",
                            description = "How the connection is protected. Default: starttls")
                    String security,
            @Mixin Wanted wanted) {
        Api.ReceiverChange.Mail mail = new Api.ReceiverChange.Mail()
                .server(server)
                .security(security)
                .username(username)
                .from(from)
                .to(to)
                .password(secret(password, "HOLDFAST_MAIL_PASSWORD"));
        return put(wanted, name, body(wanted).mail(mail));
    }

    @Command(
            name = "webhook",
            description = "Adds a web address that gets alarms as JSON",
            footer = {"", "Example: notify webhook chat --url https://chat.example.com/hooks/holdfast"})
    int webhook(
            @Parameters(paramLabel = "NAME", description = "Your name for the receiver") String name,
            @Option(names = "--url", required = true, paramLabel = "URL", description = "Gets a POST for each message")
                    String url,
            @Option(
                            names = "--token",
                            paramLabel = "TOKEN",
                            description = "Sent as a bearer token. Better set HOLDFAST_WEBHOOK_TOKEN instead")
                    @Nullable
                    String token,
            @Option(names = "--proxy", paramLabel = "URL", description = "http://HOST:PORT; \"\" for none") @Nullable
                    String proxy,
            @Mixin Wanted wanted) {
        Api.ReceiverChange.Webhook webhook = new Api.ReceiverChange.Webhook()
                .url(url)
                .token(secret(token, "HOLDFAST_WEBHOOK_TOKEN"))
                .proxy(proxy);
        return put(wanted, name, body(wanted).webhook(webhook));
    }

    @Command(
            name = "snmp",
            description = "Adds a receiver of SNMP notifications",
            footer = {"", "Example: HOLDFAST_SNMP_PASSWORD=… notify snmp noc --to nms.example.com --username holdfast"})
    int snmp(
            @Parameters(paramLabel = "NAME", description = "Your name for the receiver") String name,
            @Option(names = "--to", required = true, paramLabel = "HOST[:PORT]", description = "The port is 162")
                    String server,
            @Option(
                            names = "--username",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "Version 3 with SHA-256 and AES, instead of 2c")
                    String username,
            @Option(
                            names = {"--community", "--password"},
                            paramLabel = "SECRET",
                            description = "Better set HOLDFAST_SNMP_PASSWORD instead")
                    @Nullable
                    String password,
            @Option(names = "--traps", description = "Traps instead of informs; nobody notices their loss")
                    boolean traps,
            @Mixin Wanted wanted) {
        Api.ReceiverChange.Snmp snmp = new Api.ReceiverChange.Snmp()
                .server(server)
                .username(username)
                .acknowledged(!traps)
                .password(secret(password, "HOLDFAST_SNMP_PASSWORD"));
        return put(wanted, name, body(wanted).snmp(snmp));
    }

    private Api.ReceiverChange body(Wanted wanted) {
        String language = wanted.language == null ? root.language() : wanted.language;
        return new Api.ReceiverChange().severity(wanted.severity).language(language);
    }

    private @Nullable String secret(@Nullable String typed, String variable) {
        return Given.text(typed == null ? root.environment(variable) : typed);
    }

    private int put(Wanted wanted, String name, Api.ReceiverChange body) {
        Session session = root.session();
        return session.done(
                wanted.replace.put(session, ApiClient.path("receivers", name), body.json()), "notify.stored", name);
    }

    @Command(name = "test", description = "Sends a test message now, and says what became of it")
    int test(@Parameters(paramLabel = "NAME") String name) {
        Session session = root.session();
        String answer = session.api().post(ApiClient.path("receivers", name) + "/actions/test", null);
        Api.TestReceiverAnswer result = Json.parse(answer, Api.TestReceiverAnswer::new);
        boolean delivered = result.delivered();
        session.done(answer, delivered ? "notify.delivered" : "notify.failed", name, result.problem());
        return delivered ? ExitCode.OK : ExitCode.FAILED;
    }

    @Command(name = "remove", description = "Removes a receiver")
    int remove(@Parameters(paramLabel = "NAME") String name) {
        Session session = root.session();
        session.api().delete(ApiClient.path("receivers", name));
        return session.removed("notify.removed", name);
    }
}
