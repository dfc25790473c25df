package io.holdfast.manager.compute.crosscluster;

import io.holdfast.api.Api;
import io.holdfast.core.State;
import io.holdfast.core.decision.crosscluster.Partners;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.Page;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.WriteRequest;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.tasks.NewTask;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.frame.view.References;
import io.javalin.http.Context;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Takes a VM to another cluster, or tells what would refuse that. */
record CrossClusterRoutes(Frame frame, Preflight preflight) {
    List<Route> routes() {
        return List.of(
                Route.get("/vms/{vm}/cluster-change", this::preview),
                Route.post("/vms/{vm}/actions/change-cluster", this::begin));
    }

    private void preview(Context context) {
        var found = frame.directory().vm(context.pathParam("vm"));
        Order order = read(
                found,
                Objects.requireNonNullElse(context.queryParam("cluster"), ""),
                Objects.requireNonNullElse(context.queryParam("datastore"), ""),
                Boolean.TRUE.equals(Page.flag(context, "discardMemory")),
                Boolean.TRUE.equals(Page.flag(context, "withPartners")),
                Stream.ofNullable(context.queryParam("networks"))
                        .flatMap(all -> Stream.of(all.split(",")))
                        .toList());
        State target = preflight.target(order).state();
        State source = found.loop().state();
        Preflight.Verdict verdict = preflight.judge(source, order);
        Answers.json(
                context,
                new Api.ClusterChangePreview()
                        .cluster(References.cluster(target))
                        .datastore(
                                verdict.datastore() instanceof Datastore chosen
                                        ? References.datastore(target, chosen.id())
                                        : null)
                        .restarts(verdict.restarts())
                        .partners(Partners.around(source.stored(), found.thing().id()).stream()
                                .skip(1)
                                .map(partner -> References.vm(source, partner))
                                .toList())
                        .blockers(verdict.blockers().stream()
                                .map(each -> Words.of(each).text())
                                .toList()));
    }

    private void begin(Context context) {
        if (frame.writes().replayed(context)) {
            return;
        }
        var found = frame.directory().vm(context.pathParam("vm"));
        Vm vm = found.thing();
        Fields fields = Fields.of(context.body());
        Order order = read(
                found,
                fields.text("cluster"),
                fields.text("datastore", ""),
                fields.flag("discardMemory", false),
                fields.flag("withPartners", false),
                fields.has("networks") ? fields.texts("networks") : List.of());
        fields.end();
        List<ProblemException> blockers =
                preflight.judge(found.loop().state(), order).blockers();
        if (!blockers.isEmpty()) {
            throw blockers.getFirst();
        }
        Task.Subject subject = Task.Subject.of(vm);
        String cluster = preflight.target(order).state().cluster().name();
        List<Task.Subject> all = Preflight.ship(found.loop().state(), order).stream()
                .map(each -> Task.Subject.of(each.vm()))
                .toList();
        all.forEach(each -> frame.tasks().lookAt(TaskKind.CLUSTER_MOVE, each));
        WriteRequest write = WriteRequest.of(
                "ChangeCluster",
                _ -> {
                    for (Task.Subject each : all) {
                        if (frame.tasks().underWay(TaskKind.CLUSTER_MOVE, each)) {
                            throw CrossClusterText.ALREADY_MIGRATING.refusal(each.name());
                        }
                    }
                    return List.of();
                },
                state -> new Answer(
                        202,
                        frame.views()
                                .vms()
                                .vm(state, Directory.vmIn(state, "vm", vm.id().value()))
                                .toString()));
        frame.writes()
                .submit(
                        context,
                        found.loop(),
                        write.begins(_ -> NewTask.of(TaskKind.CLUSTER_MOVE, subject, cluster, order.references())));
    }

    private Order read(
            Directory.Found<Vm> found, String cluster, String datastore, boolean discardsMemory, boolean withPartners, List<String> pairs) {
        State target = frame.directory().cluster("cluster", cluster).state();
        if (target.cluster().id().equals(found.loop().cluster())) {
            throw CrossClusterText.SAME_CLUSTER.refusal(
                    found.thing().name(), target.cluster().name());
        }
        Map<String, String> networks = new TreeMap<>();
        for (String pair : pairs) {
            String[] names = pair.split("=", -1);
            if (names.length != 2
                    || names[0].isEmpty()
                    || names[1].isEmpty()
                    || networks.put(names[0], names[1]) != null) {
                throw ProblemException.said(400, "networks", CrossClusterText.NETWORK_PAIR.of(pair));
            }
            Cluster source = found.loop().state().cluster();
            if (!source.networks().contains(names[0])) {
                throw ProblemException.said(
                        404, "networks", CrossClusterText.NETWORK_UNKNOWN.of(source.name(), names[0]));
            }
        }
        String chosen = datastore.isEmpty()
                ? ""
                : Directory.datastoreIn(target, "datastore", datastore).id().value();
        VmId vm = found.thing().id();
        List<VmId> vms = withPartners ? Partners.around(found.loop().state().stored(), vm) : List.of(vm);
        return new Order(vms, target.cluster().id(), chosen, discardsMemory, networks);
    }
}
