package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.Report;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Refusal;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Live migration (safety argument, section 1): the invariants are checked after every step of each of these, against
 * the hosts' truth.
 */
class MigrationTest {
    private final World world = new World(3).withVms(1);
    private final HostId from = world.placement(1).host();
    private final HostId to = other(from);

    private HostId other(HostId host) {
        return world.hosts.keySet().stream()
                .filter(id -> !id.equals(host))
                .findFirst()
                .orElseThrow();
    }

    private FakeHost source() {
        return world.hosts.get(from);
    }

    private FakeHost target() {
        return world.hosts.get(to);
    }

    private void move() {
        assertThat(world.request(new Request.MoveVm(World.vm(1), to, true))).isNull();
    }

    private boolean settled() {
        Placement placement = world.placement(1);
        HostId runs = world.runningOn(World.vm(1));
        return placement.live()
                && !placement.migrating()
                && world.state.moves().isEmpty()
                && world.state.recoveries().isEmpty()
                && placement.host().equals(runs)
                && placement.run() == world.hosts.get(runs).running.get(World.vm(1));
    }

    @Test
    void vmMovesWithoutBeingDownAndItsRunGrowsByOne() {
        move();
        assertThat(world.placement(1).migrating()).isTrue();
        assertThat(world.state.liveOn(from)).contains(World.vm(1));
        assertThat(world.state.liveOn(to)).contains(World.vm(1));
        world.until(3000, this::settled);
        assertThat(world.placement(1).host()).isEqualTo(to);
        assertThat(world.placement(1).run()).isEqualTo(2);
        assertThat(world.state.failovers()).isEmpty();
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
        assertThat(world.state.liveOn(from)).isEmpty();
        assertThat(world.database.timeline)
                .map(TimelineEntry::message)
                .as("nothing reads like a crash")
                .contains(Message.VM_HANDED_OVER)
                .doesNotContain(Message.VM_PROVEN, Message.VM_RESTARTED_BY_HA);
    }

    private void newLeaderHasNotExaminedTheTarget() {
        world.restartManager();
        target().seen.clear();
        world.hosts.keySet().forEach(world::reportOf);
    }

    /** The hosts look well by then, so a person or a script would not know what to wait for. */
    @Test
    void moveRightAfterAChangeOfLeaderWaitsUntilItsTargetHasShownWhatTheOthersRun() {
        newLeaderHasNotExaminedTheTarget();
        assertThat(world.request(new Request.MoveVm(World.vm(1), to, false)).toString())
                .contains(Message.WAIT_HOST_READS_LEASES.asArgument(to.value()));
        move();
        assertThat(world.sent(Command.PrepareIncoming.class)).isEmpty();
        assertThat(world.state.alarms()).isEmpty();
        world.until(3000, this::settled);
        assertThat(world.placement(1).host()).isEqualTo(to);
    }

    @Test
    void moveThatCannotSucceedIsRefusedAlsoRightAfterAChangeOfLeader() {
        var only = List.of(new Rule.HostPriority(from, 1));
        world.request(new Request.PutRule(new Rule.VmHost(new RuleId("pin"), true, List.of(World.vm(1)), only)));
        newLeaderHasNotExaminedTheTarget();
        assertThat(String.valueOf(world.request(new Request.MoveVm(World.vm(1), to, true))))
                .contains("pin");
    }

    @Test
    void connectionThatBreaksInTheLastPhaseLeavesTheVmAtTheSourceAndTheTargetNeverRuns() {
        world.lastPhaseLost = true;
        move();
        world.until(10_000, this::settled);
        assertThat(world.placement(1).host()).isEqualTo(from);
        assertThat(world.placement(1).run()).isEqualTo(1);
        assertThat(world.sent(Command.ResumeVm.class)).isEmpty();
        world.lastPhaseLost = false;
        world.run(1000);
        move();
        world.until(10_000, this::settled);
        assertThat(world.placement(1).run()).as("a run is never used twice").isEqualTo(3);
    }

    @Test
    void sourceThatDiesAfterItWentOnByItselfIsNeverContinuedFromTheOldMemoryAtTheTarget() {
        world.lastPhaseLost = true;
        world.resultsLost = true;
        move();
        world.until(5000, () -> target().complete.contains(World.vm(1)));
        world.run(200);
        source().powerOff();
        world.until(60_000, this::settled);
        assertThat(world.sent(Command.ResumeVm.class)).isEmpty();
        assertThat(world.placement(1).run()).isEqualTo(3);
    }

    @Test
    void oldMemoryIsNotUsedForAVmThatNobodyRecoversEither() {
        world.lastPhaseLost = true;
        world.resultsLost = true;
        move();
        world.until(5000, () -> target().complete.contains(World.vm(1)));
        world.run(200);
        assertThat(world.request(new Request.SetRequestedState(World.vm(1), RequestedState.IGNORED)))
                .isNull();
        source().powerOff();
        world.until(60_000, () -> !world.placement(1).live());
        assertThat(world.sent(Command.ResumeVm.class)).isEmpty();
        assertThat(target().running).isEmpty();
    }

    @Test
    void reportThatTheResultHasOvertakenEndsNoGuest() {
        move();
        world.until(3000, () -> target().report(world.nanos).status(World.vm(1), 2) != null);
        Report older = target().report(world.nanos);
        assertThat(older.vms()).extracting(VmStatus::state).containsExactly(VmState.INCOMING);

        world.told = (host, report) -> host.equals(to) ? Told.vms(report, older.vms()) : report;
        world.until(3000, () -> target().runs(World.vm(1)));
        world.run(1200);
        world.told = (_, report) -> report;
        world.run(3000);

        assertThat(world.sent(Command.StopVm.class)).isEmpty();
        assertThat(settled()).isTrue();
        assertThat(world.placement(1).run()).isEqualTo(2);
    }

    @Test
    void lostResultIsMadeUpForByTheReport() {
        world.resultsLost = true;
        move();
        world.until(5000, this::settled);
        assertThat(world.placement(1).host()).isEqualTo(to);
    }

    @Test
    void sourceThatLosesTheManagerJustAfterTheHandOverTellsItInItsSlot() {
        move();
        world.until(3000, () -> target().complete.contains(World.vm(1)));
        source().managementCut = true;
        world.until(10_000, this::settled);
        assertThat(world.placement(1).host()).isEqualTo(to);
        assertThat(world.placement(1).run()).isEqualTo(2);
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
        assertThat(world.state.failovers()).isEmpty();
    }

    @Test
    void targetThatRefusesLeavesTheVmWhereItIs() {
        target().highestEnded.put(World.vm(1), 10L);
        move();
        world.until(10_000, this::settled);
        assertThat(world.placement(1).host()).isEqualTo(from);
        assertThat(world.state.placements().get(World.vm(1)).highestRun()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60, 150, 400, 600, 620, 640, 660, 700, 1000})
    void sourceLosesItsPowerAtAnyMoment(int afterMillis) {
        atMoment(afterMillis, world -> source().powerOff());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60, 150, 400, 600, 620, 640, 660, 700, 1000})
    void targetLosesItsPowerAtAnyMoment(int afterMillis) {
        atMoment(afterMillis, world -> target().powerOff());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60, 150, 400, 600, 620, 640, 660, 700, 1000})
    void bothLoseTheirPowerAtAnyMoment(int afterMillis) {
        atMoment(afterMillis, world -> {
            source().powerOff();
            target().powerOff();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60, 150, 400, 600, 620, 640, 660, 700, 1000})
    void sourceLosesItsStorageAtAnyMoment(int afterMillis) {
        atMoment(afterMillis, world -> source().storageCut = true);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60, 150, 400, 600, 620, 640, 660, 700, 1000})
    void targetLosesItsStorageAtAnyMoment(int afterMillis) {
        atMoment(afterMillis, world -> target().storageCut = true);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60, 150, 400, 600, 620, 640, 660, 700, 1000})
    void managerIsKilledAtAnyMoment(int afterMillis) {
        atMoment(afterMillis, World::restartManager);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60, 150, 400, 600, 620, 640, 660, 700, 1000})
    void managerIsAwayForSecondsWhileTheSourceLosesItsPower(int afterMillis) {
        atMoment(afterMillis, world -> {
            world.stopManager();
            source().powerOff();
            world.run(3000);
            world.restartManager();
        });
    }

    private void atMoment(int afterMillis, Consumer<World> fault) {
        move();
        world.run(afterMillis);
        fault.accept(world);
        world.until(120_000, this::settled);
    }

    static List<Integer> commits() {
        return List.of(0, 1, 2, 3, 4, 5);
    }

    @ParameterizedTest
    @MethodSource("commits")
    void managerKilledAfterAnyCommitGoesOnFromTheJournal(int commit) {
        world.stepsUntilCrash = commit;
        world.request(new Request.MoveVm(World.vm(1), to, true));
        world.until(30_000, this::settled);
        assertThat(world.state.failovers()).isEmpty();
    }

    @Test
    void warmStandbyThatTakesOverSendsAgainWhatWasLost() {
        world.lost = command -> command instanceof Command.MigrateVm;
        move();
        world.until(3000, () -> !world.sent(Command.MigrateVm.class).isEmpty());
        world.lost = command -> false;
        world.state = world.state.reload(world.database.stored);
        world.feed(new Event.BecameLeader(world.now(), world.database.stored.epoch() + 1));
        world.until(2000, this::settled);
        assertThat(world.placement(1).host()).isEqualTo(to);
    }

    @Test
    void targetWithUnusableMemoryIsEndedByTheNextLeaderToo() {
        move();
        world.run(300);
        world.lost = command -> command instanceof Command.StopVm;
        source().powerOff();
        world.until(60_000, () -> !world.placement(1).migrating());
        world.restartManager();
        world.lost = command -> false;
        world.until(10_000, this::settled);
        assertThat(world.sent(Command.ResumeVm.class)).isEmpty();
    }

    @Test
    void operatorsStopEndsBothRuns() {
        move();
        world.run(300);
        assertThat(world.request(new Request.StopVm(World.vm(1), true, 0))).isNull();
        world.until(10_000, () -> !world.placement(1).live());
        assertThat(world.runningOn(World.vm(1))).isNull();
        assertThat(source().running).isEmpty();
        assertThat(target().running).isEmpty();
        assertThat(world.state.moves()).isEmpty();
        assertThat(world.state.recoveries()).isEmpty();
    }

    @Test
    void moveIsRefusedWithTheReason() {
        assertThat(world.request(new Request.MoveVm(World.vm(1), from, true)).message())
                .isEqualTo(Refusal.REJECT_MOVE_THERE);
        target().powerOff();
        world.run(3000);
        assertThat(world.request(new Request.MoveVm(World.vm(1), to, true)).message())
                .isEqualTo(Refusal.REJECT_MOVE);
    }
}
