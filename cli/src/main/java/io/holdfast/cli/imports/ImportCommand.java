package io.holdfast.cli.imports;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Given;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Names;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Sentence;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.vms.VmHardware;
import io.holdfast.cli.vms.VmStart;
import io.holdfast.cli.volumes.ApplianceFiles;
import io.holdfast.cli.volumes.EncryptionOption;
import io.holdfast.cli.volumes.ParallelUploads;
import io.holdfast.cli.volumes.VolumeWork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast import FILE}. */
@Command(
        name = "import",
        subcommands = {VsphereVmImport.class, VsphereImport.class},
        description =
                "Takes over virtual machines of another platform: an OVA, OVF, VMX, XVA or VMA, a configuration of Proxmox or libvirt, a Hyper-V export, or a disk",
        footer = {"", "Example: import web1.ova --nic vmbr0 --start"})
public final class ImportCommand implements Callable<Integer> {
    private final Holdfast root;

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "Or the folder of an export")
    Path file = Path.of("");

    @Option(names = "--name", paramLabel = "NAME", description = "Default: as in the file")
    @Nullable
    String name;

    @Option(names = "--folder", paramLabel = "FOLDER", description = Names.FOLDER)
    @Nullable
    String folder;

    @Option(names = "--datastore", paramLabel = "NAME", defaultValue = "")
    String datastore = "";

    @Option(
            names = "--nic",
            paramLabel = "NETWORK[=MAC]",
            description = "Of its network adapters, in their order; default: networks of the same names")
    @Nullable
    List<String> nics;

    @Option(
            names = "--map",
            paramLabel = "THERE=HERE",
            description = "The network here for one of the file; may be repeated")
    Map<String, String> networks = new LinkedHashMap<>();

    @Option(
            names = "--new-macs",
            description = "Do not keep its MAC addresses and its BIOS UUID, because the original goes on running")
    boolean newMacs;

    @Option(
            names = "--size",
            paramLabel = "ID",
            description = "Of an appliance that offers several; default: as it proposes")
    String size = "";

    @Option(
            names = "--only",
            paramLabel = "NAME",
            description = "One of several virtual machines in the file; default: all")
    @Nullable
    String only;

    @Option(
            names = "--preview",
            description = "Check all, show what it becomes and what stays behind, and change nothing")
    boolean preview;

    @Option(names = "--cpu", paramLabel = "CORES", description = "Default: as in the file, or 2")
    @Nullable
    Integer cpuCores;

    @Option(names = "--memory", paramLabel = "SIZE", description = "Default: as in the file, or 2GiB")
    @Nullable
    String memory;

    @Option(
            names = "--firmware",
            paramLabel = "KIND",
            description = "bios, uefi or secure-boot; default: as in the file, or bios")
    @Nullable
    String firmware;

    @Mixin
    VmHardware devices = new VmHardware();

    @Mixin
    ImportDrivers drivers = new ImportDrivers();

    @Mixin
    EncryptionOption encryption = new EncryptionOption();

    @Mixin
    VmStart then = new VmStart();

    public ImportCommand(Holdfast root) {
        this.root = root;
    }

    Holdfast root() {
        return root;
    }

    @Command(name = "list", description = "Imports that the manager carries out, with their progress")
    int list() {
        Session session = root.session();
        return session.show(session.api().get("/imports"), Api.ListImportsAnswer::new, answer -> {
            Table table = session.table("name", "state", "importNote");
            answer.items()
                    .forEach(job -> table.row(
                            View.value(job.name()),
                            Cell.of(ImportJob.state(session, job)),
                            View.value(session.words().text(job.note()))));
            table.print(session.terminal(), session.words().of("import.none"));
        });
    }

    @Command(name = "cancel", description = "Gives such an import up, and deletes what it has copied")
    int cancel(@Parameters(paramLabel = "NAME", description = "Of the new VM") String vm) {
        Session session = root.session();
        String answer = session.api().post(ApiClient.path("imports", vm, "actions", "cancel"), null);
        Api.Import job = Json.parse(answer, Api.Import::new);
        if (ImportJob.copiesBehind(job)) {
            session.done(answer, "import.tooLate", vm);
            return ExitCode.REFUSED;
        }
        return session.done(answer, job.state().equals("running") ? "import.cancelling" : "import.over", vm);
    }

    @Command(
            name = "resume",
            description = "Has an import from vSphere go on: with another login, or although its original was started",
            footer = {
                "",
                VsphereOptions.PASSWORD_HINT,
                "Example: import resume web1 --vcenter vc.example.com --user mover@vsphere.local"
            })
    int resume(
            @Parameters(paramLabel = "NAME", description = "Of the new VM") String vm,
            @ArgGroup(exclusive = false) @Nullable VsphereOptions login,
            @Option(
                            names = "--unchanged",
                            description =
                                    "You vouch that the disks of the original are as they were. If they are not, the copy is corrupt")
                    boolean unchanged)
            throws IOException {
        Session session = root.session();
        String path = ApiClient.path("imports", vm, "actions", "resume");
        Api.ResumeImportRequest body = new Api.ResumeImportRequest().unchanged(Given.flag(unchanged));
        String answer = login == null ? session.api().post(path, body.json()) : login.post(root, session, path, body);
        return session.done(answer, "import.resumed", vm);
    }

    /** A virtual machine that the manager would take, and the names for the volumes of its disks. */
    private record Checked(Api.ApplianceVm source, Api.NewVm body, List<String> volumes) {
        /** Its disks, and then its firmware volume if that comes along. */
        List<Api.ApplianceDisk> contents() {
            return volumes.size() > source.disks().size()
                    ? Stream.concat(source.disks().stream(), Stream.of(source.firmware()))
                            .toList()
                    : source.disks();
        }
    }

    @Override
    public Integer call() throws IOException {
        if (file.toString().isEmpty()) {
            throw root.wrong("import.what");
        }
        if (!Files.isRegularFile(file) && !Files.isDirectory(file)) {
            throw root.wrong("file.missing", file);
        }
        Session session = root.session();
        try (ApplianceFiles files = new ApplianceFiles(file)) {
            String store = datastore.isEmpty() ? new VolumeWork(root).onlyDirectory(session) : datastore;
            Api.Appliance appliance = read(session, files, store);
            // All is checked before the upload, which can take hours.
            List<RuntimeException> refusals = new ArrayList<>();
            List<Checked> vms = chosen(session, appliance).stream()
                    .map(source -> check(session, source, store, refusals))
                    .toList();
            // A preview also shows what the manager refuses, so that one run tells what to change.
            if (refusals.isEmpty() || (preview && !session.json())) {
                show(session, appliance, vms);
            }
            if (!refusals.isEmpty()) {
                throw refusals.getFirst();
            }
            int worst = ExitCode.OK;
            for (Checked vm : preview ? List.<Checked>of() : vms) {
                worst = Math.max(worst, take(session, files, vm, store));
            }
            return worst;
        }
    }

    private Api.Appliance read(Session session, ApplianceFiles files, String store) {
        try {
            return files.read(session, store, size);
        } catch (IOException unreadable) {
            throw root.wrong("about", file, Sentence.reason(unreadable));
        } catch (ApiException refused) {
            // The file is wrong, not the cluster.
            throw refused.problem().code().matches("(appliance|file)-.*")
                    ? root.wrong("asWorded", refused.problem().detail())
                    : refused;
        }
    }

    private List<Api.ApplianceVm> chosen(Session session, Api.Appliance appliance) {
        List<Api.ApplianceVm> vms = appliance.vms().stream()
                .filter(vm -> only == null || vm.name().equals(only))
                .toList();
        List<String> names = appliance.vms().stream().map(Api.ApplianceVm::name).toList();
        if (vms.isEmpty() || (vms.size() > 1 && (name != null || nics != null))) {
            throw root.wrong("import.whichVm", String.join(", ", names));
        }
        return vms;
    }

    private Checked check(Session session, Api.ApplianceVm source, String store, List<RuntimeException> refusals) {
        if (source.hasRefusal()) {
            throw root.wrong("asWorded", session.words().text(source.refusal()));
        }
        source.disks().forEach(disk -> new VolumeWork(root).requireEncryptable(disk, encryption.given() != null));
        if (drivers.wanted()) {
            if (encryption.given() != null) {
                throw root.wrong("import.driversEncrypted");
            }
            if (source.disks().stream().anyMatch(disk -> disk.file().isEmpty())) {
                throw root.wrong("import.driversEmptyDisk");
            }
            var question = new Api.PreviewDriversRequest().datastore(store).virtioWin(drivers.disc());
            session.api().post("/imports/drivers/preview", question.json());
        }
        // The variables decide whether Secure Boot is on.
        boolean keepsFirmware = source.hasFirmware()
                && !drivers.wanted()
                && (firmware == null || firmware.equals(source.hardware().firmware()));
        if (source.hasFirmware() && !keepsFirmware) {
            dropNotes(source, "appliance-same-tpm");
            root.warn(session.words().of("import.newFirmware"));
        }
        Api.NewVm body = body(session, source)
                .disks(source.disks().stream()
                        .map(disk -> new Api.NewDisk().datastore(store).sizeBytes(disk.sizeBytes()))
                        .toList());
        checkNetworks(session, body, refusals);
        try {
            var answer = Json.parse(session.api().post("/vms/preview", body.json()), Api.PreviewVmAnswer::new);
            List<String> volumes = new ArrayList<>(answer.volumes());
            if (keepsFirmware) {
                volumes.add(answer.firmwareVolume());
            }
            return new Checked(source, body.name(answer.name()), volumes);
        } catch (ApiException refused) {
            refusals.add(refused);
            return new Checked(source, body, List.of());
        }
    }

    private void checkNetworks(Session session, Api.NewVm body, List<RuntimeException> refusals) {
        TreeSet<String> known = new TreeSet<>();
        session.api()
                .read("/hosts", Api.ListHostsAnswer::new)
                .items()
                .forEach(host -> host.networks().forEach(network -> known.add(network.name())));
        List<String> missing = body.nics().stream()
                .map(Api.Nic::network)
                .filter(network -> !known.contains(network))
                .distinct()
                .map(network -> "'" + network + "'")
                .toList();
        if (!missing.isEmpty()) {
            refusals.add(root.wrong("import.noNetwork", String.join(", ", missing), String.join(", ", known)));
        }
    }

    /** An option has made them untrue. */
    private static void dropNotes(Api.ApplianceVm source, String codes) {
        source.notes(source.notes().stream()
                .filter(note -> !note.code().matches(codes))
                .toList());
    }

    private void show(Session session, Api.Appliance appliance, List<Checked> vms) {
        if (!session.json()) {
            AppliancePreview.sizes(session, appliance);
            vms.forEach(vm -> AppliancePreview.show(session, vm.source(), vm.body()));
        } else if (preview) {
            session.terminal().line(appliance.toString());
        } else {
            vms.stream()
                    .filter(vm -> !vm.source().notes().isEmpty())
                    .forEach(vm -> root.warnProgram(new Api.ApplianceVm()
                            .name(vm.body().name())
                            .notes(vm.source().notes())));
        }
    }

    /** Sends the disks, and makes the VM of them. What fails leaves nothing. */
    private int take(Session session, ApplianceFiles files, Checked vm, String store) throws IOException {
        VolumeWork work = new VolumeWork(root);
        List<Api.NewDisk> disks = new ArrayList<>(vm.body().disks());
        List<Api.ApplianceDisk> sources = vm.contents();
        List<Integer> filled = IntStream.range(0, sources.size())
                .filter(index -> !sources.get(index).file().isEmpty())
                .boxed()
                .toList();
        Api.NewVolume kind = new Api.NewVolume().image(false).encrypted(encryption.given());
        List<Api.Volume> made = new ParallelUploads(work, session, store, kind)
                .send(filled.stream()
                        .map(index ->
                                new ParallelUploads.Disk(vm.volumes().get(index), files.content(sources.get(index))))
                        .toList());
        for (int at = 0; at < made.size(); at++) {
            int index = filled.get(at);
            String volume = made.get(at).id();
            if (index < disks.size()) {
                disks.set(
                        index,
                        new Api.NewDisk()
                                .datastore(store)
                                .volume(volume)
                                .readOnly(Given.flag(sources.get(index).readOnly())));
            } else {
                vm.body().firmwareVolume(volume).takeFirmwareVolume(true);
            }
        }
        String created = "";
        try {
            created = session.api()
                    .post(
                            drivers.wanted() ? "/imports/uploaded" : "/vms",
                            new Api.UploadedVm(vm.body().disks(disks).json())
                                    .virtioWin(drivers.disc())
                                    .json());
        } finally {
            if (created.isEmpty()) {
                made.forEach(volume -> work.discard(session, volume.id(), volume.name()));
            }
        }
        return drivers.wanted() ? ImportJob.follow(session, created, then) : then.follow(session, created);
    }

    private Api.NewVm body(Session session, Api.ApplianceVm source) {
        String called = name != null ? name : source.name();
        String displayName = Names.isDisplayName(called) ? called : source.name();
        Api.NewHardware hardware = source.hardware();
        if (firmware != null) {
            hardware.firmware(firmware).tpm(hardware.tpm() && !firmware.equals("bios"));
            hardware.secureBoot2023(Given.flag(hardware.secureBoot2023() && firmware.equals("secure-boot")));
        }
        hardware.setAll(devices.given());
        if (hardware.hasTimeZone() && !hardware.windows() && !devices.given().hasTimeZone()) {
            hardware.timeZone(null);
        }
        Api.NewVm body = new Api.NewVm();
        body.setAll(source.settings());
        if (drivers.wanted() && body.hasSnapshotPlan()) {
            root.warn(session.words().of("import.noSnapshotPlan"));
            body.snapshotPlan(null);
        }
        if (newMacs && body.hasBiosUuid()) {
            root.warn(session.words().of("import.newUuid"));
            body.biosUuid(null);
        }
        if (devices.given().hasDiskBuses()) {
            dropNotes(source, "appliance-(other-bus|lsi)");
        }
        if (!chipset(hardware).equals(hardware.machine())) {
            root.warn(session.words().of("import.otherChipset", chipset(hardware)));
            hardware.machine(chipset(hardware));
            body.slots(null);
        }
        boolean keepsName = name == null && body.hasName();
        List<Api.Nic> cards = cards(session, source);
        return (folder == null ? body : body.folder(folder))
                .name(keepsName ? body.name() : Names.isDisplayName(called) ? null : called)
                .displayName(
                        Names.isDisplayName(displayName) || (keepsName && !displayName.equals(body.name()))
                                ? displayName
                                : null)
                .cpuCores(cpuCores != null ? cpuCores : source.cpuCores())
                .memoryBytes(memory != null ? root.size("--memory", memory, Bytes::ofDevice) : source.memoryBytes())
                .nics(cards.isEmpty() ? null : cards)
                .encrypted(encryption.given())
                .hardware(hardware);
    }

    /** Only q35 has a TPM and Secure Boot, and only pc has IDE. */
    private static String chipset(Api.NewHardware hardware) {
        boolean needsQ35 = hardware.tpm() || hardware.firmware().equals("secure-boot");
        boolean ide = hardware.diskBus().equals("ide") || hardware.diskBuses().containsValue("ide");
        return switch (hardware.machine()) {
            case "pc" -> needsQ35 ? "q35" : "pc";
            case "q35" -> ide && !needsQ35 ? "pc" : "q35";
            default -> hardware.machine();
        };
    }

    private List<Api.Nic> cards(Session session, Api.ApplianceVm source) {
        List<Api.Nic> there = source.cards();
        List<String> typed = nics == null
                ? there.stream()
                        .map(card -> networks.getOrDefault(card.network(), card.network()))
                        .toList()
                : forConnectedCards(source, nics);
        if (typed.size() != there.size() && !there.isEmpty()) {
            root.warn(session.words().of("import.otherCards", there.size(), typed.size()));
        }
        List<Api.Nic> cards = new ArrayList<>();
        List<String> kept = new ArrayList<>();
        for (String word : typed) {
            String[] parts = nics == null ? new String[] {word} : word.split("=", 2);
            Api.Nic former = cards.size() < there.size() ? there.get(cards.size()) : new Api.Nic();
            Api.Nic card = new Api.Nic()
                    .network(parts[0])
                    .connected(former.hasConnected() ? (Boolean) former.connected() : null);
            if (former.hasModel() && !devices.given().hasNicModel() && !drivers.wanted()) {
                card.model(former.model());
            }
            if (parts.length == 2) {
                card.mac(parts[1]);
            } else if (former.hasMac() && !newMacs) {
                card.mac(former.mac());
                kept.add(former.mac());
            }
            cards.add(card);
        }
        if (!kept.isEmpty()) {
            root.warn(session.words().of("import.keptMacs", String.join(", ", kept)));
        }
        return cards;
    }

    /** People name a network for each card of the file, or only for those that come along. */
    private static List<String> forConnectedCards(Api.ApplianceVm source, List<String> typed) {
        if (typed.size() <= source.cards().size()) {
            return typed;
        }
        List<Long> disconnected = source.disconnectedCards();
        return IntStream.range(0, typed.size())
                .filter(position -> !disconnected.contains((long) position))
                .mapToObj(typed::get)
                .toList();
    }
}
