package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ./holdfast test} chooses, limits and counts its stages. Small stories of shell stand for the real ones. */
class TestCommandTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private static final String STORIES = """
            [each]
            always  1680  core/src  lab always
            [rotation]
            one      600  a.txt  lab one
            two      600  b.txt  lab two
            three    600  c.txt  lab three
            four     600  d.txt  lab four
            five     600  e.txt  lab five
            long    1500  f.txt  lab long
            """;

    /**
     * A repository whose first landing has had one, two and three. The rotation has 1,800 s, on a clock of the test.
     * {@code change} commits files, and {@code ci} prints what it has taken of the rotation.
     */
    private static final String PLAYED = """
            QUICK_SECONDS=720 PREPARATION_SECONDS=0 PLANNED_PACE=100 LANDING_COMMITS=1 now=1600000000
            HOLDFAST_HOME=$TOOLS/clone STORY_LIST=$TOOLS/clone/.ci/stories.txt
            run_seconds() { awk -v sum=720 '{ sum += $5 } END { print sum }' "$RESULTS"; }
            run_story() {
              local bad=0; [ "$1" != "${FAILS:-}" ] || bad=1
              echo "$1 $((1 - bad)) $bad 0 $((STORY_SECONDS[$1] * ${SLOW:-100} / 100)) 0" >>"$RESULTS"
            }
            change() {
              for file; do echo more >>"$file.txt"; done
              git add -A; now=$((now + 60))
              GIT_COMMITTER_DATE="$now +0000" git -c user.name=t -c user.email=t@localhost -c commit.gpgsign=false \
                commit -q --allow-empty -m "change $*" -m "${BODY:-}"
            }
            pause() { now=$((now + 3600)); }
            ci() {
              : >"$RESULTS"; read_stories; run_due_stories; pause
              [ "${MACHINE:-}" != new ] || rm "$ROTATION_FILE"
              tail -n +2 "$RESULTS" | cut -d' ' -f1 | xargs
            }
            mkdir -p "$HOLDFAST_HOME/.ci"; cd "$HOLDFAST_HOME"; git init -q; cp ../stories.txt .ci
            change; ci >/dev/null
            """;

    @TempDir
    private Path folder = Path.of("");

    private record Result(int exitCode, String said) {}

    @BeforeEach
    void writeStories() throws IOException {
        Files.writeString(folder.resolve("stories.txt"), STORIES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"same", "new"})
    void aRunTakesTheStoriesThatHaveWaitedLongestAndStillFit(String machine) throws Exception {
        assertThat(played(machine, "for _ in 1 2 3; do change; ci; done"))
                .containsExactly("four five one", "long", "two three four");
    }

    @ParameterizedTest
    @ValueSource(strings = {"same", "new"})
    void whatAnyCommitOfTheLandingTouchesComesFirst(String machine) throws Exception {
        assertThat(played(machine, "change b; change c; change; ci")).containsExactly("three two four");
    }

    @ParameterizedTest
    @ValueSource(strings = {"same", "new"})
    void aTouchedStoryThatDidNotFitIsNotForgotten(String machine) throws Exception {
        assertThat(played(machine, "change a b c; ci; change; ci")).containsExactly("one two four", "three five one");
    }

    @ParameterizedTest
    @ValueSource(strings = {"same", "new"})
    void storiesThatEachLandingTouchesStarveNoOther(String machine) throws Exception {
        assertThat(played(machine, "for _ in 1 2 3 4; do change a b c; ci; done"))
                .containsExactly("one two four", "three one five", "two three four", "long");
    }

    @ParameterizedTest
    @ValueSource(strings = {"same", "new"})
    void aNewStoryHasWaitedLongestAndARemovedOneIsForgotten(String machine) throws Exception {
        assertThat(played(machine, "sed -i /^four/d .ci/*; echo 'six 600 - lab six' >>.ci/*; change; ci"))
                .containsExactly("six five one");
    }

    @ParameterizedTest
    @ValueSource(strings = {"same", "new"})
    void thePlanShowsWhatCiTakesAndWhy(String machine) throws Exception {
        assertThat(played(machine, "change c; choose_seed; print_plan | awk '$5 ~ /^lab$/ { print $1, $4 }'; ci"))
                .containsExactly("always always", "three touched", "four waited", "five waited", "three four five");
    }

    @Test
    void aPauseOfTheAuthorDoesNotHideTheCommitsBeforeIt() throws Exception {
        assertThat(played("new", "LANDING_COMMITS=3; change c; pause; change; change; ci"))
                .containsExactly("three four five");
    }

    @Test
    void aTrailerNamesTheBaseExactly() throws Exception {
        assertThat(played(
                        "new",
                        "last=$(git rev-parse --short HEAD); change c; pause; BODY=CI-Base:$last change; change; ci"))
                .containsExactly("three four five");
    }

    @Test
    void aMachineThatHasRunCiNeedsNoEstimate() throws Exception {
        assertThat(played("same", "change c; pause; change; ci")).containsExactly("three four five");
    }

    @Test
    void theQueueOfAFormerReleaseIsReplaced() throws Exception {
        assertThat(played("same", "echo long >\"$ROTATION_FILE\"; change c; ci"))
                .containsExactly("three four five");
    }

    @Test
    void aStoryThatHasFailedIsTheFirstOfTheNextRun() throws Exception {
        assertThat(played("same", "FAILS=five ci; change c; ci")).containsExactly("four five one", "five three two");
    }

    @Test
    void aMachineFarBehindThePlanNamesWhatItLeavesOut() throws Exception {
        assertThat(played("same", "change b c; SLOW=150 ci; echo $CI_NOTE"))
                .containsExactly(
                        "two",
                        "WARNING: no time was left for three four. Run these by name. Touched, and still due: three.");
    }

    @Test
    void onlyAMachineFarAheadOfThePlanGoesOn() throws Exception {
        assertThat(played("new", "change; SLOW=80 ci; SLOW=70 ci"))
                .containsExactly("four five one", "four five one two three");
    }

    @Test
    void theSeedFollowsFromTheCommitUnlessItIsGiven() throws Exception {
        List<String> seeds = played("same", """
                seed() (choose_seed; printenv HOLDFAST_SEED)
                seed; seed; change; seed; HOLDFAST_SEED=7 seed; HOLDFAST_SEED=x seed
                """);

        assertThat(seeds.getFirst()).isEqualTo(seeds.get(1)).isNotEqualTo(seeds.get(2));
        assertThat(seeds.get(3)).isEqualTo("7");
        assertThat(seeds.get(4)).contains("HOLDFAST_SEED=x: a seed is a number");
    }

    @Test
    void ciRunsTheLintersThatTheQuickRunLeavesOut() throws Exception {
        String run = """
                HOLDFAST_HOME=$TOOLS
                module_dependencies() { :; }; link_modules() { :; }; stage_passed() { :; }
                maven() { echo "$*"; }; stage() { echo "stage $1"; }
                begin_row build build_with_tests; quick_run console
                """;
        List<String> linters = List.of("stage formatting", "stage scripts", "stage console-lint");

        assertThat(launcher(run).said()).contains("lint.skip", "stage console").doesNotContain(linters);
        assertThat(launcher("eval \"$(grep ^export \"$0/.ci/run\")\"\n" + run).said())
                .contains(linters)
                .doesNotContain("lint.skip");
    }

    @Test
    void classesThatErrorProneHasNotSeenAreCompiledAgain() throws Exception {
        assertThat(launcher("""
                cd "$TOOLS"; mkdir classes; touch -d yesterday classes/Seen.class; touch -d '1 hour ago' .linted
                touch classes/Unseen.class; forget_unlinted .; ls classes
                rm .linted; forget_unlinted .; ls classes
                """).said()).isEqualTo("Seen.class");
    }

    @Test
    void aChangedTestTouchesEachStoryThatRunsIt() throws Exception {
        Files.writeString(folder.resolve("stories.txt"), """
                [rotation]
                rest   9  -  junit agent *
                whole  9  -  junit-on-host agent ATest
                twin   9  -  junit agent ATest
                part   9  -  junit agent BTest#long*
                """);

        assertThat(launcher("for it in A B; do touched_stories agent/src/test/java/io/${it}Test.java | xargs; done")
                        .said()
                        .lines())
                .containsExactly("whole twin", "rest part");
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
    void eachRunOfCiHasOnlyTheMainPromiseTheAgentOnDebian13AndASliceOfPairs() throws Exception {
        assertThat(withTheRealList("echo ${SECTION[each]}; echo \"${STORY_COMMAND[agent]}\""))
                .isEqualTo("policy-table hosts agent pair pairs\njunit-on-host agent *");
    }

    @Test
    void theRotationHasTwentyMinutesOnSlowCoresAndEachStoryFitsIntoThem() throws Exception {
        int room = Integer.parseInt(withTheRealList("rotation_seconds"));

        assertThat(room).isGreaterThanOrEqualTo(20 * 60);
        assertThat(withTheRealList("printf '%s\\n' ${STORY_SECONDS[@]}").lines().map(Integer::valueOf))
                .allMatch(seconds -> seconds <= room);
    }

    @Test
    void theWholeRotationFitsIntoTwentySevenTurnsOnSlowCores() throws Exception {
        String turns = withTheRealList("""
                note_changes ''; left=$QUEUE
                for ((turns = 0; ${#left} > 0 && turns < 99; turns++)); do
                  choose_turn; note_results "$TURN" ''; left=$(except "$left" "$TURN")
                done
                echo $turns
                """);

        assertThat(Integer.parseInt(turns)).as("make stories faster").isLessThanOrEqualTo(27);
    }

    @ParameterizedTest
    @ValueSource(strings = {"manager/vms", "manager/snapshots", "agent/volume", "core/decision/request"})
    void aChangeOfEverydayWorkTouchesTheWalk(String part) throws Exception {
        assertThat(withTheRealList("touched_stories src/main/java/io/holdfast/" + part + "/A.java")
                        .lines())
                .contains("walk");
    }

    private String withTheRealList(String script) throws Exception {
        return launcher("STORY_LIST=$0/.ci/stories.txt; read_stories\n" + script)
                .said();
    }

    /** @param machine "new": each run of CI has another one */
    private List<String> played(String machine, String script) throws Exception {
        return launcher("MACHINE=" + machine + "\n" + PLAYED + script)
                .said()
                .lines()
                .toList();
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
        builder.environment().remove("HOLDFAST_SEED");
        builder.environment().remove("HOLDFAST_LINT");
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        return new Result(process.waitFor(), said);
    }
}
