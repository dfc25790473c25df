package io.holdfast.manager.storage.volumes;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.placement.DatastoreDefinitions;
import io.holdfast.core.decision.request.ForgottenHomes;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.sites.SiteRequest;
import io.holdfast.core.text.Message;
import io.holdfast.core.volumes.Definitions;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.commit.Commits;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.link.StorageRequests;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.store.DefinitionsJson;
import io.holdfast.manager.frame.store.DefinitionsJson.Content;
import io.holdfast.manager.frame.work.Jobs;
import io.holdfast.manager.frame.work.StandingAlarms;
import io.holdfast.manager.frame.work.Worker;
import io.holdfast.manager.frame.work.Workers;
import io.holdfast.manager.security.keys.DataKeys;
import io.holdfast.manager.security.keys.KeyProblem;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link Definitions} on each datastore current, while this manager leads. It compares states and follows no
 * single change. So it misses none, and VMs that an earlier release has made are written like all others.
 */
public final class DefinitionsKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(DefinitionsKeeper.class);
    private static final Duration LOOK = Duration.ofMillis(500);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** A host that was given up on may write late, and older definitions. They are put right after this. */
    private static final long CHECK_NANOS = TimeUnit.MINUTES.toNanos(5);
    /** With thousands of VMs that keep changing, a write waits so many times as long as packing took, up to 5 s. */
    private static final int WORK_SHARE = 20;

    private static final int FAILURES_TO_ALARM = 6;

    private static final Duration FOR_KEY = Duration.ofSeconds(20);

    private final DataKeys keys;

    /** The ids of the keys that each datastore was last given. */
    private final Map<DatastoreId, Set<String>> keysThere = new ConcurrentHashMap<>();

    private volatile @Nullable Worker worker;
    private final HostCalls calls;
    private final StandingAlarms alarms;
    private final Workers workers;
    private final DefinitionsJson json = new DefinitionsJson();
    /** Only the worker touches the map. */
    private final Map<DatastoreId, Kept> kept = new HashMap<>();

    /** One datastore in one epoch. While a write is under way, its fields are the writer's alone. */
    private static final class Kept {
        final long epoch;
        /** Null: the storage has not been read yet. */
        @Nullable
        Definitions strangers;

        @Nullable
        Content written;

        long seenKeys;

        List<Object> seen = List.of();
        long notBeforeNanos;
        long checkNanos;
        int failures;

        Kept(long epoch, long nowNanos) {
            notBeforeNanos = nowNanos;
            checkNanos = nowNanos;
            this.epoch = epoch;
        }
    }

    public DefinitionsKeeper(HostCalls calls, DataKeys keys, StandingAlarms alarms, Workers workers) {
        this.keys = keys;
        this.workers = workers;
        this.calls = calls;
        this.alarms = alarms;
    }

    /** Looks until the manager closes. */
    public void start(Clusters clusters) {
        Jobs<DatastoreId> writers = workers.jobs("definitions-write");
        worker = workers.every("definitions", LOOK, () -> look(clusters.all(), writers));
    }

    /** Whether a host may write this stored volume: if the managers were lost then, its key would not be. */
    boolean holdsKey(Volume volume) {
        return !volume.encrypted()
                || keysThere.getOrDefault(volume.datastore(), Set.of()).contains(volume.keyId());
    }

    /** Waits until {@link #holdsKey}, or refuses. */
    void awaitKey(Volume volume) {
        keys.require(volume.keyId());
        if (!holdsKey(volume)) {
            Objects.requireNonNull(worker).wake();
            if (!calls.awaitThat(() -> holdsKey(volume), FOR_KEY)) {
                throw KeyProblem.KEY_NOT_KEPT.refusal(volume.name());
            }
        }
    }

    private void look(Collection<ClusterLoop> loops, Jobs<DatastoreId> writers) {
        Set<DatastoreId> present = new HashSet<>();
        for (ClusterLoop loop : loops) {
            State state = loop.state();
            // An old database never overwrites what the storage knows better.
            for (Datastore datastore : state.leading() && !state.stored().old()
                    ? state.datastores().values()
                    : List.<Datastore>of()) {
                present.add(datastore.id());
                Kept its = kept.compute(
                        datastore.id(),
                        (_, old) -> old != null && old.epoch == state.epoch() ? old : new Kept(state.epoch(), nanos()));
                if (!writers.underWay(datastore.id()) && due(its, state)) {
                    writers.begin(datastore.id(), () -> keep(its, loop, state, datastore));
                }
            }
        }
        kept.keySet().retainAll(present);
        keysThere.keySet().retainAll(present);
        alarms.clearExcept(present.stream().map(DatastoreId::value).toList());
    }

    private long nanos() {
        return workers.now().monotonicNanos();
    }

    private static List<Object> sources(State state) {
        return List.of(
                state.cluster(),
                state.facts(),
                state.datastores(),
                state.volumes(),
                state.vms(),
                state.snapshots(),
                state.snapshotPlans());
    }

    /** The state's maps never change, so their identity tells. */
    private boolean due(Kept its, State state) {
        long now = nanos();
        List<Object> sources = sources(state);
        return now - its.notBeforeNanos >= 0
                && (now - its.checkNanos >= 0
                        || its.seenKeys != keys.changes()
                        || IntStream.range(0, sources.size()).anyMatch(at -> sources.get(at) != its.seen.get(at)));
    }

    private void keep(Kept its, ClusterLoop loop, State state, Datastore datastore) {
        try {
            // A datastore that nobody reaches has an alarm of its own.
            Host host = HostCalls.reaching(state, datastore);
            if (host != null) {
                write(its, loop, state, datastore, new StorageRequests(calls, state, host));
                its.failures = 0;
                alarms.clear(datastore.id().value());
            }
        } catch (IOException failure) {
            its.checkNanos = nanos();
            its.notBeforeNanos = its.checkNanos + RETRY_NANOS;
            if (++its.failures >= FAILURES_TO_ALARM) {
                alarms.raise(
                        Message.ALARM_DEFINITIONS_STALE,
                        datastore.id().value(),
                        List.of(datastore.name(), String.valueOf(failure.getMessage())));
            }
            LOG.debug("The definitions on datastore {} are not written", datastore.name(), failure);
        }
    }

    /** Takes the later homes that the storage knows, before they are overwritten. True: this state is out of date. */
    private static boolean recalled(ClusterLoop loop, State state, Definitions found) throws IOException {
        List<Request> requests = found.machines().stream()
                .map(Definitions.Machine::vm)
                .filter(vm -> ForgottenHomes.forgotten(state.stored(), vm))
                .<Request>map(vm -> new Request.Site(new SiteRequest.Recall(
                        vm,
                        found.volumes().stream()
                                .filter(volume -> volume.usedBy(vm))
                                .toList())))
                .toList();
        if (requests.isEmpty()) {
            return false;
        }
        try {
            Commits.store(loop, "RecallHome", requests);
            return true;
        } catch (ProblemException later) {
            throw new IOException(later.getMessage(), later);
        }
    }

    private void write(Kept its, ClusterLoop loop, State state, Datastore datastore, StorageRequests host)
            throws IOException {
        Definitions before = its.strangers;
        if (before == null) {
            byte[] found = host.definitions(datastore);
            before = found.length == 0 ? DatastoreDefinitions.none(state, datastore) : learned(json.read(found));
            if (recalled(loop, state, before)) {
                return;
            }
        }
        Definitions strangers = DatastoreDefinitions.unknown(state, before);
        its.strangers = strangers;
        long begun = nanos();
        long seenKeys = keys.changes();
        Definitions definitions = DatastoreDefinitions.of(state, datastore, strangers);
        Set<String> ids = keyIds(state, definitions);
        Content now = new Content(
                definitions, ids.stream().flatMap(id -> keys.seals(id).stream()).toList());
        if (!now.equals(its.written) || begun - its.checkNanos >= 0) {
            byte[] packed = json.write(now);
            its.notBeforeNanos = begun + Math.min(RETRY_NANOS, WORK_SHARE * (nanos() - begun));
            keysThere.computeIfPresent(
                    datastore.id(),
                    (_, former) -> former.stream().filter(ids::contains).collect(Collectors.toSet()));
            host.keep(datastore, packed);
            its.written = now;
            its.checkNanos = begun + CHECK_NANOS;
        }
        keysThere.put(datastore.id(), ids);
        its.seenKeys = seenKeys;
        its.seen = sources(state);
    }

    /** Also of the volumes that are yet to be made, which the definitions leave out. */
    private Set<String> keyIds(State state, Definitions definitions) {
        if (keys.ids().isEmpty()) {
            return Set.of();
        }
        Set<String> ids = definitions.keyIds();
        state.volumes().values().stream()
                .filter(volume ->
                        volume.datastore().equals(definitions.storage().id()))
                .forEach(volume -> ids.add(volume.keyId()));
        ids.retainAll(keys.ids());
        return ids;
    }

    /** The storage may hold the only copy of a key, so that is stored before it is overwritten. */
    private Definitions learned(Content found) throws IOException {
        try {
            keys.learn(found.keys());
            return found.definitions();
        } catch (ProblemException later) {
            throw new IOException(later.getMessage(), later);
        }
    }
}
