package io.holdfast.cli.output;

import io.holdfast.api.Api;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What the CLI says, in English or Chinese. Codes of the API (states, stages, proofs) are words too: {@code code.dead}.
 */
public final class Words {

    /** Not MessageFormat: it first loads what it knows of languages, which takes longer than the rest of a command. */
    private static final Pattern ARGUMENT = Pattern.compile("\\{([0-9])}");

    private final String language;
    private final Properties texts;
    /** Read at the first need, because most commands fail at nothing. */
    private volatile @Nullable Properties failures;

    /** @param language {@code en} or {@code zh} */
    public Words(String language) {
        this.language = language;
        texts = read("words");
    }

    private Properties read(String file) {
        Properties read = new Properties();
        String resource = "/io/holdfast/cli/" + file + "_" + language + ".properties";
        try (Reader reader = new InputStreamReader(
                Objects.requireNonNull(Words.class.getResourceAsStream(resource), resource), StandardCharsets.UTF_8)) {
            read.load(reader);
            return read;
        } catch (IOException broken) {
            throw new IllegalStateException("cannot read " + resource + " of this program", broken);
        }
    }

    /**
     * {@code zh} when the environment's locale is Chinese, else {@code en}. The order is that of POSIX, after the
     * locale that the start script has replaced.
     */
    public static String languageOf(UnaryOperator<String> environment) {
        for (String name : new String[] {"HOLDFAST_CLI_LOCALE", "LC_ALL", "LC_MESSAGES", "LANG"}) {
            String locale = environment.apply(name);
            if (!locale.isEmpty()) {
                return locale.toLowerCase(Locale.ROOT).startsWith("zh") ? "zh" : "en";
            }
        }
        return "en";
    }

    public String language() {
        return language;
    }

    /** The text of this key with its arguments. @throws IllegalArgumentException when there is no such key */
    public String of(String key, Object... arguments) {
        String text =
                texts.containsKey(key) ? texts.getProperty(key) : failures().getProperty(key);
        if (text == null) {
            throw new IllegalArgumentException("no text for " + key + " in " + language);
        }
        return arguments.length == 0
                ? text
                : ARGUMENT.matcher(text).replaceAll(found -> {
                    Object argument = arguments[Integer.parseInt(found.group(1))];
                    return Matcher.quoteReplacement(
                            argument instanceof Sentence inner ? inner.in(this) : String.valueOf(argument));
                });
    }

    /** The word for a code of the API, or the code itself when it's newer than this client. */
    public String code(String code) {
        return texts.getProperty("code." + code, code);
    }

    /** A text of the API in this language. */
    public String text(Api.Text text) {
        return text(text.text());
    }

    public String text(Api.Translations text) {
        return Printable.value(language.equals("zh") && !text.zh().isEmpty() ? text.zh() : text.en());
    }

    Properties failures() {
        Properties known = failures;
        if (known == null) {
            known = read("failures");
            failures = known;
        }
        return known;
    }

    Properties all() {
        return texts;
    }
}
