package io.holdfast.lab.sizes;

import io.holdfast.cli.output.Terminal;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** One case of {@link SizesBench}. Each gets a lab of its own. */
interface SizesCase {
    /**
     * @param well nothing but time went wrong
     * @param inTime the case keeps its limit
     * @param verdict the figure beside its limit, in a few words
     * @param more further fields of the case's JSON
     */
    record Result(List<Long> millis, boolean well, boolean inTime, String verdict, Map<String, Object> more) {
        /** Of a case that throws when anything else goes wrong. */
        Result(List<Long> millis, boolean inTime, String verdict, Map<String, Object> more) {
            this(millis, true, inTime, verdict, more);
        }

        boolean holds() {
            return well && inTime;
        }
    }

    /** As in {@code --cases}. */
    String name();

    /** Runs before the lab's namespaces are made, so it can download packages. */
    default void prepare() throws IOException {}

    /** Runs in the lab's namespaces, where nothing is built yet. */
    Result measure(int trials, Terminal terminal) throws IOException, InterruptedException;
}
