package io.holdfast.manager.compute.vmdefinition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.placement.AgentLevels;
import io.holdfast.core.derivation.Derivation;
import io.holdfast.core.inventory.Boot;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.GuestDevices;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.IoLimits;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Slot;
import io.holdfast.core.inventory.Slots;
import io.holdfast.core.inventory.Tuning;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.store.RequestJson;
import io.holdfast.manager.frame.view.DisplayNames;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.frame.view.GuestDeviceFields;
import io.holdfast.manager.frame.view.TuningFields;
import io.holdfast.manager.frame.view.VmSettings;
import io.holdfast.manager.network.switches.VmFilters;
import io.holdfast.manager.security.keys.DataKeys;
import io.holdfast.protocol.agent.StoredBackup;
import io.holdfast.protocol.agent.StoredDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A VM as a backup or a peer site describes it. Backups outlive versions and clusters. So the description has the
 * fields of the REST interface, with names in place of ids. A restore names the fields that it does not know.
 */
public final class VmDefinition {
    /** In lower case. By SMBIOS, all zeros and all ones mean that a computer has none. */
    public static final String BIOS_UUID = "(?![0-]+$|[f-]+$)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";

    /** Leaves room for a disk's id and a few digits in the 63 characters of a volume's name. */
    private static final int LONGEST_STEM = 44;

    /** Where the data of a backup lies: the name of its repository, and its reference there. */
    public record Location(String repository, String reference) {}

    /** Null: it describes a replica, whose volumes begin empty. */
    private final @Nullable Location location;

    private final StoredBackup backup;
    private final String text;
    private final Fields fields;

    /** Of the new volumes of an encrypted VM. */
    private final String keyId;

    private VmDefinition(@Nullable Location location, StoredBackup vm, String text, String keyId) {
        this.keyId = keyId;
        this.location = location;
        backup = vm;
        this.text = text;
        fields = Fields.of(text);
    }

    /** @throws ProblemException the backup is damaged, or needs encryption that is not ready */
    public static VmDefinition ofBackup(Location location, StoredBackup backup, String text, DataKeys keys) {
        if (backup.getDamaged() && backup.getDisksList().stream().noneMatch(StoredDisk::getSpared)) {
            throw ProblemException.of(ProblemText.BACKUP_DAMAGED, backup.getBackupId());
        }
        // One key for all restores of a VM, because keys are never deleted and restore tests recur.
        return new VmDefinition(
                location, backup, text, backup.getEncrypted() ? keys.create("restore of " + backup.getVmId()) : "");
    }

    /** Of a VM at a peer site: its id, name and disks, and what {@link #of} has given there. */
    public static VmDefinition ofReplica(StoredBackup vm, String text) {
        return new VmDefinition(null, vm, text, "");
    }

    /** For a new replica. If its original is encrypted, it gets a key of this site. */
    public VmDefinition withKeyFrom(DataKeys keys) {
        return backup.getEncrypted() ? new VmDefinition(null, backup, text, keys.create("replica of " + vmId())) : this;
    }

    public boolean hasDisk(String diskId) {
        return backup.getDisksList().stream().anyMatch(disk -> disk.getDiskId().equals(diskId));
    }

    /** Whether the data of this disk may go only into an encrypted volume. */
    public boolean encrypts(String diskId) {
        return backup.getEncrypted()
                && backup.getDisksList().stream()
                        .noneMatch(disk -> disk.getDiskId().equals(diskId) && disk.getPlain());
    }

    /** What its disks hold together; 0: unknown, for it has read only changes, or disks that tell no holes. */
    public long dataBytes() {
        long whole = backup.getDisksList().stream()
                .mapToLong(StoredDisk::getSizeBytes)
                .sum();
        return backup.getIncremental() || backup.getReadBytes() >= whole ? 0 : backup.getReadBytes();
    }

    /** For a replica. It follows its original's disks, and so also a later customization. */
    public static String of(State state, Vm present) {
        return of(state, present, false);
    }

    public static String of(State state, Vm present, boolean uncustomized) {
        ObjectNode json = described(state, present.atNextStart());
        ObjectNode belongings = json.putObject(Inheritance.BELONGINGS);
        Belonging.of(state, present, uncustomized)
                .forEach((kind, all) -> all.forEach(belongings.putArray(Texts.code(kind))::add));
        ArrayNode filters = json.putArray(Inheritance.FILTERS);
        for (VmFilters.Filter filter : VmFilters.of(state, present)) {
            ObjectNode group = filters.addObject().put("network", filter.network());
            filter.addresses().forEach(group.putArray("addresses")::add);
            ArrayNode rules = group.putArray("firewall");
            for (VmFilters.Rule each : filter.firewall()) {
                rules.addObject().put("own", each.own()).set("rule", each.rule().json());
            }
        }
        return json.toString();
    }

    /** Returns the plain settings that an export of this VM carries, as fields of a request for a new VM. */
    public static ObjectNode exportedSettings(Vm vm) {
        ObjectNode settings = JsonNodeFactory.instance.objectNode();
        VmSettings.put(settings, Derivation.IMPORT.derive(vm, Vm.blank(vm.id(), vm.name())));
        return settings;
    }

    /** Returns the names of the fields that {@link #exportedSettings} writes. */
    public static Set<String> exportedSettingNames() {
        return exportedSettings(Vm.blank(new VmId("any"), "any"))
                .propertyStream()
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    Fields fields() {
        return fields;
    }

    /** The fields of the backup that this version would not write for the same VM. */
    List<String> unknownFields(State state, Vm former) {
        List<String> unknown = new ArrayList<>();
        try {
            collectUnknown("", RequestJson.READER.readTree(text), described(state, former), unknown);
        } catch (IOException readBefore) {
            throw new UncheckedIOException(readBefore);
        }
        unknown.removeAll(List.of(Inheritance.BELONGINGS, Inheritance.FILTERS));
        return unknown.stream().distinct().toList();
    }

    private static void collectUnknown(String path, JsonNode theirs, JsonNode ours, List<String> unknown) {
        if (theirs.isArray()) {
            for (int index = 0; index < Math.min(theirs.size(), ours.size()); index++) {
                collectUnknown(path, theirs.get(index), ours.get(index), unknown);
            }
        }
        for (Map.Entry<String, JsonNode> field : theirs.properties()) {
            if (ours.has(field.getKey())) {
                collectUnknown(path + field.getKey() + ".", field.getValue(), ours.get(field.getKey()), unknown);
            } else {
                unknown.add(path + field.getKey());
            }
        }
    }

    private static ObjectNode described(State state, Vm vm) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("cpuCores", vm.cpuCores())
                .put("memoryBytes", vm.memoryBytes());
        VmSettings.put(json, vm);
        json.put(DisplayNames.FIELD, vm.displayName()).put("folder", vm.folder());
        if (!vm.biosUuid().isEmpty()) {
            json.put("biosUuid", vm.biosUuid());
        }
        Vm.Origin origin = vm.origin();
        if (!origin.equals(Vm.Origin.UNKNOWN)) {
            json.putObject("origin")
                    .put("createdMillis", origin.createdWallMillis())
                    .put("templateId", origin.templateId())
                    .put("templateName", origin.templateName())
                    .put("templateVersion", origin.templateVersion())
                    .put("address", origin.address());
        }
        if (origin.customized()) {
            json.withObjectProperty("origin").put("customized", true);
        }
        ArrayNode nics = json.putArray("nics");
        for (Nic nic : vm.nics()) {
            nics.add(GuestDeviceFields.view(nic).json());
        }
        ArrayNode disks = json.putArray("disks");
        if (vm.firmwareDisk() instanceof Disk firmware) {
            json.put(
                    "firmwareDatastore",
                    Objects.requireNonNull(state.datastores().get(firmware.datastore()))
                            .name());
        }
        for (Disk disk : vm.guestDisks()) {
            Datastore datastore = Objects.requireNonNull(state.datastores().get(disk.datastore()));
            boolean grows = !disk.readOnly() && datastore.growsAndSnapshots(disk.format());
            disks.addObject()
                    .put("id", disk.id())
                    .put("readOnly", disk.readOnly())
                    .put("datastore", datastore.name())
                    .put("growsToBytes", grows ? disk.sizeBytes() : 0);
        }
        json.putObject("boot")
                .put("kernel", vm.boot().kernel())
                .put("initrd", vm.boot().initrd())
                .put("commandLine", vm.boot().commandLine());
        Hardware hardware = vm.hardware();
        ArrayNode order = json.putObject("hardware")
                .put("machine", Texts.code(hardware.machine()))
                .put("firmware", Texts.code(hardware.firmware()))
                .put("drive", hardware.drive())
                .put("tpm", hardware.tpm())
                .put("cpuModel", hardware.cpuModel())
                .put("machineVersion", hardware.machineVersion())
                .putArray("bootOrder");
        hardware.bootOrder().forEach(device -> order.add(Texts.code(device)));
        GuestDeviceFields.put(json.withObjectProperty("hardware"), hardware.devices());
        json.withObjectProperty("hardware")
                .set("tuning", TuningFields.view(hardware.tuning()).json());
        hardware.bootDisks().forEach(json.withObjectProperty("hardware").putArray("bootDisks")::add);
        ArrayNode slots = json.putArray("slots");
        for (Slot slot : Slots.of(vm).all()) {
            slots.addObject()
                    .put("device", slot.device())
                    .put("pci", slot.pci())
                    .put("unit", slot.unit())
                    .put("scsi", slot.scsi());
        }
        return json;
    }

    /** The name that the VM had. */
    public String name() {
        return backup.getVmName();
    }

    /** The id that the VM had. */
    public String vmId() {
        return backup.getVmId();
    }

    /** A stopped VM, and the new volumes that it waits for. */
    public record Restored(Vm vm, List<Volume> volumes) {
        /**
         * The same with overlays, so that the VM need not wait for its data. QEMU can't copy into a read-only disk or
         * the firmware volume, so those are restored first.
         *
         * @throws ProblemException a disk is to lie on Ceph, whose raw images can't be overlays
         */
        public Restored atOnce() {
            List<Volume> overlays = new ArrayList<>();
            for (int index = 0; index < volumes.size(); index++) {
                Volume volume = volumes.get(index);
                boolean first = vm.disks().get(index).readOnly()
                        || vm.disks().get(index).firmware();
                if (!first && volume.format() != DiskFormat.QCOW2) {
                    throw ProblemException.about("datastore", ProblemText.RESTORE_AT_ONCE);
                }
                overlays.add(
                        first
                                ? volume
                                : volume.madeOf(
                                        new Volume.Source.Overlay(Objects.requireNonNull(volume.restore()), false)));
            }
            return new Restored(vm, overlays);
        }

        /** What stores the volumes and this form of the VM. */
        public List<Request> requests(Vm changed) {
            return Stream.<Request>concat(
                            volumes.stream().map(Request.AddVolume::new), Stream.of(new Request.AddVm(changed)))
                    .toList();
        }
    }

    /** Returns the restored VM. {@code datastores} finds the target of a disk by the name of its former datastore. */
    public Restored vm(State state, VmId id, String name, Function<String, Datastore> datastores) {
        Restored restored = derive(Derivation.RESTORE, Vm.blank(id, name), datastores);
        // Under another name it is another computer.
        String uuid = name.equals(name()) ? formerUuid(state, restored.vm()) : "";
        return new Restored(restored.vm().withBiosUuid(uuid), restored.volumes());
    }

    /** Its guest has seen the id of the original. During an upgrade, to keep that would bar the VM from some hosts. */
    private String formerUuid(State state, Vm restored) {
        boolean keepsId = restored.biosUuid().isEmpty()
                && vmId().matches(BIOS_UUID)
                && state.health().values().stream().noneMatch(host -> AgentLevels.isBelow(host, AgentLevels.FIRST));
        return keepsId ? vmId() : restored.biosUuid();
    }

    /** Returns the VM that inherits from the described one, with new volumes for all its disks. */
    public Restored derive(Derivation purpose, Vm base, Function<String, Datastore> datastores) {
        Restored original = original(base.id(), base.name(), datastores);
        return new Restored(purpose.derive(original.vm(), base), original.volumes());
    }

    /** Returns the VM with every field that is described, on new volumes. */
    Restored original(VmId id, String name, Function<String, Datastore> datastores) {
        Fields its = part("hardware");
        Hardware hardware = new Hardware(
                its.constant("machine", Hardware.Machine.values()),
                its.constant("firmware", Hardware.Firmware.values()),
                its.flag("drive"),
                null,
                its.constants("bootOrder", Hardware.BootDevice.values()),
                its.flag("tpm"),
                its.text("cpuModel"),
                GuestDeviceFields.apply(its, GuestDevices.CLASSIC),
                its.text("machineVersion", ""),
                its.has("bootDisks") ? its.texts("bootDisks") : List.of(),
                TuningFields.OF_BACKUP.tuning(its, Tuning.NONE));
        List<Volume> volumes = new ArrayList<>();
        List<Disk> disks = new ArrayList<>();
        for (Fields disk : fields.objects("disks")) {
            Volume volume = volume(id.value(), name, disk, datastores);
            volumes.add(volume);
            disks.add(new Disk(
                    disk.text("id"),
                    volume.datastore(),
                    volume.file(),
                    volume.sizeBytes(),
                    disk.flag("readOnly"),
                    volume.format()));
        }
        if (hardware.firmware().uefi()) {
            // A backup of a VM without a firmware volume holds the same state, and the VM now gets one.
            String former = fields.has("firmwareDatastore")
                    ? fields.text("firmwareDatastore")
                    : fields.objects("disks").getFirst().text("datastore");
            volumes.add(volume(id.value(), name, Disk.FIRMWARE, Disk.FIRMWARE_BYTES, datastores.apply(former)));
            disks.add(volumes.getLast().asFirmware());
        }
        List<Nic> nics = fields.objects("nics").stream()
                .map(nic -> GuestDeviceFields.nic(nic, nic.text("mac")))
                .toList();
        Boot boot = new Boot(
                part("boot").text("kernel"),
                part("boot").text("initrd"),
                part("boot").text("commandLine"));
        Vm plain = Vm.blank(id, name)
                .but()
                .disks(disks)
                .nics(nics)
                .boot(boot)
                .hardware(hardware)
                .build();
        List<Slot> slots = fields.objects("slots").stream()
                .map(slot ->
                        new Slot(slot.text("device"), slot.integer("pci"), slot.integer("unit"), slot.flag("scsi")))
                .filter(Slot::possible)
                .toList();
        Vm vm = VmSettings.apply(fields, plain.withSlots(slots));
        // Under another name it is another VM, and must not be taken for its original.
        // An older version took more cores than a guest can start with, and that must not keep its data away.
        int mostCores = Tuning.MOST_CPU_CORES
                - Tuning.MOST_CPU_CORES % Math.max(1, hardware.tuning().numaNodes());
        return new Restored(
                vm.but()
                        .cpuCores(vm.cpuCores() > Tuning.MOST_CPU_CORES ? mostCores : vm.cpuCores())
                        .displayName(name.equals(name()) ? vm.displayName() : "")
                        .folder(fields.text("folder", ""))
                        .origin(readOrigin())
                        .biosUuid(fields.text("biosUuid", "").matches(BIOS_UUID) ? fields.text("biosUuid") : "")
                        .limits(TuningFields.OF_BACKUP.limits(fields, IoLimits.NONE))
                        .build(),
                volumes);
    }

    private Vm.Origin readOrigin() {
        return fields.object("origin") instanceof Fields origin
                ? new Vm.Origin(
                        origin.number("createdMillis"),
                        origin.text("templateId"),
                        origin.text("templateName"),
                        origin.text("templateVersion"),
                        origin.text("address"),
                        origin.flag("customized", false))
                : Vm.Origin.UNKNOWN;
    }

    /** The former datastore if volumes can be made there, else another one. */
    public static Datastore datastore(State state, String name) {
        return state.datastores().values().stream()
                .filter(each -> !(each.location() instanceof Datastore.Location.Iscsi))
                .max(Comparator.comparing((Datastore each) -> each.name().equals(name))
                        .thenComparing(each -> !each.onOneHost()))
                .orElseThrow(() -> ProblemException.of(ProblemText.RESTORE_TARGET));
    }

    /** One disk as a new volume. The same seed gives the same volume id. */
    public Volume disk(String seed, String name, String diskId, Function<String, Datastore> datastores) {
        Fields disk = fields.objects("disks").stream()
                .filter(each -> each.text("id").equals(diskId))
                .findFirst()
                .orElseThrow(() -> ProblemException.about(
                        "disk",
                        ProblemText.FIELD_VALUE,
                        "disk",
                        diskId,
                        backup.getDisksList().stream()
                                .map(StoredDisk::getDiskId)
                                .collect(Collectors.joining(", "))));
        return volume(seed, name, disk, datastores);
    }

    private Volume volume(String seed, String name, Fields disk, Function<String, Datastore> datastores) {
        String diskId = disk.text("id");
        long size = backup.getDisksList().stream()
                .filter(each -> each.getDiskId().equals(diskId) && (!backup.getDamaged() || each.getSpared()))
                .mapToLong(StoredDisk::getSizeBytes)
                .findFirst()
                .orElseThrow(() -> ProblemException.of(ProblemText.BACKUP_DAMAGED, backup.getBackupId()));
        // A disk that was enlarged or reverted while its VM was off gets its size at the next start.
        long promised = Math.max(size, disk.number("growsToBytes", 0));
        return volume(seed, name, diskId, promised, datastores.apply(disk.text("datastore")));
    }

    private Volume volume(String seed, String name, String diskId, long size, Datastore target) {
        Volume empty = emptyVolume(seed, name, diskId, size, target).encryptedWith(encrypts(diskId) ? keyId : "");
        return location == null
                ? empty
                : empty.madeOf(new Volume.Source.Restore(location.repository(), location.reference(), diskId, null));
    }

    /** For this disk of the VM with this name. The same seed gives the same volume id. */
    public static Volume emptyVolume(String seed, String name, String diskId, long size, Datastore target) {
        String id = UUID.nameUUIDFromBytes((seed + "/" + diskId).getBytes(StandardCharsets.UTF_8))
                .toString();
        // The digits let the volumes of a deleted VM stay beside the restored ones.
        String stem = name.substring(0, Math.min(name.length(), LONGEST_STEM)) + "-" + diskId + "-";
        DiskFormat format = target.formatFor(DiskFormat.QCOW2);
        return new Volume(
                new VolumeId(id),
                target.id(),
                stem + id.substring(0, 6),
                stem + id.substring(0, 13) + "." + Texts.code(format),
                false,
                format,
                size,
                Volume.Stage.CREATING,
                "",
                null);
    }

    private Fields part(String name) {
        return Objects.requireNonNullElse(fields.object(name), Fields.of("{}"));
    }
}
