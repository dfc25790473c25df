package io.holdfast.core;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.guests.GuestFence;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.text.Refusal;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Proofs for guests (safety argument, section 3): when an end is declared, and what an order does. */
class GuestFenceTest {
    private static final VmId DB = World.vm(1);

    private final World world = World.withDefaults(4, 2);
    private final FakeHost host = requireNonNull(world.hosts.get(world.runningOn(DB)));

    private GuestFence fence() {
        return world.database.stored.fence(DB);
    }

    private void order(boolean kills, boolean holds) {
        assertThat(world.request(new Request.FenceVm(DB, 0, kills, holds))).isNull();
    }

    private Refusal refusal(Request request) {
        return requireNonNull(world.request(request)).message();
    }

    private HostId another() {
        return world.hosts.keySet().stream()
                .filter(id -> !id.equals(host.id))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aRefusedStartAndAHandOverDeclareNoEnd() {
        GuestFence none = fence();
        for (Proof proof : List.of(
                new Proof.ProcessEnded(host.id, 0, DB, 1, EndCause.START_FAILED, Proof.ProcessEnded.How.START_REFUSED),
                new Proof.ProcessEnded(host.id, 0, DB, 1, EndCause.MIGRATED, Proof.ProcessEnded.How.REPORT))) {
            assertThat(GuestFence.of(DB, none, world.placement(1).endedBy(List.of(proof)))
                            .endedRun())
                    .isZero();
        }
    }

    @Test
    void aFencedGuestStaysDownOverAChangeOfLeaderUntilItIsReleased() {
        order(true, true);
        world.until(500, () -> fence().endedRun() == 1);
        world.restartManager();
        world.run(10_000);

        assertThat(world.runningOn(DB)).isNull();
        assertThat(refusal(new Request.StartVm(DB))).isEqualTo(Refusal.REJECT_VM_HELD);
        assertThat(refusal(new Request.ChangeVm(
                        requireNonNull(world.state.vms().get(DB)).withRequested(RequestedState.STARTED))))
                .isEqualTo(Refusal.REJECT_VM_HELD);
        assertThat(world.state.alarms()).containsKey("ALARM_VM_HELD/vm1");

        assertThat(world.request(new Request.ReleaseVm(DB))).isNull();
        world.until(2000, () -> world.runningOn(DB) != null);
        assertThat(world.state.alarms()).isEmpty();
    }

    @Test
    void aReleaseStartsNoVmThatAPersonHasStoppedSince() {
        order(true, true);
        world.until(500, () -> fence().held());
        assertThat(world.request(new Request.StopVm(DB, true, 0))).isNull();

        assertThat(world.request(new Request.ReleaseVm(DB))).isNull();
        world.run(3000);

        assertThat(world.runningOn(DB)).isNull();
    }

    @Test
    void aRepeatedOrderDoesNotHitTheNextGuest() {
        order(true, false);
        world.until(2000, () -> world.placement(1).run() == 2 && world.runningOn(DB) != null);

        assertThat(world.request(new Request.FenceVm(DB, 1, true, false))).isNull();
        assertThat(refusal(new Request.FenceVm(DB, 1, true, true))).isEqualTo(Refusal.REJECT_FENCE_RUNS_AGAIN);
        assertThat(refusal(new Request.FenceVm(DB, 3, true, true))).isEqualTo(Refusal.REJECT_FENCE_RUN);
        world.run(3000);

        assertThat(world.placement(1).only(2)).isTrue();
    }

    @Test
    void aLiveMoveEndsNoGuestAndTheHoldFollowsIt() {
        order(false, true);
        assertThat(world.request(new Request.MoveVm(DB, another(), true))).isNull();
        world.until(
                5000,
                () -> another().equals(world.runningOn(DB))
                        && world.state.moves().isEmpty());
        assertThat(fence().endedRun()).isZero();

        requireNonNull(world.hosts.get(another())).powerOff();
        world.until(3000, () -> fence().endedRun() == 2);
        world.run(5000);

        assertThat(fence().proof()).isInstanceOf(Proof.PoweredOff.class);
        assertThat(world.runningOn(DB)).isNull();
        assertThat(world.state.failovers()).isEmpty();
    }

    @Test
    void aFenceDuringALiveMoveEndsBothProcesses() {
        assertThat(world.request(new Request.MoveVm(DB, another(), true))).isNull();
        world.run(200);
        assertThat(world.placement(1).migrating()).isTrue();

        order(true, true);
        world.until(2000, () -> fence().endedRun() == 2);

        assertThat(world.hosts.values()).noneMatch(each -> each.running.containsKey(DB));
    }

    @Test
    void aLockOutRestartsTheVmButOnlyTheLeaseSilencesItsGuest() {
        world.storageLocksOut();
        world.request(
                new Request.ChangeSettings(world.state.cluster().settings().withPatienceMillis(3000)));
        host.bmcDead = true;
        host.powerOff();

        world.until(6000, () -> world.placement(1).run() == 2);
        assertThat(fence().endedRun()).isZero();
        assertThat(fence().strays()).hasSize(1);
        world.restartManager();

        world.until(20_000, () -> fence().endedRun() == 1);
        assertThat(fence().proof()).isInstanceOf(Proof.LeaseExpired.class);
        assertThat(world.state.stored().straying()).isEmpty();
    }

    @Test
    void withoutAWatchdogOnlyTheHostsReturnSilencesALockedOutGuest() {
        world.storageLocksOut();
        host.watchdogArmed = false;
        world.run(1000);
        host.bmcDead = true;
        host.powerOff();
        world.run(60_000);
        assertThat(fence().lastRun()).isEqualTo(1);
        assertThat(fence().endedRun()).isZero();

        host.powerOn(world.nanos);

        world.until(5000, () -> fence().endedRun() == 1);
    }

    @Test
    void aHostWithoutItsManagementNetworkIsToldThroughTheMailbox() {
        host.managementCut = true;
        world.run(5000);
        assertThat(host.runs(DB)).isTrue();

        order(true, true);

        world.until(8000, () -> fence().endedRun() == 1);
        assertThat(host.running).doesNotContainKey(DB);
        assertThat(host.power).isTrue();
    }

    @Test
    void aParkedGuestThatIsFencedIsNeverWoken() {
        world.hosts.values().forEach(each -> each.managementCut = each.storageCut = true);
        world.until(10_000, () -> host.parked.contains(DB));
        order(true, true);
        world.restartManager();

        world.hosts.values().forEach(each -> each.managementCut = each.storageCut = false);

        world.until(10_000, () -> fence().endedRun() == 1);
        assertThat(world.sent(Command.WakeVm.class)).noneMatch(wake -> wake.vm().equals(DB));
    }

    @Test
    void aVmThatAnOlderVersionHasStoppedCountsAsEnded() {
        assertThat(world.request(new Request.StopVm(DB, true, 0))).isNull();
        world.run(1000);

        assertThat(world.state
                        .stored()
                        .apply(new Change.RemoveGuestFence(DB))
                        .fence(DB)
                        .endedRun())
                .isEqualTo(1);
    }
}
