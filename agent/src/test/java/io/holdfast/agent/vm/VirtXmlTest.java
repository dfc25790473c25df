package io.holdfast.agent.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.system.Architecture;
import io.holdfast.agent.system.QemuProcess;
import io.holdfast.agent.xml.Dom;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.Layout;
import io.holdfast.protocol.agent.Machine;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.StartVm;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VirtXmlTest {
    static StartVm.Builder start() {
        StartVm.Builder start =
                StartVm.newBuilder().setVmId("vm1").setVmName("vm1").setMemoryBytes(256 << 20);
        start.getHardwareBuilder().setMachine(Machine.VIRT_TPM).setUefi(true).setDrive(true);
        start.addDisksBuilder().setDiskId("disk0").setDatastoreId("d").setVolume("a");
        start.addDisksBuilder()
                .setDiskId(FirmwareVolume.DISK_ID)
                .setFormat(DiskFormat.DISK_FIRMWARE)
                .setDatastoreId("d")
                .setVolume("f");
        return start;
    }

    static String xml(StartVm.Builder start, boolean kvm) {
        Datastore store = Datastore.newBuilder()
                .setSharedPath(SharedPath.newBuilder().setPath("/srv"))
                .build();
        return DomainXml.of(
                start.build(),
                new DomainXml.Environment(
                        "h", kvm, "/usr/bin/qemu-system-aarch64", "iqn", Map.of("d", store), Map.of("net", "vmbr0")));
    }

    @Test
    void anArmGuestGetsNothingOfAPc() {
        StartVm.Builder start = start().setMemoryBytes(1L << 40);
        start.getHardwareBuilder().getTuningBuilder().setFast(true);
        assertThat(xml(start, true))
                .contains(
                        "arch='aarch64' machine='virt'",
                        "host-passthrough",
                        "AAVMF_CODE",
                        "<acpi/>",
                        "tpm-tis",
                        "keyboard",
                        QemuProcess.PLACEMENT_ENTRY)
                .doesNotContain("apic", "pvspinlock", "vmx", "vga", "sata", "OVMF", "maxphysaddr", "<gic");
        start.getHardwareBuilder().setMachine(Machine.VIRT).setUefi(false);
        assertThat(xml(start, false))
                .contains("cortex-a72", "<gic version='3'/>")
                .doesNotContain("acpi", "<bios", "<tpm");
    }

    @Test
    void itsDriveTakesNoPlaceOfADisk() {
        assertThat(xml(start(), true))
                .contains(
                        "model='virtio-scsi'><address type='pci' bus='0' slot='31'/>",
                        "controller='0' target='1' unit='0'");
    }

    @Test
    void itKeepsItsMachineVersionAndItsRootPorts() throws Exception {
        Layout layout = new LiveLayout(Dom.parse("""
                <domain><os><type machine='virt-10.0'/></os>
                <controller type='pci' index='2' model='pcie-root-port'>
                  <address type='pci' bus='0' slot='2' function='1'/></controller>
                <controller type='usb' index='0'><address type='pci' bus='2' slot='0'/></controller>
                <controller type='scsi' index='0'><address type='pci' bus='0' slot='31'/></controller></domain>
                """)).read(List.of());
        assertThat(layout.getSlotsList()).hasSize(1);
        assertThat(xml(start().setLayout(layout), true))
                .contains("machine='virt-10.0'", "model='qemu-xhci'><address type='pci' domain='0' bus='2'");
    }

    @Test
    void aHostTakesOnlyGuestsOfItsArchitecture() {
        Admission.requireArchitecture(start().build(), Architecture.AARCH64);
        assertThatThrownBy(() -> Admission.requireArchitecture(start().build(), Architecture.X86_64))
                .hasMessageContaining("made for aarch64, and this host is x86_64");
        assertThatThrownBy(() -> Admission.requireArchitecture(StartVm.getDefaultInstance(), Architecture.AARCH64))
                .hasMessageContaining("made for x86_64");
    }

    @Test
    void itsVariablesNeverLieBesideADisk() {
        assertThatThrownBy(() -> xml(start().removeDisks(1), true)).hasMessageContaining("needs a firmware volume");
    }
}
