package io.holdfast.core;

import static io.holdfast.core.PatienceTest.CEPH;
import static io.holdfast.core.PatienceTest.cut;
import static io.holdfast.core.PatienceTest.hosts;
import static io.holdfast.core.PatienceTest.pause;
import static io.holdfast.core.PatienceTest.unharmed;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.text.Refusal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A guest that may live is ended only when somebody has asked, or another host starts its VM. */
class GateTest {
    private static final VmId VM = World.vm(1);

    private World world = World.withDefaults(3, 1);

    private void pin() {
        world.request(new Request.PutRule(new Rule.VmHost(
                new RuleId("licence"), true, List.of(VM), List.of(new Rule.HostPriority(World.host(1), 1)))));
    }

    /** Five guests of 5.5 GiB fill a host. */
    private static World full(int hosts, int vms, Datastore.Location location) {
        World world = World.withDefaults(hosts, 0, location);
        for (int number = 1; number <= vms; number++) {
            add(world, number, 11L << 29);
        }
        world.run(5000);
        return world;
    }

    private static void add(World world, int number, long memoryBytes) {
        world.request(new Request.AddVm(
                World.machine(number).but().memoryBytes(memoryBytes).build()));
    }

    private List<VmId> restarted() {
        return world.state.placements().values().stream()
                .filter(run -> !run.only(1))
                .map(Placement::vm)
                .toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"FREEZE", "IGNORE"})
    void whileHaIsPausedAGuestIsKeptForAnyTime(HaMode mode) {
        world.request(new Request.SetHaMode(mode));
        pause(world, 120_000, world.at(1));
        world.run(3000);
        world.request(new Request.SetHaMode(HaMode.ACTIVE));
        unharmed(world);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGuestThatIsPinnedToItsHostIsKept(boolean ceph) {
        world = ceph ? World.withDefaults(3, 1, CEPH) : world;
        pin();
        cut(true, world.at(1));
        world.run(120_000);
        assertThat(world.state.recoveries().get(VM).waiting().reason()).isEqualTo(Waiting.Reason.RULES);
        cut(false, world.at(1));
        unharmed(world);
    }

    @Test
    void theMailboxKillsNoGuestThatIsPinnedToItsHost() {
        pin();
        world.at(1).managementCut = true;
        world.at(1).uplinkDown = true;
        world.run(120_000);
        assertThat(world.sent(Command.WriteMailbox.class)).isEmpty();
    }

    @Test
    void aGuestThatWouldNotBeRestartedIsKeptUntilSomebodyStopsIt() {
        world.request(new Request.ChangeVm(world.state.vms().get(VM).withPriority(RestartPriority.NEVER)));
        cut(true, world.at(1));
        world.run(120_000);
        assertThat(world.placement(1).live()).isTrue();
        assertThat(world.state.recoveries().get(VM).waiting().reason()).isEqualTo(Waiting.Reason.NOT_RESTARTED);
        assertThat(world.request(new Request.StopVm(VM, true, 0))).isNull();
        world.until(1000, () -> !world.placement(1).live());
    }

    @Test
    void aVmWhoseGuestWasEndedForAnotherHostGoesThereThoughItsOwnComesBack() {
        world = World.withDefaults(2, 2);
        world.request(new Request.PutRule(new Rule.Apart(new RuleId("apart"), false, List.of(VM, World.vm(2)))));
        world.request(
                new Request.ChangeDatastore(new Datastore(FakeHost.STORE, "store", World.ISCSI, null, true, 20_000)));
        cut(true, world.at(1));
        world.until(90_000, () -> !world.placement(1).live());
        cut(false, world.at(1));
        world.run(30_000);
        assertThat(world.runningOn(VM)).isEqualTo(World.host(2));
    }

    @Test
    void onlyAsManyGuestsAreEndedAsFindRoomAndTheHighestPriorityGetsIt() {
        world = full(6, 29, World.ISCSI);
        VmId first = world.on(5).getLast();
        assertThat(world.on(6)).hasSize(4);
        world.request(new Request.ChangeVm(world.state.vms().get(first).withPriority(RestartPriority.HIGH)));
        pause(world, 60_000, hosts(world, 1, 5));
        world.run(30_000);
        assertThat(restarted()).containsExactly(first);
        assertThat(world.runningOn(first)).isEqualTo(World.host(6));
    }

    @Test
    void oneFreePlaceCostsOneHostItsAccessToCeph() {
        world = full(6, 29, CEPH);
        world.hosts.values().forEach(host -> host.watchdogArmed = false);
        world.run(1000);
        world.lockOutMillis = 2000;
        pause(world, 60_000, hosts(world, 1, 5));
        assertThat(world.sent(Command.LockOut.class)).hasSize(1);
    }

    @Test
    void oneFreePlaceIsPromisedToOneGuestWhileTheBrakeHolds() {
        world = full(6, 29, World.ISCSI);
        world.hosts.values().forEach(host -> host.watchdogArmed = false);
        world.run(1000);
        cut(true, hosts(world, 1, 5));
        // A proof that is overdue holds no place any more.
        world.run(20_000);
        assertThat(world.state.recoveries().values().stream()
                        .filter(each -> each.preferredHost() != null)
                        .count())
                .isOne();
    }

    @Test
    void aShutdownThatNeedsPromisedRoomSendsTheVmOfTheFailoverElsewhere() {
        world = World.withDefaults(4, 0);
        List<Long> gibibytes = List.of(6L, 28L, 20L);
        for (int number = 1; number <= gibibytes.size(); number++) {
            add(world, number, gibibytes.get(number - 1) << 30);
            world.run(3000);
            assertThat(world.on(number)).containsExactly(World.vm(number));
        }
        world.at(1).storageCut = true;
        world.until(
                120_000,
                () -> world.state.recoveries().get(VM) instanceof Recovery recovery
                        && World.host(4).equals(recovery.preferredHost()));

        assertThat(world.request(new Request.ShutDownHost(World.host(2), false)))
                .isNull();
        world.run(30_000);

        assertThat(world.runningOn(World.vm(2))).isEqualTo(World.host(4));
        assertThat(world.runningOn(VM)).isEqualTo(World.host(3));
    }

    @Test
    void aReplacementEndsTheGuestsThatWereKeptButNoneWithoutAProof() {
        world = full(2, 10, World.ISCSI);
        Request replace = new Request.ReplaceHost(World.host(1));
        List<VmId> guests = world.on(1);
        cut(true, world.at(1));
        world.run(6000);
        assertThat(world.request(replace)).isNotNull();
        world.run(60_000);
        assertThat(restarted()).isEmpty();

        assertThat(world.request(replace)).isNull();

        assertThat(restarted()).containsExactlyElementsOf(guests);
    }

    @Test
    void aReplacementWithinThePatienceIsRefusedAndHarmsNoGuest() {
        world = full(2, 10, World.ISCSI);
        world.request(
                new Request.ChangeSettings(world.state.cluster().settings().withPatienceMillis(120_000)));
        cut(true, world.at(1));
        world.run(60_000);

        assertThat(world.request(new Request.ReplaceHost(World.host(1))))
                .isNotNull()
                .returns(Refusal.REJECT_REPLACE_RUNS, Rejected::message);

        cut(false, world.at(1));
        unharmed(world);
    }

    @Test
    void aReplacementEndsNoGuestWhileHaIsFrozen() {
        world.request(new Request.SetHaMode(HaMode.FREEZE));
        cut(true, world.at(1));
        world.run(120_000);

        assertThat(world.request(new Request.ReplaceHost(World.host(1)))).isNotNull();

        assertThat(restarted()).isEmpty();
    }

    @Test
    void aGuestThatWasKeptLeavesWhenThereIsRoom() {
        world = full(2, 10, World.ISCSI);
        cut(true, world.at(1));
        world.run(60_000);
        assertThat(restarted()).isEmpty();
        VmId stopped = world.on(2).getFirst();
        world.request(new Request.StopVm(stopped, true, 0));
        world.run(3000);
        assertThat(restarted())
                .filteredOn(vm -> !vm.equals(stopped))
                .singleElement()
                .matches(vm -> world.at(2).runs(vm));
    }

    @Test
    void aProgramThatAsksForAGuestsEndDoesNotWaitForThePatience() {
        pin();
        cut(true, world.at(1));
        world.run(1000);
        assertThat(world.request(new Request.FenceVm(VM, 0, true, true))).isNull();
        world.until(4000, () -> world.state.stored().fence(VM).endedRun() == 1);
    }

    @Test
    void aLockOutThatSparesNobodyGoesBesideTheExpiry() {
        world.storageLocksOut();
        cut(true, world.at(1));
        world.until(16_000, () -> world.placement(1).run() == 2);
        assertThat(world.sent(Command.LockOut.class)).hasSize(1);
    }

    @Test
    void aHostThatMayServeCephKeepsItsPowerWhileALockOutIsSought() {
        world = World.withDefaults(3, 1, CEPH);
        world.told = (_, report) -> Told.withServices(report, 4L << 30);
        world.storageDead = true;
        world.at(1).watchdogArmed = false;
        world.bmcs.showSigns();
        world.at(1).agent = false;
        cut(true, world.at(1));
        world.run(30_000);
        assertThat(world.sent(Command.LockOut.class)).isNotEmpty();
        assertThat(world.sent(Command.PowerOff.class)).isEmpty();
    }
}
