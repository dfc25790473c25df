package io.holdfast.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PruningTest {
    private static final BackupPolicy LAST_TWO = new BackupPolicy(
            "nightly",
            "nas",
            "",
            new BackupPolicy.Schedule("01:00", "UTC", 24, 24),
            new Retention(2, 0, 0, 0, 0),
            0,
            0,
            0);

    private static Pruning.Backup backup(long taken, String vm, String policy, boolean sound) {
        return new Pruning.Backup(vm + taken, vm + taken + "@digest", vm, policy, taken, taken, sound);
    }

    private static List<Pruning.Backup> series(String vm, String policy) {
        return Stream.of(4L, 3L, 2L, 1L)
                .map(taken -> backup(taken, vm, policy, true))
                .toList();
    }

    private static List<String> expired(List<Pruning.Backup> all, String... needed) {
        return new Pruning(List.of(LAST_TWO), Set.of("a", "b"), Set.of(needed))
                .expired(all, 5).stream().map(Pruning.Backup::id).toList();
    }

    @Test
    void eachVmKeepsWhatItsPolicySaysAndWhatIsNeeded() {
        List<Pruning.Backup> all = Stream.concat(series("a", "nightly").stream(), series("b", "nightly").stream())
                .toList();
        assertThat(expired(all, "b1")).containsExactly("a2", "a1", "b2");
    }

    /** Backups of these days, in this order, under a policy that keeps one last and three daily ones. */
    private static List<Long> expiredDays(long today, long... days) {
        long day = 86_400_000;
        BackupPolicy daily =
                new BackupPolicy("nightly", "nas", "", LAST_TWO.schedule(), new Retention(1, 3, 0, 0, 0), 0, 0, 0);
        List<Pruning.Backup> all = IntStream.range(0, days.length)
                .mapToObj(at -> new Pruning.Backup("b" + at, "b" + at, "a", "nightly", days[at] * day, at + 1, true))
                .toList();
        return new Pruning(List.of(daily), Set.of("a"), Set.of())
                .expired(all, today * day).stream()
                        .map(backup -> backup.takenMillis() / day)
                        .toList();
    }

    @Test
    void wrongDatesPushNoBackupOut() {
        assertThat(expiredDays(504, 500, 501, 800, 801, 802, 503, 504))
                .as("the clock was ahead")
                .containsExactly(500L);
        assertThat(expiredDays(504, 500, 501, 502, 503, 200)).as("was behind").containsExactly(500L);
        assertThat(expiredDays(200, 500, 501, 502, 503, 200)).as("is behind").containsExactly(500L);
    }

    @Test
    void backupsOfPeopleOfOtherPoliciesAndOfVmsThatAreNotHereStay() {
        assertThat(expired(series("a", ""))).isEmpty();
        assertThat(expired(series("a", "weekly"))).isEmpty();
        assertThat(expired(series("deleted", "nightly"))).isEmpty();
    }

    @Test
    void aBackupThatIsNotSoundExpiresButPushesNoneOut() {
        assertThat(expired(List.of(
                        backup(5, "a", "nightly", false),
                        backup(4, "a", "nightly", false),
                        backup(3, "a", "nightly", true),
                        backup(2, "a", "nightly", true),
                        backup(1, "a", "nightly", false))))
                .containsExactly("a1");
    }

    @Test
    void aDeletedVmLosesThisSitesBackupsWhenItsLastOneIsOld() {
        long day = 86_400_000;
        BackupPolicy monthly = new BackupPolicy("nightly", "nas", "", LAST_TWO.schedule(), LAST_TWO.keep(), 0, 0, 30);
        List<Pruning.Backup> all = List.of(
                backup(1, "gone", "nightly", true),
                backup(2, "gone", "", true),
                backup(3, "gone", "weekly", true),
                backup(4, "a", "nightly", true),
                backup(5, "foreign", "nightly", true),
                backup(6, "lately", "nightly", true),
                backup(20 * day, "lately", "", true),
                backup(7, "restored", "nightly", true),
                backup(8, "lost", "nightly", true),
                backup(9, "long-off", "nightly", true));
        Map<String, Long> deleted =
                Map.of("gone", 9L, "a", 9L, "foreign", 9L, "lately", 9L, "restored", 9L, "long-off", 20 * day);
        Predicate<Pruning.Backup> own = backup -> !backup.vmId().equals("foreign");

        assertThat(new Pruning(List.of(monthly), Set.of("a"), Set.of("restored7"))
                        .expiredOfDeleted(all, deleted, own, 40 * day))
                .extracting(Pruning.Backup::id)
                .containsExactly("gone1");
        assertThat(new Pruning(List.of(LAST_TWO), Set.of(), Set.of()).expiredOfDeleted(all, deleted, own, 9999 * day))
                .isEmpty();
        assertThat(monthly.keepsLessThan(LAST_TWO)).isTrue();
        assertThat(LAST_TWO.keepsLessThan(monthly)).isFalse();
    }
}
