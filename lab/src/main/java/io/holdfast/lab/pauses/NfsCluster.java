package io.holdfast.lab.pauses;

import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Lab;
import io.holdfast.lab.evidence.QemuWatch;
import io.holdfast.lab.evidence.WriterCheck;
import io.holdfast.lab.kernels.HostSystem;
import io.holdfast.lab.kernels.NfsServer;
import io.holdfast.lab.kernels.SanHost;
import io.holdfast.lab.kernels.SmallCluster;
import io.holdfast.lab.machines.CountingGuest;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.Accelerator;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Two Debian 13 hosts that park their guests on NFS 3, and two {@link CountingGuest}s that begin on one of them. The
 * first host has the kernel of Debian 12. User-Mode Linux won't do, because it can't reset a connection of its kernel.
 */
public record NfsCluster(PausedSmallCluster first, NfsServer server, CountingGuest neighbour) implements PausedCluster {
    private static final String NEIGHBOUR = "neighbour";

    /** So many clusters does each guest fill for a fault. */
    private static final int CLUSTERS = 32;

    /** Writes that order through the server's cache. It is one byte, so it lasts for seven faults. */
    private static final String FILL = """
        for disk in /export/vms/upload*; do
          at=$(($(grep -aboF -m 1 '!TNUOCFH' $disk | head -n 1 | cut -d: -f1) + 512))
          next=$(($(od -An -tu1 -j $at -N 1 $disk) + %d))
          [ $next -gt 255 ] || printf "\\\\$(printf %%o $next)" | dd of=$disk bs=1 seek=$at conv=notrunc status=none
        done
        """.formatted(CLUSTERS);

    /** Exit code 3 tells of leaked clusters, which any crash leaves. */
    private static final String CHECK =
            "for disk in /export/vms/upload*; do qemu-img check -U $disk || [ $? = 3 ]; done";

    private static List<HostSystem> systems() {
        return List.of(HostSystem.named(Programs.here(), "bookworm"), HostSystem.named(Programs.here(), "trixie"));
    }

    /** Downloads what it needs, once. The lab itself has no network for that. */
    public static void prepare() {
        NfsServer.fetchPackages(Programs.here());
        try (Progress progress = new Progress(Terminal.standard())) {
            Cluster.step(progress, "Debian 12 and 13", _ -> {
                systems().stream().filter(HostSystem::foreign).forEach(HostSystem::make);
                return "with their kernels";
            });
        }
    }

    public static NfsCluster build(Terminal terminal) throws IOException {
        SmallCluster small = new SmallCluster(SanHost.KVM, true);
        String client = "modprobe nfsv3; "
                + Programs.quoted(List.of("cp", NfsServer.packages(Programs.here()) + "/sbin/mount.nfs", "/sbin/"));
        for (int index = 0; index < small.hosts().size(); index++) {
            SanHost host = small.hosts().get(index);
            systems()
                    .getLast()
                    .putOn(
                            host,
                            small.lab().paths().host(host.name()),
                            systems().get(index),
                            client);
            host.storeWatchdog();
            host.makeRoom(LargeMember.MEBIBYTES);
        }
        return withNeighbour(PausedSmallCluster.onNfs(small, terminal), terminal);
    }

    /** Two hosts with this machine's programs on NFS 3. They need no emulation, and their agents are not slowed. */
    public static NfsCluster onVersion3(Terminal terminal) throws IOException {
        SmallCluster small = new SmallCluster("nfs", true);
        small.hosts().forEach(SanHost::storeWatchdog);
        return withNeighbour(PausedSmallCluster.onNfs(small, terminal), terminal);
    }

    /** Two hosts with this machine's programs on NFS 4.2. They cancel nothing, and rely on the server's lock-out. */
    static NfsCluster onVersion4(Terminal terminal) throws IOException {
        Map<String, ?> export = Map.of("server", NfsServer.address(), "export", "/vms", "version", "4.2");
        return withNeighbour(PausedSmallCluster.onNfs(new SmallCluster("nfs", true), export, terminal), terminal);
    }

    private static NfsCluster withNeighbour(PausedSmallCluster first, Terminal terminal) throws IOException {
        SmallCluster small = first.small();
        try (Progress progress = new Progress(terminal)) {
            Path disk = CountingGuest.disk(small.lab().paths().root());
            Cluster.step(progress, "second guest", _ -> {
                small.addGuest(NEIGHBOUR, "upload2", "nfs", disk);
                small.lab()
                        .client()
                        .post(
                                "/vms/" + NEIGHBOUR + "/actions/start",
                                Map.of(
                                        "host",
                                        small.lab()
                                                .client()
                                                .vm(SmallCluster.VM)
                                                .host()
                                                .name()));
                small.cluster().awaitState(NEIGHBOUR, "running");
                return "runs";
            });
            Cluster.step(progress, "BMCs", _ -> small.addBmcs());
            CountingGuest neighbour = CountingGuest.writingTo(first.server().disk(), first.guest());
            neighbour.watch();
            return new NfsCluster(first, first.server(), neighbour);
        } catch (LabException e) {
            first.close();
            throw e;
        }
    }

    /** An emulated host needs 2 s of the watchdog's 3 s to park a guest, and a slower machine more. */
    NfsCluster withTimeToPark() {
        if (Accelerator.forKvmHosts(Path.of("/")) == Accelerator.TCG) {
            lab().client().patch("/clusters/" + Cluster.CLUSTER, Map.of("lease", Map.of("profile", "standard")));
        }
        return this;
    }

    @Override
    public Lab lab() {
        return first.lab();
    }

    @Override
    public List<Network> storageNetworks() {
        return first.storageNetworks();
    }

    @Override
    public Outage storageAway(int trial) {
        return first.storageAway(trial);
    }

    @Override
    public void signOfLife(LabHost host, boolean given) {
        first.signOfLife(host, given);
    }

    /** So the fault meets writes of QCOW2's own tables. */
    @Override
    public void beforeFault() {
        server.run(FILL);
    }

    @Override
    public Map<String, String> hostBoots() {
        return first.hostBoots();
    }

    @Override
    public Map<String, String> guestBoots() {
        Map<String, String> boots = new HashMap<>();
        for (SanHost host : first.small().hosts()) {
            for (String line : host.qemuCommandLines()) {
                QemuWatch.guest(line)
                        .ifPresent(domain -> boots.merge(
                                QemuWatch.vm(domain), host.name() + "/" + line.split(" ", 2)[0], String::concat));
            }
        }
        return boots;
    }

    @Override
    public Map<String, Long> writes() {
        return Map.of(SmallCluster.VM, (long) first.guest().count(), NEIGHBOUR, (long) neighbour.count());
    }

    @Override
    public WriterCheck check() {
        List<String> falls = Collections.nCopies(first.guest().falls() + neighbour.falls(), "a guest's count fell");
        return new WriterCheck(first.guest().count() + neighbour.count(), 2, falls, falls);
    }

    /** Also checks the disks, when their tables no longer change. */
    @Override
    public void mend() {
        first.mend();
        for (CountingGuest guest : List.of(first.guest(), neighbour)) {
            int before = guest.count();
            first.small()
                    .until(
                            () -> guest.count() > before + 1 && guest.filled() % CLUSTERS == 0,
                            "a guest does not fill its disk");
        }
        LabHost.write(lab().paths().log().resolve("qcow2-check.log"), server.run(CHECK));
    }

    @Override
    public void close() {
        first.close();
    }
}
