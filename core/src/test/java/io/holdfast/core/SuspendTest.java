package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.recovery.GuestFences;
import io.holdfast.core.decision.recovery.Suspensions;
import io.holdfast.core.guests.Generations;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.Space;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.GuestDevices;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Memory;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Saved memory is loaded only while it is certain that no guest has run since. */
class SuspendTest {
    private static final VmId VM = World.vm(1);
    private static final SnapshotId SAVED = new SnapshotId("saved");
    private static final SnapshotId OTHER = new SnapshotId("other");
    private static final Memory.Load ONCE = new Memory.Load("holdfast-saved", "cpu words", true);

    private final World world = new World(2);

    @BeforeEach
    void vmRunsOnASharedDirectory() {
        world.addSecondDatastore();
        world.hosts.values().forEach(host -> host.usesSecond = true);
        world.run(2000);
        Disk disk = new Disk("d0", FakeHost.SECOND, "web.qcow2", 1 << 20, false, DiskFormat.QCOW2);
        assertThat(ask(new Request.AddVm(World.machine(1).withDisks(List.of(disk)))))
                .isNull();
        untilItRuns();
    }

    private @Nullable Refusal ask(Request request) {
        return world.request(request) instanceof Rejected rejected ? rejected.message() : null;
    }

    private @Nullable Refusal save(SnapshotId id, Memory.Wish wish) {
        return ask(new Request.AddSnapshot(id, VM, id.value(), "", "", wish));
    }

    private Vm vm() {
        return Objects.requireNonNull(world.state.vms().get(VM));
    }

    private FakeHost host() {
        return Objects.requireNonNull(world.hosts.get(world.placement(1).host()));
    }

    private boolean suspended() {
        return world.state.stored().suspended().containsKey(VM);
    }

    private void untilItRuns() {
        world.until(
                120_000,
                () -> world.runningOn(VM) != null && !world.state.recoveries().containsKey(VM));
    }

    private void untilOff() {
        world.until(
                60_000,
                () -> !world.placement(1).live() && !world.state.recoveries().containsKey(VM));
    }

    private void hostSuspends() {
        host().end(VM, EndCause.COMMANDED);
        String detail = Suspensions.SUSPENDED + "holdfast-saved cpu words";
        host().ended.put(VM, new VmStatus(VM, world.placement(1).run(), VmState.ENDED, EndCause.COMMANDED, detail));
        untilOff();
    }

    private void suspend() {
        assertThat(save(SAVED, Memory.Wish.SUSPEND)).isNull();
        hostSuspends();
        assertThat(suspended()).isTrue();
    }

    private Command.StartVm lastStart() {
        return world.commands.stream()
                .filter(Command.StartVm.class::isInstance)
                .map(Command.StartVm.class::cast)
                .toList()
                .getLast();
    }

    /** The start is placed, but its host never hears of it. */
    private void resumeHangs() {
        world.lost = Command.StartVm.class::isInstance;
        assertThat(ask(new Request.StartVm(VM))).isNull();
        world.until(10_000, () -> world.placement(1).live());
        world.lost = _ -> false;
    }

    private void startIsRefused(String message) {
        Command.StartVm start = lastStart();
        world.feed(new Event.CommandResult(
                world.now(), start.host(), start.operation(), Event.Outcome.REFUSED, message, true));
    }

    @Test
    void eachRevertGivesWindowsANewGenerationIdAndASuspendDoesNot() {
        assertThat(ask(new Request.StopVm(VM, true, 0))).isNull();
        untilOff();
        GuestDevices windows = GuestDevices.suiting(true, null);
        assertThat(ask(new Request.ChangeVm(vm().withHardware(vm().hardware().withDevices(windows)))))
                .isNull();
        assertThat(ask(new Request.StartVm(VM))).isNull();
        untilItRuns();
        String first = Generations.id(lastStart().vm());
        suspend();
        assertThat(ask(new Request.StartVm(VM))).isNull();
        untilItRuns();
        assertThat(Generations.id(lastStart().vm())).isEqualTo(first);

        SnapshotId kept = new SnapshotId("kept");
        assertThat(save(kept, Memory.Wish.SAVE)).isNull();
        assertThat(ask(new Request.FinishSnapshot(kept, false, "cpu words"))).isNull();
        Set<String> ids = new HashSet<>(Set.of(first));
        for (int round = 0; round < 2; round++) {
            assertThat(ask(new Request.StopVm(VM, true, 0))).isNull();
            untilOff();
            assertThat(ask(new Request.RevertToSnapshot(kept))).isNull();
            untilOff();
            assertThat(ask(new Request.StartVm(VM))).isNull();
            untilItRuns();
            ids.add(Generations.id(lastStart().vm()));
        }
        assertThat(ids).hasSize(3);
    }

    @Test
    void aGuestThatRestartsIsNotSuspended() {
        assertThat(ask(new Request.RestartVm(VM, 60_000, false))).isNull();

        assertThat(save(SAVED, Memory.Wish.SUSPEND)).isEqualTo(Refusal.REJECT_MEMORY_RESTART);
    }

    @Test
    void whoTakesADiskFromASuspendedVmHearsOfTheSuspendAndNotOfItsSnapshot() {
        suspend();

        assertThat(ask(new Request.UnplugDisk(VM, 0, "d0"))).isEqualTo(Refusal.REJECT_VM_SUSPENDED);
    }

    @Test
    void startResumesOnceAndARestartByHaBoots() {
        suspend();
        assertThat(vm().requested()).isEqualTo(RequestedState.STOPPED);
        assertThat(ask(new Request.StartVm(VM))).isNull();
        untilItRuns();
        assertThat(lastStart().memory()).isEqualTo(ONCE);
        assertThat(world.state.snapshots()).isEmpty();

        long resumed = world.placement(1).run();
        host().powerOff();
        world.until(120_000, () -> world.placement(1).run() > resumed);
        assertThat(lastStart().memory()).isNull();
    }

    @Test
    void hostThatDiesDuringAResumeMayHaveLetTheGuestRun() {
        suspend();
        resumeHangs();
        host().powerOff();
        untilItRuns();
        assertThat(lastStart().memory()).isNull();
        assertThat(world.state.snapshots().values()).singleElement().matches(Snapshot::holdsMemory);
        assertThat(world.trace).contains("VM_MEMORY_SHELVED");
    }

    @Test
    void failedResumeKeepsTheMemoryOnlyByTheAgentsWord() {
        suspend();
        resumeHangs();
        startIsRefused(Suspensions.NOT_RUN + "another CPU");
        assertThat(suspended()).isTrue();
        world.lost = Command.StartVm.class::isInstance;
        world.until(10_000, () -> world.placement(1).live());
        assertThat(lastStart().memory()).isEqualTo(ONCE);
        startIsRefused("run 3 has ended here");
        assertThat(suspended()).isFalse();
    }

    @Test
    void newLeaderTakesTheHostsWordOnASuspendThatItHasGivenUp() {
        assertThat(save(SAVED, Memory.Wish.SUSPEND)).isNull();
        world.restartManager();
        world.run(3000);
        assertThat(ask(new Request.DeleteSnapshot(SAVED))).isNull();
        hostSuspends();
        assertThat(ask(new Request.ForgetSnapshot(SAVED))).isNull();
        assertThat(suspended()).isTrue();
    }

    @Test
    void runThatEndsInAnotherWayIsNotSuspended() {
        assertThat(save(SAVED, Memory.Wish.SUSPEND)).isNull();
        assertThat(ask(new Request.FinishSnapshot(SAVED, false, "cpu words"))).isNull();
        long run = world.placement(1).run();
        host().end(VM, EndCause.CRASHED);
        world.until(60_000, () -> world.placement(1).run() > run);
        assertThat(lastStart().memory()).isNull();
        assertThat(world.state.snapshots().values()).noneMatch(Snapshot::busy);
    }

    @Test
    void nothingChangesASuspendedVmButWhatLeavesItsMemoryGood() {
        assertThat(save(OTHER, Memory.Wish.NONE)).isNull();
        assertThat(ask(new Request.FinishSnapshot(OTHER, false))).isNull();
        assertThat(ask(new Request.ChangeVm(vm().but().cpuCores(4).build()))).isNull();
        int cores = vm().cpuCores();
        suspend();
        Vm later = vm().atNextStart();
        for (Request harms : List.of(
                new Request.RevertToSnapshot(OTHER),
                new Request.RevertToSnapshot(SAVED),
                new Request.DeleteSnapshot(SAVED),
                new Request.ChangeVm(later.but().cpuCores(3).build()),
                new Request.ChangeVm(
                        later.withDisks(List.of(later.disks().getFirst().resized(2 << 20)))))) {
            assertThat(ask(harms)).as("%s", harms).isEqualTo(Refusal.REJECT_VM_SUSPENDED);
        }
        assertThat(ask(new Request.ChangeVm(later.but().notes("asleep").build())))
                .isNull();
        assertThat(ask(new Request.DeleteSnapshot(OTHER))).isNull();
        untilOff();
        assertThat(ask(new Request.StartVm(VM))).isNull();
        untilItRuns();
        assertThat(lastStart().memory()).isEqualTo(ONCE);
        assertThat(lastStart().vm().cpuCores()).isEqualTo(cores).isNotEqualTo(4);
    }

    @Test
    void discardedMemoryIsDeletedAndTheGuestBoots() {
        assertThat(ask(new Request.DiscardMemory(VM))).isEqualTo(Refusal.REJECT_NOT_SUSPENDED);
        suspend();
        assertThat(ask(new Request.DiscardMemory(VM))).isNull();
        untilOff();
        assertThat(world.state.snapshots()).isEmpty();
        assertThat(ask(new Request.StartVm(VM))).isNull();
        untilItRuns();
        assertThat(lastStart().memory()).isNull();
    }

    @Test
    void revertToMemoryBringsTheComputerBackAndIsLoadedOnce() {
        int cores = vm().cpuCores();
        assertThat(save(SAVED, Memory.Wish.SAVE)).isNull();
        assertThat(ask(new Request.FinishSnapshot(SAVED, false, "cpu words"))).isNull();
        assertThat(ask(new Request.StopVm(VM, true, 0))).isNull();
        untilOff();
        assertThat(suspended()).isFalse();
        assertThat(ask(new Request.ChangeVm(vm().but().cpuCores(4).build()))).isNull();
        assertThat(ask(new Request.RevertToSnapshot(SAVED))).isNull();
        untilOff();
        assertThat(ask(new Request.StartVm(VM))).isNull();
        untilItRuns();
        assertThat(lastStart().memory()).isEqualTo(new Memory.Load("holdfast-saved", "cpu words", false));
        assertThat(lastStart().vm().cpuCores()).isEqualTo(cores);
        assertThat(suspended()).isFalse();
        assertThat(world.state.snapshots()).containsKey(SAVED);
    }

    @Test
    void suspendedGuestHasNotEndedUntilAProgramAsksForThat() {
        suspend();
        long guest = GuestFences.guestRun(world.state, VM);
        assertThat(world.state.stored().fence(VM).endedRun()).isLessThan(guest);
        assertThat(ask(new Request.FenceVm(VM, 0, true, false))).isNull();
        assertThat(world.state.stored().fence(VM).endedRun()).isEqualTo(guest);
        assertThat(suspended()).isFalse();
    }

    @Test
    void whatCannotWorkIsRefused() {
        world.hosts.values().forEach(host -> host.spaceOnSecond = new Space(1L << 30, 1L << 29));
        world.run(2000);
        assertThat(save(SAVED, Memory.Wish.SUSPEND)).isEqualTo(Refusal.REJECT_MEMORY_ROOM);
        assertThat(ask(new Request.StopVm(VM, true, 0))).isNull();
        untilOff();
        assertThat(save(SAVED, Memory.Wish.SAVE)).isEqualTo(Refusal.REJECT_MEMORY_OFF);
    }

    private void saveMemoryWith(Disk own, Disk seed) {
        assertThat(ask(new Request.StopVm(VM, true, 0))).isNull();
        untilOff();
        assertThat(withDisks(own, seed)).isNull();
        assertThat(ask(new Request.StartVm(VM))).isNull();
        untilItRuns();
        assertThat(save(SAVED, Memory.Wish.SAVE)).isNull();
        assertThat(ask(new Request.FinishSnapshot(SAVED, false, "cpu words"))).isNull();
        assertThat(ask(new Request.StopVm(VM, true, 0))).isNull();
        untilOff();
    }

    @Test
    void memoryGoesWithTheLostDatastoreOfAReadOnlyDisk() {
        Disk own = vm().disks().getFirst();
        saveMemoryWith(own, new Disk("seed", FakeHost.STORE, "77", 1 << 20, true));
        assertThat(ask(new Request.GiveUpDatastore(FakeHost.STORE))).isNull();
        assertThat(withDisks(own)).isNull();
        assertThat(world.state.snapshots().values()).hasSize(1).noneMatch(Snapshot::holdsMemory);
    }

    @Test
    void savedMemoryKeepsTheReadOnlyDisksThatItKnows() {
        Disk own = vm().disks().getFirst();
        Disk seed = new Disk("seed", FakeHost.SECOND, "seed.iso", 1 << 20, true);
        Disk later = new Disk("later", FakeHost.SECOND, "later.iso", 1 << 20, true);
        saveMemoryWith(own, seed);
        assertThat(withDisks(own)).isEqualTo(Refusal.REJECT_SNAPSHOT_HOLDS);
        assertThat(withDisks(own, seed, later)).isNull();
        assertThat(withDisks(own, seed)).isNull();
        assertThat(ask(new Request.DeleteSnapshot(SAVED))).isNull();
        untilOff();
        assertThat(withDisks(own)).isNull();
    }

    private @Nullable Refusal withDisks(Disk... disks) {
        return ask(new Request.ChangeVm(vm().withDisks(List.of(disks))));
    }
}
