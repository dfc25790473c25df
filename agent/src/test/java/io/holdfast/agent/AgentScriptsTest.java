package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What an update and {@code systemctl restart holdfast-agent} ask of systemd, so that no host is left without its
 * agent: the real scripts, in a folder that stands for the machine, with a systemd that only writes down.
 */
class AgentScriptsTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final String ACCEPTED = "var/lib/holdfast/agent.properties";
    private static final String SETTINGS = "etc/holdfast/agent.properties";
    private static final String IN_USE = "opt/holdfast/current";

    @TempDir
    private Path machine = Path.of("");

    @BeforeEach
    void enrolled() throws Exception {
        for (String name : List.of("etc/systemd/system", "run/systemd/system", "usr/lib", "usr/bin")) {
            Files.createDirectories(machine.resolve(name));
        }
        write(SETTINGS, "");
        script("stand-in/systemctl", """
                case "$*" in
                  '-q is-active '*) exec test -e "%1$s/active-$3" ;;
                  *is-failed*) exit 1 ;;
                  *) echo "$*" >>"%1$s/asked" ;;
                esac
                """.formatted(machine));
        script("stand-in/id", "echo 0\n");
        script("stand-in/sleep", "");
        script("stand-in/sysctl", "");
        script("stand-in/sha256sum", "");
        write("asked", "");
        // The new version, as it was unpacked.
        script("new/java/bin/java", "");
        script("new/bin/holdfast-agent", "test ! -e \"$2.refused\" && { test -z \"$3\" || cp \"$2\" \"$3\"; }\n");
        copy("agent/src/main/dist/holdfast-agent-control", "new/bin/holdfast-agent-control");
        copy("packaging/distribution/install.sh", "new/install.sh");
        write("new/VERSION", "2\n");
        write("new/SHA256SUMS", "");
        for (String unit : List.of(
                "manager.service",
                "agent.service",
                "agentd.service",
                "keeper.service",
                "agent.path",
                "backup.service",
                "backup.timer",
                "witness.service")) {
            write("new/systemd/holdfast-" + unit, "");
        }
    }

    private void write(String name, String text) throws Exception {
        Path file = machine.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text);
    }

    private void script(String name, String text) throws Exception {
        write(name, text.startsWith("#!") ? text : "#!/bin/sh\n" + text);
        assertThat(machine.resolve(name).toFile().setExecutable(true)).isTrue();
    }

    /** With the folders of the machine below the test's own. */
    private void copy(String source, String name) throws Exception {
        script(
                name,
                Files.readString(ROOT.resolve(source))
                        .replaceAll(
                                "(?<![\\w}!])/(opt|etc|usr|var|run)/",
                                Matcher.quoteReplacement(machine.toString()) + "/$1/"));
    }

    private int run(String... command) throws Exception {
        command[0] = machine.resolve(command[0]).toString();
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().merge("PATH", machine.resolve("stand-in").toString(), (path, own) -> own + ":" + path);
        builder.redirectOutput(machine.resolve("said").toFile());
        Process process = builder.start();
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        return process.exitValue();
    }

    private List<String> restarts() throws Exception {
        return Files.readAllLines(machine.resolve("asked")).stream()
                .filter(line -> line.startsWith("restart "))
                .toList();
    }

    private String said() throws Exception {
        return Files.readString(machine.resolve("said"));
    }

    @Test
    void anUpdateThatRefusesTheSettingsOfAFormerAgentChangesNothing() throws Exception {
        write("active-holdfast-agent.service", "");
        write(SETTINGS + ".refused", "");
        assertThat(run("new/install.sh")).isEqualTo(4);
        assertThat(said()).contains("refuses the settings of the agent that runs here");
        assertThat(machine.resolve(IN_USE)).doesNotExist();
        assertThat(Files.readString(machine.resolve("asked"))).isEmpty();
    }

    @Test
    void aFormerAgentIsAwayOnlyUntilTheNewOneStartsForItsSettingsWereChecked() throws Exception {
        write("active-holdfast-agent.service", "");
        assertThat(run("new/install.sh")).as(said()).isZero();
        assertThat(restarts()).containsExactly("restart holdfast-agent.service");
        write(SETTINGS + ".refused", "");
        assertThat(run("new/bin/holdfast-agent-control", "start")).isZero();
        assertThat(restarts()).endsWith("restart holdfast-agentd.service");
        assertThat(run("new/bin/holdfast-agent-control", "start"))
                .as("the next one is checked")
                .isNotZero();
    }

    @Test
    void aVersionForArm64IsTakenIntoUseOnlyWithItsAgentsCache() throws Exception {
        write("new/java/release", "OS_ARCH=\"aarch64\"\n");
        script("stand-in/systemd-run", "export APART=\"$*\"; while [ $1 != sh ]; do shift; done; exec \"$@\"\n");
        for (String module : List.of("agent", "cli", "manager")) {
            write("new/lib/" + module + "/a.jar", "");
            script(
                    ("new/bin/holdfast-" + module).replace("-cli", ""),
                    "echo \"$APART\" >\"$2\"; grep -qs " + module + " " + machine.resolve("trains"));
        }
        assertThat(run("new/install.sh")).as(said()).isEqualTo(4);
        assertThat(said()).contains("start-up cache of the agent");
        assertThat(machine.resolve(IN_USE)).doesNotExist();

        write("trains", "agent manager");
        assertThat(run("new/install.sh")).as(said()).isZero();
        assertThat(said()).contains("the cli has no start-up cache");
        for (String module : List.of("agent", "manager")) {
            assertThat(machine.resolve(IN_USE + "/lib/" + module + "/holdfast-" + module + ".aot"))
                    .content()
                    .contains("DynamicUser=yes", "PrivateNetwork=yes");
        }
    }

    @Test
    void anAgentWhoseServiceHasFailedIsUpdatedToo() throws Exception {
        write("active-holdfast-agentd.service", "");
        assertThat(run("new/install.sh")).as(said()).isZero();
        assertThat(restarts()).containsExactly("restart holdfast-agent.service");
    }

    @Test
    void aTypingErrorInTheFileKeepsNoHostAtItsOldVersion() throws Exception {
        write("active-holdfast-agentd.service", "");
        write(ACCEPTED, "");
        write(SETTINGS + ".refused", "");
        assertThat(run("new/install.sh")).as(said()).isZero();
        assertThat(restarts()).containsExactly("restart holdfast-agentd.service");
        assertThat(said()).contains("goes on with the settings that it has");
    }

    @Test
    void noAgentNoRestart() throws Exception {
        assertThat(run("new/install.sh")).as(said()).isZero();
        assertThat(restarts()).isEmpty();
    }

    @Test
    void afterABootARefusedFileStartsTheAgentWithTheSettingsThatItHad() throws Exception {
        write(SETTINGS + ".refused", "");
        assertThat(run("new/bin/holdfast-agent-control", "start"))
                .as("systemd tries again")
                .isEqualTo(1);
        assertThat(restarts()).isEmpty();
        write(ACCEPTED, "");
        assertThat(run("new/bin/holdfast-agent-control", "start")).isEqualTo(3);
        assertThat(restarts()).containsExactly("restart holdfast-agentd.service");
        assertThat(said()).contains("starts with those that were accepted last");
        write("active-holdfast-agentd.service", "");
        assertThat(run("new/bin/holdfast-agent-control", "start")).isEqualTo(3);
        assertThat(restarts()).as("one that runs is left alone").hasSize(1);
    }
}
