package io.holdfast.cli.clusters;

import io.holdfast.api.Api;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Bytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** The memory that the hosts of a cluster keep for themselves. */
class HostMemoryOptions {
    @Option(
            names = "--host-memory",
            paramLabel = "SIZE",
            converter = Size.class,
            description = "Memory that each host keeps for itself (default 2GiB)")
    @Nullable
    Long fixedBytes;

    @Option(names = "--host-memory-percent", paramLabel = "N", description = "And this share of its memory (default 2)")
    @Nullable
    Integer sharePercent;

    @Option(
            names = "--host-memory-per-vm",
            paramLabel = "SIZE",
            converter = Size.class,
            description = "And this for each VM (default 128MiB)")
    @Nullable
    Long perVmBytes;

    @Option(
            names = "--host-memory-services",
            paramLabel = "true|false",
            arity = "1",
            description = "And what a manager and Ceph need, where they are set up (default true)")
    @Nullable
    Boolean services;

    /** A size, or 0. */
    static final class Size implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return text.equals("0") ? 0 : Bytes.parse(text);
        }
    }

    Api.HostMemory hostMemory() {
        return new Api.HostMemory()
                .fixedBytes(fixedBytes)
                .sharePercent(sharePercent)
                .perVmBytes(perVmBytes)
                .services(services);
    }

    static String shown(Session session, Api.HostMemory memory) {
        if (!memory.exists()) {
            return "";
        }
        return session.words()
                .of(
                        memory.services() ? "cluster.hostMemoryWithServices" : "cluster.hostMemory",
                        Bytes.text(memory.fixedBytes().orElse(0)),
                        View.text(memory.sharePercent()),
                        Bytes.text(memory.perVmBytes().orElse(0)));
    }
}
