package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real launcher, with a Java that only prints the priority of its session. Needs root. */
class KeeperLauncherTest {
    @TempDir
    Path home;

    @BeforeEach
    void java() throws Exception {
        Path java = Files.createDirectories(home.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\ncat /proc/self/autogroup\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void aKeeperThatIsAServiceStartsBeforeOtherSessions() throws Exception {
        assertThat(inNewSession("exec $0 --keeper settings")).endsWith("nice -19");
    }

    @Test
    void theSessionOfAShellThatStartsAKeeperGainsNothing() throws Exception {
        assertThat(inNewSession("$0 --keeper settings; true")).endsWith("nice 0");
    }

    private String inNewSession(String script) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder("setsid", "--wait", "sh", "-c", script, "src/main/dist/holdfast-agent");
        builder.environment().put("JAVA_HOME", home.toString());
        Process process = builder.redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }
}
