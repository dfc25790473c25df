package io.holdfast.manager.vsphere;

import io.holdfast.api.Api;
import io.holdfast.manager.view.DisplayNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A VM of vSphere whose disks can be copied. Every refusal is a {@link ProblemException}. */
final class VsphereVm {
    static final String TYPE = "VirtualMachine";
    static final String POWER = "runtime.powerState";
    static final String CONNECTION = "runtime.connectionState";
    private static final String TOOLS = "guest.toolsRunningStatus";
    private static final String TAKEN = "summary.storage.committed";
    private static final String FLAT = "-flat.vmdk";
    private static final Pattern DESCRIPTOR = Pattern.compile("\\[(.+?)] (.+)\\.vmdk");

    /** The file that holds a disk's bytes as the guest sees them. */
    record FlatDisk(String datastore, String file, long sizeBytes) {
        /** The small file beside it, which vSphere serves also while the VM runs. */
        String descriptor() {
            return file.substring(0, file.length() - FLAT.length()) + ".vmdk";
        }
    }

    private final VsphereInventory.Listed listed;
    private final String datacenterPath;
    private final VsphereData properties;
    private final VsphereData config;
    private final List<FlatDisk> disks;
    private final List<String> networks;

    /** @param portGroups names by their ids */
    VsphereVm(VsphereClient client, VsphereInventory.Listed listed, Map<String, String> portGroups) {
        this.listed = listed;
        datacenterPath = client.path(listed.datacenter());
        properties = client.object(TYPE, listed.id(), POWER, CONNECTION, TOOLS, TAKEN, "config");
        config = properties.property("config");
        disks = disksOf(config);
        networks = cards(config).stream()
                .map(card -> portGroups.getOrDefault(
                        card.text("backing", "port", "portgroupKey"), card.text("backing", "deviceName")))
                .toList();
    }

    /** This VM as the list shows it, with the networks of its cards. */
    Api.VsphereVm shown() {
        return listed.item().networks(networks);
    }

    /** Of its cards. */
    List<String> networks() {
        return networks;
    }

    /** What its files take in vSphere, or else the size of its disks. */
    long takenBytes() {
        long whole = disks.stream().mapToLong(FlatDisk::sizeBytes).sum();
        long taken = properties.property(TAKEN).number();
        return taken == 0 ? whole : Math.min(taken, whole);
    }

    boolean off() {
        return off(properties);
    }

    /** A vCenter that has lost a host shows old power states. */
    static boolean off(VsphereData vm) {
        return vm.property(POWER).text().equals("poweredOff")
                && vm.property(CONNECTION).text().equals("connected");
    }

    /** Throws unless its disks can come to rest in this way. */
    void require(ImportOrder.Release release) {
        boolean runs = properties.property(POWER).text().equals("poweredOn")
                && properties.property(CONNECTION).text().equals("connected");
        if (!off() && (release == ImportOrder.Release.OFF || !runs)) {
            throw VsphereText.RUNS.refusal(listed.name());
        }
        if (runs
                && release == ImportOrder.Release.SHUT_DOWN
                && !properties.property(TOOLS).text().equals("guestToolsRunning")) {
            throw VsphereText.NO_TOOLS.refusal(listed.name());
        }
    }

    Original original(StoredLogin login) {
        return new Original(
                login, listed.id(), listed.name(), datacenterPath, disks, false, null, Original.Trust.WATCHED);
    }

    List<FlatDisk> disks() {
        return disks;
    }

    private static Stream<VsphereData> devices(VsphereData config) {
        return config.at("hardware").all("device").stream()
                .sorted(Comparator.comparingLong(device -> device.number("key")));
    }

    private static List<VsphereData> cards(VsphereData config) {
        return devices(config)
                .filter(device -> device.at("macAddress").present())
                .toList();
    }

    static List<FlatDisk> disksOf(VsphereData config) {
        return devices(config)
                .filter(device -> device.type().equals("VirtualDisk"))
                .map(VsphereVm::flat)
                .toList();
    }

    private static FlatDisk flat(VsphereData disk) {
        VsphereData backing = disk.at("backing");
        String name = backing.text("fileName");
        // The flat file would lack everything that was written since the snapshot.
        if (backing.at("parent").present()) {
            throw VsphereText.SNAPSHOT.refusal(name);
        }
        Matcher file = DESCRIPTOR.matcher(name);
        if (!file.matches()
                || !backing.type().equals("VirtualDiskFlatVer2BackingInfo")
                || backing.at("keyId").present()
                || backing.text("sharing").equals("sharingMultiWriter")) {
            throw VsphereText.DISK_KIND.refusal(name);
        }
        return new FlatDisk(
                file.group(1),
                file.group(2) + FLAT,
                Math.max(disk.number("capacityInBytes"), disk.number("capacityInKB") << 10));
    }

    /**
     * The body of a request for the same VM here, with new disks, and with devices that need no extra drivers.
     *
     * @param name empty: as in vSphere
     * @param datastores the one here for each of vSphere
     * @param chosen the network of each card; empty: networks of the same names
     */
    Api.NewVm definition(String name, UnaryOperator<String> datastores, List<String> chosen) {
        List<String> here = chosen.isEmpty() ? networks : chosen;
        if (here.size() != networks.size()) {
            throw VsphereText.NETWORKS.refusal(listed.name(), networks);
        }
        Api.NewVm body = new Api.NewVm()
                .cpuCores(config.number("hardware", "numCPU"))
                .memoryBytes(config.number("hardware", "memoryMB") << 20);
        if (!DisplayNames.isIdentifier(listed.name())) {
            // vSphere writes these three signs of a name as in a URL.
            body.displayName(
                    listed.name().replace("%2f", "/").replace("%5c", "\\").replace("%25", "%"));
        }
        if (!name.isEmpty() || DisplayNames.isIdentifier(listed.name())) {
            body.name(name.isEmpty() ? listed.name() : name);
        }
        List<Api.NewDisk> newDisks = disks.stream()
                .map(disk -> new Api.NewDisk()
                        .datastore(datastores.apply(disk.datastore()))
                        .sizeBytes(disk.sizeBytes()))
                .toList();
        List<Api.Nic> nics = new ArrayList<>();
        for (VsphereData card : cards(config)) {
            nics.add(new Api.Nic().network(here.get(nics.size())).mac(card.text("macAddress")));
        }
        String uefi = config.flag("bootOptions", "efiSecureBootEnabled") ? "secure-boot" : "uefi";
        return body.disks(newDisks.isEmpty() ? null : newDisks)
                .nics(nics.isEmpty() ? null : nics)
                .hardware(new Api.NewHardware()
                        .firmware(config.text("firmware").equals("efi") ? uefi : "bios")
                        .windows(config.text("guestId").startsWith("win"))
                        .diskBus("sata")
                        .nicModel("e1000e"));
    }
}
