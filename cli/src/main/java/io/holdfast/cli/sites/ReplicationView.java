package io.holdfast.cli.sites;

import io.holdfast.api.Api;
import io.holdfast.cli.command.Details;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Elapsed;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Recovery plans with a peer site, for people. */
public record ReplicationView(Session session) {

    public void list(List<Api.RecoveryPlan> plans) {
        Table table = session.table("name", "peerSite", "thisSite", ">vms", "rpo", ">pointAge", "lastRun", "problem");
        for (Api.RecoveryPlan plan : plans) {
            Api.PlanReplication now = plan.replication();
            table.row(
                    View.value(plan.name()),
                    View.value(plan.site()),
                    Cell.of(word("role", now.role())),
                    View.value(now.vms().size()),
                    rpo(plan),
                    span(now.ageMillis()),
                    View.value(now.runs().stream()
                            .findFirst()
                            .map(run -> word("run", run.kind()) + ": "
                                    + session.words().code(run.state()))
                            .orElse("")),
                    View.value(String.join(" ", problems(plan))));
        }
        table.print(session.terminal(), "");
    }

    /** The lines of {@code show} that only such a plan has. */
    public void describe(Api.RecoveryPlan plan, Details details) {
        Api.PlanReplication now = plan.replication();
        details.add("peerSite", plan.site())
                .add("thisSite", word("role", now.role()))
                .add("homeProof", word("proof", now.homeProof()))
                .add("rpo", rpo(plan))
                .add("failoverProof", word("failover", now.failoverProof()));
        problems(plan).forEach(problem -> details.add("problem", new Cell(problem, Style.BAD)));
        now.warnings().forEach(warning -> details.add("warning", session.words().text(warning)));
    }

    public void verifications(Api.PlanReplication now) {
        Table table = session.table("vm", "lastVerified", "lastDifference");
        now.vms()
                .forEach(
                        vm -> table.row(View.value(vm.name()), View.time(vm.verifiedAt()), View.time(vm.differedAt())));
        below(table);
    }

    public void vms(Api.PlanReplication now) {
        Table table = session.table("vm", "stage", "newestPoint", ">pointAge", ">backlog", "hourlyPoints", "problem");
        for (Api.ReplicatedVm vm : now.vms()) {
            boolean counts = vm.stage().equals("comparing") || vm.stage().equals("catching-up");
            table.row(
                    View.value(vm.name()),
                    Cell.of(word("stage", vm.stage()) + (counts ? " " + vm.percent() + " %" : "")),
                    View.time(vm.pointAt()),
                    span(vm.ageMillis()),
                    vm.stage().equals("waiting") && vm.backlogBytes() == 0
                            ? View.value("")
                            : View.size(vm.backlogBytes()),
                    View.value(
                            vm.points().isEmpty()
                                    ? ""
                                    : session.words()
                                            .of(
                                                    "replication.points",
                                                    vm.points().size(),
                                                    View.instant(vm.points().getFirst()))),
                    View.value(session.words().text(vm.problem())));
        }
        below(table);
    }

    public void points(Api.PlanReplication now) {
        Table table = session.table("vm", "hourlyPoints");
        now.vms().forEach(vm -> vm.points().forEach(point -> table.row(View.value(vm.name()), View.time(point))));
        session.terminal().line("");
        table.print(session.terminal(), session.words().of("none.points"));
    }

    /** A line for each run, and the VMs of the first. */
    public void reports(List<Api.PlanRun> runs) {
        Table table = session.table("started", "kind", "state", ">dataLost", ">rto", "siteProof", "problem");
        for (Api.PlanRun run : runs) {
            table.row(
                    View.time(run.startedAt()),
                    Cell.of(word("run", run.kind())),
                    View.code(session, run.state()),
                    lost(run, run.lostMillis()),
                    span(run.rtoMillis()),
                    View.value(word("proof", run.proof())),
                    View.value(session.words().text(run.failure())));
        }
        below(table);
        Table vms = session.table("vm", "point", ">dataLost", ">startedAfter", ">answeredAfter");
        runs.stream()
                .limit(1)
                .flatMap(run -> run.vms().stream())
                .forEach(vm -> vms.row(
                        View.value(vm.name()),
                        View.time(vm.pointAt()),
                        lost(runs.getFirst(), vm.lostMillis()),
                        span(vm.startedMillis()),
                        span(vm.answeredMillis())));
        below(vms);
        if (runs.stream()
                .anyMatch(run -> run.kind().equals("failover") && !run.vms().isEmpty())) {
            session.terminal().line("");
            session.terminal().line(session.words().of("replication.atLeast"));
        }
    }

    /** A line for each run of any plan. */
    public void history(List<Api.PlanRun> runs) {
        Table table = session.table("started", "recoveryPlan", "kind", "orderedBy", "state", ">dataLost", ">rto");
        runs.forEach(run -> table.row(
                View.time(run.startedAt()),
                View.value(run.plan()),
                Cell.of(word("run", run.kind())),
                View.value(run.actor()),
                View.code(session, run.state()),
                lost(run, run.lostMillis()),
                span(run.rtoMillis())));
        table.print(session.terminal(), session.words().of("none.recoveryReports"));
    }

    public void rpoHistory(List<Api.RpoHour> hours) {
        Table table = session.table("time", ">rpo", ">worstAge", ">missedFor", ">watchedFor");
        hours.forEach(hour -> table.row(
                View.time(hour.startAt()),
                Cell.of(hour.rpoSeconds() + " s"),
                span(hour.worstAgeMillis()),
                hour.missedMillis() == 0 ? View.value("") : new Cell(Elapsed.text(hour.missedMillis()), Style.BAD),
                Cell.of(Elapsed.text(hour.watchedMillis()))));
        table.print(session.terminal(), session.words().of("none.rpoHistory"));
    }

    void below(Table table) {
        if (!table.isEmpty()) {
            session.terminal().line("");
            table.print(session.terminal(), "");
        }
    }

    private List<String> problems(Api.RecoveryPlan plan) {
        List<String> all = new ArrayList<>();
        if (plan.replication().startsHeld()) {
            all.add(session.words().of("replication.held", plan.name()));
        }
        plan.replication().problems().forEach(problem -> all.add(session.words().text(problem)));
        return all;
    }

    private Cell rpo(Api.RecoveryPlan plan) {
        boolean met = plan.replication().rpoMet();
        return new Cell(
                session.words().of(met ? "replication.rpoMet" : "replication.rpoMissed", View.text(plan.rpoSeconds())),
                met ? Style.GOOD : Style.BAD);
    }

    /** A failover counts only until the primary site was last heard, so it never claims to have lost nothing. */
    private Cell lost(Api.PlanRun run, OptionalLong millis) {
        if (run.kind().equals("failover") && millis.isPresent()) {
            return Cell.of("≥ " + span(millis).text());
        }
        return millis.equals(OptionalLong.of(0)) ? View.code(session, "none") : span(millis);
    }

    private static Cell span(OptionalLong millis) {
        return View.value(millis.isPresent() ? Elapsed.text(millis.getAsLong()) : "");
    }

    /** A code that only a newer manager knows is shown as it came. */
    private String word(String group, String code) {
        String key = "plan-" + group + "-" + code;
        String word = session.words().code(key);
        return word.equals(key) ? code : word;
    }
}
