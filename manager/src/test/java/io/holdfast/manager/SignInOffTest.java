package io.holdfast.manager;

import static io.holdfast.manager.SignInTest.GOOD;
import static io.holdfast.manager.SignInTest.create;
import static io.holdfast.manager.SignInTest.key;
import static io.holdfast.manager.SignInTest.signIn;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A manager as a process of its own, started with signing in switched off. */
class SignInOffTest {
    @TempDir
    Path directory;

    /** People and programs that know nothing of accounts can be let in until they have one. */
    @Test
    void whereTheSettingIsOffWhoShowsNoKeyMayDoWhatAnAdministratorMay() throws Exception {
        try (ManagerProcess process = new ManagerProcess(directory, List.of(), "--sign-in", "off");
                RestClient root = process.answering();
                RestClient anybody = new RestClient(process.restPort(), "")) {
            assertThat(anybody.post("/clusters", "{\"name\": \"west\"}").status())
                    .isEqualTo(201);
            assertThat(anybody.get("/session").body().path("name").asText()).isEqualTo("operator");
            assertThat(anybody.post("/tokens", "{\"name\": \"later\", \"roles\": [\"administrator\"]}")
                            .code())
                    .as("it would still count when signing in is demanded")
                    .isEqualTo("role-missing");
            create(root, "li.na", "viewer");
            try (RestClient viewer = new RestClient(process.restPort(), key(signIn(anybody, "li.na", GOOD)))) {
                assertThat(viewer.post("/clusters", "{\"name\": \"east\"}").code())
                        .isEqualTo("role-missing");
            }
        }
    }
}
