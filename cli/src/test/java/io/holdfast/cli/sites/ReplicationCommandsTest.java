package io.holdfast.cli.sites;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.RecordedServer;
import io.holdfast.cli.Run;
import io.holdfast.cli.client.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicationCommandsTest {
    private static final String PLANS = """
            {"items": [{"name": "old", "repository": "nas", "groups": [{"vms": ["mail"]}]},
              {"name": "shop", "site": "east", "rpoSeconds": 30, "groups": [{"vms": ["db"]}], "replication": {
                "role": "standby", "failoverProof": "none", "rpoMet": false, "ageMillis": null,
                "vms": [{"name": "db", "stage": "comparing", "percent": 40, "ageMillis": null}, {"name": "web", "stage": "newer"}],
                "runs": [{"kind": "drill", "task": "t2", "state": "failed"},
                  {"kind": "failover", "task": "t1", "state": "done", "proof": "person", "lostMillis": 4200, "rtoMillis": 9000,
                   "vms": [{"name": "db", "lostMillis": null, "startedMillis": 3000}]}]}}]}""";
    private static final String TASK = """
            {"id": "t1", "state": "done", "endedAt": "2026-03-17T10:00:00Z"}""";

    private final RecordedServer server = new RecordedServer()
            .text("GET /recovery-plans", 200, PLANS)
            .text("GET /peer-sites", 200, "{\"items\": [{\"name\": \"east\", \"state\": \"connected\"}]}")
            .text("GET /tasks/t1", 200, TASK);

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            drill old                                    | old/actions/drill          | {}
            failover old --confirm old                   | old/actions/recover        | {"confirm":"old"}
            drill shop --keep 5m                         | shop/actions/test-failover | {"keepSeconds":300}
            drill shop --before 2026-03-17T08:00+08:00   | shop/actions/test-failover | {"before":"2026-03-17T00:00:00Z"}
            recover shop --confirm shop                  | shop/actions/failover      | {"confirm":"shop"}
            failover shop --confirm shop --without-proof | shop/actions/failover      | {"confirm":"shop","withoutProof":true}
            failback shop --confirm shop                 | shop/actions/switch-over   | {"confirm":"shop"}
            """)
    void theKindOfPlanChoosesTheRoute(String line, String route, String body) {
        Run.of(server, "recovery-plan " + line);

        assertThat(server.requests().getLast().what()).isEqualTo("POST /recovery-plans/" + route);
        assertThat(Json.parse(server.requests().getLast().body())).isEqualTo(Json.parse(body));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            recovery-plan recover old --confirm old --before 2h      | 2 | --before is only for
            recovery-plan recover shop --confirm shop --before=      | 2 | --before is empty
            recovery-plan drill shop --cluster other                 | 2 | --cluster is not for
            recovery-plan drill shop --keep soon                     | 2 | like 30s
            recovery-plan set a --group db --witness                 | 2 | --witness is only for
            recovery-plan set a --group db --site b --repository nas | 2 | --repository is not for
            recovery-plan set shop --group db                        | 2 | repeat its --site
            recovery-plan show nothing                               | 3 | no recovery plan nothing
            peer-site add east https://127.0.0.1:1                   | 4 | paired already
            peer-site set west --address https://127.0.0.1:1         | 3 | no peer site west
            peer-site set east --bandwidth 100Mb                     | 2 | may mean bits
            """)
    void badInputChangesNothing(String line, int exitCode, String said) {
        Run run = Run.of(server, line);

        assertThat(run.err()).contains(said);
        assertThat(run.exitCode()).isEqualTo(exitCode);
        assertThat(server.requests()).allMatch(request -> request.what().startsWith("GET"));
    }

    @Test
    void aRunEndsWithItsOwnReportWhereAnUnknownLossIsNotNone() {
        server.text("POST /recovery-plans/shop/actions/failover", 202, TASK);

        assertThat(Run.of(server, "recovery-plan failover shop --confirm shop").words())
                .contains("– failover done ≥ 4.2 s 9.0 s confirmed manually –", "db – – 3.0 s –")
                .noneMatch(line -> line.contains("drill"));
    }

    @Test
    void aSwitchOverThatIsDoneSucceedsWithoutItsReport() {
        server.text("POST /recovery-plans/shop/actions/switch-over", 202, TASK).text("GET /recovery-plans", 500, "{}");

        assertThat(Run.of(server, "recovery-plan switch-over shop --confirm shop")
                        .exitCode())
                .isZero();
    }

    @Test
    void bothKindsOfPlanAreListedAndShown() {
        assertThat(Run.of(server, "recovery-plan list").words())
                .contains("shop east standby 2 30 s, not met – drill: failed –", "old nas mail – – – – –");
        assertThat(Run.of(server, "recovery-plan show shop").words())
                .contains("db full sync 40 % – – 0 B – –", "web newer – – 0 B – –")
                .anyMatch(line -> line.startsWith("FAILOVER PROOF none;"));
        assertThat(Run.of(server, "recovery-plan show old").words()).contains("REPOSITORY nas");
    }
}
