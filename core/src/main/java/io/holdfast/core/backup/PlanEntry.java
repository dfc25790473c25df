package io.holdfast.core.backup;

import io.holdfast.core.inventory.Vm;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * What a repository holds for one VM of a {@link RecoveryPlan}.
 *
 * @param name as it stands in the plan
 * @param candidates the latest backup of each VM that the name may mean
 */
public record PlanEntry(String name, List<BackupHistory.Backup> candidates) {
    private static final long HOUR = 3_600_000;

    /** Why a plan would not bring a VM back as people expect. */
    public enum Problem {
        /** The repository has no whole and verified backup of it. */
        NO_BACKUP,
        /** Several VMs had the name, and the plan does not know which one is meant. */
        AMBIGUOUS,
        /** Its latest backup is older than the plan allows. */
        TOO_OLD,
        /** Another VM has the name now. */
        NAME_TAKEN,
        /** The other site's plan of this name has the VM, and this one lacks it. */
        NOT_IMPORTED
    }

    /** For each VM of the plan, in the order of the start. */
    public static List<PlanEntry> of(RecoveryPlan plan, BackupHistory history) {
        return plan.vms().stream()
                .map(name -> new PlanEntry(name, history.candidates(plan, name)))
                .toList();
    }

    /** The backup that a run restores. Never a guess among several VMs. */
    public Optional<BackupHistory.Backup> backup() {
        return candidates.size() == 1
                ? Optional.of(candidates.getFirst()).filter(backup -> !backup.damaged())
                : Optional.empty();
    }

    /** Whether its backup is older than the plan allows, or dated so far ahead that its age is unknown. */
    public boolean tooOld(RecoveryPlan plan, long nowMillis) {
        return plan.maxAgeHours() > 0
                && backup().filter(backup -> Math.abs(nowMillis - backup.takenMillis()) > plan.maxAgeHours() * HOUR)
                        .isPresent();
    }

    /** Empty: all is well. */
    public Optional<Problem> problem(RecoveryPlan plan, Collection<Vm> living, long nowMillis) {
        if (backup().isEmpty()) {
            return Optional.of(candidates.size() > 1 ? Problem.AMBIGUOUS : Problem.NO_BACKUP);
        }
        String lineage = backup().orElseThrow().lineage();
        if (living.stream()
                .anyMatch(vm -> vm.name().equals(name) && !Lineage.of(vm).equals(lineage))) {
            return Optional.of(Problem.NAME_TAKEN);
        }
        return tooOld(plan, nowMillis) ? Optional.of(Problem.TOO_OLD) : Optional.empty();
    }

    /** The names in another site's plan whose VMs these entries would not bring back. */
    public static List<String> lacking(List<PlanEntry> entries, RecoveryPlan theirs) {
        List<String> own = entries.stream()
                .flatMap(entry -> entry.candidates().stream())
                .map(BackupHistory.Backup::lineage)
                .toList();
        return theirs.vms().stream()
                .filter(name -> theirs.lineages().containsKey(name)
                        && !own.contains(theirs.lineages().get(name)))
                .toList();
    }
}
