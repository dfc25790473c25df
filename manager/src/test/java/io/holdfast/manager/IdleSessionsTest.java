package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IdleSessionsTest extends InventoryRig {
    private static final String CONSOLE = "Holdfast-Console";

    private Duration passed = Duration.ZERO;

    @BeforeEach
    void account() {
        SignInTest.create(root, "anna", "viewer");
    }

    private void pass(int minutes) {
        passed = passed.plusMinutes(minutes);
        agents.clock.setWrongBy(passed);
    }

    private RestClient.Answer ask(String key, String path, String... headers) {
        try (RestClient client = new RestClient(root.manager.restPort(), key)) {
            return client.get(path, headers);
        }
    }

    private String signIn(String... headers) {
        try (RestClient anybody = new RestClient(root.manager.restPort(), "")) {
            String body = "{\"name\": \"anna\", \"password\": \"" + SignInTest.GOOD + "\"}";
            return SignInTest.key(anybody.post("/session", body, headers));
        }
    }

    @Test
    void theConsoleKeepsItsSessionOnlyWhileItsPersonWorks() {
        String left = signIn(CONSOLE, "used");
        String used = signIn(CONSOLE, "used");
        pass(20);
        assertThat(ask(left, "/vms", CONSOLE, "idle").status()).isEqualTo(200);
        assertThat(ask(left, "/vms").status()).isEqualTo(200);
        String renewed = SignInTest.key(ask(used, "/session", CONSOLE, "used"));
        pass(20);

        assertThat(ask(left, "/session", CONSOLE, "used").code()).isEqualTo("session-ended");
        assertThat(ask(used, "/vms").status())
                .as("an open stream has the first key")
                .isEqualTo(200);
        restart();
        assertThat(ask(left, "/vms", CONSOLE, "used").code()).isEqualTo("session-ended");
        assertThat(ask(renewed, "/vms").status()).isEqualTo(200);
    }

    @Test
    void aLoginHasALimitOnlyWhenOneIsSetAndATokenNever() {
        String left = signIn();
        String used = signIn();
        String token = token("viewer");
        pass(100);
        assertThat(ask(left, "/vms").status()).isEqualTo(200);
        assertThat(ask(used, "/vms").status()).isEqualTo(200);

        refused("parameter", root, "PATCH", "/idle-limits", "{'loginMinutes': 1}");
        assertThat(done(root, "PATCH", "/idle-limits", "{'loginMinutes': 10}").toString())
                .isEqualTo("{\"consoleMinutes\":30,\"loginMinutes\":10}");
        pass(6);
        assertThat(ask(used, "/vms").status()).isEqualTo(200);
        pass(6);

        assertThat(ask(left, "/vms").code()).isEqualTo("session-ended");
        assertThat(ask(used, "/vms").status()).isEqualTo(200);
        assertThat(ask(token, "/vms").status()).isEqualTo(200);
    }
}
