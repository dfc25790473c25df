package io.holdfast.lab.everyday;

import io.holdfast.api.Api;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Waiting;
import io.holdfast.lab.walk.Site;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Guests of Proxmox and libvirt boot on the real QEMU, from the controllers and with the addresses that they had. */
record KvmImports(WalkSite site) {
    private static final String BIOS_UUID = "0a1b2c3d-0000-4000-8000-00000000000f";

    private static final String PROXMOX = """
            machine: q35
            memory: 64
            boot: order=scsi0
            scsi0: local:system.raw
            virtio0: local:data.raw,ro=1
            ide0: local:logs.raw
            net0: virtio=BC:24:11:00:00:01,bridge=%s
            net1: rtl8139=BC:24:11:00:00:02,bridge=%1$s
            """;

    private static final String LIBVIRT = """
            <domain type='kvm'><uuid>%2$s</uuid>
            <memory unit='MiB'>64</memory><os><type machine='q35'>hvm</type></os><devices>
            <controller type='scsi' index='0' model='vmpvscsi'/><controller type='scsi' index='1' model='lsisas1078'/>
            <disk><source file='system.raw'/><target dev='sda' bus='scsi'/></disk>
            <disk><source file='data.raw'/><target dev='sdb' bus='scsi'/><address controller='1'/></disk>
            <controller type='scsi' index='2' model='lsisas1068'/>
            <disk><source file='logs.raw'/><target dev='sdc' bus='scsi'/><address controller='2'/><boot order='1'/></disk>
            <interface><source bridge='%1$s'/><model type='vmxnet3'/><address bus='0x02' slot='0x01'/></interface>
            </devices></domain>""";

    String proxmox() {
        String vm = start("101.conf", PROXMOX);
        requireDevices(vm, "lsi-0:0:0:0", "sata-0:3", "pci-0000:06:12.0");
        requireSeen(
                vm,
                "PCI device 1000:0012",
                "PCI device 1af4:1042",
                "PCI device 10ec:8139",
                "Bus 6, device 18, function 0: Ethernet");
        site.type("vm plug " + vm + " --nic " + site.network());
        requireRefused("vm suspend " + vm, "the disk bus lsi");
        remove(vm);
        return "boots from LSI, beside SATA and virtio, with virtio at 06:12.0 beside rtl8139";
    }

    String libvirt() {
        String vm = start("domain.xml", LIBVIRT);
        String from = site.client().vm(vm).host().name();
        String to = site.hosts().stream()
                .filter(host -> !host.equals(from))
                .findFirst()
                .orElseThrow();
        site.type("vm migrate " + vm + " " + to);
        requireDevices(vm, "mptsas-0:0:0:0", "pvscsi-0:0:1:0", "megasas-0:0:2:0", "pci-0000:02:01.0");
        requireSeen(
                vm,
                "PCI device 1000:0054",
                "PCI device 15ad:07c0",
                "PCI device 1000:0060",
                "Bus 2, device 1, function 0: Ethernet");
        String uuid = virsh(vm, "qemu-monitor-command", "--hmp info uuid");
        LabException.require(uuid.contains(BIOS_UUID), vm + " has the BIOS UUID " + uuid);
        remove(vm);
        return "boots from LSI SAS, beside PVSCSI and MegaRAID, and migrates with its BIOS UUID and its adapter at 02:01.0";
    }

    /** Returns when the guest's boot sector has written to its disk. */
    private String start(String file, String description) {
        String vm = file.replace('.', '-');
        Path folder = site.folder().resolve(vm);
        try {
            Files.createDirectories(folder);
            for (String disk : List.of("system.raw", "data.raw", "logs.raw")) {
                BootDisk.write(folder.resolve(disk));
            }
            Files.writeString(folder.resolve(file), description.formatted(site.network(), BIOS_UUID));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        site.type("import %s --name %s --datastore %s --start"
                .formatted(folder.resolve(file), vm, Site.DATASTORES.getFirst()));
        Waiting.until(
                () -> !virsh(vm, "domblkstat", "sdc").contains("wr_req 0"),
                500,
                site.patienceMillis(),
                () -> vm + " has not booted from its disk");
        return vm;
    }

    private void requireRefused(String command, String why) {
        try {
            site.type(command);
        } catch (LabException refused) {
            LabException.require(String.valueOf(refused.getMessage()).contains(why), refused.toString());
            return;
        }
        throw new LabException(command + " was not refused");
    }

    private void requireDevices(String vm, String... addresses) {
        Api.Vm shown = site.client().vm(vm);
        for (String address : addresses) {
            LabException.require(shown.toString().contains(address), vm + " has nothing at " + address + ": " + shown);
        }
    }

    /** With the numbers that the firmware has given to the buses. */
    private void requireSeen(String vm, String... devices) {
        String seen = virsh(vm, "qemu-monitor-command", "--hmp info pci").replaceAll("\\s+", " ");
        for (String device : devices) {
            LabException.require(seen.contains(device), vm + " does not see " + device + ": " + seen);
        }
    }

    private String virsh(String vm, String command, String arguments) {
        Api.Vm shown = site.client().vm(vm);
        return site.run(shown.host().name(), "virsh " + command + " " + shown.id() + " " + arguments);
    }

    private void remove(String vm) {
        site.type("vm stop --force " + vm);
        Waiting.until(
                () -> site.client().vm(vm).state().equals("stopped"),
                500,
                site.patienceMillis(),
                () -> vm + " does not stop");
        site.type("vm delete --disks " + vm);
    }
}
