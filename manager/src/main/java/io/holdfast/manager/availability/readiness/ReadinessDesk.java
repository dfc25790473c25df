package io.holdfast.manager.availability.readiness;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.core.Alarm;
import io.holdfast.core.Now;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.ceph.PoolFacts;
import io.holdfast.core.decision.readiness.CpuModelCheck;
import io.holdfast.core.decision.readiness.HostFailures;
import io.holdfast.core.decision.readiness.OneHostPool;
import io.holdfast.core.decision.readiness.ReadinessCheck;
import io.holdfast.core.decision.readiness.SecureBootCheck;
import io.holdfast.core.decision.readiness.SiteCheck;
import io.holdfast.core.decision.readiness.WhatIf;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.readiness.Outlook;
import io.holdfast.core.readiness.PatienceCheck;
import io.holdfast.core.readiness.Protection;
import io.holdfast.core.readiness.Readiness;
import io.holdfast.core.stretch.VoteSites;
import io.holdfast.core.text.Sentence;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.leadership.NodeList;
import io.holdfast.manager.frame.leadership.SupervisorWatch;
import io.holdfast.manager.frame.view.Sightings;
import io.holdfast.manager.frame.work.Workers;
import io.holdfast.manager.management.arbiter.ArbiterPlacer;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Has the core judge now and then what protects the VMs, and whenever somebody asks. In between, VMs are shown as they
 * were judged last, unless something has come since that speaks against it.
 */
public final class ReadinessDesk {
    private static final long PAUSE_MILLIS = 2000;
    private static final Duration MOST_WAIT = Duration.ofSeconds(30);

    /** After a large cluster the round rests so many times as long as that took. */
    private static final int REST = 10;

    private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);
    /** Codes of the supervisor's alarms while which the other node could not take over with everything. */
    private static final Set<String> OUT_OF_SYNC = Set.of(
            "standby-not-in-sync",
            "not-durable",
            "database-not-primary",
            "database-damaged",
            "recovery-needs-operator",
            "peer-silent");

    /** Held from the proof of a start until that is stored. */
    final Object admissionTurn = new Object();

    private final Parts parts;
    private final MachineAlarms machines;
    private final ReserveWatch reserves = new ReserveWatch();
    private final RecoveryWatch recoveryTimes;
    private final Map<ClusterId, Readiness> latest = new ConcurrentHashMap<>();
    private final Map<ClusterId, HostFailures> planned = new ConcurrentHashMap<>();
    private final List<Function<State, List<Check>>> sources = new CopyOnWriteArrayList<>();
    private volatile Function<DatastoreId, Optional<PoolFacts>> pools = datastore -> Optional.empty();
    private volatile Function<HostId, Set<DatastoreId>> noLockOut = _ -> Set.of();

    /**
     * Where the facts come from.
     *
     * @param supervisor of this node of a pair; null: there is one management node
     * @param arbiter empty while this manager starts
     * @param webCertificateEnds the end of the certificate that somebody has installed, in wall milliseconds; null:
     *     none
     */
    public record Parts(
            Clusters clusters,
            Supplier<Now> clock,
            String version,
            @Nullable Supplier<SupervisorWatch.Sight> supervisor,
            Supplier<Optional<ArbiterPlacer>> arbiter,
            Sightings sightings,
            HostSights hosts,
            OwnFiles files,
            Supplier<@Nullable Long> webCertificateEnds) {}

    public ReadinessDesk(Parts parts) {
        this.parts = parts;
        recoveryTimes = new RecoveryWatch(parts.clock(), this::facts);
        machines = new MachineAlarms(parts.hosts(), parts.files(), parts.webCertificateEnds(), parts.supervisor());
    }

    /** What the hosts show of themselves. */
    public HostSights hosts() {
        return parts.hosts();
    }

    /** The predictions for services. */
    public RecoveryWatch recoveryTimes() {
        return recoveryTimes;
    }

    /** Adds a source of lines about a cluster, such as the backups of its VMs. */
    public void judgeBy(Function<State, List<Check>> lines) {
        sources.add(lines);
    }

    /** Names the source of what each Ceph pool has told. */
    public void judgePoolsBy(Function<DatastoreId, Optional<PoolFacts>> told) {
        pools = told;
    }

    /** Names the source of which SANs could not lock a host out. */
    public void judgeLockOutsBy(Function<HostId, Set<DatastoreId>> failing) {
        noLockOut = failing;
    }

    /** Begins to judge. */
    public void start(Workers workers) {
        workers.every("readiness", Duration.ZERO, this::pause, () -> round(workers));
        workers.every("recovery-times", Duration.ofSeconds(5), () -> recoveryTimes.round(parts.clusters()));
    }

    /** A round may plan the failure of every host. So the pause grows, by a millisecond for each VM. */
    private Duration pause() {
        long vms = parts.clusters().states().stream()
                .mapToLong(state -> state.vms().size())
                .sum();
        return Duration.ofMillis(Math.max(PAUSE_MILLIS, vms));
    }

    /** Alarms about disks that fill up, clocks that go wrong, and reserves and recovery times that are broken. */
    public List<Alarm> alarms() {
        long wall = now().wallMillis();
        return Stream.of(
                        machines.alarms(parts.clusters().states(), wall),
                        reserves.alarms(wall),
                        recoveryTimes.alarms(wall))
                .flatMap(List::stream)
                .toList();
    }

    private void round(Workers workers) throws InterruptedException {
        try {
            for (ClusterLoop loop : parts.clusters().all()) {
                // A cluster whose agents are still dialling would also be judged as broken.
                workers.awaitCalm(MOST_WAIT);
                State state = loop.state();
                if (state.leading()) {
                    long began = workers.nanos();
                    look(state);
                    if (state.hosts().size() > Cluster.CROWD) {
                        workers.sleep(
                                Duration.ofNanos(Math.min(REST * (workers.nanos() - began), MOST_WAIT.toNanos())));
                    }
                } else {
                    latest.remove(state.cluster().id());
                    reserves.note(state.cluster(), List.of(), 0);
                }
            }
        } catch (RuntimeException failure) {
            latest.clear();
            throw failure;
        }
    }

    /** Judges a cluster now. */
    public Readiness look(State state) {
        Readiness judged = ReadinessCheck.of(
                state,
                parts.clock().get(),
                facts(state),
                occupancy -> planned.compute(state.cluster().id(), (_, former) -> HostFailures.of(occupancy, former)),
                occupancy -> reserves.prove(state.cluster().id(), occupancy));
        reserves.note(state.cluster(), judged.checks(), now().wallMillis());
        List<Check> checks = new ArrayList<>(judged.checks());
        int ofCluster =
                (int) checks.stream().takeWhile(check -> check.host() == null).count();
        for (Datastore datastore : state.datastores().values()) {
            Optional<PoolFacts> pool = pools.apply(datastore.id());
            pool.flatMap(told -> SiteCheck.ofPool(state, datastore.name(), told))
                    .ifPresent(line -> checks.add(ofCluster, line));
            long millis = pool.map(PoolFacts::pauseMillis).orElse(0L);
            PatienceCheck.ofPool(state.cluster(), state.hosts().values(), datastore.name(), millis)
                    .ifPresent(line -> checks.add(ofCluster, line));
        }
        checks.addAll(ofCluster, CpuModelCheck.of(state));
        SecureBootCheck.of(state, parts.hosts()::oldSecureBoot).ifPresent(line -> checks.add(ofCluster, line));
        sources.forEach(source -> checks.addAll(ofCluster, source.apply(state)));
        checks.addAll(
                ofCluster, recoveryTimes.of(state).stream().map(Outlook::line).toList());
        Readiness readiness = new Readiness(checks, judged.vms());
        for (Datastore datastore : state.datastores().values()) {
            if (pools.apply(datastore.id()).orElse(null) instanceof PoolFacts pool) {
                readiness = OneHostPool.applied(readiness, state, datastore, pool);
            }
        }
        latest.put(state.cluster().id(), readiness);
        return readiness;
    }

    /** Why the reserve would not be proven after this request, or null. Can take a second. */
    public @Nullable Sentence objection(State state, Request request) {
        return reserves.objection(state, now(), request);
    }

    /** A play that begins with this state, and with what is known of BMCs and management nodes. */
    public WhatIf whatIf(State state) {
        return new WhatIf(state, now(), facts(state));
    }

    /** The time by the clock of the clusters' loops. */
    public Now now() {
        return parts.clock().get();
    }

    /** Whether HA would bring this VM back, as far as is known at this moment. */
    public Protection protection(State state, Vm vm) {
        Readiness readiness = latest.get(state.cluster().id());
        return ReadinessCheck.still(
                state, vm, readiness == null ? null : readiness.vms().get(vm.id()));
    }

    /** What the manager knows besides the state. */
    public ManagerFacts facts(State state) {
        long wall = parts.clock().get().wallMillis();
        Supplier<SupervisorWatch.Sight> supervisor = parts.supervisor();
        Map<HostId, ManagerFacts.OfHost> hosts = new HashMap<>();
        for (HostId host : state.hosts().keySet()) {
            hosts.put(
                    host,
                    new ManagerFacts.OfHost(
                            power(host),
                            parts.hosts().aheadMillis(host),
                            days(wall, parts.hosts().certificateEnds(host)),
                            parts.hosts().disk(host),
                            parts.hosts().pauses(host, state.datastores().values()),
                            noLockOut.apply(host)));
        }
        return new ManagerFacts(
                parts.version(),
                supervisor == null ? null : pair(supervisor.get().document()),
                supervisor == null ? onThisMachine(state) : Set.of(),
                days(wall, parts.files().certificateEnds()),
                parts.files().backedUpAnywhere(),
                parts.files().disk(),
                hosts,
                parts.arbiter()
                        .get()
                        .map(placer -> supervisor == null ? onlyVote(placer.sites()) : placer.voteSites())
                        .orElse(VoteSites.UNKNOWN));
    }

    private static VoteSites onlyVote(Map<String, String> sites) {
        Set<InetAddress> own = sites.isEmpty() ? Set.of() : ownAddresses();
        return new VoteSites(sites.entrySet().stream()
                .filter(machine -> isAmong(own, machine.getKey()))
                .limit(1)
                .map(machine -> new VoteSites.Vote(machine.getKey(), machine.getValue()))
                .toList());
    }

    private static @Nullable Long days(long wall, @Nullable Long ends) {
        return ends == null ? null : (Long) Math.floorDiv(ends - wall, DAY_MILLIS);
    }

    private ManagerFacts.@Nullable PowerAnswer power(HostId host) {
        Sightings.Read read = parts.sightings().powerRead(host);
        return read == null
                ? null
                : new ManagerFacts.PowerAnswer(
                        read.reading().state(), read.reading().detail(), read.atWallMillis());
    }

    private ManagerFacts.Pair pair(@Nullable JsonNode document) {
        if (document == null) {
            return new ManagerFacts.Pair(null, null);
        }
        boolean synced = document.path("database").path("primary").asBoolean()
                && NodeList.serving(document) == NodeList.count(document);
        for (JsonNode node : NodeList.withOwn(document)) {
            for (JsonNode alarm : node.path("alarms")) {
                synced &= !OUT_OF_SYNC.contains(alarm.path("code").asText());
            }
        }
        return new ManagerFacts.Pair(
                synced,
                parts.arbiter()
                        .get()
                        .flatMap(placer -> placer.doneWithout()
                                ? Optional.of(true)
                                : placer.votes().complete())
                        .orElse(null));
    }

    /** Hosts with an address of this machine. */
    public static Set<HostId> onThisMachine(State state) {
        Set<HostId> result = new HashSet<>();
        Set<InetAddress> own = ownAddresses();
        for (Host host : state.hosts().values()) {
            HostHealth health = state.health().get(host.id());
            String dialled = health == null || health.hello() == null
                    ? ""
                    : health.hello().address();
            if (isAmong(own, dialled.isEmpty() ? host.managementAddress() : dialled)) {
                result.add(host.id());
            }
        }
        return result;
    }

    private static Set<InetAddress> ownAddresses() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .collect(Collectors.toSet());
        } catch (SocketException none) {
            return Set.of();
        }
    }

    /** @param address with or without a port */
    private static boolean isAmong(Set<InetAddress> own, String address) {
        int colon = address.indexOf(':');
        boolean hasPort = colon > 0 && colon == address.lastIndexOf(':');
        try {
            return own.contains(InetAddress.ofLiteral(hasPort ? address.substring(0, colon) : address));
        } catch (IllegalArgumentException noAddress) {
            return false; // A name is not looked up: that could take long.
        }
    }
}
