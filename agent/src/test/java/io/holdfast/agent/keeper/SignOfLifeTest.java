package io.holdfast.agent.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.system.OwnBmc;
import io.holdfast.protocol.agent.LeaseProfile;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.BmcTimer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** When the keeper writes to its BMC's watchdog timer, and when it must not. */
class SignOfLifeTest {
    private final class Played implements OwnBmc, SignOfLife.Source {
        byte[] timer = new byte[6];
        final List<byte[]> sets = new ArrayList<>();
        UnaryOperator<byte[]> keeps = UnaryOperator.identity();
        Runnable asked = () -> {};
        boolean driver;
        boolean broken;

        @Override
        public byte[] ask(int command, byte... data) throws IOException {
            asked.run();
            if (broken) {
                throw new IOException("gone");
            }
            if (command == BmcTimer.SET) {
                sets.add(data);
                timer = keeps.apply(data.clone());
                return new byte[1];
            }
            byte[] answer = new byte[9];
            System.arraycopy(timer, 0, answer, 1, timer.length);
            return answer;
        }

        @Override
        public boolean kernelOwnsTimer() {
            return driver;
        }

        @Override
        public OwnBmc open() {
            return this;
        }

        @Override
        public boolean present() {
            return true;
        }

        @Override
        public void close() {}
    }

    private final Played bmc = new Played();
    private long nanos;
    private long passes;
    private long answersUntilNanos = Long.MAX_VALUE;
    /** At first that of a manager which knows no slow sign. */
    private final Welcome.Builder welcome = Welcome.newBuilder().setLease(LeaseProfile.getDefaultInstance());

    private final SignOfLife sign =
            new SignOfLife(bmc, welcome::build, () -> Math.min(nanos, answersUntilNanos), () -> passes, () -> nanos);

    private BmcTimer rounds(int count) {
        for (int round = 0; round < count; round++) {
            passes++;
            long pause = sign.round();
            nanos += pause;
        }
        return BmcTimer.of(bmc.timer).orElseThrow();
    }

    @Test
    void noValueComesTwiceInAQuarterOfAnHourAndNoneActsOrIsLogged() {
        List<BmcTimer> seen = new ArrayList<>();
        while (nanos < 900_000_000_000L) {
            seen.add(rounds(1));
        }
        assertThat(seen).hasSize(3600).doesNotHaveDuplicates().allMatch(BmcTimer::showsSign);
        assertThat(bmc.sets).allSatisfy(set -> assertThat(set).startsWith(0x84, 0, 0, 0));
    }

    @Test
    void itStandsStillWhileTheKeepersLoopsDo() {
        BmcTimer last = rounds(1);
        for (int round = 0; round < 20; round++) {
            nanos += sign.round();
        }
        assertThat(rounds(0)).isEqualTo(last);
        assertThat(rounds(1)).isNotEqualTo(last);
    }

    @Test
    void aTimerThatRunsOrThatAProgramHasSetUpIsLeftAlone() {
        for (byte[] head : List.of(
                new byte[] {0x44, 1}, new byte[] {0x43, 1}, new byte[] {0x44, 0}, new byte[] {4, 3}, new byte[] {5, 0x20
                })) {
            bmc.timer = new byte[] {head[0], head[1], 0, 0, 60, 0};
            rounds(3);
        }
        assertThat(bmc.sets).isEmpty();
        bmc.timer = new byte[] {1, 1, 0, 0, 60, 0};
        assertThat(rounds(1).showsSign()).as("the firmware has stopped it").isTrue();
    }

    @Test
    void nothingIsWrittenOnceTheKernelsDriverIsLoadedEvenInTheMiddleOfARound() {
        bmc.asked = () -> bmc.driver = true;
        rounds(3);
        assertThat(bmc.sets).isEmpty();
    }

    @Test
    void aBmcThatRoundsTheValueShowsNoSign() {
        bmc.keeps = set -> {
            set[4] = 0;
            return set;
        };
        assertThat(rounds(2).showsSign()).isFalse();
        assertThat(rounds(50).showsSign()).isFalse();
    }

    @Test
    void aSlowBmcShowsNoSignUntilItIsQuickAgain() {
        bmc.asked = () -> nanos += 500_000_000;
        assertThat(rounds(3).showsSign()).isFalse();
        bmc.asked = () -> {};
        nanos += SignOfLife.REST_NANOS;
        assertThat(rounds(1).showsSign()).isTrue();
    }

    @Test
    void itGoesOnAfterAnErrorAndAnOrderlyStopTakesItBack() {
        BmcTimer first = rounds(1);
        bmc.broken = true;
        rounds(2);
        bmc.broken = false;
        assertThat(rounds(1)).isNotEqualTo(first).matches(BmcTimer::showsSign);
        sign.stop();
        sign.run();
        assertThat(rounds(0).showsSign()).isFalse();
    }

    @Test
    void aStopDoesNotWaitForABmcThatHangs() throws InterruptedException {
        CountDownLatch hangs = new CountDownLatch(1);
        Semaphore answer = new Semaphore(0);
        bmc.asked = () -> {
            hangs.countDown();
            answer.acquireUninterruptibly();
        };
        Thread thread = Thread.ofPlatform().daemon().start(sign);
        hangs.await();
        sign.stop();
        assertThat(thread.isAlive()).isTrue();
        answer.release(10);
        thread.join();
    }

    private int writesIn(int seconds) {
        bmc.sets.clear();
        rounds(4 * seconds);
        return bmc.sets.size();
    }

    @Test
    void itIsFastOnlyWhileItIsNewOrTheManagerIsMissed() {
        welcome.setSignMayBeSlow(true);
        assertThat(writesIn(5)).isEqualTo(20);
        assertThat(writesIn(600)).isEqualTo(60);
        answersUntilNanos = nanos;
        assertThat(writesIn(2)).isEqualTo(2);
        assertThat(writesIn(60)).isEqualTo(240);
        answersUntilNanos = Long.MAX_VALUE;
        writesIn(5);
        assertThat(writesIn(60)).isEqualTo(6);
        sign.stop();
        sign.run();
        assertThat(rounds(0).showsSign()).isFalse();
    }

    @Test
    void oneThatNobodyReadsIsTakenBackAndNotWrittenAgain() {
        rounds(1);
        welcome.setSignUnread(true);
        answersUntilNanos = nanos;
        assertThat(writesIn(600)).isEqualTo(1);
        assertThat(rounds(0).showsSign()).isFalse();
        welcome.setSignUnread(false);
        assertThat(rounds(1).showsSign()).isTrue();
    }
}
