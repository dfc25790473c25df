package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** An enrolment has two writes. Between them, a clone with the old certificate must not become the host. */
class EnrolmentOrderTest extends InventoryRig {
    private static final String ENROL = "/hosts/host2/enrolment";

    @Test
    void aHostsMachineIsNotForgottenWhileItsOldCertificateIsValid() throws SQLException {
        change("""
                create trigger broken before insert on access_records when new.kind = 'enrolment'
                begin select raise(abort, 'full'); end""");
        assertThat(root.post(ENROL, "").status()).isGreaterThanOrEqualTo(500);
        assertThat(root.get("/events").body().toString()).doesNotContain("enrolled host");

        change("drop trigger broken");
        assertThat(root.post(ENROL, "").status()).isEqualTo(201);
        assertThat(root.get("/events").body().toString()).contains("enrolled host");
    }

    private void change(String sql) throws SQLException {
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("holdfast.db"));
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
