package io.holdfast.core.inventory;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Storage that several hosts see, with one lease area.
 *
 * @param lockOutDriver name of the manager's driver that can make this storage refuse a host (safety argument, section
 *     3); null: there is none
 * @param expiryProves false where operations of a dead client may still wait in the storage (Ceph): there an expired
 *     lease is no proof by itself, but only with a blocklist (section 4)
 * @param inFlightMillis how long a write of a dead host or process can still wait on its way into this storage; 0 to
 *     {@link #MOST_IN_FLIGHT_MILLIS}. A restart waits this long after the proof, unless the storage refuses such writes
 * @param evacuating it is being emptied, and takes no new volumes
 */
public record Datastore(
        DatastoreId id,
        String name,
        Location location,
        @Nullable String lockOutDriver,
        boolean expiryProves,
        int inFlightMillis,
        boolean evacuating) {
    /** Ten minutes: more is surely a typing error. */
    public static final int MOST_IN_FLIGHT_MILLIS = 600_000;

    /** The bound of a datastore whose administrator names none: Linux' own time-out for a SCSI command. */
    public static final int USUAL_IN_FLIGHT_MILLIS = 30_000;

    /** The lock-out driver that uses Ceph's blocklist. */
    public static final String CEPH_DRIVER = "ceph";

    /** The lock-out driver that preempts a host's key in the SCSI-3 reservation of a SAN. */
    public static final String SCSI_DRIVER = "scsi-3";

    /** Storage that takes new volumes. */
    public Datastore(
            DatastoreId id,
            String name,
            Location location,
            @Nullable String lockOutDriver,
            boolean expiryProves,
            int inFlightMillis) {
        this(id, name, location, lockOutDriver, expiryProves, inFlightMillis, false);
    }

    /** Storage that needs no wait after a proof. */
    public Datastore(
            DatastoreId id, String name, Location location, @Nullable String lockOutDriver, boolean expiryProves) {
        this(id, name, location, lockOutDriver, expiryProves, 0);
    }

    /** With the proofs of its kind: Ceph locks a host out, and elsewhere an expired lease is a proof. */
    public Datastore(DatastoreId id, String name, Location location) {
        this(
                id,
                name,
                location,
                location instanceof Location.Ceph ? CEPH_DRIVER : null,
                !(location instanceof Location.Ceph));
    }

    /** A folder of one host. Nothing can be proven about it from another, so its VMs never fail over. */
    public static Datastore local(DatastoreId id, String name, String path) {
        return new Datastore(id, name, new Location.SharedPath(path), null, false);
    }

    public boolean onOneHost() {
        return location instanceof Location.SharedPath && !expiryProves && lockOutDriver == null;
    }

    /** Whether this is a SAN whose hosts reserve its LUN. */
    public boolean reserved() {
        return SCSI_DRIVER.equals(lockOutDriver);
    }

    /**
     * The format that a new volume gets here. An RBD image is thin and has snapshots by itself, so it is raw. A raw
     * logical volume would show its guest what a deleted one has left there, so only a shared one is raw, and zeroed.
     */
    public DiskFormat formatFor(DiskFormat wanted) {
        if (wanted.shared()) {
            return wanted;
        }
        if (location instanceof Location.San) {
            return DiskFormat.QCOW2;
        }
        return location instanceof Location.Ceph ? DiskFormat.RAW : wanted;
    }

    /** What so many bytes more of a disk take at once: all on a thick SAN, else nothing before a write. */
    public long reservedFor(long bytes) {
        return location instanceof Location.San san && !san.thin() ? bytes : 0;
    }

    /** The same for a new volume. No host could extend a shared one under the others, so it is never thin on a SAN. */
    public long reservedFor(DiskFormat format, long bytes) {
        return format.shared() && location instanceof Location.San ? bytes : reservedFor(bytes);
    }

    /** Whether a disk of this format can grow and keep snapshots here. */
    public boolean growsAndSnapshots(DiskFormat format) {
        return !(location instanceof Location.Iscsi) && format == formatFor(DiskFormat.QCOW2);
    }

    /**
     * The login at an iSCSI target (RFC 7143, section 12.1.3).
     *
     * @param sealedPassword encrypted by the manager; the core never sees the password
     */
    public record Chap(String user, String sealedPassword) {}

    /**
     * An export of an NFS server.
     *
     * @param version one of {@link #VERSIONS}
     */
    public record Nfs(String server, String export, String version) {
        /** Empty: 3 if the server has it, else the newest of version 4. */
        public static final List<String> VERSIONS = List.of("", "3", "4.0", "4.1", "4.2");

        /** The same export by another version. */
        public Nfs withVersion(String other) {
            return new Nfs(server, export, other);
        }

        /** As mount writes it. */
        public String source() {
            return (server.contains(":") ? "[" + server + "]" : server) + ":" + export;
        }
    }

    /** Where the storage is. */
    public sealed interface Location {
        /**
         * An iSCSI target; disks are its LUNs.
         *
         * @param portal address:port
         * @param target iqn
         * @param leaseLun LUN of the lease area
         * @param chap null: the target asks for no login
         */
        record Iscsi(
                String portal,
                String target,
                int leaseLun,
                @Nullable Chap chap) implements Location {
            public Iscsi(String portal, String target, int leaseLun) {
                this(portal, target, leaseLun, null);
            }
        }

        /**
         * A directory or block device that every host of the cluster sees under the same path; disks are files in it.
         *
         * @param nfs what the agents mount there; null: people mount the path
         */
        record SharedPath(String path, @Nullable Nfs nfs) implements Location {
            public SharedPath(String path) {
                this(path, null);
            }

            /** An export, at the path where agents mount it for this datastore. */
            public static SharedPath mounted(DatastoreId datastore, Nfs nfs) {
                return new SharedPath("/var/lib/holdfast-mounts/" + datastore.value(), nfs);
            }
        }

        /**
         * One LUN that every host reaches over several paths; disks are logical volumes of a volume group on it.
         *
         * @param wwid as multipath-tools names the LUN
         * @param thin a logical volume grows with what its guest writes; false: it has room for the whole disk
         * @param triesReservations the hosts begin to reserve the LUN as soon as the array passes a trial
         */
        record San(String wwid, boolean thin, boolean triesReservations) implements Location {
            /** The form of a WWID. */
            public static final String WWID = "[0-9A-Za-z][0-9A-Za-z._-]{7,119}";

            public San(String wwid, boolean thin) {
                this(wwid, thin, false);
            }
        }

        /**
         * A pool of a Ceph cluster; disks are raw RBD images.
         *
         * @param fsid the cluster's identity, as its monitors have told it
         * @param monitors address:port of each
         * @param user of cephx, without "client."
         * @param sealedKey encrypted by the manager; the core never sees the key
         */
        record Ceph(String fsid, List<String> monitors, String pool, String user, String sealedKey)
                implements Location {
            /** The form of the names of pools, users and images. Ceph's tools give other characters a meaning. */
            public static final String NAME = "[\\p{L}\\p{N}_.][\\p{L}\\p{N}_. -]{0,127}";

            public Ceph {
                monitors = List.copyOf(monitors);
            }
        }
    }

    /** This datastore, reached in another way. */
    public Datastore withLocation(Location other) {
        return new Datastore(id, name, other, lockOutDriver, expiryProves, inFlightMillis, evacuating);
    }

    public Datastore withEvacuating(boolean other) {
        return new Datastore(id, name, location, lockOutDriver, expiryProves, inFlightMillis, other);
    }

    /** Whether a snapshot here can hold a guest's memory. */
    public boolean holdsMemory() {
        return location instanceof Location.SharedPath;
    }

    /** This SAN, with hosts that reserve its LUN. */
    public Datastore withReservations() {
        return new Datastore(id, name, location, SCSI_DRIVER, expiryProves, inFlightMillis);
    }

    /** This datastore under another name. */
    public Datastore withName(String other) {
        return new Datastore(id, other, location, lockOutDriver, expiryProves, inFlightMillis);
    }

    /** This datastore with the usual bound on its writes in flight, if it needs one and has none. */
    public Datastore withUsualBound() {
        return inFlightMillis > 0 || blocklistsAtStart() || onOneHost()
                ? this
                : new Datastore(id, name, location, lockOutDriver, expiryProves, USUAL_IN_FLIGHT_MILLIS);
    }

    /** Each start has the storage refuse the former clients of its disks, and so stops their queued writes. */
    public boolean blocklistsAtStart() {
        return location instanceof Location.Ceph;
    }

    /** A VM may restart when its host's lease here has expired. */
    public boolean expirySuffices() {
        return expiryProves || blocklistsAtStart();
    }
}
