package io.holdfast.agent.vm.arm;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.system.Architecture;
import io.holdfast.agent.xml.Dom;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.Machine;
import org.w3c.dom.Element;

/** QEMU's machine for ARM64, where it differs from a Q35. */
public final class Virt {
    /** As on a Q35, so the root ports begin in the same slot. */
    private static final int VIDEO_SLOT = 1;

    private static final int RANDOM_SLOT = 30;
    private static final int DRIVE_CONTROLLER_SLOT = 31;
    /** The disks are the units of target 0. */
    private static final int DRIVE_TARGET = 1;

    private Virt() {}

    public static boolean is(Machine machine) {
        return machine == Machine.VIRT || machine == Machine.VIRT_TPM;
    }

    public static boolean is(Hardware hardware) {
        return is(hardware.getMachine());
    }

    /** Of libvirt's definition. */
    public static boolean is(Element domain) {
        return Dom.elements(domain, "type").stream()
                .anyMatch(type -> type.getAttribute("arch").equals(Architecture.AARCH64.word()));
    }

    public static Architecture architecture(Hardware hardware) {
        return is(hardware) ? Architecture.AARCH64 : Architecture.X86_64;
    }

    /** KVM has no CPU models here. QEMU's default CPU has only 32 bits. */
    public static Xml cpu(boolean kvm) {
        return kvm
                ? element("cpu").with("mode", "host-passthrough")
                : element("cpu").with("mode", "custom").add(element("model").text("cortex-a72"));
    }

    /** Under KVM libvirt takes the host's version. Otherwise it would take version 2, which serves only eight cores. */
    public static Xml interruptController(boolean kvm) {
        return element("gic").with("version", 3).onlyIf(!kvm);
    }

    /**
     * Under KVM, host and guest would cache a VGA's memory differently. UEFI boots from no network without random
     * numbers.
     */
    public static Xml devices() {
        Xml random = element("backend").with("model", "builtin");
        return Xml.all(
                element("video").add(element("model").with("type", "virtio"), builtIn(VIDEO_SLOT)),
                element("input").with("type", "keyboard").with("bus", "usb"),
                element("rng").with("model", "virtio").add(random, builtIn(RANDOM_SLOT)));
    }

    /** The place of a SCSI controller that serves only the CD-ROM drive. It takes no root port. */
    public static Xml driveControllerAddress() {
        return builtIn(DRIVE_CONTROLLER_SLOT);
    }

    public static Xml driveAddress(int index) {
        return element("address")
                .with("type", "drive")
                .with("controller", 0)
                .with("target", DRIVE_TARGET)
                .with("unit", index);
    }

    private static Xml builtIn(int slot) {
        return element("address").with("type", "pci").with("bus", 0).with("slot", slot);
    }
}
