package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.ListFormat;
import io.holdfast.cli.command.Names;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.services.GuestEnd;
import io.holdfast.cli.volumes.EncryptionOption;
import io.holdfast.cli.volumes.VolumeWork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast vm …}. */
@Command(
        name = "vm",
        description = "Virtual machines: where they run, and their recovery",
        subcommands = {
            VmAdapter.class,
            VmEncryption.class,
            VmOperationList.class,
            VmRescue.Exec.class,
            VmRescue.Copy.class,
            VmRescue.Password.class,
            VmRescue.Lend.class,
            VmSuspension.Suspend.class,
            VmSuspension.Resume.class,
            VmSuspension.Discard.class
        })
public final class VmCommands implements Runnable {
    private static final String ALLOW_REPLACED = "A volume may be the old copy that a migration has left";

    final Holdfast root;

    public VmCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("vm.whatToDo");
    }

    @Command(name = "list", description = "All VMs")
    int list(@Mixin VmListing listing, @Mixin ListFormat format) {
        return listing.print(root, format);
    }

    @Command(name = "show", description = "One VM with its disks and the state of its recovery")
    int show(@Parameters(paramLabel = "NAME", description = "Name or id") String name) {
        Session session = root.session();
        return session.show(
                session.api().get(ApiClient.path("vms", name)), Api.Vm::new, vm -> VmDetails.print(session, vm));
    }

    @Command(
            name = "create",
            description = "Adds a VM with new disks, or with volumes that exist",
            footer = {
                "",
                "Example: vm create web1 --cpu 2 --memory 2GiB --disk store:20GiB --cdrom debian.iso --nic vmbr0",
                "Example: vm create web2 --image debian-12 --disk store:20GiB --user admin --ssh-key ~/.ssh/id_ed25519.pub --nic vmbr0 --start"
            })
    int create(
            @Parameters(paramLabel = "NAME", description = Names.OF_NEW) String name,
            @Mixin VmNaming naming,
            @Option(names = "--os", paramLabel = "ID", defaultValue = "", description = "Sets defaults; see vm systems")
                    String system,
            @Option(names = "--cpu", paramLabel = "CORES") @Nullable Integer cpuCores,
            @Option(names = "--memory", paramLabel = "SIZE", description = "For example 512MiB or 2GiB; default: 2GiB")
                    @Nullable
                    String memory,
            @Option(
                            names = "--disk",
                            paramLabel = "DATASTORE:[VOLUME:]SIZE[:ro]",
                            description =
                                    "Without a volume a new one is made. Volume: name, file, or LUN number; a name or file needs no size. May be repeated, first boots. A shared disk ends with :multi-writer, or a LUN with :scsi-reservations")
                    @Nullable
                    List<String> disks,
            @Option(names = "--allow-replaced", description = ALLOW_REPLACED) boolean allowReplaced,
            @Option(names = "--cdrom", paramLabel = "IMAGE", description = "ISO in its drive: see image upload")
                    @Nullable
                    String cdrom,
            @Option(names = "--drivers", paramLabel = "IMAGE", description = "For Windows: the virtio drivers ISO")
                    @Nullable
                    String drivers,
            @Option(names = "--firmware", paramLabel = "KIND", description = "bios, uefi or secure-boot; ARM64: uefi")
                    @Nullable
                    String chosenFirmware,
            @Option(names = "--nic", paramLabel = "NETWORK[=MAC]", description = "May be repeated") @Nullable
                    List<String> nics,
            @Option(names = "--cluster", paramLabel = "NAME", defaultValue = "") String cluster,
            @Option(names = "--kernel", paramLabel = "PATH", description = "Boot this kernel instead of the first disk")
                    @Nullable
                    String kernel,
            @Option(names = "--initrd", paramLabel = "PATH") @Nullable String initrd,
            @Option(names = "--command-line", paramLabel = "TEXT") @Nullable String commandLine,
            @Option(names = "--no-restart", description = "HA does not bring it back after a failure")
                    boolean noRestart,
            @Mixin VmHardware devices,
            @Mixin VmLimits limits,
            @Mixin VmSettings settings,
            @Mixin VmFirmware state,
            @Mixin EncryptionOption encryption,
            @Mixin VmGuest guest,
            @Mixin ImageVmStart then) {
        Api.OperatingSystem os = OperatingSystems.defaults(root, system, guest.image);
        String firmware = chosenFirmware == null ? os.firmware() : chosenFirmware;
        Api.NewVm body = naming.body(name)
                .cpuCores(cpuCores == null ? os.cpuCores() : cpuCores)
                .memoryBytes(memory == null ? os.memoryBytes() : root.size("--memory", memory, Bytes::ofDevice))
                .cluster(cluster.isEmpty() ? null : cluster)
                .disks(all(disks).stream()
                        .map(disk -> DiskOption.read(root, OperatingSystems.sized(disk, os), allowReplaced))
                        .toList())
                .nics(nics == null ? null : nics.stream().map(VmCommands::nic).toList());
        if (kernel != null) {
            body.boot(new Api.Boot()
                    .kernel(kernel)
                    .initrd(initrd == null ? "" : initrd)
                    .commandLine(commandLine == null ? "" : commandLine));
        } else if (initrd != null || commandLine != null) {
            throw root.wrong("vm.needsKernel");
        }
        body.restart(!noRestart).limits(limits.given());
        Session session = root.session();
        Api.NewHardware hardware = new Api.NewHardware();
        // BIOS is left to the manager's default, which is UEFI on ARM64.
        if (chosenFirmware != null || !firmware.equals("bios")) {
            hardware.firmware(firmware).tpm(os.tpm() && !firmware.equals("bios") ? true : null);
        }
        hardware.disc(disc(session, cdrom))
                .windows(os.windows() ? true : null)
                .drivers(disc(session, drivers))
                .setAll(devices.given());
        body.hardware(hardware.json().isEmpty() ? null : hardware).setAll(settings.given());
        state.put(body);
        body.encrypted(encryption.given());
        guest.put(root, session, body);
        return then.create(session, body);
    }

    @Command(name = "systems", description = "Operating systems for vm create --os, with the hardware of each")
    int systems() {
        return OperatingSystems.list(root.session());
    }

    @Command(
            name = "clone",
            description = "Makes a VM as another one, with copies of its disks; also while that runs",
            footer = {"", "Example: vm clone web1 web2 --start"})
    int clone(
            @Parameters(paramLabel = "VM", description = "Name or id of the one that is there") String model,
            @Parameters(paramLabel = "NAME", description = Names.OF_NEW) String name,
            @Mixin VmNaming naming,
            @Option(names = "--datastore", paramLabel = "NAME", description = "For the copies; default: as there")
                    @Nullable
                    String datastore,
            @Option(names = "--disconnected", description = "With its network adapters disconnected") boolean offline,
            @Mixin VmFirmware state,
            @Mixin EncryptionOption encryption,
            @Mixin VmGuest guest,
            @Mixin VmStart then) {
        Api.NewVm body = naming.body(name).copyOf(model).datastore(datastore).disconnected(offline ? true : null);
        state.put(body);
        body.encrypted(encryption.given());
        if (guest.image != null) {
            throw root.wrong("vm.cloneWithImage");
        }
        Session session = root.session();
        guest.put(root, session, body);
        return then.create(session, body);
    }

    @Command(name = "template", hidden = true, description = "The same as template create")
    int template(
            @Parameters(paramLabel = "VM", description = "Name or id") String vm,
            @Parameters(paramLabel = "NAME", description = "Of the template") String name) {
        return new TemplateCommands(root).create(vm, name, null, new TemplateDescription());
    }

    @Command(name = "customization", description = "Shows how the customization of a new VM's guest stands")
    int customization(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Option(names = "--dismiss", description = "Give it up, and end its alarm") boolean dismiss) {
        return VmCustomization.state(root.session(), name, dismiss);
    }

    @Command(
            name = "set",
            description = "Changes the size, hardware, limits and protection of VMs; what is not given stays",
            footer = {"", "Example: vm set db1 --priority highest --next-when guest-heartbeat --hung-action reset"})
    int set(
            @Parameters(paramLabel = "NAME", arity = "0..*", description = VmSelector.NAMES) @Nullable
                    List<String> names,
            @Option(names = "--name", paramLabel = "NEW") @Nullable String newName,
            @Option(
                            names = "--cpu",
                            paramLabel = "CORES",
                            description = "A running VM grows up to --max-cpu; else at its next start")
                    @Nullable
                    Integer cpuCores,
            @Option(
                            names = "--memory",
                            paramLabel = "SIZE",
                            description = "A running VM grows up to --max-memory; else at its next start")
                    @Nullable
                    String memory,
            @Mixin VmDescription description,
            @Mixin VmHardware devices,
            @Mixin VmLimits limits,
            @Option(
                            names = "--desired",
                            paramLabel = "started|stopped|disabled|ignored",
                            description =
                                    "disabled: does not run and is not touched; ignored: neither started nor stopped")
                    @Nullable
                    String desired,
            @Mixin VmSettings settings,
            @Mixin VmSelector selector) {
        Api.HardwareChange hardware = devices.given();
        Api.VmChange body = new Api.VmChange()
                .name(newName)
                .cpuCores(cpuCores)
                .memoryBytes(memory == null ? null : root.size("--memory", memory, Bytes::ofDevice))
                .hardware(hardware.json().isEmpty() ? null : hardware)
                .limits(limits.given())
                .desired(desired);
        body.setAll(description.given());
        body.setAll(settings.given());
        if (body.json().isEmpty()) {
            throw root.wrong("vm.whatToChange");
        }
        if (description.tags != null && selector.selects(root)) {
            throw root.wrong("vm.tagForMany");
        }
        if ((all(names).size() > 1 || selector.selects(root))
                && (newName != null || !body.displayName().isEmpty())) {
            throw root.wrong("vm.nameForMany");
        }
        VmSet set = selector.select(root, names);
        Session session = set.session();
        return set.apply("", name -> {
            String answer = session.api().patch(ApiClient.path("vms", name), body.json());
            session.done(answer, "vm.changed", name);
            VmDetails.printWhatWaits(session, body, new Api.Vm(Json.parseOrMissing(answer)));
        });
    }

    @Command(
            name = "schedule",
            description = "Starts a VM and shuts it down at set times",
            footer = {"", "Example: vm schedule test1 --start 07:30 --stop 19:00 --days mon-fri"})
    int schedule(@Parameters(paramLabel = "NAME", description = "Name or id") String name, @Mixin VmSchedule schedule) {
        return schedule.write(root, name);
    }

    @Command(
            name = "delete",
            description = "Removes stopped VMs from the inventory; without --disks their volumes stay")
    int delete(
            @Parameters(paramLabel = "NAME", arity = "1..*", description = "Names or ids") List<String> names,
            @Mixin VmDeletion deletion) {
        VmSet set = new VmSelector().select(root, names);
        return set.apply("delete", name -> deletion.delete(set.session(), name));
    }

    @Command(name = "start", description = "Asks for VMs to run; Holdfast chooses the hosts, unless you name one")
    int start(@Mixin VmPower.Start start, @Mixin VmSelector selector) {
        return start.run(root, selector);
    }

    @Command(name = "reboot", aliases = "restart", description = "Shuts the guests down, and starts them again")
    int reboot(@Mixin VmPower.Reboot reboot, @Mixin VmSelector selector) {
        return reboot.run(root, selector);
    }

    @Command(
            name = "stop",
            description = "Asks the guests to shut down, in the reverse of their start order",
            footer = {"", "Example: vm stop --in-folder /Shop --wait"})
    int stop(@Mixin VmPower.Stop stop, @Mixin VmSelector selector) {
        return stop.run(root, selector);
    }

    @Command(
            name = "plug",
            description = "Adds a disk or a network adapter to a VM; a hot-add while it runs",
            footer = {
                "",
                "Example: vm plug web1 --disk store:50GiB",
                "Example: vm plug rac1 --disk store:rac-data:multi-writer"
            })
    int plug(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Option(
                            names = "--disk",
                            paramLabel = "DATASTORE:[VOLUME:]SIZE[:ro]",
                            description = "As in vm create; may be repeated")
                    @Nullable
                    List<String> disks,
            @Option(names = "--nic", paramLabel = "NETWORK[=MAC]", description = "May be repeated") @Nullable
                    List<String> nics,
            @Option(
                            names = "--replaces",
                            paramLabel = "DISK",
                            description = "A removed disk, whose id, address and boot position the new one gets")
                    @Nullable
                    String replaces,
            @Option(names = "--allow-replaced", description = ALLOW_REPLACED) boolean allowReplaced) {
        List<Api.NewDisk> newDisks = all(disks).stream()
                .map(disk -> DiskOption.read(root, disk, allowReplaced))
                .toList();
        List<Api.Nic> newNics = all(nics).stream().map(VmCommands::nic).toList();
        if (newDisks.isEmpty() && newNics.isEmpty()) {
            throw root.wrong("vm.whatToPlug");
        }
        if (replaces != null && newDisks.size() != 1) {
            throw root.wrong("vm.replacesOneDisk");
        } else if (replaces != null) {
            newDisks.getFirst().replaces(replaces);
        }
        Session session = root.session();
        String answer = "";
        for (Api.NewDisk disk : newDisks) {
            answer = session.api().post(ApiClient.path("vms", name) + "/disks", disk.json());
        }
        for (Api.Nic nic : newNics) {
            answer = session.api().post(ApiClient.path("vms", name) + "/nics", nic.json());
        }
        return session.done(answer, "vm.plugged", name);
    }

    @Command(
            name = "unplug",
            description = "Takes a disk or a network adapter from a VM, also while it runs; the volume stays",
            footer = {"", "Example: vm unplug web1 disk1"})
    int unplug(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Parameters(paramLabel = "DISK|MAC", description = "As vm show names it") String device) {
        Session session = root.session();
        session.api()
                .delete(ApiClient.path("vms", name) + ApiClient.path(device.contains(":") ? "nics" : "disks", device));
        return session.removed("vm.unplugged", name, device);
    }

    @Command(
            name = "console",
            description = "Shows the serial console of a running VM in this terminal; Ctrl-] leaves it")
    int console(@Parameters(paramLabel = "NAME", description = "Name or id") String name) throws Exception {
        Session session = root.session();
        boolean keyboard = System.console() != null && System.console().isTerminal();
        if (keyboard) {
            session.terminal().line(session.words().of("vm.console", name));
        }
        try (RawKeyboard unused = new RawKeyboard(keyboard)) {
            new SerialConsole(session.api(), name, System.in, session.terminal().out()).show();
        }
        session.terminal().line("");
        return ExitCode.OK;
    }

    @Command(name = "reset", description = "Presses the reset button of a running VM; the guest is not asked")
    int reset(
            @Parameters(paramLabel = "NAME", arity = "0..*", description = VmSelector.NAMES) @Nullable
                    List<String> names,
            @Mixin VmSelector selector) {
        VmSet set = selector.select(root, names);
        Session session = set.session();
        return set.apply(
                "reset",
                name -> session.done(
                        session.api().post(ApiClient.path("vms", name) + "/actions/reset", null), "vm.reset", name));
    }

    @Command(
            name = "fence",
            description = "Cuts a guest's power, holds the VM down, and waits for the proof",
            footer = {"", "Exit code 6: no proof yet; the order stands. See: holdfast help guest-proofs"})
    int fence(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Option(names = "--restart", description = "No hold: the VM starts again by itself") boolean restart,
            @Option(
                            names = "--after-its-end",
                            description = "Cuts no power: holds the VM down when its guest has ended")
                    boolean later,
            @Option(names = "--run", paramLabel = "N", defaultValue = "0", description = "Only the guest of this run")
                    long run,
            @Option(names = "--wait", paramLabel = "SECONDS", defaultValue = "60", description = "For the proof (60)")
                    int seconds) {
        if (restart && later) {
            throw root.wrong("vm.restartAfterEnd");
        }
        Session session = root.session();
        Api.FenceVmRequest order =
                new Api.FenceVmRequest().run(run).kill(!later).hold(!restart);
        Api.Fence fence = Json.parse(
                session.api().post(ApiClient.path("vms", name) + "/actions/fence", order.json()), Api.Fence::new);
        if (later) {
            String key = fence.held() ? "fence.held" : "fence.willBeHeld";
            return session.done(
                    fence.toString(), key, fence.vm().name(), fence.order().actor());
        }
        return GuestEnd.await(session, fence, seconds);
    }

    @Command(
            name = "ended",
            description = "Whether a VM's guest has ended for good, by which proof",
            footer = {"", "Exit code 6: it has not. See: holdfast help guest-proofs"})
    int ended(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Option(
                            names = "--run",
                            paramLabel = "N",
                            defaultValue = "0",
                            description = "The guest of this run, instead of the present one")
                    long run,
            @Option(names = "--wait", paramLabel = "SECONDS", defaultValue = "0", description = "Waits for its end")
                    int seconds) {
        Session session = root.session();
        return GuestEnd.await(session, session.api().read(GuestEnd.path(name, run, 0), Api.Fence::new), seconds);
    }

    @Command(name = "release", description = "Ends a fence or a hold; a VM that was held down starts")
    int release(@Parameters(paramLabel = "NAME", description = "Name or id") String name) {
        Session session = root.session();
        String answer = session.api().post(ApiClient.path("vms", name) + "/actions/release", null);
        return session.done(VmStart.warned(session, answer), "fence.released", name);
    }

    @Command(name = "accept", description = "Takes the record of an unverified VM as it stands; read vm show first")
    int accept(@Parameters(paramLabel = "NAME", description = "Name or id") String name) {
        Session session = root.session();
        String answer = session.api().post(ApiClient.path("vms", name) + "/actions/accept", null);
        return session.done(answer, "vm.accepted", name);
    }

    @Command(name = "guest", description = "Name and addresses of a VM's guest, by its guest agent")
    int guest(@Parameters(paramLabel = "NAME", description = "Name or id") String name) {
        Session session = root.session();
        return session.show(
                session.api().get(ApiClient.path("vms", name) + "/guest"), Api.GetGuestAnswer::new, guest -> {
                    List<String> addresses = guest.addresses();
                    session.details()
                            .add("name", guest.hostName())
                            .add("address", String.join(" ", addresses))
                            .add("system", guest.system())
                            .print();
                });
    }

    @Command(name = "disc", aliases = "iso", description = "Changes the ISO in the VM's drive, also while the VM runs")
    int disc(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Parameters(paramLabel = "IMAGE", arity = "0..1", description = "Without one the ISO is taken out")
                    @Nullable
                    String image,
            @Option(names = "--drivers", description = "The second drive of a Windows VM") boolean drivers,
            @Option(names = "--force", description = "Also when the guest holds the drive closed") boolean force) {
        Session session = root.session();
        Api.ChangeDiscRequest body = new Api.ChangeDiscRequest()
                .force(force)
                .drivers(drivers ? true : null)
                .disc(disc(session, image));
        return session.done(
                session.api().post(ApiClient.path("vms", name) + "/actions/disc", body.json()), "vm.disc", name);
    }

    /** An image by its name. */
    private static Api.@Nullable NewDisc disc(Session session, @Nullable String image) {
        if (image == null) {
            return null;
        }
        Api.Volume found = session.api().read(ApiClient.path("volumes", image), Api.Volume::new);
        return new Api.NewDisc().datastore(found.datastore().id()).volume(found.file());
    }

    @Command(
            name = "move",
            aliases = "migrate",
            description = "Live migration: moves running VMs to another host. With --cluster: to another cluster",
            footer = {"", "Example: vm migrate --in-cluster old --cluster gen2 --dry-run"})
    int move(
            @Parameters(index = "0", arity = "0..1", paramLabel = "NAME...", description = VmSelector.NAMES) @Nullable
                    String first,
            @Parameters(index = "1..*", paramLabel = "HOST", hideParamSyntax = true, description = "Where they go")
                    @Nullable
                    List<String> rest,
            @Option(names = "--cold", description = "Stop it here and start it there") boolean cold,
            @Mixin VmClusterChange change,
            @Mixin VmSelector selector) {
        List<String> arguments = first == null ? List.of() : join(first, rest);
        if (change.cluster instanceof String cluster) {
            return change.run(selector.select(root, arguments), cluster);
        }
        change.requireUnused(root);
        if (arguments.isEmpty()) {
            throw root.wrong("vm.whatToMove");
        }
        String host = arguments.getLast();
        VmSet set = selector.selectBeforeLast(root, arguments, "HOST");
        Api.MoveVmRequest body = new Api.MoveVmRequest().host(host).live(!cold);
        return set.run(cold ? "cold-migration" : "live-migration", name -> {
            String answer = set.session().api().post(ApiClient.path("vms", name) + "/actions/move", body.json());
            return set.confirmOrAwait(answer, "vm.moved", name, host);
        });
    }

    static List<String> join(String first, @Nullable List<String> rest) {
        return Stream.concat(Stream.of(first), all(rest).stream()).toList();
    }

    @Command(name = "targets", description = "Shows the hosts to which a VM can be migrated, and why not to the others")
    int targets(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Option(names = "--cold", description = "For a migration that stops and starts it") boolean cold,
            @Option(names = "--start", description = "For vm start --host of a VM that is off") boolean start) {
        return MoveTargets.show(root.session(), name, start, !cold);
    }

    @Command(
            name = "export",
            description = "Saves a VM that is off as an OVA",
            footer = {"", "Example: vm export web1 web1.ova"})
    int export(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Parameters(paramLabel = "FILE", description = "A new file") Path file,
            @Option(names = "--decrypt", description = "Needed for an encrypted VM: the OVA is not encrypted")
                    boolean decrypt,
            @Option(names = "--with-tpm", description = "Put the keys in its TPM into the OVA; for administrators")
                    boolean withTpm)
            throws IOException {
        return new VolumeWork(root).exportVm(name, file, decrypt, withTpm);
    }

    private static List<String> all(@Nullable List<String> repeated) {
        return repeated == null ? List.of() : repeated;
    }

    static Api.Nic nic(String text) {
        String[] parts = text.split("=", 2);
        return new Api.Nic().network(parts[0]).mac(parts.length == 2 ? parts[1] : null);
    }
}
