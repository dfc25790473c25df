package io.holdfast.cli.output;

import java.io.IOException;

/** Work has failed in code that doesn't know the user's language. */
public final class Failure extends IOException implements Sentence.Carrier {
    private static final long serialVersionUID = 1;

    private final transient Sentence sentence;

    /** @param key of the text that says what is wrong and what to do */
    public Failure(String key, Object... arguments) {
        sentence = Sentence.of(key, arguments);
    }

    public Failure(Throwable cause, String key, Object... arguments) {
        super(cause);
        sentence = Sentence.of(key, arguments);
    }

    @Override
    public Sentence sentence() {
        return sentence;
    }

    @Override
    public String getMessage() {
        return sentence.english();
    }
}
