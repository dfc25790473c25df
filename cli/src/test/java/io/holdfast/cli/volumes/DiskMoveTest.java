package io.holdfast.cli.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.RecordedServer;
import io.holdfast.cli.Run;
import org.junit.jupiter.api.Test;

class DiskMoveTest {
    private static final String LOOK = "GET /volumes/new";

    @Test
    void moveEndsOnlyWhenTheGuestGoesOnWithTheCopy() {
        try (RecordedServer manager = new RecordedServer()
                .text("GET /vms/web", 200, "{\"id\": \"1\", \"cluster\": {\"name\": \"default\"}}")
                .text("POST /volumes", 201, "{\"id\": \"new\", \"name\": \"web-disk0-fast\"}")
                .first(LOOK, 200, "{\"stage\": \"ready\", \"progress\": {\"percent\": 100, \"failure\": null}}")
                .text(LOOK, 200, "{\"stage\": \"ready\", \"progress\": null}")) {
            Run run = Run.of(manager, "volume move web disk0 --datastore fast");

            assertThat(run.exitCode()).as(run.err()).isZero();
            assertThat(manager.requests())
                    .filteredOn(request -> request.what().equals(LOOK))
                    .hasSize(2);
        }
    }
}
