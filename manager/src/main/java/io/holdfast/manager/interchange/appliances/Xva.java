package io.holdfast.manager.interchange.appliances;

import io.holdfast.manager.storage.volumes.UploadForm;
import io.holdfast.protocol.disk.TarHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads an export of XCP-ng or XenServer. Its first member holds XAPI's records as a value of XML-RPC. */
final class Xva {
    private final String name;
    private final Stretch file;

    /** The fields of each record, by its reference. */
    private final Map<String, Map<String, Node>> records = new LinkedHashMap<>();

    /** The references of each class. */
    private final Map<String, List<String>> classes = new HashMap<>();

    private final boolean hasData;

    Xva(String name, Stretch file, Parts parts) {
        this.name = name;
        this.file = file;
        TarHeader header;
        try {
            header = TarHeader.of(parts.content(file, TarHeader.BYTES));
        } catch (IOException damaged) {
            throw ApplianceText.CUT_OFF.refusal(name);
        }
        if (header.sizeBytes() > Appliance.LARGEST_TEXT) {
            throw ApplianceText.LONG_TEXT.refusal(name);
        }
        int end = TarHeader.BYTES + (int) header.sizeBytes();
        int next = end + header.paddingBytes();
        byte[] beginning = parts.content(file, next + 1);
        if (beginning.length < end) {
            throw ApplianceText.CUT_OFF.refusal(name);
        }
        hasData = beginning.length > next && beginning[next] != 0;
        Node root = Node.parse(name, Arrays.copyOfRange(beginning, TarHeader.BYTES, end));
        for (Node object : list(members(root), "objects")) {
            Map<String, Node> entry = members(object);
            records.put(text(entry, "id"), members(entry.get("snapshot")));
            classes.computeIfAbsent(text(entry, "class"), _ -> new ArrayList<>())
                    .add(text(entry, "id"));
        }
    }

    private static Map<String, Node> members(@Nullable Node value) {
        Map<String, Node> members = new LinkedHashMap<>();
        Stream.ofNullable(value)
                .flatMap(each -> each.child("struct").stream())
                .flatMap(struct -> struct.children().stream())
                .forEach(member -> member.child("value").ifPresent(its -> members.put(member.text("name"), its)));
        return members;
    }

    private static String text(Map<String, Node> record, String field) {
        return record.get(field) instanceof Node value ? value.text() : "";
    }

    private static boolean isTrue(Map<String, Node> record, String field) {
        return text(record, field).matches("1|true");
    }

    private static long number(Map<String, Node> record, String field) {
        return text(record, field).matches("\\d{1,18}") ? Long.parseLong(text(record, field)) : 0;
    }

    private static List<Node> list(Map<String, Node> record, String field) {
        return record.get(field) instanceof Node value ? value.all("value") : List.of();
    }

    private static Map<String, String> texts(Map<String, Node> record, String field) {
        Map<String, String> texts = new LinkedHashMap<>();
        members(record.get(field)).forEach((key, value) -> texts.put(key, value.text()));
        return texts;
    }

    private Map<String, Node> referred(Map<String, Node> record, String field) {
        return record(text(record, field));
    }

    private List<String> all(String kind) {
        return classes.getOrDefault(kind, List.of());
    }

    private Map<String, Node> record(String reference) {
        return records.getOrDefault(reference, Map.of());
    }

    /** In the order of one of their numbers. Xen Orchestra lists no adapter in its VM, but each of them names it. */
    private List<Map<String, Node>> devices(String vm, String kind, String position) {
        return Stream.concat(
                        list(record(vm), kind + "s").stream().map(Node::text),
                        all(kind).stream()
                                .filter(device -> text(record(device), "VM").equals(vm)))
                .distinct()
                .map(reference -> Optional.ofNullable(records.get(reference))
                        .orElseThrow(() -> ApplianceText.CUT_OFF.refusal(name)))
                .sorted(Comparator.comparingLong(device -> number(device, position)))
                .toList();
    }

    /** The VM's snapshots are records of the same class. */
    Machine machine() {
        String id = all("VM").stream()
                .min(Comparator.comparing(each -> isTrue(record(each), "is_a_snapshot")))
                .orElseThrow(() -> ApplianceText.NO_VM.refusal(name));
        Map<String, Node> vm = record(id);
        Machine machine = new Machine(text(vm, "name_label").isEmpty() ? Appliance.stem(name) : text(vm, "name_label"));
        ForeignSettings settings = new ForeignSettings(machine);
        machine.cpuCores = number(vm, "VCPUs_at_startup");
        machine.memoryBytes = number(vm, "memory_static_max");
        machine.tpm = !list(vm, "VTPMs").isEmpty();
        machine.windows = Stream.of(
                        text(vm, "reference_label"),
                        texts(vm, "other_config").getOrDefault("base_template_name", ""),
                        texts(referred(vm, "guest_metrics"), "os_version").getOrDefault("name", ""))
                .anyMatch(word -> word.toLowerCase(Locale.ROOT).contains("windows"));
        boolean paravirtual = text(vm, "domain_type").matches("|unspecified")
                ? text(vm, "HVM_boot_policy").isEmpty()
                : !text(vm, "domain_type").equals("hvm");
        Xen.read(machine, texts(vm, "HVM_boot_params"), texts(vm, "platform"), paravirtual, settings);
        devices(id, "VBD", "userdevice").forEach(drive -> drive(drive, machine));
        for (Map<String, Node> card : devices(id, "VIF", "device")) {
            machine.cards.add(new Machine.Card(text(referred(card, "network"), "name_label"), text(card, "MAC"), true));
            if (!text(card, "locking_mode").matches("|network_default|unlocked")) {
                settings.offer("VIF.locking_mode", "");
            }
        }
        machine.describe(
                text(vm, "name_description"),
                list(vm, "tags").stream().map(Node::text).toList());
        noteTheRest(vm, machine, settings);
        return machine;
    }

    private void drive(Map<String, Node> drive, Machine machine) {
        Map<String, Node> disk = referred(drive, "VDI");
        if (!text(drive, "type").equalsIgnoreCase("Disk")) {
            if (!disk.isEmpty()) {
                machine.note(ApplianceText.DISC, text(disk, "name_label"));
            }
            return;
        }
        if (!hasData) {
            throw ApplianceText.ONLY_METADATA.refusal(name);
        }
        if (isTrue(drive, "bootable")) {
            machine.bootOrder.add(machine.disks().size());
        }
        var member = new UploadForm.Member(text(drive, "VDI"), number(disk, "virtual_size"));
        machine.add(
                Disks.inArchive(name, file, UploadForm.XVA, member),
                isTrue(disk, "sharable"),
                text(disk, "on_boot").equals("reset") ? "nonpersistent" : "");
        machine.disks().getLast().readOnly(text(drive, "mode").equals("RO") ? true : null);
    }

    private void noteTheRest(Map<String, Node> vm, Machine machine, ForeignSettings settings) {
        if (text(vm, "power_state").equals("Suspended")) {
            machine.note(ApplianceText.SUSPENDED);
        }
        List<String> snapshots = list(vm, "snapshots").stream()
                .map(reference -> text(record(reference.text()), "name_label"))
                .filter(label -> !label.isEmpty())
                .toList();
        if (!snapshots.isEmpty()) {
            machine.note(ApplianceText.SNAPSHOTS, ApplianceText.some(snapshots));
        }
        Stream.of("VGPUs", "VUSBs", "attached_PCIs")
                .filter(field -> !list(vm, field).isEmpty())
                .forEach(machine.leftOut::add);
        settings.offer("uuid", "");
        Stream.of("VCPUs_params", "ha_restart_priority", "affinity", "appliance", "order", "start_delay")
                .filter(field -> !text(vm, field).matches("|0|OpaqueRef:NULL"))
                .forEach(field -> settings.offer(field, ""));
        if (number(vm, "memory_dynamic_min") != number(vm, "memory_static_max")) {
            settings.offer("memory_dynamic_min", "");
        }
        settings.noteTheRest();
    }
}
