package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.manager.RestClient.Answer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People of a real slapd sign in at a real manager. */
class DirectorySignInTest {
    static final String GOOD = "correct horse battery";

    @TempDir
    Path folder;

    static Answer signIn(RestClient anybody, String name, String password) {
        return anybody.post("/session", "{\"name\": \"" + name + "\", \"password\": \"" + password + "\"}");
    }

    static String settings(RealDirectory directory, String server, String more) {
        return """
                {"servers": ["%s"], "authority": "%s", "bindName": "%s", "base": "%s"%s, "roles": [
                  {"group": "%s", "role": "operator"}, {"group": "%s", "role": "auditor"}]}""".formatted(
                        server,
                        directory.authority.replace("\n", "\\n"),
                        RealDirectory.READER,
                        RealDirectory.BASE,
                        more,
                        RealDirectory.OPERATORS,
                        RealDirectory.AUDITORS);
    }

    static final String PASSWORD = ", \"bindPassword\": \"" + RealDirectory.SECRET + "\"";

    static void use(RestClient root, RealDirectory directory, String server) {
        Answer set = root.send("PUT", "/directory", settings(directory, server, PASSWORD));
        assertThat(set.status()).as("%s", set.body()).isEqualTo(200);
        assertThat(set.body().toString()).doesNotContain(RealDirectory.SECRET);
    }

    @Test
    void groupsGiveRolesAndWhoLeavesThemLosesTheSession() throws Exception {
        try (RealDirectory directory = new RealDirectory(folder.resolve("ldap"));
                TwinAgents agents = new TwinAgents();
                TestManager root = TestManager.start(folder.resolve("state"), agents, new TestManager.Panel());
                RestClient anybody = new RestClient(root.manager.restPort(), "")) {
            assertThat(signIn(anybody, "li.na", GOOD).status()).isEqualTo(401);
            use(root, directory, "ldaps://localhost:" + directory.tlsPort);
            Answer in = signIn(anybody, "LI.NA", GOOD);
            assertThat(in.status()).as("%s", in.body()).isEqualTo(200);
            assertThat(in.body().path("name").asText()).isEqualTo("li.na");
            assertThat(in.body().path("roles").toString()).isEqualTo("[\"operator\"]");

            for (String wrong : List.of("", "x", "*", "seeker of names")) {
                assertThat(signIn(anybody, "wang.wei", wrong).code()).isIn("sign-in-refused", "field-required");
            }
            for (String name : List.of("*", "li*", "li.na)(uid=*", "li.na)(|(uid=*", "root")) {
                assertThat(signIn(anybody, name, GOOD).code()).as(name).isEqualTo("sign-in-refused");
            }
            assertThat(signIn(anybody, "wang.wei", GOOD).code()).isEqualTo("no-role");

            root.post(
                    "/accounts", "{\"name\": \"admin\", \"roles\": [\"viewer\"], \"password\": \"another long one\"}");
            assertThat(signIn(anybody, "admin", GOOD).code())
                    .as("nobody of the directory takes a local account over")
                    .isEqualTo("sign-in-refused");

            assertThat(root.send("PATCH", "/accounts/li.na", "{\"roles\": [\"administrator\"]}")
                            .code())
                    .isEqualTo("account-of-elsewhere");
            assertThat(root.post("/accounts/li.na/link", "").code()).isEqualTo("account-of-elsewhere");

            String cookie = in.headers().firstValue("Set-Cookie").orElseThrow();
            String session = cookie.substring(cookie.indexOf('=') + 1, cookie.indexOf(';'));
            try (RestClient person = new RestClient(root.manager.restPort(), session)) {
                assertThat(person.get("/hosts").status()).isEqualTo(200);
                directory.onlyOperator("Wang Wei");
                // Other settings have everybody looked up anew at once, not only every five minutes.
                use(root, directory, "ldap://localhost:" + directory.port);
                await().until(() -> person.get("/hosts").code().equals("session-ended"));
            }
            assertThat(signIn(anybody, "wang.wei", GOOD).status()).isEqualTo(200);
            assertThat(signIn(anybody, "li.na", GOOD).code()).isEqualTo("no-role");
        }
    }

    @Test
    void onlyTheRightServerIsBelievedAndSettingsThatDoNotFitChangeNothing() throws Exception {
        try (RealDirectory directory = new RealDirectory(folder.resolve("ldap"));
                TwinAgents agents = new TwinAgents();
                TestManager root = TestManager.start(folder.resolve("state"), agents, new TestManager.Panel());
                RestClient anybody = new RestClient(root.manager.restPort(), "")) {
            String right = "ldap://localhost:" + directory.port;
            use(root, directory, right);
            assertThat(signIn(anybody, "li.na", GOOD).status())
                    .as("by StartTLS")
                    .isEqualTo(200);
            String before = root.get("/directory").body().toString();
            List<String> refused = List.of(
                    settings(directory, "ldaps://127.0.0.1:" + directory.tlsPort, PASSWORD),
                    settings(directory, "ldap://127.0.0.1:" + directory.port, PASSWORD),
                    settings(directory, "ldaps://localhost:" + directory.tlsPort, PASSWORD)
                            .replaceFirst("\"authority\": \"[^\"]*\"", "\"authority\": \"\""),
                    settings(directory, "http://localhost:" + directory.port, PASSWORD),
                    settings(directory, right, ", \"bindPassword\": \"wrong\""),
                    settings(directory, right, PASSWORD).replace("cn=auditors", "cn=auditor"),
                    settings(directory, right, PASSWORD + ", \"filter\": \"(x\""));
            for (String wrong : refused) {
                Answer answer = root.send("PUT", "/directory", wrong);
                assertThat(answer.code())
                        .as("%s: %s", wrong.replaceFirst("-----.*-----", "…"), answer.body())
                        .isEqualTo("directory-unusable");
            }
            assertThat(root.send("PUT", "/directory", settings(directory, "ldap://attacker:389", ""))
                            .code())
                    .as("the stored password goes to no other server")
                    .isEqualTo("field-required");
            assertThat(root.send("PUT", "/directory", settings(directory, right, ""))
                            .status())
                    .isEqualTo(200);
            assertThat(root.get("/directory").body().toString()).isEqualTo(before);
            assertThat(root.post("/directory/actions/find", "{\"name\": \"li.na\"}")
                            .body()
                            .path("entry")
                            .asText())
                    .startsWith("cn=Li Na");

            root.send("DELETE", "/directory", null);
            assertThat(signIn(anybody, "li.na", GOOD).code()).isEqualTo("sign-in-refused");
        }
    }
}
