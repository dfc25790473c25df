package io.holdfast.core.cpu;

/** The instruction set of a cluster's hosts and guests. */
public enum Architecture {
    X86_64("x86_64"),
    AARCH64("aarch64");

    private final String code;

    Architecture(String code) {
        this.code = code;
    }

    /** As {@code uname -m} prints it. */
    public String code() {
        return code;
    }
}
