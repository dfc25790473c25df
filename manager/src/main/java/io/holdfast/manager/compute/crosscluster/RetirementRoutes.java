package io.holdfast.manager.compute.crosscluster;

import io.holdfast.core.inventory.Cluster;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.Page;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.WriteRequest;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.tasks.NewTask;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.infrastructure.hosts.HostRemoval;
import io.javalin.http.Context;
import java.util.List;
import java.util.Objects;

/** The request to retire a cluster, and its preview. */
record RetirementRoutes(Frame frame, Preflight preflight, HostRemoval hosts) {
    List<Route> routes() {
        return List.of(
                Route.get("/clusters/{cluster}/retirement", this::preview),
                Route.post("/clusters/{cluster}/actions/retire", this::begin));
    }

    private void preview(Context context) {
        ClusterLoop source = frame.directory().cluster("cluster", context.pathParam("cluster"));
        Order order = read(
                        source,
                        Objects.requireNonNullElse(context.queryParam("to"), ""),
                        Objects.requireNonNullElse(context.queryParam("datastore"), ""),
                        Boolean.TRUE.equals(Page.flag(context, "discardMemory")),
                        CrossClusterRoutes.networks(context))
                .withGuest(CrossClusterRoutes.guest(context));
        Retirement asked = new Retirement(order, Boolean.TRUE.equals(Page.flag(context, "keepHosts")));
        Answers.json(
                context,
                RetirementPreview.of(preflight, hosts, source.state(), asked).answer());
    }

    /** One at a time, or two clusters could be retired into each other. */
    private synchronized void begin(Context context) {
        if (frame.writes().replayed(context)) {
            return;
        }
        ClusterLoop source = frame.directory().cluster("cluster", context.pathParam("cluster"));
        Fields fields = Fields.of(context.body());
        Order order = read(
                        source,
                        fields.text("to"),
                        fields.text("datastore", ""),
                        fields.flag("discardMemory", false),
                        fields.has("networks") ? fields.texts("networks") : List.of())
                .withGuest(CrossClusterRoutes.guest(fields));
        Retirement asked = new Retirement(order, fields.flag("keepHosts", false));
        fields.end();

        Cluster retired = source.state().cluster();
        RetirementPreview preview = RetirementPreview.of(preflight, hosts, source.state(), asked);
        List<Words> blockers = preview.blockers();
        if (!blockers.isEmpty()) {
            throw CrossClusterText.RETIREMENT_BLOCKED.refusal(retired.name(), blockers.size(), blockers.getFirst());
        }
        // The task outlives the retired cluster, so it belongs to the target.
        ClusterLoop target = preflight.target(order);
        NewTask task = NewTask.of(
                TaskKind.RETIREMENT,
                Task.Subject.of(retired),
                target.state().cluster().name(),
                asked.references());
        Answer answer = new Answer(202, preview.answer().toString());
        frame.writes()
                .submit(
                        context,
                        target,
                        WriteRequest.of("RetireCluster", _ -> List.of(), _ -> answer)
                                .begins(_ -> task));
    }

    private Order read(ClusterLoop source, String to, String datastore, boolean discardsMemory, List<String> networks) {
        String name = source.state().cluster().name();
        if (to.isEmpty() || frame.directory().cluster("to", to).cluster().equals(source.cluster())) {
            throw ProblemException.said(400, "to", CrossClusterText.RETIREMENT_TARGET.of(name));
        }
        return new CrossClusterRoutes(frame, preflight)
                .read(source, name, List.of(), to, datastore, discardsMemory, networks);
    }
}
