package io.holdfast.manager.interchange.appliances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.api.Api;
import io.holdfast.testkit.ForeignFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole VMs of Proxmox, libvirt, oVirt, XCP-ng and Hyper-V, and what is told of a file before it is sent. */
class OtherPlatformsTest extends CallersFolder {
    private static final String PROXMOX = """
            #Shop%3A 账务
            bios: ovmf
            boot: order=scsi10;ide2;net0
            cores: 2
            efidisk0: local-lvm:vm-101-disk-0,efitype=4m,pre-enrolled-keys=1,size=4M
            hostpci0: 0000:01:00
            ide2: local:iso/setup.iso,media=cdrom
            machine: pc-q35-8.1
            memory: 4096
            name: shop
            net0: virtio=BC:24:11:00:00:01,bridge=vmbr0,firewall=1
            net1: e1000=BC:24:11:00:00:02,bridge=vmbr0,tag=42,link_down=1
            ostype: win11
            parent: before
            scsi10: local-lvm:vm-101-disk-1,iothread=1,size=1M
            scsi2: local:101/vm-101-disk-2.qcow2,serial=DATA,size=1M
            scsihw: virtio-scsi-single
            sockets: 2
            tags: prod;c++
            tpmstate0: local-lvm:vm-101-disk-3,size=4M,version=v2.0
            unused0: local-lvm:vm-101-disk-9

            [PENDING]
            memory: 8192

            [before]
            cores: 1
            scsi5: local-lvm:vm-101-disk-7,size=1M
            """;

    private final byte[] system = new byte[1 << 20];

    @BeforeEach
    void makeDisk() throws IOException {
        system[0] = (byte) 0xEB;
        system[510] = 0x55;
        system[511] = (byte) 0xAA;
        Files.write(folder.resolve("system"), system);
    }

    private static String summary(Api.ApplianceVm vm) {
        Api.NewHardware hardware = vm.hardware();
        return "%s %d %d %s %s %s %s%s%s"
                .formatted(
                        vm.name(),
                        vm.cpuCores(),
                        vm.memoryBytes() >> 20,
                        hardware.machine(),
                        hardware.firmware(),
                        hardware.diskBus(),
                        hardware.nicModel(),
                        hardware.tpm() ? " tpm" : "",
                        hardware.windows() ? " windows" : "");
    }

    private static List<String> cards(Api.ApplianceVm vm) {
        return vm.cards().stream()
                .map(card -> card.network() + " " + card.mac() + (card.hasConnected() ? " down" : ""))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16"})
    void configurationOfProxmoxGivesThePresentState(String encoding) throws Exception {
        Files.writeString(folder.resolve("101.conf"), PROXMOX.replace("\n", "\r\n"), Charset.forName(encoding));
        shell("qemu-img create -f qcow2 vm-101-disk-2.qcow2 1M");
        refused("101.conf", "$(pvesm path local-lvm:vm-101-disk-1) vm-101-disk-1.qcow2");
        shell("head -c 4096 system >vm-101-disk-1.raw");
        refused("101.conf", "cut off");
        shell("cp system vm-101-disk-1.raw; cp system vm-102-disk-0.raw");

        Api.ApplianceVm vm = vm("101.conf");

        assertThat(summary(vm)).isEqualTo("shop 4 4096 q35 secure-boot virtio-scsi virtio tpm windows");
        assertThat(vm.disks())
                .extracting(Api.ApplianceDisk::file)
                .containsExactly("vm-101-disk-2.qcow2", "vm-101-disk-1.raw");
        assertThat(vm.hardware().bootDisks()).containsExactly("disk1", "disk0");
        assertThat(vm.hardware().bootOrder()).containsExactly("disk", "cdrom", "network");
        assertThat(cards(vm)).containsExactly("vmbr0 bc:24:11:00:00:01", "vmbr0.42 bc:24:11:00:00:02 down");
        assertThat(vm.settings().notes()).isEqualTo("Shop: 账务");
        assertThat(vm.cards()).extracting(Api.Nic::model).containsExactly("", "e1000");
        assertThat(vm.settings().tags()).containsExactly("prod");
        assertThat(notes(vm))
                .contains(
                        "setup.iso",
                        "hostpci0",
                        "net0.firewall",
                        "scsi2.serial",
                        "vm-101-disk-9",
                        "c++",
                        "here: before",
                        "next start",
                        "their bridge",
                        "not imported: vm-102-disk-0.raw.");

        shell("qemu-img create -f qcow2 vm-101-disk-1.qcow2 1M");
        refused("101.conf", "may be any of");
    }

    @Test
    void whatProxmoxWouldNotRunIsRefused() throws IOException {
        write("a.conf", "arch: amd64\nmemory: 512\nrootfs: local-lvm:vm-100-disk-0,size=8G\n");
        refused("a.conf", "container");
        write("a.conf", "memory: 4G\n");
        refused("a.conf", "memory has the value \"4G\"");
        write("a.conf", "memory: 512\nscsi0 local:disk\n");
        refused("a.conf", "Line 2");
        write("a.conf", "[Unit]\nDescription=something else\n");
        refused("a.conf", "is a text");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cat", "zstd", "gzip"})
    void backupOfProxmoxNamesTheDiskThatItLacks(String packer) throws Exception {
        Files.write(
                folder.resolve("plain"),
                ForeignFiles.vma(
                        """
                bootdisk: ide0
                ide0: local-lvm:vm-7-disk-0,size=1M
                virtio1: local-lvm:vm-7-disk-1,size=1M
                virtio2: local-lvm:vm-7-disk-2,backup=0,size=1T
                name: old
                #qmdump#map:ide0:drive-ide0:local-lvm:raw:
                """, List.of(Map.entry("drive-virtio1", new byte[2 << 20]), Map.entry("drive-ide0", system))));
        shell(packer + " <plain >dump.vma.zst");

        Api.ApplianceVm vm = vm("dump.log", "dump.vma.zst", "dump.vma.zst.notes");

        assertThat(summary(vm)).isEqualTo("old 1 512 pc bios ide virtio");
        assertThat(vm.disks())
                .extracting(Api.ApplianceDisk::query)
                .containsExactly(
                        "format=vma&member=drive-ide0&memberBytes=1048576",
                        "format=vma&member=drive-virtio1&memberBytes=2097152");
        assertThat(notes(vm)).contains("virtio2 (local-lvm:vm-7-disk-2) is not in the backup");
        assertThat(vm.hardware().diskBuses()).isEqualTo(Map.of("disk1", "virtio-blk"));
        assertThat(vm.settings().hasNotes()).isFalse();
    }

    @Test
    void domainOfLibvirtKeepsItsHardwareAndItsOverlay() throws Exception {
        shell("mv system base.img; qemu-img create -f qcow2 -u -b /var/lib/libvirt/images/base.img -F raw web.snap1 1M;"
                + " qemu-img create -f qcow2 data 1G");
        write("web.xml", """
                <domain type='kvm'><name>web</name><uuid>1</uuid><description>The shop</description>
                <memory unit='GB'>2</memory><currentMemory>1024</currentMemory><vcpu current='3'>8</vcpu>
                <os firmware='efi'><type arch='x86_64' machine='pc-q35-8.2'>hvm</type>
                  <firmware><feature enabled='no' name='enrolled-keys'/></firmware><loader secure='yes'/></os>
                <metadata><os id='http://debian.org/debian/12'/></metadata><features><hyperv/></features>
                <cputune/><devices>
                <disk type='block' device='disk'><driver type='raw'/><source dev='/dev/vg/data'/><target dev='vda'/></disk>
                <disk type='file' device='disk'><driver type='qcow2'/><source file='/var/lib/libvirt/images/web.snap1'/>
                  <backingStore><source file='/var/lib/libvirt/images/base.img'/></backingStore>
                  <target dev='sda' bus='scsi'/><boot order='1'/></disk>
                <disk device='cdrom'><target dev='sdb' bus='sata'/></disk>
                <controller type='scsi' index='0' model='virtio-scsi'/>
                <interface type='bridge'><mac address='52:54:00:00:00:01'/><source bridge='br0'/><model type='virtio'/>
                  <vlan><tag id='7'/></vlan><filterref filter='clean'/><address bus='0x07' slot='0x00'/></interface>
                <tpm/><hostdev/></devices></domain>""");

        Api.ApplianceVm vm = vm("web.xml");

        assertThat(summary(vm)).isEqualTo("web 3 1908 q35 uefi virtio-scsi virtio tpm");
        assertThat(vm.disks().getFirst().query())
                .as("whatever its guest has written")
                .isEqualTo("format=raw");
        assertThat(vm.disks().getLast().pieces())
                .extracting(Api.FileStretch::file)
                .containsExactly("base.img", "web.snap1");
        assertThat(cards(vm)).containsExactly("br0.7 52:54:00:00:00:01");
        assertThat(vm.settings().json().path("slots")).hasToString("[{\"device\":\"nic0\",\"pci\":7}]");
        assertThat(notes(vm))
                .contains("cputune", "interface.filterref", "hostdev")
                .doesNotContain("beside");
        assertThat(vm.hasRefusal()).isFalse();

        shell("sed -i 's,<target dev=.vda./>,&<encryption/>,' web.xml");
        refused("web.xml", "beside the XML as vda.qcow2");
        shell("mv data vda.qcow2");
        assertThat(vm("web.xml").disks().getFirst().sizeBytes()).isEqualTo(1L << 30);

        shell("rm base.img");
        refused("web.xml", "needs its parent /var/lib/libvirt/images/base.img");
    }

    @Test
    void ovaOfOvirtMayNameADiskByItsFileAndKeepsTheClockOfWindows() throws Exception {
        write("vm.ovf", """
                <Envelope><References><File id='volume' href='system'/></References>
                <Disk diskId='image' fileRef='volume' disk-interface='VirtIO'/>
                <VirtualSystem><Name>dc</Name><TimeZone>China Standard Time</TimeZone><IsStateless>true</IsStateless>
                <TemplateName>Blank</TemplateName><AutoStartup>false</AutoStartup><UseHostCpu>true</UseHostCpu>
                <OperatingSystemSection><Description>windows_2022</Description></OperatingSystemSection>
                <Item><ResourceType>3</ResourceType><VirtualQuantity>2</VirtualQuantity></Item>
                <Item><ResourceType>4</ResourceType><VirtualQuantity>64</VirtualQuantity></Item>
                <Item><ResourceType>17</ResourceType><HostResource>volume</HostResource><StorageId>1</StorageId></Item>
                </VirtualSystem></Envelope>""");

        Api.ApplianceVm vm = vm("vm.ovf");

        assertThat(summary(vm)).isEqualTo("dc 2 64 pc bios virtio-blk virtio windows");
        assertThat(vm.hardware().timeZone()).isEqualTo("Asia/Shanghai");
        assertThat(notes(vm)).contains("stay behind: IsStateless, UseHostCpu.").doesNotContain("belongs to no");
    }

    @Test
    void exportOfOvirtHasOneDiskForAllItsSnapshots() throws Exception {
        shell("mkdir g; mv system g/old; qemu-img create -f qcow2 -b old -F raw g/new");
        write("vm.ovf", """
                <Envelope><References><File id='old' href='g/old'/><File id='new' href='g/new'/></References>
                <Disk diskId='old' fileRef='g/old' parentRef='' disk-interface='VirtIO_SCSI' boot='true'/>
                <Disk diskId='new' fileRef='g/new' parentRef='g/old' disk-interface='VirtIO_SCSI' boot='true'/>
                <Content type='VirtualSystem_Type'><Name>db</Name><BiosType>0</BiosType>
                <Item><ResourceType>3</ResourceType><num_of_sockets>2</num_of_sockets><cpu_per_socket>1</cpu_per_socket>
                  <threads_per_cpu>2</threads_per_cpu></Item>
                <Item><ResourceType>4</ResourceType><VirtualQuantity>64</VirtualQuantity></Item>
                <Item><ResourceType>17</ResourceType><HostResource>g/old</HostResource></Item>
                <Item><ResourceType>17</ResourceType><HostResource>g/new</HostResource></Item>
                <Item><ResourceType>10</ResourceType><ResourceSubType>3</ResourceSubType><Connection>ovirtmgmt</Connection>
                  <MACAddress>56:6f:00:00:00:01</MACAddress><Address>{type=pci, slot=0x05, bus=0x00}</Address></Item>
                </Content></Envelope>""");

        Api.ApplianceVm vm = vm("vm.ovf");

        assertThat(summary(vm)).isEqualTo("db 4 64 pc bios virtio-scsi virtio");
        assertThat(vm.disks())
                .singleElement()
                .satisfies(disk -> assertThat(disk.pieces()).hasSize(2));
        assertThat(cards(vm)).containsExactly("ovirtmgmt 56:6f:00:00:00:01");
        assertThat(vm.settings().slots().getFirst().pci()).hasValue(5);
        assertThat(notes(vm)).doesNotContain("belongs to no");

        shell("mkdir -p images master/vms/1; mv g images; mv vm.ovf master/vms/1; tar -cf a.ova images master");
        assertThat(vm("a.ova").disks().getFirst().pieces()).hasSize(2);
        assertThat(vm("images/g/new", "master/vms/1/vm.ovf").disks()).hasSize(1);
    }

    @Test
    void ovfOfXcpNgHasItsDisksAndItsFirmware() throws Exception {
        shell("qemu-img convert -O vpc system d1.vhd; qemu-img create -f vpc d2.vhd 1M");
        write("vm.ovf", """
                <Envelope><File id='f1' href='d1.vhd'/><File id='f2' href='d2.vhd'/>
                <Disk diskId='k1' fileRef='f1'/><Disk diskId='k2' fileRef='f2'/><VirtualSystem id='xen'>
                <Item><ResourceType>19</ResourceType><InstanceID>k2</InstanceID><Connection>device=1</Connection></Item>
                <Item><ResourceType>19</ResourceType><HostResource>ovf:/disk/k1</HostResource>
                  <Connection>device=0,bootable=True</Connection></Item>
                <VirtualSystemOtherConfigurationData Name='HVM_boot_params'><Value>firmware=uefi;order=cd;</Value>
                </VirtualSystemOtherConfigurationData></VirtualSystem></Envelope>""");

        assertThat(vm("vm.ovf").disks()).extracting(Api.ApplianceDisk::file).containsExactly("d1.vhd", "d2.vhd");
        assertThat(vm("vm.ovf").hardware().firmware()).isEqualTo("uefi");
    }

    /** @param fields each as {@code name=value} */
    private static String struct(String... fields) {
        return Stream.of(fields)
                .map(field -> field.split("=", 2))
                .map(pair -> "<member><name>%s</name><value>%s</value></member>".formatted(pair[0], pair[1]))
                .collect(Collectors.joining("", "<struct>", "</struct>"));
    }

    private static String array(String... values) {
        return "<array><data><value>" + String.join("</value><value>", values) + "</value></data></array>";
    }

    private static String object(String kind, int id, String... fields) {
        return struct("class=" + kind, "id=Ref:" + id, "snapshot=" + struct(fields));
    }

    @ParameterizedTest
    @CsvSource({"cat, BIOS order", "gzip, BIOS order", "zstd, ''"})
    void xvaGivesItsVmAndNotItsSnapshot(String packer, String policy) throws Exception {
        String objects = array(
                object("VM", 9, "name_label=before", "is_a_snapshot=<boolean>1</boolean>"),
                object(
                        "VM",
                        1,
                        "name_label=mail",
                        "VCPUs_at_startup=2",
                        "memory_static_max=1073741824",
                        "HVM_boot_policy=" + policy,
                        "HVM_boot_params=" + struct("firmware=uefi"),
                        "platform=" + struct("secureboot=true"),
                        "snapshots=" + array("Ref:9"),
                        "VBDs=" + array("Ref:2", "Ref:3", "Ref:4"),
                        "VIFs=" + array("Ref:5")),
                object("VIF", 10, "MAC=2e:00:00:00:00:02", "network=Ref:6", "device=1", "VM=Ref:1"),
                object("VIF", 11, "MAC=2e:00:00:00:00:03", "network=Ref:6", "VM=Ref:9"),
                object("VBD", 2, "type=Disk", "userdevice=1", "VDI=Ref:7"),
                object("VBD", 3, "type=CD", "userdevice=3", "VDI=OpaqueRef:NULL"),
                object("VBD", 4, "type=Disk", "userdevice=0", "VDI=Ref:8"),
                object("VIF", 5, "MAC=2e:00:00:00:00:01", "network=Ref:6", "VM=Ref:1"),
                object("network", 6, "name_label=Pool-wide network"),
                object("VDI", 7, "virtual_size=2097152"),
                object("VDI", 8, "virtual_size=1048576"));
        byte[] records = ForeignFiles.tarMember(
                "ova.xml", ("<value>" + struct("objects=" + objects) + "</value>").getBytes(StandardCharsets.UTF_8));
        Files.write(folder.resolve("metadata.xva"), ForeignFiles.joined(records, new byte[1024]));
        Files.write(folder.resolve("plain"), ForeignFiles.joined(records, ForeignFiles.xvaChunk("Ref:8", 0, system)));
        shell(packer + " <plain >mail.xva");

        Api.ApplianceVm vm = vm("mail.xva");

        assertThat(summary(vm)).isEqualTo("mail 2 1024 q35 secure-boot sata e1000e");
        assertThat(vm.disks())
                .extracting(Api.ApplianceDisk::file)
                .containsExactly("mail.xva: Ref:8", "mail.xva: Ref:7");
        assertThat(cards(vm))
                .containsExactly("Pool-wide network 2e:00:00:00:00:01", "Pool-wide network 2e:00:00:00:00:02");
        assertThat(notes(vm)).contains("/dev/xvda", "here: before");
        assertThat(vm.refusal().code()).isEqualTo(policy.isEmpty() ? "appliance-paravirtual" : "");
        refused("metadata.xva", "holds no disks");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fixed", "dynamic"})
    void checkpointOfAVhdComesWithItsParent(String kind) throws Exception {
        String create = "qemu-img create -f vpc -o force_size=on,subformat=" + kind + " web.vhd 1M";
        shell(create);
        ForeignFiles.vhdCheckpoint(
                folder.resolve("web_A.avhd"), folder.resolve("web.vhd"), Map.of(0, Arrays.copyOf(system, 512)));

        Api.ApplianceVm vm = vm("web.vhd", "web_A.avhd");

        assertThat(vm.disks().getFirst().pieces())
                .extracting(Api.FileStretch::file)
                .containsExactly("web.vhd", "web_A.avhd");
        assertThat(vm.refusal().code())
                .as("the boot record is in the checkpoint")
                .isEmpty();
        refused("web.vhd", "Choose the newest snapshot");
        shell(create);
        refused("web_A.avhd", "web.vhd is not the parent");
        shell("rm web.vhd");
        refused("web_A.avhd", "needs its parent web.vhd");
    }

    @Test
    void firewallOfProxmoxAndVhdSetAreAccountedFor() throws Exception {
        write("101.conf", "name: shop\nmemory: 64\nostype: l26\n");
        write("101.fw", "[RULES]");
        assertThat(notes(vm("101.conf"))).contains("firewall rules stay behind");

        shell("qemu-img create -f vhdx quorum_1.avhdx 1M; touch quorum.vhds");
        assertThatThrownBy(() -> vm("quorum.vhds", "quorum_1.avhdx")).hasMessageContaining("quorum.vhds is shared");
    }

    @Test
    void rawParentThatBeginsAsAnotherFormatIsRefused() throws Exception {
        shell("qemu-img convert -O qcow2 system base; qemu-img create -f qcow2 -b base -F raw top.qcow2");
        refused("top.qcow2", "calls its parent base a raw disk");
        shell("qemu-img create -f qcow2 -b base -F qcow2 top.qcow2");
        assertThat(vm("top.qcow2").disks().getFirst().pieces()).hasSize(2);
    }

    @Test
    void exportOfHyperVGivesThePresentStateOfEachDisk() throws Exception {
        Path disks = Files.createDirectory(folder.resolve("Virtual Hard Disks"));
        Path settings =
                Files.createDirectory(folder.resolve("Virtual Machines")).resolve("1.vmcx");
        shell("cd *Disks; for name in web logs; do qemu-img create -f vhdx $name.vhdx 1M; done");
        byte[] gpt = new byte[512];
        gpt[450] = (byte) 0xEE;
        gpt[510] = 0x55;
        gpt[511] = (byte) 0xAA;
        ForeignFiles.checkpoint(disks.resolve("web_A.avhdx"), disks.resolve("web.vhdx"), 1 << 20, Map.of(0, gpt));
        for (String branch : List.of("web_B.avhdx", "web_C.avhdx")) {
            ForeignFiles.checkpoint(disks.resolve(branch), disks.resolve("web_A.avhdx"), 1 << 20, Map.of());
        }
        String[] chosen = Stream.concat(
                        Stream.of(disks.toFile().list()).map(name -> "Virtual Hard Disks/" + name),
                        Stream.of("Virtual Machines/1.vmcx"))
                .toArray(String[]::new);
        Files.writeString(settings, "nothing");
        assertThatThrownBy(() -> vm(chosen)).hasMessageContaining("branch");
        Files.writeString(settings, "D:\\web_B.avhdx", StandardCharsets.UTF_16LE);

        Api.ApplianceVm vm = vm(chosen);

        assertThat(vm.disks()).hasSize(2);
        assertThat(vm.disks().getLast().pieces())
                .extracting(piece -> Folder.lastPart(piece.file()))
                .containsExactly("web.vhdx", "web_A.avhdx", "web_B.avhdx");
        assertThat(vm.hardware().firmware()).isEqualTo("uefi");
        assertThat(notes(vm)).contains("checkpoints are merged", "not imported: Virtual Hard Disks/web_C.avhdx.");

        shell("mv *Disks/* .");
        refused("web_A.avhdx", "is out of date");
        shell("qemu-img create -f vhdx web.vhdx 1M");
        refused("web_B.avhdx", "web.vhdx is not the parent");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "qemu-img convert -O qcow2 $0 $1",
                "qemu-img convert -O qcow2 -c $0 $1",
                "qemu-img convert -O vmdk $0 $1",
                "qemu-img convert -O vmdk -o subformat=streamOptimized $0 $1",
                "qemu-img convert -O vmdk -o subformat=monolithicFlat $0 $1",
                "qemu-img convert -O vhdx $0 $1",
                "qemu-img convert -O vpc $0 $1",
                "qemu-img convert -O vdi $0 $1",
                "xz <$0 >$1",
                "bzip2 <$0 >$1"
            })
    void bootRecordIsSeenInEachFormat(String maker) throws Exception {
        shell("yes | head -c 1M | tr y '\\1' >data; sh -c '%s' system good; sh -c '%1$s' data bad".formatted(maker));
        assertThat(vm("good").hasRefusal()).isFalse();
        assertThat(vm("bad").refusal().code()).isEqualTo("appliance-no-boot-record");
    }

    /** An export writes its tables last, so the directory of a blank disk follows the header. */
    @Test
    void blankStreamHasNoBootRecord() throws Exception {
        shell("qemu-img create -q -f vmdk -o subformat=streamOptimized blank.vmdk 1M");
        Path file = folder.resolve("blank.vmdk");
        byte[] head = Files.readAllBytes(file);
        ByteBuffer stream = ByteBuffer.wrap(Arrays.copyOf(head, 1 << 20)).order(ByteOrder.LITTLE_ENDIAN);
        int marker = (int) stream.getLong(64) * 512;
        stream.putLong(56, -1).putLong(marker, 1).putInt(marker + 8, 0).putInt(marker + 12, 2);
        stream.put(stream.capacity() - 1024, head, 0, 512);
        Files.write(file, stream.array());

        assertThat(vm("blank.vmdk").refusal().code()).isEqualTo("appliance-no-boot-record");
    }

    @Test
    void footerOfAFixedVhdIsNoPartOfTheDisk() throws Exception {
        shell("qemu-img convert -O vpc -o subformat=fixed,force_size=on system a.vhd");
        assertThat(vm("a.vhd").disks().getFirst().pieces().getFirst().length()).isEqualTo(system.length);
    }

    @Test
    void fileWithoutAMarkAndWithoutWholeSectorsIsNoDisk() throws Exception {
        shell("head -c 1000 /dev/zero >backup.enc");
        refused("backup.enc", "neither a disk nor an ISO");
    }
}
