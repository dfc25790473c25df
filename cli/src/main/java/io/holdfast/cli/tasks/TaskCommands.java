package io.holdfast.cli.tasks;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.output.Words;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast task …}. */
@Command(name = "task", description = "Long work: what is under way, and how it has ended")
public final class TaskCommands implements Runnable {
    private static final String ID = "From task list";

    private final Holdfast root;

    public TaskCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("task.whatToDo");
    }

    @Command(name = "list", description = "Those under way, then the newest that have ended")
    int list(
            @Option(names = "--active", description = "Only those under way") boolean active,
            @Option(names = "--kind", paramLabel = "KIND", defaultValue = "", description = "Such as backup or move")
                    String kind,
            @Option(names = "--limit", paramLabel = "N", defaultValue = "50", description = "How many, 1 to 1000 (50)")
                    int limit) {
        Session session = root.session();
        String path = ApiClient.query(
                "/tasks", Map.of("active", active ? "true" : "", "kind", kind, "limit", String.valueOf(limit)));
        return session.show(session.api().get(path), Api.TaskList::new, answer -> {
            Table table = session.table("id", "started", "who", "task", "state", "what");
            for (Api.Task task : answer.items()) {
                table.row(
                        View.value(task.id()),
                        View.time(task.startedAt()),
                        View.value(task.actor()),
                        View.value(session.words().text(task.title())),
                        state(session, task),
                        Cell.of(news(session, task)));
            }
            table.print(session.terminal(), session.words().of(active ? "none.activeTasks" : "none.tasks"));
            long leftOut = answer.active()
                    - answer.items().stream().filter(task -> !hasEnded(task)).count();
            if (leftOut > 0 && kind.isEmpty()) {
                session.terminal().line(session.words().of("task.more", leftOut));
            }
        });
    }

    @Command(name = "show", description = "One task: who has asked, how far it is, and how it has ended")
    int show(@Parameters(paramLabel = "ID", description = ID) String id) {
        Session session = root.session();
        Words words = session.words();
        return session.show(
                session.api().get(ApiClient.path("tasks", id)),
                Api.Task::new,
                task -> session.details()
                        .add("id", task.id())
                        .add("task", words.text(task.title()))
                        .add("kind", task.kind())
                        .add("who", task.actor())
                        .add("state", state(session, task))
                        .add("step", step(session, task))
                        .add("started", View.instant(task.startedAt()))
                        .add("ended", View.instant(task.endedAt()))
                        .add("cancellable", hasEnded(task) ? Cell.of("") : View.yesNo(session, task.cancellable()))
                        .add("problem", new Cell(words.text(task.failure()), Style.BAD))
                        .add("warning", new Cell(words.text(task.warning()), Style.WARNING))
                        .print());
    }

    @Command(
            name = "wait",
            description = "Follows a task until it ends, also through a change of leader",
            footer = {"", "Exit code 0: it is done. 6: done with a warning. 1: it has not succeeded, or not in time."})
    int await(
            @Parameters(paramLabel = "ID", description = ID) String id,
            @Option(
                            names = "--timeout-seconds",
                            paramLabel = "N",
                            description = "Then it goes on without this command. Default: no limit")
                    @Nullable
                    Integer seconds) {
        if (seconds != null && seconds < 0) {
            throw root.wrong("task.timeoutRange", seconds);
        }
        return follow(root.session(), id, seconds);
    }

    /** Shows a task until it ends, and gives the exit code. */
    public static int follow(Session session, String id, @Nullable Integer seconds) {
        String path = ApiClient.path("tasks", id);
        String answer = session.api().get(path);
        String title = session.words().text(read(answer).title());
        if (!hasEnded(read(answer))) {
            try (Progress progress = session.progress()) {
                Progress.Step shown = progress.begin(title);
                Waiting waiting = seconds == null ? Waiting.endless() : Waiting.atMost(Duration.ofSeconds(seconds));
                answer = waiting.until(
                        () -> session.api().get(path),
                        now -> hasEnded(read(now)),
                        now -> shown.detail(news(session, read(now))));
            }
        }
        Api.Task task = read(answer);
        String news = news(session, task);
        session.done(
                answer,
                news.isEmpty() ? "task.is" : "task.isBecause",
                title,
                state(session, task).text(),
                news);
        return !task.state().equals(Api.Task.STATE_DONE)
                ? ExitCode.FAILED
                : task.hasWarning() ? ExitCode.NOT_WELL : ExitCode.OK;
    }

    @Command(name = "cancel", description = "Gives a task up, and removes what it has made")
    int cancel(@Parameters(paramLabel = "ID", description = ID) String id) {
        Session session = root.session();
        String answer = session.api().post(ApiClient.path("tasks", id, "actions", "cancel"), null);
        Api.Task task = read(answer);
        String title = session.words().text(task.title());
        return hasEnded(task)
                ? session.done(answer, "task.is", title, state(session, task).text())
                : session.done(answer, "task.cancelling", title, id);
    }

    private static Api.Task read(String answer) {
        return Json.parse(answer, Api.Task::new);
    }

    /** By its time, which also holds for a state that only a newer manager knows. */
    private static boolean hasEnded(Api.Task task) {
        return task.hasEndedAt();
    }

    private static Cell state(Session session, Api.Task task) {
        return View.code(session, task.state());
    }

    private static String step(Session session, Api.Task task) {
        return hasEnded(task)
                ? ""
                : (session.words().text(task.step())
                                + (task.hasPercent() ? " " + View.text(task.percent()) + " %" : ""))
                        .strip();
    }

    /** How far it is, and what is wrong. */
    private static String news(Session session, Api.Task task) {
        return Stream.of(
                        step(session, task),
                        session.words().text(task.result()),
                        session.words().text(task.failure()),
                        session.words().text(task.warning()))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
    }
}
