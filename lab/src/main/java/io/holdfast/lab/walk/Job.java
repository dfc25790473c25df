package io.holdfast.lab.walk;

import io.holdfast.lab.system.LabException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The requests and waits of one step. After a refusal it can go on where it stood, as a person would. */
final class Job {
    private final List<Runnable> parts = new ArrayList<>();
    private int next;

    private int acceptedAfter = 1;

    /** Done when the work has been accepted, or refused. */
    final CompletableFuture<Void> asked = new CompletableFuture<>();

    /** The manager has not accepted a request. */
    static final class Refused extends RuntimeException {
        Refused(LabException cause) {
            super("refused: " + cause.getMessage(), cause);
        }
    }

    /** What was accepted has ended without its result, and says so. */
    static final class BrokenOff extends RuntimeException {
        BrokenOff(String why) {
            super(why);
        }
    }

    /** A request. An error of the server, or no answer, is no refusal. */
    Job ask(Runnable request) {
        return then(() -> {
            try {
                request.run();
            } catch (LabException e) {
                if (String.valueOf(e.getMessage())
                        .matches("(?s)the manager (does not answer|answered \\S+ \\S+ with 500).*")) {
                    throw e;
                }
                throw new Refused(e);
            }
        });
    }

    Job then(Runnable part) {
        parts.add(part);
        return this;
    }

    /** The work counts as accepted only after the parts so far, and not after the first. */
    Job accepted() {
        acceptedAfter = parts.size();
        return this;
    }

    /** Does what is left. What broke off begins anew at the next call. */
    void run() {
        try {
            for (; next < parts.size(); next++) {
                parts.get(next).run();
                if (next + 1 >= acceptedAfter) {
                    asked.complete(null);
                }
            }
        } catch (BrokenOff e) {
            next = 0;
            throw e;
        } finally {
            asked.complete(null);
        }
    }

    boolean begun() {
        return next > 0;
    }
}
