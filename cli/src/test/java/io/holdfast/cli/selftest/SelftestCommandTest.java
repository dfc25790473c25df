package io.holdfast.cli.selftest;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.RecordedServer;
import io.holdfast.cli.Run;
import io.holdfast.cli.client.ExitCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SelftestCommandTest {
    private final RecordedServer server = new RecordedServer()
            .text("GET /clusters/default", 200, "{\"id\": \"c\", \"name\": \"east\", \"startTimeoutMillis\": 1}")
            .text("GET /datastores", 200, "{\"items\": [{\"name\": \"store\", \"nfs\": {}}]}")
            .text("GET /volumes", 200, "{\"items\": [{\"name\": \"db-disk0\"}]}")
            .text("GET /vms", 200, "{\"items\": []}")
            .text("GET /encryption", 200, "{}")
            .text("GET /hosts", 200, "{\"items\": [{\"name\": \"host1\", \"vmCount\": 1}]}")
            .text("GET /backup-repositories", 200, "{\"items\": [{\"name\": \"vault\", \"appendOnly\": true}]}")
            .text("GET /clusters/c/selftest", 200, """
                    {"cluster": "east", "result": "failed", "began": "2027-01-03T00:00:00Z", "objects": [{}],
                     "hosts": [{"name": "host1", "passed": 2, "failed": 1, "skipped": 0}],
                     "findings": [{"result": "failed", "host": "host1", "datastore": "store",
                       "title": {"en": "start", "zh": "启动"}, "cause": {"en": "Read-only", "zh": "只读"}}]}""");

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void theReportNamesHostCauseAndLeftovers() {
        Run run = Run.of(server, "selftest --report");
        assertThat(run.exitCode()).isEqualTo(ExitCode.NOT_WELL);
        assertThat(run.words()).contains("host1 2 1 0", "host1, store: start", "Read-only");
        assertThat(run.out()).contains("--clean-up --cluster east");
        assertThat(Run.of(server, "selftest --report --language zh").out()).contains("只读", "自检未通过");
    }

    @ParameterizedTest
    @CsvSource({
        "--minutes 0, choose 1 to",
        "--report --minutes 5, test nothing",
        "--report --clean-up, test nothing",
        "--power-off host1, runs other VMs",
        "--power-off host9, choose one of host1",
        "--evacuate store, is in use",
        "--evacuate other, choose one of store",
        "--network x, there is none",
        "--repository vault, append-only"
    })
    void badInputChangesNothing(String options, String told) {
        Run run = Run.of(server, "selftest " + options);
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains(told);
        assertThat(server.requests()).allMatch(request -> request.what().startsWith("GET"));
    }
}
