package io.holdfast.lab;

import io.holdfast.lab.system.LabException;

/**
 * What lab to build.
 *
 * @param hosts how many hypervisor hosts, 1 to 8
 * @param vms how many VMs, 1 to 32
 * @param bmc whether the hosts have a BMC in the inventory; without, only the lease is left as proof
 * @param profile lease profile of the cluster: {@code standard} or {@code fast}
 * @param pair two management nodes and an arbiter instead of one manager
 * @param storage where leases and disks lie
 * @param guarded the manager has HTTPS and demands a sign-in, as an installed one does. Measuring clients open a
 *     connection for each request, so benches and most tests do without.
 * @param redfish the BMCs speak Redfish instead of IPMI
 */
public record LabOptions(
        int hosts,
        int vms,
        boolean bmc,
        String profile,
        boolean pair,
        Storage storage,
        boolean guarded,
        boolean redfish) {

    /** The kinds of storage that hosts without a kernel of their own can use. */
    public enum Storage {
        ISCSI,
        CEPH,
        DIRECTORY
    }

    /** The lease profile that a new cluster has by itself. */
    public static final String DEFAULT_PROFILE = "fast";

    static final String SINGLE = "single";
    static final String PAIR = "pair";

    public static final int MOST_HOSTS = 8;
    static final int MOST_VMS = 32;
    /** W of the profiles, in milliseconds (safety argument, section 4). */
    private static final long STANDARD_WATCHDOG_MILLIS = 6_000;

    private static final long FAST_WATCHDOG_MILLIS = 3_000;

    /** Checked. @throws LabException naming the option that is wrong */
    public LabOptions {
        if (hosts < 1 || hosts > MOST_HOSTS) {
            throw new LabException("--hosts " + hosts + ": the lab builds 1 to " + MOST_HOSTS + " hosts");
        }
        if (vms < 1 || vms > MOST_VMS) {
            throw new LabException("--vms " + vms + ": the lab builds 1 to " + MOST_VMS + " virtual machines");
        }
        if (!profile.equals("standard") && !profile.equals("fast")) {
            throw new LabException("--profile " + profile + ": the lease profile is standard or fast");
        }
    }

    /** On iSCSI. */
    public LabOptions(int hosts, int vms, boolean bmc, String profile, boolean pair) {
        this(hosts, vms, bmc, profile, pair, Storage.ISCSI, false, false);
    }

    /** With one manager, on iSCSI. */
    public LabOptions(int hosts, int vms, boolean bmc, String profile) {
        this(hosts, vms, bmc, profile, false);
    }

    /** The same with that management. @throws LabException when it is neither {@code single} nor {@code pair} */
    LabOptions with(String management) {
        if (!management.equals(SINGLE) && !management.equals(PAIR)) {
            throw new LabException("--management " + management + ": it is " + SINGLE + " or " + PAIR);
        }
        return new LabOptions(hosts, vms, bmc, profile, management.equals(PAIR), storage, guarded, redfish);
    }

    /** The same on that storage. @throws LabException when it is neither {@code iscsi} nor {@code ceph} */
    public LabOptions on(String storage) {
        if (!storage.equals("iscsi") && !storage.equals("ceph")) {
            throw new LabException("--storage " + storage + ": it is iscsi or ceph");
        }
        return on(storage.equals("ceph") ? Storage.CEPH : Storage.ISCSI);
    }

    public LabOptions on(Storage other) {
        return new LabOptions(hosts, vms, bmc, profile, pair, other, guarded, redfish);
    }

    public boolean ceph() {
        return storage == Storage.CEPH;
    }

    /** The same for people: with HTTPS and sign-in. */
    public LabOptions forPeople() {
        return new LabOptions(hosts, vms, bmc, profile, pair, storage, true, redfish);
    }

    LabOptions byRedfish(boolean wanted) {
        return new LabOptions(hosts, vms, bmc, profile, pair, storage, guarded, wanted);
    }

    /** The watchdogs' time-out W. */
    public long watchdogMillis() {
        return watchdogMillis(profile);
    }

    public static long watchdogMillis(String profile) {
        return profile.equals("fast") ? FAST_WATCHDOG_MILLIS : STANDARD_WATCHDOG_MILLIS;
    }
}
