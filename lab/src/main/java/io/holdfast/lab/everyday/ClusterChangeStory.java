package io.holdfast.lab.everyday;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.walk.Case;
import io.holdfast.cli.walk.CaseRun;
import io.holdfast.cli.walk.Operation;
import io.holdfast.cli.walk.OwnObjects;
import io.holdfast.cli.walk.Plan;
import io.holdfast.cli.walk.Power;
import io.holdfast.cli.walk.Requests;
import io.holdfast.cli.walk.Scope;
import io.holdfast.cli.walk.Storage;
import io.holdfast.cli.walk.TestVms;
import io.holdfast.cli.walk.Trait;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Operator;
import io.holdfast.lab.client.RootKey;
import io.holdfast.lab.sites.NumberedGuest;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import io.holdfast.lab.walk.Site;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * A host changes its cluster. A guest that writes numbered blocks follows it, and must find each write that it was told
 * is safe.
 */
public final class ClusterChangeStory {
    private static final NumberedGuest PROGRAM = new NumberedGuest(8192, 50, 4096, 4096);
    private static final String ONE = Site.DATASTORES.getFirst();

    private static final String CONSOLES =
            "for log in /var/log/libvirt/qemu/web-*console.log; do [ -f $log ] || continue;"
                    + " grep -a '^B' $log; grep -a '^W' $log | tac | awk 'seen[$2]++ < 4'; done; true";

    private final WalkSite site;
    private final Map<Integer, Boot> boots = new LinkedHashMap<>();
    private final Map<Integer, Integer> lastWrites = new HashMap<>();

    /** How far a migration is. */
    private enum Stage {
        NONE,
        COPY,
        PAUSE,
        LAST_COPY,
        RESUME,
        RUNNING
    }

    /** What a boot has found on the disks. */
    private record Boot(int id, int highest, int damaged, int digest) {}

    private ClusterChangeStory(WalkSite site) {
        this.site = site;
    }

    @Command(
            name = "change-cluster",
            mixinStandardHelpOptions = true,
            description = "A host and a writing guest go to another cluster.")
    public static final class Run implements Callable<Integer> {
        @Option(
                names = "--storage",
                defaultValue = "directory",
                description = "of the first cluster: directory (default) or ceph")
        String storage = "";

        @Option(
                names = "--pairs",
                description = "also play the cases of the walk over pairs that need a second cluster")
        boolean pairs;

        @Option(
                names = "--fail",
                split = ",",
                paramLabel = "manager|source|target",
                description = "instead: each of these fails at each stage of a migration")
        List<String> victims = new ArrayList<>();

        @Option(names = "--keep", description = "keep the lab's folder (logs, disks) at the end")
        boolean keep;

        @Override
        public Integer call() {
            LabException.require(
                    storage.matches("directory|ceph"), "--storage " + storage + ": it is directory or ceph");
            boolean pauses = storage.equals("directory");
            LabException.require(
                    victims.stream().allMatch(each -> pauses && each.matches("manager|source|target")),
                    "--fail takes manager, source and target, on directories");
            return WalkSite.tell(storage, keep, (site, progress) -> {
                ClusterChangeStory story = new ClusterChangeStory(site);
                Cluster.step(progress, "an empty host", _ -> story.moveHost());
                Cluster.step(progress, "a writing guest", _ -> story.startGuest());
                if (victims.isEmpty()) {
                    Cluster.step(progress, "there", _ -> story.there(pauses));
                    Cluster.step(progress, "back, with a new manager", _ -> story.back(pauses));
                    Cluster.step(progress, "there, with a restart", _ -> story.restartInOtherCluster());
                }
                victims.forEach(victim -> story.failAtEachStage(victim, progress));
                Cluster.step(progress, "its snapshot", _ -> story.revert());
                if (pairs) {
                    story.playPairs(progress);
                }
                // A dead leader may have left a whole copy, which blocks that.
                if (victims.isEmpty()) {
                    Cluster.step(progress, "a cluster is retired", _ -> story.retire());
                }
            });
        }
    }

    private String moveHost() {
        site.prepareForTestVms();
        site.type("cluster add gen2 --reserve-hosts 0");
        String path = site.folder().resolve("third").toString();
        Shell.run("mkdir", "-p", path);
        site.type("host move host2 --cluster gen2");
        until(
                () -> site.client().host("host2").agent().state().equals("connected")
                        && site.client().host("host2").state().equals("ok"),
                "host2 does not report");
        site.client()
                .post("/datastores", Map.of("name", "third", "cluster", "gen2", "sharedPath", Map.of("path", path)));
        site.awaitWell();
        return "host2 is in cluster gen2";
    }

    private String startGuest() {
        Path disk = PROGRAM.disk(site.folder());
        JsonNode volume = site.client()
                .post(
                        "/volumes",
                        Map.of(
                                "datastore",
                                ONE,
                                "name",
                                "web",
                                "sizeBytes",
                                disk.toFile().length(),
                                "upload",
                                true));
        site.client().content("PUT", volume.path("id").asText(), disk);
        List<?> disks = List.of(
                Map.of("datastore", ONE, "volume", volume.path("file").asText(), "sizeBytes", PROGRAM.diskBytes()),
                Map.of("datastore", ONE, "sizeBytes", PROGRAM.diskBytes()));
        Map<String, Object> vm =
                new HashMap<>(Map.of("name", "web", "cluster", "default", "cpuCores", 1, "memoryBytes", 64L << 20));
        vm.put("disks", disks);
        vm.put("hardware", Map.of("machine", "pc", "diskBus", "virtio-blk", "drive", false));
        site.client().post("/vms", vm);
        site.type("vm start web --wait");
        awaitWrites(1);
        site.type("snapshot create web before");
        return "it writes, and has a snapshot";
    }

    /** @param pauses both datastores can hold its memory */
    private String there(boolean pauses) {
        String said = Operator.type(site.lab, "vm migrate web --cluster gen2 --dry-run");
        LabException.require(said.contains(pauses ? "does not reboot" : "needs a restart"), "the dry run says " + said);
        site.type("vm migrate web --cluster gen2");
        String pause = "";
        if (pauses) {
            awaitStage(Stage.PAUSE, "gen2");
            long since = System.nanoTime();
            awaitStage(Stage.RUNNING, "gen2");
            pause = ", after a pause of %.1f s".formatted((System.nanoTime() - since) / 1e9);
        }
        awaitTasks();
        String found = judge("gen2");
        requireBoots(pauses ? 1 : 2);
        return found + pause;
    }

    private String back(boolean pauses) {
        begin("default");
        awaitStage(pauses ? Stage.LAST_COPY : Stage.COPY, "default");
        site.mistakes().restartManager();
        awaitTasks();
        String found = judge("default");
        if (pauses) {
            requireBoots(1);
        }
        return found;
    }

    /** Only a boot reads the disks, so this also proves the migrations before. */
    private String restartInOtherCluster() {
        int before = boots.size();
        String target = otherCluster();
        site.type("vm migrate web --guest restart --discard-memory --wait --cluster " + target);
        String found = judge(target);
        requireBoots(before + 1);
        return found + ", and its boot has found all before";
    }

    private void failAtEachStage(String victim, Progress progress) {
        for (Stage stage : EnumSet.range(Stage.COPY, Stage.RESUME)) {
            Cluster.step(progress, "the " + victim + " fails at " + stage, _ -> failAt(stage, victim));
        }
        Cluster.step(progress, "with a restart", _ -> restartInOtherCluster());
    }

    /** The VM may end up in either cluster. */
    private String failAt(Stage stage, String victim) {
        String source = site.client().vm("web").cluster().name();
        String target = otherCluster();
        int before = boots.size();
        begin(target);
        Stage hit = awaitStage(stage, target);
        if (victim.equals("manager")) {
            site.mistakes().restartManager();
        } else {
            String host = (victim.equals("source") ? source : target).equals("gen2") ? "host2" : "host1";
            site.powerCut(host);
            until(() -> !site.client().host(host).agent().state().equals("connected"), "nobody misses " + host);
            site.lab.host(host).powerOn();
            listen();
            site.awaitWell();
        }
        awaitTasks();
        String found = judge(site.client().vm("web").cluster().name());
        if (victim.equals("manager")) {
            requireBoots(before);
        }
        return "hit at " + hit + ": " + found + (boots.size() == before ? ", without a reboot" : ", after a reboot");
    }

    private String otherCluster() {
        return site.client().vm("web").cluster().name().equals("gen2") ? "default" : "gen2";
    }

    /** A resume that a power cut has hit leaves a snapshot with memory. */
    private void begin(String target) {
        site.type("vm migrate web --discard-memory --cluster " + target + " --datastore "
                + (target.equals("gen2") ? "third" : ONE));
    }

    /** Returns the stage that it has seen. A short one may pass between two looks. */
    private Stage awaitStage(Stage wanted, String target) {
        AtomicReference<Stage> seen = new AtomicReference<>(Stage.NONE);
        Waiting.until(
                () -> seen.updateAndGet(_ -> readStage(target)).compareTo(wanted) >= 0,
                20,
                2 * site.patienceMillis(),
                () -> "it does not get to " + wanted + ": " + site.client().get("/tasks"));
        return Objects.requireNonNull(seen.get());
    }

    private Stage readStage(String target) {
        Api.Vm vm = site.client().vm("web");
        if (vm.cluster().name().equals(target)) {
            return vm.state().equals("running") ? Stage.RUNNING : Stage.RESUME;
        }
        if (vm.suspended()) {
            return Stage.LAST_COPY;
        }
        List<String> snapshots = site.client().items("/vms/web/snapshots").stream()
                .map(each -> each.path("name").asText().replaceFirst("-.*", "") + " "
                        + each.path("stage").asText())
                .toList();
        return snapshots.contains("paused creating")
                ? Stage.PAUSE
                : snapshots.contains("leaving ready") ? Stage.COPY : Stage.NONE;
    }

    private void awaitTasks() {
        until(
                () -> site.client().items("/tasks").stream()
                        .noneMatch(task -> task.path("endedAt").asText("").isEmpty()),
                "a task does not end");
    }

    private void requireBoots(int count) {
        LabException.require(boots.size() == count, "it should have booted " + count + " times: " + boots);
    }

    private String revert() {
        int before = boots.size();
        site.type("vm stop --force web --wait");
        site.type("snapshot revert web before");
        site.type("vm start web --wait");
        Boot boot = awaitWrites(before + 1);
        Boot first = boots.values().iterator().next();
        LabException.require(
                boot.highest() > 0
                        && boot.damaged() == 0
                        && boot.digest() == PROGRAM.digestAfter(boot.highest(), _ -> first.id()),
                "the snapshot holds other data: " + boot);
        site.type("vm stop --force web --wait");
        site.type("vm delete --disks web");
        return "it holds the first " + boot.highest() + " writes";
    }

    private String retire() {
        Path iso = site.folder().resolve("tools.iso");
        Shell.run("sh", "-c", "{ head -c 300K /dev/urandom; head -c 2M /dev/zero; } > " + iso);
        site.type("image upload " + iso + " --datastore third");
        Map<String, Object> vm =
                new HashMap<>(Map.of("name", "last", "cluster", "gen2", "cpuCores", 1, "memoryBytes", 64L << 20));
        vm.put("disks", List.of(Map.of("datastore", "third", "sizeBytes", 1 << 20)));
        vm.put("hardware", Map.of("disc", Map.of("datastore", "third", "volume", "tools.iso")));
        site.client().post("/vms", vm);

        site.type("cluster retire gen2 --to default --dry-run");
        site.type("cluster retire gen2 --to default");

        site.type("vm start last --wait");
        Path copy = site.folder().resolve("copy.iso");
        site.type("volume download tools.iso " + copy);
        Shell.run("cmp", iso.toString(), copy.toString());
        LabException.require(site.client().get("/clusters").path("items").size() == 1, "gen2 is still there");
        return "its VM starts in the other one, with the same ISO";
    }

    private String judge(String cluster) {
        until(() -> site.client().vm("web").cluster().name().equals(cluster), "it is not in " + cluster);
        until(() -> site.client().vm("web").state().equals("running"), "it does not start");
        Boot latest = awaitWrites(1);
        TreeMap<Integer, Integer> writers = new TreeMap<>();
        int told = 0;
        for (Boot boot : boots.values()) {
            LabException.require(boot.highest() >= told, "write " + told + " is lost: " + boot);
            LabException.require(
                    boot.damaged() == 0
                            && boot.digest()
                                    == PROGRAM.digestAfter(
                                            boot.highest(),
                                            number -> writers.lowerEntry(number).getValue()),
                    "a block is lost or damaged: " + boot);
            writers.put(boot.highest(), boot.id());
            told = lastWrites.getOrDefault(boot.id(), told);
        }
        LabException.require(
                site.hosts().stream().mapToInt(host -> site.qemus(host).size()).sum() == 1,
                "not exactly one QEMU runs");
        return "it makes write " + lastWrites.get(latest.id()) + " in cluster " + cluster;
    }

    /** Waits until its latest boot has made further writes. */
    private Boot awaitWrites(int leastBoots) {
        listen();
        Map<Integer, Integer> before = Map.copyOf(lastWrites);
        until(
                () -> listen().size() >= leastBoots
                        && listen().getLast() instanceof Boot last
                        && lastWrites.getOrDefault(last.id(), 0) > before.getOrDefault(last.id(), last.highest()) + 50,
                "it does not write");
        return listen().getLast();
    }

    /** Reads the serial consoles of all runs. A pause or a power cut tears a line, so a write needs its forerunner. */
    private List<Boot> listen() {
        List<String> lines = site.hosts().stream()
                .flatMap(host -> site.run(host, CONSOLES).lines())
                .map(String::strip)
                .toList();
        lines.stream()
                .filter(line -> line.matches("B( [0-9a-f]{1,8}){6}"))
                .map(line -> line.split(" "))
                .map(words -> new Boot(hex(words[1]), hex(words[3]), hex(words[5]), hex(words[6])))
                .sorted(Comparator.comparingInt(Boot::highest))
                .forEach(boot -> boots.putIfAbsent(boot.id(), boot));
        lines.stream()
                .filter(line -> line.matches("W( [0-9a-f]{1,8}){2}"))
                .map(line -> line.split(" "))
                .filter(words -> lines.contains("W " + words[1] + " " + Integer.toHexString(hex(words[2]) - 1)))
                .forEach(words -> lastWrites.merge(hex(words[1]), hex(words[2]), Math::max));
        return List.copyOf(boots.values());
    }

    private static int hex(String word) {
        return Integer.parseUnsignedInt(word, 16);
    }

    private void playPairs(Progress progress) {
        Requests requests = new Requests(
                new ApiClient(site.server(), "en", RootKey.value()), Duration.ofMillis(2 * site.patienceMillis()));
        Api.Reference host = new Api.Reference(site.client().get("/hosts/host1"));
        Api.Datastore datastore = new Api.Datastore(site.client().get("/datastores/" + ONE));
        Scope scope = new Scope("default", List.of(host), List.of(datastore), "", Site.REPOSITORY, true)
                .withOtherCluster("gen2");
        TestVms vms = new TestVms(requests, new OwnObjects(requests, List.of(), _ -> {}));
        Set<String> refusals = new HashSet<>();
        List<Case> cases = new ArrayList<>(Plan.cases(scope, List.of()));
        cases.removeIf(each -> each.operation() != Operation.CLUSTER_MIGRATION);
        // Their guests keep their memory, where both datastores can hold it.
        Storage storage = cases.getFirst().storage();
        cases.add(new Case(Operation.CLUSTER_MIGRATION, List.of(Power.RUNNING, storage, Trait.TPM, Trait.SNAPSHOTS)));
        if (storage == Storage.DIRECTORY) {
            cases.add(new Case(Operation.CLUSTER_MIGRATION, List.of(Power.SUSPENDED, storage)));
        }
        for (Case plain : Plan.plainCases(scope)) {
            if (plain.operation() == Operation.TEMPLATE) {
                cases.add(plain);
            }
        }
        for (Case next : cases) {
            Cluster.step(progress, next.title().english(), _ -> {
                CaseRun.play(next, vms, scope, host, datastore, refusals);
                vms.deleteVms();
                return "there and back";
            });
        }
    }

    private void until(BooleanSupplier holds, String late) {
        Waiting.until(
                holds,
                300,
                2 * site.patienceMillis(),
                () -> late + ": " + boots + site.client().get("/vms")
                        + site.client().get("/tasks"));
    }
}
