package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Receivers over the interface of a whole manager, to a real mail server. */
class ReceiverRoutesTest {
    @TempDir
    Path directory;

    private TestManager start(TwinAgents agents) {
        return TestManager.start(directory, agents, new TestManager.Panel());
    }

    @Test
    void anAlarmOfTheManagerComesByMail() throws Exception {
        GreenMail mail = new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
        mail.setUser("ops@example.com", "holdfast", "geheim");
        mail.start();
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = start(agents)) {
            RestClient.Answer stored = manager.send(
                    "PUT", "/receivers/admins", """
                    {"mail": {"server": "127.0.0.1:%d", "security": "none", "username": "holdfast", "password": "geheim",
                              "from": "holdfast@example.com", "to": ["ops@example.com"]}}""".formatted(mail.getSmtp().getPort()));
            assertThat(stored.status()).as("%s", stored.body()).isEqualTo(200);
            assertThat(manager.get("/receivers").items().toString()).doesNotContain("geheim");
            assertThat(state(manager)).isEqualTo("untried");
            assertThat(manager.post("/receivers/admins/actions/test", "")
                            .body()
                            .path("delivered")
                            .asBoolean())
                    .isTrue();
            assertThat(state(manager)).isEqualTo("ok");
            assertThat(manager.send("PATCH", "/clusters/default", "{\"haMode\": \"freeze\"}")
                            .status())
                    .isEqualTo(200);

            await().atMost(Duration.ofSeconds(60)).until(() -> mail.getReceivedMessages().length == 2);
            await().until(() -> manager.get("/receivers/admins")
                            .body()
                            .at("/delivery/waiting")
                            .asInt()
                    == 0);
            assertThat(mail.getReceivedMessages()[1].getSubject()).contains("HA is paused");
            mail.stop();
            manager.post("/receivers/admins/actions/test", "");
            assertThat(state(manager)).as("after a test that has failed").isEqualTo("failed");
            assertThat(manager.send("DELETE", "/receivers/admins", null).status())
                    .isEqualTo(204);
            assertThat(manager.get("/receivers/admins").code()).isEqualTo("not-found");
        } finally {
            mail.stop();
        }
    }

    private static String state(RestClient manager) {
        return manager.get("/receivers/admins")
                .body()
                .path("delivery")
                .path("state")
                .asText();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a | {} | receiver-kind",
                "a | {\"webhook\": {\"url\": \"file:///etc/passwd\"}} | web-address",
                "a | {\"mail\": {\"server\": \"m\", \"from\": \"nobody\", \"to\": [\"a@b.c\"]}} | mail-address",
                "a | {\"mail\": {\"server\": \"m\", \"from\": \"a@b.c\", \"to\": []}} | field-required",
                "a | {\"mail\": {\"server\": \"m:99999\", \"from\": \"a@b.c\", \"to\": [\"a@b.c\"]}} | address",
                "a%20b | {\"webhook\": {\"url\": \"http://h/\"}} | receiver-name"
            })
    void badInputIsRefusedAndChangesNothing(String name, String body, String code) {
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = start(agents)) {
            assertThat(manager.send("PUT", "/receivers/" + name, body).code()).isEqualTo(code);
            assertThat(manager.get("/receivers").items()).isEmpty();
        }
    }
}
