package io.holdfast.core.backup;

import io.holdfast.core.inventory.Vm;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Tells which backups of a repository a name means. A name can pass from one VM to another, a lineage can't. */
public record BackupHistory(List<Backup> newestFirst) {
    /**
     * One backup.
     *
     * @param vmName at that time
     * @param verified a trusted site has signed it
     */
    public record Backup(String id, String vmId, String vmName, long takenMillis, boolean verified, boolean damaged) {
        /** Of its VM. */
        public String lineage() {
            return Lineage.of(vmId);
        }
    }

    /**
     * Tests for the backups of a VM. A name means the VM that has it now. If none has, it means the deleted VMs that
     * had it last.
     */
    public Predicate<Backup> of(String nameOrId, Collection<Vm> living) {
        Optional<Predicate<Backup>> ofLiving = living.stream()
                .filter(vm -> vm.name().equals(nameOrId))
                .map(this::withPredecessors)
                .reduce(Predicate::or);
        if (ofLiving.isPresent()) {
            return ofLiving.get();
        }
        Set<String> deleted = lastNamed(nameOrId).stream()
                .filter(lineage -> Lineage.member(lineage, living).isEmpty())
                .collect(Collectors.toSet());
        return backup -> backup.vmId().equals(nameOrId) || deleted.contains(backup.lineage());
    }

    /** Later backups of its lineage are those of a successor at another site. */
    private Predicate<Backup> withPredecessors(Vm vm) {
        String id = vm.id().value();
        int first = IntStream.range(0, newestFirst.size())
                .filter(at -> newestFirst.get(at).verified()
                        && newestFirst.get(at).vmId().equals(id))
                .max()
                .orElse(-1);
        Set<Backup> earlier = new HashSet<>(newestFirst.subList(first + 1, newestFirst.size()));
        return backup ->
                backup.vmId().equals(id) || (backup.lineage().equals(Lineage.of(vm)) && earlier.contains(backup));
    }

    /** The lineages whose latest backup bears this name. A forged backup renames nothing. */
    private List<String> lastNamed(String name) {
        Map<String, Backup> latest = new HashMap<>();
        newestFirst.forEach(backup -> latest.merge(
                backup.lineage(), backup, (newer, older) -> !newer.verified() && older.verified() ? older : newer));
        return latest.values().stream()
                .filter(backup -> backup.vmName().equals(name))
                .map(Backup::lineage)
                .toList();
    }

    /** The latest whole and verified backup of each lineage that a plan's entry may mean, the newest first. */
    List<Backup> candidates(RecoveryPlan plan, String entry) {
        List<Backup> verified = newestFirst.stream().filter(Backup::verified).toList();
        String known = plan.lineages().get(entry);
        Set<String> lineages = known != null
                ? Set.of(known)
                : verified.stream()
                        .filter(backup -> entry.equals(backup.vmName()) || entry.equals(backup.vmId()))
                        .map(Backup::lineage)
                        .collect(Collectors.toSet());
        Map<String, Backup> latest = new LinkedHashMap<>();
        verified.stream()
                .filter(backup -> lineages.contains(backup.lineage()))
                .forEach(backup ->
                        latest.merge(backup.lineage(), backup, (newer, older) -> newer.damaged() ? older : newer));
        return List.copyOf(latest.values());
    }
}
