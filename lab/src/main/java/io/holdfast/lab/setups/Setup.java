package io.holdfast.lab.setups;

import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.LabException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The reference set-ups: what the manual leads to on three machines, for each kind of storage. */
public enum Setup {
    NFS("store"),
    CEPH("fast"),
    SAN("array"),
    /** Two servers with Ceph, and a witness. */
    TWO("fast");

    /** By default the agent kills a libvirtd that needs more than 30 s for a start. */
    static final long SLOW_START_MILLIS = 180_000;

    private final String datastore;

    Setup(String datastore) {
        this.datastore = datastore;
    }

    /** @throws LabException when there is no such set-up */
    public static Setup named(String word) {
        return Arrays.stream(values())
                .filter(setup -> setup.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new LabException("there is no set-up '" + word + "'; choose nfs, ceph, san or two"));
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The name that its guide gives the datastore. */
    String datastore() {
        return datastore;
    }

    /** Whether the hosts reach this storage through their kernels. */
    boolean needsOwnKernel() {
        return !hasCeph();
    }

    boolean hasCeph() {
        return this == CEPH || this == TWO;
    }

    /** The networks that lead to the manager or to the storage. */
    Network[] leaseNetworks() {
        return this == SAN ? Network.values() : new Network[] {Network.MANAGEMENT, Network.STORAGE};
    }

    /** The networks that lead to the storage. */
    List<Network> storageNetworks() {
        return this == SAN ? List.of(Network.STORAGE, Network.BUSINESS) : List.of(Network.STORAGE);
    }

    /** How the lab's cluster differs from a customer's. */
    List<String> differences() {
        List<String> all = new ArrayList<>();
        all.add("The servers share this machine's processor. BMCs and watchdogs are simulated.");
        all.add("Debian's packages are installed beforehand.");
        all.add("All disks are in memory, and a power cut loses no unflushed write of a management node.");
        if (needsOwnKernel()) {
            all.add("Libvirt, agent and guests run in User-Mode Linux, and the management services beside it.");
            all.add("QEMU starts slowly there, so the start time-out is " + SLOW_START_MILLIS / 1000 + " s.");
            all.add("QEMU reads each command of its monitor in one piece, which saves a minute of each start.");
            all.add("Two cores carry only two such hosts. server3 has the arbiter, in a cluster without storage.");
        } else {
            all.add("The servers share this machine's kernel, so AppArmor does not confine the guests.");
        }
        if (this == NFS) {
            all.add("A module lets that kernel reset its own connections, as Debian's kernels for servers can.");
        }
        if (this == SAN) {
            all.add("The array is Linux' target LIO, and its second path uses the business network.");
        }
        return all;
    }
}
