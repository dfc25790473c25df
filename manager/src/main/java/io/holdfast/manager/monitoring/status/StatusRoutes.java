package io.holdfast.manager.monitoring.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.core.State;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import io.holdfast.manager.availability.readiness.ReadinessDesk;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.Doorkeeper;
import io.holdfast.manager.frame.http.Page;
import io.holdfast.manager.frame.http.Query;
import io.holdfast.manager.frame.http.Rights;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.UnseenNames;
import io.holdfast.manager.frame.leadership.LeadershipView;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.store.Ledger;
import io.holdfast.manager.frame.store.TimelineQuery;
import io.holdfast.manager.frame.tasks.rest.TaskRoutes;
import io.holdfast.manager.frame.view.DatabaseWatch;
import io.holdfast.manager.frame.view.EventHub;
import io.holdfast.manager.frame.view.InventoryView;
import io.holdfast.manager.frame.view.RestViews;
import io.holdfast.manager.frame.view.StoryView;
import io.holdfast.manager.frame.view.VmView;
import io.holdfast.manager.monitoring.history.StoryRoutes;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The manager itself: status, this interface's document, and the event stream. */
public final class StatusRoutes {
    private static final int SNAPSHOT_FAILOVERS = 20;
    private static final int SNAPSHOT_EVENTS = 200;
    /** Proxies and browsers give up on silent streams; also finds clients that have gone. */
    private static final long COMMENT_MILLIS = 5000;

    private static final String COMMENT = ": \n\n";

    private final ManagerIdentity identity;
    private final LeadershipView leadership;
    private final Clusters clusters;
    private final Ledger ledger;
    private final UnseenNames unseenNames;
    private final RestViews views;
    private final StoryRoutes story;
    private final EventHub hub;
    private final Supplier<@Nullable String> arbiter;
    private final ReadinessDesk readiness;
    private final Doorkeeper doorkeeper;
    private final TaskRoutes tasks;
    private final LongSupplier nanos;

    /**
     * @param arbiter address of the arbiter, if an agent runs it, or ran it until its own machine was back; null
     *     otherwise. The supervisors of both nodes look whether it answers
     */
    public StatusRoutes(
            ManagerIdentity identity,
            LeadershipView leadership,
            Clusters clusters,
            Ledger ledger,
            RestViews views,
            StoryRoutes story,
            EventHub hub,
            Supplier<@Nullable String> arbiter,
            ReadinessDesk readiness,
            Doorkeeper doorkeeper,
            TaskRoutes tasks,
            LongSupplier nanos) {
        this.tasks = tasks;
        this.nanos = nanos;
        this.doorkeeper = doorkeeper;
        this.identity = identity;
        this.leadership = leadership;
        this.clusters = clusters;
        this.ledger = ledger;
        unseenNames = new UnseenNames(clusters, ledger);
        this.views = views;
        this.story = story;
        this.hub = hub;
        this.arbiter = arbiter;
        this.readiness = readiness;
    }

    /** Its operations. */
    public List<Route> routes() {
        return List.of(
                Route.get("/status", this::show),
                Route.get("/openapi.yaml", StatusRoutes::document),
                Route.get("/events/stream", this::stream));
    }

    /** The figures may wait for the database. A supervisor would take that for a hung manager, so it asks for none. */
    private void show(Context context) {
        boolean minimal = Doorkeeper.caller(context).isEmpty() || "return=minimal".equals(context.header("Prefer"));
        Answers.json(context, minimal ? leader() : figures(countsProtected(context)));
    }

    private static void document(Context context) throws IOException {
        try (InputStream document = StatusRoutes.class.getResourceAsStream("/openapi.yaml")) {
            context.contentType("application/yaml")
                    .result(Objects.requireNonNull(document, "openapi.yaml is missing in the jar")
                            .readAllBytes());
        }
    }

    /** Who leads: what supervisors ask, and everybody may know. */
    private Api.Status leader() {
        Api.Status result = new Api.Status().version(identity.version()).managerId(identity.managerId());
        List<State> states = clusters.states();
        if (leadership.pair()) {
            result.role(leadership.leads() ? Api.Status.ROLE_LEADER : Api.Status.ROLE_STANDBY)
                    .epoch(leadership.epoch())
                    .leader(leadership.leader().orElse(null))
                    .leaderSeenMillis(leadership.leaderSeenMillis())
                    .lastLeader(leadership.lastLeader().orElse(null))
                    .handedOver(leadership.handedOver());
        } else {
            boolean leading = states.stream().allMatch(State::leading);
            boolean blocked = ledger.refusedMillis() >= DatabaseWatch.TOLD_MILLIS;
            result.role(!leading ? Api.Status.ROLE_DEPOSED : blocked ? Api.Status.ROLE_BLOCKED : Api.Status.ROLE_LEADER)
                    .epoch(states.stream().mapToLong(State::epoch).max().orElse(0));
        }
        return result.arbiter(arbiter.get())
                .startedAt(Texts.instant(identity.startedWallMillis()))
                .now(Texts.instant(identity.wallMillis().getAsLong()));
    }

    /** The manager and the cluster in figures. */
    public ObjectNode status() {
        return (ObjectNode) figures(true).json();
    }

    private static boolean countsProtected(Context context) {
        return !Boolean.FALSE.equals(Page.flag(context, "countProtected"));
    }

    private Api.Status figures(boolean countsProtected) {
        Api.Status result = leader();
        Rights rights = Rights.present();
        List<State> states = rights.among(clusters.states());
        result.database(new Api.Status.Database()
                .kind(identity.databaseKind())
                .lastCommitMillis(ledger.lastCommitNanos() / 1_000_000.0)
                .refusedMillis(ledger.refusedMillis()));
        int hosts = 0;
        int connected = 0;
        int failovers = 0;
        for (State state : states) {
            if (rights.sees(state)) {
                hosts += state.hosts().size();
                connected += (int) state.health().values().stream()
                        .filter(HostHealth::connected)
                        .count();
                failovers += state.failovers().size();
            }
        }
        result.hosts(new Api.Status.Hosts().total(hosts).connected(connected));
        result.vms(vmFigures(rights, states, countsProtected));
        return result.activeFailovers(failovers).alarms(story.alarms(states).size());
    }

    private Api.Status.Vms vmFigures(Rights rights, List<State> states, boolean countsProtected) {
        int vms = 0;
        int running = 0;
        int safe = 0;
        int recovering = 0;
        int waiting = 0;
        for (State state : states) {
            for (Vm vm : state.vms().values()) {
                if (!rights.sees(state, vm)) {
                    continue;
                }
                vms++;
                Recovery recovery = state.recoveries().get(vm.id());
                recovering += recovery == null ? 0 : 1;
                waiting += recovery != null && recovery.stage() == Stage.WAITING ? 1 : 0;
                String word = VmView.word(state, vm, state.guestPlacement(vm.id()), recovery);
                if (word.equals("running")) {
                    running++;
                    safe += countsProtected && readiness.protection(state, vm).holds() ? 1 : 0;
                }
            }
        }
        Api.Status.Vms figures = new Api.Status.Vms()
                .total(vms)
                .running(running)
                .recovering(recovering - waiting)
                .waiting(waiting);
        return countsProtected ? figures.protected_(safe) : figures;
    }

    /** Whether the caller sees no more VMs than its parameter {@code mostVms} allows. */
    private boolean takesVms(Context context) {
        Long most = Query.number(context, "mostVms");
        Rights rights = Rights.present();
        return most == null
                || (most >= 0
                        && rights.among(clusters.states()).stream()
                                .flatMap(state -> state.vms().values().stream().filter(vm -> rights.sees(state, vm)))
                                .skip(most)
                                .findAny()
                                .isEmpty());
    }

    /** The same for {@code mostHosts}. */
    private boolean takesHosts(Context context) {
        Long most = Query.number(context, "mostHosts");
        Rights rights = Rights.present();
        return most == null
                || most
                        >= rights.among(clusters.states()).stream()
                                .filter(state -> rights.sees(state))
                                .mapToInt(state -> state.hosts().size())
                                .sum();
    }

    /** The kinds of events of which there are too many for the caller. A datastore lists all its hosts. */
    private Set<String> leftOut(Context context) {
        Set<String> kinds = new HashSet<>(takesHosts(context) ? Set.of() : Set.of("host", "datastore"));
        if (!takesVms(context)) {
            kinds.add("vm");
        }
        return kinds;
    }

    private JsonNode snapshot(Set<String> leftOut, boolean countsProtected) {
        Api.Status status = figures(countsProtected);
        Map<String, List<String>> tags = new LinkedHashMap<>();
        List<Api.Cluster> all = new ArrayList<>();
        List<Api.Host> hosts = new ArrayList<>();
        List<Api.Datastore> datastores = new ArrayList<>();
        List<Api.Vm> vms = new ArrayList<>();
        List<Api.Alarm> alarms = new ArrayList<>();
        InventoryView inventory = views.inventory();
        List<State> states = Rights.present().among(clusters.states());
        for (State state : states) {
            all.add(new Api.Cluster(inventory.cluster(state)));
            if (!leftOut.contains("host")) {
                state.hosts().values().forEach(host -> hosts.add(new Api.Host(inventory.host(state, host))));
                state.datastores()
                        .values()
                        .forEach(each -> datastores.add(new Api.Datastore(inventory.datastore(state, each))));
            }
            if (!leftOut.contains("vm")) {
                state.vms()
                        .values()
                        .forEach(vm -> vms.add(new Api.Vm(views.vms().vm(state, vm))));
            } else {
                tags.put(
                        state.cluster().id().value(),
                        state.vms().values().stream()
                                .flatMap(vm -> vm.tags().stream())
                                .distinct()
                                .toList());
            }
        }
        story.alarms(states).forEach(alarm -> alarms.add(new Api.Alarm(alarm)));
        List<Api.Failover> failovers = new ArrayList<>();
        story.newest(states, SNAPSHOT_FAILOVERS).forEach(failover -> failovers.add(new Api.Failover(failover)));
        List<Api.Event> events =
                ledger.timeline(Rights.present().narrow(TimelineQuery.newest(SNAPSHOT_EVENTS), states)).stream()
                        .map(StoryView::event)
                        .toList();
        return new Api.Snapshot()
                .status(status)
                .vmsLeftOut(leftOut.contains("vm"))
                .hostsLeftOut(leftOut.contains("host"))
                .vmTags(tags)
                .clusters(all)
                .hosts(hosts)
                .datastores(datastores)
                .vms(vms)
                .failovers(failovers)
                .alarms(alarms)
                .tasks(tasks.newest())
                .events(events)
                .json();
    }

    /** One virtual thread per stream, which sleeps until there is something to send. */
    private void stream(Context context) throws IOException, InterruptedException {
        if (hub.full()) {
            context.header("Retry-After", "10").header("Connection", "close");
            throw ProblemException.of(ProblemText.TOO_MANY_STREAMS, Integer.toString(EventHub.MOST_CLIENTS));
        }
        Set<String> leftOut = leftOut(context);
        boolean countsProtected = countsProtected(context);
        context.contentType("text/event-stream");
        context.header("Cache-Control", "no-cache");
        context.header("X-Accel-Buffering", "no");
        StreamFilter filter =
                Rights.present().global() ? null : new StreamFilter(Rights.present(), clusters, unseenNames);
        BooleanSupplier stays = doorkeeper.stays(context);
        EventHub.Client client = hub.open(
                filter == null ? context.header("Last-Event-ID") : null,
                leftOut,
                () -> snapshot(leftOut, countsProtected));
        OutputStream out = context.res().getOutputStream();
        try {
            long looked = nanos.getAsLong();
            while (!client.ended()) {
                EventHub.Frame frame = client.next(COMMENT_MILLIS);
                String text = frame == null ? COMMENT : filter == null ? frame.text() : filter.text(frame);
                if (nanos.getAsLong() - looked > COMMENT_MILLIS * 1_000_000) {
                    if (!stays.getAsBoolean()) {
                        return;
                    }
                    looked = nanos.getAsLong();
                    // Also when frames keep coming that the filter drops.
                    text = text.isEmpty() ? COMMENT : text;
                }
                out.write(text.getBytes(StandardCharsets.UTF_8));
                out.flush();
            }
        } catch (IOException gone) {
            // The client has left; that is how every stream ends.
            context.attribute("gone", gone.getMessage());
        } finally {
            hub.leave(client);
        }
    }
}
