package io.holdfast.agent.replication;

import static io.holdfast.agent.replication.WritingGuest.GRAINS;
import static io.holdfast.agent.replication.WritingGuest.MINUTE;
import static io.holdfast.agent.replication.WritingGuest.before;
import static io.holdfast.agent.replication.WritingGuest.millis;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.replication.blocks.Journal;
import io.holdfast.agent.replication.blocks.ReplicaDisks;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A recovery starts the point of the time that was asked for. A point arrives in each minute. */
class PointTimesTest {
    private static void run(WritingGuest guest, int minutes) throws IOException {
        assertThat(guest.run(minutes, 1, 2, GRAINS)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"-20, 0", "-20, 40", "20, 0", "20, 40"})
    void allPointsFollowAClockThatIsCorrected(int errorMinutes, int correctedAtMinute) throws IOException {
        WritingGuest guest = new WritingGuest();
        guest.receiverErrorMillis = errorMinutes * MINUTE;
        guest.restartReceiver();
        run(guest, correctedAtMinute);
        guest.receiverErrorMillis = 0;
        run(guest, 55 - correctedAtMinute);

        assertThat(guest.clock.disagreement()).isEmpty();
        String detail = guest.settle("before-" + (millis(30) + 10_000));

        assertThat(guest.minuteOnDisk()).isEqualTo(30);
        assertThat(Long.parseLong(detail.split(" ", -1)[2])).isBetween(millis(30) - 5000, millis(30) + 10_000);
    }

    @Test
    void aSenderWhoseClockIsWrongIsToldAndChangesNoTime() throws IOException {
        WritingGuest guest = new WritingGuest();
        guest.senderErrorMillis = 20 * MINUTE;
        run(guest, 10);
        assertThat(guest.clock.disagreement()).contains("1200 s behind that of the VM's host");

        guest.senderErrorMillis = 0;
        run(guest, 2);

        assertThat(guest.clock.disagreement()).isEmpty();
        assertThat(guest.points()).containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12);
    }

    @Test
    void theDisagreementOfAVmThatSendsNoMoreIsForgotten() throws IOException {
        WritingGuest guest = new WritingGuest();
        guest.senderErrorMillis = -MINUTE;
        run(guest, 1);
        assertThat(guest.clock.disagreement()).contains("60 s ahead of");

        guest.minute += 61;

        assertThat(guest.clock.disagreement()).isEmpty();
    }

    @Test
    void aStepOfTheClockMakesNoPointYounger() throws IOException {
        WritingGuest guest = new WritingGuest();
        guest.minute += 10;
        guest.restartReceiver();
        guest.minute += 5;

        guest.receiverErrorMillis = -20 * MINUTE;

        assertThat(guest.replica.ageMillis()).isEqualTo(15 * MINUTE);
    }

    @Test
    void aRecoveryThatBreaksOffAtAnyWriteLeavesTheNewestPointAsTheNewest() throws IOException {
        int unsettled = 0;
        for (int writes = 0; ; writes++) {
            WritingGuest guest = new WritingGuest();
            run(guest, 6);
            guest.disks.changesLeft = writes;
            try {
                guest.settle(before(2));
                break;
            } catch (IOException cut) {
                guest.disks.powerReturns(() -> false);
            }
            if (!Journal.history(guest.disks.device(ReplicaDisks.JOURNAL)).hasSettledOn()) {
                unsettled++;
                assertThat(guest.settle("")).as("after %d writes", writes).startsWith("settled: p6 " + millis(6));
                assertThat(guest.minuteOnDisk()).isEqualTo(6);
            }
        }
        assertThat(unsettled).isGreaterThan(15);
    }
}
