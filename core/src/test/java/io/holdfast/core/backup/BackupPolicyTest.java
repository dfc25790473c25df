package io.holdfast.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.Alarm;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Message;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackupPolicyTest {
    private static final BackupPolicy NIGHTLY = new BackupPolicy(
            "nightly",
            "nas",
            "",
            new BackupPolicy.Schedule("23:00", "Asia/Shanghai", 24, 4),
            new Retention(1, 2, 2, 2, 2),
            0,
            7,
            0);
    private static final BackupStatus NEW = BackupStatus.fresh("/nas", at("03-01T12:00"));

    private static long at(String time) {
        return OffsetDateTime.parse("2026-" + time + "+08:00").toEpochSecond() * 1000;
    }

    @Test
    void anOverdueBackupNamesTheLoanThatHoldsItUp() {
        Vm vm = Vm.blank(new VmId("a"), "web");
        Disk disk = new Disk("disk1", new DatastoreId("store"), "web-disk1.qcow2", 1 << 20, false, DiskFormat.QCOW2);
        Vm lender = vm.but().loans(List.of(new Vm.Loan(disk, List.of("disk1")))).build();
        long late = at("03-03T12:00");

        assertThat(NIGHTLY.alarms(lender, NEW, at("03-02T12:00"))).isEmpty();
        assertThat(NIGHTLY.alarms(lender, NEW, late)).singleElement().satisfies(alarm -> {
            assertThat(alarm.message()).isEqualTo(Message.ALARM_VM_BACKUP_LENT);
            assertThat(alarm.arguments()).containsExactly("web", "nightly", "disk1");
        });
        assertThat(NIGHTLY.alarms(vm, NEW, late))
                .extracting(Alarm::message)
                .containsExactly(Message.ALARM_VM_BACKUP_OVERDUE);
    }

    @Test
    void anHourlyPolicyOpensEachHourWhenTheClocksChange() {
        var hourly = new BackupPolicy.Schedule("00:20", "Europe/Berlin", 1, 1);
        for (String night : List.of("2027-03-27T22:20:00Z", "2027-10-30T22:20:00Z")) {
            for (long hour = 0; hour < 6; hour++) {
                long opens = Instant.parse(night).toEpochMilli() + hour * 3_600_000;
                assertThat(hourly.opened(opens + 60_000)).isEqualTo(opens);
            }
        }
    }

    @Test
    void oneBackupIsDueInEachWindowAlsoAcrossMidnight() {
        assertThat(NIGHTLY.due(NEW, at("03-01T22:59"))).isFalse();
        assertThat(NIGHTLY.due(NEW, at("03-02T02:59"))).isTrue();
        assertThat(NIGHTLY.due(NEW, at("03-02T03:00"))).isFalse();
        BackupStatus done = NEW.taken("a", at("03-01T23:00"), false);
        assertThat(NIGHTLY.due(done, at("03-02T01:00"))).isFalse();
        assertThat(NIGHTLY.due(done, at("03-02T23:00"))).isTrue();
        assertThat(NIGHTLY.overdueAt(done, at("03-02T23:00"))).isEqualTo(at("03-03T04:00"));
    }

    @Test
    void failedBackupRestsAndABackupOfTheFutureDoesNotCount() {
        BackupStatus failed = NEW.failed(at("03-01T23:00"), "full");
        assertThat(NIGHTLY.due(failed, at("03-01T23:14"))).isFalse();
        assertThat(NIGHTLY.due(failed, at("03-01T23:15"))).isTrue();
        assertThat(NIGHTLY.due(NEW.taken("a", at("12-01T23:00"), false), at("03-01T23:00")))
                .isTrue();
    }

    @Test
    void failedRestoreTestIsRepeatedWithTheNextBackup() {
        BackupStatus failed = NEW.taken("a", at("03-01T23:00"), false).tested(at("03-01T23:30"), "silent");
        assertThat(NIGHTLY.testDue(NEW, at("03-02T12:00"))).isFalse();
        assertThat(NIGHTLY.testDue(failed, at("03-02T12:00"))).isFalse();
        assertThat(NIGHTLY.testDue(failed.taken("b", at("03-02T23:00"), false), at("03-02T23:10")))
                .isTrue();
    }

    @Test
    void retentionKeepsTheLastOfEachPeriodInThePolicysZone() {
        List<Long> taken = LongStream.range(0, 400)
                .mapToObj(back -> at("03-11T01:00") - back * 43_200_000)
                .toList();
        assertThat(NIGHTLY.keep().kept(taken, ZoneId.of("Asia/Shanghai")))
                .containsExactly(
                        at("01-01T13:00") - 86_400_000,
                        at("02-28T13:00"),
                        at("03-08T13:00"),
                        at("03-10T13:00"),
                        at("03-11T01:00"));
    }
}
