package io.holdfast.lab;

import io.holdfast.api.Api;
import io.holdfast.cli.output.Progress;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.evidence.DiskJournal;
import io.holdfast.lab.machines.BmcSimulator;
import io.holdfast.lab.machines.CephServer;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.machines.StorageServer;
import io.holdfast.lab.managers.ManagementPair;
import io.holdfast.lab.system.Waiting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The lab's cluster as the manager knows it: set up over REST as an administrator would, and looked at the same way.
 */
public final class Cluster {

    public static final String CLUSTER = "default";
    public static final String DATASTORE = "san";
    private static final String BUSINESS = "business";
    private static final long VM_MEMORY_BYTES = 96L << 20;
    private static final long CONNECT_LIMIT_MILLIS = 120_000;
    private static final long RUNNING_LIMIT_MILLIS = 120_000;
    public static final long PAIR_LIMIT_MILLIS = 180_000;
    private static final long LOOK_EVERY_MILLIS = 100;
    private static final long NOTICED_MILLIS = 2_000;

    private final Lab lab;
    private final ManagerClient client;
    private final ManagerClient onNode;

    public Cluster(Lab lab) {
        this.lab = lab;
        this.client = lab.client();
        this.onNode =
                ManagerClient.onNode(lab.manager()::connectOnNode, lab.options().guarded());
    }

    /** Starts the manager, adds hosts, datastore and VMs, starts the VMs, and waits until every guest writes. */
    public void setUp(Progress progress) {
        step(progress, "manager", detail -> startManager());
        lab.manager().complete().ifPresent(done -> progress.begin("management").done(done));
        step(progress, "agents", this::addHosts);
        step(progress, "shared storage", detail -> {
            addDatastore();
            awaitLeases(detail);
            return "lease area written and read back by every host";
        });
        step(progress, "virtual machines", detail -> {
            addVms();
            startVms(detail);
            return lab.options().vms() + " write to their disks";
        });
    }

    /** Gives its version. */
    public String startManager() {
        lab.manager().start();
        Waiting.until(
                () -> client.answers(),
                LOOK_EVERY_MILLIS,
                CONNECT_LIMIT_MILLIS,
                () -> "the manager does not answer; see " + lab.manager().log());
        if (!lab.options().profile().equals(LabOptions.DEFAULT_PROFILE)) {
            client.patch(
                    "/clusters/" + CLUSTER,
                    Map.of("lease", Map.of("profile", lab.options().profile())));
        }
        return new Api.Status(client.get("/status")).version();
    }

    public String addHosts(Progress.Step step) {
        lab.hosts().forEach(this::addHost);
        awaitHosts(step);
        return lab.hosts().size() + " hosts connected";
    }

    public void addHost(LabHost host) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("name", host.name());
        body.put("cluster", CLUSTER);
        body.put("address", host.address(Network.MANAGEMENT));
        body.put("networks", List.of(Map.of("name", BUSINESS, "bridge", "vmbr0", "uplinks", List.of("b0"))));
        if (lab.options().bmc()) {
            body.put("bmc", bmc(host));
        }
        client.post("/hosts", body);
        enrol(host);
    }

    /** The field {@code bmc} of that host. */
    public Map<String, ?> bmc(LabHost host) {
        return Map.of(
                "address",
                lab.bmc(host).address(),
                "port",
                lab.options().redfish() ? 443 : 623,
                "username",
                BmcSimulator.USER,
                "password",
                BmcSimulator.PASSWORD);
    }

    /** Whether the BMCs of this lab can show a sign of life. */
    public boolean showsSigns() {
        return lab.options().bmc() && !lab.options().redfish();
    }

    /** Whether this host's BMC gets a sign of life from now on. Returns when the manager believes one that it gets. */
    public void signOfLife(LabHost host, boolean given) {
        host.signOfLife(given);
        Waiting.until(
                () -> !given
                        || client.get("/hosts/" + host.name())
                                .at("/power/signOfLife")
                                .asBoolean(),
                LOOK_EVERY_MILLIS,
                CONNECT_LIMIT_MILLIS,
                () -> "the manager has seen no sign of life in the BMC of " + host.name());
    }

    /** Waits until every host's agent is connected and the host is well. */
    public void awaitHosts(Progress.Step step) {
        Waiting.until(
                () -> {
                    long connected = connected();
                    step.detail(connected + " of " + lab.hosts().size() + " hosts");
                    return connected == lab.hosts().size();
                },
                LOOK_EVERY_MILLIS,
                CONNECT_LIMIT_MILLIS,
                () -> "not all agents are connected: " + hostStates() + "; see "
                        + lab.paths().root().resolve("hosts") + "/*/agent.log");
    }

    /**
     * The hosts that were broken here on purpose, over and over, may take VMs again: else the manager would spare them
     * for hours.
     */
    public void liftHolds() {
        lab.hosts().forEach(host -> client.post("/hosts/" + host.name() + "/actions/lift-hold", Map.of()));
    }

    /** Whether every host is connected and well, and holds its leases. */
    public boolean well() {
        return well(client);
    }

    public static boolean well(ManagerClient client) {
        return client.hosts().stream().allMatch(Cluster::well);
    }

    public static boolean well(Api.Host host) {
        return holdsLeases(host) && host.agent().state().equals("connected");
    }

    private long connected() {
        return client.hosts().stream()
                .filter(host -> host.agent().state().equals("connected"))
                .count();
    }

    public String hostStates() {
        return client.hosts().stream()
                .map(host -> host.name() + " " + host.state())
                .collect(Collectors.joining(", "));
    }

    public void enrol(LabHost host) {
        host.enrol(enrolment(host.name(), settings(lab)));
    }

    /** What the agent of a {@link LabHost} needs beside the manager's settings. */
    public static Map<String, String> settings(Lab lab) {
        Map<String, String> own = new LinkedHashMap<>();
        own.put("boot.id.file", "/run/boot-id");
        own.put("watchdog.path", "/dev/watchdog");
        own.put("watchdog.timeout.millis", String.valueOf(lab.options().watchdogMillis()));
        return own;
    }

    /** The files of a host's agent, by their names; {@code own} are settings beside the manager's. */
    public Map<String, String> enrolment(String host, Map<String, String> own) {
        return enrolment(onNode, host, own);
    }

    public static Map<String, String> enrolment(ManagerClient onNode, String host, Map<String, String> own) {
        Api.Enrolment bundle = new Api.Enrolment(onNode.post("/hosts/" + host + "/enrolment", Map.of()));
        String properties = bundle.agentProperties();
        StringBuilder lines = new StringBuilder();
        properties
                .lines()
                .filter(line -> own.keySet().stream().noneMatch(key -> line.startsWith(key + "=")))
                .forEach(line -> lines.append(line).append('\n'));
        own.forEach((key, value) -> lines.append(key).append('=').append(value).append('\n'));
        return Map.of(
                "agent.properties", lines.toString(),
                "ca.pem", bundle.ca(),
                "certificate.pem", bundle.certificate(),
                "key.pem", bundle.key());
    }

    private void addDatastore() {
        if (lab.options().storage() == LabOptions.Storage.DIRECTORY) {
            String path = lab.directory().path().toString();
            client.addDatastore(DATASTORE, "sharedPath", Map.of("path", path));
            return;
        }
        if (lab.options().ceph()) {
            lab.ceph().start();
            client.post(
                    "/datastores",
                    Map.of("name", DATASTORE, "ceph", CephServer.access(CephServer.POOL, CephServer.USER)));
            return;
        }
        client.addDatastore(
                DATASTORE,
                "iscsi",
                Map.of(
                        "portal", lab.storage().portal(),
                        "target", StorageServer.TARGET,
                        "leaseLun", StorageServer.LEASE_LUN));
    }

    /** Waits until every host holds its lease, is well and may be given VMs. */
    public void awaitLeases(Progress.Step step) {
        Waiting.until(
                () -> {
                    long well =
                            client.hosts().stream().filter(Cluster::holdsLeases).count();
                    step.detail(well + " of " + lab.hosts().size() + " hosts");
                    return well == lab.hosts().size();
                },
                LOOK_EVERY_MILLIS,
                CONNECT_LIMIT_MILLIS,
                () -> "not every host holds its lease: " + hostStates() + "; see "
                        + lab.paths().root().resolve("hosts") + "/*/agent.log");
        // A host whose last renewal is older than another host's return looks like a port of a restarting switch, and
        // gets the long wait. The first renewal that is reported may be that old.
        awaitRenewals();
        awaitRenewals();
    }

    public void awaitRenewals() {
        Set<String> before = renewals();
        Waiting.until(
                () -> Collections.disjoint(before, renewals()),
                LOOK_EVERY_MILLIS,
                CONNECT_LIMIT_MILLIS,
                () -> "not every lease is renewed: " + renewals());
    }

    private Set<String> renewals() {
        return client.hosts().stream()
                .flatMap(host -> host.planes().storage().datastores().stream()
                        .map(store -> host.name() + " on " + store.datastore().name() + ": " + store.sequence()))
                .collect(Collectors.toSet());
    }

    private static boolean holdsLeases(Api.Host host) {
        List<Api.StoragePlane.DatastoresItem> stores = host.planes().storage().datastores();
        boolean held = !stores.isEmpty();
        for (Api.StoragePlane.DatastoresItem store : stores) {
            held &= store.held();
        }
        return held && host.state().equals("ok");
    }

    public void addVms() {
        for (int number = 1; number <= lab.options().vms(); number++) {
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("name", Lab.vmName(number));
            body.put("cluster", CLUSTER);
            body.put("cpuCores", 1);
            body.put("memoryBytes", VM_MEMORY_BYTES);
            String volume = switch (lab.options().storage()) {
                case ISCSI -> String.valueOf(StorageServer.FIRST_VOLUME_LUN + number);
                case CEPH -> lab.ceph().makeImage(number);
                case DIRECTORY -> String.valueOf(lab.directory().volume(number).getFileName());
            };
            body.put(
                    "disks",
                    List.of(Map.of("datastore", DATASTORE, "volume", volume, "sizeBytes", StorageServer.VOLUME_BYTES)));
            body.put(
                    "nics",
                    List.of(Map.of(
                            "network", BUSINESS, "mac", String.format(Locale.ROOT, "52:54:00:77:00:%02x", number))));
            body.put("boot", boot(Lab.vmName(number), ""));
            client.post("/vms", body);
        }
    }

    /** The field {@code boot} of a guest that writes a journal, with more words for its command line. */
    public Map<String, ?> boot(String vm, String more) {
        return Map.of(
                "kernel",
                lab.paths().guest().resolve("vmlinux").toString(),
                "initrd",
                lab.paths().guest().resolve("initrd").toString(),
                // The kernel's self-tests take a sixth of an emulated boot. Its test of the timer panics under load.
                "commandLine",
                "console=ttyS0 quiet cryptomgr.notests no_timer_check holdfast.vm=" + vm + more);
    }

    /** Puts right what faults have broken, and waits until every host may take VMs again. */
    public void mend(Progress.Step step) {
        lab.restore();
        if (lab.manager() instanceof ManagementPair pair) {
            pair.awaitWell(PAIR_LIMIT_MILLIS);
        }
        Waiting.until(
                client::answers,
                LOOK_EVERY_MILLIS,
                CONNECT_LIMIT_MILLIS,
                () -> "the manager does not come back; see " + lab.manager().log());
        // After a short fault, the manager has not yet missed the host.
        Waiting.pause(NOTICED_MILLIS);
        awaitHosts(step);
        awaitLeases(step);
        liftHolds();
    }

    /** Moves a running VM, and waits until it has arrived. */
    public void move(String vm, String host) {
        client.post("/vms/" + vm + "/actions/move", Map.of("host", host));
        Waiting.until(
                () -> vmsOn(host).contains(vm),
                LOOK_EVERY_MILLIS,
                RUNNING_LIMIT_MILLIS,
                () -> vm + " does not move: " + describe(vm));
        awaitState(vm, "running");
    }

    /** Powers a VM off, and waits for that. */
    public void stop(String vm) {
        client.post("/vms/" + vm + "/actions/stop", Map.of("force", true));
        awaitState(vm, "stopped");
    }

    public void awaitState(String vm, String state) {
        Waiting.until(
                () -> client.vm(vm).state().equals(state),
                LOOK_EVERY_MILLIS,
                RUNNING_LIMIT_MILLIS,
                () -> vm + " is not " + state + ", but " + describe(vm));
    }

    /** Starts all VMs, and waits until every guest writes. */
    public void startVms(Progress.Step step) {
        vmNames().forEach(vm -> client.post("/vms/" + vm + "/actions/start", Map.of()));
        awaitWriting(step, lab.clock());
    }

    /** Names of all VMs, in order. */
    public List<String> vmNames() {
        return IntStream.rangeClosed(1, lab.options().vms())
                .mapToObj(Lab::vmName)
                .toList();
    }

    /**
     * Waits until every VM runs by the manager's word and has written since this instant (CLOCK_BOOTTIME) by its
     * disk's.
     */
    public void awaitWriting(Progress.Step step, long sinceNanos) {
        List<String> missing = new ArrayList<>();
        Waiting.until(
                () -> {
                    missing.clear();
                    lab.journals().stream()
                            .filter(journal -> journal.lastGrownNanos() <= sinceNanos)
                            .forEach(DiskJournal::refresh);
                    Map<String, Api.Vm> vms = vms();
                    lab.journals().stream()
                            .filter(journal -> journal.lastGrownNanos() <= sinceNanos
                                    || !vms.getOrDefault(journal.vm(), new Api.Vm())
                                            .state()
                                            .equals("running"))
                            .forEach(journal -> missing.add(journal.vm()));
                    step.detail((lab.journals().size() - missing.size()) + " of "
                            + lab.journals().size());
                    return missing.isEmpty();
                },
                lab.options().ceph() ? CephServer.COPY_EVERY_MILLIS : LOOK_EVERY_MILLIS,
                RUNNING_LIMIT_MILLIS,
                () -> "these virtual machines do not run or write: "
                        + missing.stream()
                                .map(vm -> vm + " (" + describe(vm) + ")")
                                .collect(Collectors.joining(", ")));
    }

    /** A VM's state, place and reason for waiting, in a few words. */
    public String describe(String vm) {
        Api.Vm found = client.vm(vm);
        String reason = found.recovery().waiting().text().en();
        return found.state() + " on " + (found.hasHost() ? found.host().name() : "no host")
                + (reason.isEmpty() ? "" : ": " + reason);
    }

    /** All VMs by name. */
    public Map<String, Api.Vm> vms() {
        return client.vms().stream().collect(Collectors.toMap(Api.Vm::name, Function.identity()));
    }

    /** Names of the VMs that the manager has placed on that host, sorted. */
    public List<String> vmsOn(String host) {
        return vms().entrySet().stream()
                .filter(vm -> vm.getValue().host().name().equals(host))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** So many of the hosts that run most VMs. */
    public List<LabHost> busiest(int count) {
        List<String> places = client.vms().stream().map(vm -> vm.host().name()).toList();
        return lab.hosts().stream()
                .sorted(Comparator.comparingInt(host -> -Collections.frequency(places, host.name())))
                .limit(count)
                .toList();
    }

    /** A piece of the work; says what came out of it. */
    public interface Work {
        String run(Progress.Step step);
    }

    public static void step(Progress progress, String title, Work work) {
        Progress.Step step = progress.begin(title);
        try {
            step.done(work.run(step));
        } catch (RuntimeException e) {
            step.failed(String.valueOf(e.getMessage()));
            throw e;
        }
    }
}
