package io.holdfast.cli.command;

import io.holdfast.api.ApiObject;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Credentials;
import io.holdfast.cli.client.Environment;
import io.holdfast.cli.output.Sentence;
import io.holdfast.cli.output.Terminal;
import io.holdfast.cli.output.Words;
import io.holdfast.protocol.text.SavedText;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The root of all commands: the options that each of them takes, and the session made from them. */
@Command(
        name = "holdfast",
        mixinStandardHelpOptions = true,
        version = "holdfast ${sys:holdfast.version:-unknown}",
        scope = ScopeType.INHERIT,
        sortOptions = false,
        description = "Works with a Holdfast manager over its REST API.",
        footerHeading = "%n",
        footer = "holdfast help lists the pages of the manual.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done",
            "1:the server failed, or something unforeseen",
            "2:the command line is wrong",
            "3:what was named does not exist",
            "4:refused: invalid, or in conflict with the present state",
            "5:no manager answers at the address",
            "6:done, and something is not well: see what was printed",
            "7:a record is signed, but another version must verify it"
        })
public final class Holdfast implements Runnable {

    private static final String DEFAULT_SERVER = "https://127.0.0.1:7480";

    private final Terminal terminal;
    private final Environment environment;
    private final LongSupplier wallMillis;
    private Consumer<ApiException> reporter = failure -> warn(failure.problem().title());

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--server",
            paramLabel = "URL",
            scope = ScopeType.INHERIT,
            description = "The manager's address. Default: HOLDFAST_SERVER, or " + DEFAULT_SERVER)
    private @Nullable String server;

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print the API's JSON unchanged")
    private boolean json;

    @Option(
            names = "--language",
            paramLabel = "en|zh",
            scope = ScopeType.INHERIT,
            description = "Language of the output. Default: from LC_ALL or LANG")
    private @Nullable String language;

    /** Hidden: the manager's refusal names it where it can help. */
    @Option(
            names = "--break-glass",
            paramLabel = "REASON",
            scope = ScopeType.INHERIT,
            hidden = true,
            description = "Root does alone what takes two people. The audit keeps the reason, and an alarm shows it")
    private String emergency = "";

    public Holdfast(Terminal terminal, Environment environment) {
        this.terminal = terminal;
        wallMillis = () -> environment.wallMillis();
        // A secret often comes from a file, by $(cat FILE), which leaves a byte order mark and a carriage return.
        this.environment = name -> SavedText.plain(environment.get(name)).replaceFirst("\n+\\z", "");
    }

    @Override
    public void run() {
        commandLine().usage(terminal.out());
    }

    /** What a command works with; refuses a wrong global option. */
    public Session session() {
        Words words = new Words(language());
        URI manager = address();
        boolean chosen = serverChosen();
        URI leader = chosen ? null : Credentials.virtualAddress();
        ApiClient api = new ApiClient(manager, words.language(), credentials().of(manager), leader)
                .breakingGlass(emergency)
                .signingBy(wallMillis)
                .warningBy(warning -> {
                    if (json) {
                        warnProgram(warning);
                    } else {
                        warn(words.text(warning));
                    }
                });
        return new Session(
                terminal, api.preferring(chosen ? null : credentials().socket(manager)), words, json);
    }

    public boolean serverChosen() {
        return server != null || !environment("HOLDFAST_SERVER").isEmpty();
    }

    public String language() {
        String chosen = Optional.ofNullable(language).orElseGet(() -> Words.languageOf(environment::get));
        if (!chosen.equals("en") && !chosen.equals("zh")) {
            throw wrong("language.unknown", chosen);
        }
        return chosen;
    }

    /** The environment variable's value, or empty. */
    public String environment(String name) {
        String value = environment.get(name);
        if (value.contains("\uFFFD")) {
            throw wrong("input.variableEncoding", name);
        }
        return value;
    }

    /** A file that an option names. */
    public String text(Path file) {
        try {
            return SavedText.read(file);
        } catch (NoSuchFileException missing) {
            throw wrong("file.missing", file);
        } catch (AccessDeniedException closed) {
            throw wrong("file.closed", file);
        } catch (IOException unreadable) {
            throw wrong("file.unreadable", file, Sentence.reason(unreadable));
        }
    }

    /** @param what the option or argument that has this size */
    public long size(String what, String text, ToLongFunction<String> parser) {
        try {
            return parser.applyAsLong(text);
        } catch (IllegalArgumentException noSize) {
            throw wrong("about", what, Sentence.reason(noSize));
        }
    }

    public boolean json() {
        return json;
    }

    /** In the user's language, also while --language is wrong. */
    public Words words() {
        return new Words(language != null && language.matches("en|zh") ? language : Words.languageOf(environment::get));
    }

    /**
     * A mistake on the command line: exit code 2, with the usage line of the command.
     *
     * @param key of the text that says what is wrong and what to do, as a rule in {@code failures_en.properties}
     */
    public ParameterException wrong(String key, Object... arguments) {
        return wrong(words().of(key, arguments));
    }

    private ParameterException wrong(String message) {
        CommandLine.ParseResult typed = commandLine().getParseResult();
        return new ParameterException(
                typed == null ? commandLine() : typed.asCommandLineList().getLast(), message);
    }

    /** Says on standard error what a person should know. Programs expect only JSON there. */
    public void warn(String message) {
        if (!json()) {
            commandLine().getErr().println("holdfast: " + message);
        }
    }

    /** The same for a program: one line of JSON, beside the answer on standard output. */
    public void warnProgram(ApiObject what) {
        commandLine().getErr().println(what);
    }

    /** Tells of a failure as at the end of a command, for one that goes on. */
    public void report(ApiException failure) {
        reporter.accept(failure);
    }

    public void reportBy(Consumer<ApiException> other) {
        reporter = other;
    }

    private CommandLine commandLine() {
        return spec == null ? new CommandLine(this) : spec.commandLine();
    }

    public Terminal terminal() {
        return terminal;
    }

    public Credentials credentials() {
        return new Credentials(environment);
    }

    /** The manager that is asked. */
    public URI address() {
        String fromEnvironment = environment.get("HOLDFAST_SERVER");
        String text = server != null ? server : fromEnvironment.isEmpty() ? DEFAULT_SERVER : fromEnvironment;
        try {
            URI address = new URI(text);
            boolean http = "http".equals(address.getScheme()) || "https".equals(address.getScheme());
            if (http && address.getHost() != null) {
                return address;
            }
        } catch (URISyntaxException noAddress) {
            throw wrong("server.addressBroken", text, noAddress.getReason());
        }
        throw wrong("server.addressForm", text, DEFAULT_SERVER);
    }
}
