package io.holdfast.cli.walk;

import io.holdfast.api.Api;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses few cases that cover each allowed pair. The same scope and faults always give the same cases. */
public final class Plan {
    private final Scope scope;
    private final List<Factor> factors;
    private final Set<String> covered = new HashSet<>();

    /** Only spreads the factors over the cases. */
    private final Random random = new Random(1);

    /** Only some scopes have evacuations, and that changes none of their other cases. */
    private final Random ofEvacuations = new Random(1);

    private Plan(Scope scope, List<Factor> factors) {
        this.scope = scope;
        this.factors = factors;
    }

    /** Each operation comes once before any comes again, so a walk that is cut short has still tried them all. */
    public static List<Case> cases(Scope scope, List<Fault> faults) {
        Plan plan = new Plan(
                scope,
                Stream.<List<? extends Factor>>of(
                                List.of(Work.values()),
                                faults,
                                List.of(Power.values()),
                                storages(scope.datastores()),
                                List.of(Trait.values()))
                        .<Factor>flatMap(List::stream)
                        .filter(factor -> factor.madeBy().flatMap(scope::lacks).isEmpty()
                                && (factor != Trait.ENCRYPTED || scope.encrypts()))
                        .toList());
        List<Case> cases = new ArrayList<>();
        for (int before = -1; before < cases.size(); ) {
            before = cases.size();
            Stream.of(Operation.values())
                    .filter(operation -> scope.lacks(operation).isEmpty())
                    .forEach(operation -> plan.next(operation).ifPresent(cases::add));
        }
        return cases;
    }

    /** Only each operation with each kind of storage, on the plainest VM that allows it. */
    public static List<Case> plainCases(Scope scope) {
        return Stream.of(Operation.values())
                .filter(operation -> scope.lacks(operation).isEmpty())
                .flatMap(operation -> storages(scope.datastoresFor(operation)).stream()
                        .flatMap(storage -> completed(plainest(operation), List.of(storage)).stream()))
                .toList();
    }

    private static List<Storage> storages(List<Api.Datastore> datastores) {
        return datastores.stream()
                .flatMap(datastore -> Storage.of(datastore).stream())
                .distinct()
                .sorted()
                .toList();
    }

    private static Case plainest(Operation operation) {
        return new Case(operation, operation.needsSnapshot() ? List.of(Trait.SNAPSHOTS) : List.of());
    }

    /** Takes in each uncovered factor that still leaves a possible case. */
    private Optional<Case> next(Operation operation) {
        List<Factor> shuffled = new ArrayList<>(factors);
        List<Storage> usable = storages(scope.datastoresFor(operation));
        shuffled.removeIf(factor -> factor instanceof Storage storage && !usable.contains(storage));
        Collections.shuffle(shuffled, operation == Operation.EVACUATION ? ofEvacuations : random);
        Case chosen = plainest(operation);
        for (Factor factor : shuffled) {
            if (!covered.containsAll(new Case(operation, List.of(factor)).pairs())
                    && completed(chosen.with(factor), shuffled).isPresent()) {
                chosen = chosen.with(factor);
            }
        }
        return completed(chosen, shuffled)
                .filter(whole -> covered.addAll(whole.pairs()))
                .map(whole -> new Case(
                        operation,
                        factors.stream().filter(whole.factors()::contains).toList()));
    }

    /** With a power state and a kind of storage. Running comes first, because more can go wrong there. */
    private static Optional<Case> completed(Case part, List<Factor> choice) {
        return Stream.of(Power.values())
                .map(part::with)
                .flatMap(powered ->
                        choice.stream().filter(Storage.class::isInstance).map(powered::with))
                .filter(Case::possible)
                .findFirst();
    }
}
