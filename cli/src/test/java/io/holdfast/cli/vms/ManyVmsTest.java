package io.holdfast.cli.vms;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.RecordedServer;
import io.holdfast.cli.Run;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists of many VMs, and commands for several. */
class ManyVmsTest {
    private final RecordedServer server = new RecordedServer();

    @AfterEach
    void close() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "vm set a b c --add-tag x, PATCH /vms/%s",
        "vm migrate a b c host2, POST /vms/%s/actions/move",
        "vm delete a b c, DELETE /vms/%s"
    })
    void aCommandGoesOnAfterARefusal(String command, String request) {
        server.on(request.formatted("a"), 200, "vm")
                .on(request.formatted("b"), 409, "problem")
                .on(request.formatted("c"), 200, "vm");

        Run run = Run.of(server, command);

        assertThat(server.requests())
                .extracting(RecordedServer.Request::what)
                .containsExactly(request.formatted("a"), request.formatted("b"), request.formatted("c"));
        assertThat(run.err()).contains("This failed for b");
        assertThat(run.exitCode()).isNotZero();
    }

    @ParameterizedTest
    @CsvSource({
        "vm set a b --name c, for one VM",
        "vm move a, HOST",
        "vm list --state on, running",
        "vm list --state asleep, suspended",
        "vm list --csv --json, two formats",
        "audit list --since tuesday, 2026-03-17",
        "event list --since 1h --until 2d, before"
    })
    void badInputSendsNothing(String command, String advice) {
        Run run = Run.of(server, command);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err() + run.out()).contains(advice);
        assertThat(server.requests()).isEmpty();
    }

    @Test
    void disksThatHaveGoneWithTheirVmAreNotDeletedAgain() {
        server.first(
                        "GET /volumes",
                        200,
                        "{\"items\": [{\"id\": \"1\", \"name\": \"own\", \"vms\": [{\"id\": \"v\"}]}]}")
                .text("GET /volumes", 200, "{\"items\": []}")
                .text("GET /vms/a", 200, "{\"id\": \"v\"}")
                .text("DELETE /vms/v", 204, "");

        assertThat(Run.of(server, "vm delete a --disks").out()).contains("own");
        assertThat(server.requests()).extracting(RecordedServer.Request::what).doesNotContain("DELETE /volumes/1");
    }

    @Test
    void aDeletionNamesThePlainOriginalThatStays() {
        server.text("GET /volumes", 200, "{\"items\": []}")
                .text("GET /vms/a", 200, "{\"id\": \"v\", \"plainOriginals\": [\"a-disk0-old\"]}")
                .text("DELETE /vms/v", 204, "");

        assertThat(Run.of(server, "vm delete a --disks").out()).contains("volume delete a-disk0-old");
    }

    @Test
    void csvKeepsNamesAsText() {
        server.text("GET /vms", 200, """
                {"items": [{"name": "a", "displayName": "网银, \\"新\\"", "state": "running", "cpuCores": 2,
                            "memoryBytes": 1024, "tags": ["db", "x"], "contact": "=1+1"}]}""");

        Run run = Run.of(server, "vm list --tag db --state running --csv");

        assertThat(server.onlyRequest().query()).isEqualTo("tag=db&state=running");
        assertThat(run.out()).startsWith("\uFEFFNAME,");
        assertThat(run.out().lines().skip(1)).containsExactly("a,\"网银, \"\"新\"\"\",running,,,,2,1024,0,,,db x,'=1+1");
    }

    @Test
    void aDayCountsToItsEndAndAnOlderManagerIsNotBelieved() {
        server.text("GET /audit", 200, "{\"items\": [{\"actor\": \"ana\", \"outcome\": \"done\"}]}");

        Run run = Run.of(server, "audit list --vm db --since 2026-03-17 --until 2026-03-17");

        LocalDate day = LocalDate.of(2026, 3, 17);
        assertThat(URLDecoder.decode(server.onlyRequest().query(), StandardCharsets.UTF_8))
                .contains(
                        "object=db",
                        "since=" + day.atStartOfDay(ZoneId.systemDefault()).toInstant(),
                        "until="
                                + day.plusDays(1)
                                        .atStartOfDay(ZoneId.systemDefault())
                                        .toInstant());
        assertThat(run.err()).contains("newer manager");
    }
}
