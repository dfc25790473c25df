package io.holdfast.provider.schema;

/** Why something is not done. OpenTofu shows it as an error. */
public final class Refusal extends RuntimeException {
    private final String headline;

    /** @param text what is wrong, and what to do */
    public Refusal(String headline, String text) {
        super(text);
        this.headline = headline;
    }

    public String headline() {
        return headline;
    }
}
