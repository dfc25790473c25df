package io.holdfast.agent.system;

/** A processor architecture that Holdfast runs on, with the numbers of Linux that differ there. */
public enum Architecture {
    X86_64("x86_64", 0x4000, 0xc000003e),
    AARCH64("aarch64", 0x10000, 0xc00000b7);

    private final String word;
    /** O_DIRECT. On each of the two, the other's value means O_DIRECTORY. */
    final int directIo;
    /** How seccomp names it. */
    final int audit;

    Architecture(String word, int directIo, int audit) {
        this.word = word;
        this.directIo = directIo;
        this.audit = audit;
    }

    /** @throws IllegalStateException it is another one, where any number could mean something else */
    public static Architecture host() {
        return ofJava(System.getProperty("os.arch"));
    }

    static Architecture ofJava(String name) {
        return switch (name) {
            case "amd64" -> X86_64;
            case "aarch64" -> AARCH64;
            default -> throw new IllegalStateException("a host must be x86_64 or aarch64, and this one is " + name);
        };
    }

    /** As Linux, QEMU and libvirt spell it. */
    public String word() {
        return word;
    }
}
