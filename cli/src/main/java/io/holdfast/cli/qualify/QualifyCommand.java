package io.holdfast.cli.qualify;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Dialogue;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Terminal;
import io.holdfast.cli.output.Words;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast qualify HOST}. */
@Command(
        name = "qualify",
        description = "Measures an empty host in maintenance mode, and its storage",
        footer = {
            "",
            "It asks before each reset. Without a terminal, it resets only what an option names.",
            "Exit code 6: a step did not pass."
        })
public final class QualifyCommand implements Callable<Integer> {
    private final Holdfast root;
    private final Function<Terminal, Optional<Dialogue>> person;

    @Parameters(paramLabel = "HOST")
    private String host = "";

    @Option(names = "--watchdog", negatable = true, description = "Let the watchdog reset the host")
    private @Nullable Boolean watchdog;

    @Option(names = "--power-off", negatable = true, description = "Have the BMC switch the host off, and on again")
    private @Nullable Boolean powerOff;

    @Option(names = "--report", description = "Measure nothing; show the latest report")
    private boolean onlyReport;

    public QualifyCommand(Holdfast root) {
        this(root, Dialogue::here);
    }

    QualifyCommand(Holdfast root, Function<Terminal, Optional<Dialogue>> person) {
        this.root = root;
        this.person = person;
    }

    @Override
    public Integer call() throws IOException {
        if (onlyReport && (watchdog != null || powerOff != null)) {
            throw root.wrong("qualify.reportAlone");
        }
        Session session = root.session();
        String path = ApiClient.path("hosts", host, "qualify");
        if (!onlyReport) {
            session.api().post(path, request(session).json());
        }
        Api.QualifyReport report =
                onlyReport ? session.api().read(path, Api.QualifyReport::new) : follow(session, path);
        session.show(report.toString(), Api.QualifyReport::new, seen -> print(session, seen));
        return report.result().matches("passed|running") ? ExitCode.OK : ExitCode.NOT_WELL;
    }

    private Api.QualifyHostRequest request(Session session) throws IOException {
        Api.Host seen = session.api().read(ApiClient.path("hosts", host), Api.Host::new);
        // No question about what the manager will refuse anyway.
        Optional<Dialogue> dialogue = session.json() || !seen.maintenance() || seen.vmCount() > 0
                ? Optional.empty()
                : person.apply(session.terminal());
        Words words = session.words();
        return new Api.QualifyHostRequest()
                .watchdog(wanted(
                        watchdog,
                        dialogue.filter(_ -> seen.watchdog().armed()),
                        words.of("qualify.ask-watchdog", seen.name())))
                .powerOff(wanted(
                        powerOff,
                        dialogue.filter(_ -> seen.json().hasNonNull("bmc")),
                        words.of("qualify.ask-power-off", seen.name())));
    }

    private static boolean wanted(@Nullable Boolean option, Optional<Dialogue> dialogue, String question)
            throws IOException {
        return option != null
                ? option
                : dialogue.isPresent() && dialogue.get().ask(question, "no").matches("(?i)y|yes|是");
    }

    private static Api.QualifyReport follow(Session session, String path) {
        try (Progress progress = session.progress()) {
            List<Progress.Step> shown = new ArrayList<>();
            return Waiting.endless()
                    .until(
                            () -> {
                                Api.QualifyReport report = session.api().read(path, Api.QualifyReport::new);
                                show(report.steps(), shown, progress, session.words());
                                return report;
                            },
                            report -> !report.result().equals("running"));
        }
    }

    private static void show(List<Api.QualifyStep> steps, List<Progress.Step> shown, Progress progress, Words words) {
        for (int index = 0; index < steps.size(); index++) {
            Api.QualifyStep step = steps.get(index);
            if (index == shown.size()) {
                shown.add(progress.begin(words.text(step.title())));
            }
            switch (step.result()) {
                case "running" -> shown.get(index).detail(words.text(step.finding()));
                case "failed" -> shown.get(index).failed(words.of("qualify.failed"));
                default -> shown.get(index).done(result(words, step.result()));
            }
        }
    }

    private static String result(Words words, String code) {
        return code.matches("running|passed|failed|skipped|interrupted") ? words.of("qualify." + code) : code;
    }

    private void print(Session session, Api.QualifyReport report) {
        Words words = session.words();
        Terminal terminal = session.terminal();
        if (!onlyReport) {
            terminal.line("");
        }
        session.details()
                .add("host", report.host())
                .add("who", report.actor())
                .add("started", View.instant(report.began()))
                .add("result", result(words, report.result()))
                .print();
        for (Api.QualifyStep step : report.steps()) {
            Style style = switch (step.result()) {
                case "passed" -> Style.GOOD;
                case "failed" -> Style.BAD;
                default -> Style.QUIET;
            };
            terminal.line("");
            terminal.line(words.text(step.title()) + "  " + terminal.paint(style, result(words, step.result())));
            terminal.line("  " + words.text(step.finding()));
        }
        if (!onlyReport) {
            terminal.line("");
            terminal.line(words.of("qualify.next", report.host()));
        }
    }
}
