package io.holdfast.core;

import static io.holdfast.core.World.vm;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.placement.Unverified;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.volumes.Definitions;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A VM runs that a restored database does not know. Nothing gives its disks a second writer, and nothing ends it. */
class UnknownRunTest {
    private static final String TAKEN = "taken";

    private final World world = World.withDefaults(3, 1);
    private final StoredState backup = world.database.stored;
    private final Vm forgotten = created();
    private final FakeHost host = requireNonNull(world.hosts.get(world.runningOn(forgotten.id())));

    private Vm created() {
        done(new Request.AddVm(World.machine(9)));
        world.until(5000, () -> world.runningOn(vm(9)) != null);
        return requireNonNull(world.state.vms().get(vm(9)));
    }

    private String ask(Request request) {
        Rejected rejected = world.request(request);
        return rejected == null ? TAKEN : rejected.message().name();
    }

    private void done(Request request) {
        assertThat(ask(request)).isEqualTo(TAKEN);
    }

    private void restoreAndLeaveOut() {
        world.restoreBackup(backup);
        world.run(5000);
        done(new Request.AdoptRuns("cluster", List.of(), List.of(), List.of("vm9")));
        world.run(3000);
        done(new Request.SetHaMode(HaMode.ACTIVE));
        world.run(3000);
    }

    /** Its ownership record is another VM's by now, and tells no run. */
    private Request found() {
        return new Request.ImportVm(new Definitions.Machine(forgotten, true, List.of(), null), 0);
    }

    private void refusedAndRunsOn(Request request, String refusal) {
        assertThat(ask(request)).isEqualTo(refusal);
        world.run(5000);
        assertThat(host.running).containsEntry(forgotten.id(), 1L);
    }

    private void guestEnds(EndCause cause) {
        host.end(forgotten.id(), cause);
        world.run(1000);
    }

    @Test
    void importIsRefusedUntilTheGuestIsShutDown() {
        restoreAndLeaveOut();
        refusedAndRunsOn(found(), "REJECT_VM_STILL_RUNS");
        guestEnds(EndCause.GUEST_SHUTDOWN);
        done(found());
        done(new Request.StartVm(forgotten.id()));
        world.until(5000, () -> world.runningOn(forgotten.id()) != null);
    }

    @Test
    void importIsRefusedWhileTheHostHasLostItsManagementNetwork() {
        restoreAndLeaveOut();
        host.managementCut = true;
        world.run(5000);
        refusedAndRunsOn(found(), "REJECT_VM_MAY_RUN");
    }

    @Test
    void aNewLeaderRefusesItWhileTheGuestIsParkedOutOfSight() {
        restoreAndLeaveOut();
        world.hosts.values().forEach(each -> each.bmcDead = true);
        host.managementCut = host.storageCut = true;
        world.restartManager();
        world.run(20_000);
        refusedAndRunsOn(found(), "REJECT_VM_MAY_RUN");
    }

    @Test
    void importIsRefusedBeforeTheDatabaseIsKnownToBeOld() {
        world.hosts.values().forEach(each -> each.forgetsCommits = true);
        world.hosts.values().forEach(each -> each.heard(each.highestEpoch, 0));
        host.managementCut = true;
        world.restoreBackup(backup);
        assertThat(ask(found())).isEqualTo("REJECT_IMPORT_UNSEEN");
        for (int millis = 0; millis < 15_000; millis += 100) {
            world.run(100);
            assertThat(ask(found())).as("after %d ms", millis).isNotEqualTo(TAKEN);
        }
    }

    @Test
    void importIsRefusedWhileTheSlotOfARemovedHostListsIt() {
        restoreAndLeaveOut();
        host.managementCut = true;
        assertThat(world.state.liveOn.get(host.id)).isNullOrEmpty();
        done(new Request.RemoveHost(host.id));
        world.run(2000);
        refusedAndRunsOn(found(), "REJECT_VM_STILL_RUNS");
    }

    @Test
    void theVmOfADeadHostIsImportedOnceThatHostIsRemoved() {
        restoreAndLeaveOut();
        host.powerOff();
        world.run(15_000);
        assertThat(ask(found())).isEqualTo("REJECT_VM_MAY_RUN");
        done(new Request.RemoveHost(host.id));
        done(found());
    }

    @Test
    void noOtherRequestBringsItsIdBack() {
        restoreAndLeaveOut();
        refusedAndRunsOn(new Request.AddVm(forgotten.withRequested(RequestedState.STOPPED)), "REJECT_VM_STILL_RUNS");
    }

    @Test
    void anImportGivesNoRunTwiceWhenTheOwnershipRecordIsGone() {
        long before = 0;
        for (int times = 0; times < 2; times++) {
            restoreAndLeaveOut();
            requireNonNull(world.hosts.get(world.runningOn(vm(9)))).end(vm(9), EndCause.GUEST_SHUTDOWN);
            world.run(1000);
            done(found());
            assertThat(world.placement(9).run()).isGreaterThan(before);
            done(new Request.StartVm(vm(9)));
            world.until(5000, () -> world.runningOn(vm(9)) != null);
            before = world.placement(9).run();
        }
    }

    @Test
    void itsWritesInFlightAreWaitedFor() {
        restoreAndLeaveOut();
        Datastore store = requireNonNull(world.state.datastores().get(FakeHost.STORE));
        done(new Request.ChangeDatastore(
                new Datastore(store.id(), store.name(), store.location(), null, true, 20_000)));
        guestEnds(EndCause.CRASHED);
        done(found());
        done(new Request.StartVm(vm(9)));
        assertThat(world.until(25_000, () -> world.runningOn(vm(9)) != null)).isGreaterThan(19_000);
    }

    @Test
    void aLunThatMayBeItsOwnGoesToNoVmThatRuns() {
        restoreAndLeaveOut();
        Disk its = forgotten.disks().getFirst();
        refusedAndRunsOn(new Request.AddVm(World.machine(2).withDisks(List.of(its))), "REJECT_DISK_UNKNOWN_RUN");
        Disk second = new Disk("d1", its.datastore(), its.volume(), its.sizeBytes(), false);
        refusedAndRunsOn(new Request.PlugDisk(vm(1), second), "REJECT_DISK_UNKNOWN_RUN");
    }

    @Test
    void aStoppedVmWithSuchALunStartsOnAPersonsWordOnly() {
        restoreAndLeaveOut();
        done(new Request.AddVm(World.machine(2).withRequested(RequestedState.STOPPED)));
        assertThat(ask(new Request.StartVm(vm(2)))).isEqualTo("REJECT_VM_UNVERIFIED");
        assertThat(ask(new Request.SetRequestedState(vm(2), RequestedState.STARTED)))
                .isEqualTo("REJECT_VM_UNVERIFIED");
        done(new Request.AcceptVm(vm(2)));

        Vm accepted = requireNonNull(world.state.vms().get(vm(2)));
        done(new Request.ChangeVm(accepted.withDisks(World.machine(3).disks())));
        assertThat(Unverified.mark(world.state.stored(), vm(2))).isNotNull();
        done(new Request.AcceptVm(vm(2)));
        done(new Request.StartVm(vm(2)));
        world.until(5000, () -> world.runningOn(vm(2)) != null);
    }
}
