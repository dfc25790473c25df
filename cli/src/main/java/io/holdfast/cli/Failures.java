package io.holdfast.cli;

import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Credentials;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Problem;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.hosts.EnrolmentDelivery;
import io.holdfast.cli.output.Terminal;
import io.holdfast.cli.output.Words;
import java.io.PrintStream;
import picocli.CommandLine;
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
        CommandLine command = wrong.getCommandLine();
        err.line("holdfast: " + UsageAdvice.message(wrong));
        if (UsageAdvice.synonym(wrong).orElse(null) instanceof String meant) {
            err.line("Did you mean: " + meant + "?");
        } else if (UsageAdvice.misleads(wrong)
                || !CommandLine.UnmatchedArgumentException.printSuggestions(wrong, err.out())) {
            err.line("See: " + command.getCommandSpec().qualifiedName() + " --help");
        }
        return ExitCode.USAGE;
    }

    int failed(Exception failure) {
        if (failure instanceof ParameterException wrong) {
            return wrongUsage(wrong, new String[0]);
        }
        if (failure instanceof ApiException refused) {
            tell(refused.problem());
            return refused.exitCode();
        }
        err.line("holdfast: " + (failure.getMessage() == null ? failure.toString() : failure.getMessage()));
        return ExitCode.FAILED;
    }

    private void tell(Problem problem) {
        if (root.json()) {
            err.line(problem.document().toString());
            return;
        }
        Words words = new Words(root.language());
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
