package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real manager in a network of its own, asked by curl from elsewhere. */
class HttpsTest {
    private static final String ELSEWHERE = "192.0.2.7";
    private static final List<String> OWN_NETWORK = List.of(
            "unshare",
            "--net",
            "sh",
            "-c",
            "ip link set lo up && ip address add " + ELSEWHERE + "/32 dev lo && exec \"$@\"",
            "sh");

    @TempDir
    Path directory;

    private static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() + " " + said;
    }

    /** Exit code, headers and body. */
    private static String curl(ManagerProcess manager, String scheme, String address, String path, String... more)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of("nsenter", "-t", Long.toString(manager.pid()), "--net", "curl", "-sSi", "-m", "20"));
        command.addAll(List.of(more));
        command.add(scheme + "://" + address + ":" + manager.restPort() + path);
        return run(command.toArray(String[]::new));
    }

    @Test
    void aConfigurationThatSaysNothingHasHttpsAndSignIn() throws Exception {
        ManagerSettings silent = ManagerSettings.of();
        assertThat(silent.https()).isTrue();
        assertThat(silent.signIn()).isTrue();
    }

    @Test
    void onePortSpeaksHttpsAndLeadsPlainRequestsThereAndTakesAnotherCertificateWithoutARestart() throws Exception {
        String authority = directory.resolve("state/pki/ca.pem").toString();
        try (ManagerProcess manager = new ManagerProcess(directory, OWN_NETWORK, "--https", "on")) {
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> curl(manager, "https", ELSEWHERE, "/api/v1/status", "--cacert", authority)
                            .startsWith("0 HTTP/1.1 200"));
            String root = "Authorization: Bearer "
                    + Files.readString(directory.resolve("state/root.key")).strip();
            assertThat(curl(manager, "https", ELSEWHERE, "/api/v1/hosts", "--cacert", authority, "-H", root))
                    .contains("200 OK", "Strict-Transport-Security", "frame-ancestors 'none'");
            assertThat(curl(manager, "http", ELSEWHERE, "/api/v1/hosts?x=1"))
                    .startsWith("0 HTTP/1.1 308")
                    .contains("Location: https://" + ELSEWHERE + ":" + manager.restPort() + "/api/v1/hosts?x=1");
            assertThat(curl(manager, "http", ELSEWHERE, "/api/v1/status"))
                    .startsWith("0 HTTP/1.1 308")
                    .doesNotContain("version");
            assertThat(curl(manager, "https", ELSEWHERE, "/api/v1/hosts", "--cacert", authority))
                    .startsWith("0 HTTP/1.1 401");
            for (String path : List.of("/", "/metrics", "/api/v1/hosts")) {
                assertThat(curl(manager, "http", "127.0.0.1", path, "-H", root))
                        .as("also root, on the node itself")
                        .startsWith("0 HTTP/1.1 308")
                        .doesNotContain("items");
            }
            assertThat(curl(manager, "http", "127.0.0.1", "/api/v1/status"))
                    .startsWith("0 HTTP/1.1 308")
                    .doesNotContain("version");
            assertThat(curl(manager, "http", "127.0.0.1", "/api/v1/status", "-H", root))
                    .as("for the upgrade of a former version")
                    .startsWith("0 HTTP/1.1 308")
                    .contains("\"version\":");
            assertThat(curl(manager, "https", ELSEWHERE, "/", "-k", "--tls-max", "1.1"))
                    .as("TLS 1.1")
                    .doesNotStartWith("0 ");

            String certificate = directory.resolve("own.pem").toString();
            String key = directory.resolve("own.key").toString();
            run(
                    "openssl",
                    "req",
                    "-x509",
                    "-newkey",
                    "rsa:2048",
                    "-nodes",
                    "-days",
                    "30",
                    "-subj",
                    "/CN=bank",
                    "-addext",
                    "subjectAltName=IP:" + ELSEWHERE,
                    "-keyout",
                    key,
                    "-out",
                    certificate);
            Path body = directory.resolve("body.json");
            String chain = Files.readString(Path.of(certificate));
            new JsonMapper()
                    .writeValue(body.toFile(), Map.of("certificate", chain, "key", Files.readString(Path.of(key))));
            String[] put = {"-kX", "PUT", "-H", root, "-H", "Content-Type: application/json", "-d", "@" + body};
            assertThat(curl(manager, "https", "127.0.0.1", "/api/v1/certificate", put))
                    .contains("200 OK", "\"installed\":true")
                    .doesNotContain("PRIVATE");
            assertThat(curl(manager, "https", ELSEWHERE, "/api/v1/status", "--cacert", certificate))
                    .contains("200 OK");
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> curl(manager, "https", "127.0.0.1", "/api/v1/alarms", "-kH", root)
                            .contains("The certificate of HTTPS expires"));
            String other = Files.readString(directory.resolve("state/pki/web.key"));
            new JsonMapper().writeValue(body.toFile(), Map.of("certificate", chain, "key", other));
            assertThat(curl(manager, "https", "127.0.0.1", "/api/v1/certificate", put))
                    .contains("422", "certificate-unusable");
            assertThat(curl(manager, "https", "127.0.0.1", "/api/v1/certificate", "-kX", "DELETE", "-H", root))
                    .contains("204");
            assertThat(curl(manager, "https", ELSEWHERE, "/api/v1/status", "--cacert", authority))
                    .contains("200 OK");
        }
    }
}
