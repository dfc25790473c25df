package io.holdfast.bench.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.core.Change;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Boot;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.HaSettings;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.placement.Placement;
import io.holdfast.manager.frame.store.DeposedException;
import io.holdfast.manager.frame.store.Ledger;
import io.holdfast.manager.frame.store.Transaction;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Clusters of played agents with running VMs. */
final class PlayedFleet implements AutoCloseable {
    private static final int CLUSTER_HOSTS = 250;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    final List<PlayedAgent> agents = new ArrayList<>();
    final List<PlayedAgent.Storage> clusters = new ArrayList<>();
    private final ManagerUnderLoad manager;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

    PlayedFleet(ManagerUnderLoad manager) {
        this.manager = manager;
    }

    void build(int hosts, int vmsEach) throws IOException {
        build(hosts, vmsEach, true);
    }

    /** @param holdsWrites false: the datastores' bound on writes in flight is 0 */
    void build(int hosts, int vmsEach, boolean holdsWrites) throws IOException {
        // Each agent's key passes through a key store in memory, whose password hash costs a tenth of a second.
        System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
        int count = Math.ceilDiv(hosts, CLUSTER_HOSTS);
        for (int index = 0; index < count; index++) {
            addCluster("load" + index, (hosts + index) / count);
        }
        awaitHealthy();
        for (int index = 0; index < count; index++) {
            manager.send(
                    "POST",
                    "/datastores",
                    "{'name': '%1$s', 'cluster': '%1$s', 'sharedPath': {'path': '/srv/%1$s'}}"
                            .formatted("load" + index));
            if (!holdsWrites) {
                manager.send("PATCH", "/datastores/load" + index, "{'inFlightMillis': 0}");
            }
        }
        System.err.println("Adding " + hosts * vmsEach + " VMs");
        manager.kill();
        try (Ledger ledger = manager.ledger()) {
            ledger.takeLeadership("bench/live");
            for (ClusterId cluster : ledger.clusters()) {
                addVms(ledger, cluster, vmsEach);
            }
        } catch (DeposedException other) {
            throw new IOException("another manager uses the database", other);
        }
        manager.restart();
        await("the manager leads", manager::leads);
        awaitHealthy();
    }

    private void addCluster(String cluster, int hosts) throws IOException {
        System.err.println("Cluster " + cluster + ": adding " + hosts + " hosts");
        manager.send("POST", "/clusters", "{'name': '" + cluster + "'}");
        PlayedAgent.Storage storage = new PlayedAgent.Storage();
        clusters.add(storage);
        while (storage.hosts.size() < hosts) {
            addHost(cluster, storage);
        }
        // Before the next cluster, for the manager would probe all silent hosts meanwhile.
        for (int at = 0; at < hosts; at++) {
            var _ = clock.scheduleWithFixedDelay(
                    storage.hosts.get(at)::beat,
                    at * PlayedAgent.INTERVAL_NANOS / hosts,
                    PlayedAgent.INTERVAL_NANOS,
                    TimeUnit.NANOSECONDS);
        }
    }

    private void addHost(String cluster, PlayedAgent.Storage storage) throws IOException {
        String name = "host" + agents.size();
        JsonNode host =
                manager.send("POST", "/hosts", """
                {'name': '%1$s', 'cluster': '%2$s', 'address': '198.18.%3$d.%4$d',
                 'bmc': {'address': '%1$s', 'username': 'load', 'password': 'load'}}""".formatted(name, cluster, clusters.size(), storage.hosts.size() + 1));
        PlayedAgent agent = new PlayedAgent(
                manager.send("POST", "/hosts/" + name + "/enrolment", ""),
                host.path("leaseSlot").asInt(),
                manager,
                storage);
        storage.hosts.add(agent);
        agents.add(agent);
    }

    /** Straight into the database of the stopped manager: 40,000 requests would take most of an hour. */
    private void addVms(Ledger ledger, ClusterId cluster, int vmsEach) throws DeposedException {
        State state = State.restore(ledger.load(cluster));
        List<Change> changes = new ArrayList<>();
        int index = 0;
        for (PlayedAgent agent : agents) {
            Host host = state.hosts().get(new HostId(agent.id));
            for (int number = 0; host != null && number < vmsEach; number++) {
                DatastoreId datastore = host.datastores().getFirst();
                VmId id = new VmId(UUID.randomUUID().toString());
                String name = agent.name + "-vm" + number;
                changes.add(new Change.PutVm(new Vm(
                        id,
                        name,
                        2,
                        4L << 30,
                        List.of(new Disk("disk0", datastore, name + ".img", 1L << 30, false)),
                        List.of(),
                        Boot.FROM_DISK,
                        RequestedState.STARTED,
                        RestartPriority.MEDIUM,
                        index++,
                        HaSettings.DEFAULT)));
                changes.add(new Change.PutPlacement(Placement.of(
                        id, 1, host.id(), agent.id, List.of(new LeaseGeneration(datastore, 1)), List.of())));
                agent.runs.put(id.value(), 1L);
            }
        }
        ledger.commit(Transaction.of(cluster, "AddVm", changes));
    }

    /** Until the manager shows every living host as healthy. */
    void awaitHealthy() {
        long living = agents.stream().filter(PlayedAgent::powered).count();
        await(
                "all hosts are connected",
                () -> agents.stream().filter(PlayedAgent::powered).allMatch(PlayedAgent::welcomed));
        await(
                "all hosts are healthy",
                () -> manager.get("/hosts?overview=true&limit=1")
                                .at("/sums/healthy")
                                .asInt()
                        == living);
    }

    /** Processes of VMs on living hosts. */
    int running() {
        return agents.stream()
                .filter(PlayedAgent::powered)
                .mapToInt(agent -> agent.runs.size())
                .sum();
    }

    /** When a host was last told to start a VM, by the wall clock. */
    long lastStart() {
        return agents.stream().mapToLong(host -> host.startedWallMillis).max().orElseThrow();
    }

    /** Cuts the power of hosts of the first cluster. */
    void cut(List<PlayedAgent> victims) throws IOException {
        victims.forEach(PlayedAgent::powerOff);
        long now = System.nanoTime();
        long youngest = victims.stream()
                .mapToLong(victim -> victim.unchangedNanos(now))
                .min()
                .orElseThrow();
        List<PlayedAgent> observers = clusters.getFirst().hosts;
        for (int at = 0; at < observers.size(); at++) {
            // Each observer has read the last renewal up to half an interval late.
            long late = at * PlayedAgent.INTERVAL_NANOS / 2 / observers.size();
            var _ = clock.schedule(
                    observers.get(at)::report, 2 * PlayedAgent.INTERVAL_NANOS - youngest + late, TimeUnit.NANOSECONDS);
        }
        for (PlayedAgent victim : victims) {
            manager.showPowerOff(victim.name);
        }
    }

    static void await(String what, BooleanSupplier done) {
        long begun = System.nanoTime();
        for (long asked = begun; !done.getAsBoolean(); asked = System.nanoTime()) {
            if (System.nanoTime() - begun > PATIENCE.toNanos()) {
                throw new IllegalStateException("waited " + PATIENCE.toMinutes() + " minutes in vain until " + what);
            }
            // A look at a thousand hosts is work for the manager, and the question must not be the load.
            LockSupport.parkNanos(Math.clamp(
                    4 * (System.nanoTime() - asked), PlayedAgent.INTERVAL_NANOS / 5, 2 * PlayedAgent.INTERVAL_NANOS));
        }
    }

    @Override
    public void close() {
        clock.shutdownNow();
        agents.forEach(PlayedAgent::close);
    }
}
