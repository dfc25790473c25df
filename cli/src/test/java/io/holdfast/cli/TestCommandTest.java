package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ./holdfast test} chooses, limits and counts its stages. Small stories of shell stand for the real ones. */
class TestCommandTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private static final String STORIES = """
            [gate]
            always  60  core/src  lab always
            [release]
            one     60  a.txt  lab one
            two     60  b.txt  lab two
            """;

    /**
     * A repository of its own, in which nothing is built. {@code suite} runs the release suite, and prints what has
     * run. The story {@code $FAILS} fails, and {@code $EDITS} changes a file.
     */
    private static final String PLAYED = """
            HOLDFAST_HOME=$TOOLS/clone
            for unneeded in require_jdk require_maven refuse_installed_modules build_stage prepare_stories; do
              eval "$unneeded() { :; }"
            done
            id() { echo 0; }
            result() {
              local bad=0; [ "$1" != "${FAILS:-}" ] || bad=1
              echo "$1 $((1 - bad)) $bad 0 1 0" >>"$RESULTS"
            }
            quick_run() { [ $# -eq 0 ] || result quick; }
            run_story() { result "$1"; [ "$1" != "${EDITS:-}" ] || echo more >>a.txt; }
            change() {
              echo more >>a.txt; git add -A
              git -c user.name=t -c user.email=t@localhost -c commit.gpgsign=false commit -q -m change
            }
            suite() { : >"$RESULTS"; (command_test --all) >"$TOOLS/said" || true; cut -d' ' -f1 "$RESULTS" | xargs; }
            mkdir "$HOLDFAST_HOME"; cd "$HOLDFAST_HOME"; git init -q; change
            """;

    @TempDir
    private Path folder = Path.of("");

    private record Result(int exitCode, String said) {}

    @BeforeEach
    void writeStories() throws IOException {
        Files.writeString(folder.resolve("stories.txt"), STORIES);
    }

    @Test
    void theGateRunsItsOwnStoriesWhateverHasChanged() throws Exception {
        assertThat(played("change; stage() { :; }; result build; run_gate; cut -d' ' -f1 \"$RESULTS\""))
                .containsExactly("build", "always");
    }

    @Test
    void theGateComputesBesideItsWaitingStoriesAndBeforeTheOthers() throws Exception {
        Files.writeString(folder.resolve("stories.txt"), """
                [gate]
                upgrade        9  -  lab upgrade
                every-command  9  -  lab every-command
                hosts          9  -  lab hosts
                """);

        assertThat(played("""
                stage() { until [ "$1" != images ] || grep -q ^hosts "$RESULTS"; do sleep 0.05; done; result "$1"; }
                run_story() { until [ "$1" != hosts ] || grep -q ^every "$RESULTS"; do sleep 0.05; done; result "$1"; }
                result build; run_gate; cut -d' ' -f1 "$RESULTS"
                """)).containsExactly("build", "preparation", "every-command", "hosts", "images", "upgrade");
    }

    @Test
    void theReleaseSuiteGoesOnWithWhatHasNotPassed() throws Exception {
        List<String> said = played("FAILS=one suite; grep Left ../said; suite; suite; cat ../said");

        assertThat(said.get(0)).isEqualTo("quick always one two");
        assertThat(said.get(1)).contains("3 of 4 parts have passed").endsWith("Left: one");
        assertThat(said.subList(2, 4)).containsExactly("one", "");
        assertThat(said.get(4)).startsWith("The whole release suite has passed");
    }

    @Test
    void aResultCountsOnlyForTheCodeThatItWasMadeWith() throws Exception {
        assertThat(
                        played(
                                "EDITS=one suite; suite; git checkout -q a.txt; suite; touch new.txt; FAILS=quick suite; suite"))
                .containsExactly(
                        "quick always one two", "quick always one two", "one two", "quick always one two", "quick");
    }

    @Test
    void theSeedFollowsFromTheCommitUnlessItIsGiven() throws Exception {
        List<String> seeds = played("""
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
                [release]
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
                .contains("late has passed the run's remaining time")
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
                [gate]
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
        assertThat(holdfast("--plan", "--all", "--fast").said().lines().filter(line -> line.startsWith("Stories:")))
                .singleElement(InstanceOfAssertFactories.STRING)
                .contains(" opentofu ")
                .doesNotContain("policy-table");
    }

    @Test
    void theGateHasTheMainJobOnEachStorageWithPairSiteUpgradeAndBrowser() throws Exception {
        assertThat(holdfast("--plan").said().lines().map(line -> line.split(" ", 2)[0]))
                .contains("main-ceph", "main-nfs", "san-lock-out", "pair", "switch-over", "upgrade", "buttons")
                .doesNotContain("opentofu");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"manager/compute/vms", "manager/compute/snapshots", "agent/volume", "core/decision/request"})
    void aChangeOfEverydayWorkTouchesTheWalk(String part) throws Exception {
        assertThat(withTheRealList("touched_stories src/main/java/io/holdfast/" + part + "/A.java")
                        .lines())
                .contains("walk");
    }

    private String withTheRealList(String script) throws Exception {
        return launcher("STORY_LIST=$0/.ci/stories.txt; read_stories\n" + script)
                .said();
    }

    private List<String> played(String script) throws Exception {
        return launcher(PLAYED + script).said().lines().toList();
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
