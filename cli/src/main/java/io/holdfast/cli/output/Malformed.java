package io.holdfast.cli.output;

/** A text does not have the form that is needed, such as that of a size. */
public final class Malformed extends IllegalArgumentException implements Sentence.Carrier {
    private static final long serialVersionUID = 1;

    private final transient Sentence sentence;

    /** @param key of the text that says what is wrong and what to do */
    public Malformed(String key, Object... arguments) {
        sentence = Sentence.of(key, arguments);
    }

    public Malformed(Throwable cause, String key, Object... arguments) {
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
