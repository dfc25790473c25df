package io.holdfast.simulator.world;

import io.holdfast.core.Change;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.Boot;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.HaSettings;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.HostMemory;
import io.holdfast.core.inventory.HostNetwork;
import io.holdfast.core.inventory.KeyId;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.passthrough.DeviceLabel;
import io.holdfast.core.passthrough.HostDevice;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.settings.ShutdownPolicy;
import io.holdfast.core.volumes.VolumeIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the inventory of a simulated cluster. */
public final class Inventory {
    private static final long GIB = 1L << 30;
    private static final int IN_FLIGHT_MILLIS = 5000;
    private static final String FSID = "4f1c2d3e-0000-4000-8000-000000000001";

    private Inventory() {}

    /** Hosts mostly with a BMC, VMs on one or two datastores, sometimes rules; all VMs stand as started. */
    public static StoredState random(Dice dice, Settings settings, LeaseProfile profile) {
        List<Datastore> datastores = new ArrayList<>();
        for (Datastore plain : datastores(settings.datastores())) {
            datastores.add(dice.percent(45) ? lockable(plain, dice.percent(60)) : plain);
        }
        List<Host> hosts = new ArrayList<>();
        for (int index = 0; index < settings.hosts(); index++) {
            hosts.add(
                    host(index, dice.percent(80), datastores).withRack("rack" + (1 + rackOf(index, settings.hosts()))));
        }
        List<Vm> vms = new ArrayList<>();
        for (int index = 0; index < settings.vms(); index++) {
            List<Disk> disks = new ArrayList<>();
            int first = dice.below(datastores.size());
            disks.add(disk(index, 0, datastores.get(first).id(), false));
            if (dice.percent(35)) {
                disks.add(disk(
                        index,
                        1,
                        datastores.get((first + 1) % datastores.size()).id(),
                        dice.percent(20)));
            }
            RestartPriority priority = RestartPriority.values()[dice.below(5)];
            HaSettings ha = HaSettings.DEFAULT.withLiveMigration(dice.percent(85));
            vms.add(vm(index, 1 + dice.below(4), (1 + dice.below(4)) * GIB, disks, priority, ha));
        }
        ShutdownPolicy policy = ShutdownPolicy.values()[dice.below(4)];
        ClusterSettings cluster = ClusterSettings.DEFAULT.withLease(profile).withShutdownPolicy(policy);
        List<Rule> rules = rules(dice, hosts, vms);
        datastores.replaceAll(each -> ofRealKind(each, dice.percent(25), dice.percent(20) ? IN_FLIGHT_MILLIS : 0));
        // With the least patience, force comes before a lease is lost or has expired.
        return stored(dice.percent(20) ? cluster.withPatienceMillis(3000) : cluster, hosts, datastores, vms, rules);
    }

    /**
     * The first two VMs get one more disk, which they share. Work on a host may restart them, since they never migrate.
     */
    public static StoredState withSharedDisk(Dice dice, StoredState stored) {
        List<DatastoreId> stores = List.copyOf(stored.datastores().keySet());
        Disk shared = new Disk(
                "shared",
                stores.get(dice.below(stores.size())),
                String.valueOf(VolumeIdentity.LARGEST_LUN),
                GIB,
                false,
                DiskFormat.SHARED);
        List<Vm> members = stored.vms().values().stream()
                .filter(vm -> vm.ownershipIndex() < 2)
                .toList();
        List<Change> changes = new ArrayList<>();
        for (Vm vm : members) {
            changes.add(new Change.PutVm(vm.but()
                    .disks(Stream.concat(vm.disks().stream(), Stream.of(shared)).toList())
                    .ha(vm.ha().withShutdown(vm.ha().shutdownGraceMillis(), true))
                    .build()));
        }
        if (members.size() > 1) {
            changes.add(new Change.PutRule(new Rule.Apart(
                    new RuleId("apart"),
                    dice.percent(70),
                    members.stream().map(Vm::id).toList())));
        }
        return stored.apply(changes);
    }

    /** Every other VM is encrypted, unless its disks are whole LUNs. */
    public static StoredState withEncryption(StoredState stored) {
        UnaryOperator<Disk> encrypt = disk -> disk.shared()
                        || Objects.requireNonNull(stored.datastores().get(disk.datastore()))
                                        .location()
                                instanceof Datastore.Location.Iscsi
                ? disk
                : new Disk(disk.id(), disk.datastore(), KeyId.into(disk.volume(), KeyId.PREVIEW), GIB, disk.readOnly());
        return stored.apply(stored.vms().values().stream()
                .filter(vm -> vm.ownershipIndex() % 2 == 1)
                .map(vm -> new Change.PutVm(
                        vm.withDisks(vm.disks().stream().map(encrypt).toList())))
                .toList());
    }

    /** Each host has one device, and the first two VMs need one. Work on a host may restart them. */
    public static StoredState withDevices(StoredState stored) {
        DeviceLabel label = DeviceLabel.of("gpu", device(null), 0);
        List<Change> changes = new ArrayList<>();
        stored.hosts().values().forEach(host -> changes.add(new Change.PutHost(host.withDeviceLabels(List.of(label)))));
        for (Vm vm : stored.vms().values()) {
            if (vm.ownershipIndex() < 2) {
                changes.add(new Change.PutVm(vm.withHardware(vm.hardware().withPassthrough(List.of(label.name())))
                        .withHa(vm.ha().withShutdown(vm.ha().shutdownGraceMillis(), true))));
            }
        }
        return stored.apply(changes);
    }

    static HostDevice device(@Nullable SimProcess holder) {
        return new HostDevice(
                "0000:01:00.0",
                "10de",
                "20b5",
                "GPU",
                "1",
                "",
                false,
                null,
                "",
                holder == null ? "" : holder.vm.id().value(),
                holder == null ? 0 : holder.run);
    }

    /** Default settings, iSCSI, a BMC for each host, and stopped VMs that are all alike. */
    public static StoredState plain(Settings settings) {
        List<Datastore> datastores = datastores(settings.datastores()).stream()
                .map(each -> ofRealKind(each, false, 0))
                .toList();
        return stored(
                ClusterSettings.DEFAULT,
                IntStream.range(0, settings.hosts())
                        .mapToObj(index -> host(index, true, datastores))
                        .toList(),
                datastores,
                IntStream.range(0, settings.vms())
                        .mapToObj(index -> vm(
                                        index,
                                        1,
                                        GIB,
                                        List.of(disk(
                                                index, 0, datastores.getFirst().id(), false)),
                                        RestartPriority.MEDIUM)
                                .withRequested(RequestedState.STOPPED))
                        .toList(),
                List.of());
    }

    /** What locks hosts out is Ceph, or a SAN with reservations. The rest is NFS or iSCSI. */
    private static Datastore ofRealKind(Datastore drawn, boolean nfs, int inFlightMillis) {
        String name = drawn.name();
        if (!drawn.expiryProves()) {
            return new Datastore(
                    drawn.id(), name, new Datastore.Location.Ceph(FSID, List.of("monitor"), name, "user", "key"));
        }
        boolean san = drawn.lockOutDriver() != null;
        Datastore.Location location = san
                ? new Datastore.Location.San("wwid-of-" + name, false)
                : nfs ? drawn.location() : new Datastore.Location.Iscsi("array:3260", "iqn.2026-01.example:" + name, 0);
        return new Datastore(drawn.id(), name, location, san ? Datastore.SCSI_DRIVER : null, true, inFlightMillis);
    }

    /** A third of the hosts, and at least two, share a rack. A cluster of two has two racks. */
    public static int rackOf(int host, int hosts) {
        return hosts == 2 ? host : host / Math.max(2, Math.ceilDiv(hosts, 3));
    }

    /** Storage that can refuse a host. */
    private static Datastore lockable(Datastore plain, boolean expiryProves) {
        return new Datastore(plain.id(), plain.name(), plain.location(), "played", expiryProves);
    }

    private static List<Rule> rules(Dice dice, List<Host> hosts, List<Vm> vms) {
        List<Rule> rules = new ArrayList<>();
        if (vms.size() >= 4 && dice.percent(40)) {
            rules.add(new Rule.Apart(
                    new RuleId("apart"),
                    dice.percent(70),
                    List.of(vms.get(0).id(), vms.get(1).id())));
        }
        if (vms.size() >= 4 && dice.percent(25)) {
            rules.add(new Rule.VmHost(
                    new RuleId("hosts"),
                    dice.percent(60),
                    List.of(vms.get(2).id()),
                    List.of(
                            new Rule.HostPriority(hosts.get(0).id(), 1),
                            new Rule.HostPriority(hosts.get(hosts.size() - 1).id(), 2))));
        }
        if (vms.size() >= 4 && dice.percent(25)) {
            rules.add(new Rule.DependsOn(
                    new RuleId("after"), vms.get(3).id(), List.of(vms.get(0).id())));
        }
        return rules;
    }

    public static StoredState stored(
            ClusterSettings settings, List<Host> hosts, List<Datastore> datastores, List<Vm> vms, List<Rule> rules) {
        Cluster cluster = Cluster.of(new ClusterId("c1"), "simulated")
                .withSettings(settings.withHostMemory(HostMemory.NONE))
                .withNetworks(List.of(World.NETWORK))
                .withNextLeaseSlot(hosts.size());
        List<Change> changes = new ArrayList<>();
        hosts.forEach(host -> changes.add(new Change.PutHost(host)));
        datastores.forEach(datastore -> changes.add(new Change.PutDatastore(datastore)));
        vms.forEach(vm -> changes.add(new Change.PutVm(vm)));
        rules.forEach(rule -> changes.add(new Change.PutRule(rule)));
        return StoredState.empty(cluster).apply(changes);
    }

    public static List<Datastore> datastores(int count) {
        List<Datastore> result = new ArrayList<>();
        for (int index = 1; index <= count; index++) {
            result.add(new Datastore(
                    new DatastoreId("ds" + index), "ds" + index, new Datastore.Location.SharedPath("/ds" + index)));
        }
        return result;
    }

    public static Host host(int index, boolean hasBmc, List<Datastore> datastores) {
        @Nullable Bmc bmc = hasBmc ? new Bmc(Bmc.Kind.IPMI, "bmc" + (index + 1), 623, "admin", "bmc") : null;
        String name = "host" + (index + 1);
        return new Host(
                new HostId(name),
                name,
                name + ":7420",
                0,
                0,
                bmc,
                index,
                datastores.stream().map(Datastore::id).toList(),
                List.of(new HostNetwork(World.NETWORK, "vmbr0", List.of("b0"))),
                AdminState.ENABLED);
    }

    public static Disk disk(int vm, int number, DatastoreId datastore, boolean readOnly) {
        return new Disk("vm" + (vm + 1) + "-" + number, datastore, String.valueOf(2 * vm + number + 1), GIB, readOnly);
    }

    public static Vm vm(int index, int cores, long memory, List<Disk> disks, RestartPriority priority) {
        return vm(index, cores, memory, disks, priority, HaSettings.DEFAULT);
    }

    private static Vm vm(int index, int cores, long memory, List<Disk> disks, RestartPriority priority, HaSettings ha) {
        String name = "vm" + (index + 1);
        return new Vm(
                new VmId(name),
                name,
                cores,
                memory,
                disks,
                List.of(new Nic(World.NETWORK, "52:54:00:00:%02x:%02x".formatted(index >> 8, index & 0xff))),
                Boot.FROM_DISK,
                RequestedState.STARTED,
                priority,
                index,
                ha);
    }
}
