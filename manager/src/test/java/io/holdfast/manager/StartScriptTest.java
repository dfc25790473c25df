package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manager's start script, with a stand-in for Java that prints its command line. */
class StartScriptTest {
    @TempDir
    Path directory;

    private String commandLine(Map<String, String> environment) throws IOException {
        Path java = directory.resolve("bin/java");
        if (!Files.exists(java)) {
            Files.createDirectory(directory.resolve("bin"));
            Files.createFile(java, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Files.writeString(java, "#!/bin/sh\necho \"$@\"\n");
        }
        ProcessBuilder script = new ProcessBuilder("sh", "src/main/dist/holdfast-manager", "--state", "x");
        script.environment().put("JAVA_HOME", directory.toString());
        script.environment().putAll(environment);
        return new String(script.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void theHeapFitsTheMachine() throws IOException {
        long memory = Files.readAllLines(Path.of("/proc/meminfo")).stream()
                .filter(line -> line.startsWith("MemTotal:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
                .findFirst()
                .orElseThrow();
        assertThat(commandLine(Map.of())).contains(" -Xmx" + Math.clamp(memory / 8, 160, 1024) + "m ");
        assertThat(commandLine(Map.of("HOLDFAST_MANAGER_HEAP", "200"))).contains(" -Xmx200m ");
    }

    @Test
    void aSmallHeapGetsTheOptimisingCompilerOnlyForCiphersAndChecksums() throws IOException {
        assertThat(commandLine(Map.of("HOLDFAST_MANAGER_HEAP", "512")))
                .contains("-Xms24m", "Tier4CompileThreshold=2000000000", "com.sun.crypto.provider")
                .doesNotContain("TieredStopAtLevel");
        assertThat(commandLine(Map.of("HOLDFAST_MANAGER_HEAP", "1024")))
                .contains("-Xms512m")
                .doesNotContain("TieredStopAtLevel", "Tier4CompileThreshold")
                .endsWith("ManagerMain --state x\n");
    }

    @Test
    void aLargeHeapIsCollectedInShortStops() throws IOException {
        assertThat(commandLine(Map.of("HOLDFAST_MANAGER_HEAP", "1024"))).contains("+UseG1GC", "MaxGCPauseMillis");
        assertThat(commandLine(Map.of("HOLDFAST_MANAGER_HEAP", "512"))).contains("+UseSerialGC");
    }

    @Test
    void newCodeAndNewClassesDoNotStopAManagerWithALargeHeap() throws IOException {
        assertThat(commandLine(Map.of("HOLDFAST_MANAGER_HEAP", "1024")))
                .contains("-XX:SweeperThreshold=100", "-XX:MetaspaceSize=256m");
    }
}
