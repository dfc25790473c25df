package io.holdfast.manager.interchange.appliances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.api.Api;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings whose meaning shows only in the manual or the source of their platform. */
class PlatformMeaningsTest extends CallersFolder {
    private static final String WINDOWS = "<features><hyperv/></features>";
    private static final String TO_UTC = "clock ran in local time";
    private static final String MAYBE_SECURE = "whether Secure Boot was on";

    @BeforeEach
    void makeDisks() throws IOException {
        byte[] system = new byte[1 << 20];
        system[0] = (byte) 0xEB;
        system[510] = 0x55;
        system[511] = (byte) 0xAA;
        for (String name : List.of("a", "b", "c")) {
            Files.write(folder.resolve(name), system);
        }
    }

    private static List<String> files(Api.ApplianceVm vm) {
        return vm.disks().stream().map(Api.ApplianceDisk::file).toList();
    }

    private Api.ApplianceVm proxmox(String... lines) throws IOException {
        write("7.conf", "memory: 64\n" + String.join("\n", lines));
        return vm("7.conf");
    }

    @Test
    void aGuestKeepsIdeAndItsOlderCardWhereItsChipsetHasThem() throws IOException {
        String devices = "ide0: s:a\nide1: s:b\nide3: s:c\nnet0: e1000=BC:24:11:00:00:02,bridge=vmbr0";

        Api.ApplianceVm pc = proxmox(devices);
        assertThat(pc.hardware().diskBus()).isEqualTo("ide");
        assertThat(pc.hardware().nicModel()).isEqualTo("e1000");
        assertThat(notes(pc)).containsOnlyOnce("from ide to sata").doesNotContain("e1000e");

        Api.ApplianceVm q35 = proxmox(devices, "machine: q35");
        assertThat(q35.hardware().diskBus()).isEqualTo("sata");
        assertThat(notes(q35)).as("its guest saw SATA there too").doesNotContain("moves from");
    }

    @Test
    void aFileOfProxmoxThatCouldBeArmSaysThatX86IsAssumed() throws IOException {
        String advice = "arch: aarch64";
        assertThat(notes(proxmox("bios: ovmf", "cpu: host"))).contains("taken to be x86", advice);
        for (String telling : List.of("arch: x86_64", advice, "machine: q35", "machine: virt", "cpu: x86-64-v2-AES")) {
            assertThat(notes(proxmox("bios: ovmf", telling))).as(telling).doesNotContain(advice);
        }
        assertThat(notes(proxmox("bios: seabios"))).doesNotContain(advice);
    }

    @Test
    void machineOfProxmoxTellsArmAndWindows7HasNoFurtherPorts() throws IOException {
        assertThat(proxmox("machine: virt", "scsi0: s:a").hardware().machine()).isEqualTo("virt");

        String devices = "machine: q35\nscsi0: s:a\nhostpci4: 01:00.0,pcie=1\nnet0: virtio=BC:24:11:00:00:02";
        assertThat(proxmox(devices, "ostype: win10")
                        .settings()
                        .slots()
                        .getFirst()
                        .pci())
                .hasValue(6);
        assertThat(proxmox(devices, "ostype: win7")
                        .settings()
                        .slots()
                        .getFirst()
                        .pci())
                .hasValue(5);
    }

    @Test
    void adviceForADeviceOfProxmoxsHostGivesACopyThatIsFound() throws Exception {
        String device = "scsi0: /dev/disk/by-id/nvme-eui.0025";
        assertThatThrownBy(() -> proxmox(device))
                .hasMessageEndingWith("-O qcow2 /dev/disk/by-id/nvme-eui.0025 nvme-eui.0025.qcow2");
        shell("qemu-img convert -O qcow2 a nvme-eui.0025.qcow2");
        assertThat(files(proxmox(device))).containsExactly("nvme-eui.0025.qcow2");
    }

    @Test
    void rawVolumeOfAnExportDomainArrivesAsItsGuestWroteIt() throws Exception {
        shell("mkdir images; qemu-img create -f qcow2 images/a 1G; truncate -s 1M images/a; rm a");
        String item = "<Item><ResourceType>17</ResourceType><HostResource>a</HostResource></Item>";

        Api.ApplianceDisk disk =
                ovf(item, "disk-interface='VirtIO' volume-format='RAW'").disks().getFirst();

        assertThat(disk.query()).isEqualTo("format=raw");
        assertThat(disk.sizeBytes()).isEqualTo(1 << 20);
    }

    private Api.ApplianceVm domain(String settings, String devices) throws IOException {
        write("vm.xml", "<domain type='kvm'>%s<devices>%s</devices></domain>".formatted(settings, devices));
        return vm("vm.xml");
    }

    private static String drive(String file, String target) {
        return "<disk><source file='%s'/><target dev='%s'/></disk>".formatted(file, target);
    }

    /** @param ofDisks attributes of the disks a, b and c; of as many as it has */
    private Api.ApplianceVm ovf(String system, String... ofDisks) throws IOException {
        StringBuilder disks = new StringBuilder();
        for (int index = 0; index < ofDisks.length; index++) {
            disks.append("<File id='%1$c' href='%1$c'/><Disk diskId='%1$c' fileRef='%1$c' %2$s/>"
                    .formatted('a' + index, ofDisks[index]));
        }
        write(
                "vm.ovf",
                "<Envelope><References>%s</References><VirtualSystem id='vm'>%s</VirtualSystem></Envelope>"
                        .formatted(disks, system));
        return vm("vm.ovf");
    }

    private static String item(int type, String fields) {
        return "<Item><ResourceType>%d</ResourceType>%s</Item>".formatted(type, fields);
    }

    private static String disk(String id, String fields) {
        return item(17, "<HostResource>" + id + "</HostResource>" + fields);
    }

    private static String xen(String name, String value) {
        return "<%1$s Name='%2$s'><Value>%3$s</Value></%1$s>"
                .formatted("VirtualSystemOtherConfigurationData", name, value);
    }

    private static String virtualBox(String hardware) {
        return "<v:Machine xmlns:v='v'><Hardware>" + hardware + "</Hardware></v:Machine>";
    }

    @Test
    void eachDiskKeepsItsBus() throws IOException {
        Api.ApplianceVm vm = proxmox("boot: order=virtio0", "ide0: s:a", "scsi0: s:b", "virtio0: s:c,ro=1");
        assertThat(vm.hardware().diskBus()).isEqualTo("virtio-blk");
        assertThat(vm.hardware().diskBuses()).isEqualTo(Map.of("disk0", "ide", "disk1", "lsi"));
        assertThat(vm.disks()).extracting(Api.ApplianceDisk::readOnly).containsExactly(false, false, true);
        assertThat(notes(vm)).contains("can't migrate live", "serial numbers").doesNotContain("moves from");

        Api.ApplianceVm late = domain("", drive("a", "vda") + drive("b", "vdb") + drive("c", "hda"));
        assertThat(files(late)).as("IDE has only the first numbers").containsExactly("c", "a", "b");
        assertThat(late.hardware().bootDisks()).startsWith("disk1");
        assertThat(late.hardware().diskBuses()).isEqualTo(Map.of("disk0", "ide"));
    }

    @ParameterizedTest
    @CsvSource({"lsi, lsi, lsilogic", "megasas, megasas, lsisas1078", "pvscsi, pvscsi, vmpvscsi", "lsi, lsi53c810, ''"})
    void scsiControllerStaysUnlessUefiMustBootFromIt(String bus, String ofProxmox, String ofLibvirt)
            throws IOException {
        String controller = "<controller type='scsi' model='" + ofLibvirt + "'/>";
        assertThat(domain("", controller + drive("a", "sda")).hardware().diskBus())
                .isEqualTo(bus);
        assertThat(proxmox("scsi0: s:a", "scsihw: " + ofProxmox).hardware().diskBus())
                .isEqualTo(bus);
        assertThat(notes(proxmox("scsi0: s:a", "scsihw: " + ofProxmox, "bios: ovmf")))
                .contains("from " + ofProxmox + " to sata");
    }

    @Test
    void anUnknownFirmwareIsNoBios() throws IOException {
        write("a.vmx", "memsize = 64\nfirmware = \"efi.\"");
        refused("a.vmx", "firmware has the value \"efi.\"");
        for (String setting :
                List.of("<Config key='firmware' value='coreboot'/>", xen("HVM_boot_params", "firmware=coreboot"))) {
            assertThatThrownBy(() -> ovf(setting)).hasMessageContaining("coreboot");
        }
    }

    @Test
    void lsiSasStays() throws IOException {
        Api.ApplianceVm vm = domain("", "<controller type='scsi' model='lsisas1068'/>" + drive("a", "sda"));
        assertThat(vm.hardware().diskBus()).isEqualTo("mptsas");
    }

    @Test
    void eachAdapterKeepsItsModelOrItsDriver() throws IOException {
        Api.ApplianceVm vm = proxmox(
                "net0: rtl8139",
                "net1: virtio",
                "net2: e1000-82540em",
                "net3: e1000-82545em",
                "net4: pcnet",
                "net5: rtl8139");
        assertThat(vm.hardware().nicModel()).isEqualTo("rtl8139");
        assertThat(vm.cards()).extracting(Api.Nic::model).containsExactly("", "virtio", "e1000", "e1000", "e1000e", "");
        assertThat(notes(vm))
                .contains("4 changes from e1000-82545em to e1000.", "5 changes from pcnet")
                .doesNotContain("2 changes", "3 changes");
    }

    @Test
    void aGuestOfKvmKeepsItsBiosUuidUnlessAVmHasIt() throws IOException {
        String uuid = "0a1b2c3d-0000-4000-8000-00000000000f";
        String other = "<uuid>11111111-0000-4000-8000-000000000000</uuid>";
        String ofOvirt = "<Section type='ovf:OperatingSystemSection_Type' id='" + uuid + "'/>" + disk("a", "");
        assertThat(List.of(
                        proxmox("smbios1: base64=1,uuid=" + uuid),
                        domain("<uuid>0A1B2C3D00004000800000000000000F</uuid>", ""),
                        domain(other + "<hwuuid>" + uuid + "</hwuuid>", ""),
                        ovf(ofOvirt, "disk-interface='VirtIO'")))
                .allSatisfy(vm -> {
                    assertThat(vm.settings().biosUuid()).isEqualTo(uuid);
                    assertThat(notes(vm)).doesNotContain("BIOS UUID", "smbios1");
                });
        assertThat(notes(proxmox("smbios1: serial=QQ==,uuid=" + uuid))).contains("smbios1.serial");
        assertThat(notes(proxmox("smbios1: uuid=00000000-0000-0000-0000-000000000000")))
                .contains("new BIOS UUID");

        macsInUse.add(uuid);
        Api.ApplianceVm second = proxmox("smbios1: uuid=" + uuid);
        assertThat(second.settings().hasBiosUuid()).isFalse();
        assertThat(notes(second)).contains(uuid + " is in use here");
    }

    private static String slots(Api.ApplianceVm vm) {
        return vm.settings().slots().stream()
                .map(slot -> slot.device()
                        + (slot.bridged() ? " bridged " : " ")
                        + slot.pci().orElseThrow())
                .collect(Collectors.joining(", "));
    }

    @Test
    void adaptersOfQ35KeepTheBusesThatTheirGuestCounted() throws IOException {
        Api.ApplianceVm vm = proxmox("machine: q35", "net0: virtio,bridge=a", "net2: virtio,bridge=a");
        assertThat(slots(vm)).isEqualTo("dmi 5, nic0 bridged 18, nic1 bridged 20");
        assertThat(notes(vm)).doesNotContain("another PCI address");
        assertThat(notes(proxmox("machine: q35", "net6: virtio,bridge=a"))).contains("another PCI address");

        String controller =
                "<controller type='pci' index='%d' model='%s'><address bus='%d' slot='%d' function='%d'/></controller>";
        String card = "<interface><address bus='%d' slot='%d'/></interface>";
        String devices = controller.formatted(1, "pcie-root-port", 0, 2, 0)
                + controller.formatted(2, "pcie-root-port", 0, 2, 1)
                + controller.formatted(3, "pcie-to-pci-bridge", 1, 0, 0)
                + card.formatted(3, 1)
                + card.formatted(2, 0);
        assertThat(slots(domain("<os><type machine='q35'>hvm</type></os>", devices)))
                .isEqualTo("bridge1 1, nic0 bridged 1, nic1 2");
    }

    @Test
    void proxmoxWithoutABootOrderTriesTheNetworkToo() throws IOException {
        assertThat(proxmox().hardware().bootOrder()).containsExactly("disk", "cdrom", "network");
    }

    @Test
    void copyOfASmallerVolumeOfTheSameNameIsRefused() throws Exception {
        shell("qemu-img create -f qcow2 vm-7-disk-0.qcow2 4M");
        write("7.conf", "efidisk0: fast:vm-7-disk-0,size=4M\nsata0: slow:vm-7-disk-0,size=8G\n");
        refused("7.conf", "is smaller than the disk sata0");
    }

    @Test
    void libvirtOrdersTheDisksOfABusByTheirTargets() throws IOException {
        assertThat(files(domain("", drive("a", "vdaa") + drive("b", "vdb") + drive("c", "vda"))))
                .containsExactly("c", "b", "a");
    }

    @Test
    void memoryOfLibvirtMayStandOnlyInItsNumaCells() throws IOException {
        String cells = "<cpu><numa><cell memory='2' unit='GiB'/><cell memory='524288'/></numa></cpu>";
        String module = "<memory model='dimm'><target><size unit='MiB'>128</size></target></memory>";
        assertThat(domain("<currentMemory>1024</currentMemory>" + cells, module).memoryBytes() >> 20)
                .isEqualTo(2048 + 512 + 128);
    }

    @Test
    void armGuestOfKvmKeepsItsBusAndHearsOfEachChange() throws IOException {
        String arm = "<os><type arch='aarch64' machine='virt'>hvm</type></os>";
        assertThat(domain(arm, drive("a", "vda")).hardware().diskBus()).isEqualTo("virtio-blk");

        Api.ApplianceVm vm = domain(arm, drive("a", "sda") + "<interface><model type='e1000'/></interface>");
        assertThat(vm.hardware().machine()).isEqualTo("virt");
        assertThat(notes(vm)).contains("from lsi to virtio-scsi", "from e1000 to virtio", "another PCI address");
    }

    @Test
    void windowsKeepsAClockInUtc() throws IOException {
        assertThat(domain(WINDOWS + "<clock offset='utc'/>", "").hardware().timeZone())
                .isEqualTo("UTC");
        assertThat(proxmox("ostype: win11", "localtime: 0").hardware().timeZone())
                .isEqualTo("UTC");
        assertThat(proxmox("ostype: win11").hardware().hasTimeZone()).isFalse();
    }

    @Test
    void clockThatWillJumpIsNamed() throws IOException {
        assertThat(notes(domain("<clock offset='localtime'/>", ""))).contains(TO_UTC);
        assertThat(notes(proxmox("localtime: 1"))).contains(TO_UTC);
        assertThat(notes(ovf(virtualBox("")))).contains(TO_UTC);
        assertThat(notes(ovf(virtualBox("<RTC localOrUTC='UTC'/>")))).doesNotContain(TO_UTC);
        assertThat(notes(domain("<clock offset='variable' adjustment='0'/>", "")))
                .doesNotContain("clock");
    }

    @Test
    void clockWithAnOffsetOfItsOwnIsNamed() throws IOException {
        assertThat(notes(domain(WINDOWS + "<clock offset='variable' adjustment='28800'/>", "")))
                .contains("UTC+08:00");
        assertThat(notes(ovf(xen("platform", "timeoffset=-18001")))).contains("UTC-05:00");
        assertThat(notes(ovf(xen("platform", "timeoffset=-2")))).doesNotContain("UTC");
    }

    @Test
    void secureBootThatTheFileLeavesOpenIsNamed() throws IOException {
        assertThat(notes(domain("<os firmware='efi'/>", ""))).contains(MAYBE_SECURE);
        assertThat(notes(domain("<os><loader type='pflash' secure='yes'>code</loader></os>", "")))
                .contains(MAYBE_SECURE);
        assertThat(notes(domain("<os><loader type='pflash'>code</loader></os>", "")))
                .doesNotContain(MAYBE_SECURE);
        String off = "<os firmware='efi'><firmware><feature name='secure-boot' enabled='no'/></firmware></os>";
        assertThat(notes(domain(off, ""))).doesNotContain(MAYBE_SECURE);
        assertThat(notes(ovf(xen("HVM_boot_params", "firmware=uefi") + xen("platform", "secureboot=auto"))))
                .contains(MAYBE_SECURE);
    }

    @Test
    void libvirtNamesFirmwareTablesAndThePortsOfItsHost() throws IOException {
        Api.ApplianceVm vm = domain(
                "<os><type>hvm</type><acpi><table type='slic'>t</table></acpi></os>",
                "<serial type='pty'/><serial type='dev'/><input type='tablet'/><input type='evdev'/>");
        assertThat(notes(vm)).contains("stay behind: os.acpi.", "stay behind: serial dev, input evdev.");
    }

    @Test
    void domainOfXenHearsOfItsNewDevices() throws IOException {
        write("vm.xml", "<domain type='xen'><os><type>hvm</type></os><devices/></domain>");
        assertThat(notes(vm("vm.xml"))).contains("/dev/xvda");
    }

    @Test
    void ovirtOrdersItsDisksByTheirAddresses() throws IOException {
        String scsi = "disk-interface='VirtIO_SCSI'";
        String unit = "<Address>{type=drive, bus=0, controller=0, target=0, unit=%d}</Address>";
        String items = disk("a", unit.formatted(10)) + disk("b", unit.formatted(0)) + disk("c", unit.formatted(2));
        assertThat(files(ovf(items, scsi, scsi, scsi))).containsExactly("b", "c", "a");

        String block = "disk-interface='VirtIO'";
        String slot = "<Address>{type=pci, slot=0x%s, bus=0x00, domain=0x0000, function=0x0}</Address>";
        assertThat(files(ovf(disk("a", slot.formatted("0a")) + disk("b", slot.formatted("06")), block, block)))
                .containsExactly("b", "a");
    }

    @Test
    void snapshotOfOvirtIsNoController() throws IOException {
        String bus = "disk-interface='VirtIO'";
        String items = disk("a", "<InstanceId>a</InstanceId>") + disk("b", "<Parent>a</Parent>") + disk("c", "");
        assertThat(notes(ovf(items, bus, bus + " parentRef='g/a'", bus))).doesNotContain("which disk boots");
    }

    @Test
    void inactiveDiskOfOvirtStaysBehindAndAReadOnlyOneStaysSo() throws IOException {
        String bus = "disk-interface='VirtIO'";
        Api.ApplianceVm vm =
                ovf(disk("a", "<IsPlugged>false</IsPlugged>") + disk("b", "<IsReadOnly>true</IsReadOnly>"), bus, bus);
        assertThat(files(vm)).containsExactly("b");
        assertThat(notes(vm)).contains("disk a was not active");
        assertThat(vm.disks().getFirst().readOnly()).isTrue();
    }

    @Test
    void ovirtKeepsItsBootOrderAndNamesItsOtherDevices() throws IOException {
        Api.ApplianceVm vm = ovf(
                "<default_boot_sequence>13</default_boot_sequence>"
                        + disk("a", "")
                        + item(0, "<Type>hostdev</Type><Device>pci_0000_03_00_0</Device>")
                        + item(0, "<Type>balloon</Type><Device>memballoon</Device>")
                        + item(32768, "<Caption>Screen</Caption><Type>video</Type>"),
                "disk-interface='VirtIO'");
        assertThat(vm.hardware().bootOrder()).containsExactly("network", "disk");
        assertThat(notes(vm))
                .contains("devices stay behind: hostdev pci_0000_03_00_0.")
                .doesNotContain("default_boot_sequence");
    }

    @Test
    void ovfOfXenTellsItsBootDiskItsSystemAndItsNetworks() throws IOException {
        String card = "<Connection>0a1b2c3d-0000-4000-8000-00000000000f</Connection><ElementName>Office</ElementName>";
        Api.ApplianceVm vm = ovf(
                disk("a", "") + disk("b", "") + item(10, card) + xen("reference_label", "windows-server-2022-64bit"),
                "isBootable='false'",
                "isBootable='true'");
        assertThat(vm.hardware().bootDisks()).containsExactly("disk1", "disk0");
        assertThat(vm.hardware().windows()).isTrue();
        assertThat(vm.cards().getFirst().network()).isEqualTo("Office");
    }

    @Test
    void virtualBoxKeepsItsBootOrderAndHasNoVappProperties() throws IOException {
        Api.ApplianceVm vm = ovf(virtualBox("""
                <Boot><Order position='2' device='HardDisk'/><Order position='1' device='Network'/>
                <Order position='3' device='None'/></Boot>
                <VRDEProperties><Property name='TCP/Ports' value='5000'/></VRDEProperties>"""));
        assertThat(vm.hardware().bootOrder()).containsExactly("network", "disk");
        assertThat(notes(vm)).doesNotContain("vApp");
    }
}
