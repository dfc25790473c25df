package io.holdfast.manager.sites;

import io.holdfast.core.Request;
import io.holdfast.core.sites.SiteRequest;
import io.holdfast.manager.backups.RecoveryPlanJson;
import io.holdfast.manager.engine.Answer;
import io.holdfast.manager.http.Doorkeeper;
import io.holdfast.manager.http.Route;
import io.holdfast.manager.http.WriteRequest;
import io.holdfast.manager.tasks.TaskKind;
import io.holdfast.manager.tasks.Tasks;
import io.holdfast.manager.view.Fields;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The orders that move a plan between its sites. */
record PlanRoutes(Sites sites, PlanRuns runs, SiteLeases leases) {
    static final String ACTIONS = "/recovery-plans/{plan}/actions/";

    List<Route> routes() {
        return List.of(
                Route.post(ACTIONS + "switch-over", this::switchOver),
                Route.post(ACTIONS + "failover", this::failover),
                Route.post(ACTIONS + "confirm-home", this::confirmHome));
    }

    static Plan plan(Sites sites, Context context) {
        String name = context.pathParam("plan");
        sites.records().current();
        return Optional.ofNullable(sites.named(name))
                .orElseThrow(() -> SiteText.refusalWith(404, SiteText.NO_PLAN.of(name)));
    }

    private Plan confirmed(Context context, Fields fields) {
        Plan plan = plan(sites, context);
        RecoveryPlanJson.require(fields.text("confirm").equals(plan.name()), "confirm", plan.name());
        fields.end();
        return plan;
    }

    private void switchOver(Context context) {
        if (sites.frame().writes().replayed(context)) {
            return;
        }
        Plan plan = confirmed(context, Fields.of(context.body()));
        if (!sites.sights().hears(plan)
                || sites.sights().word(plan).getHome() != plan.home().number()) {
            throw SiteText.UNHEARD.refusal(plan.peer());
        }
        begin(context, plan, PlanRun.Kind.SWITCH_OVER, TaskKind.SITE_SWITCH_OVER);
    }

    private void failover(Context context) {
        if (sites.frame().writes().replayed(context)) {
            return;
        }
        Fields fields = Fields.of(context.body());
        long beforeMillis = RecoveryPlanJson.before(fields);
        boolean withoutProof = fields.flag("withoutProof", false);
        Plan plan = confirmed(context, fields);
        if (plan.home().here() && SiteFailover.unsettled(plan).isEmpty()) {
            throw SiteText.AT_STANDBY.refusal(plan.name(), plan.peer());
        }
        if (!plan.home().here() && !withoutProof && !leases.canProve(plan)) {
            throw SiteText.NO_PROOF.refusal(plan.peer());
        }
        begin(context, plan, PlanRun.Kind.FAILOVER, TaskKind.SITE_FAILOVER, beforeMillis, withoutProof);
    }

    /** Stores the task of a run, and answers with it. */
    void begin(Context context, Plan plan, PlanRun.Kind kind, TaskKind taskKind, Object... options) {
        if (!plan.mayAct()) {
            throw SiteText.OLD_DATABASE.refusal();
        }
        if (plan.stored().ending()) {
            throw SiteText.ENDING.refusal(plan.name(), plan.peer());
        }
        if (!runs.mayBegin(plan.id(), kind)) {
            throw SiteText.BUSY.refusal(plan.name());
        }
        String id = UUID.randomUUID().toString();
        String actor = Doorkeeper.name(context);
        sites.frame()
                .writes()
                .submit(context, plan.loop(), WriteRequest.of("RunRecoveryPlan", _ -> List.of(), state -> {
                    Answer task =
                            sites.frame().tasks().announce(PlanRuns.task(taskKind, id, plan, options), actor, state);
                    return new Answer(202, Tasks.naming(task, id).body(), task.attached());
                }));
    }

    private void confirmHome(Context context) {
        Plan plan = confirmed(context, Fields.of(context.body()));
        List<Request> requests = new ArrayList<>(List.of(new Request.Site(new SiteRequest.ConfirmHome(plan.id()))));
        if (HandOver.awaitsWord(sites, plan)) {
            requests.add(new Request.Site(
                    new SiteRequest.SetLeaving(plan.id(), plan.home().number(), false)));
        }
        sites.frame()
                .writes()
                .submit(context, plan.loop(), WriteRequest.of("ConfirmHome", _ -> requests, _ -> new Answer(204, "")));
    }
}
