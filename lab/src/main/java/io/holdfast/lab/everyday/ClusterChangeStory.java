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
import io.holdfast.cli.walk.Requests;
import io.holdfast.cli.walk.Scope;
import io.holdfast.cli.walk.TestVms;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.client.RootKey;
import io.holdfast.lab.sites.NumberedGuest;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import io.holdfast.lab.walk.Site;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * A host changes its cluster. A guest that writes numbered blocks follows it, and must find each write that it was told
 * is safe.
 */
public final class ClusterChangeStory {
    private static final NumberedGuest PROGRAM = new NumberedGuest(4096, 100, 4096, 4096);
    private static final String ONE = Site.DATASTORES.getFirst();

    private final WalkSite site;
    private final Map<Integer, Boot> boots = new LinkedHashMap<>();
    private final Map<Integer, Integer> lastWrites = new HashMap<>();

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

        @Option(names = "--keep", description = "keep the lab's folder (logs, disks) at the end")
        boolean keep;

        @Override
        public Integer call() {
            LabException.require(
                    storage.matches("directory|ceph"), "--storage " + storage + ": it is directory or ceph");
            return WalkSite.tell(storage, keep, (site, progress) -> {
                ClusterChangeStory story = new ClusterChangeStory(site);
                Cluster.step(progress, "an empty host", _ -> story.moveHost());
                Cluster.step(progress, "a writing guest", _ -> story.startGuest());
                Cluster.step(progress, "there", _ -> story.there());
                Cluster.step(progress, "back, with a new manager", _ -> story.back());
                Cluster.step(progress, "its snapshot", _ -> story.revert());
                if (pairs) {
                    story.playPairs(progress);
                }
                Cluster.step(progress, "a cluster is retired", _ -> story.retire());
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

    private String there() {
        site.type("vm migrate web --cluster gen2 --dry-run");
        site.type("vm migrate web --cluster gen2 --wait");
        String found = judge("gen2", 2);
        LabException.require(boots.size() == 2, "it has not restarted exactly once: " + boots);
        return found;
    }

    private String back() {
        String task = site.client()
                .post("/vms/web/actions/change-cluster", Map.of("cluster", "default", "datastore", ONE))
                .path("taskId")
                .asText();
        until(() -> site.client().get("/volumes").toString().contains("creating"), "no copy begins");
        site.mistakes().restartManager();
        until(
                () -> !site.client()
                        .get("/tasks/" + task)
                        .path("endedAt")
                        .asText("")
                        .isEmpty(),
                "the task does not end");
        return judge("default", 3);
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

    private String judge(String cluster, int leastBoots) {
        until(() -> site.client().vm("web").cluster().name().equals(cluster), "it is not in " + cluster);
        until(
                () -> listen().size() >= leastBoots
                        && site.client().vm("web").state().equals("running"),
                "it does not start");
        Boot latest = awaitWrites(leastBoots);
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
        return "it finds all " + latest.highest() + " writes in cluster " + cluster;
    }

    private Boot awaitWrites(int leastBoots) {
        until(
                () -> listen().size() >= leastBoots
                        && lastWrites.getOrDefault(listen().getLast().id(), 0)
                                > listen().getLast().highest() + 100,
                "it does not write");
        return listen().getLast();
    }

    /** Reads the serial consoles of all runs, the oldest first. */
    private List<Boot> listen() {
        site.hosts().stream()
                .flatMap(host -> site.run(
                                host,
                                "for log in /var/log/libvirt/qemu/web-*console.log; do [ -f $log ] || continue;"
                                        + " { grep -a '^B' $log; grep -a '^W' $log | tail -2; } | sed \"s/^/$(stat -c %.W $log) /\"; done; true")
                        .lines())
                .sorted()
                .map(line -> line.strip().split(" "))
                .forEach(words -> {
                    if (words.length == 8) {
                        boots.putIfAbsent(
                                hex(words[2]), new Boot(hex(words[2]), hex(words[4]), hex(words[6]), hex(words[7])));
                    } else if (words.length == 4 && words[1].equals("W")) {
                        lastWrites.merge(hex(words[2]), hex(words[3]), Math::max);
                    }
                });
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
