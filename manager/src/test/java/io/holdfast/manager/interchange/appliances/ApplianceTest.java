package io.holdfast.manager.interchange.appliances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.api.Api;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of other platforms are read as they are written, and believed in nothing. */
class ApplianceTest extends CallersFolder {
    private static final String FILES = "<File id='f' href='a.raw'/><Disk diskId='d' fileRef='f'/>";
    private static final String DISK = item(17, "HostResource", "ovf:/disk/d");
    private static final String MAC = "00:50:56:01:02:03";

    @BeforeEach
    void makeDisk() throws IOException {
        write("a.raw", "the disk");
    }

    /** @param fields a name, and then its value */
    private static String item(int type, String... fields) {
        StringBuilder item = new StringBuilder("<Item><ResourceType>" + type + "</ResourceType>");
        for (int at = 0; at < fields.length; at += 2) {
            item.append("<%s>%s</%1$s>".formatted(fields[at], fields[at + 1]));
        }
        return item + "</Item>";
    }

    private void describe(String sections, String system) throws IOException {
        write("a.ovf", "<Envelope>" + sections + "<VirtualSystem id='vm'>" + system + "</VirtualSystem></Envelope>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ustar", "gnu", "posix"})
    void archiveGivesTheSameAsItsFolder(String format) throws Exception {
        write("disk 1.raw", "the disk");
        describe(FILES.replace("a.raw", "disk%201.raw"), "<Name>账务 1</Name>" + item(3, "VirtualQuantity", "4") + DISK);
        shell("mkdir export; cp a.ovf *1.raw export; tar --format=" + format + " -cf A.OVA ./export");

        for (Api.ApplianceVm vm : List.of(vm("A.OVA"), vm("a.raw", "a.ovf"))) {
            assertThat(vm.name()).isEqualTo("账务 1");
            assertThat(vm.cpuCores()).isEqualTo(4);
            assertThat(content(vm.disks().getFirst())).isEqualTo("the disk");
        }
    }

    @ParameterizedTest
    @CsvSource({"1024, byte * 2^20", "1073741824, byte", "1, GigaBytes", "1024, MB", "1024, ''"})
    void memoryIsReadInItsUnit(String quantity, String unit) throws IOException {
        describe(FILES, item(4, "VirtualQuantity", quantity, "AllocationUnits", unit) + DISK);
        assertThat(vm("a.ovf").memoryBytes()).isEqualTo(1L << 30);
    }

    @Test
    void oneSizeCountsAndTheApplianceProposesIt() throws IOException {
        String large = "<Item configuration='large'>";
        describe(
                FILES + """
                        <DeploymentOptionSection><Configuration id='large'/><Configuration id='small' default='true'/>
                        </DeploymentOptionSection>""",
                item(3, "InstanceID", "1", "VirtualQuantity", "1")
                        + item(3, "InstanceID", "1", "VirtualQuantity", "8").replace("<Item>", large)
                        + item(10, "Connection", "second").replace("<Item>", large));

        assertThat(vm("a.ovf").cpuCores()).isEqualTo(1);
        assertThat(vm("a.ovf").cards()).isEmpty();
        assertThat(read("large", "a.ovf").vms().getFirst().cpuCores()).isEqualTo(8);
        assertThat(read("large", "a.ovf").vms().getFirst().cards()).hasSize(1);
        assertThatThrownBy(() -> read("huge", "a.ovf")).hasMessageContaining("large, small");
    }

    @Test
    void disksComeByTheirSlotsAndMayBeEmpty() throws IOException {
        describe(
                FILES + "<Disk diskId='e' capacity='4' capacityAllocationUnits='byte * 2^20'/>",
                item(17, "HostResource", "ovf:/disk/e", "AddressOnParent", "1")
                        + item(17, "HostResource", "ovf:/disk/d", "AddressOnParent", "0"));

        List<Api.ApplianceDisk> disks = vm("a.ovf").disks();
        assertThat(disks).extracting(Api.ApplianceDisk::file).containsExactly("a.raw", "");
        assertThat(disks.getLast().sizeBytes()).isEqualTo(4 << 20);
    }

    @Test
    void addressIsKeptUnlessItIsInUse() throws IOException {
        describe(
                FILES,
                item(10, "Connection", "NAT").replace("Item", "EthernetPortItem")
                        + "<Adapter enabled='true' MACAddress='005056010203'/>");
        assertThat(vm("a.ovf").cards().getFirst().mac()).isEqualTo(MAC);

        macsInUse.add(MAC);
        assertThat(vm("a.ovf").cards().getFirst().hasMac()).isFalse();
        assertThat(notes(vm("a.ovf"))).contains("005056010203 is in use");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "<Config key='firmware' value='efi'/> | uefi",
                "<Config key='firmware' value='efi'/><Config key='bootOptions.efiSecureBootEnabled' value='true'/> | secure-boot",
                "<Firmware type='EFI64'/> | uefi",
                "<BiosType>2</BiosType> | uefi",
                "<BiosType>1</BiosType> | bios"
            })
    void firmwareIsKnownInEachPlatformsWords(String written, String firmware) throws IOException {
        describe(FILES, DISK + written);
        assertThat(vm("a.ovf").hardware().firmware()).isEqualTo(firmware);
    }

    @Test
    void nothingStaysBehindWithoutAWord() throws IOException {
        describe(
                FILES + "<File id='i' href='setup.iso'/>",
                item(15, "HostResource", "ovf:/file/i")
                        + item(35, "ElementName", "Sound card")
                        + item(1, "ResourceSubType", "vmware.vtpm")
                        + "<Property key='password'/>");
        assertThat(notes(vm("a.ovf")))
                .contains("setup.iso", "Sound card", "TPM", "vApp properties (1)", "a.raw belongs to no");
    }

    @Test
    void chunksAreJoinedAndAMissingOneIsNamed() throws Exception {
        describe(FILES.replace("href", "chunkSize='3' size='8' href"), DISK);
        shell("split -b 3 -d -a 9 a.raw a.raw.; rm a.raw");
        assertThat(content(vm("a.ovf").disks().getFirst())).isEqualTo("the disk");

        shell("rm a.raw.000000001");
        refused("a.ovf", "a.raw.000000001 is missing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "GBK"})
    void vmxIsReadHoweverItWasSaved(String encoding) throws Exception {
        shell("qemu-img create -f vmdk -o subformat=monolithicFlat os.vmdk 1M");
        String vmx = """
                .encoding = "%s"
                displayName = "账务"
                memSize = "2048"
                numvcpus = "2"
                firmware = "efi"
                sata0:1.fileName = "a.raw"
                scsi0:0.fileName = "/vmfs/volumes/one/vm/os.vmdk"
                ide1:0.fileName = "tools.iso"
                ide1:0.deviceType = "cdrom-image"
                ethernet0.present = "TRUE"
                ethernet0.networkName = "VM Network"
                ethernet0.generatedAddress = "%s"
                """.formatted(encoding, MAC);
        Files.writeString(folder.resolve("a.vmx"), vmx.replace("\n", "\r\n"), Charset.forName(encoding));

        Api.ApplianceVm vm = vm("os-flat.vmdk", "os.vmdk", "a.vmx");

        assertThat(List.of(vm.name(), vm.cpuCores(), vm.memoryBytes())).containsExactly("账务", 2L, 2L << 30);
        assertThat(vm.disks())
                .extracting(disk -> disk.pieces().getFirst().file())
                .containsExactly("os-flat.vmdk", "a.raw");
        assertThat(vm.disks().getFirst().query()).startsWith("format=raw");
        assertThat(vm.cards().getFirst().mac()).isEqualTo(MAC);
        assertThat(notes(vm)).contains("tools.iso");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".encoding = \"UTF-8\"\n", ".encoding = \"Klingon\"\n"})
    void vmxInAnEncodingThatItDoesNotNameIsRefused(String named) throws Exception {
        shell("qemu-img create -f vmdk -o subformat=monolithicFlat os.vmdk 1M");
        String vmx = named + "displayName = \"账务\"\nmemSize = \"2048\"\nscsi0:0.fileName = \"os.vmdk\"\n";
        Files.writeString(folder.resolve("a.vmx"), vmx, Charset.forName("GBK"));

        refused("a.vmx", "a.vmx is no text in UTF-8");
    }

    @Test
    void splitDiskNeedsItsDescriptorAndAllPieces() throws Exception {
        shell("qemu-img create -f vmdk -o subformat=twoGbMaxExtentSparse split.vmdk 3G");
        Api.ApplianceDisk disk =
                vm("split-s001.vmdk", "split-s002.vmdk", "split.vmdk").disks().getFirst();
        assertThat(disk.sizeBytes()).isEqualTo(3L << 30);
        assertThat(disk.pieces()).hasSize(2);
        assertThat(disk.query()).startsWith("format=split-vmdk");

        refused("split-s001.vmdk", "one piece of a split disk");
        shell("rm split-s002.vmdk");
        refused("split.vmdk", "split-s002.vmdk is missing");
    }

    @Test
    void thinDiskCountsWithItsWholeSize() throws Exception {
        shell("qemu-img create -f qcow2 thin.qcow2 3T");
        assertThat(vm("thin.qcow2").disks().getFirst().sizeBytes()).isEqualTo(3L << 40);
    }

    @Test
    void snapshotIsRefusedBeforeItIsSent() throws Exception {
        shell("qemu-img create -f vmdk base.vmdk 1M; qemu-img create -f vmdk -b base.vmdk -F vmdk delta.vmdk");
        refused("delta.vmdk", "needs its parent");
    }

    private void describeTwoDisks(String first, String second) throws IOException {
        write(
                "a.vmx",
                "memSize = 128\nscsi0:0.fileName = \"%s\"\nscsi0:1.fileName = \"%s\"\n".formatted(first, second));
        describe(
                FILES.replace("a.raw", first) + "<File id='g' href='" + second + "'/><Disk diskId='e' fileRef='g'/>",
                DISK + item(17, "HostResource", "ovf:/disk/e"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.vmx", "a.ovf"})
    void twoDisksAreNeverReadFromTheSameBytes(String description) throws Exception {
        shell("qemu-img create -f vmdk -o subformat=monolithicFlat web.vmdk 512K; mv web.vmdk data.vmdk;"
                + " mv web-flat.vmdk data-flat.vmdk; qemu-img create -f vmdk -o subformat=monolithicFlat web.vmdk 1M");
        describeTwoDisks("web.vmdk", "data.vmdk");
        refused(description, "data.vmdk names web-flat.vmdk as its data, although data-flat.vmdk");
        refused("data.vmdk", "although data-flat.vmdk");
        shell("mv data-flat.vmdk kept");
        refused(description, "web.vmdk and data.vmdk would both be read from web-flat.vmdk");
        shell("mv kept data-flat.vmdk; sed -i s/web-flat/data-flat/ data.vmdk");
        assertThat(vm(description).disks()).hasSize(2);

        describeTwoDisks("/vmfs/volumes/one/web.vmdk", "/vmfs/volumes/two/web.vmdk");
        refused(description, "would both be read from web-flat.vmdk");
        describeTwoDisks("a.raw", "a.raw");
        refused(description, "two disks named a.raw");
        shell("truncate -s 2M web-flat.vmdk");
        refused("web.vmdk", "only a part of web-flat.vmdk");
    }

    @Test
    void disksOfAnArchiveAreApartAndTwoVmsMayNameOne() throws Exception {
        write("b.raw", "another");
        describeTwoDisks("a.raw", "b.raw");
        shell("tar -cf good.ova a.ovf a.raw b.raw");
        assertThat(vm("good.ova").disks()).hasSize(2);
        describeTwoDisks("a.raw", "./a.raw");
        shell("tar -cf bad.ova a.ovf a.raw");
        refused("bad.ova", "would both be read");

        describe(FILES + "<VirtualSystem id='twin'>" + DISK + "</VirtualSystem>", DISK);
        assertThat(read("", "a.ovf").vms()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({
        "vmdk, web-000001.vmdk, qemu-img create -f vmdk -b web.vmdk -F vmdk web-000001.vmdk",
        "vmdk, web-000007-sesparse.vmdk, echo >web-000007-sesparse.vmdk",
        "qcow2, web.1700000000, qemu-img create -f qcow2 -b $PWD/web.qcow2 -F qcow2 web.1700000000",
        "vhdx, .avhdx, echo >web_5B0E8F7A-13C2-4D6E-9A41-0F2B7C9D3E55.avhdx",
        "vdi, new.vdi, qemu-img create -f vdi new.vdi 1M; dd if=web.vdi of=new.vdi bs=8 skip=49 seek=53 count=2 conv=notrunc"
    })
    void diskBesideItsSnapshotIsRefused(String format, String snapshot, String command) throws Exception {
        shell("for name in web web-000002 other; do qemu-img create -f %s $name.%1$s 1M; done".formatted(format));
        assertThat(vm("web." + format).disks()).hasSize(1);

        shell(command);
        refused("web." + format, snapshot + " holds what was written since");
        describe(FILES.replace("a.raw", "web." + format), DISK);
        refused("a.ovf", "is out of date");
        assertThat(vm("other." + format).disks()).hasSize(1);
    }

    @Test
    void longTextIsReadAndEndlessElementsAreRefused() throws IOException {
        describe(
                FILES,
                DISK + "<EulaSection><License>" + "One server only.\n".repeat(200_000) + "</License></EulaSection>");
        assertThat(vm("a.ovf").disks()).hasSize(1);
        describe(FILES, DISK + "<ProductSection>" + "<Info/>\n".repeat(500_000) + "</ProductSection>");
        refused("a.ovf", "more than 100000 elements");
        describe(FILES, DISK + "<Info>".repeat(5000) + "</Info>".repeat(5000));
        refused("a.ovf", "more than 100 levels deep");
        write("a.vmx", "a=b\n".repeat(1_000_000));
        refused("a.vmx", "more than 20000 parts");
    }

    @Test
    void descriptionReachesNothingOutsideItsFolder() throws IOException {
        write("a.ovf", "<!DOCTYPE a [<!ENTITY s SYSTEM 'a.raw'>]><Envelope>&s;</Envelope>");
        refused("a.ovf", "DOCTYPE");
        for (String outside :
                List.of("../secret", folder.resolveSibling("secret").toString(), "%2e%2e/secret")) {
            describe(FILES.replace("a.raw", outside), DISK);
            refused("a.ovf", "is missing");
        }
    }

    /** A VMX with memory and these lines. Each file that a line names exists. */
    private void vmx(String... lines) throws IOException {
        StringBuilder text = new StringBuilder("memsize = \"512\"\n");
        for (String line : lines) {
            String[] parts = line.split("=", 2);
            text.append(parts[0] + " = \"" + parts[1] + "\"\n");
            if (parts[0].endsWith(".fileName")) {
                write(parts[1], "a disk");
            }
        }
        write("a.vmx", text.toString());
    }

    private static String config(String key, String value) {
        return "<Config key='" + key + "' value='" + value + "'/>";
    }

    private static String with(String item, String child) {
        return item.replace("</Item>", child + "</Item>");
    }

    @Test
    void disconnectedCardStaysBehindAndIsNamed() throws IOException {
        vmx(
                "ethernet0.present=TRUE",
                "ethernet0.networkName=parked",
                "ethernet0.startConnected=FALSE",
                "ethernet0.generatedAddress=" + MAC,
                "ethernet1.present=TRUE",
                "ethernet1.networkName=live");
        List<Api.ApplianceVm> all = new ArrayList<>(List.of(vm("a.vmx")));
        String live = item(10, "Connection", "live", "AutomaticAllocation", "true");
        for (String field : List.of("AutomaticAllocation", "Linked", "IsPlugged")) {
            describe(FILES, DISK + item(10, "Connection", "parked", "Address", MAC, field, "false") + live);
            all.add(vm("a.ovf"));
        }
        describe(
                FILES,
                DISK + item(10, "Connection", "parked", "Address", MAC) + live
                        + "<Adapter enabled='true' cable='false'/><Adapter enabled='true' cable='true'/>");
        all.add(vm("a.ovf"));

        for (Api.ApplianceVm vm : all) {
            assertThat(vm.cards()).extracting(Api.Nic::network).containsExactly("live");
            assertThat(vm.json().path("disconnectedCards")).hasToString("[0]");
            assertThat(notes(vm)).contains("parked, " + MAC, "disconnected");
        }
    }

    @Test
    void bootDiskIsTheOneThatTheFileNames() throws IOException {
        vmx("scsi0:0.fileName=data.raw", "scsi0:1.fileName=system.raw", "bios.hddOrder=SCSI0:1,sata3:3");
        assertThat(vm("a.vmx").hardware().bootDisks()).containsExactly("disk1", "disk0");

        write("b.raw", "the system");
        String files = FILES + "<File id='g' href='b.raw'/><Disk diskId='e' fileRef='g'/>";
        String second = item(17, "InstanceID", "8", "AddressOnParent", "1", "HostResource", "ovf:/disk/e");
        describe(files, DISK + second + "<BootOrderSection instanceId='8' type='disk'/>");
        assertThat(vm("a.ovf").hardware().bootDisks()).containsExactly("disk1", "disk0");
        describe(files, with(DISK, "<BootOrder>0</BootOrder>") + with(second, "<BootOrder>1</BootOrder>"));
        assertThat(vm("a.ovf").hardware().bootDisks()).containsExactly("disk1", "disk0");
        describe(files.replace("fileRef='g'", "fileRef='g' boot='true'"), DISK + second);
        assertThat(vm("a.ovf").hardware().bootDisks()).containsExactly("disk1", "disk0");
        describe(files, DISK + second);
        assertThat(vm("a.ovf").hardware().bootDisks()).containsExactly("disk0", "disk1");
    }

    @Test
    void diskThatWasMadeFirstBootsWhereTheFileDoesNotSay() throws IOException {
        vmx("nvme0:0.fileName=pc.raw", "scsi0:0.fileName=pc-0.raw");
        assertThat(vm("a.vmx").hardware().bootDisks()).containsExactly("disk1", "disk0");
        assertThat(notes(vm("a.vmx"))).contains("which disk boots", "disk1 (pc.raw)");
    }

    @Test
    void sharedDiskAndForeignProcessorAreRefused() throws IOException {
        vmx("scsi1:0.fileName=quorum.raw", "scsi1:0.sharing=multi-writer");
        refused("a.vmx", "quorum.raw is shared");
        vmx("scsi1:0.fileName=quorum.raw", "scsi1.sharedBus=physical");
        refused("a.vmx", "quorum.raw is shared");
        vmx("scsi0:0.fileName=own.raw", "scsi0.sharedBus=none", "scsi0:0.sharing=none", "scsi1.sharedBus=virtual");
        assertThat(vm("a.vmx").disks()).hasSize(1);
        describe(FILES, with(DISK, config("backing.sharing", "sharingMultiWriter")));
        refused("a.ovf", "a.raw is shared");
        describe(
                FILES,
                with(item(6, "InstanceID", "3"), config("sharedBus", "physicalSharing"))
                        + with(DISK, "<Parent>3</Parent>"));
        refused("a.ovf", "a.raw is shared");
        describe(FILES.replace("fileRef", "shareable='true' fileRef"), DISK);
        refused("a.ovf", "a.raw is shared");

        vmx("guestOS=arm-debian12-64");
        assertThat(vm("a.vmx").hardware().toString()).contains("\"virt\"", "uefi", "virtio-scsi");
        describe(FILES, DISK + "<OperatingSystemSection osType='arm-debian12-64'/>");
        assertThat(vm("a.ovf").hardware().machine()).isEqualTo("virt");
        describe(FILES, DISK + "<OperatingSystemSection><OSType>Debian_arm64</OSType></OperatingSystemSection>");
        assertThat(vm("a.ovf").hardware().machine()).isEqualTo("virt");
        describe(FILES, DISK + "<OperatingSystemSection><OSType>Debian_s390x</OSType></OperatingSystemSection>");
        refused("a.ovf", "x86");
        describe(FILES, DISK + "<OperatingSystemSection><Info>Arm the alarm</Info></OperatingSystemSection>");
        assertThat(vm("a.ovf").hardware().machine()).isEqualTo("q35");
        assertThat(vm("a.ovf").disks()).hasSize(1);
    }

    @Test
    void settingThatStaysBehindIsNamedEvenIfNobodyKnowsIt() throws IOException {
        vmx(
                "scsi0:0.fileName=kiosk.raw",
                "scsi0:0.mode=independent-nonpersistent",
                "uuid.bios=56 4d",
                "cpuid.coresPerSocket=4",
                "vhv.enable=TRUE",
                "firmware=efi",
                "managedVM.autoAddVTPM=software",
                "guestinfo.password=secret",
                "next.years.switch=FALSE");
        assertThat(vm("a.vmx").hardware().tpm()).isTrue();
        String ofVmx = notes(vm("a.vmx"));
        assertThat(ofVmx).contains("guestinfo.password").doesNotContain("secret");
        describe(
                FILES + "<NextSection/>",
                "<VirtualHardwareSection>"
                        + with(DISK, config("backing.diskMode", "independent_nonpersistent"))
                        + item(3, "CoresPerSocket", "4", "Reservation", "900")
                        + config("uuid", "564d") + config("nestedHVEnabled", "true")
                        + config("next.years.switch", "false") + "</VirtualHardwareSection><AnnotationSection/>");
        assertThat(notes(vm("a.ovf"))).contains("Reservation", "AnnotationSection", "NextSection");

        for (String notes : List.of(ofVmx, notes(vm("a.ovf")))) {
            assertThat(notes)
                    .contains(
                            "keeps its changes",
                            "new BIOS UUID",
                            "4 cores in each socket",
                            "--nested-virtualization",
                            "next.years.switch");
        }
    }

    @Test
    void housekeepingOfVmwareIsNoSetting() throws IOException {
        vmx(
                "config.version=8",
                "virtualHW.version=19",
                "pciBridge4.present=TRUE",
                "scsi0.present=TRUE",
                "scsi0.virtualDev=pvscsi",
                "scsi0.pciSlotNumber=160",
                "scsi0:0.present=TRUE",
                "scsi0:0.fileName=os.raw",
                "scsi0:0.redo=",
                "serial0.present=FALSE",
                "serial0.fileType=pipe",
                "vhv.enable=FALSE",
                "cleanShutdown=TRUE");
        assertThat(notes(vm("a.vmx"))).isEqualTo("These files lie beside it, and are not imported: a.raw.");
        Files.delete(folder.resolve("a.raw"));
        assertThat(notes(vm("a.vmx"))).isEmpty();
    }
}
