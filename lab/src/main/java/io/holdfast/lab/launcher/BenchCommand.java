package io.holdfast.lab.launcher;

import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Instance;
import io.holdfast.lab.LabOptions;
import io.holdfast.lab.LabSize;
import io.holdfast.lab.Session;
import io.holdfast.lab.backups.BackupBench;
import io.holdfast.lab.data.DataBench;
import io.holdfast.lab.failover.FailoverBench;
import io.holdfast.lab.failover.MigrationBench;
import io.holdfast.lab.failover.PeersBench;
import io.holdfast.lab.guests.GuestFenceBench;
import io.holdfast.lab.guests.ServiceBench;
import io.holdfast.lab.kernels.NfsServer;
import io.holdfast.lab.management.ManagementBench;
import io.holdfast.lab.management.ManagementTrouble;
import io.holdfast.lab.pauses.PausesBench;
import io.holdfast.lab.planes.PlanesBench;
import io.holdfast.lab.setups.SetupsBench;
import io.holdfast.lab.sites.SitesBench;
import io.holdfast.lab.sizes.SizesBench;
import io.holdfast.lab.storage.StorageBench;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.StoryResult;
import io.holdfast.lab.vsphere.ImportBench;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./holdfast lab bench failover}, {@code migration}, {@code backup}, {@code planes} and {@code management}. */
@Command(
        name = "bench",
        description = "Measures.",
        mixinStandardHelpOptions = true,
        subcommands = {
            BenchCommand.Failover.class,
            SetupsBench.class,
            PausesBench.class,
            PeersBench.class,
            ServiceBench.class,
            GuestFenceBench.class,
            BenchCommand.Migration.class,
            PlanesBench.class,
            BackupBench.class,
            DataBench.class,
            ImportBench.class,
            StorageBench.class,
            SizesBench.class,
            SitesBench.class,
            BenchCommand.ManagementFaults.class
        })
final class BenchCommand implements Callable<Integer> {

    @Override
    public Integer call() {
        throw new LabException("what shall be measured? ./holdfast lab bench --help lists what there is");
    }

    @Command(
            name = "failover",
            mixinStandardHelpOptions = true,
            description =
                    "How long from a host's failure to the start of its virtual machines elsewhere, and to their first disk write.")
    static final class Failover implements Callable<Integer> {
        @Mixin
        LabSize size = new LabSize();

        @Option(names = "--trials", defaultValue = "10", description = "trials of each case (default 10)")
        int trials;

        @Option(names = "--json", paramLabel = "FILE", description = "write the result as JSON")
        @Nullable
        Path json;

        @Option(
                names = "--cases",
                split = ",",
                description =
                        "which cases (default: all). On iscsi: bmc, hang, hang-power-off, hang-no-sign, lease-only, rack, agent-killed; late-write only by name; outlets only by name, and alone. On ceph: lease-only or lock-out, rack. On nfs: lease-only")
        List<String> cases = List.of();

        @Option(names = "--storage", description = "iscsi (default), ceph or nfs")
        String storage = "iscsi";

        @Override
        public Integer call() throws IOException {
            if (!List.of("iscsi", "ceph", "nfs").contains(storage)) {
                throw new LabException("--storage " + storage + ": it is iscsi, ceph or nfs");
            }
            boolean nfs = storage.equals("nfs");
            LabOptions options = nfs ? size.options(true) : size.options(true).on(storage);
            if (nfs && !options.equals(new LabSize().options(true))) {
                throw new LabException(
                        "--storage nfs: its lab has two hosts and two guests, and takes no options for that");
            }
            if (trials < 1 || trials > 1000) {
                throw new LabException("--trials " + trials + ": 1 to 1000");
            }
            if (options.hosts() < 2) {
                throw new LabException("--hosts " + options.hosts() + ": a failover needs two hosts or more");
            }
            List<FailoverBench.Case> possible =
                    nfs ? List.of(FailoverBench.Case.LEASE_ONLY) : FailoverBench.Case.on(options);
            List<FailoverBench.Case> chosen = cases.isEmpty()
                    ? possible.stream()
                            .filter(one -> one != FailoverBench.Case.OUTLETS && one != FailoverBench.Case.LATE_WRITE)
                            .filter(one -> one != FailoverBench.Case.RACK || options.hosts() > 2)
                            .toList()
                    : cases.stream().map(FailoverBench.Case::named).toList();
            if (chosen.contains(FailoverBench.Case.OUTLETS) && chosen.size() > 1) {
                throw new LabException("--cases " + String.join(",", cases)
                        + ": outlets runs alone, because its PDU would change the other cases");
            }
            if (!possible.containsAll(chosen)) {
                throw new LabException("--cases " + String.join(",", cases)
                        + ": on " + storage + " there are: "
                        + possible.stream().map(FailoverBench.Case::word).collect(Collectors.joining(", ")));
            }
            if (chosen.contains(FailoverBench.Case.RACK) && options.hosts() < 3) {
                throw new LabException("--hosts " + options.hosts() + ": the case rack needs three hosts or more");
            }
            Optional<Path> file = Optional.ofNullable(json).map(Path::toAbsolutePath);
            file.ifPresent(StoryResult::checkWritable);
            if (Instance.inside()) {
                FailoverBench bench = new FailoverBench(options, trials, chosen, Terminal.standard());
                return nfs ? bench.runOnNfs(file) : bench.run(file);
            }
            if (nfs) {
                NfsServer.fetchPackages(Programs.here());
            }
            return Instance.launch(size.keep, options.pair());
        }
    }

    @Command(
            name = "migration",
            mixinStandardHelpOptions = true,
            description = "Whether guests go on when they are moved while they run, and how long they pause.")
    static final class Migration implements Callable<Integer> {
        @Mixin
        LabSize size = new LabSize();

        @Option(names = "--moves", defaultValue = "30", description = "moves, one after the other (default 30)")
        int moves;

        @Option(names = "--megabits", description = "speed of the cables between the hosts (default: no limit)")
        int megabits;

        @Mixin
        MigrationBench.Ways ways = new MigrationBench.Ways();

        @Option(names = "--json", paramLabel = "FILE", description = "write the result as JSON")
        @Nullable
        Path json;

        @Override
        public Integer call() {
            LabOptions options = size.options(true);
            if (moves < 1 || moves > 10_000) {
                throw new LabException("--moves " + moves + ": 1 to 10000");
            }
            if (megabits < 0) {
                throw new LabException("--megabits " + megabits + ": 1 or more, or 0 for no limit");
            }
            if (options.hosts() < 2) {
                throw new LabException("--hosts " + options.hosts() + ": a move needs two hosts or more");
            }
            Optional<Path> file = Optional.ofNullable(json).map(Path::toAbsolutePath);
            file.ifPresent(StoryResult::checkWritable);
            return Instance.inside()
                    ? new MigrationBench(Session.begin(options, Terminal.standard()), Terminal.standard())
                            .run(moves, megabits, ways, file)
                    : Instance.launch(size.keep, options.pair());
        }
    }

    @Command(
            name = "management",
            mixinStandardHelpOptions = true,
            description =
                    "How long writes through the virtual address pause when something of a management pair fails.")
    static final class ManagementFaults implements Callable<Integer> {
        @Option(names = "--hosts", defaultValue = "2", description = "hypervisor hosts (default 2)")
        int hosts;

        @Option(names = "--vms", defaultValue = "2", description = "virtual machines (default 2)")
        int vms;

        @Option(names = "--keep", description = "keep the lab's folder (logs, disks) at the end")
        boolean keep;

        @Option(names = "--trials", defaultValue = "10", description = "trials of each fault (default 10)")
        int trials;

        @Option(names = "--json", paramLabel = "FILE", description = "write the result as JSON")
        @Nullable
        Path json;

        @Option(
                names = "--fault",
                split = ",",
                arity = "1..*",
                paramLabel = "NAME",
                description = "which faults (default: all)")
        List<String> faults = List.of();

        @Override
        public Integer call() {
            LabOptions options = new LabOptions(hosts, vms, true, LabOptions.DEFAULT_PROFILE, true);
            if (trials < 1 || trials > 1000) {
                throw new LabException("--trials " + trials + ": 1 to 1000");
            }
            List<ManagementTrouble> chosen = faults.isEmpty()
                    ? ManagementTrouble.all()
                    : faults.stream().map(ManagementTrouble::named).toList();
            Optional<Path> file = Optional.ofNullable(json).map(Path::toAbsolutePath);
            file.ifPresent(StoryResult::checkWritable);
            return Instance.inside()
                    ? new ManagementBench(options, trials, chosen, Terminal.standard()).run(file)
                    : Instance.launch(keep, true);
        }
    }
}
