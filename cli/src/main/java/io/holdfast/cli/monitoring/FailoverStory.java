package io.holdfast.cli.monitoring;

import io.holdfast.api.Api;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Elapsed;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.services.ServiceCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Tells one failover from the first sign to the result, so that a person can check each step of the safety argument.
 */
public final class FailoverStory {

    /**
     * Ends of a VM's recovery other than its restart: its old run goes on, it stays down on purpose, another failover
     * has it.
     */
    private static final Set<String> ENDED_OTHERWISE = Set.of("kept", "not-restarted", "superseded");

    private final Session session;

    FailoverStory(Session session) {
        this.session = session;
    }

    void print(Api.Failover failover) {
        head(failover);
        evidence(failover.evidence());
        proofs(failover.proofs());
        plan(failover.plan());
        machines(failover.vms());
        timeline(failover.timeline());
        result(failover);
        ServiceCommands.print(session, failover.services());
    }

    private void head(Api.Failover failover) {
        session.details()
                .add("failover", failover.id())
                .add("host", failover.host().name())
                .add("cluster", failover.cluster().name())
                .add("started", View.instant(failover.startedAt()))
                .add("verdict", View.code(session, failover.verdict()))
                .add("state", View.code(session, failover.state()))
                .add("duration", duration(failover))
                .add("what", session.words().text(failover.text()))
                .print();
    }

    private void evidence(List<Api.Evidence> evidence) {
        Table table = session.table(">after", "host", "plane", "source", "what");
        for (Api.Evidence item : evidence) {
            table.row(
                    Cell.of(View.after(item.afterMillis())),
                    View.value(item.host().name()),
                    Cell.of(session.words().code(item.plane())),
                    View.value(item.source()),
                    Cell.of(session.words().text(item.text())));
        }
        section("story.evidence", table);
    }

    private void proofs(List<Api.Proof> proofs) {
        Table table = session.table(">after", "host", "proof", "state", "what");
        for (Api.Proof proof : proofs) {
            String rung = proof.rung();
            table.row(
                    Cell.of(View.after(proof.afterMillis())),
                    View.value(proof.host().name()),
                    Cell.of(session.words().code(rung.isEmpty() ? proof.kind() : rung)),
                    View.code(session, proof.state()),
                    Cell.of(session.words().text(proof.text())));
        }
        section("story.proofs", table);
    }

    private void plan(List<Api.Failover.PlanItem> plan) {
        Table table = session.table("vm", "host");
        for (Api.Failover.PlanItem placement : plan) {
            table.row(
                    View.value(placement.vm().name()),
                    View.value(placement.host().name()));
        }
        section("story.plan", table);
    }

    private void machines(List<Api.FailoverVm> vms) {
        Table table = session.table("vm", "from", "to", ">run", "stage", "proof", "steps");
        for (Api.FailoverVm vm : vms) {
            table.row(
                    View.value(vm.vm().name()),
                    View.value(vm.from().name()),
                    View.value(vm.to().name()),
                    View.value(vm.run()),
                    stage(vm),
                    Cell.of(provenBy(vm)),
                    Cell.of(steps(vm)));
        }
        section("story.vms", table);
    }

    private Cell stage(Api.FailoverVm vm) {
        String result = vm.result();
        Cell stage = View.code(session, ENDED_OTHERWISE.contains(result) ? result : vm.stage());
        String reason = session.words().text(vm.waiting());
        return reason.isEmpty() ? stage : new Cell(stage.text() + ": " + reason, stage.style());
    }

    private String provenBy(Api.FailoverVm vm) {
        List<String> kinds = new ArrayList<>();
        vm.proofs().forEach(kind -> kinds.add(session.words().code(kind)));
        return kinds.isEmpty() ? View.NOTHING : String.join(", ", kinds);
    }

    private String steps(Api.FailoverVm vm) {
        List<String> steps = new ArrayList<>();
        for (Api.FailoverVm.StepsItem step : vm.steps()) {
            String at = String.format(Locale.ROOT, "%.2f", step.afterMillis() / 1000.0);
            steps.add(session.words().code(step.stage()) + " " + at);
        }
        vm.answeredAfterMillis()
                .ifPresent(millis -> steps.add(
                        session.words().of("story.answers", String.format(Locale.ROOT, "%.2f", millis / 1000.0))));
        return String.join(" → ", steps);
    }

    private void timeline(List<Api.Event> events) {
        Table table = session.table("time", "severity", "what");
        for (Api.Event event : events) {
            table.row(
                    Cell.of(View.instant(event.at())),
                    View.code(session, event.severity()),
                    Cell.of(session.words().text(event.text())));
        }
        section("story.timeline", table);
    }

    private void result(Api.Failover failover) {
        int all = failover.vms().size();
        int again = runningAgain(failover);
        session.terminal().line("");
        session.terminal()
                .line(session.terminal()
                        .paint(
                                again == all ? Style.GOOD : Style.WARNING,
                                session.words().of("story.result", again, all)));
    }

    private void section(String key, Table table) {
        if (table.isEmpty()) {
            return;
        }
        session.terminal().line("");
        session.terminal()
                .line(session.terminal().paint(Style.STRONG, session.words().of(key)));
        table.lines(session.terminal().colour())
                .forEach(line -> session.terminal().line("  " + line));
    }

    static int runningAgain(Api.Failover failover) {
        int running = 0;
        for (Api.FailoverVm vm : failover.vms()) {
            boolean kept = vm.result().equals("kept");
            running += kept || vm.stage().equals("running") ? 1 : 0;
        }
        return running;
    }

    static String duration(Api.Failover failover) {
        OptionalLong millis = failover.durationMillis();
        return millis.isPresent() ? Elapsed.text(millis.orElse(0)) : View.NOTHING;
    }
}
