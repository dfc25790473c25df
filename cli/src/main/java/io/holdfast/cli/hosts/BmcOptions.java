package io.holdfast.cli.hosts;

import io.holdfast.api.Api;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.command.Holdfast;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How the commands for hosts name a BMC and outlets. */
final class BmcOptions {
    private static final Pattern OUTLET =
            Pattern.compile("(\\w+):(?:(.+)@)?(\\[[^\\]]+]|[^:/@\\[]+)(?::(\\d{1,5}))?/(.+)");
    private static final String OUTLET_FORM = "AGENT:[USER@]ADDRESS[:PORT]/PLUG";
    private static final String PDU_PASSWORD = "HOLDFAST_PDU_PASSWORD";

    @Option(names = "--bmc-address", paramLabel = "ADDRESS", description = "For Redfish, or IPMI over LAN")
    @Nullable
    String address;

    @Option(
            names = "--bmc-kind",
            paramLabel = "KIND",
            description = "redfish or ipmi; pdu: outlets alone. Default: Redfish if it answers, else IPMI")
    @Nullable
    String kind;

    @Option(names = "--bmc-port", paramLabel = "PORT", description = "443 for Redfish, 623 for IPMI")
    @Nullable
    Integer port;

    @Option(names = "--bmc-username", paramLabel = "NAME")
    @Nullable
    String username;

    @Option(names = "--bmc-password", paramLabel = "PASSWORD")
    @Nullable
    String password;

    @Option(
            names = "--bmc-timeout-millis",
            paramLabel = "N",
            description = "One question to the BMC or an outlet may take so long. Default: 20000")
    @Nullable
    Integer timeoutMillis;

    @Option(
            names = "--outlet",
            paramLabel = "OUTLET",
            description = OUTLET_FORM + ", once for each of the host's power cords; \"\" for none. The password or"
                    + " community comes from " + PDU_PASSWORD + ", or from " + PDU_PASSWORD + "_2 for the second one")
    @Nullable
    List<String> outlets;

    /** Null: nothing is given. */
    Api.@Nullable NewBmc read(Holdfast root) {
        Api.NewBmc bmc = new HostFields(root).bmc(address, port, username, password);
        if (bmc == null && kind == null && timeoutMillis == null && outlets == null) {
            return null;
        }
        if (bmc == null && kind != null && !kind.equals("pdu")) {
            throw root.wrong("bmc.namedKindAlone", kind);
        }
        Api.NewBmc whole = (bmc == null ? new Api.NewBmc() : bmc).kind(kind).timeoutMillis(timeoutMillis);
        if (outlets != null) {
            List<Api.NewOutlet> all = new ArrayList<>();
            outlets.stream()
                    .filter(text -> !text.isEmpty())
                    .forEach(text -> all.add(outlet(root, text, all.size() + 1)));
            whole.outlets(all);
        }
        return whole;
    }

    private static Api.NewOutlet outlet(Holdfast root, String text, int number) {
        Matcher parts = OUTLET.matcher(text);
        if (!parts.matches()) {
            throw root.wrong("bmc.outletForm", text, OUTLET_FORM);
        }
        String own = root.environment(PDU_PASSWORD + "_" + number);
        return new Api.NewOutlet()
                .agent(parts.group(1))
                .username(parts.group(2))
                .address(parts.group(3).replaceAll("[\\[\\]]", ""))
                .port(parts.group(4) == null ? null : Integer.valueOf(parts.group(4)))
                .plug(parts.group(5))
                .password(Given.text(own.isEmpty() ? root.environment(PDU_PASSWORD) : own));
    }
}
