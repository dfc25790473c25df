package io.holdfast.core;

import static io.holdfast.core.World.host;
import static io.holdfast.core.World.vm;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.Core;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.HostId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A manager that is behind with the reports of a large cluster asks later, and never acts by it. */
class LatenessTest {
    private static final int HOSTS = 40;

    private final World world = new World(HOSTS).withVms(1);

    /** The hosts live and answer their peers. Only their reports are not read, all from the same instant on. */
    private void unread(int from, int to, boolean unread) {
        IntStream.rangeClosed(from, to).mapToObj(world::at).forEach(host -> {
            if (unread && host.power) {
                world.reportOf(host.id);
            }
            host.managementCut = unread;
            host.peersReach = true;
        });
    }

    private long suspects() {
        return world.state.health().values().stream()
                .filter(host -> host.suspicion() != null)
                .count();
    }

    @Test
    void aRackIsSuspectedAtOnce() {
        unread(1, 32, true);
        world.run(900);
        assertThat(suspects()).isEqualTo(32);
        assertThat(Core.busy(world.state, world.now())).isTrue();
        world.run(10_000);
        assertThat(Core.busy(world.state, world.now())).isFalse();
    }

    @Test
    void aBacklogThatIsReadWithinFiveSecondsRaisesNoQuestion() {
        unread(1, HOSTS, true);
        world.run(3500);
        assertThat(Core.busy(world.state, world.now())).isTrue();
        unread(1, HOSTS, false);
        world.run(1500);
        assertThat(world.sent(Command.ReadPower.class).size()).isZero();
        assertThat(Core.busy(world.state, world.now())).isFalse();
    }

    @Test
    void aLongerOneRaisesQuestionsAndFencesNobody() {
        unread(1, 35, true);
        world.run(4900);
        assertThat(suspects()).isZero();
        world.run(300);
        assertThat(suspects()).isEqualTo(35);
        assertThat(world.request(new Request.ReleaseBrake())).isNull();
        world.run(16_000);
        assertThat(world.sent(Command.PowerOff.class)).isEmpty();
        assertThat(world.sent(Command.StartVm.class)).hasSize(1);
    }

    @Test
    void aHostThatIsSuspectAlreadyIsPursuedMeanwhile() {
        HostId lost = world.placement(1).host();
        requireNonNull(world.hosts.get(lost)).powerOff();
        world.until(1000, () -> suspects() == 1);
        unread(1, 35, true);
        world.until(
                2500,
                () -> !world.placement(1).live() || !world.placement(1).host().equals(lost));
        assertThat(suspects()).isEqualTo(1);
        assertThat(world.state.recoveries()).containsKey(vm(1));
    }

    @Test
    void aHostThatWasSuspectBeforeTheCrowdIsNotTakenForPartitioned() {
        unread(1, 1, true);
        world.until(1000, () -> suspects() == 1);
        unread(2, 36, true);
        world.run(2500);
        assertThat(requireNonNull(world.state.health().get(world.at(1).id)).hasVerdict(Verdict.MANAGER_SIDE))
                .isTrue();
    }

    @Test
    void aHostOfAVanishedCrowdIsStillFoundDead() {
        unread(1, 36, true);
        world.run(40_000);
        assertThat(requireNonNull(world.state.health().get(world.at(1).id)).hasVerdict(Verdict.MANAGER_SIDE))
                .isTrue();

        world.at(1).powerOff();

        world.until(
                12_000,
                () -> requireNonNull(world.state.health().get(world.at(1).id)).hasVerdict(Verdict.DEAD));
    }

    @Test
    void silenceCountsOnlyAsFarAsTheManagerHasRead() {
        unread(1, HOSTS, true);
        world.readUntilNanos = world.now().monotonicNanos();
        world.run(60_000);
        assertThat(suspects()).isZero();

        unread(2, HOSTS, false);
        world.run(600);
        world.readUntilNanos = Long.MAX_VALUE;
        world.run(200);
        assertThat(suspects()).as("the host that is really silent").isEqualTo(1);
    }

    @Test
    void theSuspectsOfACrowdTakeTurnsAndNoneIsForgotten() {
        unread(1, 36, true);
        world.run(9000);
        Set<HostId> asked = new HashSet<>();
        for (int tick = 0; tick < 12; tick++) {
            int before = world.sent(Command.ProbePeer.class).size();
            world.run(100);
            List<HostId> targets = world.sent(Command.ProbePeer.class).stream()
                    .skip(before)
                    .map(Command.ProbePeer::target)
                    .distinct()
                    .toList();
            assertThat(targets).hasSizeLessThanOrEqualTo(32);
            asked.addAll(targets);
        }
        assertThat(asked).hasSize(36);
    }

    @Test
    void agentsThatKeepArrivingAfterAStartAreWaitedFor() {
        unread(1, HOSTS, true);
        world.restartManager();
        world.run(10_000);
        for (int first = 1; first < HOSTS; first += 13) {
            unread(first, first + 12, false);
            world.run(3500);
        }
        assertThat(world.sent(Command.ReadPower.class)).isEmpty();
        world.run(1200);
        assertThat(suspects()).isEqualTo(1);
        HostHealth last = requireNonNull(world.state.health().get(host(HOSTS)));
        assertThat(last.suspicion()).isNotNull();
    }

    @Test
    void aHostThatWasDeadBeforeAStartKeepsNoOtherFromTakingVms() {
        world.at(HOSTS).powerOff();
        world.run(3000);
        world.restartManager();

        world.until(1500, () -> examined() > 0);

        assertThat(examined())
                .as("all at once, or the first would get every VM")
                .isEqualTo(HOSTS - 1);
    }

    @Test
    void aLivingHostThatHasYetToConnectDoes() {
        unread(HOSTS, HOSTS, true);
        world.restartManager();

        world.run(3000);

        assertThat(examined()).isZero();
        assertThat(Core.busy(world.state, world.now())).isTrue();
    }

    private int examined() {
        return world.state.working.examined().size();
    }

    @Test
    void aCrowdThatNeverArrivesIsSuspectedAfterHalfAMinute() {
        unread(1, HOSTS, true);
        world.restartManager();
        assertThat(world.until(31_000, () -> suspects() > 0)).isBetween(29_900L, 30_200L);
    }
}
