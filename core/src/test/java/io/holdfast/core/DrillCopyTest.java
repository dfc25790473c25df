package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.PlanRoom;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.sites.SiteRequest;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.DrillCopy;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A drill copy runs once beside the writer of its volume, and nothing reaches that volume through it. */
class DrillCopyTest {
    private static final VmId COPY = new VmId("copy");
    private static final VolumeId VOLUME = new VolumeId("volume");
    private static final String TAG = "holdfast-6f9619ff-8b86-4d01-b42d-00c04fc964bb";

    private final World world = World.withDefaults(3, 0, new Datastore.Location.SharedPath("/srv/vms"));
    private final Vm copy = DrillCopy.of(
            World.machine(1), TAG, COPY, "drill-vm1", World.machine(1).nics());

    private HostId copyRuns() {
        Volume volume = new Volume(
                VOLUME, FakeHost.STORE, "one", "1", false, DiskFormat.RAW, 1L << 30, Volume.Stage.CREATING, "", null);
        accepted(new Request.AddVolume(volume));
        accepted(new Request.FinishVolume(VOLUME, DiskFormat.RAW, 1L << 30, ""));
        world.withVms(1);
        accepted(new Request.AddDrillCopy(copy));
        accepted(new Request.StartVm(COPY));
        world.run(3000);
        assertThat(world.runningOn(COPY)).isNotNull();
        return world.runningOn(COPY);
    }

    private void accepted(Request request) {
        assertThat(world.request(request)).isNull();
    }

    private void refused(Refusal why, Request... requests) {
        for (Request request : requests) {
            assertThat(world.request(request))
                    .as("%s", request)
                    .extracting(Rejected::message)
                    .isEqualTo(why);
        }
    }

    @Test
    void onlyADrillMakesOneAndOnlyOverAVolumeThatIsThere() {
        refused(Refusal.REJECT_VOLUME_RESERVED, new Request.AddVm(copy));
        refused(Refusal.REJECT_UNKNOWN_VOLUME, new Request.AddDrillCopy(copy));
    }

    @Test
    void itCanOnlyBeStoppedAndRemovedWhichLeavesTheVolume() {
        copyRuns();
        refused(
                Refusal.REJECT_DRILL_COPY,
                new Request.MoveVm(COPY, World.host(3), false),
                new Request.RestartVm(COPY, 1000, true),
                new Request.AddSnapshot(new SnapshotId("s"), COPY, "s"),
                new Request.PlugNic(COPY, new Nic("net", "52:54:00:00:09:09")),
                new Request.ChangeVm(copy.withPriority(RestartPriority.HIGH)));
        refused(Refusal.REJECT_DRILL_READS, new Request.RemoveVm(World.vm(1)), new Request.DeleteVolume(VOLUME));
        accepted(new Request.StopVm(COPY, true, 0));
        world.run(3000);
        refused(Refusal.REJECT_DRILL_COPY, new Request.StartVm(COPY));
        accepted(new Request.RemoveVm(COPY));
        assertThat(world.state.volumes().get(VOLUME).stage()).isEqualTo(Volume.Stage.READY);
        assertThat(world.placement(1).run()).isEqualTo(1);
    }

    @Test
    void maintenanceEndsItForGood() {
        accepted(new Request.SetAdminState(copyRuns(), AdminState.MAINTENANCE));
        world.run(30_000);
        assertEnded();
    }

    @Test
    void itEndsWithItsHost() {
        world.hosts.get(copyRuns()).powerOff();
        world.run(60_000);
        assertEnded();
    }

    @Test
    void itTakesNeitherRoomNorForceFromAFailover() {
        PlanSite site = PlanSite.standby();
        site.world.storageLocksOut();
        site.done(new SiteRequest.Reshape(site.vm().but().memoryBytes(20L << 30).build()));
        FakeHost host = site.host();
        host.watchdogArmed = false;
        site.done(new Request.AddDrillCopy(
                DrillCopy.of(site.vm().withDisks(site.vm().guestDisks()), TAG, COPY, "drill-vm1", List.of())));
        site.done(new Request.StartVmOn(COPY, host.id));
        site.world.run(2000);
        for (int number = 2; number <= 3; number++) {
            site.done(new Request.AddVm(
                    World.machine(number).but().memoryBytes(20L << 30).build()));
        }
        site.world.run(2000);
        assertThat(PlanRoom.objection(site.world.state, site.world.now(), List.of(PlanSite.VM), false))
                .isNull();

        host.managementCut = host.storageCut = true;
        site.failOver("");
        site.until(Replica.Role.PRIMARY);
    }

    private void assertEnded() {
        assertThat(world.state.placements().get(COPY).run()).isEqualTo(1);
        assertThat(world.state.vms().get(COPY).requested()).isEqualTo(RequestedState.STOPPED);
        accepted(new Request.RemoveVm(COPY));
    }
}
