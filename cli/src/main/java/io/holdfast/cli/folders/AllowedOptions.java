package io.holdfast.cli.folders;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The networks, datastores and device labels that a folder allows, as options. */
final class AllowedOptions {
    @Option(
            names = "--networks",
            paramLabel = "NAME",
            split = ",",
            description = "The only networks that its VMs may join; or all, or none")
    @Nullable
    List<String> networks;

    @Option(
            names = "--datastores",
            paramLabel = "NAME",
            split = ",",
            description = "The only datastores that may hold its disks; or all, or none")
    @Nullable
    List<String> datastores;

    @Option(
            names = "--device-labels",
            paramLabel = "LABEL",
            split = ",",
            description =
                    "The only passthrough devices that its VMs may get; or none, or all. Where networks are limited, name each")
    @Nullable
    List<String> deviceLabels;

    /** Adds those that are given to a body. */
    void put(ObjectNode body) {
        put(body, "networks", networks);
        put(body, "datastores", datastores);
        put(body, "deviceLabels", deviceLabels);
    }

    private static void put(ObjectNode body, String field, @Nullable List<String> typed) {
        if (typed == null) {
            return;
        }
        ObjectNode allowed = body.withObjectProperty("allowed");
        if (typed.equals(List.of("all"))) {
            allowed.putNull(field);
        } else {
            List<String> names = typed.equals(List.of("none")) ? List.of() : typed;
            names.forEach(allowed.putArray(field)::add);
        }
    }
}
