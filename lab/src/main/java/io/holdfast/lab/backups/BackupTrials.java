package io.holdfast.lab.backups;

import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Fault;
import io.holdfast.lab.Lab;
import io.holdfast.lab.Session;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.evidence.DiskJournal;
import io.holdfast.lab.evidence.JournalCheck;
import io.holdfast.lab.evidence.JournalRecord;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.Clock;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The trials of {@link BackupBench}. Each throws {@link LabException} when a promise is broken. */
public final class BackupTrials {
    private static final String VM = Lab.vmName(1);
    private static final String LARGE = "large";
    public static final String REPOSITORY = "/backup-repositories/nas";
    private static final long LIMIT_MILLIS = 300_000;
    private static final int WRITES_AT_ONCE = 100;
    private static final int ROUNDS_ALONE = 10;
    private static final int COST_TRIALS = 5;
    private static final int BLOCK = 64 << 10;
    /** 100 MiB. */
    private static final int CHANGED_BLOCKS = 1600;

    private final Session session;
    private final Lab lab;
    private final ManagerClient api;
    private final Path store;
    private final List<Taken> taken = new ArrayList<>();
    private final Random random = new Random(1);

    /** The journal had so many records before the backup was ordered, and after it had ended. */
    private record Taken(String id, int before, int after) {}

    /** Of the second backup of a 10 GiB disk with 100 MiB of changes. */
    record Cost(long readMebibytes, long storedMebibytes, long writesPerSecond, long slowdownPercent) {
        /** Each backup must keep the limit of data, and the median that of the slowdown. */
        static boolean meetTargets(List<Cost> all) {
            return all.stream().allMatch(cost -> Math.max(cost.readMebibytes, cost.storedMebibytes) <= 150)
                    && all.stream().filter(cost -> cost.slowdownPercent <= 20).count() > all.size() / 2;
        }
    }

    BackupTrials(Session session) throws IOException {
        this.session = session;
        lab = session.lab();
        api = lab.client();
        store = Files.createDirectories(lab.paths().root().resolve("vault"));
        api.post("/datastores", Map.of("name", "vault", "sharedPath", Map.of("path", store.toString())));
        api.put(REPOSITORY, Map.of("location", store + "/repository", "password", "a long passphrase"));
    }

    String backUpJournal() {
        int before = records();
        String id = done(begin(VM));
        taken.add(new Taken(id, before, records()));
        return "between records " + before + " and " + taken.getLast().after();
    }

    /** Gives the job of a backup whose instant QEMU holds. */
    private String underWay(Path scratch) {
        String job = begin(VM);
        Waiting.until(
                () -> entries(scratch).stream()
                        .anyMatch(vm -> !entries(scratch.resolve(vm)).isEmpty()),
                10,
                LIMIT_MILLIS,
                () -> "the backup does not begin");
        return job;
    }

    private static Path scratch(LabHost host) {
        return host.folder().resolve("libvirt/lib/holdfast-scratch");
    }

    /** The next manager makes the backup unasked. It is restored with all others. */
    String killManager() {
        int before = records();
        String job = underWay(scratch(host(VM)));
        lab.apply(new Fault.Call(Fault.MANAGER_KILL, Optional.empty(), Optional.empty()));
        mend();
        String backup = api.get("/backup-jobs/" + done(job)).path("backupId").asText();
        taken.add(new Taken(backup, before, records()));
        return "manager killed in the middle of job " + job + ": the next one has made backup " + backup;
    }

    /** Does the fault in the middle of a backup, and waits until nothing is left of that. */
    String breakOff(Fault fault) {
        LabHost host = host(VM);
        Path scratch = scratch(host);
        List<String> files = repositoryFiles();
        underWay(scratch);
        lab.apply(new Fault.Call(fault, Optional.of(host.name()), Optional.empty()));
        if (fault == Fault.POWER_CUT) {
            until(() -> !session.cluster().vmsOn(host.name()).contains(VM) && runs(VM), "no failover");
        }
        mend();
        until(() -> entries(scratch).isEmpty(), "scratch files are left in " + scratch);
        return fault + " in the middle of a backup: the guest writes, no scratch file is left, and " + cleanedUp(files);
    }

    /** The repository goes away while restic holds its lock there, and comes back when the backup has failed. */
    String loseRepository() throws IOException {
        Path repository = store.resolve("repository");
        List<String> files = repositoryFiles();
        String job = begin(VM);
        Waiting.until(
                () -> entries(repository.resolve("locks")).stream().anyMatch(name -> !name.contains("tmp")),
                2,
                LIMIT_MILLIS,
                () -> "restic takes no lock");
        Path away = Files.move(repository, store.resolve("away"));
        // A file, so that restic can't make the folders anew.
        Files.createFile(repository);
        until(() -> over(job), "the backup does not end without its repository");
        Files.delete(repository);
        Files.move(away, repository);
        return "repository lost in the middle of a backup: " + cleanedUp(files);
    }

    private String cleanedUp(List<String> before) {
        long begun = System.nanoTime();
        int left = repositoryFiles().size() - before.size();
        until(
                () -> api.items("/backup-jobs").stream()
                        .limit(1)
                        .anyMatch(job -> job.path("kind").asText().equals("cleanup")
                                && job.path("stage").asText().equals("done")),
                "no cleanup follows the broken backup");
        if (!repositoryFiles().equals(before)) {
            throw new LabException("the repository had " + before + ", and now has " + repositoryFiles());
        }
        return "%d files of it are gone from the repository after %d s"
                .formatted(left, (System.nanoTime() - begun) / 1_000_000_000);
    }

    /** Without the index, which a cleanup writes anew. */
    private List<String> repositoryFiles() {
        return Shell.run("sh", "-c", "cd " + store + "/repository; find data locks snapshots -type f; true")
                .lines()
                .sorted()
                .toList();
    }

    /** Takes all faults back, and waits until the cluster is well. */
    void mend() {
        lab.restore();
        until(api::answers, "the manager is not back");
        try (Progress progress = new Progress(Terminal.standard())) {
            Progress.Step step = progress.begin("recovery");
            session.cluster().awaitHosts(step);
            session.cluster().awaitLeases(step);
            session.cluster().liftHolds();
            session.cluster().awaitWriting(step, Clock.bootNanos());
            step.done();
        }
    }

    /** Each restored journal must be a beginning of the real one, without holes, that ends within its backup. */
    int restoreAll() throws IOException {
        if (api.items(REPOSITORY + "/backups").size() != taken.size()
                || !lab.check().clean()) {
            throw new LabException("a broken backup is listed, or the real journal is damaged");
        }
        Path noConsoles = Files.createDirectories(lab.paths().root().resolve("no-consoles"));
        for (Taken backup : taken) {
            Path raw = restoreAsRaw(backup.id(), "copy-" + taken.indexOf(backup));
            JournalCheck check = new DiskJournal(VM, raw).check(noConsoles);
            long differs = Files.mismatch(raw, lab.storage().volume(1));
            if (!check.clean()
                    || check.records() < backup.before()
                    || check.records() > backup.after()
                    || (differs >= 0 && differs < (long) check.records() * JournalRecord.BYTES)) {
                throw new LabException(backup + " restores " + check + ", which differs from byte " + differs);
            }
        }
        return taken.size();
    }

    /** Restores a VM, and gives the content of its disk. */
    Path restoreAsRaw(String backup, String name) {
        String volume = api.post(
                        REPOSITORY + "/backups/" + backup + "/actions/restore",
                        Map.of("name", name, "datastore", "vault"))
                .at("/volumes/0/id")
                .asText();
        until(() -> !api.get("/volumes/" + volume).toString().contains("creating"), name + " is not restored");
        return raw(disk(name));
    }

    Path disk(String vm) {
        return store.resolve(api.vm(vm).disks().getFirst().volume());
    }

    /** The content of a QCOW2 file, until the next call. */
    Path raw(Path disk) {
        Path raw = lab.paths().root().resolve("restored.raw");
        Shell.run("qemu-img", "convert", "-f", "qcow2", "-O", "raw", disk.toString(), raw.toString());
        return raw;
    }

    /** The VM's own QEMU writes, because an emulated guest would be slower than its disk and hide the cost. */
    List<Cost> costs() {
        api.post(
                "/vms",
                Map.of(
                        "name",
                        LARGE,
                        "cpuCores",
                        1,
                        "memoryBytes",
                        64L << 20,
                        "disks",
                        List.of(Map.of("datastore", "vault", "sizeBytes", 10L << 30))));
        api.post("/vms/" + LARGE + "/actions/start", Map.of());
        until(() -> runs(LARGE), LARGE + " does not run");
        change();
        done(begin(LARGE));
        return Stream.generate(this::nextCost).limit(COST_TRIALS).toList();
    }

    /** The rate without a backup is taken before and after, because the machine's other load drifts. */
    private Cost nextCost() {
        change();
        double alone = writeRate(rounds -> rounds < ROUNDS_ALONE);
        long before = storedMebibytes();
        String job = begin(LARGE);
        double during = writeRate(rounds -> rounds == 0 || !over(job));
        done(job);
        alone = (alone + writeRate(rounds -> rounds < ROUNDS_ALONE)) / 2;
        long read =
                api.items(REPOSITORY + "/backups").getFirst().path("readBytes").asLong();
        if (read < (long) CHANGED_BLOCKS * BLOCK) {
            throw new LabException("the second backup has read only " + read + " bytes of 100 MiB of changes");
        }
        return new Cost(
                read >> 20, storedMebibytes() - before, Math.round(alone), Math.round(100 * (1 - during / alone)));
    }

    /** Random data in 100 places of the disk. */
    private void change() {
        write(IntStream.range(0, 100).mapToObj(place -> "-s /dev/urandom " + place * 100 + "M 1M"));
    }

    /** Synchronous writes of 4 KiB each second, at random places among the changed blocks. */
    private double writeRate(IntPredicate goOn) {
        long nanos = 0;
        int rounds = 0;
        for (; goOn.test(rounds); rounds++) {
            nanos += write(random.longs(WRITES_AT_ONCE, 0, CHANGED_BLOCKS)
                    .mapToObj(block -> "-f " + (block / 16 * (100 << 20) + block % 16 * BLOCK) + " 4k"));
        }
        return 1e9 * rounds * WRITES_AT_ONCE / nanos;
    }

    /** Gives the nanoseconds that it took. */
    private long write(Stream<String> writes) {
        LabHost host = host(LARGE);
        String domain = host.domain(LARGE);
        String commands = writes.map(what ->
                        "qemu-monitor-command " + domain + " --hmp 'qemu-io -d scsi0-0-0-0 \"write -q " + what + "\"'")
                .collect(Collectors.joining(";"));
        long begun = System.nanoTime();
        host.run("virsh", commands);
        return System.nanoTime() - begun;
    }

    private long storedMebibytes() {
        return Long.parseLong(Shell.run("du", "-sm", store + "/repository").split("\\s", 2)[0]);
    }

    private int records() {
        return lab.journal(VM).check(lab.paths().root().resolve("hosts")).records();
    }

    String begin(String vm) {
        return api.post("/vms/" + vm + "/backups", Map.of("repository", "nas"))
                .path("id")
                .asText();
    }

    private boolean over(String job) {
        return api.get("/backup-jobs/" + job).path("stage").asText().matches("done|failed");
    }

    String done(String job) {
        until(() -> over(job), "the backup does not end");
        String failure = api.get("/backup-jobs/" + job).path("failure").asText();
        if (!failure.isEmpty()) {
            throw new LabException("a backup has failed: " + failure);
        }
        return job;
    }

    boolean runs(String vm) {
        return api.vm(vm).state().equals("running");
    }

    LabHost host(String vm) {
        return lab.host(api.vm(vm).host().name());
    }

    private static List<String> entries(Path folder) {
        return List.of(Objects.requireNonNullElse(folder.toFile().list(), new String[0]));
    }

    static void until(BooleanSupplier holds, String late) {
        Waiting.until(holds, 200, LIMIT_MILLIS, () -> late);
    }
}
