package io.holdfast.manager.compute.crosscluster;

import io.holdfast.api.Api;
import io.holdfast.core.Rejected;
import io.holdfast.core.State;
import io.holdfast.core.crosscluster.GuestWish;
import io.holdfast.core.crosscluster.Shipment;
import io.holdfast.core.decision.crosscluster.Partners;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.Page;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.WriteRequest;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.tasks.NewTask;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.frame.view.References;
import io.javalin.http.Context;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes VMs or a template to another cluster, or tells what would refuse that. */
record CrossClusterRoutes(Frame frame, Preflight preflight) {
    List<Route> routes() {
        return List.of(
                Route.get("/vms/{vm}/cluster-change", this::preview),
                Route.post("/vms/{vm}/actions/change-cluster", this::begin),
                Route.post("/volumes/{volume}/actions/change-cluster", this::beginTemplate));
    }

    private void preview(Context context) {
        var found = frame.directory().vm(context.pathParam("vm"));
        Order order = read(
                        found,
                        Objects.requireNonNullElse(context.queryParam("cluster"), ""),
                        Objects.requireNonNullElse(context.queryParam("datastore"), ""),
                        Boolean.TRUE.equals(Page.flag(context, "discardMemory")),
                        Boolean.TRUE.equals(Page.flag(context, "withPartners")),
                        networks(context))
                .withGuest(guest(context));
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
                        .restarts(!verdict.pauses()
                                && Preflight.ship(source, order).stream().anyMatch(Shipment::starts))
                        .pauses(verdict.pauses())
                        .whyRestart(whyRestart(verdict))
                        .partners(Partners.around(source.stored(), found.thing().id()).stream()
                                .skip(1)
                                .map(partner -> References.vm(source, partner))
                                .toList())
                        .blockers(verdict.blockers().stream()
                                .map(each -> Words.of(each).text())
                                .toList()));
    }

    static Api.@Nullable Text whyRestart(Preflight.Verdict verdict) {
        return verdict.whyRestart() instanceof Rejected why
                ? Words.of(ProblemException.of(why)).text()
                : null;
    }

    static GuestWish guest(Context context) {
        String word = Objects.requireNonNullElse(context.queryParam("guest"), "auto");
        return Stream.of(GuestWish.values())
                .filter(wish -> wish.name().toLowerCase(Locale.ROOT).equals(word))
                .findFirst()
                .orElseThrow(() ->
                        ProblemException.about("guest", ProblemText.PARAMETER, "guest", word, "auto, pause, restart"));
    }

    static GuestWish guest(Fields fields) {
        return fields.has("guest") ? fields.constant("guest", GuestWish.values()) : GuestWish.AUTO;
    }

    static List<String> networks(Context context) {
        return Stream.ofNullable(context.queryParam("networks"))
                .flatMap(all -> Stream.of(all.split(",")))
                .toList();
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
                        fields.has("networks") ? fields.texts("networks") : List.of())
                .withGuest(guest(fields));
        fields.end();
        List<ProblemException> blockers =
                preflight.judge(found.loop().state(), order).blockers();
        if (!blockers.isEmpty()) {
            throw blockers.getFirst();
        }
        List<Task.Subject> subjects = Preflight.ship(found.loop().state(), order).stream()
                .map(each -> Task.Subject.of(each.vm()))
                .toList();
        submit(context, found.loop(), order, subjects, state -> {
            Vm now = Directory.vmIn(state, "vm", vm.id().value());
            return new Answer(202, frame.views().vms().vm(state, now).toString());
        });
    }

    private void beginTemplate(Context context) {
        if (frame.writes().replayed(context)) {
            return;
        }
        var found = frame.directory().volume(context.pathParam("volume"));
        Volume image = found.thing();
        Fields fields = Fields.of(context.body());
        Order order = read(
                found.loop(),
                image.name(),
                List.of(),
                fields.text("cluster"),
                fields.text("datastore", ""),
                false,
                fields.has("networks") ? fields.texts("networks") : List.of());
        fields.end();
        if (image.template() == null) {
            throw CrossClusterText.ONLY_TEMPLATES.refusal(image.name());
        }
        TemplatePlan _ = TemplatePlan.of(preflight, found.loop().state(), image.shownId(), order, Preflight.PREVIEW);
        Task.Subject subject = Task.Subject.of(image);
        submit(context, found.loop(), order, List.of(subject), _ -> new Answer(202, "{}"));
    }

    /** @param subjects the first is that of the task */
    private void submit(
            Context context,
            ClusterLoop source,
            Order order,
            List<Task.Subject> subjects,
            Function<State, Answer> answer) {
        String cluster = preflight.target(order).state().cluster().name();
        subjects.forEach(each -> frame.tasks().lookAt(TaskKind.CLUSTER_MOVE, each));
        WriteRequest write = WriteRequest.of(
                "ChangeCluster",
                _ -> {
                    for (Task.Subject each : subjects) {
                        if (frame.tasks().underWay(TaskKind.CLUSTER_MOVE, each)) {
                            throw CrossClusterText.ALREADY_MIGRATING.refusal(each.name());
                        }
                    }
                    return List.of();
                },
                answer);
        NewTask task = NewTask.of(TaskKind.CLUSTER_MOVE, subjects.getFirst(), cluster, order.references());
        frame.writes().submit(context, source, write.begins(_ -> task));
    }

    private Order read(
            Directory.Found<Vm> found,
            String cluster,
            String datastore,
            boolean discardsMemory,
            boolean withPartners,
            List<String> pairs) {
        VmId vm = found.thing().id();
        List<VmId> vms = withPartners ? Partners.around(found.loop().state().stored(), vm) : List.of(vm);
        return read(found.loop(), found.thing().name(), vms, cluster, datastore, discardsMemory, pairs);
    }

    Order read(
            ClusterLoop from,
            String name,
            List<VmId> vms,
            String cluster,
            String datastore,
            boolean discardsMemory,
            List<String> pairs) {
        State target = frame.directory().cluster("cluster", cluster).state();
        if (target.cluster().id().equals(from.cluster())) {
            throw CrossClusterText.SAME_CLUSTER.refusal(name, target.cluster().name());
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
            Cluster source = from.state().cluster();
            if (!source.networks().contains(names[0])) {
                throw ProblemException.said(
                        404, "networks", CrossClusterText.NETWORK_UNKNOWN.of(source.name(), names[0]));
            }
        }
        String chosen = datastore.isEmpty()
                ? ""
                : Directory.datastoreIn(target, "datastore", datastore).id().value();
        return new Order(vms, target.cluster().id(), chosen, discardsMemory, networks, GuestWish.AUTO);
    }
}
