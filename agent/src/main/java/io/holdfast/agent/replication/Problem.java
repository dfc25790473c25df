package io.holdfast.agent.replication;

import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What is wrong at present, for a status. Each change is logged once. */
final class Problem {
    private static final Logger LOG = LoggerFactory.getLogger(Problem.class);
    private static final int MOST_LETTERS = 400;

    private final String subject;
    private volatile String text = "";

    Problem(String subject) {
        this.subject = subject;
    }

    static String of(Exception failure) {
        String all = Objects.requireNonNullElse(failure.getMessage(), inWords(failure));
        return all.substring(0, Math.min(all.length(), MOST_LETTERS));
    }

    /** Such as "no route to host": the socket library gives some failures no message. */
    private static String inWords(Exception failure) {
        return failure.getClass()
                .getSimpleName()
                .replaceFirst("Exception$", "")
                .replaceAll("(?<=[a-z])(?=[A-Z])", " ")
                .toLowerCase(Locale.ROOT);
    }

    void is(Exception failure) {
        if (!of(failure).equals(text)) {
            text = of(failure);
            LOG.warn("{}: {}", subject, text, failure instanceof IOException ? null : failure);
        }
    }

    void over() {
        if (!text.isEmpty()) {
            text = "";
            LOG.info("{} works again", subject);
        }
    }

    String text() {
        return text;
    }
}
