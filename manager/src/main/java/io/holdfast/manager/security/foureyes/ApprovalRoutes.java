package io.holdfast.manager.security.foureyes;

import io.holdfast.api.Api;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.Doorkeeper;
import io.holdfast.manager.frame.http.Gate;
import io.holdfast.manager.frame.http.RecordWrites;
import io.holdfast.manager.frame.http.Rights;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.StoredRequest;
import io.holdfast.manager.frame.problem.AccessProblem;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.store.AuditedRequest;
import io.holdfast.manager.frame.store.DeposedException;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.security.access.Caller;
import io.holdfast.manager.security.access.FourEyes;
import io.holdfast.manager.security.access.Permissions;
import io.holdfast.manager.security.access.Reminder;
import io.holdfast.manager.security.access.Role;
import io.javalin.http.Context;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Lists the requests that wait for a second person, and lets that person approve or reject one.
 *
 * @param on the setting {@code four-eyes}
 * @param unguarded the routes of all features, as one person could use them
 */
record ApprovalRoutes(
        Frame frame, boolean on, Gate gate, List<Route> unguarded, FourEyes eyes, Stakes stakes, SecondPerson guard) {
    /**
     * @param own the caller has made it
     * @param permitted the caller has the role that it needs
     */
    private record Waiting(Reminder first, HeldRequest held, boolean own, boolean permitted) {}

    List<Route> routes() {
        return List.of(
                Route.get("/approvals", this::list),
                Route.post("/approvals/{approval}/actions/approve", this::approve),
                Route.delete("/approvals/{approval}", this::reject));
    }

    private String person(Context context) {
        return eyes.person(Doorkeeper.caller(context).orElseThrow());
    }

    /** Those that the caller sees, the oldest first. */
    private List<Waiting> waiting(Context context) {
        if (!on) {
            return List.of();
        }
        String person = person(context);
        return eyes.waiting().stream()
                .sorted(Comparator.comparingLong(Reminder::endsWallMillis))
                .map(first -> {
                    HeldRequest held = HeldRequest.of(first, frame.box());
                    StoredRequest request = held.request();
                    boolean permitted = frame.doorkeeper()
                            .permits(context, request.operation(), () -> stakes.things(request.sentBy(context)));
                    return new Waiting(first, held, first.by().equals(person), permitted);
                })
                .filter(each ->
                        each.own() || each.permitted() || Rights.present().global())
                .toList();
    }

    private Waiting find(Context context) {
        String id = context.pathParam("approval");
        return waiting(context).stream()
                .filter(each -> each.held().id().equals(id))
                .findFirst()
                .orElseThrow(() -> ProblemException.of(AccessProblem.APPROVAL_UNKNOWN, id));
    }

    private void list(Context context) {
        boolean isRoot = person(context).equals(Caller.ROOT.name());
        List<Api.Approval> items = waiting(context).stream()
                .map(each -> new Api.Approval()
                        .id(each.held().id())
                        .by(each.first().by())
                        .at(Texts.instant(each.first().alarm().sinceWallMillis()))
                        .until(Texts.instant(each.first().endsWallMillis()))
                        .text(ApprovalText.ASKS
                                .of(
                                        Words.verbatim(each.first().by()),
                                        each.held().deed())
                                .text()
                                .text())
                        .settings(each.held().settings().stream()
                                .map(setting -> setting.text().text())
                                .toList())
                        .alarm(each.first().alarm().key())
                        .needsRecoveryKey(each.held().needsRecoveryKey())
                        .mayApprove(each.permitted() && !each.own() && !isRoot)
                        .mayReject(each.permitted() || each.own()))
                .toList();
        Answers.json(context, new Api.ListApprovalsAnswer().items(items));
    }

    /** The request passes the gate of its own route, which asks for the role and writes the audit. */
    private void approve(Context context) throws Exception {
        Waiting waiting = find(context);
        HeldRequest held = waiting.held();
        if (person(context).equals(Caller.ROOT.name())) {
            throw ProblemException.of(AccessProblem.ROOT_ALONE, held.summary());
        }
        if (waiting.own()) {
            throw ProblemException.of(AccessProblem.APPROVAL_OWN);
        }
        if (!held.needsRecoveryKey()) {
            Fields.of(context.body()).end();
        }
        StoredRequest request = held.needsRecoveryKey() ? held.request().withBody(context.body()) : held.request();
        if (request.operation().startsWith("GET ")) {
            allowDownload(context, waiting);
            return;
        }
        Route route = unguarded.stream()
                .filter(each -> request.operation().equals(each.method() + " " + each.path()))
                .findFirst()
                .orElseThrow(() -> ProblemException.of(
                        AccessProblem.APPROVAL_OUTDATED, waiting.first().by()));
        gate.behind(guard.approving(route, waiting.first(), held)).handle(request.sentBy(context));
    }

    /** The file is for the first person, who asks for it again. */
    private void allowDownload(Context context, Waiting waiting) {
        StoredRequest request = waiting.held().request();
        if (!waiting.permitted() || stakes.of(request.operation(), request.sentBy(context)) == null) {
            throw Doorkeeper.lacking(context, AccessProblem.ROLE_MISSING, Role.ADMINISTRATOR.word());
        }
        answer(context, waiting, () -> eyes.allow(waiting.first(), person(context)));
    }

    private void reject(Context context) {
        Waiting waiting = find(context);
        if (!waiting.own() && !waiting.permitted()) {
            throw Doorkeeper.lacking(
                    context,
                    AccessProblem.ROLE_MISSING,
                    Permissions.of(waiting.held().request().operation())
                            .orElseThrow()
                            .word());
        }
        answer(context, waiting, () -> eyes.take(waiting.first()));
    }

    private interface Reply {
        /** False: the request waits no more. */
        boolean store() throws DeposedException;
    }

    private static void answer(Context context, Waiting waiting, Reply reply) {
        AuditedRequest.changes(
                "request of " + waiting.first().by(),
                Map.of("to", waiting.held().deed().english()),
                null);
        RecordWrites.changing(() -> {
            if (!reply.store()) {
                throw ProblemException.of(
                        AccessProblem.APPROVAL_UNKNOWN, waiting.held().id());
            }
        });
        context.status(204);
    }
}
