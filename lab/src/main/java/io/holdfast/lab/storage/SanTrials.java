package io.holdfast.lab.storage;

import static io.holdfast.lab.system.LabException.require;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Lab;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.kernels.LioArray;
import io.holdfast.lab.kernels.SanHost;
import io.holdfast.lab.kernels.SmallCluster;
import io.holdfast.lab.machines.CountingGuest;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.machines.StorageServer;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Seed;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The cases of {@code lab bench storage} on a SAN. Two {@link SanHost}s reach tgt over two networks. They have no BMC,
 * so the lease is the only proof against a dead one. With reservations, the datastore is on a {@link LioArray}.
 */
public final class SanTrials implements AutoCloseable {
    static final List<String> CASES = List.of(
            "san-path",
            "san-no-path",
            "san-thin",
            "san-move",
            "san-volumes",
            "san-upload",
            "san-shared",
            "san-encrypted",
            "san-power-cut",
            "san-backup",
            "san-import");

    static final String VM = SmallCluster.VM;
    private static final long LUN_BYTES = 512L << 20;
    public static final Network[] PATHS = {Network.STORAGE, Network.BUSINESS};

    /** Targets of the storage server: for all hosts, for the first one only, and over one network only. */
    private static final int SHARED = 2;

    private static final int OF_ONE_HOST = 3;
    private static final int OF_ONE_NETWORK = 4;

    private static final int LIO_ADDRESS = 3;

    private final SmallCluster small;
    private final Lab lab;
    private final Cluster cluster;
    private final ManagerClient api;
    private final Terminal terminal;
    private final List<SanHost> hosts;
    private final Optional<LioArray> lio;
    private int falls;

    /** @param reserved for the cases of {@link SanLockOutTrials} */
    public SanTrials(Terminal terminal, boolean reserved) {
        this.terminal = terminal;
        small = new SmallCluster("iscsi", !reserved);
        lab = small.lab();
        cluster = small.cluster();
        api = lab.client();
        hosts = small.hosts();
        lio = reserved
                ? Optional.of(new LioArray(lab.programs(), lab.fabric(), LIO_ADDRESS, lun(SHARED, 1), LUN_BYTES))
                : Optional.empty();
    }

    /** Boots the hosts, has bad LUNs refused, adds a good one, and starts the guest from an upload. */
    public void setUp() throws IOException {
        try (Progress progress = new Progress(terminal)) {
            Cluster.step(progress, "manager", _ -> cluster.startManager());
            if (lio.isPresent()) {
                lab.client()
                        .patch(
                                "/clusters/" + Cluster.CLUSTER,
                                Map.of("patienceMillis", SanLockOutTrials.PATIENCE_MILLIS));
            }
            Cluster.step(progress, "hosts with multipath", _ -> addHosts());
            Cluster.step(progress, "bad LUNs", _ -> badLuns());
            Cluster.step(progress, "datastore", _ -> addDatastore(1));
            Path disk = CountingGuest.disk(lab.paths().root());
            Cluster.step(progress, "guest", _ -> addGuest(disk));
        }
    }

    public String addHosts() {
        lab.storage().addPortal();
        serve(SHARED, 3, "ALL");
        serve(
                OF_ONE_HOST,
                1,
                hosts.getFirst().address(PATHS[0]),
                hosts.getFirst().address(PATHS[1]));
        serve(OF_ONE_NETWORK, 1, PATHS[0].address(0) + "/24");
        Shell.run("mkfs.ext4", "-q", lun(SHARED, 3).toString());
        lab.storage().administer("tgtadm --lld iscsi --op delete --mode target --tid 1");
        lio.ifPresent(array -> {
            array.start();
            hosts.forEach(host -> host.alsoLogIn(array.portals()));
        });
        return small.addHosts();
    }

    private void serve(int target, int luns, String... initiators) {
        String tgtadm = "tgtadm --lld iscsi --tid " + target + " --op ";
        StringBuilder script = new StringBuilder(tgtadm + "new --mode target -T " + StorageServer.TARGET + target);
        for (int number = onLio(target, 1) ? 2 : 1; number <= luns; number++) {
            Path file = lun(target, number);
            script.append("\ntruncate -s " + LUN_BYTES + " " + file + "\n")
                    .append(tgtadm + "new --mode logicalunit --lun " + number + " -b " + file);
        }
        for (String initiator : initiators) {
            script.append("\n" + tgtadm + "bind --mode target -I " + initiator);
        }
        lab.storage().administer(script + "\n");
    }

    private Path lun(int target, int number) {
        return lab.paths().san().resolve("lun-" + target + "-" + number);
    }

    private JsonNode post(String name, int target, int number) {
        String wwid = wwid(target, number);
        // LIO has the defaults: reservations by the trial, and the usual wait for writes in flight.
        return onLio(target, number)
                ? api.post("/datastores", Map.of("name", name, "san", Map.of("wwid", wwid)))
                : api.addDatastore(name, "san", Map.of("wwid", wwid, "reservations", false, "thin", number != 2));
    }

    private boolean onLio(int target, int number) {
        return lio.isPresent() && target == SHARED && number == 1;
    }

    private String wwid(int target, int number) {
        return onLio(target, number)
                ? LioArray.WWID
                : String.format(Locale.ROOT, "360000000000000000e0000000%03x%04x", target, number);
    }

    /** These hosts keep nothing over a power cut. */
    private StorageTrials.Result importAll(CountingGuest guest) {
        List<String> names = api.items("/datastores").stream()
                .map(datastore -> datastore.path("name").asText())
                .toList();
        ImportStory story = new ImportStory(lab, cluster);
        hosts.forEach(SanHost::close);
        int count = guest.count();
        story.destroyManager();
        small.addHosts();
        Map<String, ?> first = Map.of("wwid", wwid(SHARED, 1));
        story.refused("/datastores", Map.of("name", "san1", "san", first), "datastore import");
        long begun = lab.clock();
        for (String name : names) {
            Map<String, ?> lun = Map.of("wwid", wwid(SHARED, name.equals("san1") ? 1 : 2));
            api.post("/datastore-imports", Map.of("name", name, "san", lun, "formerHostsOff", true, "start", true));
        }
        until(() -> guest.count() != count, "the guest does not go on");
        long millis = TimeUnit.NANOSECONDS.toMillis(lab.clock() - begun);
        require(guest.count() > count, "the guest has lost its count");
        int things = story.requireAllBack();
        // The group's lock must not wait for a former host.
        api.post("/volumes", Map.of("datastore", "san1", "name", "after-import", "sizeBytes", 1 << 20));
        return new StorageTrials.Result(millis, things + " VMs and volumes are back");
    }

    private String badLuns() {
        refused(OF_ONE_HOST, 1, "Host host2 must see the LUN");
        refused(OF_ONE_NETWORK, 1, "no two separate paths");
        refused(SHARED, 3, "bears data (ext4)");
        return "refused and untouched: seen by one host, one path, with data";
    }

    private void refused(int target, int number, String reason) {
        String before = Shell.run("cksum", lun(target, number).toString());
        String answer;
        try {
            answer = post("bad", target, number).toString();
        } catch (LabException refusal) {
            answer = String.valueOf(refusal.getMessage());
        }
        require(answer.contains(reason), "expected '" + reason + "', but: " + answer);
        require(before.equals(Shell.run("cksum", lun(target, number).toString())), "a refused LUN has changed");
    }

    /** The first one is thin, and the second one thick. */
    public String addDatastore(int number) {
        return addDatastore("san" + number, number);
    }

    public String addDatastore(String name, int number) {
        post(name, SHARED, number);
        awaitPaths(name);
        awaitTimes(number);
        if (lio.isPresent()) {
            // The first host may reserve the LUN before the second has registered. Its writes are refused until then.
            new SanLockOutTrials(this, api).awaitReady();
        }
        return "both hosts hold their leases, over two paths each";
    }

    /** The hosts begin with Debian's times and with queueing. The agents change both, for their own LUN only. */
    private void awaitTimes(int number) {
        String look = """
                multipathd show config | grep -A1 'wwid "\\?%1$s' | grep -c 'no_path_retry "\\?fail' || true
                dmsetup table %1$s | grep -c queue_if_no_path || true
                dmsetup table %2$s | grep -c queue_if_no_path || true
                for path in /sys/block/$(dmsetup info -c --noheadings -o blkdevname %1$s)/slaves/*; do
                  n=$(readlink -f $path | sed 's,.*/session\\([0-9]*\\)/.*,\\1,')
                  cd /sys/class
                  cat iscsi_session/session$n/recovery_tmo iscsi_connection/connection$n:0/*_tmo
                done
                """.formatted(wwid(SHARED, number), wwid(SHARED, 3));
        for (SanHost host : hosts) {
            Waiting.until(
                    () -> host.run(look).replaceAll("\\s", "").equals("101" + "111".repeat(PATHS.length)),
                    500,
                    60_000,
                    () -> "the agent of " + host.name() + " has not set the times of its paths: " + host.run(look));
        }
    }

    private void awaitPaths(String datastore) {
        until(
                () -> {
                    JsonNode seen = api.get("/datastores/" + datastore);
                    return seen.findValuesAsText("up").equals(List.of("true", "true", "true", "true"))
                            && seen.findValues("lastWriteMillis").size() == hosts.size();
                },
                "not every path and lease of " + datastore + " works");
    }

    private String addGuest(Path disk) {
        small.addGuest("san1", disk);
        start();
        return "counts on an uploaded disk";
    }

    void start() {
        small.start();
        guest();
    }

    /** @param trial from 1 */
    StorageTrials.Result run(String name, int trial) {
        small.boot();
        awaitPaths(datastore());
        SanLockOutTrials lockOut = new SanLockOutTrials(this, api);
        if (lio.isPresent()) {
            lockOut.awaitReady();
        }
        cluster.liftHolds();
        if (SanLockOutTrials.WITH_RESET.contains(name)) {
            leaveHolder(lio.orElseThrow());
        }
        CountingGuest guest = guest();
        SanHost host = host();
        StorageTrials.Result result = switch (name) {
            case "san-locked-out" -> lockOut.hang(guest, host);
            case "san-power-and-bmc" -> lockOut.powerCut(guest, host);
            case "san-held-write" -> lockOut.heldWrite(guest, host, lio.orElseThrow());
            case "san-path", "san-reserved-path" ->
                onePath(guest, host, PATHS[Seed.current().turn(name, trial) % 2]);
            case "san-encrypted" -> new SanEncryptionTrial(this, lab).run(lun(SHARED, 1), trial);
            case "san-import" -> importAll(guest);
            case "san-no-path" -> noPath(guest, host);
            case "san-thin", "san-move", "san-volumes", "san-upload", "san-shared", "san-backup" ->
                new SanVolumeTrials(this, lab, hosts, terminal).run(name, guest, trial);
            default -> new StorageTrials.Result(guest.longestPause(() -> failOver(host, host::close)), "no writes");
        };
        falls += guest.falls();
        return result;
    }

    /** Migrates the guest to the host that does not hold the reservation. */
    private void leaveHolder(LioArray array) {
        until(() -> hosts.stream().anyMatch(one -> array.isReservedBy(one.name())), "no host holds the reservation");
        SanHost other = hosts.get(array.isReservedBy(hosts.getFirst().name()) ? 1 : 0);
        if (!host().equals(other)) {
            api.post("/vms/" + VM + "/actions/move", Map.of("host", other.name()));
            until(() -> runs() && host().equals(other), "the guest does not migrate");
        }
    }

    public SmallCluster small() {
        return small;
    }

    /** How often a count has fallen: a lost write, or a second writer. */
    int falls() {
        return falls;
    }

    private StorageTrials.Result onePath(CountingGuest guest, SanHost host, Network path) {
        long run = api.vm(VM).run();
        long pause = guest.longestPause(() -> {
            host.pull(path);
            until(
                    () -> api.get("/datastores/" + datastore())
                                    .findValuesAsText("up")
                                    .contains("false")
                            && storageOf(host).equals("degraded")
                            && api.get("/alarms").toString().contains("alarm-last-path"),
                    "no alarm about the last path");
            host.insert(path);
            awaitPaths(datastore());
        });
        require(api.vm(VM).run() == run, "the guest has not survived the loss of one path");
        return new StorageTrials.Result(pause, "pause of the guest; degraded, with an alarm");
    }

    private StorageTrials.Result noPath(CountingGuest guest, SanHost host) {
        long pause = guest.longestPause(() -> {
            failOver(host, () -> host.pull(PATHS));
            require(storageOf(host).equals("fault"), "a host without paths is " + storageOf(host));
            // What the old host may still hold must not land now.
            host.insert(PATHS);
            awaitPaths(datastore());
        });
        return new StorageTrials.Result(pause, "fault, and no writes until the guest has booted on the other host");
    }

    private void failOver(SanHost from, Runnable fault) {
        fault.run();
        until(() -> runs() && !host().equals(from), "no failover");
    }

    private String storageOf(SanHost host) {
        return api.get("/datastores/" + datastore())
                .at("/hosts")
                .valueStream()
                .filter(each -> each.at("/host/name").asText().equals(host.name()))
                .map(each -> each.path("state").asText())
                .findFirst()
                .orElseThrow();
    }

    public CountingGuest guest() {
        return CountingGuest.writingTo(lun());
    }

    /** The storage server's file with the guest's first disk. */
    Path lun() {
        return lun(SHARED, datastore().equals("san1") ? 1 : 2);
    }

    String datastore() {
        return api.vm(VM).disks().getFirst().datastore().name();
    }

    private boolean runs() {
        return api.vm(VM).state().equals("running");
    }

    SanHost host() {
        return hosts.get(api.vm(VM).host().name().equals("host1") ? 0 : 1);
    }

    void until(BooleanSupplier holds, String late) {
        small.until(holds, late);
    }

    @Override
    public void close() {
        small.close();
        lio.ifPresent(LioArray::close);
    }
}
