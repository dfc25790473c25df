package io.holdfast.core.backup;

import io.holdfast.core.dates.WallDates;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which backups of VMs a prune deletes. Backups by people, and those of foreign VMs, stay.
 *
 * @param policies those of the repository
 * @param living ids of the VMs of this site
 * @param needed ids of backups that are being restored, or that are the last one of a policy
 */
public record Pruning(Collection<BackupPolicy> policies, Set<String> living, Set<String> needed) {
    /**
     * One backup.
     *
     * @param reference tells it from others that claim its id
     * @param policy empty: a person has made it
     * @param rank a later backup has a higher one, whatever its date
     * @param sound it is verified and whole
     */
    public record Backup(
            String id, String reference, String vmId, String policy, long takenMillis, long rank, boolean sound) {}

    public List<Backup> expired(List<Backup> all, long nowMillis) {
        List<Backup> expired = new ArrayList<>();
        for (BackupPolicy policy : policies) {
            all.stream()
                    .filter(backup -> backup.policy().equals(policy.name()) && living.contains(backup.vmId()))
                    .collect(Collectors.groupingBy(Backup::vmId, TreeMap::new, Collectors.toList()))
                    .values()
                    .forEach(ofVm -> expired.addAll(expired(policy, ofVm, nowMillis)));
        }
        expired.removeIf(backup -> needed.contains(backup.id()));
        return expired;
    }

    /**
     * Those of deleted VMs that their policies keep no longer. The time counts from the deletion, or a later backup.
     *
     * @param all every backup of some VMs
     * @param deletedMillis when a person has deleted each VM, by its id. Any other keeps its backups
     * @param own this site has made it. Another site's VM is not among the living, although it exists
     */
    public List<Backup> expiredOfDeleted(
            List<Backup> all, Map<String, Long> deletedMillis, Predicate<Backup> own, long nowMillis) {
        Map<String, Long> latest = all.stream()
                .filter(backup -> deletedMillis.containsKey(backup.vmId()))
                .collect(Collectors.toMap(
                        Backup::vmId,
                        backup -> Math.max(backup.takenMillis(), deletedMillis.getOrDefault(backup.vmId(), nowMillis)),
                        Math::max));
        return all.stream()
                .filter(backup -> !living.contains(backup.vmId()) && !needed.contains(backup.id()) && own.test(backup))
                .filter(backup -> policies.stream()
                        .anyMatch(policy -> policy.name().equals(backup.policy())
                                && policy.givesUp(latest.getOrDefault(backup.vmId(), nowMillis), nowMillis)))
                .toList();
    }

    /** A damaged or an unverified backup expires as any other, but pushes no other backup out. */
    private static List<Backup> expired(BackupPolicy policy, List<Backup> ofVm, long nowMillis) {
        Set<Backup> kept = kept(policy, ofVm.stream().filter(Backup::sound).toList(), nowMillis);
        return ofVm.stream()
                .filter(backup -> !kept.contains(backup))
                .filter(backup -> backup.sound()
                        || !kept(
                                        policy,
                                        Stream.concat(kept.stream(), Stream.of(backup))
                                                .toList(),
                                        nowMillis)
                                .contains(backup))
                .toList();
    }

    /**
     * The latest ones stay by their rank. A date in the future may be wrong, or the present time may be. So what the
     * policy keeps with such dates stays, and also what it keeps without them.
     */
    private static Set<Backup> kept(BackupPolicy policy, List<Backup> some, long nowMillis) {
        ZoneId zone = ZoneId.of(policy.schedule().timeZone());
        List<Long> dates = some.stream().map(Backup::takenMillis).toList();
        Set<Long> keptDates = new HashSet<>(policy.keep().kept(dates, zone));
        keptDates.addAll(policy.keep()
                .kept(
                        dates.stream()
                                .filter(date -> !WallDates.inFuture(date, nowMillis))
                                .toList(),
                        zone));
        return Stream.concat(
                        some.stream().filter(backup -> keptDates.contains(backup.takenMillis())),
                        some.stream()
                                .sorted(Comparator.comparingLong(Backup::rank).reversed())
                                .limit(policy.keep().last()))
                .collect(Collectors.toSet());
    }
}
