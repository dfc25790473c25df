package io.holdfast.cli.hosts;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.NameOrder;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Table;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast device …}. */
@Command(name = "device", description = "Passthrough: the PCI and USB devices of hosts, and their labels")
public final class DeviceCommands implements Runnable {
    private static final String ADDRESS = "As device list shows it";

    private final Holdfast root;

    public DeviceCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("device.whatToDo");
    }

    @Command(name = "list", description = "The devices that VMs can get, and who has them")
    int list(
            @Option(names = "--host", paramLabel = "NAME", defaultValue = "") String host,
            @Option(names = "--cluster", paramLabel = "NAME", defaultValue = "") String cluster,
            @Option(
                            names = "--all",
                            description = "Also those that no VM can get, with the reason. --json always has them")
                    boolean all) {
        Session session = root.session();
        String path = ApiClient.query("/devices", Map.of("host", host, "cluster", cluster));
        return session.show(session.api().get(path), Api.HostDeviceList::new, answer -> {
            List<Api.HostDevice> shown = answer.items().stream()
                    .filter(device ->
                            all || !device.label().isEmpty() || !device.state().equals("refused"))
                    .toList();
            Table table = session.table("host", "address", "kind", "device", "iommuGroup", "deviceLabel", "state");
            for (Api.HostDevice device : NameOrder.byName(shown, Api.HostDevice::hostName)) {
                table.row(
                        View.value(device.hostName()),
                        View.value(device.address()),
                        Cell.of(
                                device.hasPhysicalFunction()
                                        ? session.words().of("device.functionOf", device.physicalFunction())
                                        : device.kind().toUpperCase(Locale.ROOT)),
                        Cell.of((device.name() + " [" + device.vendorId() + ":" + device.productId() + "]").strip()),
                        View.value(device.iommuGroup()),
                        View.value(device.label()),
                        state(session, device));
            }
            table.print(session.terminal(), session.words().of("none.devices"));
            int hidden = answer.items().size() - shown.size();
            if (hidden > 0) {
                session.terminal().line(session.words().of("device.hidden", String.valueOf(hidden)));
            }
        });
    }

    private static Cell state(Session session, Api.HostDevice device) {
        String detail = device.hasReason() ? session.words().text(device.reason()) : device.vmName();
        String text = session.words().of("device.state." + device.state()) + (detail.isEmpty() ? "" : ": " + detail);
        return device.hasReason() && !device.label().isEmpty() ? new Cell(text, Style.WARNING) : Cell.of(text);
    }

    @Command(name = "labels", description = "The labels that VMs can ask for, and how many devices are free")
    int labels(@Option(names = "--cluster", paramLabel = "NAME", defaultValue = "") String cluster) {
        Session session = root.session();
        String path = ApiClient.query("/device-labels", Map.of("cluster", cluster));
        return session.show(session.api().get(path), Api.DeviceLabelList::new, answer -> {
            Table table = session.table("deviceLabel", "cluster", ">deviceCount", ">free", ">hosts", ">vlan");
            for (Api.DeviceLabel label : NameOrder.byName(answer.items(), Api.DeviceLabel::name)) {
                table.row(
                        label.name(),
                        label.clusterName(),
                        String.valueOf(label.total()),
                        String.valueOf(label.free()),
                        String.valueOf(label.hostCount()),
                        label.vlan() == 0 ? View.NOTHING : String.valueOf(label.vlan()));
            }
            table.print(session.terminal(), session.words().of("none.deviceLabels"));
        });
    }

    @Command(
            name = "label",
            description = "Gives devices of a host a label, by which VMs ask for one of them",
            footer = {
                "",
                "Example: device label gpu host1 0000:3b:00.0",
                "Example: device label trading host1 0000:01:10.0 0000:01:10.2 --vlan 30"
            })
    int label(
            @Parameters(index = "0", paramLabel = "LABEL") String label,
            @Parameters(index = "1", paramLabel = "HOST", description = "Name or id") String host,
            @Parameters(index = "2..*", arity = "1..*", paramLabel = "ADDRESS", description = ADDRESS)
                    List<String> addresses,
            @Option(
                            names = "--vlan",
                            paramLabel = "N",
                            description = "For all virtual functions with this label; 0: untagged")
                    @Nullable
                    Integer vlan) {
        if (label.isBlank() || label.equals("none") || label.equals("all")) {
            throw root.wrong("device.labelForm");
        }
        return send(
                host, new Api.DeviceLabeling().addresses(addresses).label(label).vlan(vlan), "device.labelled");
    }

    @Command(name = "unlabel", description = "Takes the label from devices, so that no VM starts with them")
    int unlabel(
            @Parameters(index = "0", paramLabel = "HOST", description = "Name or id") String host,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "ADDRESS", description = ADDRESS)
                    List<String> addresses) {
        return send(host, new Api.DeviceLabeling().addresses(addresses).label(""), "device.unlabelled");
    }

    private int send(String host, Api.DeviceLabeling body, String key) {
        Session session = root.session();
        String answer = session.api().post(ApiClient.path("hosts", host) + "/actions/label-devices", body.json());
        return session.done(answer, key, host, String.join(", ", body.addresses()), body.label());
    }
}
