package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class AccessLimitsTest extends InventoryRig {
    @Test
    void aTokenThatWritesTooOftenWaitsAndHoldsUpNobodyElse() throws IOException {
        Files.writeString(directory.resolve(TestManager.SETTINGS), "writes-per-minute=3\nhost-backups=off");
        restart();
        RestClient script = as("administrator");
        for (String name : new String[] {"a", "b", "c"}) {
            done(script, "POST", "/folders", "{'name': '" + name + "'}");
        }

        refused("writes-too-often", script, "POST", "/folders", "{'name': 'd'}");
        assertThat(each(script, "/folders", "name")).doesNotContain("d");
        assertThat(root.get("/audit").body().toString()).contains("/folders").doesNotContain("writes-too-often");
        done(as("administrator"), "POST", "/folders", "{'name': 'other'}");
        for (String name : new String[] {"e", "f", "g", "h"}) {
            done(root, "POST", "/folders", "{'name': '" + name + "'}");
        }
        agents.clock.advance(Duration.ofSeconds(20));
        done(script, "POST", "/folders", "{'name': 'd'}");
    }

    @Test
    void accountsAndTokensEndAtTheirLimit() throws SQLException {
        done(root, "POST", "/accounts", "{'name': 'person', 'roles': ['viewer']}");
        done(root, "POST", "/tokens", "{'name': 'program', 'roles': ['viewer']}");
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("holdfast.db"));
                Statement copies = database.createStatement()) {
            copies.executeUpdate("""
                    with recursive numbers(n) as (select 1 union all select n + 1 from numbers where n < 4999)
                    insert into access_records (kind, id, content)
                    select kind, id || n, replace(content, '"' || id || '"', '"' || id || n || '"')
                    from access_records, numbers where id in ('person', 'program')""");
        }
        restart();

        refused("too-many-accounts", root, "POST", "/accounts", "{'name': 'more', 'roles': ['viewer']}");
        refused("too-many-tokens", root, "POST", "/tokens", "{'name': 'more', 'roles': ['viewer']}");
        done(root, "DELETE", "/tokens/program1", "");
        done(root, "POST", "/tokens", "{'name': 'more', 'roles': ['viewer']}");
    }
}
