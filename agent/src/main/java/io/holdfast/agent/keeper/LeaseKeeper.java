package io.holdfast.agent.keeper;

import io.holdfast.agent.lease.GuardedTools;
import io.holdfast.agent.lease.KeeperView;
import io.holdfast.agent.lease.LeaseAreas;
import io.holdfast.agent.state.LeaseMemory;
import io.holdfast.agent.state.RunJournal;
import io.holdfast.agent.state.StatusBoard;
import io.holdfast.agent.state.WelcomeMemory;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.storage.nfs.FileWrites;
import io.holdfast.agent.system.HostProcesses;
import io.holdfast.agent.system.ProcessWatch;
import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.agent.system.StorageSockets;
import io.holdfast.agent.system.WatchdogDevice;
import io.holdfast.protocol.agent.AgentStatus;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.KeeperStatus;
import io.holdfast.protocol.agent.ProcessId;
import io.holdfast.protocol.agent.RenewalStatus;
import io.holdfast.protocol.agent.Watchdog;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.OwnershipRecord;
import io.holdfast.protocol.lease.PlaneView;
import io.holdfast.protocol.lease.SlotRun;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process on which the promise of the lease hangs (safety argument, section 4). It renews the leases
 * ({@link LeaseRenewal}), reads the ownership records ({@link OwnersLook}), parks or kills VMs without a lease
 * ({@link SelfFence}), and feeds the watchdog ({@link WatchdogFeeder}). It goes on while the agent is stopped, upgraded
 * or broken. Its own death is what the watchdog is for.
 */
public final class LeaseKeeper implements LeaseRenewal.Surroundings, OwnersLook.Runs {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseKeeper.class);
    private static final long FOLLOW_NANOS = 200_000_000;
    /** QEMU gives an iSCSI connection up after 15 s at the earliest. */
    private static final long ORPHANS_NANOS = 2_000_000_000L;
    /** An agent posts with each report. After this silence, longer than a restart, the keeper speaks for the agent. */
    static final long AGENT_AWAY_NANOS = 10_000_000_000L;
    /** After this silence the agent is killed, so that systemd starts another one. No VM notices. */
    static final long AGENT_HUNG_NANOS = 60_000_000_000L;

    private final KeptLeases.Host host;
    private final StatusBoard board;
    private final WatchdogDevice watchdog;
    private final ProcessWatch watch = new ProcessWatch();
    private final StorageSockets sockets = new StorageSockets();
    private final NfsRequests nfs;
    private final LivingRuns runs;
    private final FirmwareEnds firmware;
    private final KeptLeases leases;
    private final Parking parking;
    private final SiteFreeze sites;
    private final KilledGuests killedGuests;
    private final SelfFence fence;
    private final WatchdogFeeder feeder;
    private final WatchdogTrial trial;
    private final SignOfLife sign;
    private final List<Thread> threads = new ArrayList<>();
    private volatile Welcome welcome;
    private volatile boolean started;
    private volatile boolean stopping;
    private long orphansNanos;
    private ProcessId killedAgent = ProcessId.getDefaultInstance();

    /**
     * @param bmcPath the device of the host's BMC; empty: no sign of life is given
     * @throws IOException when another keeper runs, or the host's files can't be read
     */
    public LeaseKeeper(KeptLeases.Host host, LeaseAreas areas, WatchdogDevice watchdog, String bmcPath)
            throws IOException {
        this.host = host;
        this.watchdog = watchdog;
        board = new StatusBoard(host.runDirectory(), host.hostId(), host.bootId());
        board.claimForKeeper();
        welcome = board.agent().hasWelcome()
                ? board.agent().getWelcome()
                : new WelcomeMemory(host.stateDirectory()).last();
        HostProcesses processes = new HostProcesses(host.hostId());
        leases = new KeptLeases(host, areas, this, this);
        nfs = new NfsRequests(board::agent, () -> welcome, leases::answers, this::changed);
        nfs.takeOver(board.keeper());
        runs = new LivingRuns(board::agent, () -> welcome, processes, watch, sockets, nfs);
        firmware = new FirmwareEnds(board.firmwareMarks(), runs, () -> isAway(board.agent()));
        parking = new Parking(
                board.keeper().getFrozenList(), () -> welcome, sockets, nfs, this::changed, host.bootNanos());
        sites = new SiteFreeze(board.keeper().getSiteFrozenList(), board::agent, this::changed, host.bootNanos());
        killedGuests = new KilledGuests(
                () -> welcome,
                sockets,
                nfs,
                FileWrites.Mounts::new,
                Thread.ofPlatform().daemon().name("nfs-direct")::start,
                this::changed);
        fence = new SelfFence(leases, runs, parking, sites, nfs, killedGuests, this::changed, host.bootNanos());
        FormerIdentity former = new FormerIdentity(processes, watchdog);
        feeder = new WatchdogFeeder(
                watchdog,
                () -> former.fenced() && fence.uncovered().isEmpty(),
                () -> watchdog.path().isEmpty() ? 0 : welcome.getLease().getWatchdogMillis(),
                host.bootNanos());
        trial = new WatchdogTrial(host, watchdog, feeder, () -> runs.all().isEmpty(), this::changed);
        sign = new SignOfLife(
                SignOfLife.at(bmcPath),
                () -> welcome,
                () -> board.agent().getAnsweredNanos(),
                this::passes,
                host.bootNanos());
    }

    /** Grows while the keeper works. Either loop will do: to park hundreds of VMs keeps the first one busy. */
    long passes() {
        return fence.passes() + feeder.passes();
    }

    /** Returns when everything runs. */
    public void start() throws IOException {
        daemon("vm-watch", watch);
        runs.search();
        parking.review(runs.all());
        forgetLostLeases();
        leases.configure(welcome);
        feeder.feed();
        // Only now is the status whole. Half a status would tell the agent of lost leases and an unarmed watchdog.
        started = true;
        changed();
        daemon("self-fence", fence);
        daemon("watchdog", feeder);
        daemon("nfs-requests", nfs);
        daemon("killed-guests", killedGuests);
        daemon("sign-of-life", sign);
        daemon("vm-search", runs);
        daemon("firmware-ends", firmware);
        daemon("former-trial", trial::disownFormer);
        daemon("agent", () -> {
            while (!stopping) {
                sockets.review();
                preventOrphans();
                followAgent();
                runs.settle();
                trial.look();
                LockSupport.parkNanos(FOLLOW_NANOS);
            }
        });
        LOG.info("host {} boot {}: lease keeper runs", host.hostId(), host.bootId());
    }

    private void daemon(String name, Runnable work) {
        threads.add(Thread.ofPlatform().daemon().name(name).start(work));
    }

    /** What the former keeper has lost stays lost, also if longer lease times have arrived since. */
    private void forgetLostLeases() throws IOException {
        KeeperView before = new KeeperView(board, host.bootNanos());
        for (RenewalStatus former : board.keeper().getLeasesList()) {
            LeaseMemory memory = host.memory(former.getStatus().getDatastoreId());
            boolean lost = !before.held(former.getStatus().getDatastoreId());
            if (lost
                    && memory.renewed()
                            .filter(last -> last.lastStartNanos() < former.getLossNanos())
                            .isPresent()) {
                memory.forgetRenewal();
            }
        }
    }

    private void followAgent() {
        long now = host.bootNanos().getAsLong();
        AgentStatus agent = board.agent();
        if (agent.hasWelcome() && !agent.getWelcome().equals(welcome)) {
            welcome = agent.getWelcome();
            leases.configure(welcome);
        }
        agent.getMailboxAcknowledgedMap()
                .forEach((id, command) -> leases.find(id).ifPresent(lease -> lease.acknowledgeMailbox(command)));
        changed();
        if (agent.hasProcess()
                && now - agent.getWrittenNanos() > AGENT_HUNG_NANOS
                && !agent.getProcess().equals(killedAgent)) {
            killedAgent = agent.getProcess();
            QemuProcesses.kill(killedAgent.getPid(), killedAgent.getStartTicks());
            LOG.warn("the agent has been silent for a minute, and is killed if it still lives; VMs run on");
        }
    }

    /**
     * In a long pause of the storage, QEMU gives its connection up and dials again. The kernel would keep the old one
     * with its writes: they could land after newer ones, and the run could neither be parked nor be proven to have
     * ended.
     */
    private void preventOrphans() {
        long now = host.bootNanos().getAsLong();
        if (now - orphansNanos >= ORPHANS_NANOS) {
            orphansNanos = now;
            runs.all().stream()
                    .filter(run -> !parking.holds(run)
                            && !run.getDatastoresList().stream().allMatch(leases::answers))
                    .filter(run -> run.getProcess().getPid() != 0)
                    .forEach(run -> {
                        ProcessId process = run.getProcess();
                        sockets.follow(process, Drivers.ports(welcome, run.getDatastoresList()));
                        QemuProcesses.leaveNoOrphans(process.getPid(), process.getStartTicks());
                    });
        }
    }

    /** An orderly stop touches no VM. The watchdog stays armed while one lives. */
    public void stop() {
        stopping = true;
        // Before the look at the runs: either the agent sees this and starts nothing, or its new run is seen here.
        changed();
        feeder.stop();
        runs.settle();
        if (runs.all().isEmpty()) {
            watchdog.disarm();
            changed();
        } else {
            LOG.warn("stopping while VMs run; they are lost unless a lease keeper starts within seconds");
        }
        sign.stop();
        trial.awaitEnd();
        leases.close();
        watch.stop();
        threads.forEach(Thread::interrupt);
    }

    @Override
    public synchronized void changed() {
        if (started) {
            KeeperStatus.Builder status = KeeperStatus.newBuilder()
                    .setWrittenNanos(host.bootNanos().getAsLong())
                    .setStopping(stopping || trial.underWay())
                    .setFollowsAnnouncements(true)
                    .setHeedsFirmwareMarks(true)
                    .setKeepsSiteLeases(true)
                    .addAllSiteFrozen(sites.list())
                    .addAllKilled(fence.killed())
                    .addAllFrozen(parking.list())
                    .addAllKilledRetaining(killedGuests.list())
                    .addAllHarmless(runs.harmless())
                    .addAllSending(sockets.sending())
                    .setWatchdog(Watchdog.newBuilder()
                            .setArmed(watchdog.armed())
                            .setPath(watchdog.path())
                            .setTimeoutMillis(watchdog.timeoutMillis())
                            .setIdentity(watchdog.identity()));
            leases.addTo(status);
            nfs.addTo(status);
            board.post(status);
        }
    }

    @Override
    public boolean vmsAlive(String datastoreId) {
        return runs.all().stream()
                .anyMatch(run -> run.getDatastoresList().contains(datastoreId) && !parking.parked(run));
    }

    @Override
    public OptionalLong granted(String datastoreId, long generation) {
        return board.granted(datastoreId, generation);
    }

    @Override
    public boolean admitted() {
        return board.agent().getAdmitted();
    }

    private boolean isAway(AgentStatus agent) {
        return host.bootNanos().getAsLong() - agent.getWrittenNanos() > AGENT_AWAY_NANOS;
    }

    /** The agent knows why a run has ended, so the keeper names an end itself only while the agent is away. */
    @Override
    public LeaseRenewal.Contents contents() {
        AgentStatus agent = board.agent();
        boolean away = isAway(agent);
        Set<RunId> ended = away ? firmware.tellable() : Set.of();
        List<SlotRun> listed = new ArrayList<>();
        agent.getRunsList().stream()
                .filter(run -> !GuardedTools.isTool(run))
                .forEach(run -> listed.add(new SlotRun(run.getVmId(), run.getRun(), ended.contains(RunId.of(run)))));
        agent.getEndedList().forEach(run -> listed.add(new SlotRun(run.getVmId(), run.getRun(), true)));
        return away
                ? new LeaseRenewal.Contents(PlaneView.UNKNOWN, PlaneView.UNKNOWN, listed)
                : new LeaseRenewal.Contents(
                        PlaneView.of(agent.getManagement()), PlaneView.of(agent.getBusiness()), listed);
    }

    @Override
    public List<GuardedRun> on(String datastoreId) {
        return runs.all().stream()
                .filter(run -> run.getOwnershipIndex() != RunJournal.NO_INDEX
                        && run.getDatastoresList().contains(datastoreId))
                .toList();
    }

    @Override
    public void superseded(GuardedRun run, OwnershipRecord by) {
        fence.kill(
                runs.all().stream()
                        .filter(each -> RunId.of(each).equals(RunId.of(run)))
                        .toList(),
                // A later start beside a parked run shows no wrong proof.
                parking.parked(run) ? EndCause.END_CAUSE_SELF_FENCED : EndCause.END_CAUSE_SUPERSEDED,
                "the ownership record shows run " + by.run() + " of host " + by.hostId());
    }
}
