package io.holdfast.cli.folders;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.output.Bytes;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The quota of a folder, as options. */
final class QuotaOptions {
    @Option(names = "--max-vms", paramLabel = "COUNT|none")
    @Nullable
    String vms;

    @Option(names = "--max-cpu", paramLabel = "CORES|none")
    @Nullable
    String cpuCores;

    @Option(names = "--max-memory", paramLabel = "SIZE|none")
    @Nullable
    String memory;

    @Option(names = "--max-disk", paramLabel = "SIZE|none")
    @Nullable
    String disk;

    /** Adds those that are given to a body. */
    void put(Holdfast root, ObjectNode body) {
        put(body, "vms", vms, text -> count(root, "--max-vms", text));
        put(body, "cpuCores", cpuCores, text -> count(root, "--max-cpu", text));
        put(body, "memoryBytes", memory, text -> root.size("--max-memory", text, Bytes::ofDevice));
        put(body, "diskBytes", disk, text -> root.size("--max-disk", text, Bytes::ofDevice));
    }

    private static void put(ObjectNode body, String field, @Nullable String typed, ToLongFunction<String> number) {
        if (typed != null) {
            body.withObjectProperty("quota")
                    .put(field, typed.equals("none") ? null : Long.valueOf(number.applyAsLong(typed)));
        }
    }

    private static long count(Holdfast root, String option, String text) {
        if (!text.matches("[0-9]{1,9}")) {
            throw root.wrong("folder.quotaForm", option, text);
        }
        return Long.parseLong(text);
    }
}
