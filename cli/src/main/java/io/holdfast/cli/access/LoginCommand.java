package io.holdfast.cli.access;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Words;
import io.holdfast.protocol.text.SavedText;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast login}. */
@Command(
        name = "login",
        description = {
            "Signs in at a manager, so that the next commands need no password.",
            "Root on a management node need not sign in. Programs take a token: HOLDFAST_TOKEN=… holdfast …"
        })
public final class LoginCommand implements Callable<Integer> {
    private final Holdfast root;

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "Name of the account; asked for when left out")
    private @Nullable String name;

    @Option(names = "--token", description = "Keep a token, which is asked for, instead of signing in with a password")
    private boolean token;

    public LoginCommand(Holdfast root) {
        this.root = root;
    }

    @Override
    public Integer call() throws IOException {
        Words words = new Words(root.language());
        String key = token ? ask(root, words.of("login.token"), true) : signIn(words);
        try (ApiClient api = new ApiClient(root.address(), words.language(), key)) {
            Api.Session session = api.read("/session", Api.Session::new);
            root.credentials().keep(root.address(), key);
            return root.session()
                    .done(
                            session.toString(),
                            "login.done",
                            session.name(),
                            root.address(),
                            View.instant(session.ends()));
        }
    }

    private String signIn(Words words) throws IOException {
        String account = name == null ? ask(root, words.of("login.name"), false) : name;
        String password = ask(root, words.of("login.password", account), true);
        try (ApiClient api = new ApiClient(root.address(), words.language(), "")) {
            try {
                return api.signIn(account, password, "");
            } catch (ApiException refused) {
                if (!refused.problem().code().equals("code-needed")) {
                    throw refused;
                }
                return api.signIn(account, password, ask(root, words.of("login.code"), false));
            }
        }
    }

    /** On a terminal, what is secret isn't shown; else lines are read, so that scripts can sign in. */
    public static String ask(Holdfast root, String question, boolean secret) throws IOException {
        Console console = System.console();
        if (console != null && console.isTerminal()) {
            String typed = secret
                    ? new String(Objects.requireNonNullElse(console.readPassword("%s ", question), new char[0]))
                    : Objects.requireNonNullElse(console.readLine("%s ", question), "");
            // The console has no strict decoder: it puts this character for what it can't read.
            if (typed.contains("\uFFFD")) {
                throw root.wrong("input.terminalEncoding");
            }
            return typed;
        }
        try {
            return SavedText.plain(Objects.requireNonNullElse(LINES.get().readLine(), ""));
        } catch (CharacterCodingException other) {
            throw root.wrong("input.notUtf8");
        }
    }

    private static final ThreadLocal<BufferedReader> LINES = ThreadLocal.withInitial(
            () -> new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8.newDecoder())));
}
