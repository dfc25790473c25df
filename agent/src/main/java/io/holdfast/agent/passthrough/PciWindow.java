package io.holdfast.agent.passthrough;

import io.holdfast.agent.vm.arm.Virt;
import io.holdfast.agent.xml.QemuArguments;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.StartVm;
import java.util.List;

/**
 * The address space in which UEFI places the 64-bit BARs of a guest. OVMF's own 32 GiB are too few for a large GPU,
 * which then gets no address. SeaBIOS sizes its window by itself.
 *
 * @param bytes 0: the firmware's own will do
 * @param addressBits what the guest's CPU needs to reach its end; 0: QEMU's 40 will do
 */
public record PciWindow(long bytes, int addressBits) {
    private static final long TEBIBYTE = 1L << 40;
    private static final long DEFAULT_BYTES = 32L << 30;

    /** For memory slots, the hole below 4 GiB, and QEMU's own room for devices. */
    private static final long BESIDE_MEMORY = 96L << 30;

    public static PciWindow of(StartVm start, List<GivenDevice> given) {
        Hardware hardware = start.getHardware();
        // Each card has a bridge, whose range begins at a multiple of its largest BAR.
        long needed = given.stream()
                .mapToLong(each -> powerAbove(each.device().barBytes()))
                .sum();
        if (!hardware.getUefi() || Virt.is(hardware) || needed <= DEFAULT_BYTES) {
            return new PciWindow(0, 0);
        }
        long memory = Math.max(start.getMemoryBytes(), hardware.getTuning().getMaxMemoryBytes()) + BESIDE_MEMORY;
        long bytes = powerAbove(needed);
        if (end(memory, bytes) < TEBIBYTE) {
            return new PciWindow(bytes, 0);
        }
        // AMD reserves the addresses just below 1 TiB. QEMU moves memory that would reach them above that.
        bytes = Math.max(bytes, TEBIBYTE);
        long end = end(memory < TEBIBYTE ? memory : memory + TEBIBYTE, bytes);
        return new PciWindow(bytes, Long.SIZE - Long.numberOfLeadingZeros(end - 1));
    }

    private static long powerAbove(long bytes) {
        return 2 * Long.highestOneBit(bytes);
    }

    /** OVMF begins the window at the first multiple of its size behind the memory. */
    private static long end(long memory, long bytes) {
        return (Math.ceilDiv(memory, bytes) + 1) * bytes;
    }

    /** Libvirt's own element for fw_cfg refuses the names of OVMF. */
    public Xml xml() {
        return QemuArguments.xml(qemuArguments()).onlyIf(bytes > 0);
    }

    List<String> qemuArguments() {
        return List.of("-fw_cfg", "name=opt/ovmf/X-PciMmio64Mb,string=" + (bytes >> 20));
    }
}
