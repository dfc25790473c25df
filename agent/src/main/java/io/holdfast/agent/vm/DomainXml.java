package io.holdfast.agent.vm;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.passthrough.GivenDevice;
import io.holdfast.agent.passthrough.PciWindow;
import io.holdfast.agent.storage.DiskSource;
import io.holdfast.agent.storage.PrivateFiles;
import io.holdfast.agent.storage.SharedDiskXml;
import io.holdfast.agent.storage.Sharing;
import io.holdfast.agent.storage.drivers.DrillDisks;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.storage.drivers.FileOwners;
import io.holdfast.agent.system.QemuProcess;
import io.holdfast.agent.system.QemuProcess.Placement;
import io.holdfast.agent.vm.arm.Virt;
import io.holdfast.agent.vm.tuning.IoXml;
import io.holdfast.agent.vm.tuning.LiveShape;
import io.holdfast.agent.vm.tuning.MetadataCache;
import io.holdfast.agent.vm.tuning.Shape;
import io.holdfast.agent.xml.QemuArguments;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.Boot;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.GuestDevices;
import io.holdfast.protocol.agent.GuestDevices.DiskBus;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.Network;
import io.holdfast.protocol.agent.Nic;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.disk.Sha256;
import io.holdfast.protocol.lease.InitiatorName;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The libvirt domain of a run. It's transient: nothing but a manager's command ever starts a VM. */
public final class DomainXml {
    /** Bridges with this prefix are port groups of a distributed switch, and belong to Open vSwitch. */
    public static final String PORT_GROUP_PREFIX = "hfp-";

    /** Begins the names of the taps that are filtered from their first frame on. */
    public static final String TAP_PREFIX = "hft";

    private static final Pattern UUID_FORM = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final int TRANSLATION_CACHE_MEBIBYTES = 64;

    /**
     * What a domain needs of its host.
     *
     * @param hostId marks the process as this host's
     * @param initiator iSCSI name of the host
     * @param bridges bridge of each network by name
     * @param filtered the Linux bridges with anti-spoofing
     */
    public record Environment(
            String hostId,
            boolean kvm,
            String emulator,
            String initiator,
            Map<String, Datastore> datastores,
            Map<String, String> bridges,
            Set<String> filtered) {
        /** Without anti-spoofing. */
        public Environment(
                String hostId,
                boolean kvm,
                String emulator,
                String initiator,
                Map<String, Datastore> datastores,
                Map<String, String> bridges) {
            this(hostId, kvm, emulator, initiator, datastores, bridges, Set.of());
        }

        /** With the datastores and networks of a Welcome. */
        public static Environment of(String hostId, boolean kvm, String emulator, Welcome welcome) {
            return new Environment(
                    hostId,
                    kvm,
                    emulator,
                    InitiatorName.of(hostId),
                    welcome.getDatastoresList().stream().collect(Collectors.toMap(Datastore::getDatastoreId, d -> d)),
                    welcome.getNetworksList().stream().collect(Collectors.toMap(Network::getName, Network::getBridge)),
                    welcome.getNetworksList().stream()
                            .filter(Network::getAntiSpoofing)
                            .map(Network::getBridge)
                            .collect(Collectors.toSet()));
        }
    }

    private DomainXml() {}

    /** Libvirt's UUID of a VM: its id where that is a UUID, else one derived from it. */
    public static String uuid(String vmId) {
        return UUID_FORM.matcher(vmId).matches()
                ? vmId
                : UUID.nameUUIDFromBytes(vmId.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** The name of an adapter's tap in a filtered bridge. An interface's name has at most 15 characters. */
    public static String tap(String vmId, long run, String mac) {
        return TAP_PREFIX
                + Sha256.of(vmId + "/" + run + "/" + mac.toLowerCase(Locale.ROOT))
                        .substring(0, 12);
    }

    /** Throws IllegalArgumentException naming what the start asks for that this host doesn't have. */
    public static String of(StartVm start, Environment environment) {
        return of(start, environment, false, List.of(), Xml.NOTHING);
    }

    /**
     * @param hugePages the host has taken them for this run
     * @param label see {@link FileOwners#label}
     */
    static String of(StartVm start, Environment environment, boolean hugePages, List<GivenDevice> given, Xml label) {
        Placement placement = new Placement(
                environment.hostId(), start.getVmId(), start.getRun(), List.copyOf(Admission.leasedDatastores(start)));
        String name = DomainNames.domain(start.getVmName(), uuid(start.getVmId()));
        LayoutXml layout = new LayoutXml(start, given);
        PciWindow window = PciWindow.of(start, given);
        Shape shape = new Shape(start, environment.kvm(), window.addressBits());
        IoXml io = IoXml.atStart(start);
        Hardware hardware = start.getHardware();
        Xml placed = element("holdfast:placement")
                .with("xmlns:holdfast", "https://holdfast.io/placement")
                .with("vm", start.getVmId())
                .with("run", start.getRun())
                .withIf(hardware.getTuning().getHugePages(), LiveShape.WISH, "yes");
        Xml entry = element("entry").with("name", QemuProcess.PLACEMENT_ENTRY).text(placement.text());
        Xml member = element("entry").with("name", QemuProcess.MEMBER_ENTRY).text("yes");
        Xml held = element("entry")
                .with("name", QemuProcess.DEVICES_ENTRY)
                .text(String.join(" ", GivenDevice.addresses(given)))
                .onlyIf(!given.isEmpty());
        Xml machine = element("type")
                .with("arch", Virt.architecture(hardware).word())
                .with("machine", layout.machine())
                .text("hvm");
        return element("domain")
                .with("type", environment.kvm() ? "kvm" : "qemu")
                .add(element("name").text(name))
                .add(element("uuid").text(uuid(start.getVmId())))
                .add(element("genid")
                        .text(start.getGenerationId())
                        .onlyIf(!start.getGenerationId().isEmpty()))
                .add(element("metadata").add(placed))
                .add(shape.memory(hugePages), shape.cores())
                .add(element("sysinfo").with("type", "fwcfg").add(entry, member.onlyIf(Sharing.member(start)), held))
                .add(element("os").add(machine, HardwareXml.boot(start, environment.datastores()), boot(start)))
                .add(features(hardware, environment.kvm()))
                .add(HardwareXml.cpu(hardware, shape, environment.kvm()))
                .add(HardwareXml.clock(hardware, environment.kvm()))
                .add(element("on_poweroff").text("destroy"))
                .add(element("on_reboot").text("restart"))
                .add(element("on_crash").text("destroy"))
                .add(devices(start, name, layout, io, environment))
                .add(label, window.xml(), biosUuid(start), overrides(start, layout))
                .toString();
    }

    /** Libvirt's own element for SMBIOS takes only the domain's UUID, by which Holdfast finds the VM. */
    private static Xml biosUuid(StartVm start) {
        return start.getBiosUuid().isEmpty()
                ? Xml.NOTHING
                : QemuArguments.xml(List.of("-smbios", "type=1,uuid=" + UUID.fromString(start.getBiosUuid())));
    }

    private static Xml devices(StartVm start, String name, LayoutXml layout, IoXml io, Environment environment) {
        GuestDevices wanted = start.getHardware().getDevices();
        Xml serial = element("serial")
                .with("type", "unix")
                .add(element("source").with("mode", "bind").with("path", ConsoleLogs.socket(start.getVmId())))
                .add(element("log")
                        .with("file", ConsoleLogs.of(name, FirmwareStart.encrypted(start)))
                        .with("append", "on"));
        Xml vga = element("model").with("type", "vga").with("vram", 16384).with("heads", 1);
        Xml guestAgent = element("target").with("type", "virtio").with("name", "org.qemu.guest_agent.0");
        return element("devices")
                .add(element("emulator").text(environment.emulator()))
                .add(layout.controllers(io), disks(start, layout, io, environment))
                .add(Xml.each(
                        start.getNicsList(),
                        nic -> layout.placed(nic, nic(nic, start.getVmId(), start.getRun(), wanted, io, environment))))
                .add(layout.passedThrough(), serial)
                .add(element("graphics")
                        .with("type", "vnc")
                        .add(element("listen").with("type", "socket")))
                .add(
                        Virt.is(start.getHardware())
                                ? Virt.devices()
                                : element("video").add(vga))
                .add(HardwareXml.devices(start, layout, environment.datastores()))
                .add(layout.placed("balloon", new Shape(start, environment.kvm()).balloon()))
                .add(element("channel").with("type", "unix").add(guestAgent));
    }

    /**
     * A guest with a kernel of its own is told which VM and run it is; a guest that keeps a journal writes it there.
     */
    private static Xml boot(StartVm start) {
        Boot boot = start.getBoot();
        if (boot.getKernel().isEmpty()) {
            return Xml.NOTHING;
        }
        Stream.of(boot.getKernel(), boot.getInitrd())
                .filter(file -> !file.isEmpty())
                .forEach(file -> PrivateFiles.refuseBootFile(Path.of(file)));
        String line = boot.getCommandLine() + " holdfast.vm=" + start.getVmName() + " holdfast.run=" + start.getRun();
        return Xml.all(
                element("kernel").text(boot.getKernel()),
                element("initrd")
                        .text(boot.getInitrd())
                        .onlyIf(!boot.getInitrd().isEmpty()),
                element("cmdline").text(line));
    }

    private static Xml features(Hardware hardware, boolean kvm) {
        Xml cache = element("tb-cache").with("unit", "MiB").text(TRANSLATION_CACHE_MEBIBYTES);
        return element("features")
                .add(HardwareXml.features(hardware, kvm))
                .add(element("tcg").add(cache).onlyIf(!kvm));
    }

    private static Xml disks(StartVm start, LayoutXml layout, IoXml io, Environment environment) {
        Xml xml = Xml.NOTHING;
        List<Disk> disks = FirmwareVolume.guestDisks(start.getDisksList());
        for (int i = 0; i < disks.size(); i++) {
            Disk disk = disks.get(i);
            xml = xml.add(
                    layout.placed(disk, disk(disk, layout.diskSlot(disk, i), io, Sharing.member(start), environment)));
        }
        return xml;
    }

    private static Xml overrides(StartVm start, LayoutXml layout) {
        List<Disk> disks = FirmwareVolume.guestDisks(start.getDisksList());
        return SharedDiskXml.overrides(
                disks, i -> layout.diskSlot(disks.get(i), i).target());
    }

    /** One disk. */
    public static Xml disk(Disk disk, DiskSlot slot, Environment environment) {
        return disk(disk, slot, IoXml.PLAIN, Sharing.shared(disk), environment);
    }

    /**
     * One disk, with its queues and limits.
     *
     * @param member its VM has a shared disk, so no error of any disk may pause the guest
     */
    public static Xml disk(Disk disk, DiskSlot slot, IoXml io, boolean member, Environment environment) {
        Datastore datastore = environment.datastores().get(disk.getDatastoreId());
        if (datastore == null) {
            throw new IllegalArgumentException("disk " + disk.getDiskId() + " is on datastore " + disk.getDatastoreId()
                    + ", which this host doesn't have; add it to the cluster");
        }
        DiskSource source = DrillDisks.is(disk)
                ? new DiskSource("file", element("source").with("file", DrillDisks.overlay(disk)))
                : Drivers.of(datastore)
                        .diskSource(disk, environment.datastores().values(), environment.initiator());
        boolean lun = Sharing.passedThrough(disk);
        Xml driver = driver(disk, member).withIf(slot.discards(datastore), "discard", "unmap");
        return element("disk")
                .with("type", source.type())
                .with("device", lun ? "lun" : "disk")
                .add(source.xml().add(Encryption.xml(disk.getVolume())))
                .add(slot.bus() == DiskBus.VIRTIO_BLK ? io.ofBlock(driver) : driver)
                .add(
                        Overlays.backingStore(disk, environment.datastores()),
                        slot.xml(disk),
                        io.diskLimits().onlyIf(!lun))
                .add(SharedDiskXml.mark(disk, slot.target()))
                .add(element("readonly").onlyIf(disk.getReadOnly()));
    }

    /**
     * The format is the inventory's word, and no image may name another file: what an image says of itself, a guest may
     * have written.
     */
    private static Xml driver(Disk disk, boolean member) {
        String format = switch (disk.getFormat()) {
            case DISK_RAW, DISK_SHARED, DISK_SHARED_LUN -> "raw";
            case DISK_QCOW2, DISK_OVERLAY, DISK_DRILL -> "qcow2";
            case DISK_FIRMWARE, UNRECOGNIZED ->
                throw new IllegalArgumentException(
                        "disk " + disk.getDiskId() + " has a format that this agent doesn't know; upgrade it");
        };
        Xml cache = element("max_size").with("unit", "bytes").text(MetadataCache.bytes(disk.getSizeBytes()));
        // With native I/O a killed QEMU ends only after its writes. Else NFS delivers them later (safety argument, 4).
        return element("driver")
                .with("name", "qemu")
                .with("type", format)
                .with("cache", "none")
                .with("io", "native")
                .with("error_policy", disk.getReadOnly() || member ? "report" : "stop")
                .add(element("metadata_cache").add(cache).onlyIf(format.equals("qcow2")));
    }

    /** One network interface. */
    public static Xml nic(Nic nic, String vmId, long run, GuestDevices devices, IoXml io, Environment environment) {
        String bridge = environment.bridges().get(nic.getNetwork());
        if (bridge == null) {
            throw new IllegalArgumentException("the VM needs network " + nic.getNetwork()
                    + ", which this host doesn't have; attach the host to it");
        }
        String model = nic.getModel().isEmpty() ? nicModel(devices) : nic.getModel();
        return element("interface")
                .with("type", "bridge")
                .add(element("mac")
                        .with("address", nic.getMac())
                        .onlyIf(!nic.getMac().isEmpty()))
                .add(element("virtualport").with("type", "openvswitch").onlyIf(bridge.startsWith(PORT_GROUP_PREFIX)))
                .add(element("source").with("bridge", bridge))
                .add(element("target")
                        .with("dev", tap(vmId, run, nic.getMac()))
                        .onlyIf(environment.filtered().contains(bridge)))
                .add(element("model").with("type", model))
                .add(element("link").with("state", "down").onlyIf(nic.getDisconnected()))
                .add(io.cardDriver().onlyIf(model.equals("virtio")), io.cardLimits());
    }

    private static String nicModel(GuestDevices devices) {
        if (!devices.getNicModel().isEmpty()) {
            return devices.getNicModel();
        }
        return devices.getIntelNic() ? "e1000e" : "virtio";
    }
}
