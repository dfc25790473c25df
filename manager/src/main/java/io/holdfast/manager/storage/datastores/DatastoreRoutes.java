package io.holdfast.manager.storage.datastores;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.datastores.InUse;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.VolumeIdentity;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.WriteRequest;
import io.holdfast.manager.frame.http.Writes;
import io.holdfast.manager.frame.link.DatastoreProbe;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.link.SanWatch;
import io.holdfast.manager.frame.link.StorageRequests;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.store.SecretBox;
import io.holdfast.manager.frame.view.Addresses;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.frame.view.InventoryView;
import io.holdfast.manager.frame.work.Workers;
import io.holdfast.manager.security.keys.DataKeys;
import io.holdfast.manager.storage.ceph.CephWatch;
import io.holdfast.manager.storage.datastores.StorageLook.Finding;
import io.holdfast.manager.storage.usage.Promises;
import io.holdfast.protocol.agent.StorageAnswer;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Datastores. */
public final class DatastoreRoutes {
    /** Printable ASCII; libiscsi cuts names and passwords off after 255 bytes. */
    private static final Pattern CHAP_USER = Pattern.compile("[!-~]{1,223}");

    /** At least the 96 bits of RFC 7143, section 9.2.1. */
    private static final Pattern CHAP_PASSWORD = Pattern.compile("[ -~]{12,223}");

    private static final Logger LOG = LoggerFactory.getLogger(DatastoreRoutes.class);
    /** The console waits 20 s. */
    private static final Duration ADD_PATIENCE = Duration.ofSeconds(16);

    private final Clusters clusters;
    private final Directory directory;
    private final Writes writes;
    private final InventoryView view;
    private final HostCalls calls;
    private final SecretBox box;
    private final DataKeys keys;
    private final CephWatch ceph;
    private final SanWatch san;
    private final StorageLook look;
    private final Workers workers;

    public DatastoreRoutes(
            Clusters clusters,
            Directory directory,
            Writes writes,
            InventoryView view,
            HostCalls calls,
            SecretBox box,
            DataKeys keys,
            CephWatch ceph,
            SanWatch san,
            Workers workers) {
        this.workers = workers;
        this.keys = keys;
        this.ceph = ceph;
        this.san = san;
        this.clusters = clusters;
        this.directory = directory;
        this.writes = writes;
        this.view = view;
        this.calls = calls;
        this.box = box;
        look = new StorageLook(calls, workers);
    }

    /** Its operations. */
    public List<Route> routes() {
        return List.of(
                Route.get("/datastores", this::list),
                Route.post("/datastores", this::create),
                Route.post("/datastore-imports", this::takeOver),
                Route.get("/datastores/{datastore}", this::show),
                Route.patch("/datastores/{datastore}", this::change),
                Route.post("/datastores/{datastore}/actions/forget", this::forget),
                Route.delete("/datastores/{datastore}", this::remove));
    }

    private void list(Context context) {
        ArrayNode items = JsonNodeFactory.instance.arrayNode();
        for (State state : Directory.asked(context, clusters, directory)) {
            Promises promises = Promises.of(state);
            state.datastores().values().forEach(datastore -> items.add(promises.addTo(view(state, datastore))));
        }
        Answers.json(context, Answers.items(items));
    }

    private ObjectNode view(State state, Datastore datastore) {
        ObjectNode result = view.datastore(state, datastore);
        ceph.addStatus(datastore.id(), result);
        san.addStatus(datastore, result);
        return result;
    }

    private void show(Context context) {
        var found = directory.datastore(context.pathParam("datastore"));
        State state = found.loop().state();
        Answers.json(context, Promises.of(state).addTo(view(state, found.thing())));
    }

    private void create(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        Fields fields = Fields.of(context.body());
        ClusterLoop loop = directory.clusterOf(fields);
        Datastore wanted = asked(loop, fields);
        SanFields.check(loop.state(), wanted, calls);
        requireBlank(loop.state(), wanted);
        Datastore datastore = SanFields.afterTrial(loop.state(), wanted, calls);
        State before = loop.state();
        try {
            prove(calls, before, datastore);
            writes.submit(
                    context,
                    loop,
                    WriteRequest.of(
                            "AddDatastore",
                            state -> added(state, datastore),
                            state -> new Answer(201, view(state, datastore).toString())));
        } catch (ProblemException refused) {
            // After any other failure it may have been stored all the same.
            if (refused.status() < 500) {
                takeBack(before, datastore);
            }
            throw refused;
        }
        calls.awaitLease(loop::state, datastore, Duration.ofSeconds(5));
    }

    /** The datastore of a request, under a new id. Refuses what is known to be wrong without a look at the storage. */
    private Datastore asked(ClusterLoop loop, Fields fields) {
        DatastoreId id = new DatastoreId(UUID.randomUUID().toString());
        Datastore named = new Datastore(id, fields.text("name"), location(id, fields));
        if (fields.flag("local", false)) {
            named = local(loop.state(), named);
        }
        fields.end();
        Datastore datastore = CephFields.checked(loop.state(), SanFields.withDriver(named, fields), calls)
                .withUsualBound();
        clusters.all().forEach(other -> refuseTaken(other.state(), datastore, other == loop));
        if (RequestPreview.refusal(loop.state(), new Request.AddDatastore(datastore)) instanceof Rejected rejected) {
            throw ProblemException.of(rejected);
        }
        refuseUncheckedLogin(loop.state(), datastore);
        return datastore;
    }

    private static Datastore local(State state, Datastore asked) {
        if (asked.location() instanceof Datastore.Location.SharedPath folder
                && folder.nfs() == null
                && state.hosts().size() <= 1) {
            return Datastore.local(asked.id(), asked.name(), folder.path());
        }
        throw ProblemException.about("local", ProblemText.LOCAL_FOLDER);
    }

    private void requireBlank(State state, Datastore datastore) {
        try {
            switch (look.at(state, datastore, ADD_PATIENCE)) {
                case Finding.Blank _ -> {}
                case Finding.Foreign foreign -> throw StorageRefusals.foreign(datastore, foreign.what());
                case Finding.Alive alive -> throw StorageRefusals.alive(datastore, alive.seen());
                case Finding.Still still ->
                    throw known(
                            datastore,
                            still.seen(),
                            StorageRefusals.still(datastore, still.seen(), still.definitions()));
            }
        } catch (IOException unseen) {
            // The host that lays the area out looks for itself, and its refusal is the one to tell.
            LOG.info("No look at the storage of {}: {}", datastore.name(), unseen.getMessage());
        }
    }

    /** An import would refuse the copy of a datastore that is in the inventory, so it is not advised. */
    private ProblemException known(Datastore asked, StorageAnswer seen, ProblemException otherwise) {
        for (State state : clusters.states()) {
            if (state.datastores().get(new DatastoreId(seen.getDatastoreId())) instanceof Datastore same) {
                return StorageRefusals.known(asked, same.name(), state.cluster().name());
            }
        }
        return otherwise;
    }

    /** By the host that has laid the area out: on a storage that is not shared, no other one sees it. */
    private void takeBack(State state, Datastore datastore) {
        for (Host writer : HostCalls.connected(state).stream().limit(1).toList()) {
            try {
                new StorageRequests(calls, state, writer).takeBack(datastore);
            } catch (IOException left) {
                LOG.info("The lease area of {} may be left behind: {}", datastore.name(), left.getMessage());
            }
        }
    }

    /** Without a location, the datastore is one of the cluster, and what it still lacks is taken. */
    private void takeOver(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        Fields fields = Fields.of(context.body());
        ClusterLoop loop = directory.clusterOf(fields);
        boolean start = fields.flag("start", false);
        if (!fields.flag("formerHostsOff", false)) {
            throw StorageRefusals.unconfirmed();
        }
        Datastore asked;
        if (Stream.of("iscsi", "sharedPath", "ceph", "san", "nfs").anyMatch(fields::has)) {
            asked = asked(loop, fields);
        } else {
            asked = Directory.datastoreIn(loop.state(), "name", fields.text("name"));
            fields.end();
        }
        DatastoreImport.Done done = new DatastoreImport(
                        clusters,
                        loop,
                        calls,
                        keys,
                        workers::nanos,
                        (cause, requests) -> writes.carryOut(context, loop, cause, requests))
                .run(look, asked, start);
        writes.submit(context, loop, WriteRequest.of("DatastoreImported", _ -> List.of(), state -> {
            done.report().datastore(new Api.Datastore(view(state, done.datastore())));
            return new Answer(200, done.report().toString());
        }));
    }

    private void change(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        var found = directory.datastore(context.pathParam("datastore"));
        Datastore seen = found.thing();
        Fields fields = Fields.of(context.body());
        @Nullable Integer inFlight = fields.has("inFlightMillis") ? fields.integer("inFlightMillis") : null;
        boolean chapNamed = fields.has("chap");
        Datastore.Chap chap = chap(fields.object("chap"));
        Fields pool = fields.object("ceph");
        Datastore.Location next = pool == null ? null : CephFields.changed(seen, pool, box);
        Fields export = fields.object("nfs");
        Datastore.Location address = NewAddress.read(seen, fields, export);
        String version = address == null
                ? NfsFields.version(export)
                : address instanceof Datastore.Location.SharedPath(var _, Datastore.Nfs nfs)
                                && nfs != null
                                && !nfs.version().isEmpty()
                        ? nfs.version()
                        : null;
        boolean acceptOlder = fields.flag("acceptOlder", false);
        fields.end();
        State now = found.loop().state();
        List<String> ran = new ArrayList<>();
        Datastore.Location location;
        if (address != null && InUse.moves(seen.location(), address)) {
            location = chapNamed ? withLogin(seen.withLocation(address), chap) : address;
            ran.addAll(triedAddress(found.loop(), seen.withLocation(location), acceptOlder));
        } else {
            Datastore.Location mounted = version == null ? null : NfsFields.triedVersion(now, seen, version, calls);
            location = chapNamed
                    ? triedLogin(now, seen, chap)
                    : next == null ? mounted : CephFields.tried(now, seen, next, calls);
        }
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of(
                        "ChangeDatastore",
                        state -> {
                            Datastore old = state.datastores().getOrDefault(seen.id(), seen);
                            return List.of(new Request.ChangeDatastore(new Datastore(
                                    old.id(),
                                    old.name(),
                                    location == null ? old.location() : location,
                                    old.lockOutDriver(),
                                    old.expiryProves(),
                                    inFlight == null ? old.inFlightMillis() : inFlight)));
                        },
                        state -> {
                            Api.Datastore changed = new Api.Datastore(
                                    view(state, state.datastores().getOrDefault(seen.id(), seen)));
                            return new Answer(
                                    200,
                                    changed.copiedWhileRunning(ran.isEmpty() ? null : ran)
                                            .toString());
                        }));
    }

    /** Gives the VMs that still ran when the copy was made. */
    private List<String> triedAddress(ClusterLoop loop, Datastore moved, boolean acceptOlder) {
        State state = loop.state();
        clusters.all().stream()
                .filter(other -> other != loop)
                .forEach(other -> refuseTaken(other.state(), moved, false));
        if (RequestPreview.refusal(state, new Request.ChangeDatastore(moved)) instanceof Rejected rejected) {
            throw ProblemException.of(rejected);
        }
        refuseUncheckedLogin(state, moved);
        return new NewAddress(calls).tried(state, moved, acceptOlder);
    }

    private static Datastore.Location withLogin(Datastore datastore, Datastore.@Nullable Chap chap) {
        if (!(datastore.location() instanceof Datastore.Location.Iscsi old)) {
            throw ProblemException.about("chap", ProblemText.CHAP_NEEDS_ISCSI, datastore.name());
        }
        return new Datastore.Location.Iscsi(old.portal(), old.target(), old.leaseLun(), chap);
    }

    /** A wrong password would cost every host its lease, and so end every VM there. */
    private Datastore.Location triedLogin(State state, Datastore datastore, Datastore.@Nullable Chap chap) {
        Datastore.Location location = withLogin(datastore, chap);
        Datastore changed = new Datastore(datastore.id(), datastore.name(), location);
        refuseUncheckedLogin(state, changed);
        List<String> unreached = new DatastoreProbe(calls).unreached(state, changed);
        if (!unreached.isEmpty()) {
            throw ProblemException.about(
                    "chap", ProblemText.CHAP_REFUSED, datastore.name(), String.join("; ", unreached));
        }
        return location;
    }

    /** A target that demands no login may take any password. A typing error would show only later, as a lost lease. */
    private void refuseUncheckedLogin(State state, Datastore datastore) {
        if (datastore.location() instanceof Datastore.Location.Iscsi iscsi && iscsi.chap() != null) {
            var anonymous = new Datastore.Location.Iscsi(iscsi.portal(), iscsi.target(), iscsi.leaseLun());
            List<String> refused = new DatastoreProbe(calls)
                    .unreached(state, new Datastore(datastore.id(), datastore.name(), anonymous));
            if (refused.size() < state.hosts().size()) {
                throw ProblemException.of(ProblemText.CHAP_NOT_DEMANDED, datastore.name());
            }
        }
    }

    /**
     * Before anything is written to the disk: the core would refuse it too, but only after its lease area was laid out
     * anew. A storage belongs to one datastore of one cluster, for two clusters know nothing of each other's volumes.
     */
    private static void refuseTaken(State state, Datastore datastore, boolean sameCluster) {
        for (Datastore other : state.datastores().values()) {
            if (sameCluster && other.name().equals(datastore.name())) {
                throw ProblemException.about("name", ProblemText.NAME_TAKEN, datastore.name());
            }
            if (VolumeIdentity.overlap(other.location(), datastore.location())) {
                throw ProblemException.about(
                        field(datastore),
                        ProblemText.LOCATION_TAKEN,
                        other.name(),
                        state.cluster().name());
            }
        }
    }

    static void prove(HostCalls calls, State state, Datastore datastore) {
        switch (new DatastoreProbe(calls).prove(state, datastore)) {
            case DatastoreProbe.Finding.Shared shared -> {}
            case DatastoreProbe.Finding.NoHost none ->
                throw ProblemException.of(
                        ProblemText.DATASTORE_NO_HOST,
                        datastore.name(),
                        state.cluster().name());
            case DatastoreProbe.Finding.NotWritable dead ->
                throw ProblemException.about(
                        field(datastore),
                        ProblemText.DATASTORE_NOT_WRITABLE,
                        datastore.name(),
                        dead.host(),
                        NfsFields.reason(dead.reason()).asArgument());
            case DatastoreProbe.Finding.NotShared partly ->
                throw ProblemException.about(
                        field(datastore),
                        ProblemText.DATASTORE_NOT_SHARED,
                        datastore.name(),
                        partly.writer(),
                        Words.joined(partly.blind().entrySet().stream()
                                        .map(entry -> Words.fill(
                                                "reason",
                                                "{0}: {1}",
                                                "{0}：{1}",
                                                entry.getKey(),
                                                NfsFields.reason(entry.getValue())))
                                        .toList())
                                .asArgument());
        }
    }

    static String field(Datastore datastore) {
        return switch (datastore.location()) {
            case Datastore.Location.Iscsi ignored -> "iscsi";
            case Datastore.Location.Ceph ignored -> "ceph";
            case Datastore.Location.San ignored -> "san.wwid";
            case Datastore.Location.SharedPath shared -> shared.nfs() == null ? "sharedPath.path" : "nfs";
        };
    }

    /**
     * Every host of the cluster gets it, those that are not connected now too: whether one really reaches it is told by
     * its lease.
     */
    static List<Request> added(State state, Datastore datastore) {
        List<Request> result = new ArrayList<>();
        result.add(new Request.AddDatastore(datastore));
        state.hosts().values().forEach(host -> {
            List<DatastoreId> all = new ArrayList<>(host.datastores());
            all.add(datastore.id());
            result.add(new Request.ChangeHost(with(host, all)));
        });
        return result;
    }

    private static Host with(Host host, List<DatastoreId> datastores) {
        return new Host(
                host.id(),
                host.name(),
                host.managementAddress(),
                host.cpuCores(),
                host.memoryBytes(),
                host.bmc(),
                host.leaseSlot(),
                datastores,
                host.networks(),
                host.admin(),
                host.rack(),
                host.site(),
                host.qualification(),
                host.deviceLabels());
    }

    private void remove(Context context) {
        if (writes.replayed(context)) {
            return; // Repeated after a failover: it is gone because of this very request.
        }
        var found = directory.datastore(context.pathParam("datastore"));
        DatastoreId id = found.thing().id();
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of(
                        "RemoveDatastore",
                        state -> {
                            refuseUsed(state, found.thing());
                            return removed(state, id);
                        },
                        state -> new Answer(204, "")));
    }

    /** Takes it from its hosts, and then from the inventory. */
    public static List<Request> removed(State state, DatastoreId id) {
        List<Request> result = new ArrayList<>();
        state.hosts().values().stream()
                .filter(host -> host.datastores().contains(id))
                .forEach(host -> result.add(new Request.ChangeHost(with(
                        host,
                        host.datastores().stream()
                                .filter(other -> !other.equals(id))
                                .toList()))));
        result.add(new Request.RemoveDatastore(id));
        return result;
    }

    private void forget(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        var found = directory.datastore(context.pathParam("datastore"));
        Datastore datastore = found.thing();
        Fields fields = Fields.of(context.body());
        boolean confirmed = fields.text("confirm", "").equals(datastore.name());
        fields.end();
        Api.ForgottenDatastore answer = new Api.ForgottenDatastore();
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of(
                        "ForgetDatastore",
                        state -> {
                            LostDatastore lost = new LostDatastore(state, datastore.id());
                            List<String> vms = lost.vms().stream().map(Vm::name).toList();
                            if (!confirmed) {
                                throw StorageRefusals.notForgotten(
                                        datastore,
                                        StorageRefusals.some(vms),
                                        lost.volumes().size());
                            }
                            answer.vms(vms).volumes(lost.volumes());
                            return Stream.concat(lost.requests().stream(), removed(state, datastore.id()).stream())
                                    .toList();
                        },
                        _ -> new Answer(200, answer.toString())));
    }

    private static void refuseUsed(State state, Datastore datastore) {
        List<String> users = InUse.users(state.stored(), datastore.id());
        if (!users.isEmpty()) {
            throw ProblemException.of(new Rejected(
                    Rejected.Code.CONFLICT,
                    "",
                    Refusal.REJECT_DATASTORE_IN_USE,
                    List.of(datastore.name(), String.join(", ", users))));
        }
    }

    private Datastore.@Nullable Chap chap(@Nullable Fields login) {
        if (login == null) {
            return null;
        }
        String user = login.text("username");
        String password = login.text("password");
        login.end();
        if (!CHAP_USER.matcher(user).matches()) {
            throw ProblemException.about(login.path("username"), ProblemText.CHAP_MALFORMED);
        }
        if (!CHAP_PASSWORD.matcher(password).matches()) {
            throw ProblemException.about(login.path("password"), ProblemText.CHAP_MALFORMED);
        }
        return new Datastore.Chap(user, box.seal(password));
    }

    private Datastore.Location location(DatastoreId id, Fields fields) {
        @Nullable Fields iscsi = fields.object("iscsi");
        @Nullable Fields shared = fields.object("sharedPath");
        @Nullable Fields pool = fields.object("ceph");
        @Nullable Fields lun = fields.object("san");
        @Nullable Fields export = fields.object("nfs");
        if (Stream.of(iscsi, shared, pool, lun, export).filter(Objects::nonNull).count() > 1) {
            throw ProblemException.of(ProblemText.LOCATION);
        }
        if (pool != null) {
            return CephFields.read(pool, box);
        }
        if (export != null) {
            return NfsFields.read(id, export, "");
        }
        if (lun != null) {
            return SanFields.read(lun);
        }
        if (iscsi != null) {
            Datastore.Location result = new Datastore.Location.Iscsi(
                    Addresses.withPort(iscsi.path("portal"), iscsi.text("portal")),
                    iscsi.text("target"),
                    iscsi.integer("leaseLun"),
                    chap(iscsi.object("chap")));
            iscsi.end();
            return result;
        }
        if (shared != null) {
            Datastore.Location result = new Datastore.Location.SharedPath(shared.text("path"));
            shared.end();
            return result;
        }
        throw ProblemException.of(ProblemText.LOCATION);
    }
}
