package io.holdfast.lab.setups;

import io.holdfast.lab.installation.DebianServer;
import io.holdfast.lab.installation.InstalledCeph;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Parallel;
import io.holdfast.lab.system.Waiting;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Types the page about small clusters from its first block to its last, and breaks the two hosts in between. */
@Command(
        name = "two-hosts",
        mixinStandardHelpOptions = true,
        description = "One host grows to two with a witness, survives their faults, and grows to three.")
public final class TwoHostsStory extends SetupStory {
    /** Longer than the patience, so that a restart that the fault would cause has come. */
    private static final long WATCH_MILLIS = 20_000;

    /**
     * An OSD that Ceph has given up waits ten minutes for its peers, and then starts. The split outlasts that twice.
     */
    private static final long SPLIT_MILLIS = 25 * 60_000;

    private static final long LOSER_REBOOTS_AFTER_MILLIS = 12 * 60_000;

    /** Ceph's monitors elect anew when one of them returns. An outage of the pool would last until the split ends. */
    private static final long ELECTION_MILLIS = 30_000;

    private static final long SWITCH_BOOT_MILLIS = 10 * 60_000;

    @Option(
            names = "--long-faults",
            description = "begin with two hosts, and play only their split and the power cut with a late switch")
    boolean longFaults;

    @Override
    Setup setup() {
        return Setup.TWO;
    }

    @Override
    public boolean grows() {
        return !longFaults;
    }

    @Override
    public void prepare(DebianServer server) {
        InstallerNetworks.bootWith(server);
    }

    @Override
    String firstDatastore() {
        return grows() ? "trial" : super.firstDatastore();
    }

    @Override
    List<Map.Entry<String, Supplier<String>>> steps(ReferenceCluster cluster, SetupGuests guests) {
        DebianServer first = cluster.first();
        DebianServer second = cluster.server("server2");
        Map.Entry<String, Supplier<String>> split =
                Map.entry("the hosts lose only each other, for 25 minutes", () -> split(cluster, guests));
        Map.Entry<String, Supplier<String>> lateSwitch =
                Map.entry("a power cut, and the switches boot for ten minutes", () -> lateSwitch(cluster, guests));
        if (longFaults) {
            return List.of(split, lateSwitch);
        }
        return List.of(
                Map.entry("one host with Ceph", () -> growToOne(cluster, guests)),
                Map.entry("a second host joins", () -> joinSecond(cluster)),
                Map.entry("the pair and its witness", cluster::pairWithWitness),
                Map.entry("Ceph grows to two hosts", () -> growToTwo(cluster, guests)),
                Map.entry("server1 loses its power", () -> losePower(cluster, guests, first, second)),
                Map.entry("server2 loses its power", () -> losePower(cluster, guests, second, first)),
                split,
                lateSwitch,
                Map.entry("the witness is lost", () -> loseWitness(cluster, guests)),
                Map.entry("a host with old data is left alone", () -> oldData(cluster, guests, first, second)),
                Map.entry("holdfast upgrade covers the witness", () -> upgrade(cluster)),
                Map.entry("a third host joins", () -> joinThird(cluster)),
                Map.entry("Ceph grows to three hosts", () -> growToThree(cluster, guests)));
    }

    private String growToOne(ReferenceCluster cluster, SetupGuests guests) {
        long began = SetupGuests.now();
        says(cluster.first(), "holdfast vm show vm1", "trial is stored on one host only");
        cluster.typeSmall("one");
        cluster.first().type("holdfast volume migrate vm1 disk0 --datastore fast");
        cluster.await(
                () -> cluster.first()
                        .answer(InstalledCeph.ARCHIVE_CRASHES + "ceph health")
                        .contains("HEALTH_OK"),
                "Ceph is not healthy");
        cluster.await(
                () -> cluster.client().get("/readiness").toString().contains("pool-on-one-host"),
                "check does not say that one host has all disks");
        requireTwoDisksForEachWrite(cluster, 2);
        return paused(guests, cluster.first(), began, "pauseMillisGrowingToOne");
    }

    private static String joinSecond(ReferenceCluster cluster) {
        cluster.join(cluster.server("server2"));
        LabException.require(
                cluster.client().get("/datastores/trial").path("hosts").size() == 1, "server2 got the local folder");
        return "without the local folder";
    }

    private String growToTwo(ReferenceCluster cluster, SetupGuests guests) {
        long began = SetupGuests.now();
        says(
                cluster.first(),
                "holdfast datastore expand fast --hosts server2 --disk /dev/sdb --disk /dev/sdc --yes",
                "need a witness");
        cluster.typeSmall("second");
        cluster.awaitWell();
        requireTwoDisksForEachWrite(cluster, 4);
        String result = paused(guests, cluster.first(), began, "pauseMillisGrowingToTwo");
        guests.add(cluster.server("server2"), Setup.TWO.datastore());
        cluster.await(
                () -> cluster.client().get("/readiness").at("/vms/protected").asInt() == 2,
                "not both guests are protected");
        return result;
    }

    private String losePower(ReferenceCluster cluster, SetupGuests guests, DebianServer lost, DebianServer other) {
        calm(cluster, guests);
        long began = SetupGuests.now();
        lost.powerLoss();
        String result = failedOver(guests, lost, other, began, lost.name() + "PowerLoss");
        awaitAlarm(cluster, "Only " + other.name() + " has the current data");
        says(other, "holdfast host maintenance " + other.name() + " on --json", "ceph-needs-host");
        lost.restorePower();
        return result;
    }

    /** Ceph chooses the survivor, whichever node leads. That choice holds without a manager, and over a reboot. */
    private String split(ReferenceCluster cluster, SetupGuests guests) {
        calm(cluster, guests);
        String leader = cluster.leader();
        long began = SetupGuests.now();
        cluster.hypervisors().forEach(host -> host.isolate(true));
        cluster.await(
                () -> cluster.hypervisors().stream()
                        .anyMatch(
                                home -> !guests.timeline(home).bootsAfter(began).isEmpty()),
                "no guest restarts");
        boolean firstWon = guests.timeline(cluster.first()).bootsAfter(began).isEmpty();
        DebianServer winner = cluster.hypervisors().get(firstWon ? 0 : 1);
        DebianServer loser = cluster.hypervisors().get(firstWon ? 1 : 0);
        String result = failedOver(guests, loser, winner, began, "split");
        long restarted = SetupGuests.now();
        cluster.hypervisors()
                .forEach(host ->
                        host.type("systemctl disable --now holdfast-supervisor; systemctl stop holdfast-manager"));
        keepWriting(guests, began + LOSER_REBOOTS_AFTER_MILLIS);
        loser.powerCut();
        loser.powerOn();
        loser.isolate(true);
        keepWriting(guests, began + SPLIT_MILLIS);
        long gap = cluster.hypervisors().stream()
                .mapToLong(home -> guests.timeline(home).longestGapAfter(restarted))
                .max()
                .orElseThrow();
        LabException.require(gap < ELECTION_MILLIS, "a guest has waited " + gap + " ms for its disk");
        cluster.hypervisors().forEach(host -> {
            says(host, "systemctl is-active holdfast-manager", "inactive");
            requireNoRestart(guests, host, restarted);
        });
        requireNoRestart(guests, winner, began);
        figures.put("splitLeaderFollowed", !winner.name().equals(leader));
        figures.put("splitLongestGapMillis", gap);
        cluster.hypervisors().forEach(host -> host.isolate(false));
        cluster.hypervisors().forEach(host -> host.type("systemctl enable --now holdfast-supervisor"));
        cluster.awaitWell();
        return result + "; " + leader + " led, and Ceph chose " + winner.name() + "; the longest later gap was " + gap
                + " ms";
    }

    /** Fails as soon as a guest has stopped writing for good. */
    private static void keepWriting(SetupGuests guests, long until) {
        while (SetupGuests.now() < until) {
            guests.awaitWrites();
            Waiting.pause(1_000);
        }
    }

    /** Nobody types anything until all guests write again. */
    private String lateSwitch(ReferenceCluster cluster, SetupGuests guests) {
        mend(cluster, guests);
        List<DebianServer> machines = Stream.concat(cluster.hypervisors().stream(), Stream.of(cluster.witness()))
                .toList();
        Parallel.run(
                machines.stream().<Runnable>map(machine -> machine::powerLoss).toList());
        for (DebianServer machine : machines) {
            machine.restorePower();
            Stream.of(Network.values()).forEach(machine::pull);
        }
        Waiting.pause(SWITCH_BOOT_MILLIS);
        long linked = SetupGuests.now();
        machines.forEach(machine -> Stream.of(Network.values()).forEach(machine::insert));
        cluster.hypervisors().forEach(home -> guests.awaitRestart(home, linked));
        long millis = cluster.hypervisors().stream()
                .mapToLong(home ->
                        guests.timeline(home).bootsAfter(linked).getFirst().at() - linked)
                .max()
                .orElseThrow();
        figures.put("lateSwitchFirstWriteMillis", millis);
        mend(cluster, guests);
        return "all guests write " + millis + " ms after the links";
    }

    private String loseWitness(ReferenceCluster cluster, SetupGuests guests) {
        mend(cluster, guests);
        long began = SetupGuests.now();
        cluster.witness().powerLoss();
        awaitAlarm(cluster, "alarm-ceph-witness");
        Waiting.pause(WATCH_MILLIS);
        paused(guests, cluster.server("server2"), began, "pauseMillisWitnessLostOnServer2");
        String result = paused(guests, cluster.first(), began, "pauseMillisWitnessLost");
        cluster.witness().restorePower();
        return result;
    }

    /** The database of the second host stays current, so a manager leads there. */
    private static String oldData(
            ReferenceCluster cluster, SetupGuests guests, DebianServer current, DebianServer old) {
        mend(cluster, guests);
        long began = SetupGuests.now();
        old.type("systemctl stop ceph-osd.target");
        awaitAlarm(cluster, "Only " + current.name() + " has the current data");
        guests.awaitWrites();
        current.powerLoss();
        old.type("systemctl reset-failed; systemctl start ceph-osd.target");
        long stopped = SetupGuests.now();
        awaitAlarm(cluster, "The current data is on " + current.name());
        says(old, "timeout 5 rbd ls holdfast || echo exit code $?", "exit code 124");
        for (DebianServer home : cluster.hypervisors()) {
            LabException.require(
                    guests.timeline(home).last().orElseThrow().at() < stopped + SetupGuests.SLEEP_MILLIS,
                    SetupGuests.vm(home) + " writes on old data");
        }
        current.restorePower();
        mend(cluster, guests);
        requireNoRestart(guests, old, began);
        return "it serves nothing, and the alarm names " + current.name();
    }

    private static String upgrade(ReferenceCluster cluster) {
        DebianServer witness = cluster.witness();
        String bootId = "cat /proc/sys/kernel/random/boot_id";
        String before = witness.type("touch /run/reboot-required; " + bootId);
        witness.returnAfterReboots();
        cluster.server(cluster.leader()).type("holdfast upgrade /media/holdfast");
        LabException.require(!witness.type(bootId).equals(before), "the witness has not rebooted");
        cluster.awaitWell();
        return "it has rebooted";
    }

    private static String joinThird(ReferenceCluster cluster) {
        cluster.makeLead(cluster.first());
        return cluster.join(cluster.server("server3"));
    }

    private String growToThree(ReferenceCluster cluster, SetupGuests guests) {
        long began = SetupGuests.now();
        DebianServer third = cluster.server("server3");
        cluster.typeSmall("third");
        cluster.awaitWell();
        requireTwoDisksForEachWrite(cluster, 3);
        says(cluster.first(), "ceph config get mon mon_osd_reporter_subtree_level", "host");
        says(cluster.witness(), "ls /etc/ceph/ceph.client.admin.keyring", "No such file");
        cluster.await(
                () -> !cluster.first()
                        .type(InstalledCeph.ARCHIVE_CRASHES + "holdfast alarm list --json")
                        .contains("alarm-ceph-"),
                "an alarm about Ceph stays");
        requireNoRestart(guests, cluster.server("server2"), began);
        String result = paused(guests, cluster.first(), began, "pauseMillisGrowingToThree");
        guests.add(third, Setup.TWO.datastore());
        return result;
    }

    /** Each step has checked that for the guests that it spares. */
    @Override
    boolean restartsGuests() {
        return true;
    }

    private static void mend(ReferenceCluster cluster, SetupGuests guests) {
        cluster.awaitWell();
        cluster.await(() -> !alarms(cluster).matches("(?s).*alarm-ceph-(only|old|witness).*"), "an alarm stays");
        guests.bringHome();
    }

    /** A host that has just returned lengthens the wait for the next silent one. */
    private static void calm(ReferenceCluster cluster, SetupGuests guests) {
        cluster.awaitWell();
        long well = SetupGuests.now();
        mend(cluster, guests);
        Waiting.pause(Math.max(0, well + cluster.storageWaitMillis() - SetupGuests.now()));
    }

    private String failedOver(SetupGuests guests, DebianServer lost, DebianServer other, long began, String figure) {
        guests.awaitRestart(lost, began);
        requireNoRestart(guests, other, began);
        GuestTimeline moved = guests.timeline(lost);
        GuestTimeline.Write first = moved.bootsAfter(began).getFirst();
        Map<String, Long> times = Map.of(
                "pauseMillis", guests.timeline(other).longestGapAfter(began) - SetupGuests.SLEEP_MILLIS,
                "startMillis", moved.startBefore(first) - began,
                "firstWriteMillis", first.at() - began);
        figures.put(figure, times);
        return times.toString();
    }

    private String paused(SetupGuests guests, DebianServer home, long began, String figure) {
        guests.awaitWrites(home);
        requireNoRestart(guests, home, began);
        long millis = guests.timeline(home).longestGapAfter(began) - SetupGuests.SLEEP_MILLIS;
        figures.put(figure, millis);
        return SetupGuests.vm(home) + " paused for " + millis + " ms at most";
    }

    private static void requireNoRestart(SetupGuests guests, DebianServer home, long began) {
        LabException.require(
                guests.timeline(home).bootsAfter(began).isEmpty(), SetupGuests.vm(home) + " has restarted");
    }

    private static void requireTwoDisksForEachWrite(ReferenceCluster cluster, int size) {
        String pools = cluster.first().type("ceph osd dump | grep ^pool");
        LabException.require(
                pools.lines().allMatch(pool -> pool.contains(" size " + size + " min_size 2 ")),
                "a pool has other replicas:\n" + pools);
    }

    private static void awaitAlarm(ReferenceCluster cluster, String words) {
        cluster.await(() -> alarms(cluster).contains(words), "no alarm says '" + words + "'");
    }
}
