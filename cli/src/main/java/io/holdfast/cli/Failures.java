package io.holdfast.cli;

import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Credentials;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Problem;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.hosts.EnrolmentDelivery;
import io.holdfast.cli.output.Sentence;
import io.holdfast.cli.output.Terminal;
import io.holdfast.cli.output.Words;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.ParameterException;

/**
 * Tells on standard error what went wrong and what to do, and chooses the exit code. With --json as a problem document.
 */
final class Failures {

    private final Holdfast root;
    private final Terminal err;

    Failures(Holdfast root, PrintStream err) {
        this.root = root;
        this.err = Terminal.plain(err);
    }

    int wrongUsage(ParameterException wrong, String[] arguments) {
        Words words = typedLanguage(List.of(arguments), root);
        err.line("holdfast: " + UsageAdvice.message(wrong, words));
        err.line(UsageAdvice.advice(wrong, words));
        return ExitCode.USAGE;
    }

    /** The parser stops at the first mistake, which may stand before --language. */
    static Words typedLanguage(List<String> arguments, Holdfast root) {
        return Stream.of("en", "zh")
                .filter(language -> arguments.contains("--language=" + language)
                        || Collections.indexOfSubList(arguments, List.of("--language", language)) >= 0)
                .findFirst()
                .map(Words::new)
                .orElseGet(root::words);
    }

    int failed(Exception failure) {
        if (failure instanceof ParameterException wrong) {
            return wrongUsage(wrong, new String[0]);
        }
        Words words = root.words();
        if (failure instanceof ApiException refused) {
            tell(refused.problem(words), words);
            return refused.exitCode();
        }
        err.line("holdfast: " + reason(failure).in(words));
        return ExitCode.FAILED;
    }

    /** The message of these exceptions of the file system is only the path. */
    private static Sentence reason(Exception failure) {
        return switch (failure) {
            case NoSuchFileException missing -> Sentence.of("file.notFound", String.valueOf(missing.getMessage()));
            case AccessDeniedException closed -> Sentence.of("file.denied", String.valueOf(closed.getMessage()));
            case NotDirectoryException file -> Sentence.of("file.notFolder", String.valueOf(file.getMessage()));
            default -> Sentence.reason(failure);
        };
    }

    private void tell(Problem problem, Words words) {
        if (root.json()) {
            err.line(problem.document().toString());
            return;
        }

        err.line("holdfast: " + problem.title());
        line(problem.detail());
        if (!problem.field().isEmpty()) {
            line(words.of("problem.field", problem.field()));
        }
        String remedy = problem.code().equals("unreachable") && !root.serverChosen()
                ? Credentials.managerOfHost(EnrolmentDelivery.TARGET)
                        .map(manager -> words.of("problem.plainHost", manager))
                        .orElse(problem.remedy())
                : problem.remedy();
        if (!remedy.isEmpty()) {
            line(words.of("problem.remedy", remedy));
        }
    }

    private void line(String text) {
        if (!text.isEmpty()) {
            err.line("  " + text);
        }
    }
}
