package io.holdfast.manager;

import io.holdfast.core.Alarm;
import io.holdfast.core.State;
import io.holdfast.manager.availability.readiness.AdmissionControl;
import io.holdfast.manager.availability.readiness.HostSights;
import io.holdfast.manager.availability.readiness.OwnFiles;
import io.holdfast.manager.availability.readiness.ReadinessDesk;
import io.holdfast.manager.compute.vms.UniqueNames;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.engine.BacklogAlarm;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.engine.CommandRunner;
import io.holdfast.manager.frame.folders.Folders;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.Doorkeeper;
import io.holdfast.manager.frame.http.GrantWords;
import io.holdfast.manager.frame.http.RestServer;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.WriteRate;
import io.holdfast.manager.frame.http.Writes;
import io.holdfast.manager.frame.leadership.LeadershipView;
import io.holdfast.manager.frame.leadership.Leading;
import io.holdfast.manager.frame.leadership.SupervisorWatch;
import io.holdfast.manager.frame.link.AgentConfigurations;
import io.holdfast.manager.frame.link.AgentLink;
import io.holdfast.manager.frame.link.AgentLinkServer;
import io.holdfast.manager.frame.link.AgentListener;
import io.holdfast.manager.frame.link.CephRequests;
import io.holdfast.manager.frame.link.CommandSigner;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.link.HostSessions;
import io.holdfast.manager.frame.link.LateLink;
import io.holdfast.manager.frame.link.SlotKeys;
import io.holdfast.manager.frame.link.VmCopies;
import io.holdfast.manager.frame.power.PowerControl;
import io.holdfast.manager.frame.store.DeposedException;
import io.holdfast.manager.frame.store.Ledger;
import io.holdfast.manager.frame.store.SecretBox;
import io.holdfast.manager.frame.tasks.Tasks;
import io.holdfast.manager.frame.view.AlarmObjects;
import io.holdfast.manager.frame.view.DatabaseWatch;
import io.holdfast.manager.frame.view.EventHub;
import io.holdfast.manager.frame.view.InventoryView;
import io.holdfast.manager.frame.view.LastSamples;
import io.holdfast.manager.frame.view.LiveView;
import io.holdfast.manager.frame.view.PowerMonitor;
import io.holdfast.manager.frame.view.PowerRelay;
import io.holdfast.manager.frame.view.RestViews;
import io.holdfast.manager.frame.view.Sightings;
import io.holdfast.manager.frame.view.StoryView;
import io.holdfast.manager.frame.view.VmView;
import io.holdfast.manager.frame.work.Alarms;
import io.holdfast.manager.frame.work.SteadyClock;
import io.holdfast.manager.frame.work.Workers;
import io.holdfast.manager.infrastructure.performance.PerformanceHistory;
import io.holdfast.manager.interchange.vsphere.ImportRecords;
import io.holdfast.manager.management.arbiter.ArbiterPlacer;
import io.holdfast.manager.management.arbiter.ArbiterSights;
import io.holdfast.manager.management.healing.Healer;
import io.holdfast.manager.management.pair.SetupProgram;
import io.holdfast.manager.monitoring.replay.FailoverRecords;
import io.holdfast.manager.monitoring.status.ManagerIdentity;
import io.holdfast.manager.network.switches.GuestFilters;
import io.holdfast.manager.protection.backups.BackupRecords;
import io.holdfast.manager.protection.backups.OverlayRuns;
import io.holdfast.manager.security.access.AuditTrail;
import io.holdfast.manager.security.access.ClusterSecret;
import io.holdfast.manager.security.access.People;
import io.holdfast.manager.security.access.WebCertificate;
import io.holdfast.manager.security.encryption.LockedKeys;
import io.holdfast.manager.security.keys.DataKeys;
import io.holdfast.manager.security.pki.HostCertificates;
import io.holdfast.manager.security.pki.LazyAuthority;
import io.holdfast.manager.security.pki.ManagerNames;
import io.holdfast.manager.security.renewal.CertificateRenewal;
import io.holdfast.manager.security.taskaudit.TaskEnds;
import io.holdfast.protocol.agent.Arbiter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One whole manager: database, loops, agent link, BMC driver and REST. They are closed in reverse order. There is no
 * static state, so several managers can run in one JVM.
 */
public final class Manager implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Manager.class);
    private static final long TICK_MILLIS = 100;
    private static final Duration PROBE_LIMIT = Duration.ofSeconds(10);

    private final World world;
    private final Ledger ledger;
    private final Clusters clusters = new Clusters();
    private final LateLink link;
    private final AgentConfigurations configurations;
    private final LiveView live;
    private final CommandRunner runner;
    private final Thread ticks;
    private final Workers workers;
    private final EventHub hub;
    private final ArbiterSights arbiters;
    private final PerformanceHistory performance;
    private final ReadinessDesk readiness;
    /** Null while it is being made: the loops begin before. */
    private volatile @Nullable ArbiterPlacer arbiter;

    private final Healer healer;
    private final Tasks tasks;
    private final AgentLink agents;
    private final CertificateRenewal renewal;
    private final RestServer rest;
    private final People people;
    private final @Nullable WebCertificate certificate;
    private final Leading leading;
    private final LeadershipView leadership;

    /**
     * What a manager takes from outside; tests give other ones.
     *
     * @param clock monotonic and wall clock
     * @param ledger owned and closed by the manager
     * @param agentLink makes the agent link; closed by the manager if it can be
     * @param end ends the process; called once
     * @param pair what makes it one of a pair; null: it is a single manager and leads at once
     * @param guard held while the manager lives and closed last, such as the lock on its directory
     */
    public record World(
            SteadyClock clock,
            Ledger ledger,
            String databaseKind,
            PowerControl power,
            AgentLinkFactory agentLink,
            Consumer<End> end,
            Leading.@Nullable Pair pair,
            AutoCloseable guard) {}

    /** Why a manager's process has to end by itself. */
    public enum End {
        /** Another process leads in the place of a single manager. */
        DEPOSED(4),
        /** The database has refused every write for long. */
        DATABASE_REFUSES(5);

        private final int exitCode;

        End(int exitCode) {
            this.exitCode = exitCode;
        }

        /** The process's exit code. 3 is the Java runtime's own: out of memory. */
        public int exitCode() {
            return exitCode;
        }
    }

    /** Makes the agent link. */
    public interface AgentLinkFactory {
        AgentLink open(LazyAuthority authority, List<String> names, InetSocketAddress address, AgentListener listener)
                throws IOException, GeneralSecurityException;
    }

    /** The agent link over the network. */
    public static final AgentLinkFactory NETWORK =
            (authority, names, address, listener) -> new AgentLinkServer(address, authority, names, listener);

    /** Starts everything: when it returns, it answers, and a single manager leads. */
    public Manager(ManagerSettings settings, World world) throws IOException, GeneralSecurityException {
        this.world = world;
        this.ledger = world.ledger();
        workers = new Workers(world.clock(), this::tell);
        workers.yieldWhile(clusters::busy);
        arbiters = new ArbiterSights(this::wallMillis);
        ClusterSecret secret = ClusterSecret.read(settings.state().resolve("pki/secrets.key"));
        SecretBox box = SecretBox.openOrCreate(settings.state().resolve("pki/secrets.key"));
        DataKeys keys = new DataKeys(ledger, box, this::epoch);
        link = new LateLink(box, keys);
        CommandSigner signer = new CommandSigner(secret.mailboxSeed());
        configurations = new AgentConfigurations(
                settings.managerId(),
                settings.advertise(),
                world.pair() != null,
                signer.publicKey(),
                new SlotKeys(secret::slotKey),
                box,
                this::arbiterOf,
                settings.state());
        LazyAuthority authority = new LazyAuthority(
                settings.state().resolve("pki"),
                () -> Instant.now().plusMillis(world.clock().aheadMillis()));
        Sightings sightings = new Sightings(this::wallMillis);
        HostSights hostSights = new HostSights(world.clock()::systemWallMillis);
        readiness = new ReadinessDesk(new ReadinessDesk.Parts(
                clusters,
                world.clock(),
                version(),
                world.pair() == null ? null : world.pair().supervisor(),
                () -> Optional.ofNullable(arbiter),
                sightings,
                hostSights,
                new OwnFiles(settings.state()),
                this::webCertificateEnds));
        Folders folders = new Folders(ledger, this::epoch);
        clusters.limitBy((before, requests, after) -> {
            new UniqueNames(clusters).require(before, requests);
            folders.require(before, requests, after);
        });
        FailoverRecords records =
                new FailoverRecords(settings.state(), version(), settings.managerId(), secret.recordSeed());
        if (settings.failoverRecords()) {
            clusters.recordTo(records::take);
        }
        LastSamples samples = new LastSamples();
        RestViews views = new RestViews(
                new InventoryView(sightings),
                new VmView(sightings, samples, readiness::protection, folders::known),
                new StoryView(ledger));
        hub = new EventHub(UUID.randomUUID().toString().substring(0, 8), workers::nanos);
        live = new LiveView(hub, clusters::states, views.inventory(), views.vms(), views.story(), workers);
        PowerRelay relay = new PowerRelay();
        HostCalls calls = new HostCalls(link, PROBE_LIMIT, world.clock());
        runner = new CommandRunner(link, signer, world.power(), new CephRequests(calls), ledger, world.clock(), relay);
        PowerMonitor monitor =
                new PowerMonitor(clusters, world.power(), runner::access, runner.signs(), sightings, live, workers);
        relay.to(monitor);
        configurations.readSignsOf(world.power()::readsSign);
        DatabaseWatch database = new DatabaseWatch(
                ledger, clusters, live, this::wallMillis, () -> world.end().accept(End.DATABASE_REFUSES));
        HostSessions sessions = new HostSessions(link, PROBE_LIMIT, world.clock());
        performance = new PerformanceHistory(settings.state(), world.clock(), samples);
        AgentRouter router = new AgentRouter(
                configurations,
                clusters,
                calls,
                sessions,
                arbiters,
                hostSights,
                world.clock(),
                new HostCertificates(ledger, workers),
                performance,
                settings.agents(),
                link);
        router.results(runner);
        Leading.Pair pair = world.pair();
        Supplier<SupervisorWatch.Sight> supervisor = pair == null ? () -> SupervisorWatch.NONE : pair.supervisor();
        SetupProgram setup = new SetupProgram(
                settings.supervisorProgram(), settings.supervisorState(), world.clock()::systemWallMillis);
        leading = new Leading(
                new Leading.Node(
                        settings.managerId(),
                        world.clock(),
                        ledger,
                        pair,
                        () -> world.end().accept(End.DEPOSED)),
                clusters,
                runner,
                new VmCopies(link, calls, box),
                hub,
                live,
                state -> configurations.sendAll(state, link));
        leadership = leading.view();
        LockedKeys lockedKeys = new LockedKeys(keys, clusters, link);
        if (pair == null) {
            // Before any host can report.
            keys.refresh(false);
            boolean _ = lockedKeys.tell();
        }
        BackupRecords backups = new BackupRecords(ledger, leadership);
        ImportRecords imports = new ImportRecords(ledger, leadership, box);
        runner.completeStartsBy(
                new OverlayRuns(backups, box, imports::remote)::complete,
                new GuestFilters(hostSights.switches())::addTo);
        arbiter = new ArbiterPlacer(new ArbiterPlacer.Parts(
                leadership,
                ledger,
                clusters,
                arbiters,
                supervisor,
                setup::running,
                world.clock(),
                () -> clusters.states().forEach(leading::tellAgents),
                (state, lines) -> live.stepped(state, List.of(), lines),
                leading::inDoubt));
        healer = new Healer(new Healer.Parts(
                leadership,
                ledger,
                box,
                supervisor,
                arbiter,
                setup,
                workers,
                () -> clusters.states().forEach(leading::tellAgents)));
        arbiter.follow(healer::roster);
        configurations.follow(healer::roster);
        agents = world.agentLink()
                .open(authority, ManagerNames.of(settings.agents(), settings.advertise()), settings.agents(), router);
        link.open(agents);
        int agentPort = agents instanceof AgentLinkServer server
                ? server.port()
                : settings.agents().getPort();
        secret.writeRootKey(settings.state());
        renewal = new CertificateRenewal(new CertificateRenewal.Parts(
                authority, ledger, box, leadership, clusters, agents, supervisor, setup::running, this::wallMillis));
        List<String> names = settings.names().stream().map(name -> name + ":0").toList();
        certificate = settings.https()
                ? new WebCertificate(ledger, box, authority, ManagerNames.of(settings.listen(), names))
                : null;
        people = People.of(ledger, leadership, secret, box, settings.separateDuties(), world.clock());
        ManagerIdentity identity = new ManagerIdentity(
                version(), settings.managerId(), world.databaseKind(), wallMillis(), this::wallMillis);
        AuditTrail audit =
                new AuditTrail(ledger, leadership, this::wallMillis, secret.auditKey(settings.state(), pair != null));
        Alarms alarms = new Alarms(this::wallMillis, this::tell);
        alarms.add(workers::alarms);
        alarms.add(world.clock()::alarms);
        // A database that refuses holds the loops up too, and has its own alarm.
        BacklogAlarm backlog =
                new BacklogAlarm(() -> clusters.behind() && ledger.refusedMillis() == 0, alarms.standing());
        tasks = new Tasks(ledger, leadership, clusters, workers, new TaskEnds(audit)::ended);
        Frame frame = new Frame(
                clusters,
                ledger,
                leadership,
                box,
                keys,
                link,
                calls,
                sessions,
                runner.formerRuns(),
                world.power(),
                workers,
                alarms,
                tasks,
                folders,
                hub,
                views,
                new Directory(clusters),
                new Writes(ledger, secret, tasks, new AdmissionControl(readiness)),
                new Doorkeeper(
                        people.signIn(),
                        audit,
                        new GrantWords(clusters, folders, ledger),
                        settings.signIn(),
                        new WriteRate(settings.writesPerMinute(), workers::nanos)),
                new ArrayList<>());
        Features features = new Features(
                leading,
                supervisor,
                arbiter,
                healer,
                setup,
                monitor,
                database,
                readiness,
                performance,
                backups,
                imports,
                authority,
                renewal,
                people,
                audit,
                records,
                lockedKeys,
                certificate);
        rest = features.serve(
                frame,
                settings,
                identity,
                () -> configurations.nodes(
                        ManagerNames.advertised(settings.agents(), agentPort, settings.advertise())));
        live.start();
        people.directory().start(workers);
        arbiter.start(workers);
        healer.start();
        tasks.start(task -> hub.publish("task", task));
        renewal.start(workers);
        ticks = leading.startTicks(Duration.ofMillis(TICK_MILLIS), agents);
        workers.every("backlog", Duration.ofSeconds(1), backlog::look);
        workers.every("database-watch", Duration.ofMillis(TICK_MILLIS), database::look);
        workers.every("power-monitor", Duration.ofSeconds(1), monitor::pause, () -> {
            clusters.states().forEach(runner.passwords()::readAhead);
            monitor.round();
        });
        workers.every("sign-of-life", Duration.ofSeconds(1), monitor::seekSigns);
        workers.every(
                "agent-greetings",
                Duration.ofSeconds(5),
                () -> clusters.states().stream()
                        .filter(state -> configurations.outdated(state, link))
                        .forEach(leading::tellAgents));
        performance.start(workers);
        readiness.start(workers);
        LOG.info(
                "{}: REST on port {}, agents on port {}, {} hosts",
                pair == null ? "Leads in epoch " + epoch() : "One of a pair",
                rest.port(),
                agentPort,
                hosts());
        if (settings.signIn() && pair == null && people.accounts().all().isEmpty()) {
            LOG.info("Nobody can sign in yet. As root, on this machine: \"holdfast account link admin\" prints a link");
        }
        leading.compete();
    }

    private @Nullable Long webCertificateEnds() {
        return certificate == null ? null : certificate.installedEnds();
    }

    private int hosts() {
        return clusters.states().stream()
                .mapToInt(state -> state.hosts().size())
                .sum();
    }

    private void tell(Alarm alarm, boolean active) {
        List<State> states = clusters.states();
        if (active && !states.isEmpty()) {
            live.alarm(AlarmObjects.home(states, alarm), alarm, true);
        } else {
            // Its object may be gone, and with it the way to its cluster.
            states.forEach(state -> live.alarm(state, alarm, false));
        }
    }

    /** Every operation of the management interface. */
    public List<Route> routes() {
        return rest.routes();
    }

    /** See {@link People#firstLink}. */
    Optional<String> firstLink() throws DeposedException {
        return people.firstLink(wallMillis());
    }

    Tasks tasks() {
        return tasks;
    }

    /** Port of REST. */
    public int restPort() {
        return rest.port();
    }

    /** Port of the agent link; 0 when it isn't the network's. */
    public int agentPort() {
        return agents instanceof AgentLinkServer server ? server.port() : 0;
    }

    /** The clusters that this manager looks after. */
    public Clusters clusters() {
        return clusters;
    }

    /** The epoch in which this manager leads. */
    public long epoch() {
        return leadership.epoch();
    }

    /** Whether this manager leads. */
    public LeadershipView leadership() {
        return leadership;
    }

    private long wallMillis() {
        return world.clock().get().wallMillis();
    }

    /** As its start script has read it from the installation or the checkout. */
    static String version() {
        return System.getProperty("holdfast.version", "unknown");
    }

    @Override
    public void close() {
        leading.giveUpLeadership();
        ticks.interrupt();
        workers.close();
        healer.close();
        live.close();
        rest.close();
        close(agents, "agent link");
        clusters.all().forEach(ClusterLoop::close);
        ledger.close();
        close(world.guard(), "lock");
    }

    private static void close(@Nullable Object part, String name) {
        if (part instanceof AutoCloseable closeable) {
            try {
                closeable.close();
            } catch (Exception failure) {
                LOG.warn("The {} did not close: {}", name, failure.getMessage());
            }
        }
    }

    private @Nullable Arbiter arbiterOf(long asked) {
        ArbiterPlacer placer = arbiter;
        return placer == null ? null : placer.told(asked);
    }
}
