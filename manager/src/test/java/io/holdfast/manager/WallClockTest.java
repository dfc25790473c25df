package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The manager's wall clock leaps. Where the hosts do not tell their time, the manager has to believe it. */
class WallClockTest extends BackupRoutesRig {
    private static final List<Integer> LEAPS = List.of(0, 300, 0, -300, 0);

    private void leap(int days) {
        agents.clock.setWrongBy(Duration.ofDays(days));
    }

    private void restart() {
        manager.close();
        manager = TestManager.start(directory, agents, panel);
        until(() -> manager.get("/status").body().at("/hosts/connected").asInt() == 2);
    }

    private List<String> column(String path, String field) {
        return manager.get(path)
                .items()
                .valueStream()
                .map(item -> item.path(field).asText())
                .toList();
    }

    private Instant trueTime() {
        return Instant.ofEpochMilli(agents.clock.trueWallMillis());
    }

    @Test
    void aLeapThatTheHostsContradictDatesNothing() {
        agents.clocksWrongBy = Duration.ZERO;
        agents.advance(Duration.ofSeconds(1));
        for (int days : List.of(300, -300)) {
            leap(days);
            ended(backUp(), "done");
            assertThat(Instant.parse(column(NAS + "/backups", "takenAt").getFirst()))
                    .isBetween(trueTime().minusSeconds(600), trueTime().plusSeconds(1));
            assertThat(text("/alarms")).contains("alarm-clock-stepped");
        }
        leap(0);
        assertThat(text("/alarms")).doesNotContain("alarm-clock-stepped");
    }

    @Test
    void theLastBackupIsTheLatestWhateverItsDate() {
        List<String> newestFirst = new ArrayList<>();
        for (int days : LEAPS) {
            leap(days);
            newestFirst.addFirst(ended(backUp(), "done"));
            assertThat(column(NAS + "/backups?vm=web", "id")).isEqualTo(newestFirst);
        }
        restart();
        newestFirst.addFirst(ended(backUp(), "done"));
        assertThat(column(NAS + "/backups?vm=web", "id")).isEqualTo(newestFirst);
        assertThat(column("/tasks", "id").getFirst()).isEqualTo(newestFirst.getFirst());
    }

    @Test
    void snapshotsKeepTheirOrder() {
        until(() -> manager.post("/vms/web/actions/start", "").status() == 202);
        until(() -> text("/vms/web").contains("\"running\""));
        List<String> names = new ArrayList<>();
        for (int days : LEAPS) {
            leap(days);
            names.add("s" + names.size());
            send(201, "POST", "/vms/web/snapshots", "{'name': '" + names.getLast() + "'}");
        }
        assertThat(column("/vms/web/snapshots", "name")).isEqualTo(names);
    }

    @Test
    void aLockThatWasDatedAheadEndsWithTheLeap() {
        send(201, "POST", "/accounts", "{'name': 'li.na', 'roles': ['viewer']}");
        leap(300);
        try (RestClient person = new RestClient(manager.manager.restPort(), "")) {
            until(() -> {
                person.post("/session", "{\"name\": \"li.na\", \"password\": \"not this one\"}");
                return text("/accounts").contains("\"locked\":true");
            });
        }
        leap(0);
        assertThat(text("/accounts")).contains("\"locked\":false");
    }

    @Test
    void theAuditLosesNoEntry() {
        for (int days : List.of(-4000, 0, 4000)) {
            leap(days);
            for (int entry = 0; entry < 70; entry++) {
                send(200, "PATCH", "/audit/settings", "{}");
            }
        }
        JsonNode entries = manager.get("/audit?limit=500").items();
        assertThat(entries).hasSize(entries.get(0).path("id").asInt());
    }

    @Test
    void aWeeklyDrillIsNotPutOff() {
        Instant first = trueTime().plus(Duration.ofDays(2));
        send(
                201,
                "POST",
                "/clusters/default/drill-schedules",
                "{'kind': 'vm', 'target': 'web', 'everyDays': 7, 'first': '" + first + "'}");
        leap(300);
        until(() -> nextDrill().isAfter(first));
        leap(0);
        until(() -> nextDrill().equals(first));
    }

    private Instant nextDrill() {
        return Instant.parse(manager.get("/clusters/default/drills")
                .body()
                .at("/schedules/0/next")
                .asText());
    }
}
