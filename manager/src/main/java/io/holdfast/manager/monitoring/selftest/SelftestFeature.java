package io.holdfast.manager.monitoring.selftest;

import io.holdfast.api.Api;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.text.Message;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.Doorkeeper;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.Writes;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.records.RecordKind;
import io.holdfast.manager.frame.records.Records;
import io.holdfast.manager.frame.tasks.rest.TaskRoutes;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.frame.work.StandingAlarms;
import io.holdfast.manager.security.access.Caller;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One self-test of a cluster runs at a time. The command line does its work, and the manager only keeps the record. */
public final class SelftestFeature {
    private static final RecordKind<SelftestReport> REPORT = new RecordKind<>("selftest-report", SelftestReport.class);
    private static final Duration SILENCE = Duration.ofSeconds(30);
    private static final String PATH = "/clusters/{cluster}/selftest";
    private static final String PREFIX = "selftest-";

    private final Frame frame;
    private final boolean fourEyes;
    private final Records records;
    private final StandingAlarms alarms;

    /** By cluster. A new leader counts from its first look. */
    private final Map<String, Heard> heard = new HashMap<>();

    private record Heard(long epoch, long nanos) {}

    private enum End {
        FINISHED,
        INTERRUPTED
    }

    private SelftestFeature(Frame frame, boolean fourEyes) {
        this.frame = frame;
        this.fourEyes = fourEyes;
        records = new Records(frame.ledger(), frame.leadership()::epoch, List.of(REPORT));
        alarms = frame.alarms().standing();
    }

    public static SelftestFeature add(Frame frame, boolean fourEyes) {
        SelftestFeature feature = new SelftestFeature(frame, fourEyes);
        frame.serve(List.of(
                Route.get(PATH, feature::show), Route.post(PATH, feature::begin), Route.patch(PATH, feature::advance)));
        frame.workers().every("selftest", Duration.ofSeconds(5), feature::watchLeftovers);
        return feature;
    }

    public synchronized Optional<Api.Selftest> view(State state) {
        return report(state).map(report -> report.view(state.cluster().name(), running(state, report)));
    }

    /** Whether a self-test has made this VM and will delete it, in whichever cluster it is now. */
    public boolean owns(Vm vm) {
        return vm.name().startsWith(PREFIX)
                && records.current().all(REPORT).values().stream()
                        .flatMap(report -> report.objects().stream())
                        .anyMatch(made -> made.kind() == SelftestReport.Kind.VM
                                && made.name().equals(vm.name())
                                && (made.id().isEmpty()
                                        || made.id().equals(vm.id().value())));
    }

    private Optional<SelftestReport> report(State state) {
        return records.current().find(REPORT, key(state));
    }

    private boolean running(State state, SelftestReport report) {
        Heard now = now();
        Heard last = heard.merge(key(state), now, (former, _) -> former.epoch == now.epoch ? former : now);
        return report.open() && now.nanos - last.nanos < SILENCE.toNanos();
    }

    private void show(Context context) {
        State state = cluster(context);
        Answers.json(context, view(state).orElseThrow(() -> SelftestProblem.SELFTEST_NONE.of(state)));
    }

    private synchronized void begin(Context context) {
        State state = cluster(context);
        Fields fields = Fields.of(context.body());
        boolean cleanUp = fields.flag("cleanUp", false);
        fields.end();
        if (fourEyes
                && (Doorkeeper.emergency(context).isEmpty()
                        || Doorkeeper.caller(context)
                                .filter(Caller.ROOT::equals)
                                .isEmpty())) {
            throw SelftestProblem.SELFTEST_FOUR_EYES.of(state);
        }
        String id = Writes.id(context);
        Optional<SelftestReport> former = report(state);
        if (former.filter(report -> report.id().equals(id)).isEmpty()) {
            if (former.filter(report -> running(state, report)).isPresent()) {
                throw SelftestProblem.SELFTEST_RUNS.of(state);
            }
            store(
                    state,
                    cleanUp
                            ? former.orElseThrow(() -> SelftestProblem.SELFTEST_NONE.of(state))
                                    .cleanedUpBy(id)
                            : SelftestReport.begun(
                                    id,
                                    Doorkeeper.name(context),
                                    frame.wallMillis(),
                                    former.map(SelftestReport::objects).orElse(List.of())));
        }
        show(context);
        context.status(201);
    }

    private synchronized void advance(Context context) {
        State state = cluster(context);
        Fields fields = Fields.of(context.body());
        String id = fields.text("id");
        SelftestReport.Step step = fields.object("step") instanceof Fields sent ? step(sent) : null;
        List<SelftestReport.Made> made = fields.has("objects")
                ? fields.objects("objects").stream().map(SelftestFeature::made).toList()
                : null;
        End end = fields.has("end") ? fields.constant("end", End.values()) : null;
        fields.end();
        SelftestReport report = report(state)
                .filter(stored -> stored.id().equals(id) && (stored.open() || end != null))
                .orElseThrow(() -> SelftestProblem.SELFTEST_OVER.of(state));
        if (report.open()) {
            SelftestReport next = report.with(step, made == null ? report.objects() : made);
            store(state, end == null ? next : next.closed(end == End.FINISHED, frame.wallMillis()));
        }
        show(context);
    }

    private void store(State state, SelftestReport report) {
        if (!report(state).equals(Optional.of(report))) {
            records.store(List.of(REPORT.row(key(state), report)));
        }
        heard.put(key(state), now());
    }

    private synchronized void watchLeftovers() {
        if (!frame.leadership().leads()) {
            return;
        }
        List<String> untidy = new ArrayList<>();
        for (State state : frame.clusters().states()) {
            if (report(state)
                    .filter(report ->
                            !running(state, report) && !report.objects().isEmpty())
                    .isPresent()) {
                untidy.add(key(state));
                alarms.raise(
                        Message.ALARM_SELFTEST_LEFTOVERS,
                        key(state),
                        List.of(state.cluster().name()));
            }
        }
        alarms.clearExcept(untidy);
    }

    private static SelftestReport.Step step(Fields fields) {
        SelftestReport.Step step = new SelftestReport.Step(
                fields.integer("number"),
                Optional.ofNullable(TaskRoutes.words(fields, "title"))
                        .orElseThrow(() -> ProblemException.about(
                                fields.path("title"), ProblemText.FIELD_REQUIRED, fields.path("title"))),
                fields.constant("result", SelftestReport.Outcome.values()),
                fields.text("host", ""),
                fields.text("datastore", ""),
                TaskRoutes.words(fields, "cause"));
        fields.end();
        return step;
    }

    private static SelftestReport.Made made(Fields fields) {
        SelftestReport.Made made = new SelftestReport.Made(
                fields.constant("kind", SelftestReport.Kind.values()),
                fields.text("name"),
                fields.text("id", ""),
                fields.text("place", ""));
        fields.end();
        return made;
    }

    private State cluster(Context context) {
        return frame.directory()
                .cluster("cluster", context.pathParam("cluster"))
                .state();
    }

    private Heard now() {
        return new Heard(frame.leadership().epoch(), frame.workers().nanos());
    }

    private static String key(State state) {
        return state.cluster().id().value();
    }
}
