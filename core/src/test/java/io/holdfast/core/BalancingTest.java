package io.holdfast.core;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.AutomaticBalancing;
import io.holdfast.core.decision.readiness.Balancing;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.settings.ReservePolicy;
import io.holdfast.core.text.Refusal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Load balancing on the real core. A host has 32 GiB and 8 cores. */
class BalancingTest {
    private final World world = new World(3);
    private final AutomaticBalancing automatic = new AutomaticBalancing();

    /** Starts VMs of these sizes on a host. They are numbered in the order of the calls. */
    private void on(int host, long... gibibytes) {
        for (long size : gibibytes) {
            Vm vm = World.machine(world.state.vms().size() + 1);
            ask(new Request.AddVm(new Vm(
                    vm.id(),
                    vm.name(),
                    1,
                    size << 30,
                    vm.disks(),
                    vm.nics(),
                    vm.boot(),
                    RequestedState.STOPPED,
                    vm.priority(),
                    -1,
                    vm.ha())));
            pin(vm.id(), host, true);
            ask(new Request.StartVm(vm.id()));
            ask(new Request.RemoveRule(new RuleId("pin")));
        }
    }

    private void pin(VmId vm, int host, boolean strict) {
        ask(new Request.PutRule(new Rule.VmHost(
                new RuleId("pin"), strict, List.of(vm), List.of(new Rule.HostPriority(World.host(host), 0)))));
    }

    private void ask(Request request) {
        assertThat(world.request(request)).isNull();
        world.run(2000);
    }

    private Balancing inHours(long hours) {
        return new Balancing(
                world.state,
                new Now(world.nanos, world.now().wallMillis() + hours * 3_600_000),
                world.database.timeline.stream().filter(Balancing::needs).toList());
    }

    private List<String> moves(long hours) {
        return inHours(hours).recommend().moves().stream()
                .map(move -> move.vm().id().value() + ">" + move.to().host().value())
                .toList();
    }

    private static Request.BalanceVm move(int vm, int host) {
        return new Request.BalanceVm(World.vm(vm), World.host(host));
    }

    private void runAutomatically(int minutes) {
        for (int look = 0; look < 2 * minutes; look++) {
            Request move = automatic.look(inHours(0), world.nanos);
            if (move != null) {
                assertThat(world.request(move)).isNull();
            }
            world.run(30_000);
        }
    }

    @Test
    void aPileIsSpreadOnceItHasLastedAndThenStays() {
        on(1, 8, 8, 8, 8);
        assertThat(moves(0)).containsExactly("vm1>host2", "vm2>host3");
        assertThat(inHours(0).recommend().moves().getFirst().gain()).isEqualTo(0.25);
        runAutomatically(5);
        assertThat(world.sent(Command.MigrateVm.class)).isEmpty();
        runAutomatically(1);
        assertThat(world.sent(Command.MigrateVm.class)).hasSize(1);
        runAutomatically(3);
        assertThat(world.at(1).running).containsOnlyKeys(World.vm(3), World.vm(4));
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
        assertThat(moves(48)).isEmpty();
    }

    @Test
    void nothingIsBalancedOntoASmallerMtu() {
        Told.mtus(world, 9000, 1500, 9000);
        on(1, 8, 8, 8, 8);
        assertThat(moves(0)).isNotEmpty().allMatch(move -> move.endsWith(">host3"));
        assertThat(world.request(move(1, 2))).isNotNull();
    }

    @Test
    void realLoadCountsButShortPeaksMoveNothing() {
        for (int host = 1; host <= 3; host++) {
            on(host, 2, 2);
        }
        for (int peak = 0; peak < 2; peak++) {
            assertThat(moves(0)).isEmpty();
            world.at(1).otherLoad = 6;
            runAutomatically(3);
            assertThat(moves(0)).anyMatch(move -> move.startsWith("vm1>"));
            world.at(1).otherLoad = 0;
            runAutomatically(3);
        }
        assertThat(world.sent(Command.MigrateVm.class)).isEmpty();
    }

    @Test
    void theVmThatIsMeasuredAsBusyMovesAndNotItsQuietNeighbour() {
        for (int host = 1; host <= 3; host++) {
            on(host, 2, 2);
        }
        world.at(1).otherLoad = 6;
        world.run(180_000);
        Balancing measured = new Balancing(
                world.state, world.now(), List.of(), Map.of(World.vm(1), 0.0, World.vm(2), 1.0), Set.of());
        assertThat(measured.recommend().moves().getFirst().vm().id()).isEqualTo(World.vm(2));
    }

    @Test
    void aVmStaysDuringItsBackup() {
        on(1, 8, 8, 8, 8);
        Balancing balancing = new Balancing(world.state, world.now(), List.of(), Map.of(), Set.of(World.vm(1)));
        assertThat(balancing.recommend().moves())
                .isNotEmpty()
                .noneMatch(move -> move.vm().id().equals(World.vm(1)));
        assertThat(balancing.objection(move(1, 2))).isNotNull();
    }

    @Test
    void aVmStaysForAnHourAndDoesNotGoBackForADay() {
        on(2, 8);
        on(1, 8);
        pin(World.vm(2), 1, false);
        ask(new Request.MoveVm(World.vm(1), World.host(1), true));
        world.restartManager();
        world.run(5000);
        assertThat(moves(0)).isEmpty();
        assertThat(moves(2)).containsExactly("vm1>host3");
        assertThat(moves(25)).containsExactly("vm1>host2");
    }

    @Test
    void twoVmsAreSwappedWhereNoSingleMovePays() {
        ask(new Request.ChangeSettings(world.state
                .cluster()
                .settings()
                .withReserve(new ReservePolicy(0, false, ReservePolicy.Admission.WARN))));
        on(1, 10, 10);
        on(2, 6, 6);
        on(3, 16);
        assertThat(moves(0)).containsExactly("vm1>host2", "vm3>host1");
        assertThat(inHours(0).objection(move(3, 1))).isEqualTo(Refusal.REJECT_BALANCE_STALE);
        runAutomatically(9);
        assertThat(world.at(1).running).containsOnlyKeys(World.vm(2), World.vm(3));
        assertThat(moves(48)).isEmpty();
    }

    @Test
    void noSwapBeginsWhoseSecondMoveIsForbidden() {
        on(1, 10, 10);
        on(2, 6, 6);
        on(3, 16);
        ask(new Request.PutRule(new Rule.Together(new RuleId("pair"), false, List.of(World.vm(3), World.vm(4)))));
        assertThat(inHours(0).objection(move(1, 2))).isEqualTo(Refusal.REJECT_BALANCE_STALE);
    }

    @Test
    void softRulesAreKeptToo() {
        on(1, 8, 8, 8);
        on(2, 1);
        on(3, 2);
        ask(new Request.PutRule(new Rule.Together(new RuleId("pair"), false, List.of(World.vm(1), World.vm(2)))));
        ask(new Request.PutRule(new Rule.Apart(new RuleId("apart"), false, List.of(World.vm(3), World.vm(4)))));
        assertThat(moves(0)).containsExactly("vm3>host3", "vm5>host2");
        assertThat(inHours(0).objection(move(3, 2))).isEqualTo(Refusal.REJECT_BALANCE_STALE);
    }

    @Test
    void theRoomThatALargeVmNeedsAfterAFailureIsNotScattered() {
        on(1, 24);
        on(2, 10, 10);
        assertThat(inHours(0).recommend().obstacle()).isEqualTo(Refusal.REJECT_BALANCE_RESERVE);
        assertThat(inHours(0).objection(move(2, 3))).isEqualTo(Refusal.REJECT_BALANCE_RESERVE);
        Balancing before = inHours(0);
        ask(new Request.ChangeSettings(world.state
                .cluster()
                .settings()
                .withReserve(new ReservePolicy(0, false, ReservePolicy.Admission.WARN))));
        assertThat(before.stillHolds(world.state)).isFalse();
        assertThat(moves(0)).containsExactly("vm2>host3");
    }

    @Test
    void aGapThatTheReserveHasAnywayHoldsNothingUp() {
        on(1, 8, 8);
        pin(World.vm(1), 1, true);
        assertThat(moves(0)).containsExactly("vm2>host2");
    }

    @Test
    void noVmIsStoppedAndAFailedMoveIsNotRepeated() {
        on(1, 8, 8);
        Vm fixed = world.state.vms().get(World.vm(1));
        ask(new Request.ChangeVm(fixed.withHa(fixed.ha().withLiveMigration(false))));
        assertThat(world.request(move(1, 2))).isNotNull();
        world.lastPhaseLost = true;
        ask(move(2, 2));
        runAutomatically(7);
        assertThat(world.sent(Command.MigrateVm.class)).hasSize(1);
        assertThat(world.state.moves()).isEmpty();
        assertThat(world.at(1).running.values()).containsExactly(1L, 1L);
        assertThat(moves(2)).containsExactly("vm2>host3");
    }

    @Test
    void balancingRestsForAPauseAMoveAndAFailure() {
        on(1, 8, 8, 8);
        ask(new Request.SetHaMode(HaMode.IGNORE));
        restsFor(Refusal.REJECT_BALANCE_PAUSED);
        ask(new Request.SetHaMode(HaMode.ACTIVE));
        assertThat(world.request(move(2, 3))).isNull();
        restsFor(Refusal.REJECT_BALANCE_BUSY);
        world.run(3000);
        world.at(3).bmcDead = true;
        world.at(3).powerOff();
        world.run(5000);
        restsFor(Refusal.REJECT_BALANCE_FAILOVER);
    }

    private void restsFor(Refusal why) {
        assertThat(inHours(0).recommend().obstacle()).isEqualTo(why);
        assertThat(requireNonNull(world.request(move(1, 2))).message()).isEqualTo(why);
    }
}
