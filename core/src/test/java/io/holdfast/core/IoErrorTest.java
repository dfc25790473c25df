package io.holdfast.core;

import static io.holdfast.core.World.vm;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.Space;
import io.holdfast.core.health.VmState;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.recovery.Waiting;
import org.junit.jupiter.api.Test;

/** Guests that QEMU paused because a disk answered with an error. */
class IoErrorTest {
    private static final VmId VM = vm(1);
    private static final String ALARM = "ALARM_GUEST_IO_ERROR/vm1";

    private final World world = new World(3).withVms(3);

    private FakeHost itsHost() {
        return world.hosts.get(world.runningOn(VM));
    }

    @Test
    void pausedGuestIsAnAlarmUntilItRunsAgain() {
        FakeHost host = itsHost();
        host.failingDisks.add(VM);
        world.until(1000, () -> world.database.stored.alarms().containsKey(ALARM));
        world.run(30_000);
        assertThat(world.runningOn(VM)).isEqualTo(host.id);
        host.failingDisks.clear();
        world.until(1000, () -> !world.database.stored.alarms().containsKey(ALARM));
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
    }

    @Test
    void guestThatStaysPausedIsStartedOnAnotherHost() {
        HostId before = itsHost().id;
        itsHost().failingDisks.add(VM);
        world.run(50_000);
        assertThat(world.runningOn(VM)).as("the disk may come back").isEqualTo(before);
        world.until(20_000, () -> world.runningOn(VM) != null && !before.equals(world.runningOn(VM)));
        world.run(1000);
        assertThat(world.database.stored.alarms()).doesNotContainKey(ALARM);
        assertThat(world.state.recoveries()).isEmpty();
    }

    @Test
    void guestThatWaitsForRoomIsNeverEnded() {
        FakeHost host = itsHost();
        host.failingDisks.add(VM);
        world.run(2000);
        host.ofFailingDisks = VmState.NO_ROOM;
        world.run(300_000);
        assertThat(world.database.stored.alarms()).containsOnlyKeys("ALARM_GUEST_NO_ROOM/vm1");
        // The host may see the room before it sees the guest run. The time of waiting does not count as an error's.
        host.ofFailingDisks = VmState.IO_ERROR;
        world.run(2000);
        assertThat(world.database.stored.alarms()).containsOnlyKeys(ALARM);
        host.ofFailingDisks = VmState.NO_ROOM;
        world.run(2000);
        host.failingDisks.clear();
        world.run(2000);
        assertThat(world.database.stored.alarms()).isEmpty();
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
    }

    @Test
    void guestThatCouldRunNowhereElseStaysAndIsTold() {
        HostId before = itsHost().id;
        world.hosts.values().stream().filter(host -> !host.id.equals(before)).forEach(FakeHost::powerOff);
        world.run(20_000);
        itsHost().failingDisks.add(VM);
        world.run(300_000);
        assertThat(world.runningOn(VM)).isEqualTo(before);
        assertThat(world.database.stored.alarms()).containsKey(ALARM);
    }

    @Test
    void fullDatastoreEndsNobodyAndAllGoOnWhenThereIsSpace() {
        assertThat(world.hosts.values()).allMatch(host -> !host.running.isEmpty());
        world.hosts
                .values()
                .forEach(host -> host.failingDisks.addAll(world.state.vms().keySet()));
        world.run(300_000);
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
        world.hosts.values().forEach(host -> host.failingDisks.clear());
        world.run(2000);
        assertThat(world.database.stored.alarms()).isEmpty();
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
    }

    @Test
    void theOnlyGuestThatWritesToAFullDatastoreStays() {
        world.hosts.values().forEach(host -> host.space = new Space(100L << 30, 0));
        itsHost().failingDisks.add(VM);
        world.run(120_000);
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
    }

    /** On a full datastore a guest runs until it writes, wherever it is started. */
    @Test
    void guestLeavesOnceUntilItHasRunWell() {
        pauseUntilItLeaves();
        for (int moment = 0; moment < 5; moment++) {
            world.run(5000);
            itsHost().failingDisks.add(VM);
            world.run(200_000);
            itsHost().failingDisks.clear();
        }
        assertThat(world.sent(Command.StopVm.class)).hasSize(1);
        world.run(601_000);
        pauseUntilItLeaves();
        assertThat(world.sent(Command.StopVm.class)).hasSize(2);
    }

    private void pauseUntilItLeaves() {
        FakeHost before = itsHost();
        before.failingDisks.add(VM);
        world.until(70_000, () -> world.runningOn(VM) != null && !before.id.equals(world.runningOn(VM)));
        before.failingDisks.clear();
        world.until(2000, () -> world.state.recoveries().isEmpty());
    }

    @Test
    void failoverIsCompleteOnlyWhenTheGuestRuns() {
        FakeHost old = itsHost();
        world.hosts.values().stream().filter(host -> host != old).forEach(host -> host.failingDisks.add(VM));
        // The answer to the start comes after a report that shows the guest paused.
        world.resultsLost = true;
        old.powerOff();
        world.until(10_000, () -> world.runningOn(VM) != null);
        world.run(3000);
        world.resultsLost = false;
        world.run(15_000);
        assertThat(world.state.failovers()).as("open").isNotEmpty();
        assertThat(world.state.recoveries().get(VM).stage()).isEqualTo(Stage.STARTING);
        assertThat(world.state.recoveries().get(VM).waiting().reason()).isEqualTo(Waiting.Reason.IO_ERROR);
        itsHost().failingDisks.clear();
        world.until(1000, () -> world.state.failovers().isEmpty());
    }
}
