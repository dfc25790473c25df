package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.Boot;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.LateWrites;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** On a datastore that holds writes for 20 s, no proof starts the next run sooner. */
class WritesInFlightTest {
    private static final int X = 20_000;
    private final World world = new World(3).withVms(3);
    private final VmId vm = world.on(1).getFirst();

    @BeforeEach
    void slowArray() {
        assertThat(set(X)).isNull();
    }

    private @Nullable Rejected set(int millis) {
        Datastore store = world.state.datastores().get(FakeHost.STORE);
        return world.request(new Request.ChangeDatastore(
                new Datastore(store.id(), store.name(), store.location(), null, true, millis)));
    }

    private void awaitProof() {
        world.until(30_000, () -> !world.state.placements().get(vm).live());
    }

    private long millisUntilNextRun() {
        return world.until(2 * X, () -> world.state.placements().get(vm).live());
    }

    @Test
    void restartWaitsAfterPowerOff() {
        world.at(1).powerOff();
        awaitProof();
        assertThat(millisUntilNextRun()).isBetween((long) X, X + 1000L);
    }

    @Test
    void operatorCannotCutTheWaitShortAfterACrash() {
        world.at(1).end(vm, EndCause.CRASHED);
        awaitProof();
        world.request(new Request.SetRequestedState(vm, RequestedState.STOPPED));
        world.request(new Request.SetRequestedState(vm, RequestedState.STARTED));
        assertThat(millisUntilNextRun()).isGreaterThanOrEqualTo(X);
    }

    @Test
    void vmKeepsItsPlaceInThePlanAndRaisesNoAlarmMeanwhile() {
        world.at(1).powerOff();
        world.run(X / 2);
        assertThat(world.state.recoveries().get(vm).plannedHost()).isNotNull();
        assertThat(world.state.alarms()).doesNotContainKey("ALARM_VM_DOWN/" + vm.value());
    }

    @Test
    void newLeaderWaitsToo() {
        world.at(1).powerOff();
        awaitProof();
        world.restartManager();
        assertThat(millisUntilNextRun()).isGreaterThanOrEqualTo(X);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anotherVmThatGetsTheDiskWaitsToo(boolean newLeader) {
        Vm former = world.state.vms().get(vm);
        world.request(new Request.StopVm(vm, true, 0));
        awaitProof();
        assertThat(world.request(new Request.RemoveVm(vm))).isNull();
        if (newLeader) {
            world.restartManager();
            world.run(1000);
        }
        Vm heir = World.machine(9).withDisks(former.disks());
        assertThat(world.request(new Request.AddVm(heir))).isNull();

        assertThat(world.until(2 * X, () -> world.runningOn(heir.id()) != null)).isGreaterThan(X - 2000);
    }

    @Test
    void guestThatShutItselfDownStartsAtOnce() {
        world.at(1).end(vm, EndCause.GUEST_SHUTDOWN);
        awaitProof();
        world.request(new Request.SetRequestedState(vm, RequestedState.STARTED));
        assertThat(millisUntilNextRun()).isLessThan(1000);
    }

    private void hostsTell(LateWrites word) {
        IntStream.rangeClosed(1, 3).forEach(host -> tell(host, word));
        world.run(1000);
    }

    private void tell(int host, LateWrites word) {
        world.at(host).lateWrites = word;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restartDoesNotWaitWhereItsHostLocksTheFormerWriterOut(boolean newLeader) {
        hostsTell(LateWrites.REFUSED);
        world.at(1).powerOff();
        if (newLeader) {
            world.restartManager();
        }

        assertThat(world.until(2 * X, () -> world.state.placements().get(vm).run() > 1))
                .isLessThan(X - 2000);
    }

    @ParameterizedTest
    @EnumSource(names = {"UNKNOWN", "POSSIBLE", "NONE"})
    void restartWaitsOnAHostThatLocksNobodyOut(LateWrites word) {
        tell(1, LateWrites.REFUSED);
        tell(2, word);
        tell(3, word);
        world.run(1000);
        world.at(1).powerOff();
        awaitProof();

        assertThat(millisUntilNextRun()).isGreaterThanOrEqualTo(X);
    }

    @Test
    void restartWaitsForTheToolsOfAnAgentThatKnowsNoGroups() {
        hostsTell(LateWrites.REFUSED);
        tell(1, LateWrites.UNKNOWN);
        world.run(1000);
        world.at(1).powerOff();
        awaitProof();

        assertThat(millisUntilNextRun()).isGreaterThanOrEqualTo(X);
    }

    @Test
    void vmWithAKernelOfItsOwnWaitsAlthoughItsHostLocksOut() {
        hostsTell(LateWrites.REFUSED);
        Vm plain = World.machine(9);
        Vm booted = new Vm(
                plain.id(),
                plain.name(),
                1,
                plain.memoryBytes(),
                plain.disks(),
                plain.nics(),
                new Boot("/boot/guest", "", ""),
                RequestedState.STARTED,
                plain.priority(),
                -1,
                plain.ha());
        assertThat(world.request(new Request.AddVm(booted))).isNull();
        world.until(X, () -> world.runningOn(booted.id()) != null);
        world.request(new Request.StopVm(booted.id(), true, 0));
        world.until(X, () -> !world.state.placements().get(booted.id()).live());
        world.request(new Request.SetRequestedState(booted.id(), RequestedState.STARTED));

        assertThat(world.until(2 * X, () -> world.runningOn(booted.id()) != null))
                .isGreaterThanOrEqualTo(X);
    }

    @Test
    void nothingWaitsOnAFileSystemThatEveryHostCallsItsOwn() {
        hostsTell(LateWrites.NONE);
        world.at(1).end(vm, EndCause.CRASHED);
        world.run(X / 2);

        assertThat(world.state.placements().get(vm).run()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void runningVmGetsTheDiskOfAKilledOneOnlyAfterTheWait(boolean newLeader) {
        Disk former = world.state.vms().get(vm).disks().getFirst();
        world.request(new Request.StopVm(vm, true, 0));
        awaitProof();
        assertThat(world.request(new Request.RemoveVm(vm))).isNull();
        if (newLeader) {
            world.restartManager();
            world.run(1000);
        }
        Request plug = new Request.PlugDisk(
                world.on(2).getFirst(),
                new Disk("more", former.datastore(), former.volume(), former.sizeBytes(), false, former.format()),
                false);

        assertThat(world.request(plug)).extracting(Rejected::code).isEqualTo(Rejected.Code.NOT_NOW);
        world.run(X + 1000);
        assertThat(world.request(plug)).isNull();
    }

    @Test
    void runningVmGetsOnlyANewVolumeAtOnceUnderANewLeader() {
        World nas = World.withDefaults(3, 3, new Datastore.Location.SharedPath("/nas"));
        Datastore store = nas.state.datastores().get(FakeHost.STORE);
        assertThat(nas.request(new Request.ChangeDatastore(store.withUsualBound())))
                .isNull();
        Request beforeTakeOver = plugOfAddedVolume(nas, "old");
        nas.restartManager();
        nas.run(1000);

        assertThat(nas.request(beforeTakeOver))
                .extracting(Rejected::message)
                .isEqualTo(Refusal.REJECT_PLUG_LATE_WRITES);
        assertThat(nas.request(plugOfAddedVolume(nas, "new"))).isNull();
    }

    private static Request plugOfAddedVolume(World nas, String name) {
        VolumeId id = new VolumeId(name);
        Volume volume = new Volume(
                id, FakeHost.STORE, name, name, false, DiskFormat.RAW, 1 << 20, Volume.Stage.CREATING, "", null);
        assertThat(nas.request(new Request.AddVolume(volume))).isNull();
        assertThat(nas.request(new Request.FinishVolume(id, DiskFormat.RAW, 1 << 20, "")))
                .isNull();
        Disk disk = new Disk("more", FakeHost.STORE, name, 1 << 20, false, DiskFormat.RAW);
        return new Request.PlugDisk(nas.on(1).getFirst(), disk, false);
    }

    @Test
    void timeOutOfRangeIsRefused() {
        assertThat(set(-1)).isNotNull();
        assertThat(set(Datastore.MOST_IN_FLIGHT_MILLIS + 1)).isNotNull();
    }
}
