package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** Options that make a guest fast or large; those not given are not sent. */
class VmTuning {
    @Option(names = "--fast", negatable = true, description = "Queues by cores, and a balloon; default for a new VM")
    @Nullable
    Boolean fast;

    @Option(names = "--huge-pages", negatable = true, description = "Memory in pages of 2 MiB, never overcommitted")
    @Nullable
    Boolean hugePages;

    @Option(names = "--numa-nodes", paramLabel = "N", description = "The nodes that the guest sees, 1 to 8")
    @Nullable
    Integer numaNodes;

    @Option(
            names = "--max-cpu",
            paramLabel = "CORES",
            description = "It can grow to so many while it runs; 0: it can't")
    @Nullable
    Integer maxCpuCores;

    @Option(
            names = "--max-memory",
            paramLabel = "SIZE",
            converter = Size.class,
            description = "The same for its memory, in steps of 128MiB")
    @Nullable
    Long maxMemoryBytes;

    /** A size with its unit, or 0. */
    static final class Size implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return text.equals("0") ? 0 : Bytes.ofDevice(text);
        }
    }

    Api.Tuning tuning() {
        return new Api.Tuning()
                .fast(fast)
                .hugePages(hugePages)
                .numaNodes(numaNodes)
                .maxCpuCores(maxCpuCores)
                .maxMemoryBytes(maxMemoryBytes);
    }

    /** Empty: the manager is too old to tell. */
    static String shown(Session session, Api.Tuning tuning) {
        if (!tuning.exists()) {
            return "";
        }
        List<String> parts =
                new ArrayList<>(List.of(session.words().of(tuning.fast() ? "tuning.fast" : "tuning.plain")));
        if (tuning.hugePages()) {
            parts.add(session.words().of("tuning.hugePages"));
        }
        if (tuning.numaNodes().orElse(1) > 1) {
            parts.add(session.words().of("tuning.numaNodes", tuning.numaNodes().orElse(1)));
        }
        if (tuning.maxCpuCores().orElse(0) > 0) {
            parts.add(session.words().of("tuning.maxCores", tuning.maxCpuCores().orElse(0)));
        }
        if (tuning.maxMemoryBytes().orElse(0) > 0) {
            parts.add(session.words()
                    .of("tuning.maxMemory", Bytes.text(tuning.maxMemoryBytes().orElse(0))));
        }
        return String.join(", ", parts);
    }
}
