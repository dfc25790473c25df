package io.holdfast.manager.infrastructure.clusters;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.text.Refusal;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.Rights;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.WriteRequest;
import io.holdfast.manager.frame.http.Writes;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.link.VmCopies;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.frame.view.InventoryView;
import io.holdfast.manager.frame.view.References;
import io.holdfast.manager.storage.datastores.CephFields;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Clusters. */
public final class ClusterRoutes {
    /** As the core wants names. It is not asked before the cluster is there. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    private final Clusters clusters;
    private final Directory directory;
    private final Writes writes;
    private final InventoryView view;
    private final Create create;
    private final VmCopies copies;
    private final HostCalls calls;

    /** Makes an empty cluster and starts its loop. */
    public interface Create {
        ClusterLoop cluster(ClusterId id, String name);
    }

    /** Makes the routes. */
    public ClusterRoutes(
            Clusters clusters,
            Directory directory,
            Writes writes,
            InventoryView view,
            Create create,
            VmCopies copies,
            HostCalls calls) {
        this.calls = calls;
        this.copies = copies;
        this.clusters = clusters;
        this.directory = directory;
        this.writes = writes;
        this.view = view;
        this.create = create;
    }

    /** Its operations. */
    public List<Route> routes() {
        return List.of(
                Route.get("/clusters", this::list),
                Route.get("/default-cluster", this::nameDefault),
                Route.post("/clusters", this::create),
                Route.get("/clusters/{cluster}", this::show),
                Route.patch("/clusters/{cluster}", this::change),
                Route.post("/clusters/{cluster}/actions/release-brake", this::releaseBrake),
                Route.post("/clusters/{cluster}/actions/adopt", this::adopt));
    }

    private void nameDefault(Context context) {
        Answers.json(context, References.cluster(directory.defaultCluster().state()));
    }

    private void list(Context context) {
        ArrayNode items = JsonNodeFactory.instance.arrayNode();
        Rights.present().among(clusters.states()).forEach(state -> items.add(view.cluster(state)));
        Answers.json(context, Answers.items(items));
    }

    private void show(Context context) {
        Answers.json(
                context,
                view.cluster(directory
                        .cluster("cluster", context.pathParam("cluster"))
                        .state()));
    }

    private void create(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        Fields fields = Fields.of(context.body());
        String name = fields.text("name");
        ClusterChange change = ClusterChange.read(fields);
        if (!NAME.matcher(name).matches()) {
            throw ProblemException.of(
                    new Rejected(Rejected.Code.INVALID, "name", Refusal.REJECT_NAME_EMPTY, List.of()));
        }
        // Checked against the defaults first: nothing is left behind by settings that don't hold.
        LeaseProfile lease = change.lease();
        if (lease != null && !lease.holds()) {
            throw ProblemException.of(new Rejected(
                    Rejected.Code.INVALID,
                    "lease.expiryMillis",
                    Refusal.REJECT_LEASE,
                    List.of(Integer.toString(lease.expiryMillis()), Long.toString(lease.worstCaseMillis()))));
        }
        writes.submit(context, begun(context, name), write("CreateCluster", change, List.of(), 201));
    }

    /**
     * The cluster that this request makes, or has made before its answer was stored. One at a time: two of one name
     * would both find it free.
     */
    private synchronized ClusterLoop begun(Context context, String name) {
        ClusterId id = new ClusterId(Writes.id(context));
        Optional<ClusterLoop> begun = clusters.all().stream()
                .filter(loop -> loop.cluster().equals(id))
                .findFirst();
        if (begun.isPresent() && !begun.get().state().cluster().name().equals(name)) {
            throw ProblemException.about(
                    "Idempotency-Key", ProblemText.KEY_REUSED, String.valueOf(Writes.key(context)));
        }
        if (begun.isPresent()) {
            return begun.get();
        }
        if (clusters.states().stream().anyMatch(state -> state.cluster().name().equals(name))) {
            throw ProblemException.about("name", ProblemText.NAME_TAKEN, name);
        }
        return create.cluster(id, name);
    }

    private void change(Context context) {
        ClusterLoop loop = directory.cluster("cluster", context.pathParam("cluster"));
        Fields fields = Fields.of(context.body());
        List<Request> networks = new ArrayList<>();
        if (fields.object("antiSpoofing") instanceof Fields wanted) {
            wanted.names().forEach(network -> networks.add(new Request.SetAntiSpoofing(network, wanted.flag(network))));
        }
        ClusterChange change = ClusterChange.read(fields);
        boolean taken = change.name() != null
                && clusters.all().stream()
                        .anyMatch(other ->
                                other != loop && other.state().cluster().name().equals(change.name()));
        if (taken) {
            throw ProblemException.about("name", ProblemText.NAME_TAKEN, String.valueOf(change.name()));
        }
        if (change.lease() != null) {
            CephFields.checkLease(loop.state(), change.lease(), calls);
        }
        writes.submit(context, loop, write("ChangeCluster", change, networks, 200));
    }

    private void releaseBrake(Context context) {
        ClusterLoop loop = directory.cluster("cluster", context.pathParam("cluster"));
        Fields.of(context.body()).end();
        writes.submit(
                context,
                loop,
                WriteRequest.of(
                        "ReleaseBrake",
                        state -> List.of(new Request.ReleaseBrake()),
                        state -> new Answer(202, view.cluster(state).toString())));
    }

    /** The way out of a database that is older than what runs. */
    private void adopt(Context context) {
        ClusterLoop loop = directory.cluster("cluster", context.pathParam("cluster"));
        Fields fields = Fields.of(context.body());
        String again = fields.text("cluster");
        List<HostId> off = new ArrayList<>();
        if (fields.has("poweredOff")) {
            fields.texts("poweredOff")
                    .forEach(name -> off.add(directory.host(name).thing().id()));
        }
        List<String> without = fields.has("without") ? fields.texts("without") : List.of();
        fields.end();
        List<Request.AdoptRuns.Forgotten> forgotten = copies.fetch(loop.state());
        WriteRequest write = WriteRequest.of(
                "AdoptRuns",
                state -> List.of(new Request.AdoptRuns(again, off, forgotten, without)),
                state -> new Answer(200, view.cluster(state).toString()));
        writes.submit(context, loop, write);
    }

    private WriteRequest write(String cause, ClusterChange change, List<Request> networks, int status) {
        return WriteRequest.of(
                cause,
                state -> {
                    List<Request> requests = new ArrayList<>(networks);
                    ClusterSettings settings = change.apply(state.cluster().settings());
                    if (!settings.equals(state.cluster().settings())) {
                        requests.add(new Request.ChangeSettings(settings));
                    }
                    if (change.name() != null
                            && !change.name().equals(state.cluster().name())) {
                        requests.add(new Request.RenameCluster(change.name()));
                    }
                    if (change.haMode() != null && change.haMode() != settings.haMode()) {
                        requests.add(new Request.SetHaMode(change.haMode()));
                    }
                    return requests;
                },
                state -> new Answer(status, view.cluster(state).toString()));
    }
}
