package io.holdfast.core.volumes;

import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.NetworkAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What a volume is, whatever it is called. Two disks are one disk when these are equal: a LUN is a number, an iSCSI
 * target is its name and not the portal by which it is reached, a directory is its path without detours. Links and
 * mounts that lead to one directory under two paths are not seen here; the agents see them.
 *
 * @param storage the target's name in lower case, the path, a LUN's WWID, or Ceph's fsid and the pool
 * @param volume the LUN in decimal digits, or the file's name
 */
public record VolumeIdentity(String storage, String volume) {
    /** Larger ones would not fit into the address of a SCSI command: a client would reach another LUN. */
    public static final int LARGEST_LUN = 16_383;

    /** How the names of files begin that the platform keeps beside the volumes. */
    public static final String OWN_FILES = ".holdfast-";

    /** The file in a shared directory that holds the lease area. */
    public static final String LEASE_FILE = ".holdfast-leases";

    /** The volume of this name at this location; null: no volume there can have that name. */
    public static @Nullable VolumeIdentity of(Datastore.Location location, String name) {
        String volume = switch (location) {
            case Datastore.Location.Iscsi ignored -> lun(name);
            case Datastore.Location.SharedPath ignored -> fileName(name);
            case Datastore.Location.San ignored -> fileName(name);
            case Datastore.Location.Ceph ignored -> name.matches(Datastore.Location.Ceph.NAME) ? name : null;
        };
        return volume == null ? null : new VolumeIdentity(storage(location), volume);
    }

    /** The volume that holds a datastore's lease area. */
    public static VolumeIdentity leaseArea(Datastore.Location location) {
        return switch (location) {
            case Datastore.Location.Iscsi iscsi ->
                new VolumeIdentity(storage(location), String.valueOf(iscsi.leaseLun()));
            case Datastore.Location.SharedPath ignored -> new VolumeIdentity(storage(location), LEASE_FILE);
            case Datastore.Location.San ignored -> new VolumeIdentity(storage(location), LEASE_FILE);
            case Datastore.Location.Ceph ignored -> new VolumeIdentity(storage(location), LEASE_FILE);
        };
    }

    /** What a location leads to: equal for all ways to one storage. */
    public static String storage(Datastore.Location location) {
        return switch (location) {
            case Datastore.Location.Iscsi iscsi -> iscsi.target().toLowerCase(Locale.ROOT);
            case Datastore.Location.SharedPath shared ->
                shared.nfs() instanceof Datastore.Nfs nfs
                        ? "nfs:" + NetworkAddress.canonical(nfs.server()) + ":" + path(nfs.export())
                        : path(shared.path());
            case Datastore.Location.San san -> "san:" + san.wwid().toLowerCase(Locale.ROOT);
            case Datastore.Location.Ceph ceph -> "ceph:" + ceph.fsid() + ":" + ceph.pool();
        };
    }

    /**
     * Whether a volume of one location could be, or hold, something of the other: they lead to one storage, or one is a
     * file or folder right in the directory of the other.
     */
    public static boolean overlap(Datastore.Location one, Datastore.Location other) {
        String first = storage(one);
        String second = storage(other);
        return first.equals(second)
                || parent(first).equals(second)
                || parent(second).equals(first);
    }

    private static String parent(String storage) {
        int last = storage.lastIndexOf('/');
        return last < 0 ? "" : last == 0 ? "/" : storage.substring(0, last);
    }

    private static @Nullable String lun(String name) {
        if (!name.matches("[0-9]{1,9}")) {
            return null;
        }
        int lun = Integer.parseInt(name);
        return lun <= LARGEST_LUN ? String.valueOf(lun) : null;
    }

    private static @Nullable String fileName(String name) {
        boolean file = !name.isBlank()
                && name.length() <= 255
                && !name.equals(".")
                && !name.equals("..")
                && name.chars().noneMatch(each -> each == '/' || Character.isISOControl(each));
        return file ? name : null;
    }

    private static String path(String written) {
        ArrayDeque<String> parts = new ArrayDeque<>();
        for (String part : List.of(written.split("/", -1))) {
            if (part.equals("..")) {
                parts.pollLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.addLast(part);
            }
        }
        return "/" + String.join("/", new ArrayList<>(parts));
    }
}
