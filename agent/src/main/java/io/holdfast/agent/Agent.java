package io.holdfast.agent;

import static io.holdfast.agent.Workers.daemon;

import io.grpc.ChannelCredentials;
import io.holdfast.agent.arbiter.ArbiterKeeper;
import io.holdfast.agent.backup.BackupJobs;
import io.holdfast.agent.datastore.DatastoreSpace;
import io.holdfast.agent.drill.DrillRuns;
import io.holdfast.agent.fence.AgentStatusWriter;
import io.holdfast.agent.fence.LostRuns;
import io.holdfast.agent.fence.Mailbox;
import io.holdfast.agent.lease.DatastoreLease;
import io.holdfast.agent.lease.KeeperView;
import io.holdfast.agent.lease.LeaseAreas;
import io.holdfast.agent.lease.Leases;
import io.holdfast.agent.libvirt.LibVirtConnection;
import io.holdfast.agent.libvirt.LibVirtTuning;
import io.holdfast.agent.link.CommandDesk;
import io.holdfast.agent.link.CommandDesk.Work;
import io.holdfast.agent.link.DeviceLook;
import io.holdfast.agent.link.HardwareLook;
import io.holdfast.agent.link.ManagerBackups;
import io.holdfast.agent.link.ManagerChannels;
import io.holdfast.agent.link.ManagerLink;
import io.holdfast.agent.link.ManagerLinks;
import io.holdfast.agent.link.OwnCertificate;
import io.holdfast.agent.link.PeerProbe;
import io.holdfast.agent.link.ReportContent;
import io.holdfast.agent.link.Reporter;
import io.holdfast.agent.link.Screens;
import io.holdfast.agent.link.SlotReports;
import io.holdfast.agent.link.StateDisk;
import io.holdfast.agent.link.SupportReport;
import io.holdfast.agent.link.VmCopies;
import io.holdfast.agent.network.HostNetworks;
import io.holdfast.agent.network.Switches;
import io.holdfast.agent.passthrough.Device;
import io.holdfast.agent.qualify.Measurements;
import io.holdfast.agent.replication.Replication;
import io.holdfast.agent.state.BootRecord;
import io.holdfast.agent.state.EpochMemory;
import io.holdfast.agent.state.LeaseMemory;
import io.holdfast.agent.state.ManagerMemory;
import io.holdfast.agent.state.RunJournal;
import io.holdfast.agent.state.StatusBoard;
import io.holdfast.agent.state.WatchdogTrialFiles;
import io.holdfast.agent.state.WelcomeMemory;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.storage.nfs.NfsParking;
import io.holdfast.agent.storage.san.VolumeGroups;
import io.holdfast.agent.system.HostFacts;
import io.holdfast.agent.system.HostProcesses;
import io.holdfast.agent.system.LibC;
import io.holdfast.agent.system.Machine;
import io.holdfast.agent.system.ProcessWatch;
import io.holdfast.agent.system.ServiceManager;
import io.holdfast.agent.tracking.ChangeTracking;
import io.holdfast.agent.usage.UsageMeter;
import io.holdfast.agent.usage.UsageSampler;
import io.holdfast.agent.vm.Adoption;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.GuestHeartbeats;
import io.holdfast.agent.vm.HaltedGuests;
import io.holdfast.agent.vm.HungLibvirtd;
import io.holdfast.agent.vm.Hypervisor.Domain;
import io.holdfast.agent.vm.Hypervisor.GuestState;
import io.holdfast.agent.vm.Inventory;
import io.holdfast.agent.vm.IoErrors;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.agent.vm.RunEnds;
import io.holdfast.agent.vm.RunFirmware;
import io.holdfast.agent.vm.StorageWaits;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.agent.vm.Waking;
import io.holdfast.agent.vm.live.Devices;
import io.holdfast.agent.vm.live.GuestClocks;
import io.holdfast.agent.vm.live.GuestFactsWatch;
import io.holdfast.agent.vm.live.GuestMemory;
import io.holdfast.agent.vm.live.GuestProbes;
import io.holdfast.agent.vm.live.GuestRescue;
import io.holdfast.agent.vm.live.LiveSnapshots;
import io.holdfast.agent.vm.live.LiveTuning;
import io.holdfast.agent.vm.live.ThinDisks;
import io.holdfast.agent.vm.migration.MigrationSource;
import io.holdfast.agent.vm.migration.MigrationTarget;
import io.holdfast.agent.vm.tuning.HugePages;
import io.holdfast.protocol.agent.AgentMessage;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.Grant;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.UplinkStatus;
import io.holdfast.protocol.agent.VmCopy;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.MailboxRecord;
import io.holdfast.protocol.lease.PlaneView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts of the agent put together. Order of the start: what is remembered, the processes that live, the lease
 * keeper, then everything that talks. The keeper is a process of its own, so VMs run on without the agent.
 */
public final class Agent implements ManagerLink.Receiver, Leases.Listener, LibVirtConnection.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

    private final AgentConfiguration configuration;
    private final BootRecord boot;
    private final EpochMemory epochs;
    private final WelcomeMemory welcomes;
    private final RunJournal journal;
    private final LocalRuns localRuns = new LocalRuns();
    private final HungLibvirtd libvirtd;
    private final ProcessWatch watch = new ProcessWatch();
    private final HostFacts facts = new HostFacts();
    private final boolean kvm = HostFacts.kvmUsable();
    private final ExecutorService vmWorkers = Workers.bounded("vm", 8);
    private final ExecutorService diskWorkers = Workers.bounded("disk", 8);
    private final ExecutorService memoryWorkers = Workers.bounded("memory", GuestMemory.AT_A_TIME);
    private final ExecutorService endWorkers = Workers.bounded("vm-end", 16);
    private final ExecutorService graceWorkers = Workers.bounded("vm-grace", 128);
    private final ExecutorService mailWorkers = Workers.bounded("mail", 4);
    private final ExecutorService probeWorkers = Workers.bounded("probe", 16);
    private final ExecutorService guestWorkers = Workers.bounded("guest-probe", 32);
    /** Each of up to eight moves holds one, and so does the settling of one that has ended. */
    private final ExecutorService migrationWorkers = Workers.bounded("migration", 16);

    private final Leases leases;
    private final RunEnds ends;
    private final Adoption adoption;
    private final LibVirtConnection hypervisor;
    private final IoErrors ioErrors;
    private final ThinDisks thinDisks;
    private final Inventory inventory;
    private final HaltedGuests halted;
    private final GuestHeartbeats heartbeats;
    private final Machine machine = Machine.read();
    private final Networks networks;
    private final VmCommands vms;
    private final Waking waking;
    private final LiveSnapshots snapshots;
    private final GuestMemory saved;
    private final ChangeTracking tracking;
    private final Replication replication;
    private final ExecutorService orderWorker = Workers.bounded("replicate", 1);
    private final BackupJobs backups;
    private final DrillRuns drills;
    private final Devices devices;
    private final LiveTuning tuning;
    private final GuestClocks clocks;
    private final GuestFactsWatch guests;
    private final GuestProbes probes;
    private final GuestRescue rescue;
    private final UsageMeter liveUsage;
    private final Switches switches;
    private final HostNetworks hostNetworks;
    private final MigrationTarget target;
    private final MigrationSource source;
    private final Measurements measurements;
    private final Mailbox mailbox;
    private final VmCopies copies;
    private final KeeperView keeper;
    private final AgentStatusWriter status;
    private final StorageWork storage;
    private final Screens screens;
    private final DatastoreSpace space;
    private final StateDisk stateDisk;
    private final ManagerBackups managerBackups;
    private final HardwareLook hardware;
    private final DeviceLook passthrough =
            new DeviceLook(Device.SYSFS, localRuns, LibC::bootNanos, Workers.bounded("devices", 1));
    private final ArbiterKeeper arbiter;
    private final LeaderWord leaderWord;
    private final CommandDesk desk;
    private final ManagerLinks links;
    private final Reporter reporter;
    private final SlotReports slots;
    private volatile List<UplinkStatus> uplinks = List.of();
    private volatile boolean admitted;
    private @Nullable PeerProbe probe;
    private final OwnCertificate certificate;
    private volatile @Nullable ManagerChannels channels;
    private final MigrationPort migrations;

    public Agent(AgentConfiguration configuration) throws IOException {
        this.configuration = configuration;
        certificate = new OwnCertificate(
                configuration.certificateAuthority(), configuration.certificate(), configuration.key());
        Files.createDirectories(configuration.stateDirectory());
        Files.createDirectories(configuration.runDirectory());
        HugePages pages = new HugePages(configuration.runDirectory());
        hardware = new HardwareLook(Path.of("/sys"), LibC::bootNanos, Workers.bounded("hardware", 1), pages::raised);
        boot = BootRecord.read(configuration.bootIdFile(), configuration.runDirectory());
        StatusBoard board = new StatusBoard(configuration.runDirectory(), configuration.hostId(), boot.bootId());
        board.claimForAgent();
        keeper = new KeeperView(board, LibC::bootNanos);
        epochs = new EpochMemory(configuration.stateDirectory());
        welcomes = new WelcomeMemory(configuration.stateDirectory());
        journal = new RunJournal(configuration.stateDirectory());
        LeaseAreas areas = Drivers.leaseAreas(configuration.hostId());
        links = new ManagerLinks(
                configuration.managers(),
                new ManagerMemory(configuration.stateDirectory()),
                this::link,
                welcomes::last);
        reporter = new Reporter(this::report, links.all(), welcomes::reportMillis);
        HostProcesses processes = new HostProcesses(configuration.hostId());
        ends = new RunEnds(processes, localRuns, journal, watch, endWorkers, welcomes, keeper, this::changed);
        adoption = new Adoption(processes, localRuns, journal, ends, boot.bootId());
        leases = new Leases(configuration.hostId(), machine.mark(), areas, keeper, this);
        leases.sites().load(configuration.stateDirectory());
        StorageWaits waits = new StorageWaits(leases);
        hypervisor = new LibVirtConnection(configuration.libvirtUri(), this);
        libvirtd = new HungLibvirtd(localRuns, waits::excused, hypervisor::connected, welcomes::startTimeoutMillis);
        ioErrors = new IoErrors(
                localRuns,
                hypervisor,
                leases::storageHeld,
                waits::frozen,
                Workers.bounded("io-error", 4),
                this::changed);
        inventory = new Inventory(processes, localRuns, adoption, ends, hypervisor, ioErrors, this::changed);
        Drivers drivers =
                new Drivers(new VolumeGroups(configuration.hostId() + machine.mark(), leases, welcomes::last), leases);
        VmCommands.Parts parts = new VmCommands.Parts(
                configuration.hostId(),
                boot.bootId(),
                localRuns,
                journal,
                leases,
                drivers,
                epochs,
                hypervisor,
                processes,
                adoption,
                ends,
                new RunFirmware.Registry(),
                pages,
                this::environment,
                this::changed);
        vms = new VmCommands(parts);
        halted = new HaltedGuests(parts, waits::excused, Workers.bounded("halted", 4));
        waking = new Waking(parts, welcomes::last);
        NfsParking nfs = new NfsParking(Path.of(configuration.emulator()), Workers.bounded("nfs", 1), board.agent());
        status = new AgentStatusWriter(board, welcomes, localRuns, journal, leases, waking, ends, nfs);
        snapshots = new LiveSnapshots(parts, configuration.runDirectory());
        heartbeats = new GuestHeartbeats(
                localRuns,
                hypervisor,
                waits::frozen,
                snapshots.busyOr(waits::excused),
                Workers.bounded("guest", 4),
                this::changed);
        clocks = new GuestClocks(parts, heartbeats, Workers.bounded("clock", 4));
        saved = new GuestMemory(parts, vms, snapshots, clocks);
        drills = new DrillRuns(parts, vms);
        tracking = new ChangeTracking(
                parts, vms, saved.unpausing(), configuration.runDirectory(), configuration.stateDirectory());
        backups = new BackupJobs(
                parts,
                snapshots,
                tracking,
                configuration.libvirtUri(),
                configuration.runDirectory(),
                configuration.stateDirectory());
        replication = new Replication(
                parts, vms, tracking, configuration.replicationAddress(), configuration.stateDirectory());
        devices = new Devices(parts);
        tuning = new LiveTuning(parts, new LibVirtTuning(hypervisor), configuration.runDirectory());
        guests = new GuestFactsWatch(localRuns, hypervisor, heartbeats::answers);
        probes = new GuestProbes(localRuns, hypervisor);
        rescue = new GuestRescue(localRuns, hypervisor);
        liveUsage = new UsageMeter(localRuns, configuration.libvirtUri());
        thinDisks = new ThinDisks(parts, Workers.bounded("thin", ThinDisks.WORKERS));
        Predicate<String> reachable = to -> channels != null && channels.reachesAnew(to);
        switches = new Switches(configuration.stateDirectory(), links::linked, reachable, this::changed);
        hostNetworks = new HostNetworks(configuration.stateDirectory(), links::linked, reachable);
        networks = new Networks(
                configuration.hostId(),
                welcomes,
                links,
                switches,
                hardware,
                localRuns,
                waits::frozen,
                hypervisor,
                this::changed);
        target = new MigrationTarget(parts, networks::broken);
        migrations = new MigrationPort(configuration, certificate, tracking);
        source = new MigrationSource(
                parts,
                migrations,
                welcomes::networksByBridge,
                migrationWorkers,
                new MigrationSource.OldQemu(
                        configuration.migrationLiveEmulated(), configuration.migrationStreamsAlways()),
                backups::giveWayToMove);
        measurements = new Measurements(
                parts,
                new WatchdogTrialFiles(configuration.stateDirectory(), configuration.runDirectory()),
                migrations);
        copies = new VmCopies(configuration.runDirectory().resolve("vms"), localRuns);
        mailbox = new Mailbox(epochs, welcomes, this::memory, vms, waking, mailWorkers, this::changed);
        storage = new StorageWork(parts, areas, welcomes, hypervisor, configuration, kvm, () -> admitted);
        slots = new SlotReports(welcomes::last, leases.choice()::suspected);
        space = new DatastoreSpace(() -> welcomes.last().getDatastoresList(), drivers, Workers.bounded("space", 64));
        stateDisk = new StateDisk(configuration.stateDirectory(), Workers.bounded("state-disk", 1));
        managerBackups = new ManagerBackups(configuration.stateDirectory());
        screens = new Screens(localRuns, hypervisor, epochs, Workers.bounded("screen", 4));
        arbiter = new ArbiterKeeper(
                configuration.arbiterProgram(),
                configuration.stateDirectory().resolve("arbiter"),
                configuration.hostId(),
                LibC::bootNanos,
                this::changed);
        leaderWord = new LeaderWord(welcomes, arbiter, leases, this::tellKeeper);
        desk = new CommandDesk(
                epochs,
                command -> networks.behindFilters(work(command).within(localRuns.turns()))
                        .after(tuning.weights()::take));
    }

    private LeaseMemory memory(String datastoreId) {
        return new LeaseMemory(
                configuration.stateDirectory(), configuration.runDirectory(), datastoreId, boot.bootId());
    }

    /** Returns when everything runs. */
    public void start() throws IOException, InterruptedException {
        start(null);
    }

    /** With credentials other than the configuration's, or null. */
    void start(@Nullable ChannelCredentials credentials) throws IOException, InterruptedException {
        daemon("vm-watch", watch);
        adoption.scan();
        adoption.settleJournal(keeper.board().agent().getRunsList());
        // Not before: the keeper would forget a run that the former agent was just starting.
        tellKeeper();
        int lossMillis = welcomes.last().getLease().getLossMillis();
        keeper.awaitStart(Duration.ofMillis(localRuns.all().isEmpty() ? Math.min(lossMillis, 1000) : lossMillis));
        leases.configure(welcomes.last());
        daemon("lost-runs", new LostRuns(keeper, localRuns, ends, this::changed));
        probe = new PeerProbe(configuration.probeAddress(), configuration.hostId(), boot.bootId());
        daemon("probe", probe);
        daemon("network-files", hostNetworks::renewFiles);
        ChannelCredentials own = credentials != null ? credentials : certificate.ofClient();
        channels = new ManagerChannels(own, Workers.bounded("link-in", 2));
        replication.resume();
        links.open();
        daemon("links", links);
        daemon("reporter", reporter);
        daemon("libvirt", hypervisor);
        daemon("inventory", inventory);
        daemon("libvirtd-watch", libvirtd);
        if (!kvm) {
            daemon("late-kvm", new LateKvm(localRuns));
        }
        daemon("heartbeats", heartbeats);
        daemon("guest-clocks", clocks);
        daemon("guest-facts", guests);
        String libvirt = configuration.libvirtUri();
        daemon("usage", new UsageSampler(localRuns, libvirt, welcomes, links.all(), space::waited, guests::all));
        daemon("backup-sweep", backups);
        daemon("drills", drills);
        daemon("tracking", tracking);
        daemon("thaw", snapshots.thawing());
        daemon("unpause", saved.unpausing());
        daemon("io-errors", ioErrors);
        daemon("thin-disks", thinDisks);
        daemon("cpu-weights", tuning.weights());
        daemon("ceph-return", storage.cephReturn());
        networks.start();
        daemon("incoming", target);
        daemon("firmware", vms.firmwareSaver());
        daemon("arbiter", arbiter);
        if (!configuration.migrationAddress().isEmpty()) {
            migrations.listen(own, target, this::environment);
        }
        LOG.info("host {} boot {} start {}: agent runs", configuration.hostId(), boot.bootId(), boot.agentStart());
    }

    private ManagerLink link(String manager) {
        ManagerChannels open = Objects.requireNonNull(channels, "not started yet");
        Supplier<AgentMessage> hello = () -> Greeting.of(configuration, boot, machine, kvm, epochs.heard());
        return new ManagerLink(manager, open.to(manager), hello, this, certificate);
    }

    /**
     * Orderly stop: no VM is touched. At the machine's own end they are shut down before: the watchdog would reset it
     * in the middle, and a guest that somebody else shuts down looks as if it had wished for it, and would stay down.
     */
    public void stop() {
        if (!localRuns.all().isEmpty() && ServiceManager.stopping()) {
            LOG.info("the machine is being shut down: so are its VMs, and none is started here any more");
            vms.endAll(Workers.bounded("shutdown", 32));
        } else {
            LOG.info("stopping; VMs go on");
        }
        reporter.stop();
        links.close();
        leases.close();
        try {
            links.awaitClosed();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void welcomed(Welcome welcome, ManagerLink from) {
        try {
            if (!epochs.accept(welcome.getEpoch(), welcome.getCommit())) {
                LOG.warn(
                        "manager {} has the old epoch {}: its Welcome is ignored",
                        welcome.getManagerId(),
                        welcome.getEpoch());
                return;
            }
            if (!welcome.getLeader()) {
                // A standby knows only what it has read so far: what it says is no configuration.
                LOG.info("manager {} stands by in epoch {}", welcome.getManagerId(), welcome.getEpoch());
                return;
            }
            admitted = true;
            leaderWord.take(welcome);
            links.welcomedByLeader(welcome, from);
        } catch (IOException e) {
            LOG.error("a Welcome can't be stored and is ignored: {}", e.getMessage());
        }
    }

    @Override
    public void commanded(Command command, ManagerLink from) {
        slots.heard(command);
        switch (command.getKindCase()) {
            case BACKUP_WORK -> from.result(backups.answer(command));
            case OPEN_SCREEN -> screens.open(command, from);
            case RECEIVE_VOLUME,
                    RECEIVE_PACKED_VOLUME,
                    RECEIVE_WRAPPED_VOLUME,
                    PAUSE_UPLOAD,
                    SEND_VOLUME,
                    SEND_VMDK,
                    MEASURE_VMDK,
                    COPY_VOLUME,
                    FILL_OVERLAY,
                    CONVERT_GUEST -> storage.uploads().begin(command, from);
            case SEND_DISK_STATE, RECEIVE_DISK_STATES -> storage.streams().begin(command, from);
            default -> desk.handle(command, from);
        }
    }

    @Override
    public void keep(VmCopy copy) {
        copies.keep(copy);
    }

    @Override
    public void granted(Grant grant) {
        leases.grants().received(grant, boot.bootId(), epochs.highest());
    }

    @Override
    public void linkChanged() {
        reporter.now();
    }

    private Work work(Command command) {
        return switch (GuestMemory.concerns(command) ? Command.KindCase.SAVE_MEMORY : command.getKindCase()) {
            case SAVE_MEMORY -> new Work(memoryWorkers, saved::carryOut);
            // A slow repository must not hold up the starts of other VMs.
            case START_VM ->
                DrillRuns.concern(command)
                        ? new Work(diskWorkers, drills::start)
                        : command.getStartVm().getServedCount() == 0
                                ? new Work(vmWorkers, tracking::start)
                                : new Work(diskWorkers, start -> vms.start(start, backups.serve(start.getStartVm())));
            case STOP_VM, SHUT_DOWN_VM ->
                new Work(command.getStopVm().getForce() ? endWorkers : graceWorkers, vms::stop);
            case WAKE_VM -> new Work(graceWorkers, waking::wake);
            case FENCE_SELF -> new Work(endWorkers, vms::fenceSelf);
            case ACKNOWLEDGE_ENDED -> new Work(endWorkers, vms::acknowledge);
            case KEEP_MANAGER_BACKUP -> new Work(diskWorkers, managerBackups::keep);
            case READ_VM_COPY -> new Work(probeWorkers, copies::read);
            case SUPPORT_REPORT -> new Work(diskWorkers, SupportReport::collect);
            case MEASURE_USAGE -> new Work(diskWorkers, liveUsage::live);
            case MEASURE -> new Work(probeWorkers, measurements::carryOut);
            case PROBE_PEER -> new Work(probeWorkers, PeerProbe::ask);
            case PREPARE_INCOMING -> migrations.work(vmWorkers, target::prepare);
            case MIGRATE_VM -> migrations.work(migrationWorkers, source::migrate);
            case RESUME_VM -> migrations.work(vmWorkers, resume -> tracking.resume(resume, target::resume));
            case CANCEL_MIGRATION -> migrations.work(endWorkers, source::cancel);
            case CHANGE_SWITCH -> new Work(diskWorkers, switches::carryOut);
            case CHANGE_HOST_NETWORKS -> new Work(diskWorkers, hostNetworks::carryOut);
            case CHANGE_DISC -> new Work(vmWorkers, vms::changeDisc);
            case REPLICATE -> new Work(orderWorker, replication::replicate);
            case RECEIVE_REPLICA -> new Work(graceWorkers, replication::receive);
            case WORK_ON_DISKS -> new Work(diskWorkers, replication::workOnDisks);
            case SNAPSHOT_RUN, GROW_DISK -> new Work(diskWorkers, snapshots::carryOut);
            case TUNE_VM -> new Work(diskWorkers, tuning::carryOut);
            case RESCUE_GUEST -> new Work(guestWorkers, rescue::carryOut);
            case PROBE_GUEST -> new Work(guestWorkers, probes::carryOut);
            case PLUG_DEVICE, UNPLUG_DEVICE, CHANGE_NIC, GUARD_RUN, RELEASE_LEASES, RESET_VM, ASK_GUEST ->
                new Work(diskWorkers, devices::carryOut);
            default -> storage.work(command, diskWorkers, mailWorkers);
        };
    }

    @Override
    public boolean vmsAlive(String datastoreId) {
        return localRuns.anyAliveOn(datastoreId);
    }

    @Override
    public void mail(DatastoreLease lease, MailboxRecord letter) {
        mailbox.received(lease, letter);
    }

    @Override
    public void tellKeeper() {
        status.post(admitted, links.connected() ? PlaneView.OK : PlaneView.FAULT, ReportContent.business(uplinks));
    }

    @Override
    public void changed() {
        reporter.now();
    }

    @Override
    public void inventory(List<Domain> domains) {
        libvirtd.answered();
        domains.forEach(domain -> guest(domain.uuid(), domain.state(), ""));
        source.settleAll();
    }

    @Override
    public void guest(String uuid, GuestState state, String detail) {
        inventory.guest(uuid, state, detail);
        target.guest(uuid, state);
        halted.guest(uuid, state);
    }

    @Override
    public void stopped(String uuid, EndCause cause, String detail) {
        ends.told(uuid, new RunEnds.Verdict(cause, detail));
    }

    @Override
    public void connectionChanged() {
        if (!hypervisor.connected()) {
            libvirtd.disconnected();
        }
        reporter.now();
    }

    private DomainXml.Environment environment() {
        return DomainXml.Environment.of(configuration.hostId(), kvm, configuration.emulator(), welcomes.last());
    }

    private Report report() {
        EpochMemory.Heard heard = epochs.heard();
        Report.Builder report = Report.newBuilder()
                .setSentNanos(LibC.bootNanos())
                .setLibvirtConnected(hypervisor.connected())
                .setInventoryComplete(hypervisor.inventoryComplete())
                .setHighestEpoch(heard.epoch())
                .setHighestCommit(heard.commit())
                .setWatchdog(keeper.board().keeper().getWatchdog())
                .setWallMillis(System.currentTimeMillis());
        report.setArbiter(arbiter.status()).setAuthorities(certificate.authorities());
        networks.addTo(report);
        uplinks = List.copyOf(report.getUplinksList());
        tellKeeper();
        vms.addHardware(report);
        stateDisk.addTo(report);
        hardware.addTo(report);
        ReportContent.addLeases(report, leases, space, slots);
        ReportContent.addVms(report, localRuns, leases, journal, heartbeats, ioErrors, thinDisks);
        passthrough.addTo(report);
        source.addProgress(report);
        tracking.addTo(report);
        vms.addGuestViews(report);
        tuning.weights().addTo(report);
        ReportContent.addLoad(report, facts);
        return report.build();
    }
}
