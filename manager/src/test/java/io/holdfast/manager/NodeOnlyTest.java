package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What can give the cluster away is answered on the management node alone: a real manager listens on every address of a
 * network of its own.
 */
class NodeOnlyTest {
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

    @Test
    void certificatesAndPairsAreMadeForProgramsOfTheNodeItselfOnly() throws Exception {
        try (ManagerProcess process = new ManagerProcess(directory, OWN_NETWORK)) {
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> ask(process, ELSEWHERE, "GET", "/status").startsWith("200"));
            assertThat(ask(process, "127.0.0.1", "POST", "/hosts", "-d", "{\"name\":\"h1\",\"address\":\"10.0.0.1\"}"))
                    .startsWith("201");
            for (String path : List.of(
                    "/management/ha",
                    "/management/ha/disable",
                    "/management/ha/upgrade",
                    "/management/spares",
                    "/management/nodes")) {
                assertThat(ask(process, ELSEWHERE, "POST", path, "-d", "{\"peer\":\"192.0.2.8\"}"))
                        .as(path)
                        .startsWith("403")
                        .contains("\"code\":\"on-node-only\"");
                assertThat(ask(process, "127.0.0.1", "POST", path, "-d", "{\"unknown\":1}"))
                        .as(path)
                        .startsWith("400");
            }
            assertThat(ask(process, ELSEWHERE, "GET", "/management/ha")).startsWith("403");
            assertThat(ask(process, "127.0.0.1", "GET", "/management/ha")).startsWith("200");
            assertThat(signed(process, "GET", "/management/ha"))
                    .as("holdfast upgrade, once the other node leads")
                    .startsWith("200");
            assertThat(signed(process, "POST", "/management/ha/upgrade")).contains("on-node-only");
            assertThat(ask(process, ELSEWHERE, "POST", "/hosts/h1/actions/replace", "-d", "{}"))
                    .startsWith("403");
            String enrolment = "/hosts/h1/enrolment";
            assertThat(ask(process, ELSEWHERE, "POST", enrolment))
                    .startsWith("403")
                    .doesNotContain("PRIVATE");
            assertThat(ask(
                            process,
                            ELSEWHERE,
                            "POST",
                            enrolment,
                            "-H",
                            "Host: 127.0.0.1",
                            "-H",
                            "Forwarded: for=127.0.0.1"))
                    .as("headers are the caller's own word")
                    .startsWith("403");
            assertThat(ask(process, ELSEWHERE, "POST", enrolment, "--interface", "127.0.0.1"))
                    .as("from the loopback to another address")
                    .startsWith("403");
            assertThat(ask(process, "127.0.0.1", "POST", enrolment, "-H", "X-Forwarded-For: 192.0.2.9"))
                    .as("through a proxy on the node")
                    .startsWith("403");
            assertThat(ask(process, "127.0.0.1", "POST", enrolment))
                    .startsWith("201")
                    .contains("PRIVATE");
        }
    }

    private String signed(ManagerProcess process, String method, String path) throws Exception {
        String key = Files.readString(directory.resolve("state/root.key")).strip();
        String signature = SignInTest.signature(key, method, "/api/v1" + path, "", System.currentTimeMillis());
        return ask(process, ELSEWHERE, method, path, "-H", "Authorization: " + signature);
    }

    /** Status and body of the answer; empty while there is none. */
    private String ask(ManagerProcess process, String address, String method, String path, String... more)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("nsenter", "-t", Long.toString(process.pid()), "--net", "curl"));
        command.addAll(List.of("-s", "-m", "20", "-X", method, "-H", "Content-Type: application/json"));
        Path key = directory.resolve("state/root.key");
        if (Files.exists(key) && !String.join(" ", more).contains("Authorization")) {
            command.addAll(List.of(
                    "-H", "Authorization: Bearer " + Files.readString(key).strip()));
        }
        command.addAll(List.of(more));
        command.addAll(List.of("-w", "%{stderr}%{http_code}"));
        command.add("http://" + address + ":" + process.restPort() + "/api/v1" + path);
        Process curl = new ProcessBuilder(command).start();
        String body = new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        String status = new String(curl.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        return curl.waitFor() == 0 ? status + " " + body : "";
    }
}
