package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.api.manual.Manual;
import io.holdfast.api.manual.Page;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A Chinese page says what today's English page says, as far as a machine can tell. */
class TranslationsTest {
    private static final Map<String, String> DOCUMENTS = Sources.documents();
    private static final Manual MANUAL = new Manual(Path.of(".."));

    static Stream<String> translations() {
        return DOCUMENTS.keySet().stream().filter(file -> file.startsWith("docs/zh/") || file.equals("README.zh.md"));
    }

    @ParameterizedTest
    @MethodSource("translations")
    void itIsNotStale(String file) throws NoSuchAlgorithmException {
        String english = page(file, "en").file();
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(text(english).getBytes(StandardCharsets.UTF_8));

        assertThat(text(file).lines().findFirst())
                .withFailMessage(
                        "%s has changed since it was translated. Bring %s up to it, and then type:"
                                + " packaging/translation.py %s",
                        english, file, file)
                .hasValue("<!-- English: " + HexFormat.of().formatHex(hash, 0, 8) + " -->");
    }

    @ParameterizedTest
    @MethodSource("translations")
    void itHasTheSameHeadingsExamplesLinksAndCodes(String file) {
        Page english = page(file, "en");
        Page chinese = page(file, "zh");

        assertThat(chinese.isTranslation()).as("it has as many headings").isTrue();
        assertThat(chinese.sections().stream().map(Page.Section::level).toList())
                .as("levels of the headings")
                .isEqualTo(english.sections().stream().map(Page.Section::level).toList());
        assertThat(examples(chinese)).as("code blocks").isEqualTo(examples(english));
        assertThat(links(chinese)).as("links").hasSameElementsAs(links(english));
        assertThat(codes(chinese)).as("entries that begin with a code").isEqualTo(codes(english));
    }

    /** Markdown does not close bold letters between punctuation and a Chinese character. */
    @ParameterizedTest
    @MethodSource("translations")
    void itsBoldLettersAreClosed(String file) {
        var tables = List.of(TablesExtension.create());
        Parser parser = Parser.builder().extensions(tables).build();
        String html = HtmlRenderer.builder()
                .extensions(tables)
                .build()
                .render(parser.parse(page(file, "zh").text()));

        assertThat(found(html.replaceAll("(?s)<code.*?</code>", ""), "(.{0,20}\\*\\*.{0,20})"))
                .as("put the punctuation behind the closing **")
                .isEmpty();
    }

    private static Page page(String file, String language) {
        return Manual.pathOf(file)
                .flatMap(path -> MANUAL.page(path, language))
                .orElseThrow(() -> new AssertionError(file + " has no English page. Move it along, or delete it."));
    }

    private static String text(String file) {
        return DOCUMENTS.getOrDefault(file, "");
    }

    private static List<String> examples(Page page) {
        return found(page.text(), "(?sm)^( *```.*?^ *```)");
    }

    /** Without that from one README to the other. */
    private static List<String> links(Page page) {
        return found(page.text(), "]\\(([^)]+)\\)").stream()
                .map(link -> page.target(link).orElse(link.replace("../", "")))
                // A picture may show the console in Chinese.
                .map(target -> target.replace("-zh-dark.webp", ".webp"))
                .filter(target -> !target.equals(page.path()))
                .toList();
    }

    private static List<String> codes(Page page) {
        return found(page.text(), "(?m)^(?:\\*\\*|\\| )`([a-zA-Z.-]+)`(?:\\*\\*| \\|)");
    }

    private static List<String> found(String text, String pattern) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(each -> each.group(1))
                .toList();
    }
}
