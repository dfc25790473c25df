package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.sites.SiteRequest;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One site of a plan with one VM, whose hosts play the settling of a replica. */
final class PlanSite {
    static final String PLAN = "p1";
    static final VmId VM = World.vm(1);

    final World world = World.withDefaults(3, 0, new Datastore.Location.SharedPath("/srv"));
    EndCause settleEnds = EndCause.DISKS_DONE;
    String settleSays = "settled: a1 1700000000000 def d0";

    private PlanSite(boolean here) {
        world.lost = command -> {
            if (command instanceof Command.StartVm start && work(start) instanceof Replica.Work work && work.settle()) {
                world.inTruth(300, () -> settle(world.hosts.get(start.host()), start.run()));
            }
            return false;
        };
        done(new SiteRequest.OpenHome(PLAN, "shop", 1, here));
    }

    static PlanSite primary() {
        PlanSite site = new PlanSite(true);
        site.done(new Request.AddVm(World.machine(1).withDisks(List.of(site.disk("d0")))));
        site.done(new SiteRequest.Join(PLAN, VM));
        site.untilRuns();
        return site;
    }

    static PlanSite standby() {
        PlanSite site = new PlanSite(false);
        site.done(new SiteRequest.AddReplica(
                PLAN, World.machine(1).withDisks(List.of(site.disk("d0"), site.disk(Replica.JOURNAL)))));
        site.untilRuns();
        return site;
    }

    private void settle(FakeHost host, long run) {
        if (host.running.getOrDefault(VM, 0L) == run) {
            host.end(VM, settleEnds);
            host.ended.put(VM, new VmStatus(VM, run, VmState.ENDED, settleEnds, settleSays));
        }
    }

    static Replica.@Nullable Work work(Command.StartVm start) {
        return start.vm().replica() instanceof Replica part ? part.workOf(start.run()) : null;
    }

    static Volume volume(String id) {
        return new Volume(
                new VolumeId(id),
                FakeHost.STORE,
                id,
                id + ".qcow2",
                false,
                DiskFormat.QCOW2,
                1 << 20,
                Volume.Stage.CREATING,
                "",
                null);
    }

    Disk disk(String id) {
        done(new Request.AddVolume(volume(id)));
        done(new Request.FinishVolume(new VolumeId(id), DiskFormat.QCOW2, 1 << 20, ""));
        return new Disk(id, FakeHost.STORE, id + ".qcow2", 1 << 20, false, DiskFormat.QCOW2);
    }

    void done(Request request) {
        assertThat(world.request(request)).isNull();
    }

    /** Also shows that a repetition stores nothing. */
    void done(SiteRequest request) {
        done(new Request.Site(request));
        StoredState once = world.state.stored();
        done(new Request.Site(request));
        assertThat(world.state.stored()).isEqualTo(once);
    }

    String refusal(Request request) {
        return String.valueOf(world.request(request));
    }

    String refusal(SiteRequest request) {
        return refusal(new Request.Site(request));
    }

    Vm vm() {
        return world.state.vms().get(VM);
    }

    Home home() {
        return world.state.cluster().home(PLAN);
    }

    FakeHost host() {
        return world.hosts.get(world.placement(1).host());
    }

    boolean runs() {
        return world.runningOn(VM) != null;
    }

    void untilRuns() {
        world.until(90_000, this::runs);
        world.run(600);
    }

    void untilOff() {
        world.until(30_000, () -> !world.placement(1).live());
    }

    long until(Replica.Role role) {
        return world.until(30_000, () -> vm().part().role() == role);
    }

    void failOver(String point) {
        done(new SiteRequest.TakeHome(PLAN, 2, Home.Got.PERSON, "ann", Map.of(VM, point)));
    }

    long guestStarts() {
        return world.sent(Command.StartVm.class).stream()
                .filter(start -> start.vm().id().equals(VM) && start.work().isEmpty() && work(start) == null)
                .count();
    }

    /** All hosts lose their power for a moment. */
    void powerCut(boolean withManager) {
        if (withManager) {
            world.stopManager();
        }
        world.hosts.values().forEach(FakeHost::powerOff);
        world.run(5000);
        world.hosts.values().forEach(host -> host.powerOn(world.nanos));
        if (withManager) {
            world.restartManager();
        }
        world.run(15_000);
    }

    /** Puts a database back, and adopts what runs with the copies that its hosts have. */
    void restore(StoredState backup) {
        List<Request.AdoptRuns.Forgotten> copies = runs()
                ? List.of(Request.AdoptRuns.Forgotten.of(world.state.stored(), vm(), World.inventory(1)))
                : List.of();
        world.restoreBackup(backup);
        world.run(2000);
        done(new Request.AdoptRuns("cluster", List.of(), copies));
        done(new Request.SetHaMode(HaMode.ACTIVE));
        world.run(3000);
    }
}
