package io.holdfast.cli.qualify;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.RecordedServer;
import io.holdfast.cli.Run;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.output.Dialogue;
import io.holdfast.cli.output.Terminal;
import java.io.StringReader;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class QualifyCommandTest {
    private final RecordedServer server = new RecordedServer()
            .text("GET /hosts/h", 200, """
                    {"name": "h", "maintenance": true, "vmCount": 0, "watchdog": {"armed": true}, "bmc": {"port": 623}}""")
            .text("POST /hosts/h/qualify", 202, "{}")
            .text("GET /hosts/h/qualify", 200, """
                    {"host": "h", "result": "failed", "began": "2026-11-02T00:00:00Z", "steps": [{"result": "failed",
                      "title": {"text": {"en": "Reset"}}, "finding": {"text": {"en": "None came.", "zh": "没有复位。"}}}]}""");

    @AfterEach
    void close() {
        server.close();
    }

    private String asked() {
        return server.requests().stream()
                .filter(each -> each.what().startsWith("POST"))
                .toList()
                .getLast()
                .body();
    }

    private String answering(String lines, String... arguments) {
        Holdfast root = new Holdfast(Terminal.nowhere(), name -> name.equals("HOLDFAST_SERVER") ? server.url() : "");
        new CommandLine(new QualifyCommand(
                        root, terminal -> Optional.of(new Dialogue(terminal, new StringReader(lines)))))
                .execute(arguments);
        return asked();
    }

    @Test
    void eachResetNeedsItsOwnYes() {
        assertThat(answering("\nyes\n", "h")).contains("\"watchdog\":false", "\"powerOff\":true");
        assertThat(answering("Y\nmaybe\n", "h")).contains("\"watchdog\":true", "\"powerOff\":false");
        assertThat(answering("yes\n", "h", "--no-watchdog")).contains("\"watchdog\":false", "\"powerOff\":true");
    }

    @Test
    void aScriptResetsOnlyWhatItNamesAndAFailedStepIsNotWell() {
        Run run = Run.of(server, "qualify h --watchdog");
        assertThat(asked()).contains("\"watchdog\":true", "\"powerOff\":false");
        assertThat(run.out()).contains("None came.", "Failed");
        assertThat(run.exitCode()).isEqualTo(ExitCode.NOT_WELL);
        assertThat(Run.of(server, "qualify h --report --language zh").out()).contains("没有复位。", "未通过");
        assertThat(Run.of(server, "qualify h --report --power-off").exitCode()).isEqualTo(ExitCode.USAGE);
    }
}
