package io.holdfast.manager.compute.vms;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.decision.placement.EncryptedVms;
import io.holdfast.core.derivation.Derivation;
import io.holdfast.core.inventory.Boot;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.KeyId;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.SnapshotPlan;
import io.holdfast.core.volumes.Template;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.compute.customization.Customization;
import io.holdfast.manager.compute.customization.NewCustomization;
import io.holdfast.manager.compute.vmdefinition.Belonging;
import io.holdfast.manager.frame.folders.Folder;
import io.holdfast.manager.frame.http.AnswerIsos;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.Rights;
import io.holdfast.manager.frame.http.VmOperations;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.TemplateProblem;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.view.DisplayNames;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.frame.view.GuestDeviceFields;
import io.holdfast.manager.frame.view.Sharing;
import io.holdfast.manager.frame.view.TuningFields;
import io.holdfast.manager.frame.view.VmSettings;
import io.holdfast.manager.security.keys.KeyProblem;
import io.holdfast.manager.storage.volumes.ImageOverlays;
import io.holdfast.manager.storage.volumes.SnapshotWorks;
import io.holdfast.manager.storage.volumes.VolumeNames;
import io.holdfast.manager.storage.volumes.VolumeWorks;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the body of a request for a new VM asks for: the VM, and the volumes that are made for it. */
public final class NewVm {
    public static final String SEED = VolumeWorks.SEED;

    /** The ids that a request may give to disks. */
    public static final String DISK_ID = "disk\\d{1,3}";

    private final VmId id;
    /** Makes the ids of the new volumes. A repeated request has the same one. */
    private final String origin;

    private final String name;
    private final State state;
    private final Map<Volume, Map<String, String>> made = new LinkedHashMap<>();
    private final List<Volume> copies = new ArrayList<>();
    private Request.@Nullable AddSnapshot snapshot;
    private final List<Words> doubts = new ArrayList<>();
    private @Nullable Vm cloned;
    private @Nullable Customization customization;
    private @Nullable SnapshotPlan snapshotPlan;
    private CopySeed copySeed = CopySeed.NONE;
    private Vm vm;

    /** Of the new volumes; empty: they are plain. */
    private String keyId = "";

    /**
     * @param all the clusters whose names and MAC addresses it avoids
     * @throws ProblemException a field is wrong, by itself
     */
    public NewVm(VmId id, Fields fields, State state, Collection<State> all) {
        this.id = id;
        origin = id.toString();
        this.state = state;
        name = DisplayNames.name(
                fields,
                "vm",
                id.value(),
                all.stream()
                        .flatMap(each -> each.vms().values().stream())
                        .filter(other -> !other.id().equals(id))
                        .map(Vm::name));
        String folder = folder(fields);
        Vm plain = BroughtAlong.apply(fields, customized(read(fields, new MacPool(all)), fields), state, all);
        snapshotPlan = BroughtAlong.snapshotPlan(fields, id);
        vm = NewOrigin.apply(state, fields, plain, cloned != null, doubts::add)
                .but()
                .displayName(DisplayNames.read(fields, "", name))
                .folder(folder)
                .build();
        if (encrypted(fields)) {
            useKey(KeyId.PREVIEW);
        }
        if (fields.flag("copyWhileRunning", false)) {
            copies.replaceAll(volume -> ImageOverlays.ifPossible(state, volume));
            if (copies.stream().anyMatch(volume -> ImageOverlays.copiedFirst(state, volume))) {
                doubts.add(VmText.COPIED_FIRST.of(name));
            }
        }
    }

    /**
     * A VM that is there, and gets more. A disk's id can be used again, but a volume's cannot: so the request counts.
     */
    public NewVm(Vm present, String request, State state) {
        id = present.id();
        origin = request;
        this.state = state;
        name = present.name();
        vm = present;
        keyId = present.keyId();
    }

    /** What is made of something encrypted is encrypted too. */
    private boolean encrypted(Fields fields) {
        boolean inherits = vm.encrypted()
                || copies.stream()
                        .anyMatch(volume -> volume.original() instanceof Volume.Source.Copy copy
                                && !copy.keyId().isEmpty());
        if (fields.flag("encrypted", false)) {
            if (vm.writableDatastores().isEmpty()) {
                throw ProblemException.about("encrypted", KeyProblem.ENCRYPT_NO_DISK, name);
            }
            for (Disk disk : EncryptedVms.plainDisks(vm)) {
                if (!files().contains(disk.volume())) {
                    throw ProblemException.about("encrypted", KeyProblem.DISK_STAYS_PLAIN, disk.volume());
                }
            }
        }
        return fields.flag("encrypted", inherits) && !files().isEmpty();
    }

    /** It is good for checks only, until it has had {@link #useKey}. */
    public boolean needsKey() {
        return keyId.equals(KeyId.PREVIEW);
    }

    /** Puts its new volumes under this key. An answer file stays plain, because a drive reads no encrypted ISO. */
    public void useKey(String key) {
        keyId = key;
        List<Disk> disks = vm.disks();
        vm = underKey(vm, key);
        Map<Volume, Map<String, String>> before = new LinkedHashMap<>(made);
        made.clear();
        before.forEach((volume, seed) -> made.put(
                seed.isEmpty() || disks.stream().anyMatch(volume::is) ? volume.encryptedWith(key) : volume, seed));
        copies.replaceAll(volume -> volume.encryptedWith(key));
    }

    /** This VM, as a host has seen it, with its new disks under the key. */
    Vm useKey(String key, Vm seen) {
        vm = seen;
        useKey(key);
        return vm;
    }

    private Vm underKey(Vm before, String key) {
        List<String> fresh = files();
        return before.withDisks(before.disks().stream()
                .map(disk -> (!disk.readOnly() || disk.id().equals(SEED)) && fresh.contains(disk.volume())
                        ? disk.withVolume(KeyId.into(disk.volume(), key))
                        : disk)
                .toList());
    }

    /** For an import, which makes only the guest's disks itself: the firmware volume is made when the VM is there. */
    public NewVm imported() {
        if (snapshotPlan != null) {
            throw ProblemException.said(422, "snapshotPlan", VmText.PLAN_AFTER_IMPORT.of());
        }
        if (customization != null) {
            throw ProblemException.about(NewCustomization.FIELD, TemplateProblem.CUSTOMIZATION_NO_SYSTEM);
        }
        if (copySeed != CopySeed.NONE) {
            made.values().removeIf(files -> !files.isEmpty());
            vm = vm.withDisks(
                    vm.disks().stream().filter(disk -> !disk.id().equals(SEED)).toList());
        }
        if (vm.firmwareDisk() instanceof Disk disk) {
            for (Volume volume : List.copyOf(made.keySet())) {
                if (volume.is(disk)) {
                    made.remove(volume);
                    copies.add(volume.madeOf(new Volume.Source.Firmware(null, null, true)));
                }
            }
        }
        return this;
    }

    public Vm vm() {
        return vm;
    }

    /** Null: it has none. */
    public @Nullable SnapshotPlan snapshotPlan() {
        return snapshotPlan;
    }

    /** The VM with the links that it has after its customization. */
    Vm withLinks() {
        return customization == null ? vm : customization.withLinks(vm);
    }

    /** Volumes that take a moment, made before the VM is added: the files of a seed; none: it is empty. */
    public Map<Volume, Map<String, String>> made() {
        return made;
    }

    /** Volumes that are copied from others, which takes longer: the VM is there meanwhile, and waits. */
    public List<Volume> copies() {
        return copies;
    }

    /** What must be taken before the copies of a VM that runs; null: nothing. */
    Request.@Nullable AddSnapshot snapshot() {
        return snapshot;
    }

    /** Null: its guest stays as it is. */
    @Nullable
    Customization customization() {
        return customization;
    }

    /** What a clone lacks of its original, and what was asked for but is unwise. */
    List<Words> warnings(Predicate<VmId> uncustomized) {
        Map<Belonging, List<String>> ofOriginal = cloned == null
                ? Map.of()
                : Belonging.of(state, cloned, customization == null && uncustomized.test(cloned.id()));
        List<Words> lacking =
                Belonging.lacking(ofOriginal, state, vm, Rights.present().sees(state));
        return Stream.concat(lacking.stream(), doubts.stream()).toList();
    }

    /** Of all volumes that are made. */
    public List<String> files() {
        return Stream.concat(made.keySet().stream(), copies.stream())
                .map(Volume::file)
                .toList();
    }

    /** A clone lies beside its original. Who has a role on just one folder need not name it. */
    private String folder(Fields fields) {
        Rights rights = Rights.present();
        Vm original = fields.has("copyOf") ? Directory.vmIn(state, "copyOf", fields.text("copyOf")) : null;
        if (original != null && !rights.allows(state, original)) {
            // Its copy would hand the caller all its data.
            throw rights.refusal().get();
        }
        if (!fields.has("folder")) {
            if (original != null) {
                return Derivation.CLONE.derive(original, Vm.blank(id, name)).folder();
            }
            List<Folder> own = rights.folders().get().in(state).stream()
                    .filter(folder ->
                            rights.allowsFolder(state, folder.id()) && !rights.allowsFolder(state, folder.parent()))
                    .toList();
            if (own.size() == 1) {
                return own.getFirst().id();
            }
        }
        return Directory.destination(state, fields, "folder");
    }

    private Vm read(Fields fields, MacPool macs) {
        TemplateVm deployed = TemplateVm.of(state, fields);
        Vm original = fields.has("copyOf")
                ? Directory.vmIn(state, "copyOf", fields.text("copyOf")).atNextStart()
                : null;
        List<Disk> disks = new ArrayList<>();
        Vm model = deployed == null ? original : deployed.vm();
        Vm blank = Vm.blank(id, name);
        Vm inherited = model == null
                ? blank
                : (deployed == null ? Derivation.CLONE : Derivation.TEMPLATE).derive(model, blank);
        if (original != null) {
            // A repeated request may have its snapshot already.
            if (!state.snapshots().containsKey(SnapshotWorks.ofClone(id.value()))) {
                VmOperations.require(state, VmOperation.CLONE, original);
            }
            snapshot = CloneSnapshots.wanted(state, original, id);
            cloned = original;
        }
        if (model != null) {
            clone(model, fields, disks);
        }
        Iterator<String> ids = fields.texts("diskIds").iterator();
        for (Fields disk : fields.objects("disks")) {
            disks.add(disk(ids.hasNext() ? askedId(ids.next(), disks) : freeId(disks), disk));
        }
        List<Nic> nics = nics(fields, model, macs);
        Boot from = boot(fields, inherited.boot());
        Template template =
                deployed != null ? deployed.template() : model == null ? template(fields) : Template.of(model, null);
        Hardware hardware;
        if (template == null) {
            hardware = HardwareFields.of(fields, state, !from.kernel().isEmpty());
        } else {
            hardware = model == null || (deployed != null && fields.has("hardware"))
                    ? HardwareFields.of(fields, state, template.hardware())
                    : template.hardware();
            if (deployed != null && hardware.bootDisks().isEmpty()) {
                hardware = hardware.withBootDisks(template.hardware().bootDisks());
            }
        }
        if (template != null && fields.flag("disconnected", false)) {
            hardware = hardware.withPassthrough(List.of()); // A passed card has no link that could be cut.
        }
        copySeed = CopySeed.of(fields, template, nics, hardware);
        if (fields.object("cloudInit") instanceof Fields cloudInit) {
            disks.add(seed(CloudInit.contents(cloudInit, id, name, nics, doubts::add), disks));
        } else if (copySeed != CopySeed.NONE) {
            disks.add(seed(copySeed.contents(id, name, nics), disks));
        }
        if (copySeed == CopySeed.RENEWING) {
            doubts.add(VmText.NEW_SEED.of(name));
        }
        NewFirmware firmware = new NewFirmware(state, fields, original, template);
        if (firmware.volume(id, name, hardware, disks) instanceof Volume volume) {
            disks.add(volume.asFirmware());
            if (volume.source() != null) {
                copies.add(atSnapshot(volume));
            } else if (!firmware.isTaken()) {
                made.put(volume, Map.of());
            }
        }
        Vm sized = inherited
                .but()
                .cpuCores(template == null ? fields.integer("cpuCores") : template.cpuCores())
                .memoryBytes(template == null ? fields.number("memoryBytes") : template.memoryBytes())
                .build();
        Vm result = VmSettings.applyAtCreation(fields, sized)
                .but()
                .disks(disks)
                .nics(nics)
                .boot(from)
                .hardware(hardware)
                .limits(TuningFields.OF_REQUEST.limits(fields, inherited.limits()))
                .slots(HardwareFields.slots(fields, nics, hardware.machine()))
                .build();
        VmSettings.checkPatience(state.cluster().settings(), inherited.ha(), result.ha());
        Vm placed = template == null ? result : template.placed(result);
        return HardwareFields.withKnownDisks(
                placed,
                template == null
                        ? inherited.hardware()
                        : template.hardware().withBootDisks(inherited.hardware().bootDisks()));
    }

    /** Windows finds its answer file in the drive. */
    private Vm customized(Vm linked, Fields fields) {
        if (!(NewCustomization.of(state, linked, fields) instanceof NewCustomization asked)) {
            return linked;
        }
        // Until it is customized, the guest may have the name and the addresses of its original.
        Customization held = asked.customization().holdingLinksOf(linked);
        Vm plain = linked.withNics(
                linked.nics().stream().map(nic -> nic.withConnected(false)).toList());
        if (!plain.hardware().devices().windows()) {
            customization = held;
            return plain;
        }
        Volume iso = volume(
                NewCustomization.isoDatastore(state, plain),
                AnswerIsos.NAME,
                false,
                DiskFormat.RAW,
                AnswerIsos.SIZE_BYTES);
        made.put(iso, asked.files());
        customization = held.withIso(iso.id());
        Hardware hardware = plain.hardware().with(new Hardware.Disc(iso.datastore(), iso.file()));
        // Windows reads the clock in the zone that Setup gives it, whatever the template's was.
        return plain.withHardware(
                asked.timeZone().isEmpty()
                        ? hardware
                        : hardware.withDevices(hardware.devices().withTimeZone(asked.timeZone())));
    }

    private static String askedId(String asked, List<Disk> disks) {
        if (!asked.matches(DISK_ID) || disks.stream().anyMatch(disk -> disk.id().equals(asked))) {
            throw ProblemException.about("diskIds", ProblemText.FIELD_VALUE, "diskIds", asked, freeId(disks) + ", …");
        }
        return asked;
    }

    /** The disks of a clone may have any numbers. */
    private static String freeId(List<Disk> disks) {
        List<String> taken = disks.stream().map(Disk::id).toList();
        int number = (int) taken.stream().filter(id -> id.startsWith("disk")).count();
        while (taken.contains("disk" + number)) {
            number++;
        }
        return "disk" + number;
    }

    /** Null: the first disk does not begin with one. */
    private @Nullable Template template(Fields fields) {
        List<Fields> disks = fields.objects("disks");
        if (disks.isEmpty() || !disks.getFirst().has("image")) {
            return null;
        }
        Volume image = Directory.volumeIn(
                state, disks.getFirst().path("image"), disks.getFirst().text("image"));
        if (image.template() instanceof Template template
                && !template.otherDisks().isEmpty()) {
            doubts.add(VmText.TEMPLATE_FIRST_DISK.of(name, image.name()));
        }
        return image.template();
    }

    private static Boot boot(Fields fields, Boot otherwise) {
        Fields boot = fields.object("boot");
        if (boot == null) {
            return otherwise;
        }
        Boot result = new Boot(boot.text("kernel", ""), boot.text("initrd", ""), boot.text("commandLine", ""));
        boot.end();
        if (!result.kernel().isEmpty() || !result.initrd().isEmpty()) {
            // These are any files of a host, and the guest can read them.
            Rights.present().requireAdministrator("boot");
        }
        return result;
    }

    /** Each card gets an address of its own, that of a copy too. */
    private List<Nic> nics(Fields fields, @Nullable Vm model, MacPool macs) {
        List<Nic> nics = new ArrayList<>();
        for (Fields nic : fields.objects("nics")) {
            nics.add(GuestDeviceFields.nic(nic, nic.text("mac", macs.next(id, nics.size()))));
            nic.end();
        }
        if (model != null && !fields.has("nics")) {
            model.nics().forEach(nic -> nics.add(nic.withMac(macs.next(id, nics.size()))));
        }
        if (fields.flag("disconnected", false)) {
            nics.replaceAll(nic -> nic.withConnected(false));
        }
        return nics;
    }

    /**
     * Copies of the disks of another VM; what is only read is shared. Its seed stays behind: a copy is somebody else.
     */
    private void clone(Vm model, Fields fields, List<Disk> disks) {
        for (Disk disk : model.guestDisks()) {
            if (disk.readOnly()) {
                if (!disk.id().equals(SEED)) {
                    disks.add(disk);
                }
                continue;
            }
            DatastoreId datastore = fields.has("datastore")
                    ? Directory.datastoreIn(state, "datastore", fields.text("datastore"))
                            .id()
                    : disk.datastore();
            Volume copy = volume(datastore, disk.id(), false, DiskFormat.QCOW2, size(disk))
                    .madeOf(new Volume.Source.Copy(disk.datastore(), disk.volume(), disk.format()));
            copies.add(atSnapshot(copy));
            disks.add(writable(disk.id(), copy));
        }
    }

    private Volume atSnapshot(Volume volume) {
        if (snapshot == null || !(volume.original() instanceof Volume.Source.Copy copy)) {
            return volume;
        }
        return volume.madeOf(
                volume.source() instanceof Volume.Source.Firmware firmware
                        ? new Volume.Source.Firmware(copy.at(snapshot.id()), firmware.beside(), firmware.newTpm())
                        : copy.at(snapshot.id()));
    }

    /** Of a volume that the platform made, that is known better. */
    private long size(Disk disk) {
        return state.volumes().values().stream()
                .filter(volume -> volume.datastore().equals(disk.datastore())
                        && volume.file().equals(disk.volume()))
                .mapToLong(volume -> Math.max(volume.sizeBytes(), volume.image() ? disk.sizeBytes() : 0))
                .findFirst()
                .orElse(disk.sizeBytes());
    }

    /** A disk of a body. One without a volume is made: a new volume of this size, named after the VM. */
    Disk disk(String diskId, Fields disk) {
        DatastoreId datastore = Directory.datastoreIn(state, disk.path("datastore"), disk.text("datastore"))
                .id();
        Sharing sharing = Sharing.asked(disk);
        DiskFormat ofNew = sharing.format(DiskFormat.QCOW2);
        Disk result;
        if (disk.has("volume")) {
            String file = DiskFiles.of(state, id, datastore, disk);
            Rights.present().requireImage(state, disk.path("volume"), datastore, file);
            // Of a volume that the platform made the size is known. Of another one, DiskLook asks a host.
            long said = disk.number("sizeBytes", 0);
            long size = state.volumes().values().stream()
                    .filter(volume -> volume.datastore().equals(datastore)
                            && volume.file().equals(file))
                    .findFirst()
                    .map(volume -> said < 0 ? said : Math.max(said, volume.sizeBytes()))
                    .orElse(said);
            result = new Disk(
                    diskId, datastore, file, size, disk.flag("readOnly", false), sharing.format(DiskFormat.RAW));
        } else if (disk.has("image")) {
            Volume image = Directory.volumeIn(state, disk.path("image"), disk.text("image"));
            Rights.present().requireImage(state, disk.path("image"), image.datastore(), image.file());
            Volume volume = volume(datastore, diskId, false, ofNew, disk.number("sizeBytes", image.sizeBytes()))
                    .madeOf(new Volume.Source.Copy(image.datastore(), image.file(), image.format()));
            if (volume.sizeBytes() < image.sizeBytes()) {
                throw ProblemException.about(
                        disk.path("sizeBytes"),
                        ProblemText.IMAGE_LARGER,
                        image.name(),
                        String.valueOf(image.sizeBytes()),
                        String.valueOf(volume.sizeBytes()));
            }
            copies.add(volume);
            result = writable(diskId, volume);
        } else {
            Volume volume = volume(datastore, diskId, false, ofNew, disk.number("sizeBytes"));
            made.put(volume, Map.of());
            result = writable(diskId, volume);
        }
        if (disk.flag("readOnly", false) && !result.readOnly()) {
            // Nobody could ever fill a new volume that is only read.
            throw ProblemException.about(disk.path("volume"), ProblemText.FIELD_REQUIRED, disk.path("volume"));
        }
        disk.end();
        return result;
    }

    private static Disk writable(String id, Volume volume) {
        return new Disk(id, volume.datastore(), volume.file(), volume.sizeBytes(), false, volume.format());
    }

    /** The disk of which cloud-init learns who the guest is. It lies beside the first one, and is only read. */
    private Disk seed(Map<String, String> contents, List<Disk> disks) {
        if (disks.isEmpty()) {
            throw ProblemException.about("disks", ProblemText.FIELD_REQUIRED, "disks");
        }
        Volume volume = volume(disks.getFirst().datastore(), SEED, false, DiskFormat.RAW, CloudInit.SEED_BYTES);
        made.put(volume, contents);
        return new Disk(SEED, volume.datastore(), volume.file(), volume.sizeBytes(), true, volume.format());
    }

    private Volume volume(DatastoreId datastore, String disk, boolean image, DiskFormat format, long sizeBytes) {
        String unique = UUID.nameUUIDFromBytes((origin + "/" + disk).getBytes(StandardCharsets.UTF_8))
                .toString();
        DiskFormat there =
                Objects.requireNonNull(state.datastores().get(datastore)).formatFor(format);
        return VolumeWorks.volume(
                        unique, datastore, VolumeNames.free(state, name, disk, unique), image, there, sizeBytes)
                .encryptedWith(keyId);
    }
}
