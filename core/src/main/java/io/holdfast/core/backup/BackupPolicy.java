package io.holdfast.core.backup;

import io.holdfast.core.Alarm;
import io.holdfast.core.dates.WallDates;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.text.Message;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/**
 * Which VMs are backed up when. All times are wall milliseconds.
 *
 * @param tag of the VMs that it covers; empty: all VMs
 * @param bytesPerSecond that each backup may send; 0: no limit
 * @param testEveryDays between two restore tests of a VM; 0: none
 * @param keepDeletedDays so long after its deletion, a VM loses those of this policy; 0: never
 */
public record BackupPolicy(
        String name,
        String repository,
        String tag,
        Schedule schedule,
        Retention keep,
        long bytesPerSecond,
        int testEveryDays,
        int keepDeletedDays) {
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;
    /** A guest is not frozen again and again because its backups fail. */
    private static final long RETRY_MILLIS = HOUR / 4;

    /**
     * When backups begin.
     *
     * @param start time of day, such as {@code 01:00}
     * @param everyHours a divisor of 24
     * @param windowHours so long after each start, backups may begin; 1 to everyHours
     */
    public record Schedule(String start, String timeZone, int everyHours, int windowHours) {
        /** When the latest window opened. A time that summer time skips comes an hour later. */
        public long opened(long now) {
            LocalDateTime time = LocalDate.ofEpochDay(now / DAY + 2).atTime(LocalTime.parse(start));
            ZoneId zone = ZoneId.of(timeZone);
            while (time.atZone(zone).toEpochSecond() * 1000 > now) {
                time = time.minusHours(everyHours);
            }
            long opened = time.atZone(zone).toEpochSecond() * 1000;
            // The hour that autumn repeats has a window of its own.
            return everyHours == 1 ? now - (now - opened) % HOUR : opened;
        }

        /** Whether a backup may begin. */
        public boolean open(long now) {
            return windowHours == everyHours || now - opened(now) < windowHours * HOUR;
        }
    }

    /** Whether this may drop a backup sooner than the former policy would. */
    public boolean keepsLessThan(BackupPolicy before) {
        // In another repository it would prune what a policy of this name has left there.
        if (keep.keepsLessThan(before.keep) || !repository.equals(before.repository)) {
            return true;
        }
        if (keepDeletedDays > 0 && (before.keepDeletedDays == 0 || keepDeletedDays < before.keepDeletedDays)) {
            return true;
        }
        Schedule former = before.schedule;
        // Each new start brings a backup out of turn, which pushes the oldest of the last ones out.
        boolean sooner = keep.last() * schedule.everyHours() < before.keep.last() * former.everyHours()
                || !schedule.start().equals(former.start())
                || !schedule.timeZone().equals(former.timeZone());
        boolean keptAsDailies = former.everyHours() == 24 && keep.daily() >= before.keep.last();
        return sooner && !keptAsDailies;
    }

    /** Whether a VM that was deleted at this time loses its backups. */
    public boolean givesUp(long deletedMillis, long now) {
        return keepDeletedDays > 0 && now - deletedMillis > keepDeletedDays * DAY;
    }

    /** Whether the policy is for this VM. */
    public boolean covers(Vm vm) {
        return tag.isEmpty() || vm.tags().contains(tag);
    }

    /** The window is open and has seen no backup. */
    public boolean due(BackupStatus status, long now) {
        boolean rests = status.backup().failed() && now - past(status.backup().atMillis(), now) < RETRY_MILLIS;
        return !rests && past(status.takenMillis(), now) < schedule.opened(now) && schedule.open(now);
    }

    /** When a period and a window will have passed without a backup, with an hour's grace for summer time. */
    public long overdueAt(BackupStatus status, long now) {
        return Math.max(past(status.takenMillis(), now), past(status.sinceMillis(), now))
                + (schedule.everyHours() + schedule.windowHours() + 1) * HOUR;
    }

    /** A restore test is due. A test that has failed is repeated with the next backup. */
    public boolean testDue(BackupStatus status, long now) {
        long tested = past(status.test().atMillis(), now);
        return testEveryDays > 0
                && !status.backupId().isEmpty()
                && (now - tested >= testEveryDays * DAY
                        || (status.test().failed() && past(status.takenMillis(), now) > tested));
    }

    /** What is wrong with a VM's backups. */
    public List<Alarm> alarms(Vm vm, BackupStatus status, long now) {
        List<Alarm> alarms = new ArrayList<>();
        String id = vm.id().value();
        if (status.backup().failed()) {
            alarms.add(new Alarm(
                    Message.ALARM_VM_BACKUP_FAILED,
                    id,
                    List.of(vm.name(), name, status.backup().failure()),
                    status.backup().atMillis()));
        }
        if (now > overdueAt(status, now)) {
            alarms.add(overdue(vm, overdueAt(status, now)));
        }
        if (status.unfrozen()) {
            alarms.add(new Alarm(Message.ALARM_VM_BACKUP_UNFROZEN, id, List.of(vm.name(), name), status.takenMillis()));
        }
        if (status.nearLimit()) {
            alarms.add(new Alarm(Message.ALARM_VM_BACKUP_LIMIT, id, List.of(vm.name(), name), status.takenMillis()));
        }
        if (testEveryDays > 0 && status.test().failed()) {
            alarms.add(new Alarm(
                    Message.ALARM_RESTORE_TEST,
                    id,
                    List.of(vm.name(), name, status.test().failure()),
                    status.test().atMillis()));
        }
        return alarms;
    }

    private Alarm overdue(Vm vm, long sinceMillis) {
        String id = vm.id().value();
        if (vm.loans().isEmpty()) {
            return new Alarm(Message.ALARM_VM_BACKUP_OVERDUE, id, List.of(vm.name(), name), sinceMillis);
        }
        String disk = vm.loans().getFirst().disk().id();
        return new Alarm(Message.ALARM_VM_BACKUP_LENT, id, List.of(vm.name(), name, disk), sinceMillis);
    }

    /** A clock that was far ahead for a while must not silence the policy until then. */
    private static long past(long millis, long now) {
        return WallDates.inFuture(millis, now) ? 0 : millis;
    }
}
