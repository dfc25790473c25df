package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./holdfast test} chooses, limits and counts its stages. Small stories of shell stand for the real ones. */
class TestCommandTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    /** The plan has 58 minutes after the quick run. */
    private static final String STORIES = """
            [each]
            always  1680  core/src  lab always
            [rotation]
            one     1000  -  lab one
            two      700  -  lab two
            three    500  -  lab three
            four    1500  -  lab four
            """;

    /** Stories take their seconds on a clock of the test. */
    private static final String PLAYED = """
            run_seconds() { awk -v sum=720 '{ sum += $5 } END { print sum }' "$RESULTS"; }
            run_story() {
              local bad=0; [ "$1" != "${FAILS:-}" ] || bad=1
              echo "$1 $((1 - bad)) $bad 0 $((STORY_SECONDS[$1] * ${SLOW:-100} / 100)) 0" >>"$RESULTS"
            }
            landings() { echo "${LANDINGS:-0}"; }
            ci() { : >"$RESULTS"; run_due_stories; cut -d' ' -f1 "$RESULTS" | xargs; }
            """;

    @TempDir
    private Path folder = Path.of("");

    private record Result(int exitCode, String said) {}

    @BeforeEach
    void writeStories() throws IOException {
        Files.writeString(folder.resolve("stories.txt"), STORIES);
    }

    @Test
    void aRunTakesTheStoriesThatHaveWaitedLongestAndStillFit() throws Exception {
        assertThat(launcher(PLAYED + "ci; ci; ci; ci").said().lines())
                .containsExactly("always one two", "always three one", "always four", "always two three");
    }

    @Test
    void aNewStoryComesFirstAndARemovedOneIsForgotten() throws Exception {
        assertThat(launcher(PLAYED + "mkdir -p \"${QUEUE%/*}\"; printf '%s\\n' gone four one two >\"$QUEUE\"; ci")
                        .said())
                .isEqualTo("always three one");
    }

    @Test
    void aSlowMachineBeginsNoStoryThatWouldEndTooLate() throws Exception {
        assertThat(launcher(PLAYED + "SLOW=120; ci; ci").said().lines())
                .containsExactly("always one", "always two three");
    }

    @Test
    void aStoryThatIsTooLongForAWholeTurnIsNamedAndStopsNoOther() throws Exception {
        Result result = launcher(PLAYED + "SLOW=120 LANDINGS=2; ci; echo $CI_NOTE");

        assertThat(result.said().lines())
                .containsExactly(
                        "always one",
                        "WARNING: no time was left for four. Run these by name. The rotation goes on with four.");
    }

    @Test
    void aStoryThatHasFailedIsTheFirstOfTheNextRun() throws Exception {
        assertThat(launcher(PLAYED + "FAILS=two ci; ci").said().lines())
                .containsExactly("always one two", "always two three");
    }

    @Test
    void newMachinesTakeTurnsByTheLandingsInTheHistory() throws Exception {
        assertThat(launcher(PLAYED + "for LANDINGS in 3 4 5; do ci; rm \"$QUEUE\"; done")
                        .said()
                        .lines())
                .containsExactly("always one two", "always three one", "always four");
        assertThat(launcher("""
                                HOLDFAST_HOME=$TOOLS; git init -q "$TOOLS"
                                for time in 08:00 08:30 10:00 10:59 13:00; do
                                  GIT_COMMITTER_DATE="2020-01-02T$time:00Z" git -C "$TOOLS" -c user.name=t \
                                    -c user.email=t@localhost -c commit.gpgsign=false commit -q --allow-empty -m next
                                done
                                landings
                                """).said()).isEqualTo("2");
    }

    @Test
    void aStageThatHangsIsEndedWithItsProcessesAndTheSummaryComes() throws Exception {
        Result result = launcher("""
                hang() { sleep 600 & echo $! >"$TOOLS/child"; wait; }
                stage stuck 1 hang
                stage fine 60 one_check true
                for _ in $(seq 100); do [ -z "$(ps -o stat= -p "$(cat "$TOOLS/child")" | tr -d 'Z ')" ] && echo gone && break; sleep 0.1; done
                print_summary
                """);

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.said())
                .contains("stuck has passed its time limit of 1 s", "\ngone\n")
                .endsWith("\n1 passed, 1 failed");
    }

    @Test
    void aStageEndsWithTheCommandThatBeganIt() throws Exception {
        Result result = launcher("""
                hang() { sleep 600 & echo $! >"$TOOLS/child"; kill $$; wait; }
                stage stuck 600 hang
                """);

        assertThat(result.exitCode()).isEqualTo(143);
        long child = Long.parseLong(Files.readString(folder.resolve("child")).strip());
        assertThat(launcher("while [ -n \"$(ps -o stat= -p " + child
                                + " | tr -d 'Z ')\" ]; do sleep 0.1; done; echo gone")
                        .said())
                .isEqualTo("gone");
    }

    @Test
    void noStageOutlastsTheRun() throws Exception {
        assertThat(launcher("LAST_SECOND=1; stage late 600 one_check sleep 600; print_summary")
                        .said())
                .contains("late has passed its time limit")
                .endsWith("\n0 passed, 1 failed");
    }

    @Test
    void aStageWithoutTestsAndAClassWithoutAReportFail() throws Exception {
        assertThat(launcher("stage empty 60 true; stage lost 60 count_reports core/RestartTest; print_summary")
                        .said())
                .contains("empty has run no test", "core/RestartTest was not run")
                .endsWith("\n0 passed, 2 failed");
    }

    @Test
    void aFailedStageTellsTheLongestStall() throws Exception {
        assertThat(launcher("""
                                meter_stalls() { echo 12; echo 1400; touch "$TOOLS/metered"; }
                                bad() { until [ -e "$TOOLS/metered" ]; do sleep 0.1; done; false; }
                                stage red 60 one_check bad
                                """).said()).contains("0 passed, 1 failed (the machine's longest stall: 1400 ms)");
    }

    @Test
    void eachTestRunsInOnePlace() throws Exception {
        Files.writeString(folder.resolve("stories.txt"), """
                [each]
                slow  9  -  junit replay RecordFileTest
                part  9  -  junit protocol SavedTextTest#long*
                """);

        assertThat(launcher("surefire_patterns 'protocol/*' 'replay/*'").said().split(","))
                .contains("io/holdfast/protocol/**/SavedTextTest", "!io/holdfast/protocol/**/SavedTextTest#long*")
                .noneMatch(pattern -> pattern.contains("RecordFileTest"));
        assertThat(launcher("surefire_patterns $(story_selectors part)").said())
                .isEqualTo("io/holdfast/protocol/**/SavedTextTest#long*");
    }

    @Test
    void aChangeTouchesTheModulesAboveItAndTheStoriesThatGuardIt() throws Exception {
        assertThat(launcher("touched_modules core/src/main/A.java; touched_stories core/src/main/A.java")
                        .said()
                        .lines())
                .contains("core", "manager", "simulator", "always")
                .doesNotContain("protocol", "agent", "console", "one");
        assertThat(launcher("touched_modules protocol/src/test/ATest.java")
                        .said()
                        .lines())
                .containsExactly("protocol", "cli");
    }

    @Test
    void namesAreStoriesModulesOrClassesAndAWrongOneListsThem() throws Exception {
        assertThat(holdfast("--plan", "policy-table", "core", "RestartTest#x", "lab/VmBackupTest")
                        .said()
                        .lines())
                .containsExactly(
                        "Quick tests of: core",
                        "Classes: core/RestartTest#x lab/VmBackupTest",
                        "Stories: policy-table");

        Result wrong = holdfast("polcy-table");
        assertThat(wrong.exitCode()).isEqualTo(2);
        assertThat(wrong.said()).contains("no story, module or test class 'polcy-table'", " policy-table ");
    }

    @Test
    void theOptionsOfFormerReleasesStillChoose() throws Exception {
        assertThat(holdfast("--plan", "--only", "agent").said())
                .contains("Quick tests of: testkit protocol agent\n", "Stories: agent");
        assertThat(holdfast("--plan", "--all", "--fast").said())
                .contains(" opentofu ")
                .doesNotContain("policy-table");
    }

    @Test
    void eachRunOfCiHasThePolicyTableTheButtonsAnUpgradeAndKvm() throws Exception {
        String plan = holdfast("--plan").said();

        assertThat(plan.substring(0, plan.indexOf("In rotation:")))
                .contains("lab run policy-table\n", "ButtonsTest", "\nupgrade ", "lab run kvm");
    }

    @Test
    void everyStoryComesRoundWithinElevenLandings() throws Exception {
        Files.copy(ROOT.resolve(".ci/stories.txt"), folder.resolve("stories.txt"), StandardCopyOption.REPLACE_EXISTING);

        Result result = launcher("""
                set -- ${SECTION[rotation]}
                for _ in "$@"; do turns "$@" | wc -l; set -- "${@:2}" "$1"; done
                """);

        assertThat(result.said().lines().map(Integer::valueOf))
                .as("landings for the whole rotation, from each of its stories; make stories faster")
                .isNotEmpty()
                .allMatch(landings -> landings <= 11);
    }

    private Result launcher(String script) throws Exception {
        return run("bash", "-c", """
                set -euo pipefail
                HOLDFAST_HOME=$0 LAUNCHER=$0/packaging/launcher TOOLS=$1 JAVA_HOME=/nowhere
                for part in output packages jdk build run test; do . "$LAUNCHER/$part.sh"; done
                STORY_LIST=$1/stories.txt; read_stories
                mkdir -p "$TEST_LOGS"; : >"$RESULTS"; uptime_seconds >"$TEST_LOGS/began"
                """ + script, ROOT.toString(), folder.toString());
    }

    private Result holdfast(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(ROOT.resolve("holdfast").toString(), "test"));
        command.addAll(List.of(arguments));
        return run(command.toArray(String[]::new));
    }

    private Result run(String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("XDG_CACHE_HOME", folder.toString());
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        return new Result(process.waitFor(), said);
    }
}
