package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.Core;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.Hello;
import io.holdfast.core.health.PeerAnswer;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.Boot;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.HaSettings;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.HostMemory;
import io.holdfast.core.inventory.HostNetwork;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.settings.LeaseProfile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A cluster in virtual time: the real core, a database fed by its changes, and hosts that keep their side of the
 * argument. After every step the invariants of safety argument, section 8, are checked against the hosts' truth.
 */
final class World {
    static final long MILLI = 1_000_000L;
    static final Datastore.Location ISCSI = new Datastore.Location.Iscsi("10.77.2.2:3260", "iqn.store", 0);

    private record Due(long nanos, long order, int incarnation, Runnable action) {}

    State state;
    Database database;
    long nanos = 1_000 * MILLI;
    long wallStepMillis;
    int incarnation;
    boolean managerUp = true;
    long startDelayMillis = 50;
    long lockOutMillis = 50;
    /** The storage answers no lock-out. */
    boolean storageDead;
    /** A SAN that locks a host out also ends the writes that it has taken from it. */
    boolean arrayDrains;

    long copyMillis = 500;
    /** Guests do not react to the power button. */
    boolean deaf;

    boolean lastPhaseLost;
    boolean resultsLost;
    long diskWorkMillis = 700;
    boolean diskWorkFails;
    String diskWorkSays = "";
    Predicate<Command> lost = command -> false;
    /** Changes a report on its way. */
    BiFunction<HostId, Report, Report> told = (host, report) -> report;

    Consumer<Event> overheard = event -> {};
    UnaryOperator<Hello> greeted = hello -> hello;
    long bmcMillis = 250;
    Predicate<VmId> startFails = vm -> false;
    final TreeMap<HostId, FakeHost> hosts = new TreeMap<>();
    private final Map<VmId, FakeHost.Owner> owners = new HashMap<>();
    /** Whose machine a host's BMC address leads to, where it is another's. */
    final TreeMap<HostId, HostId> wired = new TreeMap<>();

    final FakeBmcs bmcs = new FakeBmcs(this);
    final List<Command> commands = new ArrayList<>();
    /** Stages that followed each other in committed recoveries. */
    final TreeSet<String> transitions = new TreeSet<>();

    final StringBuilder trace = new StringBuilder();
    /**
     * When set, the manager dies right after the commit of the step in which this counter reaches zero: nothing of it
     * is carried out.
     */
    int stepsUntilCrash = -1;

    private final PriorityQueue<Due> queue =
            new PriorityQueue<>(Comparator.comparingLong(Due::nanos).thenComparingLong(Due::order));
    private long order;

    World(int hostCount) {
        this(cluster(LeaseProfile.STANDARD), hostCount);
    }

    World(Cluster cluster, int hostCount) {
        this(cluster, hostCount, ISCSI);
    }

    private World(Cluster cluster, int hostCount, Datastore.Location location) {
        database = new Database(cluster);
        state = State.restore(database.stored);
        feed(new Event.BecameLeader(now(), 1));
        request(new Request.ChangeNetworks(List.of("net")));
        request(new Request.AddDatastore(new Datastore(FakeHost.STORE, "store", location)));
        for (int number = 1; number <= hostCount; number++) {
            addHost(number);
        }
        every(100, 0, () -> feed(new Event.Tick(now(), Math.min(nanos, readUntilNanos))));
        run(3000);
    }

    private void addHost(int number) {
        HostId id = host(number);
        FakeHost host = new FakeHost(id, owners);
        host.renewedNanos = nanos;
        hosts.put(id, host);
        request(new Request.AddHost(inventory(number)));
        everywhere(500, 37L * number, () -> {
            if (host.power && host.agent && !host.managementCut && managerUp && nanos >= host.bootedNanos) {
                report(host);
            }
        });
        LeaseProfile lease = state.cluster().settings().lease();
        host.lease = lease;
        everywhere(lease.renewMillis(), 91L * number, () -> host.renew(nanos));
        everywhere(lease.renewMillis() / 2, 67L * number, () -> host.look(nanos, hosts.values()));
        everywhere(100, 7L * number, () -> host.guard(nanos));
    }

    private void report(FakeHost host) {
        if (!host.connected) {
            if (!admitted(host.id, host.hello())) {
                return;
            }
            host.connected = true;
            feed(new Event.HostConnected(now(), host.id, greeted.apply(host.hello())));
            host.heard(state.epoch(), state.stored().commit()); // From the Welcome.
        }
        feed(new Event.HostReported(now(), host.id, told.apply(host.id, host.report(nanos))));
    }

    /** A machine says Hello under a host's name; the manager's door lets it in, or not. */
    boolean admitted(HostId host, Hello hello) {
        boolean admitted = Core.admits(state, now(), host, hello);
        if (!admitted) {
            feed(new Event.HostClaimed(now(), host, hello));
        }
        return admitted;
    }

    static Cluster cluster(LeaseProfile lease) {
        Cluster cluster = Cluster.of(new ClusterId("c1"), "cluster");
        // So tests can count a host's room in whole VMs.
        return cluster.withSettings(cluster.settings().withLease(lease).withHostMemory(HostMemory.NONE));
    }

    /** A new cluster with hosts of today, whose leader has led for a while. */
    static World withDefaults(int hosts, int vms) {
        return withDefaults(hosts, vms, ISCSI);
    }

    static World withDefaults(int hosts, int vms, Datastore.Location location) {
        World world = new World(Cluster.of(new ClusterId("c1"), "cluster"), hosts, location);
        world.hosts.values().forEach(host -> host.watchdogMillis = host.lease.watchdogMillis());
        return world.withTwoLegs().withVms(vms);
    }

    /** Every host uses a second datastore, too. */
    void addSecondDatastore() {
        request(new Request.AddDatastore(
                new Datastore(FakeHost.SECOND, "second", new Datastore.Location.SharedPath("/second"))));
        for (Host host : List.copyOf(state.hosts().values())) {
            request(new Request.ChangeHost(new Host(
                    host.id(),
                    host.name(),
                    host.managementAddress(),
                    host.cpuCores(),
                    host.memoryBytes(),
                    host.bmc(),
                    host.leaseSlot(),
                    List.of(FakeHost.STORE, FakeHost.SECOND),
                    host.networks(),
                    host.admin())));
        }
        hosts.values().forEach(host -> host.usesSecond = true);
        run(2000);
    }

    void storageLocksOut() {
        Datastore store = state.datastores().get(FakeHost.STORE);
        request(new Request.ChangeDatastore(new Datastore(store.id(), store.name(), store.location(), "head", true)));
    }

    /** Every guest runs, and none was ever started again. */
    boolean firstRunsGoOn() {
        return state.placements().values().stream()
                .allMatch(placement -> placement.only(1) && runningOn(placement.vm()) != null);
    }

    /** From now on the hosts take grants and park. */
    World withTwoLegs() {
        hosts.values().forEach(host -> host.twoLegs = true);
        run(1500);
        return this;
    }

    static HostId host(int number) {
        return new HostId("host" + number);
    }

    static Host inventory(int number) {
        return new Host(
                host(number),
                "host" + number,
                "10.77.1." + (10 + number),
                0,
                0,
                new Bmc(Bmc.Kind.IPMI, "10.77.1." + (110 + number), 623, "admin", "bmc"),
                -1,
                List.of(FakeHost.STORE),
                List.of(new HostNetwork("net", "vmbr0", List.of("b0"))),
                AdminState.ENABLED);
    }

    static VmId vm(int number) {
        return new VmId("vm" + number);
    }

    static Vm machine(int number) {
        return new Vm(
                vm(number),
                "vm" + number,
                1,
                1L << 30,
                List.of(new Disk("d0", FakeHost.STORE, String.valueOf(number), 1L << 30, false)),
                List.of(new Nic("net", "52:54:00:00:%02x:%02x".formatted(number >> 8, number & 0xff))),
                Boot.FROM_DISK,
                RequestedState.STARTED,
                RestartPriority.MEDIUM,
                -1,
                HaSettings.DEFAULT);
    }

    World withVms(int count) {
        for (int number = 1; number <= count; number++) {
            request(new Request.AddVm(machine(number)));
        }
        run(3000);
        for (int number = 1; number <= count; number++) {
            assertThat(runningOn(vm(number))).as("vm" + number).isNotNull();
        }
        return this;
    }

    FakeHost at(int number) {
        return Objects.requireNonNull(hosts.get(host(number)));
    }

    Now now() {
        return new Now(nanos, 1_700_000_000_000L + wallStepMillis + nanos / MILLI);
    }

    @Nullable
    Rejected request(Request request) {
        return feed(new Event.Requested(now(), "tester", request)).rejected();
    }

    /** One step, its commit, its commands, and the invariants. */
    /** The manager tells the core that it has read nothing that came later. */
    long readUntilNanos = Long.MAX_VALUE;

    Step feed(Event event) {
        overheard.accept(event);
        State before = state;
        Step step = Core.step(state, event);
        Invariants.check(before, step);
        note(before, step);
        state = step.state();
        database.commit(step.changes());
        if (!step.changes().isEmpty()) {
            assertThat(state.stored()).as("changes tell everything").isEqualTo(database.stored);
        }
        step.changes()
                .forEach(change ->
                        trace.append(nanos / MILLI).append(' ').append(change).append('\n'));
        if (!step.changes().isEmpty() && stepsUntilCrash >= 0 && stepsUntilCrash-- == 0) {
            restartManager();
            return step;
        }
        if (step.changes().stream().anyMatch(Change.RaiseEpoch.class::isInstance)) {
            state = step.state().reload(database.stored);
            feed(new Event.BecameLeader(now(), database.row + 1));
            return step;
        }
        for (Command command : step.commands()) {
            commands.add(command);
            trace.append(nanos / MILLI).append(' ').append(command).append('\n');
            if (!lost.test(command)) {
                carryOut(command);
            }
        }
        return step;
    }

    private void note(State before, Step step) {
        for (Change change : step.changes()) {
            if (change instanceof Change.PutRecovery put) {
                var old = before.recoveries().get(put.recovery().vm());
                transitions.add((old == null ? "NONE" : old.stage()) + " to "
                        + put.recovery().stage());
            }
            if (change instanceof Change.RemoveRecovery remove) {
                transitions.add(before.recoveries().get(remove.vm()).stage() + " to NONE");
            }
        }
    }

    /** The manager is killed and starts again: only the database is left of it. */
    void restartManager() {
        managerUp = true;
        incarnation++;
        state = State.restore(database.stored);
        hosts.values().forEach(host -> host.connected = false);
        feed(new Event.BecameLeader(now(), database.row + 1));
    }

    /** The manager ends, its database is put back as it was then, and a manager starts with it. */
    void restoreBackup(StoredState then) {
        putBack(then);
        restartManager();
    }

    /** The same, and one host speaks to the new manager before that leads. */
    void restoreBackup(StoredState then, HostId early) {
        putBack(then);
        stopManager();
        managerUp = true;
        state = State.restore(database.stored);
        reportOf(early);
        feed(new Event.BecameLeader(now(), database.row + 1));
    }

    private void putBack(StoredState then) {
        database = new Database(then.cluster());
        database.stored = then;
        database.row = then.epoch();
    }

    void reportOf(HostId host) {
        report(hosts.get(host));
    }

    void stopManager() {
        managerUp = false;
        incarnation++;
        hosts.values().forEach(host -> host.connected = false);
    }

    void after(long millis, Runnable action) {
        queue.add(new Due(nanos + millis * MILLI, order++, incarnation, action));
    }

    private void every(long millis, long offset, Runnable action) {
        everywhere(millis, offset, () -> {
            if (managerUp) {
                action.run();
            }
        });
    }

    /** Goes on whatever happens to the manager. */
    private void everywhere(long millis, long offset, Runnable action) {
        queue.add(new Due(nanos + offset * MILLI, order++, -1, () -> {
            action.run();
            everywhere(millis, millis, action);
        }));
    }

    void run(long millis) {
        long until = nanos + millis * MILLI;
        while (!queue.isEmpty() && queue.peek().nanos() <= until) {
            Due due = queue.poll();
            nanos = Math.max(nanos, due.nanos());
            if (due.incarnation() == -1 || due.incarnation() == incarnation) {
                due.action().run();
                Invariants.oneWriter(hosts.values());
            }
        }
        nanos = until;
    }

    /** Goes on whatever happens to the manager, once. */
    void inTruth(long millis, Runnable action) {
        queue.add(new Due(nanos + millis * MILLI, order++, -1, action));
    }

    boolean reaches(FakeHost host) {
        return host.power && host.agent && host.connected && !host.managementCut;
    }

    void carryOut(Command command) {
        FakeHost host = Objects.requireNonNull(hosts.get(command.host()));
        if (command instanceof Command.ToAgent toAgent && !(command instanceof Command.Grant)) {
            if (toAgent.epoch() < host.highestEpoch) {
                after(10, () -> FakeStops.refuseOldEpoch(this, host, toAgent));
                return;
            }
            long commit = state.stored().commit();
            after(10, () -> {
                if (reaches(host)) {
                    host.heard(toAgent.epoch(), commit);
                }
            });
        }
        switch (command) {
            case Command.StartVm start -> after(startDelayMillis, () -> start(host, start));
            case Command.PrepareIncoming prepare ->
                after(40, () -> {
                    if (reaches(host)) {
                        feed(host.prepare(now(), prepare));
                    }
                });
            case Command.MigrateVm migrate -> after(20, () -> Migration.begin(this, host, migrate));
            case Command.ResumeVm resume ->
                after(20, () -> {
                    if (reaches(host)) {
                        feed(host.resume(now(), resume));
                    }
                });
            case Command.Grant grant ->
                after(10, () -> {
                    if (reaches(host)) {
                        host.granted(grant, nanos);
                    }
                });
            case Command.WakeVm wake ->
                after(20, () -> {
                    if (reaches(host)) {
                        host.wake(wake, nanos);
                    }
                });
            case Command.CancelMigration cancel ->
                after(20, () -> {
                    if (reaches(host)) {
                        host.cancelledTargets.merge(cancel.vm(), cancel.targetRun(), Math::max);
                        Migration.cancel(host, cancel.vm());
                    }
                });
            case Command.StopVm stop ->
                after(30, () -> {
                    if (reaches(host) && !host.stuck && stop.epoch() >= host.highestEpoch) {
                        FakeStops.carryOut(this, host, stop);
                    }
                });
            case Command.ReleaseLeases release -> after(20, () -> host.release(release));
            case Command.ProbePeer probe -> probe(host, probe);
            case Command.AcknowledgeEnded acknowledge ->
                after(10, () -> {
                    var status = host.ended.get(acknowledge.vm());
                    if (reaches(host) && status != null && status.run() == acknowledge.run()) {
                        host.ended.remove(acknowledge.vm());
                    }
                });
            case Command.WriteMailbox mail ->
                after(1500, () -> {
                    FakeHost target = Objects.requireNonNull(hosts.get(mail.target()));
                    if (reaches(host) && target.power && target.agent && !target.storageCut) {
                        target.mail(mail.mail(), nanos);
                    }
                });
            case Command.ToBmc toBmc -> bmcs.carryOut(host, toBmc);
            case Command.LockOut lock ->
                after(lockOutMillis, () -> {
                    boolean done = !storageDead && host.obeys(lock.operation());
                    host.lockedOut |= done;
                    feed(new Event.LockOutDone(
                            now(),
                            host.id,
                            lock.datastore().id(),
                            lock.operation(),
                            done,
                            done && arrayDrains,
                            "test"));
                });
            case Command.LetIn let ->
                after(lockOutMillis, () -> {
                    boolean done = !storageDead && host.obeys(let.operation());
                    host.lockedOut &= !done;
                    feed(new Event.LetInDone(now(), host.id, let.datastore().id(), let.operation(), done, ""));
                });
        }
    }

    private void start(FakeHost host, Command.StartVm start) {
        if (!reaches(host)) {
            return;
        }
        if (startFails.test(start.vm().id())) {
            host.highestEnded.merge(start.vm().id(), start.run(), Math::max);
            feed(new Event.CommandResult(
                    now(), host.id, start.operation(), Event.Outcome.FAILED, "no such kernel", true));
            return;
        }
        Event.CommandResult answer = host.start(now(), start);
        if (host.working.contains(start.vm().id())) {
            after(diskWorkMillis, () -> {
                if (host.working.contains(start.vm().id())) {
                    host.end(start.vm().id(), diskWorkFails ? EndCause.DISKS_FAILED : EndCause.DISKS_DONE);
                    host.ended.computeIfPresent(
                            start.vm().id(),
                            (vm, end) -> new VmStatus(vm, end.run(), end.state(), end.endCause(), diskWorkSays));
                    feed(answer);
                }
            });
            return;
        }
        if (!resultsLost) {
            feed(answer);
        }
    }

    private void probe(FakeHost prober, Command.ProbePeer probe) {
        FakeHost target = Objects.requireNonNull(hosts.get(probe.target()));
        boolean silent = !target.power || (target.managementCut && !target.peersReach);
        after(silent ? 500 : 20, () -> {
            if (reaches(prober)) {
                PeerAnswer answer =
                        silent ? PeerAnswer.SILENT : target.agent ? PeerAnswer.AGENT_ANSWERS : PeerAnswer.REFUSED;
                feed(new Event.PeerProbed(now(), prober.id, target.id, probe.operation(), answer));
            }
        });
    }

    /** The connection breaks in a way that the manager sees. */
    void disconnect(int number) {
        at(number).connected = false;
        feed(new Event.HostDisconnected(now(), host(number)));
    }

    @Nullable
    HostId runningOn(VmId vm) {
        for (FakeHost host : hosts.values()) {
            if (host.runs(vm)) {
                return host.id;
            }
        }
        return null;
    }

    Placement placement(int vm) {
        return Objects.requireNonNull(state.placements().get(vm(vm)));
    }

    /** VMs that run on a host, in truth. */
    List<VmId> on(int number) {
        return List.copyOf(at(number).running.keySet());
    }

    <C extends Command> List<C> sent(Class<C> type) {
        return commands.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Virtual milliseconds until the condition holds; fails after the limit. */
    long until(long limitMillis, BooleanSupplier condition) {
        long from = nanos;
        while (!condition.getAsBoolean()) {
            assertThat((nanos - from) / MILLI)
                    .as(() -> "condition within " + limitMillis + " ms; trace:\n" + tail())
                    .isLessThanOrEqualTo(limitMillis);
            run(10);
        }
        return (nanos - from) / MILLI;
    }

    String tail() {
        String all = trace.toString();
        return all.substring(Math.max(0, all.length() - 12_000));
    }
}
