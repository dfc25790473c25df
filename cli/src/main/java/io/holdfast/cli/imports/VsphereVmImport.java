package io.holdfast.cli.imports;

import io.holdfast.api.Api;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Names;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.vms.VmStart;
import io.holdfast.cli.volumes.EncryptionOption;
import io.holdfast.cli.volumes.VolumeWork;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code holdfast import vm}. */
@Command(
        name = "vm",
        description = "Copies a powered-off VM from a vCenter or an ESXi host, or starts a running one here at once",
        footer = {
            "",
            VsphereOptions.PASSWORD_HINT,
            "Example: import vm web1 --vcenter vc.example.com --user mover@vsphere.local --nic vmbr0"
        })
final class VsphereVmImport implements Callable<Integer> {
    @ParentCommand
    @Nullable
    ImportCommand parent;

    @Parameters(paramLabel = "VM", arity = "0..1", description = "Name or id in vSphere; without one, lists them")
    String vm = "";

    @Mixin
    VsphereOptions login = new VsphereOptions();

    @Option(names = "--name", paramLabel = "NAME", description = "Default: as in vSphere")
    String name = "";

    @Option(names = "--folder", paramLabel = "FOLDER", description = Names.FOLDER)
    @Nullable
    String folder;

    @Option(names = "--datastore", paramLabel = "NAME")
    String datastore = "";

    @Option(
            names = "--nic",
            paramLabel = "NETWORK",
            description = "One for each adapter; default: networks of the same names")
    List<String> nics = new ArrayList<>();

    @Option(
            names = "--start-at-once",
            description = "Shut the original down, start the VM here, and copy its disks while it runs")
    boolean atOnce;

    @Option(
            names = "--preview",
            description = "Check it, show what stays behind and how long the copy takes, and change nothing")
    boolean preview;

    @Mixin
    ImportDevices devices = new ImportDevices();

    @Mixin
    ImportDrivers drivers = new ImportDrivers();

    @Mixin
    EncryptionOption encryption = new EncryptionOption();

    @Mixin
    VmStart then = new VmStart();

    @Override
    public Integer call() throws IOException {
        Holdfast root = Objects.requireNonNull(parent).root();
        Session session = root.session();
        if (vm.isEmpty()) {
            return list(root, session);
        }
        if (atOnce && then.prefersHosts()) {
            throw root.wrong("import.onTooLate");
        }
        if (preview) {
            return preview(root, session);
        }
        String begun = login.post(root, session, "/imports", request(root, session));
        new Forecast(session).notes(vm, Json.parse(begun, Api.Import::new).notes());
        return atOnce ? ImportJob.followToStart(session, begun) : ImportJob.follow(session, begun, then);
    }

    private Api.ImportVmRequest request(Holdfast root, Session session) {
        Api.Datastore store = new VolumeWork(root).datastore(session, datastore);
        Api.ImportVmRequest body = new Api.ImportVmRequest()
                .vm(vm)
                .name(name)
                .cluster(store.cluster().name())
                .datastore(store.id())
                .folder(folder)
                .encrypted(encryption.given())
                .startAtOnce(Given.flag(atOnce))
                .diskBus(devices.diskBus)
                .nicModel(devices.nicModel)
                .networks(nics);
        if (drivers.wanted()) {
            body.virtioWin(drivers.disc()).installDrivers(true);
        }
        return body;
    }

    private int preview(Holdfast root, Session session) throws IOException {
        Api.ListVsphereVmsRequest body = new Api.ListVsphereVmsRequest()
                .vm(vm)
                .startAtOnce(Given.flag(atOnce))
                .mayRun(true)
                .estimate(true);
        // Without a place here, it tells which networks the VM needs.
        if (!nics.isEmpty()
                || !datastore.isEmpty()
                || !name.isEmpty()
                || folder != null
                || drivers.wanted()
                || encryption.given() != null) {
            body.setAll(request(root, session));
        }
        return session.show(
                login.post(root, session, "/vsphere/vms/preview", body), Api.ListVsphereVmsAnswer::new, answer -> {
                    Api.VsphereVm source = answer.items().getFirst();
                    session.details()
                            .add("name", source.name())
                            .add("networks", String.join(", ", source.networks()))
                            .print();
                    Forecast forecast = new Forecast(session);
                    forecast.notes(vm, source.notes());
                    forecast.duration(source.estimate());
                });
    }

    private int list(Holdfast root, Session session) throws IOException {
        return session.show(
                login.post(root, session, "/vsphere/vms/preview", new Api.ListVsphereVmsRequest()),
                Api.ListVsphereVmsAnswer::new,
                answer -> {
                    Table table = session.table("name", "id", "poweredOff");
                    answer.items()
                            .forEach(each -> table.row(
                                    View.value(each.name()), View.value(each.id()), View.yesNo(session, each.off())));
                    table.print(session.terminal(), session.words().of("import.none"));
                });
    }
}
