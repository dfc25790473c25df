package io.holdfast.lab.setups;

import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.evidence.DiskJournal;
import io.holdfast.lab.evidence.JournalCheck;
import io.holdfast.lab.installation.DebianServer;
import io.holdfast.lab.system.Clock;
import io.holdfast.lab.system.LabPaths;
import io.holdfast.lab.system.Parallel;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One {@link SectorGuest} on each hypervisor of a {@link ReferenceCluster}: {@code vm1} on {@code server1}, and so on.
 */
final class SetupGuests {
    /** The guest sleeps for nine ticks of its BIOS between two writes. */
    static final long SLEEP_MILLIS = 494;

    private static final long LOOK_EVERY_MILLIS = 25;

    private final ReferenceCluster cluster;
    private final LibvirtLogs logs;

    /** All servers see this folder as {@code /mnt/backup}. */
    private final Path shared = LabPaths.INSIDE.root().resolve("backup");

    SetupGuests(ReferenceCluster cluster) {
        this.cluster = cluster;
        logs = new LibvirtLogs(
                cluster.servers().stream().map(DebianServer::consoles).toList());
    }

    static long now() {
        return TimeUnit.NANOSECONDS.toMillis(Clock.bootNanos());
    }

    static String vm(DebianServer home) {
        return "vm" + home.number();
    }

    GuestTimeline timeline(DebianServer home) {
        return timeline(vm(home));
    }

    GuestTimeline timeline(String vm) {
        return logs.of(vm);
    }

    void start(Terminal terminal) {
        start(terminal, cluster.setup().datastore());
    }

    void start(Terminal terminal, String datastore) {
        Thread.ofPlatform().daemon().name("libvirt's logs").start(() -> {
            while (true) {
                logs.look(now());
                Waiting.pause(LOOK_EVERY_MILLIS);
            }
        });
        try (Progress progress = new Progress(terminal)) {
            Cluster.step(progress, "a guest on each host", _ -> {
                Parallel.run(cluster.hypervisors().stream()
                        .<Runnable>map(home -> () -> create(home, datastore))
                        .toList());
                bringHome();
                cluster.hypervisors()
                        .forEach(home -> cluster.first().type("holdfast rule remove " + vm(home) + "-home"));
                return "all write";
            });
        }
    }

    /** For a host that has joined later. */
    void add(DebianServer home, String datastore) {
        create(home, datastore);
        bringHome();
        cluster.first().type("holdfast rule remove " + vm(home) + "-home");
    }

    private void create(DebianServer home, String datastore) {
        define(vm(home), datastore, false);
        cluster.first().type("""
                holdfast rule hosts %1$s-home %1$s --on %2$s
                holdfast vm start %1$s
                """.formatted(vm(home), home.name()));
    }

    /** Makes a stopped VM with that guest. */
    void define(String vm, String datastore, boolean encrypted) {
        SectorGuest.install(vm, shared.resolve(vm + ".raw"), false);
        // The guest sends no flush. On virtio-blk, QEMU then flushes each of its writes.
        cluster.first().type("""
                truncate -s 32M /mnt/backup/%1$s.raw
                qemu-img convert -O qcow2 /mnt/backup/%1$s.raw %1$s.qcow2
                holdfast volume upload %1$s %1$s.qcow2 --datastore %2$s %3$s
                holdfast vm create %1$s --cpu 1 --memory 64MiB --disk %2$s:%1$s:32MiB --disk-bus virtio-blk %3$s
                """.formatted(vm, datastore, encrypted ? "--encrypted" : ""));
    }

    /** Migrates each guest to its own server, and waits until all write. */
    void bringHome() {
        for (DebianServer home : cluster.hypervisors()) {
            cluster.await(() -> !host(home).isEmpty(), vm(home) + " does not run");
            if (!host(home).equals(home.name())) {
                cluster.client().post("/vms/" + vm(home) + "/actions/move", Map.of("host", home.name()));
                cluster.await(() -> host(home).equals(home.name()), vm(home) + " does not migrate");
            }
        }
        awaitWrites();
    }

    private String host(DebianServer home) {
        return host(vm(home));
    }

    /** Where that guest runs; empty while it does not. */
    String host(String name) {
        var vm = cluster.client().get("/vms/" + name);
        return vm.path("state").asText().equals("running") ? vm.at("/host/name").asText() : "";
    }

    /** Until its guest has booted anew, and all write. */
    void awaitRestart(DebianServer home, long after) {
        cluster.await(() -> !timeline(home).bootsAfter(after).isEmpty(), vm(home) + " does not restart");
        awaitWrites();
    }

    void awaitWrites() {
        awaitWrites(cluster.hypervisors().toArray(DebianServer[]::new));
    }

    void awaitWrites(DebianServer... homes) {
        // A line of a console may be seen a little after it was written.
        long after = now() + SLEEP_MILLIS;
        cluster.await(
                () -> Stream.of(homes)
                        .allMatch(home -> timeline(home)
                                .last()
                                .filter(write -> write.at() > after)
                                .isPresent()),
                "not every guest writes");
    }

    /** Reads a guest's disk past the manager, and compares it with what the guest has acknowledged. */
    JournalCheck check(DebianServer home) {
        Path copy = shared.resolve(vm(home) + ".raw");
        return new DiskJournal(vm(home), copy, SectorGuest.JOURNAL_BEGIN, () -> copy(home, copy))
                .check(LabPaths.INSIDE.root().resolve("hosts"));
    }

    private void copy(DebianServer home, Path copy) {
        var disk = cluster.client().get("/vms/" + vm(home)).at("/disks/0");
        String source = cluster.setup().hasCeph()
                ? "rbd:holdfast/" + disk.path("volume").asText()
                : "$(grep -m1 -oP \"<source (file|dev)='\\K[^']+\" /run/libvirt/qemu/" + vm(home) + "-*.xml)";
        DebianServer host = cluster.server(host(home));
        // Its QEMU writes past the page cache, so the copy must read past it.
        host.typeOnHypervisor("qemu-img convert -U -T none -O raw " + source + " /var/log/libvirt/qemu/copy");
        Shell.run("cp", host.consoles().resolve("copy").toString(), copy.toString());
    }
}
