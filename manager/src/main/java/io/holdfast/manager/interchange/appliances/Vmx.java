package io.holdfast.manager.interchange.appliances;

import io.holdfast.api.Api;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the file in which ESXi, Workstation and Fusion keep a virtual machine. */
final class Vmx {
    private static final int MOST_LINES = 20_000;
    private static final Pattern LINE =
            Pattern.compile("(?m)^\\h*+([\\w.:-]++)\\h*+=\\h*+(?:\"([^\"\\v]*+)\"|(\\S++))");
    private static final Pattern ESCAPE = Pattern.compile("\\|(\\p{XDigit}{2})");
    private static final List<String> BUSES = List.of("scsi", "ide", "sata", "nvme");
    private static final Pattern DRIVE = Pattern.compile("((scsi|ide|sata|nvme)(\\d{1,3}):(\\d{1,3}))\\.filename");
    private static final Pattern CARD = Pattern.compile("(ethernet(\\d{1,3}))\\.present");
    private static final Pattern OTHER =
            Pattern.compile("((?:floppy|serial|parallel|pcipassthru|nvdimm)[\\d:]+|sound|usb)\\.present");

    private final String file;
    private final Disks disks;

    /** By keys in lower case. */
    private final Map<String, String> values = new TreeMap<>();

    /** Each key as it is written, until it is read. */
    private final Map<String, String> unread = new TreeMap<>();

    /** Of its disks, such as {@code scsi0:1}, in their order. */
    private final List<String> slots = new ArrayList<>();

    Vmx(String file, byte[] content, Disks disks) {
        this.file = file;
        this.disks = disks;
        List<MatchResult> lines = LINE.matcher(VmwareText.of(file, content))
                .results()
                .limit(MOST_LINES + 1)
                .toList();
        if (lines.size() > MOST_LINES) {
            throw ApplianceText.TOO_MANY.refusal(file, MOST_LINES);
        }
        for (MatchResult line : lines) {
            String value = ESCAPE.matcher(line.group(2) != null ? line.group(2) : line.group(3))
                    .replaceAll(
                            code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
            values.put(line.group(1).toLowerCase(Locale.ROOT), value);
            unread.put(line.group(1).toLowerCase(Locale.ROOT), line.group(1));
        }
    }

    private String text(String key) {
        unread.remove(key);
        return values.getOrDefault(key, "");
    }

    private long number(String key) {
        return text(key).matches("\\d{1,9}") ? Long.parseLong(text(key)) : 0;
    }

    private boolean isTrue(String key) {
        return text(key).equalsIgnoreCase("true");
    }

    private List<MatchResult> keys(Pattern pattern) {
        return values.keySet().stream()
                .map(pattern::matcher)
                .filter(Matcher::matches)
                .map(Matcher::toMatchResult)
                .toList();
    }

    Machine machine() {
        if (number("memsize") == 0) {
            throw (values.containsKey("encryption.data") ? ApplianceText.ENCRYPTED : ApplianceText.NO_VM).refusal(file);
        }
        Machine machine = new Machine(text("displayname").isBlank() ? Appliance.stem(file) : text("displayname"));
        machine.cpuCores = Math.max(1, number("numvcpus"));
        machine.memoryBytes = number("memsize") << 20;
        machine.windows = text("guestos").matches("(?s)(win|arm-win|longhorn).*");
        machine.readArchitecture(text("guestos"));
        machine.tpm = isTrue("vtpm.present") || text("managedvm.autoaddvtpm").equalsIgnoreCase("software");
        if (Machine.isUefi(file, text("firmware"))) {
            machine.firmware = isTrue("uefi.secureboot.enabled") ? Machine.SECURE_BOOT : Machine.UEFI;
        }
        keys(DRIVE).stream()
                .filter(drive -> !text(drive.group(1) + ".present").equalsIgnoreCase("false"))
                .sorted(Comparator.<MatchResult>comparingInt(drive -> BUSES.indexOf(drive.group(2)))
                        .thenComparingInt(drive -> Integer.parseInt(drive.group(3)))
                        .thenComparingInt(drive -> Integer.parseInt(drive.group(4))))
                .forEach(drive -> drive(drive.group(1), machine));
        Stream.of(text("bios.hddorder").toLowerCase(Locale.ROOT).split(",", -1))
                .map(slot -> slots.indexOf(slot.strip()))
                .filter(position -> position >= 0)
                .forEach(machine.bootOrder::add);
        machine.mixedBuses =
                slots.stream().map(slot -> slot.substring(0, 3)).distinct().count() > 1;
        keys(CARD).stream()
                .filter(card -> isTrue(card.group()))
                .sorted(Comparator.comparingInt(card -> Integer.parseInt(card.group(2))))
                .forEach(card -> machine.cards.add(card(card.group(1))));
        keys(OTHER).stream().filter(each -> isTrue(each.group())).forEach(each -> machine.leftOut.add(each.group(1)));
        if (!text("checkpoint.vmstate").isEmpty()) {
            machine.note(ApplianceText.SUSPENDED);
        }
        noteUnread(machine);
        return machine;
    }

    /** A device that is absent, or that stays behind as a whole, needs no word on each of its settings. */
    private void noteUnread(Machine machine) {
        ForeignSettings settings = new ForeignSettings(machine);
        Set<String> leftOut = new HashSet<>(machine.leftOut);
        unread.forEach((key, written) -> {
            String device = key.split("\\.", 2)[0];
            if (!leftOut.contains(device)
                    && !values.getOrDefault(device + ".present", "").equalsIgnoreCase("false")
                    && !values.getOrDefault(device + ".devicetype", "").contains("cdrom")) {
                settings.offer(written, values.getOrDefault(key, ""));
            }
        });
        settings.noteTheRest();
    }

    private void drive(String slot, Machine machine) {
        String name = text(slot + ".filename");
        String kind = text(slot + ".devicetype").toLowerCase(Locale.ROOT);
        if (kind.contains("cdrom")) {
            if (kind.equals("cdrom-image") && name.contains(".")) {
                machine.note(ApplianceText.DISC, name);
            }
        } else if (kind.contains("passthru") || name.isEmpty()) {
            machine.leftOut.add(slot);
        } else {
            Api.ApplianceDisk disk = disks.inFile(name, 0);
            boolean shared = text(slot + ".sharing").equalsIgnoreCase("multi-writer")
                    || text(slot.split(":", 2)[0] + ".sharedbus").matches("(?i)physical|virtual");
            machine.add(disk, shared, text(slot + ".mode"));
            slots.add(slot);
        }
    }

    private Machine.Card card(String card) {
        String network = Stream.of(".networkname", ".dvs.portgroupid", ".vnet", ".connectiontype")
                .map(key -> text(card + key))
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("bridged");
        boolean fixed = text(card + ".addresstype").equalsIgnoreCase("static");
        return new Machine.Card(
                network,
                text(card + (fixed ? ".address" : ".generatedaddress")),
                !text(card + ".startconnected").equalsIgnoreCase("false"));
    }
}
