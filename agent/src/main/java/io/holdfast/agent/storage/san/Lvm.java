package io.holdfast.agent.storage.san;

import io.holdfast.agent.lease.FileLeaseArea;
import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * LVM's commands on one volume group. A change touches only the metadata, under the {@link GroupLock}, and may be
 * killed at any instant. All other commands are forbidden to write the metadata.
 */
public final class Lvm {
    /** Its own system ID makes the group foreign to the host: no boot activates it, and no plain command changes it. */
    private static final String SETTINGS = "global/system_id_source=\"lvmlocal\" local/system_id=\"holdfast\""
            + " devices/hints=\"none\" backup/backup=0 backup/archive=0 global/notify_dbus=0";

    private static final String CHANGES = SETTINGS + " global/activation=0";
    private static final String READS = SETTINGS + " global/metadata_read_only=1";
    private static final Pattern ROW = Pattern.compile("(?m)^ *(\\S+),([0-9]+)$");
    private static final long LEASES_END = FileLeaseArea.SAN_OFFSET + LeaseAreaLayout.AREA_BYTES;
    private static final int PIECE = 1 << 16;
    private static final int READ_TRIES = 3;

    /** In bytes. */
    public record Room(long capacity, long free) {}

    private final String group;
    private final FileLeaseArea.Place lun;
    private final GroupLock lock;
    private final MetadataArea area;

    public Lvm(String group, FileLeaseArea.Place lun, GroupLock lock) {
        this.group = group;
        this.lun = lun;
        this.lock = lock;
        area = new MetadataArea(group, lun);
    }

    /**
     * Makes the group, with room for the lease area. Gives the reason if the LUN bears data; then nothing is written.
     */
    public Optional<String> layOut() throws IOException {
        // Two datastores may be added on one LUN at once. The manager asks the same host for both.
        synchronized (Lvm.class) {
            Optional<String> data = data();
            if (data.isEmpty()) {
                try {
                    makeGroup(lun.find().toString());
                } catch (IOException e) {
                    blankAgain();
                    throw e;
                }
            }
            return data;
        }
    }

    /** What the LUN bears; empty: it is blank. */
    public Optional<String> data() throws IOException {
        String found = Tools.run(List.of(
                        "wipefs",
                        "--no-act",
                        "--noheadings",
                        "--output",
                        "TYPE",
                        lun.find().toString()))
                .strip();
        return found.isEmpty() && beginsBlank()
                ? Optional.empty()
                : Optional.of("the LUN bears data" + (found.isEmpty() ? "" : " (" + found.replace('\n', ' ') + ")"));
    }

    private void makeGroup(String device) throws IOException {
        // LVM rounds the area up to 15 MiB. The leases leave no room for a larger one.
        String areas = "--metadatasize 14m --bootloaderareasize 18m --dataalignment 1m ";
        Tools.run(command(CHANGES, "pvcreate " + areas + device));
        Map.Entry<String, Long> free = onlyRow("pvs", "pv_ba_start,pv_ba_size", device);
        long start = Long.parseLong(free.getKey());
        if (start > FileLeaseArea.SAN_OFFSET || start + free.getValue() < LEASES_END) {
            throw new IOException("LVM has left no room for the leases on " + device);
        }
        Tools.run(command(CHANGES, "vgcreate --setautoactivation n " + group + " " + device));
    }

    /** Undoes {@link #layOut}. Fails unless the LUN bears this very group, without a volume. */
    public void takeBack() throws IOException {
        if (!sizes().isEmpty()) {
            throw new IOException("the group has volumes");
        }
        blankAgain();
    }

    /** Of what lies before the lease area, only the pieces that LVM has written: a thin LUN stays thin. */
    private void blankAgain() throws IOException {
        byte[] zeros = new byte[PIECE];
        try (FileLeaseArea bytes = new FileLeaseArea("the LUN", lun, 0)) {
            for (long at = 0; at < FileLeaseArea.SAN_OFFSET; at += PIECE) {
                if (!Arrays.equals(bytes.read(at, PIECE), zeros)) {
                    bytes.write(at, zeros, LeaseArea.Durability.FLUSHED);
                }
            }
        }
    }

    private boolean beginsBlank() throws IOException {
        byte[] zeros = new byte[PIECE];
        try (FileLeaseArea bytes = new FileLeaseArea("the LUN", lun, 0)) {
            for (long at = 0; at < LEASES_END; at += PIECE) {
                if (!Arrays.equals(bytes.read(at, PIECE), zeros)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Makes a logical volume of at least this size. It holds what was there before. */
    public void create(String volume, long bytes) throws IOException {
        change("lvcreate --activate n --zero n --wipesignatures n --size " + size(bytes) + " --name " + volume + " "
                + group);
    }

    /** Fails if the new name is taken. */
    public void rename(String volume, String name) throws IOException {
        change("lvrename " + group + " " + volume + " " + name);
    }

    /** Never shrinks it. A host sees the new size after {@link #refresh}. */
    public void extend(String volume, long bytes) throws IOException {
        change("lvextend --size " + size(bytes) + " " + group + "/" + volume);
    }

    /** Frees its extents. Nobody may write to it any more: LVM can't know who does. */
    public void remove(String volume) throws IOException {
        change("lvremove --yes " + group + "/" + volume);
    }

    private static String size(long bytes) {
        return Math.ceilDiv(bytes, 1 << 20) + "m";
    }

    private void change(String line) throws IOException {
        lock.change(command(CHANGES, line));
    }

    /** The size of each logical volume in bytes, by its name. */
    public Map<String, Long> sizes() throws IOException {
        Map<String, Long> sizes = new TreeMap<>();
        metadata().volumes().forEach((name, volume) -> sizes.put(name, volume.bytes()));
        return sizes;
    }

    /** See {@link MetadataArea#read}. */
    GroupMetadata metadata() throws IOException {
        return area.read();
    }

    /** See {@link MetadataArea#percent}. */
    int metadataPercent() {
        return area.percent();
    }

    public Room room() throws IOException {
        GroupMetadata now = metadata();
        return new Room(now.capacityBytes(), now.freeBytes());
    }

    /** Throws unless LVM finds the metadata whole. */
    public void check() throws IOException {
        Tools.run(command(READS, "vgck " + group));
    }

    /** Gives a volume a device on this host. */
    void activate(String volume) throws IOException {
        read("lvchange --activate y " + group + "/" + volume);
    }

    /** Gives the device the volume's present size. */
    void refresh(String volume) throws IOException {
        read("lvchange --refresh " + group + "/" + volume);
    }

    private Map.Entry<String, Long> onlyRow(String report, String fields, String of) throws IOException {
        return rows(report, fields, of).entrySet().stream()
                .findFirst()
                .orElseThrow(() -> new IOException("LVM says nothing of " + of));
    }

    private Map<String, Long> rows(String report, String fields, String of) throws IOException {
        Matcher row = ROW.matcher(
                read(report + " --noheadings --units b --nosuffix --separator , --options " + fields + " " + of));
        Map<String, Long> rows = new TreeMap<>();
        while (row.find()) {
            rows.put(row.group(1), Long.parseLong(row.group(2)));
        }
        return rows;
    }

    /** A reader takes no claim, so it can meet the change of another host half-way. */
    String read(String line) throws IOException {
        for (int tries = 1; ; tries++) {
            try {
                return Tools.run(command(READS, line));
            } catch (IOException e) {
                if (tries == READ_TRIES) {
                    throw e;
                }
            }
        }
    }

    /** LVM's own locks are local to a host, and one that hangs would hold up the others. No word has a blank. */
    private List<String> command(String settings, String line) throws IOException {
        List<String> command = new ArrayList<>(List.of("lvm"));
        command.addAll(List.of(line.split(" ")));
        command.addAll(List.of("--nolocking", "--devices", lun.find().toString(), "--config", settings));
        return command;
    }
}
