package io.holdfast.cli.client;

import io.holdfast.cli.output.Sentence;
import io.holdfast.cli.output.Words;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The server could not be reached, or it answered with a problem. */
public final class ApiException extends RuntimeException {

    private static final long serialVersionUID = 1;
    private static final int UNAVAILABLE = 503;

    private final transient Problem problem;
    private final int exitCode;
    private transient @Nullable Function<Words, Problem> wording;

    private ApiException(Problem problem, int exitCode, String message) {
        super(message);
        this.problem = problem;
        this.exitCode = exitCode;
    }

    public static ApiException refused(Problem problem) {
        return new ApiException(problem, ExitCode.ofHttpStatus(problem.status()), problem.title());
    }

    /** A refusal of this program, made where the language of who has asked is not known. */
    public static ApiException refused(Function<Words, Problem> wording) {
        ApiException refused = refused(wording.apply(new Words("en")));
        refused.wording = wording;
        return refused;
    }

    /** Followed by nobody: what was asked has gone over the network plainly, and is not to go there again and again. */
    static ApiException elsewhere(URI server, String location, Words words) {
        String address = location.replaceFirst("/api/v1/.*", "");
        Problem problem = new Problem(
                0,
                words.of("server.wantsHttps", server),
                "",
                "",
                words.of("server.wantsHttpsRemedy", address),
                "https-wanted");
        return new ApiException(problem, ExitCode.REFUSED, problem.title());
    }

    static ApiException unreachable(URI server, Exception cause, Words words) {
        return unreachable(server, cause, false, words);
    }

    /** The same for a request that changes something. Only a refused connection shows that it has not arrived. */
    static ApiException changeUnanswered(URI server, IOException cause, Words words) {
        return unreachable(server, cause, !(cause instanceof ConnectException), words);
    }

    private static ApiException unreachable(URI server, Exception cause, boolean inDoubt, Words words) {
        String reason = cause.getMessage() == null
                ? cause.getClass().getSimpleName()
                : Sentence.reason(cause).in(words);
        Problem problem = new Problem(
                0,
                words.of("server.silent", server),
                inDoubt ? words.of("server.changeInDoubt", reason) : words.of("server.connectionFailed", reason),
                "",
                words.of("server.silentRemedy"),
                "unreachable");
        ApiException exception = new ApiException(problem, ExitCode.UNREACHABLE, problem.title());
        exception.initCause(cause);
        return exception;
    }

    /** Another server than a manager did not answer. */
    public static ApiException unanswered(Problem problem) {
        return new ApiException(problem, ExitCode.UNREACHABLE, problem.title());
    }

    /** What went wrong, for people and programs. */
    public Problem problem() {
        return problem;
    }

    /** The same in this language, unless a server has worded it. */
    public Problem problem(Words words) {
        return wording == null ? problem : wording.apply(words);
    }

    /** One of {@link ExitCode}. */
    public int exitCode() {
        return exitCode;
    }

    /** The node that was asked does not lead, and has taken nothing in. */
    boolean standsBy() {
        return problem().code().equals("not-leader");
    }

    /** As while the leader changes. */
    public boolean leaderAway() {
        return standsBy() || exitCode == ExitCode.UNREACHABLE;
    }

    /** The leader is away, or is stopping or too busy to take a request in. */
    public boolean passes() {
        return leaderAway() || problem().status() == UNAVAILABLE;
    }

    /** Nothing was done yet, and it will be when another person asks for the same. */
    public boolean waitsForSecondPerson() {
        return problem().code().equals("second-person");
    }
}
