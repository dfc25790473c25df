package io.holdfast.core.decision.operations;

import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.Vm;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges whether an operation may run on a VM now. What depends on a request's arguments, on room or on the hosts is
 * checked where the request is carried out.
 */
public final class OperationTable {
    private static final List<VmCondition> ALL = List.of(VmCondition.values());
    private static final List<VmCondition> POWER_FIRST = Stream.concat(
                    Stream.of(
                            VmCondition.TEST_COPY,
                            VmCondition.REPLICA,
                            VmCondition.OFF,
                            VmCondition.RUNNING,
                            VmCondition.STOP_ORDERED),
                    ALL.stream())
            .distinct()
            .toList();
    /** Their refusal names the power state before anything else that can change. */
    private static final Set<VmOperation> NEED_POWER_STATE =
            Set.of(VmOperation.RESTART, VmOperation.LIVE_MIGRATION, VmOperation.COLD_MIGRATION, VmOperation.ENCRYPT);

    private OperationTable() {}

    /** @param told the work that only the leader's process knows: backups and disk exports */
    public static Judgement judge(StepDraft turn, VmOperation operation, Vm vm, Set<VmCondition> told) {
        return judge(new Question(turn, vm, ""), operation, order(operation), told, Judgement.Outcome.ALLOWED);
    }

    /** Null: the table has nothing against it. */
    public static @Nullable Rejected refusal(StepDraft turn, VmOperation operation, Vm vm) {
        return refusal(turn, operation, vm, "");
    }

    /** @param object the host or volume that the request names */
    public static @Nullable Rejected refusal(StepDraft turn, VmOperation operation, Vm vm, String object) {
        return refusal(new Question(turn, vm, object), operation, order(operation));
    }

    /** Asks only these rows. */
    public static @Nullable Rejected refusalBy(StepDraft turn, VmOperation operation, Vm vm, VmCondition... rows) {
        return refusal(new Question(turn, vm, ""), operation, List.of(rows));
    }

    private static @Nullable Rejected refusal(Question asked, VmOperation operation, List<VmCondition> rows) {
        return judge(asked, operation, rows, Set.of(), Judgement.Outcome.ENDS_WORK)
                .refusal();
    }

    private static List<VmCondition> order(VmOperation operation) {
        return NEED_POWER_STATE.contains(operation) ? POWER_FIRST : ALL;
    }

    /** @param ignored cells up to this weight are skipped, because finding a condition may walk all volumes */
    private static Judgement judge(
            Question asked,
            VmOperation operation,
            List<VmCondition> rows,
            Set<VmCondition> told,
            Judgement.Outcome ignored) {
        Judgement worst = Judgement.ALLOWED;
        for (VmCondition condition : rows) {
            Cell whole = condition.cell(operation);
            if (whole.mayOutweigh(ignored) && VmConditions.find(condition, asked, told) instanceof Rejected own) {
                Cell cell = whole.chosenFor(asked);
                if (cell.outcome() == Judgement.Outcome.REFUSED) {
                    return new Judgement(
                            cell.outcome(),
                            condition,
                            Rejected.first(
                                    cell.reason() == null ? null : cell.reason().apply(asked), own));
                }
                if (cell.outcome().compareTo(worst.outcome()) > 0) {
                    worst = new Judgement(cell.outcome(), condition, null);
                }
            }
        }
        return worst;
    }
}
