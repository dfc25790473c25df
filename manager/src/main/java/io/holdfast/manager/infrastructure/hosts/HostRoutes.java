package io.holdfast.manager.infrastructure.hosts;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.HostNetwork;
import io.holdfast.core.recovery.Failover;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.Page;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.WriteRequest;
import io.holdfast.manager.frame.http.Writes;
import io.holdfast.manager.frame.link.AgentLink;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.power.BmcAccess;
import io.holdfast.manager.frame.power.PowerControl;
import io.holdfast.manager.frame.power.PowerReading;
import io.holdfast.manager.frame.problem.HardwareProblem;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.store.Ledger;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.tasks.TaskText;
import io.holdfast.manager.frame.tasks.Tasks;
import io.holdfast.manager.frame.view.Addresses;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.frame.view.InventoryView;
import io.holdfast.manager.frame.view.PowerMonitor;
import io.holdfast.manager.frame.view.RestViews;
import io.holdfast.manager.frame.view.StoryView;
import io.holdfast.manager.management.arbiter.ArbiterPlacer;
import io.holdfast.manager.storage.ceph.CephWatch;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Hosts: inventory, maintenance, confirmed isolation. */
public final class HostRoutes {
    /** A lease area has so many slots; {@code ./holdfast bench live} measures a cluster of that size. */
    static final int MOST_HOSTS = 250;

    private final Clusters clusters;
    private final Directory directory;
    private final Writes writes;
    private final InventoryView view;
    private final StoryView story;
    private final PowerControl power;
    private final PowerMonitor monitor;
    private final HostRemoval removal;
    private final Ledger ledger;
    private final Tasks tasks;

    public HostRoutes(
            Clusters clusters,
            Directory directory,
            Writes writes,
            RestViews views,
            PowerControl power,
            PowerMonitor monitor,
            AgentLink link,
            ArbiterPlacer placer,
            Ledger ledger,
            Tasks tasks) {
        this.tasks = tasks;
        this.ledger = ledger;
        this.clusters = clusters;
        this.directory = directory;
        this.writes = writes;
        this.view = views.inventory();
        this.story = views.story();
        this.power = power;
        this.monitor = monitor;
        removal = new HostRemoval(tasks, placer, monitor, link);
    }

    /** Its operations. */
    public List<Route> routes(CephWatch ceph, Consumer<Host> mayLeaveMaintenance) {
        return List.of(
                Route.get("/hosts", this::list),
                Route.post("/hosts", this::create),
                Route.get("/hosts/{host}", this::show),
                Route.patch("/hosts/{host}", context -> change(context, false)),
                Route.delete("/hosts/{host}", this::remove),
                // As the enrolment that follows: a replacement must not stop halfway.
                Route.post("/hosts/{host}/actions/replace", context -> change(context, true))
                        .onNode(),
                Route.post(
                        "/hosts/{host}/actions/maintenance",
                        context -> maintenance(context, ceph, mayLeaveMaintenance)),
                Route.post("/hosts/{host}/actions/shutdown", context -> shutdown(context, ceph)),
                Route.post("/hosts/{host}/actions/lift-hold", this::liftHold),
                Route.post("/hosts/{host}/actions/power-on", this::powerOn),
                Route.post("/hosts/{host}/confirm-isolation", this::confirmIsolation));
    }

    private void list(Context context) {
        boolean overview = Boolean.TRUE.equals(Page.flag(context, "overview"));
        Page page = new Page(context);
        HostSums sums = new HostSums();
        for (State state : Directory.asked(context, clusters, directory)) {
            for (Host host : state.hosts().values()) {
                if (page.finds(host.name()) || page.finds(host.managementAddress())) {
                    boolean unwell = overview && !sums.add(state, host);
                    page.add(state, host.id().value(), host.name(), unwell, () -> view.host(state, host));
                }
            }
        }
        Answers.json(context, new Api.ListHostsAnswer(page.json()).sums(overview ? sums.shown() : null));
    }

    private void show(Context context) {
        var found = directory.host(context.pathParam("host"));
        Answers.json(context, view.host(found.loop().state(), found.thing()));
    }

    private void create(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        Fields fields = Fields.of(context.body());
        String name = fields.text("name");
        String address = Addresses.host(fields.path("address"), fields.text("address"));
        ClusterLoop loop = directory.clusterOf(fields);
        BmcFields bmc = fields.object("bmc") instanceof Fields its ? BmcFields.read(its, null) : null;
        List<HostNetwork> networks = networks(fields);
        fields.end();
        HostId id = new HostId(UUID.randomUUID().toString());
        Host bare = new Host(id, name, address, 0, 0, null, -1, List.of(), List.of(), AdminState.ENABLED);
        BmcFields.Tried tried = bmc == null ? null : tried(loop.state(), bare, bmc);
        Map<String, String> secrets = tried == null ? Map.of() : tried.secrets();
        Bmc stored = tried == null ? null : tried.bmc();
        PowerReading reading = tried == null ? null : tried.reading();
        writes.submit(
                context,
                loop,
                new WriteRequest(
                        "AddHost",
                        state -> {
                            if (state.hosts().size() >= MOST_HOSTS) {
                                throw ProblemException.of(
                                        ProblemText.CLUSTER_FULL,
                                        state.cluster().name(),
                                        Integer.toString(MOST_HOSTS));
                            }
                            Host host = new Host(
                                    id,
                                    name,
                                    address,
                                    0,
                                    0,
                                    stored,
                                    -1,
                                    state.datastores().values().stream()
                                            .filter(each -> !each.onOneHost())
                                            .map(Datastore::id)
                                            .toList(),
                                    networks,
                                    AdminState.ENABLED);
                            return withNetworks(state, networks, new Request.AddHost(host));
                        },
                        secrets,
                        state -> answer(state, id, 201)));
        if (reading != null) {
            monitor.seen(id, reading);
        }
    }

    /** @param replaced new hardware takes the host's place; the former machine's BMC would say nothing about it */
    private void change(Context context, boolean replaced) {
        if (writes.replayed(context)) {
            return;
        }
        var found = directory.host(context.pathParam("host"));
        HostId id = found.thing().id();
        Fields fields = Fields.of(context.body());
        @Nullable String name = fields.has("name") ? fields.text("name") : null;
        @Nullable
        String address = fields.has("address") ? Addresses.host(fields.path("address"), fields.text("address")) : null;
        @Nullable String rack = fields.has("rack") ? fields.text("rack", "") : null;
        @Nullable String site = fields.has("site") ? fields.text("site", "") : null;
        boolean bmcChanged = replaced || fields.has("bmc");
        BmcAccess former = !replaced && bmcChanged && found.thing().bmc() instanceof Bmc old
                ? BmcAccess.of(old, ledger::secret)
                : null;
        BmcFields bmc = fields.object("bmc") instanceof Fields its ? BmcFields.read(its, former) : null;
        @Nullable List<HostNetwork> networks = fields.has("networks") ? networks(fields) : null;
        fields.end();
        BmcFields.Tried tried = bmc == null ? null : tried(found.loop().state(), found.thing(), bmc);
        Map<String, String> secrets = tried == null ? Map.of() : tried.secrets();
        Bmc stored = tried == null ? null : tried.bmc();
        PowerReading reading = tried == null ? null : tried.reading();
        writes.submit(
                context,
                found.loop(),
                new WriteRequest(
                        replaced ? "ReplaceHost" : "ChangeHost",
                        state -> {
                            Host old = present(state, id);
                            Host host = new Host(
                                    id,
                                    name == null ? old.name() : name,
                                    address == null ? old.managementAddress() : address,
                                    old.cpuCores(),
                                    old.memoryBytes(),
                                    bmcChanged ? stored : old.bmc(),
                                    old.leaseSlot(),
                                    old.datastores(),
                                    networks == null ? old.networks() : networks,
                                    old.admin(),
                                    rack == null ? old.rack() : rack,
                                    site == null ? old.site() : site,
                                    old.qualification(),
                                    old.deviceLabels());
                            List<Request> requests = withNetworks(state, host.networks(), new Request.ChangeHost(host));
                            if (replaced) {
                                requests.addFirst(new Request.ReplaceHost(id));
                            }
                            return requests;
                        },
                        secrets,
                        state -> answer(state, id, 200)));
        if (bmcChanged) {
            monitor.forget(id);
        }
        if (reading != null) {
            monitor.seen(id, reading);
        }
        if (stored != null) {
            monitor.identifySoon(id, stored);
        }
    }

    private void remove(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        var found = directory.host(context.pathParam("host"));
        HostId id = found.thing().id();
        tasks.lookAt(TaskKind.QUALIFY, Task.Subject.of(found.thing()));
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of(
                        "RemoveHost",
                        state -> List.of(removal.request(state, found.thing())),
                        state -> new Answer(204, "")));
        removal.forget(id);
    }

    private void refuseWhileQualified(Host host) {
        if (tasks.underWay(TaskKind.QUALIFY, Task.Subject.of(host))) {
            throw TaskText.BEING_QUALIFIED.refusal(host.name());
        }
    }

    private void maintenance(Context context, CephWatch ceph, Consumer<Host> mayLeave) {
        var found = directory.host(context.pathParam("host"));
        HostId id = found.thing().id();
        Fields fields = Fields.of(context.body());
        boolean enabled = fields.flag("enabled");
        boolean drain = fields.flag("drain", true);
        fields.end();
        AdminState admin = !enabled ? AdminState.ENABLED : drain ? AdminState.MAINTENANCE : AdminState.DISABLED;
        tasks.lookAt(TaskKind.QUALIFY, Task.Subject.of(found.thing()));
        StorageHostGuard guard = admin == AdminState.MAINTENANCE
                ? StorageHostGuard.ask(ceph, found.loop().state())
                : StorageHostGuard.NONE;
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of(
                                "SetAdminState",
                                state -> {
                                    if (admin != AdminState.MAINTENANCE) {
                                        refuseWhileQualified(found.thing());
                                        mayLeave.accept(found.thing());
                                    }
                                    guard.check(state, found.thing());
                                    return List.of(new Request.SetAdminState(id, admin));
                                },
                                state -> answer(state, id, 200))
                        .begins(state -> admin == AdminState.MAINTENANCE
                                ? DrainTask.of(TaskKind.MAINTENANCE, state, found.thing())
                                : null));
    }

    private void shutdown(Context context, CephWatch ceph) {
        var found = directory.host(context.pathParam("host"));
        HostId id = found.thing().id();
        Fields fields = Fields.of(context.body());
        boolean reboot = fields.flag("reboot", false);
        fields.end();
        StorageHostGuard guard = StorageHostGuard.ask(ceph, found.loop().state());
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of(
                                "ShutDownHost",
                                state -> {
                                    guard.check(state, found.thing());
                                    return List.of(new Request.ShutDownHost(id, reboot));
                                },
                                state -> answer(state, id, 200))
                        .begins(state -> DrainTask.of(TaskKind.HOST_SHUTDOWN, state, found.thing())));
    }

    private void liftHold(Context context) {
        var found = directory.host(context.pathParam("host"));
        HostId id = found.thing().id();
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of(
                        "LiftHold", state -> List.of(new Request.LiftHold(id)), state -> answer(state, id, 200)));
    }

    private void confirmIsolation(Context context) {
        var found = directory.host(context.pathParam("host"));
        HostId id = found.thing().id();
        Fields fields = Fields.of(context.body());
        String again = fields.text("host");
        String reason = fields.text("reason");
        String operator = fields.text("operator", "");
        fields.end();
        AtomicReference<@Nullable Failover> asked = new AtomicReference<>();
        String audited = operator.isEmpty() ? reason : reason + " (" + operator + ")";
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of(
                        "ConfirmIsolation",
                        state -> {
                            asked.set(openFailover(state, id));
                            return List.of(new Request.ConfirmIsolation(id, again, audited));
                        },
                        state -> {
                            Failover open = openFailover(state, id);
                            // Confirming may have been all that it waited for.
                            Failover failover = open == null ? asked.get() : open;
                            if (failover == null) {
                                throw ProblemException.of(
                                        ProblemText.NO_FAILOVER, found.thing().name());
                            }
                            return new Answer(
                                    200, story.failover(state, failover).toString());
                        }));
    }

    static @Nullable Failover openFailover(State state, HostId id) {
        return state.failovers().values().stream()
                .filter(failover -> failover.open() && failover.hosts().contains(id))
                .findFirst()
                .orElse(null);
    }

    /** Another host's outlet, or a malformed one, is refused before it is asked. */
    private BmcFields.Tried tried(State state, Host host, BmcFields bmc) {
        Bmc untried = bmc.untried();
        Request request = state.hosts().containsKey(host.id())
                ? new Request.SetBmc(host.id(), untried)
                : new Request.AddHost(host.withBmc(untried));
        if (!bmc.wish().outlets().isEmpty() && RequestPreview.refusal(state, request) instanceof Rejected rejected) {
            throw ProblemException.of(rejected);
        }
        return bmc.tried(power, host.name());
    }

    private void powerOn(Context context) {
        var found = directory.host(context.pathParam("host"));
        Host host = found.thing();
        Fields.of(context.body()).end();
        if (!(host.bmc() instanceof Bmc bmc)) {
            throw ProblemException.of(HardwareProblem.POWER_ON_NO_BMC, host.name());
        }
        State state = found.loop().state();
        if (!state.liveOn(host.id()).isEmpty() && !HostCalls.answering(state).contains(host)) {
            throw ProblemException.of(HardwareProblem.POWER_ON_TOO_EARLY, host.name());
        }
        PowerReading reading = power.powerOn(BmcAccess.of(bmc, ledger::secret));
        if (reading.state() != PowerState.ON) {
            throw ProblemException.of(HardwareProblem.POWER_ON_FAILED, host.name(), reading.detail());
        }
        monitor.seen(host.id(), reading);
        Writes.answer(context, answer(found.loop().state(), host.id(), 200));
    }

    /** The cluster's networks are all those that some host carries. */
    private static List<Request> withNetworks(State state, List<HostNetwork> networks, Request request) {
        TreeSet<String> names = new TreeSet<>(state.cluster().networks());
        networks.forEach(network -> names.add(network.network()));
        List<Request> result = new ArrayList<>();
        if (names.size() > state.cluster().networks().size()) {
            result.add(new Request.ChangeNetworks(List.copyOf(names)));
        }
        result.add(request);
        return result;
    }

    private static List<HostNetwork> networks(Fields fields) {
        List<HostNetwork> result = new ArrayList<>();
        for (Fields network : fields.objects("networks")) {
            result.add(new HostNetwork(network.text("name"), network.text("bridge"), network.texts("uplinks")));
            network.end();
        }
        return result;
    }

    private static Host present(State state, HostId id) {
        Host host = state.hosts().get(id);
        if (host == null) {
            throw ProblemException.of(ProblemText.NOT_FOUND, "host", id.value());
        }
        return host;
    }

    private Answer answer(State state, HostId id, int status) {
        ObjectNode body = view.host(state, present(state, id));
        return new Answer(status, body.toString());
    }
}
