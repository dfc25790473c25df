package io.holdfast.cli.install;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What {@code setup} and {@code join} take instead of what they find. */
final class ServerOptions {
    @Option(names = "--yes", description = "Ask nothing: take what is found")
    boolean yes;

    @Option(names = "--preview", description = "Only say what is found and what would be done")
    boolean preview;

    @Option(names = "--name", paramLabel = "NAME", description = "Name of the host. Default: the server's own")
    @Nullable
    String name;

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "Of the host. Default: the only one, else 'default'")
    @Nullable
    String cluster;

    @Option(
            names = "--replace",
            description = "This server takes the place of a host with the same name whose machine is lost")
    boolean replace;

    @Option(
            names = "--network",
            paramLabel = "NAME=BRIDGE[:UPLINK,…]",
            description =
                    "A network for virtual machines; may be repeated. Default: each bridge that leads out, by its name")
    @Nullable
    List<String> networks;

    @Option(
            names = "--bmc-address",
            paramLabel = "ADDRESS",
            description = "Default: asked of the server's own BMC, where Holdfast then makes a user for itself")
    @Nullable
    String bmcAddress;

    @Option(
            names = "--bmc-kind",
            paramLabel = "KIND",
            description = "redfish or ipmi. Default: Redfish if it answers, else IPMI")
    @Nullable
    String bmcKind;

    @Option(names = "--bmc-port", paramLabel = "PORT", description = "443 for Redfish, 623 for IPMI")
    @Nullable
    Integer bmcPort;

    @Option(
            names = "--bmc-username",
            paramLabel = "NAME",
            description = "For --bmc-address; the password comes from HOLDFAST_BMC_PASSWORD")
    @Nullable
    String bmcUsername;

    @Option(names = "--no-bmc", description = "Do not use a BMC: a failure then takes 15 s longer")
    boolean noBmc;
}
