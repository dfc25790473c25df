package io.holdfast.manager.frame.view;

import io.holdfast.core.policy.Action;
import io.holdfast.core.policy.PolicyRows;
import io.holdfast.core.policy.PolicyTable;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Rows of a policy table, as an object with an action for the name of each row. */
public final class PolicyFields {
    private PolicyFields() {}

    /** By row. Null: the row follows the table beneath. */
    public static Map<Integer, @Nullable Action> actions(Fields actions) {
        Map<Integer, @Nullable Action> result = new TreeMap<>();
        for (String name : actions.names()) {
            int row = PolicyTable.row(name);
            if (row < 0) {
                String all = IntStream.range(0, PolicyTable.ROWS)
                        .mapToObj(PolicyTable::name)
                        .collect(Collectors.joining(", "));
                throw ProblemException.about(actions.path(name), ProblemText.FIELD_UNKNOWN, actions.path(name), all);
            }
            String code = actions.text(name, "");
            result.put(row, code.isEmpty() ? null : action(actions.path(name), code));
        }
        return result;
    }

    private static Action action(String path, String code) {
        return Arrays.stream(Action.values())
                .filter(action -> action.code().equals(code))
                .findFirst()
                .orElseThrow(() -> ProblemException.about(
                        path,
                        ProblemText.FIELD_VALUE,
                        path,
                        code,
                        Arrays.stream(Action.values()).map(Action::code).collect(Collectors.joining(", "))));
    }

    public static @Nullable PolicyRows rows(@Nullable PolicyRows base, Map<Integer, @Nullable Action> asked) {
        SortedMap<Integer, Action> result = new TreeMap<>(base == null ? Map.of() : base.actions());
        asked.forEach((row, action) -> {
            if (action == null) {
                result.remove(row);
            } else {
                result.put(row, action);
            }
        });
        return result.isEmpty() ? null : new PolicyRows(result);
    }

    /** Writes what {@link #actions} reads. */
    public static Map<String, String> view(PolicyRows rows) {
        Map<String, String> actions = new TreeMap<>();
        rows.actions().forEach((row, action) -> actions.put(PolicyTable.name(row), action.code()));
        return actions;
    }
}
