package io.holdfast.cli.walk;

import java.util.List;
import java.util.stream.Stream;

/** One operation on a new VM, and all that it meets. */
public record Case(Operation operation, List<Factor> factors) {
    Case with(Factor factor) {
        return new Case(
                operation,
                Stream.concat(factors.stream(), Stream.of(factor)).distinct().toList());
    }

    <T extends Factor> List<T> all(Class<T> kind) {
        return factors.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    public Storage storage() {
        return all(Storage.class).getFirst();
    }

    Power power() {
        return all(Power.class).getFirst();
    }

    boolean migratesDisk() {
        return operation == Operation.STORAGE_MIGRATION
                || operation == Operation.EVACUATION
                || factors.contains(Work.DISK_MIGRATING);
    }

    /** Whether one VM can be in all of this, and the operation must succeed there. */
    boolean possible() {
        return all(Power.class).size() <= 1
                && all(Storage.class).size() <= 1
                && all(Work.class).size() + all(Fault.class).size() <= (factors.contains(Trait.IN_SET) ? 0 : 1)
                && !(migratesDisk() && factors.containsAll(List.of(Trait.SHARED_DISK, Power.RUNNING)))
                && factors.stream().allMatch(factor -> factor.allows(operation) && canBeMade(factor));
    }

    /** Traits are made first, then the power state, and the work last. */
    private boolean canBeMade(Factor factor) {
        return factor.madeBy().stream()
                .allMatch(making -> factors.stream()
                        .filter(other -> other instanceof Trait
                                || other instanceof Storage
                                || (other instanceof Power && factor instanceof Work))
                        .allMatch(other -> other.allows(making)));
    }

    /** Such as {@code clone/encrypted}. */
    public List<String> pairs() {
        return factors.stream()
                .map(factor -> operation.code() + "/" + factor.code())
                .toList();
    }

    public Bilingual title() {
        return Bilingual.of(
                "case",
                operation.title(),
                Bilingual.joined(factors.stream().map(Factor::title).toList(), ", ", "、"));
    }
}
