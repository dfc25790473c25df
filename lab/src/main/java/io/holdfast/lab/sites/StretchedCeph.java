package io.holdfast.lab.sites;

import io.holdfast.lab.Lab;
import io.holdfast.lab.machines.CephServer;
import io.holdfast.lab.machines.Machine;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.Parallel;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A real Ceph in stretch mode: a machine at each of the sites a and b, and the tiebreaker on the storage server. The
 * lab starts the daemons, for it has no systemd here. Times, sites, rule and stretch mode are the product's own steps.
 */
final class StretchedCeph {
    static final List<String> SITES = List.of("a", "b");
    static final String TIEBREAKER = Network.STORAGE.address(2);

    private static final String SCRIPT = "stretched-ceph.sh";
    private static final String PRODUCT = "cli/src/main/resources/io/holdfast/cli/ceph/ceph-host.sh";
    private static final int FIRST_ADDRESS = 201;
    private static final long LIMIT_MILLIS = 180_000;

    private final Lab lab;
    private final Map<String, Machine> machines = new TreeMap<>();

    StretchedCeph(Lab lab) {
        this.lab = lab;
    }

    static String address(String site) {
        return Network.STORAGE.address(FIRST_ADDRESS + SITES.indexOf(site));
    }

    /** The field {@code ceph} of a new datastore. */
    static Map<String, ?> access() {
        List<String> monitors = new ArrayList<>(List.of(TIEBREAKER));
        SITES.forEach(site -> monitors.addAll(List.of(address(site) + ":3300", address(site) + ":3301")));
        return Map.of(
                "monitors", monitors, "pool", CephServer.POOL, "username", CephServer.USER, "key", CephServer.KEY);
    }

    /** Returns when the pool serves. */
    void start() {
        Lab.install(lab.paths(), SCRIPT);
        lab.storage().administer(step("prepare", CephServer.KEY, address("a"), address("b"), TIEBREAKER));
        lab.storage().administer(step("monitors", "tiebreaker"));
        for (String site : SITES) {
            String name = "ceph" + site;
            Machine machine = Machine.start(
                    lab.paths().log().resolve(name + ".log"),
                    "bash",
                    lab.paths().bin().resolve("node-init.sh").toString(),
                    name,
                    Network.STORAGE.interfaceName(),
                    address(site));
            machines.put(site, machine);
            lab.fabric().plug(machine.pid(), name, Network.STORAGE, FIRST_ADDRESS + SITES.indexOf(site));
            Waiting.until(
                    () -> run(site, "ip addr show up").contains(address(site)),
                    50,
                    LIMIT_MILLIS,
                    () -> name + " has no address");
            run(site, "mount -t proc proc /proc; " + step("monitors", site + "1", site + "2"));
        }
        product("""
    tune
    for monitor in a1 a2 b1 b2; do locate_monitor $monitor site-${monitor%?}; done
    locate_monitor tiebreaker tiebreaker
    for id in 0 1; do locate_host store$id site-a; locate_host store$((id + 2)) site-b; done
    """);
        Parallel.run(List.of(
                () -> run("a", step("disks", "a", address("a"), "0", "1")),
                () -> run("b", step("disks", "b", address("b"), "2", "3"))));
        await("osd stat", " 4 up");
        product("ceph osd pool create vms 8; ceph osd pool application enable vms rbd; stretch tiebreaker");
        // As after an interruption.
        product("locate_host store0 site-a; add_stretch_rule; stretch tiebreaker");
        awaitService("a");
    }

    private void await(String question, String answer) {
        Waiting.until(
                () -> product("ceph " + question).contains(answer), 1000, LIMIT_MILLIS, () -> product("ceph status"));
    }

    /** @throws LabException when the pool has not served a client at this site within minutes */
    void awaitService(String site) {
        run(site, step("serves", address(site)));
    }

    /** Its data are in memory, so a site that is to come back loses only its cable. The others see no difference. */
    void power(String site, boolean on) {
        if (on) {
            lab.fabric().insert("ceph" + site, Network.STORAGE);
        } else {
            lab.fabric().pull("ceph" + site, Network.STORAGE);
        }
    }

    /** Runs commands on the machine of a site. */
    String run(String site, String commands) {
        return Shell.feed(commands, Objects.requireNonNull(machines.get(site)).fullyInside(List.of("bash", "-e")));
    }

    void stop() {
        machines.values().forEach(Machine::kill);
    }

    private String product(String calls) {
        String functions =
                lab.programs().home().toAbsolutePath().resolve(PRODUCT).toString();
        return lab.ceph()
                .administer(Programs.quoted(List.of("sh", "-c", ". \"$0\"; " + calls, functions)) + " </dev/null");
    }

    private String step(String... words) {
        return lab.paths().bin().resolve(SCRIPT) + " " + String.join(" ", words);
    }
}
