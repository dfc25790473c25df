package io.holdfast.agent.replication;

import static io.holdfast.agent.replication.WritingGuest.GRAINS;
import static io.holdfast.agent.replication.WritingGuest.before;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.PointEdit;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A history whose budget is the size of its disk, as by default. Times are in minutes. */
class HistoryBudgetTest {
    private static final int HOUR = 60;
    private static final int DAY = 24 * HOUR;
    private static final int PERCENT = GRAINS / 100;

    private WritingGuest guest;

    @BeforeEach
    void makeTheFirstCopy() throws IOException {
        guest = new WritingGuest();
        guest.keep();
    }

    /** Overwrites 5 % of the disk in each hour, and gives how many points were refused. */
    private int steadily(int minutes, int ringPercent) throws IOException {
        return guest.run(minutes, 15, 5 * PERCENT / 4, ringPercent * PERCENT);
    }

    private int reach() {
        return guest.points().getLast() - guest.points().getFirst();
    }

    private void assertStartsFrom(int minute) throws IOException {
        guest.settle(before(minute));
        assertThat(guest.minuteOnDisk()).isEqualTo(minute);
    }

    @ParameterizedTest
    @CsvSource({"5, 5, 22", "5, 100, 14", "15, 15, 5", "15, 100, 4", "25, 25, 3"})
    void aSteadyWriterLosesNoNewPointAndKeepsOldOnes(int percentPerHour, int ringPercent, int hours)
            throws IOException {
        for (int hour = 1; hour <= 72; hour++) {
            assertThat(guest.run(HOUR, 15, percentPerHour * PERCENT / 4, ringPercent * PERCENT))
                    .as("refused points in hour %d, with %s", hour, guest.points())
                    .isZero();
            assertThat(reach())
                    .as("in hour %d, with %s", hour, guest.points())
                    .isBetween(Math.min(hour, hours) * HOUR, 26 * HOUR);
        }

        assertThat(guest.replica.history().getSizeBytes()).isLessThanOrEqualTo(guest.order.getHistoryBudgetBytes());
        assertStartsFrom(guest.points().get(1));
    }

    @Test
    void aNewVmThatFillsTheBudgetInItsFirstHourLosesRecentPointsOnly() throws IOException {
        assertThat(guest.run(6 * HOUR, 1, 3 * PERCENT, 3 * PERCENT)).isZero();

        assertThat(guest.points()).contains(0, HOUR, 2 * HOUR, 3 * HOUR, 4 * HOUR, 5 * HOUR);
        assertStartsFrom(0);
    }

    @Test
    void aVmWithoutAPastKeepsItsFirstCopyThroughAFlood() throws IOException {
        assertThat(guest.run(DAY, 5, 10 * PERCENT, GRAINS)).isPositive();

        assertThat(guest.refusal).contains("takes no more");
        assertStartsFrom(0);
    }

    @Test
    void aQuietVmThatBeginsToCycleThroughALogGoesOn() throws IOException {
        guest.run(DAY, 30, 1, GRAINS);

        assertThat(guest.run(4 * HOUR, 1, 3 * PERCENT, 3 * PERCENT)).isZero();

        assertThat(reach()).isGreaterThanOrEqualTo(23 * HOUR);
    }

    @ParameterizedTest
    @CsvSource({"1, 10", "5, 5", "15, 2", "30, 100"})
    void aFloodCostsAQuietVmNoPoint(int stepMinutes, int percent) throws IOException {
        guest.run(2 * DAY, 15, 1, GRAINS);
        List<Integer> hourly =
                guest.points().stream().filter(minute -> minute % HOUR == 0).toList();

        int arrived = 14 * HOUR / stepMinutes - guest.run(14 * HOUR, stepMinutes, percent * PERCENT, GRAINS);

        assertThat(guest.refusal).contains("takes no more");
        // Each hour in which points arrive ends the time of an hourly one.
        assertThat(guest.points())
                .containsAll(hourly.subList(Math.ceilDiv(arrived * stepMinutes, HOUR), hourly.size()));
        assertStartsFrom(2 * DAY);
    }

    @ParameterizedTest
    @CsvSource({"5, 1, 2", "5, 5, 3", "5, 15, 10", "20, 2, 3", "100, 5, 4", "100, 1, 2", "100, 15, 10", "100, 15, 100"})
    void aFloodCannotPushOutOrWaitOutTheLastCleanPointsOfABusyVm(int ringPercent, int stepMinutes, int percent)
            throws IOException {
        steadily(2 * DAY, ringPercent);

        guest.run(4 * HOUR, stepMinutes, percent * PERCENT, GRAINS);
        for (int day = 0; day < 7; day++) {
            guest.restartReceiver();
            guest.keep();
            assertThat(guest.run(DAY, 2 * HOUR, 1, GRAINS)).isEqualTo(12);
        }

        assertThat(guest.points()).contains(2 * DAY - 2 * HOUR, 2 * DAY - HOUR);
        assertThat(guest.points().getFirst()).isLessThanOrEqualTo(2 * DAY - 6 * HOUR);
        assertStartsFrom(2 * DAY);
    }

    @Test
    void aBusyVmAtItsBudgetCatchesUpAfterAnOutage() throws IOException {
        steadily(2 * DAY, 100);
        guest.minute += 6 * HOUR;
        guest.write(30 * PERCENT, GRAINS);

        guest.run(10, 1, 0, GRAINS);

        assertThat(guest.refusal).isEmpty();
        assertThat(steadily(DAY, 100)).isZero();
    }

    @Test
    void aReplicaThatHasStoppedAtItsBudgetWithoutThinningGoesOn() throws IOException {
        // Release 0.4.0 has filled the budget to the brim, in the same format.
        guest.order.clearHistoryBudgetBytes();
        steadily(19 * HOUR, 5);
        guest.order.setHistoryBudgetBytes(guest.replica.history().getSizeBytes());
        guest.minute += 7 * DAY;
        guest.write(5 * PERCENT, 5 * PERCENT);

        guest.restartReceiver();
        guest.keep();

        assertThat(steadily(2 * DAY, 5)).isZero();
    }

    @Test
    void aNamedPointIsNeverThinned() throws IOException {
        steadily(3 * HOUR, 20);
        guest.replica.keep(guest.order
                .clone()
                .setEdit(PointEdit.newBuilder().setName("patch"))
                .build());

        assertThat(steadily(3 * DAY, 20)).isZero();

        assertStartsFrom(3 * HOUR);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 10, 20})
    void dailyPointsDoNotMakeASteadyLoadLookLikeAFlood(int percent) throws IOException {
        guest.order.setKeepDays(14);

        assertThat(guest.run(6 * DAY, 30, percent * PERCENT / 2, percent * PERCENT))
                .isZero();
    }

    @Test
    void aBudgetThatShrinksDeletesNoPoint() throws IOException {
        steadily(12 * HOUR, 100);
        List<Integer> points = guest.points();
        guest.order.setHistoryBudgetBytes(guest.replica.history().getSizeBytes() / 2);
        guest.keep();

        assertThat(steadily(HOUR, 100)).isEqualTo(4);

        assertThat(guest.points()).isEqualTo(points);
    }
}
