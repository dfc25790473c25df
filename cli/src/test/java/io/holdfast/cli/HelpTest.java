package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.api.manual.Manual;
import io.holdfast.api.manual.Page;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.manual.ManualText;
import io.holdfast.cli.output.DisplayWidth;
import io.holdfast.cli.output.Terminal;
import io.holdfast.cli.output.Words;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code holdfast help}, with the documents of this repository. */
class HelpTest {

    private static final Map<String, String> ENVIRONMENT = Map.of("HOLDFAST_CLI_DOC", "..");

    private static Run help(String... words) {
        return Run.with(ENVIRONMENT, words);
    }

    @ParameterizedTest
    @CsvSource({
        "vMotion, one live migration at a time",
        "迁移, one live migration at a time",
        "affinity, Rules are strict",
        "亲和, Rules are strict",
        "快照, holdfast snapshot create",
        "容灾, holdfast recovery-plan recover",
        "maintenance mode, holdfast host maintenance host2 on",
        "quorum, garbd",
        "split brain, No proof"
    })
    void termOfTheTradeFindsItsSection(String term, String said) {
        assertThat(help("help", term).out().replaceAll("\\s+", " ")).contains(said);
    }

    /** The manager's HelpSiteTest asks the console's search for the same words. */
    @ParameterizedTest
    @CsvFileSource(resources = "terms.csv")
    void wordOfAnAdministratorFindsItsSection(String word, String term) {
        Manual manual = new Manual(Path.of(".."));
        Page terms = manual.page("guides/terms", "en").orElseThrow();
        Matcher row = Pattern.compile("\\*\\*" + term + "\\*\\*.*]\\((.+?)\\)").matcher(terms.text());
        assertThat(row.find()).as("terms.md has a row for it").isTrue();
        String target = terms.target(row.group(1)).orElseThrow();
        String heading = manual.page(target.replaceFirst("#.*", ""), "en").orElseThrow().sections().stream()
                .filter(section -> !target.contains("#") || target.endsWith("#" + section.anchor()))
                .findFirst()
                .orElseThrow()
                .title();

        Run run = help(("help " + word).split(" ", -1));

        assertThat(run.exitCode()).isZero();
        assertThat(run.out().lines())
                .anyMatch(line -> line.equals(heading) || line.endsWith(target.substring(target.indexOf('/') + 1)));
    }

    @Test
    void aSectionIsShownByItself() {
        assertThat(help("help", "nfs#limits").out()).startsWith("Limits\n").doesNotContain("Add an export");
        assertThat(help("help", "nfs#teapots").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void chineseIsPrintedWhereItExistsAndFitsTheTerminal() {
        String page = help("--language", "zh", "help", "nfs").out();

        assertThat(page).contains("数据存储").doesNotContain("English", "暂无中文版");
        assertThat(page.lines()).allMatch(line -> line.startsWith("    ") || DisplayWidth.of(line) <= 100);
        assertThat(help("--language", "zh", "help", "nfs#limits").out()).startsWith("限制\n");
        assertThat(help("--language", "zh", "help", "simulator").out()).startsWith("本页暂无中文版");
    }

    @Test
    void everyRowOfTermsLeadsToASection() {
        List<String> terms = Pattern.compile("(?m)^\\| \\*\\*(.+?)\\*\\*")
                .matcher(Sources.documents().get("docs/guides/terms.md"))
                .results()
                .map(row -> row.group(1))
                .toList();
        Terminal terminal = Terminal.plain(System.out);
        // One for all terms: each run of the command indexes the whole manual.
        ManualText manual = new ManualText("..", new Words("en"), terminal);

        assertThat(terms)
                .hasSizeGreaterThan(20)
                .doesNotContainAnyElementsOf(
                        Main.commands(new Holdfast(terminal, _ -> "")).keySet())
                .allSatisfy(term -> assertThat(String.join("\n", manual.about(term)))
                        .as(term)
                        .containsPattern("\\(help [a-z0-9-]+\\)\\n\\n+(?!More: )\\S"));
    }

    @ParameterizedTest
    @CsvSource({
        "vm, migrate, move",
        "vm, iso, disc",
        "volume, migrate, move",
        "rule, affinity, together",
        "rule, anti-affinity, apart"
    })
    void usualNameIsTheSameCommand(String group, String usual, String former) {
        assertThat(help(group, usual, "--help").out())
                .isEqualTo(help(group, former, "--help").out());
        assertThat(help(group, "--help").out()).contains(former + ", " + usual);
    }

    @Test
    void everyPageIsListedAndCanBeRead() {
        Run list = help("help");

        List<String> pages = Sources.documents().keySet().stream()
                .filter(file -> file.matches("docs/(?!decisions/|zh/)([a-z]+/)?[a-z-]+\\.md"))
                .map(file -> file.substring(file.lastIndexOf('/') + 1, file.length() - ".md".length()))
                .toList();
        assertThat(pages)
                .contains("installing", "alarms", "safety")
                .doesNotHaveDuplicates()
                .allSatisfy(page -> {
                    assertThat(list.out()).containsPattern("(?m)^" + page + " ");
                    assertThat(help("help", page).out()).hasSizeGreaterThan(300);
                });
    }

    /** A guide and a decision may have the same name. */
    @Test
    void aLinkToADecisionNamesATopicThatShowsIt() {
        assertThat(help("help", "safety").out().replaceAll("\\s+", " ")).contains("(help decisions/ceph)");
        assertThat(help("help", "decisions/ceph").out())
                .hasSizeGreaterThan(300)
                .isNotEqualTo(help("help", "ceph").out());
    }

    /** Alarms, settings, words of the glossary, alarms of management nodes. */
    @ParameterizedTest
    @CsvSource({
        "alarm-vm-down, should run and does not",
        "maxRestarts, further tries on the same host",
        "lease, right to write to a datastore",
        "vip-twice, both nodes hold the virtual IP",
        "Proof, can write to its disks no more"
    })
    void oneWordIsExplained(String topic, String said) {
        Run run = help("help", topic);

        assertThat(run.exitCode()).isZero();
        assertThat(run.out().replaceAll("\\s+", " ")).contains(said);
        assertThat(run.out().lines()).hasSizeLessThan(60);
    }

    @Test
    void linesFitTheTerminal() {
        assertThat(help("help", "alarms").out().lines())
                .allMatch(line -> line.length() <= 100)
                .noneMatch(line -> line.contains("](") || line.contains("**") || line.startsWith("|"));
    }

    @Test
    void aCommandIsExplainedAsByItself() {
        assertThat(help("help", "vm", "create").out())
                .isEqualTo(help("vm", "create", "--help").out())
                .contains("--memory");
    }

    /** A manager that refuses a newer database sends people to this section. */
    @Test
    void aPageWithTheNameOfACommandFollowsThatCommandsHelp() {
        assertThat(help("help", "upgrade").out())
                .startsWith(help("upgrade", "--help").out())
                .contains("\nUpdate everything\n", "\nGo back\n");
    }

    @Test
    void whatTheManualDoesNotKnowIsSaid() {
        Run run = help("help", "teapots");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("\"teapots\"", "holdfast help");
    }

    /** Reads no options of commands, and names every command all the same. */
    @Test
    void theRootListsEveryCommand() {
        Holdfast root = new Holdfast(Terminal.plain(System.out), name -> "");
        Run help = help("--help");

        assertThat(help.out()).contains("--server");
        Main.commands(root)
                .keySet()
                .forEach(name -> assertThat(help.out()).containsPattern("(?m)^  " + name + " +\\S"));
        assertThat(help().out()).isEqualTo(help.out());
    }

    @Test
    void anOptionMayStandBeforeTheCommand() {
        Run run = help("--server", "http://127.0.0.1:1", "host", "list");

        assertThat(run.exitCode()).isEqualTo(ExitCode.UNREACHABLE);
    }

    @Test
    void aMistypedCommandIsCorrected() {
        Run run = help("hots", "list");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("host");
    }
}
