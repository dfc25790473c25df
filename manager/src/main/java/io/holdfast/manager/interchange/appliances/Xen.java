package io.holdfast.manager.interchange.appliances;

import java.util.HashMap;
import java.util.Map;

/** The settings of a guest of XCP-ng or XenServer, which its XVA and its OVF name alike. */
final class Xen {
    private static final String SETTING = "VirtualSystemOtherConfigurationData";

    /** Flags that XAPI gives nearly every guest. */
    private static final String USUAL_PLATFORM =
            "acpi|apic|pae|nx|hpet|timeoffset|vga|videoram|device.*|viridian.*" + "|acpi_laptop_slate|secureboot|vtpm";

    private Xen() {}

    /** Does nothing if another platform has written the descriptor. */
    static void readOvf(Machine machine, Node system, ForeignSettings settings) {
        Map<String, String> values = new HashMap<>();
        system.all(SETTING).forEach(each -> values.put(each.attribute("Name"), each.text("Value")));
        if (values.isEmpty()) {
            return;
        }
        machine.keepsDisconnected = true;
        // The system has a description only if the guest had Xen's tools. Its template tells it too.
        machine.windows |= values.getOrDefault("reference_label", "").startsWith("windows");
        boolean paravirtual = values.getOrDefault("HVM_boot_policy", "").isEmpty()
                && !values.getOrDefault("PV_bootloader", values.getOrDefault("PV_kernel", ""))
                        .isEmpty();
        read(
                machine,
                pairs(values.getOrDefault("HVM_boot_params", "")),
                pairs(values.getOrDefault("platform", "")),
                paravirtual,
                settings);
        values.keySet().stream()
                .filter(name -> !name.matches("HVM_boot_p.*|platform|NVRAM|recommendations|reference_label|PV_.*"))
                .forEach(name -> settings.offer(name, ""));
    }

    /** XCP-ng connects an adapter to the UUID of its network, and gives the item the name of that network. */
    static String network(Item card, Node system) {
        boolean named = card.text("Connection").matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")
                && !system.all(SETTING).isEmpty();
        return named ? card.text("ElementName", "Connection") : card.text("Connection");
    }

    /** Older exports have just the boot order, without its key. */
    private static Map<String, String> pairs(String text) {
        Map<String, String> pairs = new HashMap<>();
        for (String pair : text.split(";", -1)) {
            String[] parts = pair.strip().split("=", 2);
            if (!pair.isBlank()) {
                pairs.put(parts.length == 1 ? "order" : parts[0], parts[parts.length - 1]);
            }
        }
        return pairs;
    }

    static void read(
            Machine machine,
            Map<String, String> boot,
            Map<String, String> platform,
            boolean paravirtual,
            ForeignSettings settings) {
        if (paravirtual) {
            machine.refuse(ApplianceText.PARAVIRTUAL, machine.name);
        }
        if (Machine.isUefi(machine.name, boot.getOrDefault("firmware", ""))) {
            machine.firmware = "true".equals(platform.get("secureboot")) ? Machine.SECURE_BOOT : Machine.UEFI;
            // Then it depends on the certificates of its pool.
            if ("auto".equals(platform.get("secureboot"))) {
                machine.note(ApplianceText.MAYBE_SECURE_BOOT);
            }
        }
        if (platform.get("timeoffset") instanceof String seconds && !seconds.isEmpty()) {
            machine.readClockOffset(seconds, settings);
        }
        machine.tpm |= "true".equals(platform.get("vtpm"));
        machine.bootFrom(boot.getOrDefault("order", ""));
        machine.note(ApplianceText.XEN_DEVICES);
        platform.forEach((name, value) -> {
            if (name.equals("cores-per-socket")) {
                settings.offer("coresPerSocket", value);
            } else if (!name.matches(USUAL_PLATFORM)) {
                settings.offer("platform." + name, value);
            }
        });
    }
}
