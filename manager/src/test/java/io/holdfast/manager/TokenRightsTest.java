package io.holdfast.manager;

import static io.holdfast.manager.SignInTest.GOOD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.manager.RestClient.Answer;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A token holds no more than its maker holds now, and nobody locks the last security officer out. */
class TokenRightsTest {
    private static final String OFFICER = "security-officer";

    @TempDir
    Path folder;

    private final TwinAgents agents = new TwinAgents();
    private final List<RestClient> clients = new ArrayList<>();
    private TestManager root;

    @BeforeEach
    void start() {
        root = TestManager.start(folder.resolve("state"), agents, new TestManager.Panel());
    }

    @AfterEach
    void close() {
        clients.forEach(RestClient::close);
        root.close();
        agents.close();
    }

    private RestClient client(String key) {
        clients.add(new RestClient(root.manager.restPort(), key));
        return clients.getLast();
    }

    private static String roles(String... roles) {
        return "\"roles\": [\"" + String.join("\", \"", roles) + "\"]";
    }

    private RestClient signIn(String name) {
        return client(SignInTest.key(SignInTest.signIn(client(""), name, GOOD)));
    }

    private RestClient person(String name, String... roles) {
        root.post("/accounts", "{\"name\": \"%s\", %s, \"password\": \"%s\"}".formatted(name, roles(roles), GOOD));
        return signIn(name);
    }

    private RestClient token(RestClient maker, String name, int days, String... roles) {
        Answer made = maker.post("/tokens", "{\"name\": \"%s\", %s, \"days\": %d}".formatted(name, roles(roles), days));
        assertThat(made.status()).as("%s", made.body()).isEqualTo(201);
        return client(made.body().path("token").asText());
    }

    private static Answer change(RestClient by, String account, String fields) {
        return by.send("PATCH", "/accounts/" + account, "{" + fields + "}");
    }

    private static List<String> held(RestClient caller) {
        return caller.get("/session")
                .body()
                .path("roles")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    private JsonNode listed(String token) {
        return root.get("/tokens")
                .body()
                .path("items")
                .valueStream()
                .filter(item -> item.path("name").asText().equals(token))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void tokenKeepsOnlyWhatItSharesWithItsMaker() {
        root.post("/clusters", "{\"name\": \"east\"}");
        root.post("/clusters", "{\"name\": \"west\"}");
        RestClient maker = person("li.na", "administrator", OFFICER);
        RestClient wide = token(maker, "wide", 9, "administrator", OFFICER);
        RestClient shop = token(maker, "shop", 9, "operator@east/shop");
        assertThat(held(wide)).containsExactly("administrator", OFFICER);

        change(root, "li.na", roles("viewer"));
        assertThat(held(wide)).containsExactly("viewer");
        assertThat(held(shop)).containsExactly("viewer@east/shop");
        assertThat(wide.post("/clusters", "{\"name\": \"north\"}").status()).isEqualTo(403);
        assertThat(change(wide, "li.na", "\"enabled\": true").status()).isEqualTo(403);

        change(root, "li.na", roles("operator@east"));
        assertThat(held(wide)).contains("operator@east").allMatch(role -> role.endsWith("@east"));
        assertThat(held(shop)).containsExactly("operator@east/shop");

        change(root, "li.na", roles("administrator@west", "operator@east/mail"));
        assertThat(shop.get("/vms").code()).isEqualTo("token-without-roles");
        assertThat(listed("shop").path("heldRoles")).isEmpty();
        assertThat(listed("shop").path("roles")).hasSize(1);
    }

    @Test
    void tokenRestsWhileItsMakerIsSwitchedOffAndAnAlarmSaysSo() {
        RestClient program = token(person("li.na", OFFICER), "program", 9, OFFICER);
        RestClient ofRoot = token(root, "of-root", 9, "administrator");
        change(root, "li.na", "\"enabled\": false");

        assertThat(change(program, "li.na", "\"enabled\": true").status()).isEqualTo(401);
        assertThat(held(ofRoot)).containsExactly("administrator");
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(root.get("/alarms").body().toString())
                        .contains("Token program has lost roles")
                        .doesNotContain("of-root"));

        change(root, "li.na", "\"enabled\": true");
        assertThat(held(program)).containsExactly(OFFICER);

        root.send("DELETE", "/accounts/li.na", null);
        person("li.na", OFFICER);
        assertThat(program.get("/vms").status()).isEqualTo(401);
    }

    @Test
    void openStreamOfATokenEndsWithItsMaker() throws IOException {
        Answer made = person("li.na", OFFICER).post("/tokens", "{\"name\": \"wall\", " + roles("viewer") + "}");
        URLConnection stream = URI.create("http://127.0.0.1:" + root.manager.restPort() + "/api/v1/events/stream")
                .toURL()
                .openConnection();
        stream.setRequestProperty(
                "Authorization", "Bearer " + made.body().path("token").asText());
        try (InputStream events = stream.getInputStream()) {
            change(root, "li.na", "\"enabled\": false");
            await().atMost(Duration.ofSeconds(40)).until(() -> events.read(new byte[1 << 16]) < 0);
        }
    }

    @Test
    void tokenMadeByATokenEndsWithIt() {
        RestClient second = token(token(root, "first", 1, OFFICER), "second", 3650, OFFICER);
        RestClient third = token(second, "third", 3650, "viewer");
        RestClient other = token(root, "other", 1, "viewer");
        assertThat(listed("third").path("ends")).isEqualTo(listed("first").path("ends"));

        assertThat(root.send("DELETE", "/tokens/first", null).status()).isEqualTo(204);
        assertThat(second.get("/vms").status()).isEqualTo(401);
        assertThat(third.get("/vms").status()).isEqualTo(401);
        assertThat(other.get("/vms").status()).isEqualTo(200);
        assertThat(root.get("/audit").body().toString()).contains("/tokens/second", "/tokens/third");
    }

    private Answer useDirectory(RestClient by, RealDirectory directory, String role) {
        String settings = DirectorySignInTest.settings(
                directory, "ldap://localhost:" + directory.port, DirectorySignInTest.PASSWORD);
        return by.send("PUT", "/directory", settings.replace("\"operator\"", '"' + role + '"'));
    }

    @Test
    void tokenFollowsItsMakerInTheDirectoryButNoNamesake() throws Exception {
        try (RealDirectory directory = new RealDirectory(folder.resolve("ldap"))) {
            useDirectory(root, directory, OFFICER);
            RestClient program = token(signIn("li.na"), "program", 9, "viewer");

            directory.onlyOperator("Wang Wei");
            useDirectory(root, directory, OFFICER); // It has everybody looked up at once.
            await().until(() -> program.get("/vms").status() == 401);

            directory.onlyOperator("Li Na (Ops)");
            signIn("li.na");
            assertThat(program.get("/vms").status()).isEqualTo(200);

            directory.replaceByNamesake("Li Na (Ops)");
            assertThat(held(signIn("li.na"))).containsExactly(OFFICER);
            assertThat(program.get("/vms").status()).isEqualTo(401);
        }
    }

    @Test
    void lastSecurityOfficerWhoCanSignInStays() {
        RestClient officer = person("li.na", OFFICER);
        RestClient program = token(root, "program", 9, OFFICER);
        root.post("/accounts", "{\"name\": \"wang\", " + roles(OFFICER) + "}");

        assertThat(List.of(
                        change(officer, "li.na", "\"enabled\": false, \"password\": \"another long one\""),
                        officer.send("DELETE", "/accounts/li.na", null),
                        change(program, "li.na", roles("viewer"))))
                .extracting(Answer::code)
                .containsOnly("last-way-in");
        assertThat(held(officer)).containsExactly(OFFICER);

        change(officer, "wang", "\"password\": \"" + GOOD + "\"");
        assertThat(change(officer, "li.na", "\"enabled\": false").status()).isEqualTo(200);
        assertThat(change(root, "wang", "\"enabled\": false").status()).isEqualTo(200);
    }

    @Test
    void directoryOfTheLastSecurityOfficerStays() throws Exception {
        try (RealDirectory directory = new RealDirectory(folder.resolve("ldap"))) {
            useDirectory(root, directory, OFFICER);
            RestClient officer = signIn("li.na");
            assertThat(officer.send("DELETE", "/directory", null).code()).isEqualTo("last-way-in");
            assertThat(useDirectory(officer, directory, "viewer").code()).isEqualTo("last-way-in");

            person("wang", OFFICER);
            assertThat(officer.send("DELETE", "/directory", null).status()).isEqualTo(204);
        }
    }
}
