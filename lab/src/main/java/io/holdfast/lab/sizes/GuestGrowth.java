package io.holdfast.lab.sizes;

import static io.holdfast.lab.sizes.SizesLab.MEBIBYTE;
import static io.holdfast.lab.sizes.SizesLab.PATH;
import static io.holdfast.lab.sizes.SizesLab.VM;

import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Fault;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.ProcessTable;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * How long a guest with two nodes waits for a core and for memory more. After each growth it moves live, with its
 * limit. A second VM has huge pages, and meets hosts with and without them.
 */
final class GuestGrowth implements SizesCase {
    private static final int MOST_GROWTHS = 4;
    private static final long STEP_BYTES = 128 * MEBIBYTE;
    private static final long FIRST_BYTES = 4 * STEP_BYTES;
    private static final long DISK_BYTES = 16 * MEBIBYTE;
    private static final int IOPS = 100;
    private static final long LIMIT_MILLIS = 60_000;
    private static final Path POOL = Path.of("/sys/kernel/mm/hugepages/hugepages-2048kB");

    @Override
    public String name() {
        return "guest-grow";
    }

    @Override
    public Result measure(int trials, Terminal terminal) throws IOException {
        SizesLab lab = new SizesLab(2, terminal);
        Shell.run(
                "qemu-img", "create", "-q", "-f", "qcow2", lab.file("a.qcow2").toString(), String.valueOf(DISK_BYTES));
        List<Long> millis = grow(lab, Math.min(trials, MOST_GROWTHS), terminal);
        lab.cluster().stop(VM);
        lab.api().delete(PATH);
        long pool = pages("nr_hugepages");
        try {
            hugePages(lab, pool, terminal);
        } finally {
            if (pages("nr_hugepages") != pool) {
                Files.writeString(POOL.resolve("nr_hugepages"), String.valueOf(pool));
            }
        }
        return new Result(millis, true, "a core and 128 MiB arrive in " + SizesLab.median(millis) + " ms", Map.of());
    }

    private static List<Long> grow(SizesLab lab, int growths, Terminal terminal) throws IOException {
        Map<String, ?> tuning = Map.of(
                "numaNodes",
                2,
                "maxCpuCores",
                2 + MOST_GROWTHS,
                "maxMemoryBytes",
                FIRST_BYTES + MOST_GROWTHS * STEP_BYTES);
        Map<String, ?> size =
                Map.of("cpuCores", 2, "memoryBytes", FIRST_BYTES, "nics", List.of(Map.of("network", "business")));
        lab.api().patch("/clusters/" + Cluster.CLUSTER, Map.of("cpuOvercommit", 8));
        try (SizesGuest guest = lab.start("a.qcow2", DISK_BYTES, tuning, size)) {
            freePages(lab, guest, terminal);
            lab.api().patch(PATH, Map.of("limits", Map.of("diskIops", IOPS)));
            require(limited(guest, terminal), "the limit does not hold the guest back");
        }
        List<Long> millis = new ArrayList<>();
        for (int growth = 1; growth <= growths; growth++) {
            int cores = 2 + growth;
            long kibibytes;
            try (SizesGuest guest = new SizesGuest(lab.console())) {
                kibibytes = guest.ask("memory") + STEP_BYTES / 1024;
                long begun = System.nanoTime();
                lab.api().patch(PATH, Map.of("cpuCores", cores, "memoryBytes", FIRST_BYTES + growth * STEP_BYTES));
                until(() -> guest.ask("cores") == cores && guest.ask("memory") >= kibibytes, "the guest does not grow");
                millis.add((System.nanoTime() - begun) / 1_000_000);
            }
            if (growth == 1) {
                lab.api().post(PATH + "/disks", Map.of("datastore", SizesLab.DATASTORE, "sizeBytes", DISK_BYTES));
                lab.api().post(PATH + "/nics", Map.of("network", "business"));
            }
            try (SizesGuest guest = move(lab)) {
                require(
                        guest.ask("cores") == cores && guest.ask("memory") >= kibibytes,
                        "the move has shrunk the guest");
                terminal.line(cores + " cores and " + kibibytes / 1024 + " MiB after " + millis.getLast()
                        + " ms; moved live");
                require(limited(guest, terminal), "the move has lost the limit");
            }
        }
        try (SizesGuest guest = new SizesGuest(lab.console())) {
            lab.api().patch(PATH, Map.of("limits", Map.of("diskIops", 0)));
            require(!limited(guest, terminal), "the limit stays");
        }
        return millis;
    }

    /** QEMU lets a tenth of a second's requests pass at once. */
    private static boolean limited(SizesGuest guest, Terminal terminal) {
        long rate = 3L * IOPS * 1_000_000 / guest.ask("io " + 3 * IOPS);
        terminal.line("  " + rate + " requests a second");
        return rate <= IOPS * 1.1;
    }

    private static void freePages(SizesLab lab, SizesGuest guest, Terminal terminal) {
        guest.ask("touch 128");
        long full = residentBytes(lab);
        until(() -> residentBytes(lab) < full - 64 * MEBIBYTE, "the host does not get free pages back");
        terminal.line("the guest freed 128 MiB, and the host got " + (full - residentBytes(lab)) / MEBIBYTE + " back");
    }

    private static long residentBytes(SizesLab lab) {
        Path sizes = Path.of("/proc/" + lab.host().qemu(VM).orElseThrow().pid() + "/statm");
        return 4096
                * Long.parseLong(
                        Shell.run("cut", "-d", " ", "-f", "2", sizes.toString()).strip());
    }

    /** At first no host has a hugetlbfs. */
    private static void hugePages(SizesLab lab, long pool, Terminal terminal) throws IOException {
        Shell.run(
                "truncate", "-s", String.valueOf(DISK_BYTES), lab.file("b.raw").toString());
        long before = used();
        Map<String, ?> tuning = Map.of("hugePages", true, "maxMemoryBytes", FIRST_BYTES);
        long small = FIRST_BYTES - STEP_BYTES;
        lab.start("b.raw", DISK_BYTES, tuning, Map.of("memoryBytes", small)).close();
        until(() -> lab.api().vm(VM).withoutHugePages(), "nobody tells that the guest has no huge pages");
        LabHost first = lab.host();
        mountHugetlbfs(lab, other(lab));
        try (SizesGuest guest = move(lab)) {
            long kibibytes = guest.ask("memory");
            require(used() == before + small, "the guest has no huge pages after its move");
            lab.api().patch(PATH, Map.of("memoryBytes", FIRST_BYTES));
            until(() -> guest.ask("memory") > kibibytes, "the guest does not grow");
            require(used() == before + FIRST_BYTES, "the added memory has no huge pages");
            until(() -> !lab.api().vm(VM).withoutHugePages(), "the guest is still said to have no huge pages");
        }
        try (SizesGuest guest = move(lab)) {
            guest.ask("touch 128");
            until(() -> pages("nr_hugepages") == pool, "the huge pages are not given back after a move");
        }
        lab.cluster().stop(VM);
        mountHugetlbfs(lab, first);
        lab.api().post(PATH + "/actions/start", Map.of());
        lab.cluster().awaitState(VM, "running");
        require(used() == before + FIRST_BYTES, "the guest has no huge pages after its start");
        lab.cluster().stop(VM);
        until(() -> pages("nr_hugepages") == pool, "the huge pages are not given back after a stop");
        terminal.line("huge pages: missed, taken at a move, a growth and a start, and given back");
    }

    /** Libvirtd looks for it only when it starts. */
    private static void mountHugetlbfs(SizesLab lab, LabHost host) {
        host.run("sh", "-c", "mkdir /dev/hugepages && mount -t hugetlbfs -o pagesize=2M none /dev/hugepages");
        long connections = connections(host);
        lab.lab().apply(new Fault.Call(Fault.LIBVIRTD_KILL, Optional.of(host.name()), Optional.empty()));
        until(() -> connections(host) > connections && lab.cluster().well(), "libvirtd does not come back");
    }

    private static long connections(LabHost host) {
        return Long.parseLong(Shell.run("grep", "-c", "libvirt .*: connected", host.folder() + "/agent.log")
                .strip());
    }

    private static long used() {
        return (pages("nr_hugepages") - pages("free_hugepages")) * 2 * MEBIBYTE;
    }

    private static long pages(String name) {
        return Long.parseLong(Shell.run("cat", POOL.resolve(name).toString()).strip());
    }

    private static LabHost other(SizesLab lab) {
        return lab.lab().hosts().get(2 - lab.host().number());
    }

    private static SizesGuest move(SizesLab lab) throws IOException {
        lab.cluster().move(VM, other(lab).name());
        long pid = lab.host().qemu(VM).orElseThrow().pid();
        require(ProcessTable.commandLine(pid).contains("-incoming"), "the move was not live");
        return new SizesGuest(lab.console());
    }

    private static void until(BooleanSupplier condition, String otherwise) {
        Waiting.until(condition, 50, LIMIT_MILLIS, () -> otherwise);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new LabException(otherwise);
        }
    }
}
