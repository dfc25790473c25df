package io.holdfast.cli.client;

/** The process's environment variables and clock, handed in so that tests need not change the real ones. */
@FunctionalInterface
public interface Environment {
    /** The variable's value, or empty when it is not set. */
    String get(String name);

    /** The time that root's requests are signed with. */
    default long wallMillis() {
        return System.currentTimeMillis();
    }
}
