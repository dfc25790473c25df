package io.holdfast.lab.failover;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.cli.Main;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Instance;
import io.holdfast.lab.Lab;
import io.holdfast.lab.LabOptions;
import io.holdfast.lab.Session;
import io.holdfast.lab.client.RootKey;
import io.holdfast.lab.evidence.DiskJournal;
import io.holdfast.lab.kernels.SanHost;
import io.holdfast.lab.kernels.SmallCluster;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.managers.ManagerNode;
import io.holdfast.lab.storage.SanTrials;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Types {@code holdfast qualify}, and compares what it has stored with what the lab knows. */
@Command(
        name = "qualify",
        mixinStandardHelpOptions = true,
        description = "A host in a VM is qualified on a reserved SAN, and Intel's watchdog resets it.")
public final class QualifyStory implements Callable<Integer> {
    private static final String MAKER = "lab/src/main/resources/io/holdfast/lab/guest/server-kernel.sh";
    private static final String HOST = "host1";
    private static final long LIMIT_MILLIS = 600_000;
    /** Intel's timer ticks in 0.6 s, and the last sign of life comes a little before the reset. */
    private static final long SLACK_MILLIS = 1000;

    private static final String INTEL_WATCHDOG = """
            modprobe -a virtio_blk ext4 lpc_ich iTCO_wdt
            mount /dev/vda /var/lib/holdfast
            echo watchdog.identity=iTCO_wdt >>/etc/holdfast/agent.properties
            """;

    @Option(names = "--bmc", description = "hosts in namespaces instead: with BMCs and guests, and a played watchdog")
    boolean bmc;

    @Option(names = "--keep", description = "keep the lab's folder (logs, disks) at the end")
    boolean keep;

    private final Terminal terminal = Terminal.standard();

    @Override
    public Integer call() throws IOException {
        Programs programs = Programs.here();
        Path kernel = programs.home().resolve(".tools/lab/server-kernel");
        if (!Instance.inside()) {
            if (!bmc) {
                SanHost.fetchPackages(programs);
                Shell.patiently(List.of("sh", programs.home().resolve(MAKER).toString(), kernel.toString()));
            }
            return Instance.launch(keep, false);
        }
        if (bmc) {
            withBmc();
        } else {
            try (SanTrials san = new SanTrials(terminal, true)) {
                withIntelsWatchdog(san, kernel);
            }
        }
        return 0;
    }

    private void withIntelsWatchdog(SanTrials san, Path kernel) throws IOException {
        SmallCluster small = san.small();
        Lab lab = small.lab();
        SanHost host = small.hosts().getFirst();
        // Not in the lab's folder: that lies below /run, which the small VM covers.
        Path disk = Files.createTempFile("holdfast-state-disk", "");
        disk.toFile().deleteOnExit();
        Shell.run("mkfs.ext4", "-q", disk.toString(), "256M");
        host.equip(kernel, List.of("if=virtio,format=raw,file=" + disk), INTEL_WATCHDOG);
        try (Progress progress = new Progress(terminal)) {
            Cluster.step(progress, "manager", _ -> small.cluster().startManager());
            // Tgt forgets reservations, so a lock-out needs a watchdog that keeps W. Intel's takes 6 s at least.
            lab.client().patch("/clusters/" + Cluster.CLUSTER, Map.of("lease", Map.of("profile", "standard")));
            Cluster.step(progress, "hosts with multipath", _ -> san.addHosts());
            // An emulated agent that has just connected is too busy to look for the LUN in time.
            small.until(
                    () -> lab.client().hosts().stream()
                            .allMatch(each -> each.state().equals("ok")),
                    "not every host reports");
            Cluster.step(progress, "reserved SAN", _ -> san.addDatastore(1));
        }
        long expiryMillis = 1000
                * Long.parseLong(
                        host.run("cat /sys/class/watchdog/watchdog1/timeout").strip());
        type(lab, ExitCode.OK, "host maintenance " + HOST + " on");
        CompletableFuture<Void> typed = CompletableFuture.runAsync(
                () -> type(lab, ExitCode.OK, "qualify " + HOST + " --watchdog"),
                work -> Thread.ofPlatform().daemon().start(work));
        // A reset ends the VM, so the lab boots it. Without systemd the keeper reports twice the real time, and so the
        // trial is repeated.
        for (int trial = 0; trial < 2; trial++) {
            Waiting.until(() -> typed.isDone() || host.boot().isEmpty(), 1000, LIMIT_MILLIS, () -> "no reset comes");
            if (!typed.isDone()) {
                host.close();
                small.boot();
            }
        }
        Waiting.until(typed::isDone, 500, LIMIT_MILLIS, () -> "the command does not end");
        require(!typed.isCompletedExceptionally(), "a step has not passed");
        JsonNode stored = stored(lab, "preemptMillis");
        requireReset(stored, 2 * expiryMillis);
        type(lab, ExitCode.OK, "host maintenance " + HOST + " off");
        small.until(small.cluster()::well, "not every host holds its lease");
    }

    private void withBmc() {
        Session session = Session.begin(new LabOptions(2, 1, true, LabOptions.DEFAULT_PROFILE), terminal);
        Lab lab = session.lab();
        LabHost host = lab.host(HOST);
        DiskJournal journal = lab.journals().getFirst();
        int guestBoots = journal.boots().size();
        int hostBoots = host.boot();
        type(lab, ExitCode.REFUSED, "qualify " + HOST + " --watchdog --power-off");
        type(lab, ExitCode.OK, "host maintenance " + HOST + " on");
        Waiting.until(
                () -> lab.client().host(HOST).vmCount() == 0, 200, LIMIT_MILLIS, () -> "the guest does not leave");
        type(lab, ExitCode.OK, "qualify " + HOST + " --watchdog --power-off");
        type(lab, ExitCode.OK, "qualify " + HOST + " --report --language zh");
        requireReset(stored(lab, "powerOffMillis"), lab.options().watchdogMillis());
        require(host.watchdog().fired() == 1 && host.boot() == hostBoots + 2, "the host has not booted exactly twice");
        type(lab, ExitCode.OK, "host maintenance " + HOST + " off");
        Waiting.until(session.cluster()::well, 200, LIMIT_MILLIS, () -> "the cluster is not well");
        require(journal.boots().size() == guestBoots && lab.check().clean(), "the guest was harmed");
        type(lab, ExitCode.OK, "alarm list");
    }

    private static JsonNode stored(Lab lab, String also) {
        JsonNode stored = lab.client().get("/hosts/" + HOST).path("qualification");
        for (String figure : List.of("/leaseWrites/0/medianMicros", "/moveBytesPerSecond", "/" + also)) {
            require(stored.at(figure).asLong() > 0, figure + " is not stored: " + stored);
        }
        return stored;
    }

    private void requireReset(JsonNode stored, long trueMillis) {
        long measured = stored.path("watchdogResetMillis").asLong();
        String both = "the watchdog is set to " + trueMillis + " ms, and " + measured + " ms are stored";
        require(Math.abs(measured - trueMillis) <= SLACK_MILLIS, both);
        terminal.line(both);
    }

    private void type(Lab lab, int expected, String command) {
        terminal.line("$ holdfast " + command);
        Map<String, String> environment = Map.of(
                "HOLDFAST_SERVER",
                "http://" + lab.manager().address() + ":" + ManagerNode.REST_PORT,
                "HOLDFAST_TOKEN",
                RootKey.value());
        int code = Main.run(terminal, terminal.out(), name -> environment.getOrDefault(name, ""), command.split(" "));
        require(code == expected, "'" + command + "' has ended with " + code);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new LabException(otherwise);
        }
    }
}
