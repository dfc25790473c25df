package io.holdfast.agent.vm;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.storage.DiskSource;
import io.holdfast.agent.storage.StorageDriver;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.vm.arm.Virt;
import io.holdfast.agent.vm.tuning.Shape;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disc;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.Machine;
import io.holdfast.protocol.agent.StartVm;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What kind of computer a domain is: machine, firmware, CD-ROM drive, mouse. */
final class HardwareXml {
    private static final Logger LOG = LoggerFactory.getLogger(HardwareXml.class);

    /** Intel's and AMD's. With one of them a guest can be a hypervisor. */
    static final List<String> HYPERVISOR_FEATURES = List.of("vmx", "svm");

    private static final int BOOT_AGAIN_MILLIS = 30_000;

    private HardwareXml() {}

    /** Firmware and the order in which devices are tried: a disk that can't be booted from yields to the disc. */
    static Xml boot(StartVm start, Map<String, Datastore> datastores) {
        Hardware hardware = start.getHardware();
        // A disk that grows at that instant fails SeaBIOS's read. Without another try the guest would never boot.
        Xml again = element("bios")
                .with("rebootTimeout", BOOT_AGAIN_MILLIS)
                .onlyIf(!hardware.getUefi()
                        && !Virt.is(hardware)
                        && start.getBoot().getKernel().isEmpty());
        Xml firmware = Xml.all(FirmwareXml.loader(start, datastores), again);
        if (!start.getBoot().getKernel().isEmpty() || LayoutXml.ordersDevices(start)) {
            return firmware;
        }
        if (hardware.getBootOrderCount() > 0) {
            return Xml.all(firmware, Xml.each(hardware.getBootOrderList(), HardwareXml::bootFrom));
        }
        Xml disc = bootFrom("cdrom").onlyIf(hardware.getDrive());
        Xml disk = bootFrom("hd");
        return hardware.getDiscFirst() ? Xml.all(firmware, disc, disk) : Xml.all(firmware, disk, disc);
    }

    private static Xml bootFrom(String device) {
        return element("boot").with("dev", device);
    }

    /** Libvirt need not check a named model at the start, for {@link CpuModels} has. It does check a live move. */
    static Xml cpu(Hardware hardware, Shape shape, boolean kvm) {
        Xml topology = shape.ofCpu();
        if (Virt.is(hardware)) {
            return Virt.cpu(kvm).add(topology);
        }
        Stream<String> unasked = HYPERVISOR_FEATURES.stream()
                .filter(name -> !hardware.getNestedVirtualization()
                        && !hardware.getCpuFeaturesList().contains(name));
        Xml features = Xml.all(
                Xml.each(hardware.getCpuFeaturesList(), name -> feature("require", name)),
                Xml.each(
                        Stream.concat(unasked, hardware.getHiddenCpuFeaturesList().stream())
                                .toList(),
                        name -> feature("disable", name)));
        if (hardware.getCpuModel().isEmpty()) {
            return element("cpu")
                    .withIf(kvm, "mode", "host-model")
                    .add(topology, features.onlyIf(kvm))
                    .onlyIf(kvm || !topology.toString().isEmpty());
        }
        return element("cpu")
                .with("mode", "custom")
                .with("match", "exact")
                .with("check", "none")
                .add(element("model").with("fallback", "forbid").text(hardware.getCpuModel()), topology, features);
    }

    private static Xml feature(String policy, String name) {
        return element("feature").with("policy", policy).with("name", name);
    }

    /** Secure Boot keeps its variables from the guest by SMM. Relaxed timing spares Windows a crash after a pause. */
    static Xml features(Hardware hardware, boolean kvm) {
        if (Virt.is(hardware)) {
            // Only UEFI can hand ACPI to such a guest.
            return Xml.all(element("acpi").onlyIf(hardware.getUefi()), Virt.interruptController(kvm));
        }
        // The last four need vpindex. The timer also needs synic and Hyper-V's clock.
        Xml fast = Xml.all(on("vpindex"), on("runtime"), on("synic"), on("stimer"), on("tlbflush"), on("ipi"));
        Xml hyperV = element("hyperv")
                .add(on("relaxed"), on("vapic"), on("spinlocks").with("retries", 8191))
                .add(fast.onlyIf(hardware.getTuning().getFast()));
        return Xml.all(
                element("acpi"),
                element("apic").onlyIf(kvm),
                on("smm").onlyIf(FirmwareXml.secure(hardware)),
                // A core that waits for a lock then sleeps, while the holder's core may not be running.
                on("pvspinlock").onlyIf(kvm && !hardware.getDevices().getWindows()),
                hyperV.onlyIf(kvm && hardware.getDevices().getWindows()));
    }

    private static Xml on(String feature) {
        return element(feature).with("state", "on");
    }

    /** Windows reads the hardware clock as local time, and moves it itself when summer time begins or ends. */
    static Xml clock(Hardware hardware, boolean kvm) {
        if (!hardware.getDevices().getWindows()) {
            return element("clock").with("offset", "utc");
        }
        String zone = hardware.getDevices().getTimeZone();
        // Libvirt's own "timezone" needs the host's zone files, and a name that they lack would silently mean UTC.
        Xml clock = zone.isEmpty()
                ? element("clock").with("offset", "localtime")
                : element("clock")
                        .with("offset", "variable")
                        .with("basis", "utc")
                        .with(
                                "adjustment",
                                ZonedDateTime.now(ZoneId.of(zone)).getOffset().getTotalSeconds());
        return clock.add(element("timer").with("name", "rtc").with("tickpolicy", "catchup"))
                .add(element("timer").with("name", "hpet").with("present", "no"))
                .add(element("timer")
                        .with("name", "hypervclock")
                        .with("present", "yes")
                        .onlyIf(kvm));
    }

    /** Drive, TPM and mouse. */
    static Xml devices(StartVm start, LayoutXml layout, Map<String, Datastore> datastores) {
        Hardware hardware = start.getHardware();
        Xml drives = Xml.NOTHING;
        if (hardware.getDrive()) {
            Disc disc = disc(start, hardware.getDisc(), datastores);
            drives = drives.add(layout.placedDrive(0, drive(hardware.getMachine(), 0, disc, datastores)));
        }
        if (hardware.getDevices().getWindows()) {
            Disc drivers = disc(start, hardware.getDrivers(), datastores);
            drives = drives.add(layout.placedDrive(1, drive(hardware.getMachine(), 1, drivers, datastores)));
        }
        // With a tablet the pointer is where the viewer's is.
        Xml tablet = element("input").with("type", "tablet").with("bus", "usb");
        return drives.add(FirmwareXml.devices(start), tablet.onlyIf(hardware.getMachine() != Machine.PC));
    }

    /**
     * The drive with what lies in it. A disc that this host can't reach is left out: it must not keep a VM down.
     *
     * @param index 0 for the first drive, 1 for the second
     * @throws IllegalArgumentException the disc can't be one
     */
    static Xml drive(Machine machine, int index, @Nullable Disc disc, Map<String, Datastore> datastores) {
        DiskSource source = disc == null
                ? DiskSource.EMPTY_DRIVE
                : Drivers.of(disc.getDatastoreId(), datastores).discSource(disc, datastores.values());
        char letter = (char) ('a' + index);
        Xml target = machine != Machine.PC
                ? element("target").with("dev", "sd" + letter).with("bus", Virt.is(machine) ? "scsi" : "sata")
                : element("target").with("dev", "hd" + letter).with("bus", "ide");
        return element("disk")
                .with("type", source.type())
                .with("device", "cdrom")
                .add(element("driver").with("name", "qemu").with("type", "raw"))
                .add(source.xml(), target, element("readonly"))
                .add(Virt.driveAddress(index).onlyIf(Virt.is(machine)));
    }

    /**
     * A disc that hangs or can't be optional is left out, unless a disk's lease shows that this host reaches its
     * datastore.
     */
    private static @Nullable Disc disc(StartVm start, Disc disc, Map<String, Datastore> datastores) {
        boolean besideDisk = start.getDisksList().stream()
                .anyMatch(disk -> disk.getDatastoreId().equals(disc.getDatastoreId()));
        StorageDriver driver = Drivers.of(disc.getDatastoreId(), datastores);
        if (!besideDisk && !driver.answers(disc)) {
            LOG.warn(
                    "VM {} gets an empty drive: {}/{} does not answer",
                    start.getVmName(),
                    driver.sourceFolder(),
                    disc.getVolume());
            return null;
        }
        return besideDisk || driver.abilities().optionalDiscs() ? disc : null;
    }
}
