package io.holdfast.supervisor.node;

/** Which version of Holdfast this process is. */
public final class ProductVersion {

    private static final String RUNNING = System.getProperty("holdfast.version", "unknown");

    private ProductVersion() {}

    /** As its start script has read it from the installation or the checkout. */
    public static String running() {
        return RUNNING;
    }
}
