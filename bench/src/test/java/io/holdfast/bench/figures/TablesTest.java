package io.holdfast.bench.figures;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TablesTest {

    @TempDir
    Path home;

    @Test
    void theTablesOfTheManualAreThoseOfTheKeptResults() throws IOException {
        Tables tables = new Tables(Path.of(".."));

        assertThat(tables.pages(tables.results()))
                .hasSizeGreaterThan(1)
                .allSatisfy((page, text) ->
                        assertThat(page).as("type ./holdfast bench tables").hasContent(text));
    }

    @Test
    void aFreshResultReplacesTheKeptOne() throws Exception {
        Path page = checkout();
        assertThat(new Tables(home).run(List.of())).isZero();
        assertThat(page).content().contains("| 3 | 1.0 / 2.0 / 3.0 s |", "- `lab bench one`\n  (busy)\n");

        assertThat(take("{\"hang\": {\"millis\": [4000, 1500, 9000, 2000]}}")).isZero();

        assertThat(page)
                .content()
                .startsWith("before\n")
                .contains("| 4 | 1.5 / 3.0 / 9.0 s |")
                .contains("- `lab bench one`\n\n")
                .endsWith("after\n");
        Tables tables = new Tables(home);
        assertThat(tables.results().values())
                .singleElement()
                .matches(result -> result.commit().matches("[0-9a-f]{8}"));
        assertThat(page).hasContent(tables.pages(tables.results()).get(page));
    }

    @Test
    void aResultThatLacksAFigureChangesNothing() throws Exception {
        Path page = checkout();

        assertThat(take("{\"hang\": {\"millis\": []}}")).isEqualTo(2);

        assertThat(page).content().contains("stale");
        assertThat(home.resolve("bench/figures/one.json")).content().contains("abc");
    }

    @Test
    void twoResultsGiveARatioAndBothAreNamed() throws Exception {
        Path page = checkout();
        write("bench/figures/tables.txt", "t\n| {one/two:hang/millis:median} |\n");
        write("bench/figures/two.json", """
                {"command": "lab bench two", "commit": "def", "day": "2026-01-01", "machine": "quiet",
                 "result": {"hang": {"millis": [9000, 8000, 1000]}}}
                """);

        assertThat(new Tables(home).run(List.of())).isZero();

        assertThat(page).content().contains("| 0.25 |", "lab bench one", "lab bench two");
    }

    private int take(String json) throws IOException {
        return new Tables(home).run(List.of("one", write("fresh.json", json).toString(), "quiet"));
    }

    private Path checkout() throws IOException, InterruptedException {
        String commit = "git init -q && git -c user.name=t -c user.email=t@example.com commit -q --allow-empty -m t";
        Process git =
                new ProcessBuilder("sh", "-c", commit).directory(home.toFile()).start();
        assertThat(git.waitFor()).isZero();
        write("bench/figures/tables.txt", "t\n| {one:hang/millis:count} | {one:hang/millis:min/median/max:1} s |\n");
        write("bench/figures/one.json", """
                {"command": "lab bench one", "commit": "abc", "day": "2026-01-01", "machine": "busy",
                 "result": {"hang": {"millis": [2000, 3000, 1000]}}}
                """);
        return write("docs/reference/page.md", "before\n<!-- figures:t -->\nstale\n<!-- /figures -->\nafter\n");
    }

    private Path write(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }
}
