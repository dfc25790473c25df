package io.holdfast.lab.everyday;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.walk.OwnObjects;
import io.holdfast.cli.walk.Requests;
import io.holdfast.cli.walk.Scope;
import io.holdfast.cli.walk.TestVm;
import io.holdfast.cli.walk.TestVms;
import io.holdfast.cli.walk.Trait;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.client.RootKey;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import io.holdfast.lab.walk.Site;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Guests write numbered blocks while their datastore is emptied, and while the other one is emptied back into it. They
 * must find each block without a boot in between, and each snapshot must still revert to its data.
 */
public final class EvacuationStory {
    private static final String ONE = Site.DATASTORES.getFirst();
    private static final String TWO = Site.DATASTORES.getLast();

    private final WalkSite site;
    private final Requests requests;
    private final List<TestVm> writers = new ArrayList<>();
    private final List<Runnable> reverts = new ArrayList<>();

    private EvacuationStory(WalkSite site) {
        this.site = site;
        requests = new Requests(
                new ApiClient(site.server(), "en", RootKey.value()), Duration.ofMillis(2 * site.patienceMillis()));
    }

    @Command(
            name = "evacuation",
            mixinStandardHelpOptions = true,
            description = "A datastore is emptied under writing guests, and their snapshots still revert.")
    public static final class Run implements Callable<Integer> {
        @Option(names = "--storage", defaultValue = "directory", description = "directory (default), ceph or san")
        String storage = "";

        @Option(names = "--keep", description = "keep the lab's folder (logs, disks) at the end")
        boolean keep;

        @Override
        public Integer call() {
            return WalkSite.tell(storage, keep, (site, progress) -> new EvacuationStory(site).tell(progress));
        }
    }

    private void tell(Progress progress) {
        Cluster.step(progress, "keys", _ -> site.prepareForTestVms());
        Cluster.step(progress, "snapshots of a deleted VM", _ -> deleteLeftovers());
        Cluster.step(progress, "guests and snapshots", _ -> prepare());
        Cluster.step(progress, "evacuate " + ONE, _ -> evacuate(ONE, TWO, true));
        Cluster.step(progress, "evacuate " + TWO, _ -> evacuate(TWO, ONE, false));
        Cluster.step(progress, "reverts", _ -> {
            site.type("datastore remove " + TWO);
            reverts.forEach(Runnable::run);
            return reverts.size() + " snapshots hold their data";
        });
    }

    /** One of its volumes is free, and a running guest has the other. */
    private String deleteLeftovers() {
        String small =
                " --cpu 1 --memory 32MiB --priority never --disk-bus virtio-blk --disk " + ONE + ":4MiB --disk " + ONE;
        site.type("vm create past" + small + ":4MiB");
        site.type("snapshot create past first");
        site.type("snapshot create past second");
        site.type("vm delete past");
        site.type("vm create user" + small + ":past-disk1");
        site.type("vm start user --wait");
        long run = new Api.Vm(site.client().get("/vms/user")).run();

        site.type("volume delete-snapshots past-disk0 first");
        Waiting.until(
                () -> site.client().items("/volumes?search=past-").size() == 2,
                200,
                site.patienceMillis(),
                () -> "the originals stay");
        for (String name : List.of("past-disk0", "past-disk1")) {
            Api.Volume volume = new Api.Volume(site.client().get("/volumes/" + name));
            LabException.require(volume.leftoverSnapshots().equals(List.of("second")), "wrong snapshots: " + volume);
            if (site.storage() == Site.Storage.DIRECTORY) {
                String folder = new Api.Datastore(site.client().get("/datastores/" + ONE))
                        .sharedPath()
                        .path();
                String listed = Shell.run("qemu-img", "snapshot", "-U", "-l", folder + "/" + volume.file());
                LabException.require(listed.split("holdfast-", -1).length == 2, name + " holds:\n" + listed);
            }
        }
        Api.Vm user = new Api.Vm(site.client().get("/vms/user"));
        LabException.require(user.state().equals("running") && user.run() == run, "the guest has not run on: " + user);
        site.type("vm stop user --force --wait");
        site.type("vm delete user --disks");
        site.type("volume delete past-disk0");
        return "one of two is gone from both volumes";
    }

    private String prepare() {
        List<Api.Reference> hosts =
                site.client().items("/hosts").stream().map(Api.Reference::new).toList();
        Api.Datastore first = new Api.Datastore(site.client().get("/datastores/" + ONE));
        Scope scope = new Scope("default", hosts, List.of(first), "", "", true);
        TestVms vms = new TestVms(requests, new OwnObjects(requests, List.of(), _ -> {}));
        // A running SCSI disk can't migrate from block storage into a file.
        TestVm plain = vms.create(scope, first, Set.of(Trait.VIRTIO_BLK, Trait.TPM));
        TestVm secret = vms.create(scope, first, Set.of(Trait.VIRTIO_BLK, Trait.ENCRYPTED));
        TestVm resting = vms.create(scope, first, Set.of());
        for (TestVm vm : List.of(plain, secret, resting)) {
            vm.startOn(hosts.getFirst());
            vm.check();
            for (int snapshot = 0; snapshot < 2; snapshot++) {
                vm.write();
                reverts.add(vm.takeSnapshot(
                        snapshot == 1 && !vm.equals(secret) && site.storage() == Site.Storage.DIRECTORY));
            }
            vm.write();
        }
        resting.stop();
        reverts.addFirst(resting::check);
        writers.addAll(List.of(plain, secret));
        return site.storage() == Site.Storage.SAN ? "a SAN holds no ISO" : insertIso(resting.id());
    }

    private String insertIso(String original) {
        Path iso = site.folder().resolve("rescue.iso");
        Shell.run("truncate", "-s", "1M", iso.toString());
        site.type("image upload " + iso + " --datastore " + ONE);
        site.type("vm create reader --cpu 1 --memory 32MiB --priority never --cdrom rescue.iso --disk " + ONE
                + ":4MiB --disk-bus virtio-blk");
        site.type("vm start reader --wait");
        site.type("template create " + original + " gold --datastore " + ONE);
        return "a running guest has an ISO, and there is a template";
    }

    private String evacuate(String from, String to, boolean killManager) {
        String task = requests.begin(
                "POST", "/datastores/" + from + "/actions/evacuate", new Api.EvacuateDatastoreRequest().to(to));
        int rounds = 0;
        boolean kills = killManager;
        long begun = System.nanoTime();
        for (Api.Task now = read(task); !now.hasEndedAt(); now = read(task)) {
            if (now.state().equals("waiting")
                    && now.hasFailure()
                    && System.nanoTime() - begun > requests.patience().toNanos()) {
                throw new LabException("the evacuation waits: " + now.failure());
            }
            writers.forEach(TestVm::write);
            rounds++;
            if (kills && now.percent().orElse(0) > 30) {
                kills = false;
                writers.forEach(TestVm::hangUp);
                site.mistakes().restartManager();
            }
            Waiting.pause(200);
        }
        requests.finish(task);
        writers.forEach(TestVm::check);
        if (!site.client().items("/volumes?datastore=" + from).isEmpty()) {
            throw new LabException("volumes are left on " + from);
        }
        return "each guest has written " + rounds + " times meanwhile";
    }

    private Api.Task read(String task) {
        return requests.read("/tasks/" + task, Api.Task::new);
    }
}
