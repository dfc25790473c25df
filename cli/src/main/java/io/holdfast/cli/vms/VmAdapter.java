package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code holdfast vm nic}. */
@Command(
        name = "nic",
        description = "Changes the network of a network adapter, or disconnects or connects it; also while the VM runs",
        footer = {"", "Example: vm nic web1 --network quarantine; vm nic web1 52:54:00:12:34:56 --disconnect"})
final class VmAdapter implements Callable<Integer> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init")
    VmCommands parent;

    @Parameters(index = "0", paramLabel = "NAME", description = "Name or id")
    String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "MAC|NETWORK",
            description = "Which adapter; not needed if the VM has only one")
    @Nullable
    String adapter;

    @Option(names = "--network", paramLabel = "NAME", description = "Its new network; the MAC address stays")
    @Nullable
    String network;

    @Option(names = "--disconnect", description = "The guest sees no link, also after a restart")
    boolean disconnect;

    @Option(names = "--connect", description = "The guest gets its link back")
    boolean connect;

    @Override
    public Integer call() {
        Holdfast root = parent.root;
        if (connect && disconnect) {
            throw root.wrong("vm.connectOrNot");
        }
        if (network == null && !connect && !disconnect) {
            throw root.wrong("vm.whatToChangeOfNic");
        }
        Session session = root.session();
        String vm = ApiClient.path("vms", name);
        String mac = adapter != null && adapter.contains(":")
                ? adapter
                : only(root, session.api().read(vm, Api.Vm::new).nics());
        Api.ChangeNicRequest change = new Api.ChangeNicRequest().network(network);
        if (connect || disconnect) {
            change.connected(connect);
        }
        String answer = session.api().patch(vm + ApiClient.path("nics", mac), change.json());
        return session.done(answer, "vm.adapterChanged", name, mac);
    }

    private String only(Holdfast root, List<Api.Nic> all) {
        List<Api.Nic> meant = all.stream()
                .filter(nic -> adapter == null || adapter.equals(nic.network()))
                .toList();
        if (meant.size() == 1) {
            return meant.getFirst().mac();
        }
        List<String> choices =
                all.stream().map(nic -> nic.mac() + " (" + nic.network() + ")").toList();
        throw all.isEmpty() ? root.wrong("vm.noNic", name) : root.wrong("vm.whichNic", String.join(", ", choices));
    }
}
