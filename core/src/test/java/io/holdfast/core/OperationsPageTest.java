package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.operations.Cell;
import io.holdfast.core.decision.operations.Judgement.Outcome;
import io.holdfast.core.decision.operations.Proviso;
import io.holdfast.core.decision.operations.VmCondition;
import io.holdfast.core.decision.operations.VmOperation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual shows the table of operations as it is. HOLDFAST_WRITE_PAGES=1 rewrites both pages. */
class OperationsPageTest {
    private static final String RULE = "|---|---|---|---|---|\n";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePageEndsWithTheTable(boolean chinese) throws IOException {
        Path page = Path.of(chinese ? "../docs/zh" : "../docs", "reference/operations.md");
        String text = Files.readString(page);
        String wanted = text.substring(0, text.indexOf(RULE))
                + RULE
                + Stream.of(VmCondition.values())
                        .map(condition -> row(condition, chinese))
                        .collect(Collectors.joining());
        if (System.getenv("HOLDFAST_WRITE_PAGES") != null) {
            Files.writeString(page, wanted);
        }
        assertThat(text).isEqualTo(wanted);
    }

    private static String row(VmCondition condition, boolean chinese) {
        return Stream.of(Outcome.REFUSED, Outcome.WAITS, Outcome.ENDS_WORK, Outcome.DEPENDS)
                .map(outcome -> column(condition, outcome, chinese))
                .collect(Collectors.joining(
                        " | ", "| " + (chinese ? condition.chinese() : condition.english()) + " | ", " |\n"));
    }

    private static String column(VmCondition condition, Outcome outcome, boolean chinese) {
        Map<String, String> byProviso = new TreeMap<>();
        for (VmOperation operation : VmOperation.values()) {
            Cell cell = condition.cell(operation);
            boolean then = cell.outcome() == outcome;
            boolean otherwise = cell.otherwise() instanceof Cell other && other.outcome() == outcome;
            if (then || otherwise) {
                byProviso.merge(
                        then != otherwise && cell.proviso() instanceof Proviso only ? lead(only, then, chinese) : "",
                        chinese ? operation.chinese() : operation.english(),
                        (some, more) -> some + (chinese ? "、" : ", ") + more);
            }
        }
        return byProviso.isEmpty()
                ? "–"
                : byProviso.entrySet().stream()
                        .map(each -> each.getKey() + each.getValue())
                        .collect(Collectors.joining(chinese ? "。" : ". "));
    }

    private static String lead(Proviso only, boolean holds, boolean chinese) {
        return chinese
                ? (holds ? "" : "未") + only.chinese() + "："
                : (holds ? "If " : "Unless ") + only.english() + ": ";
    }
}
