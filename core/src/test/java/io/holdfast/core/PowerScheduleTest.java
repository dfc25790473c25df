package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.PowerSchedule;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Message;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PowerScheduleTest {
    private static final VmId VM = World.vm(1);
    private static final List<DayOfWeek> DAILY = List.of(DayOfWeek.values());

    private final World world = new World(2).withVms(1);

    private Vm vm() {
        return Objects.requireNonNull(world.state.vms().get(VM));
    }

    private String inMinutes(int minutes) {
        return LocalTime.MIDNIGHT
                .plusMinutes(world.now().wallMillis() / 60_000 + minutes)
                .toString();
    }

    private @Nullable Rejected write(String start, String stop, String zone, long done) {
        return world.request(
                new Request.ChangeVm(vm().withSchedule(new PowerSchedule(start, stop, DAILY, zone, done))));
    }

    private RequestedState followed() {
        assertThat(world.request(new Request.FollowSchedule(VM, true))).isNull();
        return vm().requested();
    }

    @Test
    void aTimeActsOnceAlsoUnderANewLeader() {
        write("", inMinutes(1), "UTC", 0);
        assertThat(followed()).isEqualTo(RequestedState.STARTED);
        world.run(60_000);
        assertThat(followed()).isEqualTo(RequestedState.STOPPED);
        world.request(new Request.StartVm(VM));
        world.restartManager();
        world.run(10_000);
        assertThat(followed()).isEqualTo(RequestedState.STARTED);
    }

    @Test
    void aTimeBeforeTheScheduleWasWrittenDoesNothingAndOneLongPastIsAnAlarm() {
        write("", inMinutes(-5), "UTC", 0);
        assertThat(followed()).isEqualTo(RequestedState.STARTED);
        write("", inMinutes(-90), "UTC", 1);
        assertThat(followed()).isEqualTo(RequestedState.STARTED);
        assertThat(world.state.alarms().values()).extracting(Alarm::message).contains(Message.ALARM_SCHEDULE);
    }

    @Test
    void whatIsNoScheduleIsRefused() {
        assertThat(write("24:00", "", "UTC", 0)).isNotNull();
        assertThat(write("07:00", "07:00", "UTC", 0)).isNotNull();
        assertThat(write("07:00", "", "Mars", 0)).isNotNull();
        assertThat(vm().schedule()).isNull();
    }

    @Test
    void aNightShiftEndsOnTheNextMorningWhateverSummerTimeDoes() {
        PowerSchedule night = new PowerSchedule("22:00", "02:30", List.of(DayOfWeek.SATURDAY), "Europe/Paris", 1);
        assertThat(night.due(at("2026-03-29T00:59")))
                .contains(new PowerSchedule.Occurrence(true, at("2026-03-28T21:00")));
        assertThat(night.due(at("2026-03-29T01:00")))
                .contains(new PowerSchedule.Occurrence(false, at("2026-03-29T01:00")));
        assertThat(night.doneUntil(at("2026-10-25T00:30")).due(at("2026-10-25T01:31")))
                .isEmpty();
    }

    @Test
    void startAndStopKeepTheirOrderInTheHourThatSummerTimeSkips() {
        for (String stop : List.of("02:45", "03:00", "03:15")) {
            PowerSchedule brief = new PowerSchedule("02:30", stop, List.of(DayOfWeek.SUNDAY), "Europe/Berlin", 1);
            assertThat(brief.due(at("2027-03-28T06:00")).orElseThrow().starts())
                    .as(stop)
                    .isFalse();
        }
    }

    private static long at(String utc) {
        return Instant.parse(utc + ":00Z").toEpochMilli();
    }
}
