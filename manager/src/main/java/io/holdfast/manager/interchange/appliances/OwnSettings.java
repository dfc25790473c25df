package io.holdfast.manager.interchange.appliances;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.GuestDevices.NicModel;
import io.holdfast.core.inventory.NetworkAddress;
import io.holdfast.core.inventory.Slot;
import io.holdfast.core.inventory.Slots;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.policy.PolicyRows;
import io.holdfast.core.volumes.SnapshotPlan;
import io.holdfast.manager.compute.vmdefinition.Belonging;
import io.holdfast.manager.compute.vmdefinition.VmDefinition;
import io.holdfast.manager.compute.vms.NewVm;
import io.holdfast.manager.frame.http.Rights;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.view.PolicyFields;
import io.holdfast.manager.frame.view.VmView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The section of an OVF in which Holdfast keeps all that the standard has no words for. It holds fields of the REST
 * interface as JSON. Other platforms skip it.
 */
final class OwnSettings {
    static final String SECTION = "HoldfastSection";

    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * Anybody can write such a section. So it names nothing of this cluster, such as a VM to copy or a host's device.
     */
    private static final Set<String> FIELDS = Stream.concat(
                    Stream.of("name", "folder", "slots", "diskIds", "snapshotPlan", "policy"),
                    VmDefinition.exportedSettingNames().stream())
            .collect(Collectors.toUnmodifiableSet());

    private static final Set<String> HARDWARE_FIELDS = Set.of(
            "machine",
            "drive",
            "tpm",
            "cpuModel",
            "machineVersion",
            "tuning",
            "bootOrder",
            "bootDisks",
            "diskBus",
            "diskBuses",
            "secureBoot2023",
            "nicModel",
            "windows",
            "timeZone");

    private OwnSettings() {}

    /**
     * @param disks those that are exported
     * @param withTpm the file with its UEFI variables holds the keys of its TPM too
     * @param uncustomized its customization is still to come
     */
    static String write(State state, Vm vm, List<Disk> disks, boolean withTpm, boolean uncustomized) {
        // A guest sees the id of a disk as its serial number.
        boolean keepsIds = disks.stream().allMatch(disk -> disk.id().matches(NewVm.DISK_ID));
        List<String> ids = IntStream.range(0, disks.size())
                .mapToObj(at -> keepsIds ? disks.get(at).id() : "disk" + at)
                .toList();
        Map<String, String> positions = new HashMap<>();
        IntStream.range(0, disks.size())
                .forEach(at -> positions.put(disks.get(at).id(), ids.get(at)));
        Map<String, String> buses = new TreeMap<>();
        vm.hardware().devices().diskBuses().forEach((disk, bus) -> {
            if (positions.containsKey(disk)) {
                buses.put(positions.get(disk), Texts.code(bus));
            }
        });
        IntStream.range(0, vm.nics().size())
                .forEach(at -> positions.put(vm.nics().get(at).mac(), "nic" + at));

        ObjectNode all = VmDefinition.exportedSettings(vm);
        Rights rights = Rights.present();
        new Api.NewVm(all)
                .name(vm.name())
                .folder(
                        vm.folder().isEmpty() || !rights.seesFolderOf(state, vm)
                                ? ""
                                : rights.folders().get().path(vm.folder()))
                .diskIds(ids)
                .policy(vm.ha().policy() instanceof PolicyRows rows ? PolicyFields.view(rows) : null)
                .snapshotPlan(
                        state.snapshotPlans().get(vm.id()) instanceof SnapshotPlan plan
                                ? new Api.SnapshotPlan()
                                        .everyMinutes(plan.everyMinutes())
                                        .keep(plan.keep())
                                : null)
                .slots(slots(vm, positions));
        all.retain(FIELDS);
        Api.Hardware hardware = VmView.hardware(state, vm.hardware())
                .diskBuses(buses.isEmpty() ? null : buses)
                .bootDisks(vm.hardware().bootDisks().stream()
                        .map(positions::get)
                        .filter(Objects::nonNull)
                        .toList());
        all.set("hardware", ((ObjectNode) hardware.json()).retain(HARDWARE_FIELDS));

        behind(state, vm, uncustomized).forEach(kind -> all.withArray("behind").add(kind.name()));
        for (int at = 0; at < vm.nics().size(); at++) {
            if (vm.nics().get(at).model() instanceof NicModel own) {
                all.withObjectProperty("nicModels").put("nic" + at, Texts.code(own));
            }
        }
        IntStream.range(0, disks.size())
                .filter(at -> disks.get(at).readOnly())
                .forEach(at -> all.withArray("readOnly").add(at));
        if (vm.hardware().firmware().uefi()) {
            all.put("firmwareFile", OvfWriter.firmwareFile(vm)).put("withTpm", withTpm);
        }
        return all.put("biosUuid", vm.guestUuid())
                .put("encrypted", vm.encrypted())
                .put("ownKernel", !vm.boot().kernel().isEmpty())
                .toString();
    }

    /** What this VM has, and its OVA lacks. */
    static List<Belonging> behind(State state, Vm vm, boolean uncustomized) {
        return Belonging.of(state, vm, uncustomized).keySet().stream()
                .filter(OwnSettings::staysBehind)
                .toList();
    }

    /** No default, so a new kind must be decided. */
    private static boolean staysBehind(Belonging kind) {
        return switch (kind) {
            case TAGS, NOTES, SNAPSHOT_PLAN, POLICY_ROWS -> false;
            // It would start the VM while the original may still run elsewhere.
            case SCHEDULE -> true;
            // It can hold passwords.
            case SEED, CUSTOMIZATION -> true;
            // Parts of a switch, whose rules for all VMs stand between them. No unsigned file may change that.
            case FIREWALL, ADDRESSES -> true;
            // They name other VMs, hosts, sites or files of this cluster.
            case RULES, SERVICES, REPLICATION, HOLD, DISCS, DEVICES -> true;
            // The disks of an OVA have one state.
            case SNAPSHOTS -> true;
        };
    }

    private static List<Api.NewVm.SlotsItem> slots(Vm vm, Map<String, String> positions) {
        return Slots.of(vm).all().stream()
                .filter(slot -> positions.containsKey(slot.device())
                        || slot.device()
                                .matches("scsi|lsi|megasas|pvscsi|mptsas|usb|serial|balloon|dmi|(sata|bridge)\\d+"))
                .map(slot -> new Api.NewVm.SlotsItem()
                        .device(positions.getOrDefault(slot.device(), slot.device()))
                        .pci(slot.pci() % Slot.BRIDGED)
                        .bridged(slot.pci() > Slot.BRIDGED ? true : null)
                        .unit(slot.unit() == Slot.NO_UNIT ? null : (Integer) slot.unit())
                        .scsi(slot.scsi() ? true : null))
                .toList();
    }

    /** Does nothing if the descriptor has no such section. */
    static void read(String file, Machine machine, Node system, ForeignSettings foreign, Disks disks) {
        if (!(system.child(SECTION).orElse(null) instanceof Node section)) {
            return;
        }
        ObjectNode all;
        try {
            all = JSON.readValue(section.text("Settings"), ObjectNode.class);
        } catch (JsonProcessingException unreadable) {
            throw ApplianceText.NO_XML.refusal(file, SECTION);
        }
        if (all == null) {
            throw ApplianceText.NO_XML.refusal(file, SECTION);
        }
        machine.keepsDisconnected = true;
        machine.tpm = all.at("/hardware/tpm").asBoolean();
        machine.settings.setAll(new Api.NewVm(known(
                all,
                FIELDS,
                "hardware|biosUuid|nicModels|behind|readOnly|encrypted|ownKernel|firmwareFile|withTpm",
                foreign)));
        machine.hardwareSettings.setAll(new Api.NewHardware(known(all.path("hardware"), HARDWARE_FIELDS, "", foreign)));
        for (Belonging kind : Belonging.values()) {
            if (all.path("behind").valueStream().anyMatch(name -> name.asText().equals(kind.name()))) {
                machine.note(kind.lackedBy(machine.name));
                if (kind == Belonging.SEED) {
                    replaceSeed(machine);
                }
            }
        }
        all.path("readOnly")
                .valueStream()
                .map(JsonNode::asInt)
                .filter(position -> position >= 0 && position < machine.disks().size())
                .forEach(position -> machine.disks().get(position).readOnly(true));
        if (all.path("firmwareFile").textValue() instanceof String name) {
            machine.firmwareState = disks.inFile(name, 0);
            machine.keepsTpm = all.path("withTpm").asBoolean();
        }
        machine.biosUuid = all.path("biosUuid").asText();
        for (int position = 0; position < machine.cards.size(); position++) {
            if (all.at("/nicModels/nic" + position).textValue() instanceof String model) {
                machine.adapterModels.put(position, model);
            }
        }
        if (all.path("encrypted").asBoolean()) {
            machine.note(ApplianceText.WAS_ENCRYPTED);
        }
        if (all.path("ownKernel").asBoolean()) {
            machine.note(ApplianceText.OWN_KERNEL);
        }
    }

    /** Only the request for the VM tells whether it keeps its MAC addresses. */
    private static void replaceSeed(Machine machine) {
        if (!machine.disks().isEmpty()) {
            machine.settings.cloudInitMacs(machine.cards.stream()
                    .map(card -> NetworkAddress.mac(card.mac()))
                    .filter(Objects::nonNull)
                    .toList());
            machine.note(ApplianceText.OWN_SEED);
        }
    }

    /** A later release may have written more, which the preview then names. */
    private static ObjectNode known(
            JsonNode object, Set<String> fields, String readElsewhere, ForeignSettings foreign) {
        ObjectNode known = JSON.createObjectNode();
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            if (fields.contains(field.getKey())) {
                known.set(field.getKey(), field.getValue());
            } else if (!field.getKey().matches(readElsewhere)) {
                foreign.offer(field.getKey(), "");
            }
        }
        return known;
    }
}
