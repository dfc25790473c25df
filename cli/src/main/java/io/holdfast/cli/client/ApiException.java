package io.holdfast.cli.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;

/** The server could not be reached, or it answered with a problem. */
public final class ApiException extends RuntimeException {

    private static final long serialVersionUID = 1;
    private static final int UNAVAILABLE = 503;

    private final transient Problem problem;
    private final int exitCode;

    private ApiException(Problem problem, int exitCode, String message) {
        super(message);
        this.problem = problem;
        this.exitCode = exitCode;
    }

    public static ApiException refused(Problem problem) {
        return new ApiException(problem, ExitCode.ofHttpStatus(problem.status()), problem.title());
    }

    /** Followed by nobody: what was asked has gone over the network plainly, and is not to go there again and again. */
    static ApiException elsewhere(URI server, String location) {
        String address = location.replaceFirst("/api/v1/.*", "");
        Problem problem = new Problem(
                0,
                "the manager at " + server + " wants to be asked over HTTPS",
                "",
                "",
                "Use --server " + address + ", or set HOLDFAST_SERVER to it.",
                "https-wanted");
        return new ApiException(problem, ExitCode.REFUSED, problem.title());
    }

    static ApiException unreachable(URI server, Exception cause) {
        return unreachable(server, cause, "");
    }

    /** The same for a request that changes something. Only a refused connection shows that it has not arrived. */
    static ApiException changeUnanswered(URI server, IOException cause) {
        String doubt = " The request may have been accepted: see \"holdfast task list\" before you repeat it.";
        return unreachable(server, cause, cause instanceof ConnectException ? "" : doubt);
    }

    private static ApiException unreachable(URI server, Exception cause, String more) {
        String reason = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        Problem problem = new Problem(
                0,
                "no manager answers at " + server,
                "The connection failed: " + reason + "." + more,
                "",
                "Check that the manager runs there, or name another address with --server URL or HOLDFAST_SERVER.",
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
