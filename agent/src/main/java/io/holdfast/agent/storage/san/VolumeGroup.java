package io.holdfast.agent.storage.san;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.holdfast.agent.lease.FileLeaseArea;
import io.holdfast.agent.system.MultipathDevice;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.disk.KeyIds;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The volumes of one SAN datastore on this host: a QCOW2 or a {@link RawVolume} in a logical volume each.
 *
 * <p>Freed extents go to the next volume, so a late write would damage a stranger. Therefore a draft belongs to the
 * machine that made it, and only that machine removes it: after its kernel has let go of the device, and after the
 * writes in flight. A deleted volume takes the same way.
 */
public final class VolumeGroup {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeGroup.class);
    /** Volumes have no such names; drafts do. */
    private static final String OF_DRAFT = ".";

    /** Ends the name of a deleted volume that has yet to be zeroed, so that the next agent process knows it too. */
    private static final String TO_ERASE = ".erase";

    private static final String VOLUME = "v.";
    private static final int READABLE_LETTERS = 40;
    /** For QCOW2's tables, the bitmaps of backups, and clusters that a crash leaks. */
    private static final long SPARE_BYTES = 16L << 20;

    private static final int SPARE_SHARE = 32;

    /** The headroom of a thin volume is this share of its disk, within the two limits. */
    private static final int HEADROOM_SHARE = 16;

    private static final long LEAST_HEADROOM = 4L << 20;
    private static final long MOST_HEADROOM = 2L << 30;
    /** A large volume grows by this share of itself, so that it has few segments. */
    private static final int GROWTH_SHARE = 4;
    /** But it takes no more than this share of the free room for that. */
    private static final int FREE_SHARE = 16;
    /** The headroom of a fast writer lasts for so long. */
    private static final long AHEAD_SECONDS = 10;

    private static final long MOST_AHEAD = 32L << 30;
    /** A device that was asked for is opened sooner. */
    private static final long IDLE_NANOS = 300_000_000_000L;
    /** For each round of {@link #tidy}. */
    private static final long DISCARD_NANOS = 10_000_000_000L;

    private static final long DISCARD_PAUSE_NANOS = 50_000_000;
    private static final int SCARCE_SHARE = 20;

    private final Path folder;
    private final boolean thin;
    private final String ownDrafts;
    private final GroupLock.Host host;
    private final GroupLock lock;
    private final FileLeaseArea.Place lun;
    private final Lvm lvm;
    private final VolumeDevices devices;
    /** The logical volumes for which threads wait in {@link #open}. */
    private final Queue<String> awaited = new ConcurrentLinkedQueue<>();

    private final Set<String> draftsInUse = ConcurrentHashMap.newKeySet();
    /** A former agent may have left drafts. */
    private final AtomicBoolean untidy = new AtomicBoolean(true);

    private final Map<String, Long> closedNanos = new HashMap<>();
    private final Map<String, Long> askedNanos = new HashMap<>();
    /** Guarded by {@link #closedNanos}. */
    private final Map<String, Discards> discards = new HashMap<>();

    /** Guarded by {@link #closedNanos}. */
    private final Map<String, Long> erasedBytes = new HashMap<>();

    /** @param machine differs from that of every other machine, and outlasts a boot */
    VolumeGroup(Datastore datastore, String machine, GroupLock.Host host) {
        this.host = host;
        folder = folder(datastore);
        thin = datastore.getSan().getThin();
        ownDrafts = "d." + digest(machine) + ".";
        lock = new GroupLock(host);
        lun = () -> MultipathDevice.of(datastore.getSan().getWwid());
        lvm = new Lvm(String.valueOf(folder.getFileName()), lun, lock);
        devices = new VolumeDevices(folder, lun, lvm);
    }

    /** The device of a volume, the same on every host. It is there after {@link #open}. */
    public static Path device(Datastore datastore, String volume) {
        return folder(datastore).resolve(logicalVolume(volume));
    }

    /** Where the devices of a SAN appear. */
    static Path folder(Datastore datastore) {
        return Path.of("/dev", "holdfast." + datastore.getDatastoreId().replaceAll("[^A-Za-z0-9]", ""));
    }

    /** LVM takes few letters, and gives some words with an underscore a meaning. */
    private static String logicalVolume(String volume) {
        String readable = volume.replaceAll("[^A-Za-z0-9]+", ".");
        return VOLUME + readable.substring(0, Math.min(readable.length(), READABLE_LETTERS)) + "." + digest(volume);
    }

    private String logical(String name) {
        return name.startsWith(OF_DRAFT) ? ownDrafts + digest(name) : logicalVolume(name);
    }

    private static String digest(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "")
                .substring(0, 20);
    }

    /** Bytes with which a QCOW2 never runs full: the guest can write the whole disk anew after each snapshot. */
    static long roomFor(long sizeBytes, int snapshots) {
        return (snapshots + 1) * (sizeBytes + sizeBytes / SPARE_SHARE) + SPARE_BYTES;
    }

    /** A thin volume is extended when less than this is left behind its QCOW2. Then it gets twice as much. */
    public static long headroom(long sizeBytes) {
        return Math.clamp(sizeBytes / HEADROOM_SHARE, LEAST_HEADROOM, MOST_HEADROOM);
    }

    /** What a guest that fills its volume at this speed needs beyond the {@link #headroom}. */
    public static long burst(long sizeBytes, long bytesPerSecond) {
        long ahead = Math.min(bytesPerSecond * AHEAD_SECONDS, Math.min(sizeBytes / GROWTH_SHARE, MOST_AHEAD));
        return Math.max(0, ahead - headroom(sizeBytes));
    }

    /** The size to which a volume is extended that must have {@code least} bytes. */
    static long grown(long has, long least, long sizeBytes, long freeBytes) {
        // A smaller disk is full after as many steps as its headroom is a share of it.
        long share = headroom(sizeBytes) < MOST_HEADROOM
                ? 0
                : Math.min(Math.min(has, sizeBytes) / GROWTH_SHARE, freeBytes / FREE_SHARE);
        long whole = roomFor(sizeBytes, 0) + headroom(sizeBytes);
        // Only snapshots take more than the whole disk.
        long byShare = has < whole ? Math.min(has + share, whole) : has + share;
        return Math.min(Math.max(least + headroom(sizeBytes), byShare), has + freeBytes);
    }

    /** See {@link Lvm#layOut}. */
    public Optional<String> layOut() throws IOException {
        return lvm.layOut();
    }

    /** See {@link Lvm#data}. */
    public Optional<String> data() throws IOException {
        return lvm.data();
    }

    /** See {@link Lvm#takeBack}. */
    public void takeBack() throws IOException {
        lvm.takeBack();
    }

    /** The names of the volumes. One that is neither known nor of the usual form is told as LVM has it. */
    public List<String> volumes(Collection<String> known) throws IOException {
        Map<String, String> names = new HashMap<>();
        known.forEach(name -> names.put(logicalVolume(name), name));
        return lvm.sizes().keySet().stream()
                .filter(logical -> logical.startsWith(VOLUME))
                .map(logical -> names.getOrDefault(logical, usualName(logical)))
                .toList();
    }

    /** Words with dashes, and an ending. The digest tells whether the guess is right. */
    static String usualName(String logical) {
        String readable = logical.substring(VOLUME.length(), Math.max(VOLUME.length(), logical.lastIndexOf('.')));
        String guess = readable.replaceAll("\\.(?=.*\\.)", "-");
        return logicalVolume(guess).equals(logical) ? guess : logical;
    }

    public Lvm.Room room() throws IOException {
        return lvm.room();
    }

    /** The bytes of those of these volumes that exist. */
    Map<String, Long> sizes(Collection<String> volumes) throws IOException {
        Map<String, Long> all = lvm.sizes();
        Map<String, Long> sizes = new HashMap<>();
        for (String volume : volumes) {
            if (all.get(logicalVolume(volume)) instanceof Long bytes) {
                sizes.put(volume, bytes);
            }
        }
        return sizes;
    }

    public boolean has(String volume) throws IOException {
        return lvm.sizes().containsKey(logical(volume));
    }

    /** Makes a draft for a disk of this size, and gives its device. A thin one has only its headroom. */
    public Path create(String draft, long sizeBytes) throws IOException {
        return allocate(draft, thin ? 2 * headroom(sizeBytes) : roomFor(sizeBytes, 0));
    }

    /** Makes a draft whose device has at least so many bytes. */
    Path allocate(String draft, long deviceBytes) throws IOException {
        String name = logical(draft);
        synchronized (closedNanos) {
            draftsInUse.add(name);
            closedNanos.remove(name);
            discards.remove(name);
        }
        lvm.create(name, deviceBytes);
        return open(draft);
    }

    /** Gives the device of a volume or a draft, with its present size. */
    public Path open(String volume) throws IOException {
        open(List.of(volume));
        return folder.resolve(logical(volume));
    }

    /** Gives these volumes their devices. Starts that wait for each other get theirs together. */
    public void open(List<String> volumes) throws IOException {
        List<String> names = volumes.stream().map(this::logical).toList();
        awaited.addAll(names);
        try {
            synchronized (this) {
                Map<String, GroupMetadata.Volume> all = lvm.metadata().volumes();
                Map<String, VolumeDevices.Device> mapped = devices.known(names);
                if (!mapped.keySet().containsAll(names)) {
                    mapped = createAwaited(all);
                }
                for (String volume : Set.copyOf(volumes)) {
                    String name = logical(volume);
                    ready(volume, name, all.get(name), mapped.get(name));
                }
            }
        } finally {
            names.forEach(awaited::remove);
        }
    }

    /** Gives all devices. What has failed here is tried again for each volume alone, so that no start fails another. */
    private Map<String, VolumeDevices.Device> createAwaited(Map<String, GroupMetadata.Volume> all) throws IOException {
        Map<String, VolumeDevices.Device> mapped = devices.all();
        Map<String, GroupMetadata.Volume> missing = new HashMap<>();
        for (String name : awaited) {
            GroupMetadata.Volume volume = all.get(name);
            if (volume != null && !mapped.containsKey(name)) {
                missing.put(name, volume);
            }
        }
        try {
            devices.create(missing);
        } catch (IOException e) {
            LOG.warn("not all of {} got their devices together: {}", missing.keySet(), e.getMessage());
        }
        return missing.isEmpty() ? mapped : devices.all();
    }

    /** @param asked what people call the logical volume */
    private void ready(
            String asked, String name, GroupMetadata.@Nullable Volume volume, VolumeDevices.@Nullable Device found)
            throws IOException {
        VolumeDevices.Device device = found;
        // That of a deleted volume. A request that is repeated under its key makes the name again, with other extents.
        if (device != null && (volume == null || !device.uuid().equals(volume.uuid()))) {
            close(name);
            device = null;
        }
        if (volume == null) {
            throw new IOException("there is no volume " + asked);
        }
        if (device == null) {
            devices.create(Map.of(name, volume));
            device = devices.all().get(name);
        }
        if (device == null) {
            throw new IOException("the device of volume " + asked + " has been removed just now");
        }
        if (device.bytes() < volume.bytes()) {
            devices.grow(name, volume);
        }
        devices.link(name, device);
        askedNanos.put(name, System.nanoTime());
    }

    /**
     * Gives the devices here what other hosts have added to their volumes. QEMU would read zeros beyond a device's end.
     * Volumes only grow and never move, so the size tells all.
     */
    public synchronized void catchUp() throws IOException {
        Map<String, GroupMetadata.Volume> all = lvm.metadata().volumes();
        for (Map.Entry<String, VolumeDevices.Device> each : devices.all().entrySet()) {
            GroupMetadata.Volume volume = all.get(each.getKey());
            VolumeDevices.Device device = each.getValue();
            if (volume != null && volume.uuid().equals(device.uuid()) && device.bytes() < volume.bytes()) {
                devices.grow(each.getKey(), volume);
            }
        }
    }

    /** See {@link MetadataArea#percent}. */
    int metadataPercent() {
        return lvm.metadataPercent();
    }

    /** Gives an opened thin draft room for a QCOW2 of so many bytes. Takes nothing unless the group has it all. */
    public void reserve(String draft, long imageBytes, long sizeBytes) throws IOException {
        if (thin) {
            keepAhead(logical(draft), imageBytes, sizeBytes, false);
        }
    }

    /**
     * Gives an opened thin volume its headroom again, or as much of it as the group has. Its guest may run.
     *
     * @param name of the logical volume
     * @param partly less than all will do
     * @throws IOException also when the group is full
     */
    void keepAhead(String name, long imageBytes, long sizeBytes, boolean partly) throws IOException {
        long least = imageBytes + headroom(sizeBytes);
        if (deviceBytes(folder.resolve(name)) >= least) {
            return;
        }
        // The host from which the guest has come may have extended it.
        catchUp();
        long has = lvm.sizes().getOrDefault(name, 0L);
        if (has >= least) {
            return;
        }
        long free = lvm.room().free();
        if (free == 0 || (has + free < least && !partly)) {
            throw new IOException("the SAN is full; delete volumes there, or move disks away");
        }
        lvm.extend(name, grown(has, least, sizeBytes, free));
        catchUp();
    }

    /** The size of a device, as this host's kernel has it. */
    public static long deviceBytes(Path device) throws IOException {
        try (FileChannel open = FileChannel.open(device)) {
            return open.size();
        }
    }

    /** Gives a thin volume that nobody has open its headroom. Its last guest may have ended while it waited for it. */
    void restoreHeadroom(String volume, long sizeBytes) throws IOException {
        if (thin) {
            keepAhead(logical(volume), imageBytes(open(volume), volume), sizeBytes, true);
        }
    }

    /** Makes sure that a thick volume can grow to this size, and take so many snapshots more. Its guest may run. */
    public void makeRoom(String volume, long sizeBytes, int moreSnapshots) throws IOException {
        if (thin) {
            return;
        }
        Path device = open(volume);
        JsonObject image = look("info", device, "");
        int snapshots =
                image.has("snapshots") ? image.getAsJsonArray("snapshots").size() : 0;
        long size = Math.max(sizeBytes, image.get("virtual-size").getAsLong());
        long needed = roomFor(size, snapshots + moreSnapshots);
        if (deviceBytes(device) < needed) {
            lvm.extend(logical(volume), needed);
            catchUp();
        }
    }

    /** How much of an opened device its QCOW2 takes. What lies beyond is left from other volumes. */
    public static long imageBytes(Path device, String volume) throws IOException {
        return look("check", device, KeyIds.of(volume)).get("image-end-offset").getAsLong();
    }

    private static JsonObject look(String verb, Path device, String keyId) throws IOException {
        String image = "driver=qcow2,file.driver=host_device,file.cache.direct=on,file.filename=" + device
                + (keyId.isEmpty() ? "" : ",encrypt.key-secret=" + keyId);
        // Exit code 3 means leaked clusters, which every crash leaves.
        String script = "\"$@\" || [ $? = 3 ]";
        String said = Tools.runWithKeys(List.of(
                "sh", "-c", script, "sh", "qemu-img", verb, "--force-share", "--output=json", "--image-opts", image));
        return JsonParser.parseString(said.substring(said.indexOf('{'), said.lastIndexOf('}') + 1))
                .getAsJsonObject();
    }

    /** Gives a draft the name of a volume. Fails if that is taken. */
    public void publish(String draft, String volume) throws IOException {
        close(logical(draft));
        lvm.rename(logical(draft), logical(volume));
    }

    /** Has {@link #tidy} remove what is left of a draft. */
    public void discard(String draft) {
        if (draftsInUse.remove(logical(draft))) {
            untidy.set(true);
        }
    }

    /**
     * Takes a volume's name away, and has {@link #tidy} free its room. Fails while this host has it open.
     *
     * @param erase its extents are zeroed before they are freed
     */
    public void delete(String volume, boolean erase) throws IOException {
        close(logical(volume));
        try {
            lvm.rename(logical(volume), logical(OF_DRAFT + UUID.randomUUID()) + (erase ? TO_ERASE : ""));
        } finally {
            untidy.set(true);
        }
    }

    /** See {@link VolumeDevices#remove}. */
    private synchronized void close(String name) throws IOException {
        if (devices.all().containsKey(name)) {
            devices.remove(name);
        }
        askedNanos.remove(name);
    }

    /** Watches the claims, ends idle devices, and removes the drafts that this machine has given up. */
    void tidy() throws IOException {
        lock.look();
        closeIdle();
        if (untidy.getAndSet(false)) {
            boolean done = false;
            try {
                done = removeDrafts();
            } finally {
                untidy.compareAndSet(false, !done);
            }
        }
    }

    private synchronized void closeIdle() throws IOException {
        long now = System.nanoTime();
        for (String name : devices.all().keySet()) {
            if (now - askedNanos.computeIfAbsent(name, _ -> now) > IDLE_NANOS && !draftsInUse.contains(name)) {
                askedNanos.put(name, now);
                if (!devices.isOpen(name)) {
                    close(name);
                }
            }
        }
    }

    /** True: none is left. */
    private boolean removeDrafts() throws IOException {
        boolean done = true;
        long deadline = System.nanoTime() + DISCARD_NANOS;
        for (String name : lvm.sizes().keySet()) {
            if (!discarded(name, deadline)) {
                done = false;
                continue;
            }
            synchronized (closedNanos) {
                if (!isGivenUp(name)) {
                    continue;
                }
                close(name);
                if (System.nanoTime() - closedNanos.computeIfAbsent(name, _ -> System.nanoTime())
                        < host.inFlightNanos()) {
                    done = false;
                    continue;
                }
                lvm.remove(name);
                erasedBytes.remove(name);
                closedNanos.remove(name);
            }
        }
        return done;
    }

    /** Gives the blocks of a draft that was given up back to the array. False: the next round goes on. */
    private boolean discarded(String name, long deadlineNanos) throws IOException {
        do {
            synchronized (closedNanos) {
                if (!isGivenUp(name) || closedNanos.containsKey(name) || (eraseStep(name) && discardStep(name))) {
                    discards.remove(name);
                    return true;
                }
            }
            Tools.pause(DISCARD_PAUSE_NANOS);
        } while (System.nanoTime() - deadlineNanos < 0);
        return false;
    }

    /** True: nothing is left to be zeroed. A failure keeps the extents from other volumes until a later round. */
    private boolean eraseStep(String name) throws IOException {
        if (!name.endsWith(TO_ERASE)) {
            return true;
        }
        long done = erasedBytes.getOrDefault(name, 0L);
        openGivenUp(name);
        long next = Discards.zeroStep(folder.resolve(name), done);
        erasedBytes.put(name, next);
        return next == done;
    }

    /** True: no step follows. What is left out only costs room in the array. */
    private boolean discardStep(String name) {
        try {
            if (!discards.containsKey(name)) {
                if (!Discards.takenBy(lun.find()) || isNearlyFull()) {
                    return true;
                }
                // A device that was left here may have other extents than the volume.
                close(name);
            }
            openGivenUp(name);
            return discards.computeIfAbsent(name, _ -> new Discards()).step(folder.resolve(name));
        } catch (IOException e) {
            LOG.warn("the array is not told that {} is free: {}", name, e.getMessage());
            return true;
        }
    }

    private synchronized void openGivenUp(String name) throws IOException {
        ready(name, name, lvm.metadata().volumes().get(name), devices.all().get(name));
    }

    /** Guests may be waiting for the extents then. */
    private boolean isNearlyFull() throws IOException {
        Lvm.Room room = lvm.room();
        return room.free() < room.capacity() / SCARCE_SHARE;
    }

    private boolean isGivenUp(String name) {
        return name.startsWith(ownDrafts) && !draftsInUse.contains(name);
    }
}
