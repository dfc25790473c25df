package io.holdfast.cli.access;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.ListFormat;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.TimeRange;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code holdfast audit …}. */
@Command(name = "audit", description = "Who did what")
public final class AuditCommands implements Runnable {
    private static final String PAGE = "1000";

    private final Holdfast root;

    public AuditCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("audit.whatToDo");
    }

    @Command(name = "list", description = "The newest entries")
    int list(
            @Option(
                            names = "--actor",
                            defaultValue = "",
                            paramLabel = "NAME",
                            description = "Only this account or token")
                    String actor,
            @Option(
                            names = "--outcome",
                            defaultValue = "",
                            paramLabel = "WORD",
                            description = "done, begun, refused, denied or failed")
                    String outcome,
            @Option(
                            names = {"--object", "--vm"},
                            defaultValue = "",
                            paramLabel = "NAME",
                            description = "Only about this VM, host, datastore or other object; also a deleted one")
                    String object,
            @Mixin TimeRange range,
            @Option(names = "--limit", defaultValue = "50", description = "How many (default 50)") String limit,
            @Mixin ListFormat format) {
        Session session = format.session(root);
        Map<String, String> filter = new TreeMap<>(range.query(root));
        filter.putAll(Map.of("actor", actor, "outcome", outcome, "object", object, "limit", limit));
        String found = session.api().get(ApiClient.query("/audit", filter));

        return session.show(found, Api.ListAuditAnswer::new, answer -> {
            Table table = session.table("time", "who", "address", "result", "what");
            for (Api.AuditEntry entry : answer.items()) {
                Api.AuditEntry.Details details = entry.details();
                String code = details.code();
                String method = details.operation().split(" ", -1)[0];
                table.row(
                        Cell.of(View.instant(entry.at())),
                        View.value(entry.actor()),
                        View.value(details.from()),
                        Cell.of(session.words().of("audit." + entry.outcome()) + (code.isEmpty() ? "" : ": " + code)),
                        Cell.of(
                                entry.hasText()
                                        ? session.words().text(entry.text())
                                        : method + " " + details.path().replaceFirst("^/api/v1", "")));
            }
            format.print(session, table, "none.audit");
            if (answer.next().isPresent()) {
                root.warn(session.words().of("list.more", limit));
            }
        });
    }

    @Command(
            name = "verify",
            description = {
                "Says whether an entry was changed or taken out. Exit code 1: one was.",
                "Write down what it prints: a later check shows by it that nothing is missing at the end."
            })
    int verify() {
        Session session = root.session();
        String answer = session.api().get("/audit/verification");
        Api.AuditVerification found = Json.parse(answer, Api.AuditVerification::new);
        boolean intact = found.intact();
        session.show(answer, Api.AuditVerification::new, all -> {
            session.terminal()
                    .line(session.words()
                            .of(
                                    intact ? "audit.intact" : "audit.broken",
                                    String.valueOf(all.entries()),
                                    String.valueOf(all.last()),
                                    all.lastHash(),
                                    View.text(all.broken())));
            String keyless = View.text(all.withoutKey());
            if (!keyless.isEmpty()) {
                session.terminal().line(session.words().of("audit.keyless", keyless));
            }
        });
        return intact ? ExitCode.OK : ExitCode.FAILED;
    }

    @Command(name = "settings", description = "Shows or changes how long the audit is kept, and its syslog server")
    int settings(
            @Option(names = "--retention-days", paramLabel = "N", description = "184 to 3660; at first 400") @Nullable
                    Integer days,
            @Option(names = "--syslog", paramLabel = "tls://HOST:PORT|off", description = "Gets a copy of every entry")
                    @Nullable
                    String syslog,
            @Option(
                            names = "--authority",
                            paramLabel = "FILE",
                            description = "PEM: who signed the certificate of that server")
                    @Nullable
                    Path authority)
            throws IOException {
        Api.ChangeAuditSettingsRequest body = new Api.ChangeAuditSettingsRequest().retentionDays(days);
        if (syslog != null) {
            body.syslog(syslog.equals("off") ? "" : syslog).authority("");
        }
        if (authority != null) {
            body.authority(root.text(authority));
        }
        Session session = root.session();
        String path = "/audit/settings";
        return session.show(
                body.json().isEmpty() ? session.api().get(path) : session.api().patch(path, body.json()),
                Api.AuditSettings::new,
                shown -> {
                    String server = shown.syslog();
                    String problem = shown.problem();
                    String state = server.isEmpty()
                            ? "audit.noSyslog"
                            : problem.isEmpty() ? "audit.syslog" : "audit.syslogFails";
                    session.terminal()
                            .line(session.words().of("audit.retention", String.valueOf(shown.retentionDays())));
                    session.terminal()
                            .line(session.words().of(state, server, String.valueOf(shown.waiting()), problem));
                });
    }

    @Command(name = "export", description = "Prints all entries as JSON, one a line, newest first")
    int export() {
        Session session = root.session();
        String before = "";
        do {
            Api.ListAuditAnswer page = session.api()
                    .read(ApiClient.query("/audit", Map.of("limit", PAGE, "before", before)), Api.ListAuditAnswer::new);
            page.items().forEach(entry -> session.terminal().line(entry.toString()));
            before = View.text(page.next());
        } while (!before.isEmpty());
        return ExitCode.OK;
    }
}
