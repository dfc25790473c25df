package io.holdfast.cli.drills;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.ClusterChoice;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Elapsed;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.output.Terminal;
import io.holdfast.cli.output.Words;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code holdfast forecast}: the downtime to expect in a year. */
@Command(name = "forecast", description = "Estimates the downtime of a year, and what would lower it most")
public final class ForecastCommand implements Callable<Integer> {
    private final Holdfast root;

    @Mixin
    private ClusterChoice cluster = new ClusterChoice();

    public ForecastCommand(Holdfast root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        Session session = root.session();
        String answer;
        try (Progress progress = session.progress()) {
            Progress.Step step = progress.begin(session.words().of("forecast.playing"));
            answer = session.api().get(ApiClient.path("clusters", cluster.name(), "forecast"));
            step.done();
        }
        return session.show(answer, Api.Forecast::new, forecast -> print(session, forecast));
    }

    private static void print(Session session, Api.Forecast forecast) {
        Words words = session.words();
        Terminal terminal = session.terminal();
        Api.Forecast.Year year = forecast.year();
        if (!year.exists()) {
            terminal.line(words.of("forecast.nothing"));
            return;
        }
        terminal.line(words.of(
                "forecast.summary",
                Elapsed.text(year.downMillis()),
                String.valueOf(year.percent()),
                Elapsed.text(year.lowMillis()),
                Elapsed.text(year.highMillis())));
        terminal.line("");
        Table causes = session.table("cause", ">perYear", ">seen", ">downtime", "source");
        for (Api.Forecast.CausesItem cause : forecast.causes()) {
            causes.row(
                    words.text(cause.failure()),
                    String.format(Locale.ROOT, "%.3f", cause.perYear()),
                    String.valueOf(cause.seen()),
                    Elapsed.text(cause.downMillis()),
                    words.text(cause.source()));
        }
        causes.print(terminal, "");
        terminal.line("");
        Table changes = session.table(">gain", "action");
        forecast.improvements()
                .forEach(each -> changes.row(Elapsed.text(each.savedMillis()), words.text(each.change())));
        changes.print(terminal, "");
        terminal.line("");
        terminal.line(
                words.of("forecast.basis", String.valueOf(forecast.played()), String.valueOf(forecast.possible())));
    }
}
