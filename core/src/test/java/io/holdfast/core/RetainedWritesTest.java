package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.HostFacts;
import io.holdfast.core.inventory.Boot;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.LateWrites;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Guests on an NFS mount whose requests can't be cancelled: that of version 4, or of a host with Debian 12. */
class RetainedWritesTest {
    private static final int LATE_WRITE_MILLIS = 30_000;

    private final World world = onNfs();
    private final FakeHost host = world.at(1);
    private final VmId vm = world.on(1).getFirst();

    private static World onNfs() {
        World nfs = World.withDefaults(3, 0, new Datastore.Location.SharedPath("/mnt/nas"));
        Datastore store = nfs.state.datastores().get(FakeHost.STORE);
        nfs.request(new Request.ChangeDatastore(
                new Datastore(store.id(), store.name(), store.location(), null, true, LATE_WRITE_MILLIS)));
        for (FakeHost each : nfs.hosts.values()) {
            each.unboundedWrites = true;
            each.lateWrites = LateWrites.REFUSED;
        }
        nfs.withVms(3).run(40_000);
        return nfs;
    }

    private void cut(FakeHost each, boolean on) {
        each.storageCut = on;
        each.managementCut = on;
    }

    /** Its guest is parked, and the VM is stopped by the expired lease. */
    private void giveUpParkedGuest() {
        cut(host, true);
        world.request(new Request.StopVm(vm, true, 0));
        host.bmcDead = true;
        world.until(120_000, () -> !world.state.placements().get(vm).live());
        assertThat(host.parked).contains(vm);
    }

    private static Vm withKernel(List<Disk> disks) {
        Vm plain = World.machine(9);
        return new Vm(
                plain.id(),
                plain.name(),
                1,
                plain.memoryBytes(),
                disks,
                plain.nics(),
                new Boot("/boot/guest", "", ""),
                RequestedState.STARTED,
                plain.priority(),
                -1,
                plain.ha());
    }

    @Test
    void guestsOutlastAnHourWithoutBothNetworksAndWakeAtOnce() {
        world.hosts.values().forEach(each -> cut(each, true));
        world.run(3_600_000);
        assertThat(host.parked).contains(vm);
        world.hosts.values().forEach(each -> cut(each, false));

        assertThat(world.until(60_000, world::firstRunsGoOn)).isLessThan(5000);
    }

    @Test
    void aRestartAfterAPowerLossWaitsForNoGrace() {
        host.bmcDead = true;
        host.powerOff();

        assertThat(world.until(60_000, () -> world.state.placements().get(vm).run() == 2))
                .isLessThan(10_000);
    }

    @Test
    void aVmThatLocksNobodyOutGetsTheDiskOnlyWhenTheFormerProcessIsGone() {
        giveUpParkedGuest();
        Vm heir = withKernel(world.state.vms().get(vm).disks());
        assertThat(world.request(new Request.RemoveVm(vm))).isNull();
        assertThat(world.request(new Request.AddVm(heir))).isNull();
        world.restartManager();
        world.run(600_000);

        assertThat(world.runningOn(heir.id())).isNull();
        assertThat(world.state.recoveries().get(heir.id()).waiting().reason())
                .isEqualTo(Waiting.Reason.RETAINED_WRITES);

        host.reboot(world.nanos);
        cut(host, false);
        assertThat(world.until(200_000, () -> world.runningOn(heir.id()) != null))
                .isGreaterThan(LATE_WRITE_MILLIS);
    }

    @Test
    void theMarkOfADeadGuestEndsItsRunAndItsVolumesAreStored() {
        host.managementCut = true;
        host.marksKilled = true;
        world.until(60_000, () -> world.state.placements().get(vm).run() == 2);

        assertThat(world.database.stored.facts().get(host.id).retention().runs())
                .extracting(HostFacts.RetainedRun::vm)
                .contains(vm);
    }

    @Test
    void thatMarkProvesNothingWithoutAStoredPermit() {
        world.hosts.values().forEach(each -> each.lateWrites = LateWrites.POSSIBLE);
        world.run(3000);
        host.managementCut = true;
        host.marksKilled = true;
        world.run(60_000);

        assertThat(world.state.placements().get(vm).run()).isEqualTo(1);
    }

    @Test
    void aRunningVmIsRefusedSuchADisk() {
        giveUpParkedGuest();
        Disk former = world.state.vms().get(vm).disks().getFirst();
        assertThat(world.request(new Request.RemoveVm(vm))).isNull();
        world.run(2 * LATE_WRITE_MILLIS);

        Rejected rejected = world.request(new Request.PlugDisk(
                world.on(2).getFirst(),
                new Disk("d9", former.datastore(), former.volume(), former.sizeBytes(), false)));

        assertThat(rejected).isNotNull().extracting(Rejected::message).isEqualTo(Refusal.REJECT_PLUG_RETAINED_WRITES);
    }

    @Test
    void thePermitIsTakenBackAndForgottenWhenTheServerStopsLockingOut() {
        assertThat(world.database.stored.facts().get(host.id).retention().datastores())
                .containsExactly(FakeHost.STORE);
        world.hosts.values().forEach(each -> each.lateWrites = LateWrites.POSSIBLE);
        world.run(3000);

        assertThat(host.retainsWrites).isFalse();
        assertThat(world.database.stored.facts().get(host.id).retention()).isEqualTo(HostFacts.Retention.NONE);
        assertThat(world.database.stored.facts().get(host.id).gracedOn()).containsExactly(FakeHost.STORE);
    }

    @Test
    void noHostGetsAPermitWhileAnotherOneLocksNobodyOut() {
        world.hosts.values().forEach(each -> each.lateWrites = LateWrites.POSSIBLE);
        world.run(3000);
        host.lateWrites = LateWrites.REFUSED;
        world.run(3000);

        assertThat(host.retainsWrites).isFalse();
    }

    @Test
    void aHostRetainsNothingWhileItRunsAVmThatLocksNobodyOut() {
        Vm booted = withKernel(World.machine(9).disks());
        assertThat(world.request(new Request.AddVm(booted))).isNull();
        world.until(60_000, () -> world.runningOn(booted.id()) != null);
        world.run(3000);

        assertThat(world.hosts.values())
                .allMatch(each -> each.retainsWrites != each.id.equals(world.runningOn(booted.id())));
    }
}
