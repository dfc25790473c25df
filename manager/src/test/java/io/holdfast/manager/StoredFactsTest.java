package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No record about a VM outlives its truth. {@link #PAGE} says what revert, clone, restore and deletion do to each. */
class StoredFactsTest extends BackupRoutesRig {
    static final Path PAGE = Path.of("../docs/development/stored-facts.md");

    private static final Pattern KIND = Pattern.compile("new RecordKind<>\\(\\s*\"([a-z-]+)\"");

    @Test
    void eachKindOfRecordIsOnThePage() throws IOException {
        List<String> kinds = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                KIND.matcher(Files.readString(file)).results().forEach(found -> kinds.add("`" + found.group(1) + "`"));
            }
        }
        assertThat(kinds).contains("`guest-customization`");
        assertThat(Files.readString(PAGE)).contains(kinds);
    }

    @Test
    void aDeletedVmStaysOnlyInHistory() throws SQLException {
        String id = cluster.vm("web").path("id").asText();
        send(202, "POST", "/vms/web/actions/start", "");
        until(() -> cluster.vm("web").path("state").asText().equals("running"));
        send(200, "PUT", "/backup-policies/nightly", "{'repository': 'nas'}");
        until(() -> manager.get(NAS + "/backups").items().size() == 1);
        send(200, "PUT", "/vms/web/snapshot-plan", "{'everyMinutes': 60, 'keep': 2}");
        until(() -> text("/vms/web/snapshots").contains("ready"));
        send(200, "PATCH", "/thresholds/vm-cpu", "{'object': 'web', 'limit': 50}");
        send(201, "POST", "/silences", "{'vm': 'web', 'minutes': 1}");
        send(202, "POST", "/vms/web/actions/stop", "{'force': true}");
        until(() -> cluster.vm("web").path("state").asText().equals("stopped"));
        assertThat(placesOf(id))
                .contains("vms", "snapshots", "snapshot_plans", "backup-status", "threshold", "silence");

        send(204, "DELETE", "/vms/web?disks=true", "");
        agents.advance(Duration.ofMinutes(3));

        assertThat(placesOf(id))
                .isSubsetOf("audit_entries", "journal", "timeline", "operations", "proofs", "task", "deleted-vm");
    }

    /** The tables that have this text, and of {@code access_records} the kinds. */
    private Set<String> placesOf(String text) throws SQLException {
        Set<String> places = new TreeSet<>();
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("holdfast.db"));
                Statement statement = database.createStatement()) {
            List<String> tables = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery("select name from sqlite_master where type = 'table'")) {
                while (rows.next()) {
                    tables.add(rows.getString(1));
                }
            }
            for (String table : tables) {
                try (ResultSet rows = statement.executeQuery("select * from " + table)) {
                    while (rows.next()) {
                        if (has(rows, text)) {
                            places.add(table.equals("access_records") ? rows.getString("kind") : table);
                        }
                    }
                }
            }
        }
        return places;
    }

    private static boolean has(ResultSet row, String text) throws SQLException {
        for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
            if (String.valueOf(row.getString(column)).contains(text)) {
                return true;
            }
        }
        return false;
    }

    @Test
    void aCloneAndABackupFromBeforeACustomizationSayThatTheyLackIt() {
        send(201, "POST", "/vms", "{'name': 'fresh', 'copyOf': 'web', 'customization': {}}");
        until(() -> !text("/volumes").contains("creating"));
        String early = backUp("fresh");

        assertThat(warnings(send(201, "POST", "/vms", "{'name': 'a', 'copyOf': 'fresh'}")))
                .contains("behind-customization");
        assertThat(warnings(send(201, "POST", "/vms", "{'name': 'b', 'copyOf': 'fresh', 'customization': {}}")))
                .doesNotContain("behind-customization");

        until(() -> !text("/volumes").contains("creating"));
        send(202, "POST", "/vms/fresh/actions/start", "");
        until(() -> cluster.vm("fresh").path("state").asText().equals("running"));
        cluster.guestsAnswer();
        until(() -> text("/vms/fresh/customization").contains("\"done\""));
        String late = backUp("fresh");

        assertThat(warnings(restore(early, "c"))).contains("behind-customization");
        assertThat(warnings(restore(late, "d"))).doesNotContain("behind-customization");
    }

    private String backUp(String vm) {
        return ended(
                send(202, "POST", "/vms/" + vm + "/backups", "{'repository': 'nas'}")
                        .path("id")
                        .asText(),
                "done");
    }

    private JsonNode restore(String backup, String name) {
        return send(202, "POST", NAS + "/backups/" + backup + "/actions/restore", "{'name': '" + name + "'}");
    }

    private static List<String> warnings(JsonNode answer) {
        return answer.path("warnings").findValuesAsText("code");
    }
}
