package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** Options that limit a VM's disks and network cards; those not given are not sent. */
final class VmLimits {
    @Option(names = "--disk-iops", paramLabel = "N", description = "Requests a second for each disk; 0: no limit")
    @Nullable
    Long diskIops;

    @Option(
            names = "--disk-rate",
            paramLabel = "SIZE",
            converter = Rate.class,
            description = "Bytes a second for each disk, such as 100MiB; 0: no limit")
    @Nullable
    Long diskRate;

    @Option(
            names = "--network-rate",
            paramLabel = "SIZE",
            converter = Rate.class,
            description = "Bytes a second for each adapter, in each direction; 0: no limit")
    @Nullable
    Long networkRate;

    /** Bytes in a second. */
    static final class Rate implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return Bytes.ofRate(text);
        }
    }

    Api.@Nullable IoLimits given() {
        return Given.object(new Api.IoLimits()
                .diskIops(diskIops)
                .diskBytesPerSecond(diskRate)
                .networkBytesPerSecond(networkRate));
    }

    /** Empty: there are none. */
    static String shown(Session session, Api.IoLimits limits) {
        long iops = limits.diskIops().orElse(0);
        long disk = limits.diskBytesPerSecond().orElse(0);
        long network = limits.networkBytesPerSecond().orElse(0);
        List<String> parts = new ArrayList<>();
        if (iops > 0) {
            parts.add(session.words().of("limits.diskIops", String.valueOf(iops)));
        }
        if (disk > 0) {
            parts.add(session.words().of("limits.diskRate", Bytes.text(disk)));
        }
        if (network > 0) {
            parts.add(session.words().of("limits.networkRate", Bytes.text(network)));
        }
        return String.join(", ", parts);
    }
}
