package io.holdfast.agent.storage.ceph;

import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.system.Foreign;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** One RBD image, opened without becoming one of its clients. The static methods work on a pool's list of images. */
public final class RbdImage implements AutoCloseable {
    private static final long EXCLUSIVE_LOCK = 4;
    /** Ceph's defaults: layering, exclusive-lock, object-map, fast-diff and deep-flatten. */
    private static final long FEATURES = 61;

    /** Layering and deep-flatten. The others need the lock, which a dead member would keep from its partners. */
    private static final long SHARED_FEATURES = 33;

    private static final String LOCK = "rbd_lock";
    private static final int TOO_SMALL = -34;
    private static final int EXISTS = -17;
    private static final String CLONED_SNAPSHOT = "base-of-clones";
    private static final long TEXT_BYTES = 4096;
    private static final int MOST_ENTRIES = 512;
    /** Of rbd_image_watcher_t, which begins with its address, and of rbd_snap_info_t, which ends with its name. */
    private static final long ENTRY_BYTES = 24;

    private static final long SNAPSHOT_NAME_AT = 16;
    // Of rbd_snap_namespace_type_t. Ceph itself removes the other kinds, such as those of mirroring, with the image.
    private static final int USER_SNAPSHOT = 0;
    private static final int GROUP_SNAPSHOT = 1;

    private static final long ANSWER_MILLIS = 3000;

    private record Lock(String client, String cookie, String address) {}

    private final Rados rados;
    private final String name;
    private final MemorySegment image;
    private final Arena arena = Arena.ofAuto();

    /** @throws IOException there is no such image */
    public RbdImage(Rados rados, String name) throws IOException {
        this(rados, name, "rbd_open_read_only");
    }

    private RbdImage(Rados rados, String name, String function) throws IOException {
        this.rados = rados;
        this.name = name;
        try (Arena opening = Arena.ofConfined()) {
            MemorySegment made = opening.allocate(ValueLayout.ADDRESS);
            rados.check("open image " + name, LibCeph.call(function, rados.io(), name, made, MemorySegment.NULL));
            image = made.get(ValueLayout.ADDRESS, 0);
        }
    }

    public static List<String> names(Rados rados) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment size = arena.allocateFrom(ValueLayout.JAVA_LONG, TEXT_BYTES);
            while (true) {
                MemorySegment names = arena.allocate(size.get(ValueLayout.JAVA_LONG, 0));
                int result = LibCeph.call("rbd_list", rados.io(), names, size);
                if (result != TOO_SMALL) {
                    rados.check("list the images", result);
                    return LibCeph.strings(names, result);
                }
            }
        }
    }

    /** Makes a thin image. */
    public static void create(Rados rados, String name, long sizeBytes, boolean shared) throws IOException {
        // A removal passes through this object, and a pool that is full by then could not create it.
        rados.write("rbd_trash", 0, new byte[0]);
        try (Arena arena = Arena.ofConfined()) {
            rados.check(
                    "create image " + name,
                    LibCeph.call(
                            "rbd_create2",
                            rados.io(),
                            name,
                            sizeBytes,
                            shared ? SHARED_FEATURES : FEATURES,
                            arena.allocate(ValueLayout.JAVA_INT)));
        }
    }

    /**
     * Makes an image that reads from its parent until it is written. The parent must never change.
     *
     * @return false: the parent is too large, or lacks one of our features
     */
    static boolean createClone(Rados rados, String parent, String name, long sizeBytes) throws IOException {
        try (RbdImage open = new RbdImage(rados, parent)) {
            if (open.sizeBytes() > sizeBytes || (open.number("rbd_get_features") & FEATURES) != FEATURES) {
                return false;
            }
        }
        int result = cloneSnapshot(rados, parent, name);
        if (result == Rados.NOT_FOUND) {
            try (RbdImage open = new RbdImage(rados, parent, "rbd_open")) {
                int taken = LibCeph.call("rbd_snap_create", open.image, CLONED_SNAPSHOT);
                rados.check("take a snapshot of " + parent, taken == EXISTS ? 0 : taken);
            }
            result = cloneSnapshot(rados, parent, name);
        }
        rados.check("clone image " + parent, result);
        try (RbdImage open = new RbdImage(rados, name, "rbd_open")) {
            if (open.sizeBytes() < sizeBytes) {
                rados.check("grow image " + name, LibCeph.call("rbd_resize", open.image, sizeBytes));
            }
        }
        return true;
    }

    private static int cloneSnapshot(Rados rados, String parent, String name) {
        try (Arena arena = Arena.ofConfined()) {
            return LibCeph.call(
                    "rbd_clone",
                    rados.io(),
                    parent,
                    CLONED_SNAPSHOT,
                    rados.io(),
                    name,
                    FEATURES,
                    arena.allocate(ValueLayout.JAVA_INT));
        }
    }

    /** Writes the first bytes of an image that no guest has yet. */
    static void writeHeader(Rados rados, String name, byte[] header) throws IOException {
        try (RbdImage open = new RbdImage(rados, name, "rbd_open");
                Arena arena = Arena.ofConfined()) {
            MemorySegment data = arena.allocateFrom(ValueLayout.JAVA_BYTE, header);
            rados.check("write image " + name, LibCeph.call("rbd_write", open.image, 0L, data.byteSize(), data));
            rados.check("write image " + name, LibCeph.call("rbd_flush", open.image));
        }
    }

    /** Fails if the new name is taken. */
    public static void rename(Rados rados, String from, String to) throws IOException {
        rados.check("name image " + to, LibCeph.call("rbd_rename", rados.io(), from, to));
    }

    /**
     * Removes an image with its snapshots. Fails while a living client has it open. One that has clones waits in Ceph's
     * trash, and goes with the last of them.
     */
    public static void remove(Rados rados, String name) throws IOException {
        if (opens(rados, name)) {
            try (RbdImage image = new RbdImage(rados, name)) {
                if (image.clientAnswers()) {
                    throw new IOException("image " + name + " is in use");
                }
                image.checkNoStranger();
                image.evictClients();
            }
            try (RbdImage image = new RbdImage(rados, name, "rbd_open")) {
                image.removeSnapshots();
            }
        }
        int result = LibCeph.call("rbd_remove", rados.io(), name);

        if (result != Rados.NOT_FOUND) {
            rados.check("remove image " + name, result);
        } else if (opens(rados, name)) {
            // Librbd hides that the move to the trash has failed, and then misses the image there.
            throw new IOException("Ceph has not removed image " + name + "; if pool " + rados.pool()
                    + " is full, first raise its quota or add a disk");
        }
    }

    /** A creation or a removal that broke off can leave a name without an image. */
    private static boolean opens(Rados rados, String name) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment made = arena.allocate(ValueLayout.ADDRESS);
            int result = LibCeph.call("rbd_open_read_only", rados.io(), name, made, MemorySegment.NULL);
            if (result == Rados.NOT_FOUND) {
                return false;
            }
            rados.check("open image " + name, result);
            LibCeph.call("rbd_close", made.get(ValueLayout.ADDRESS, 0));
            return true;
        }
    }

    /**
     * A silent client on a host is a killed QEMU, because the manager deletes no volume that a run uses. A client
     * elsewhere may only be slow, and an eviction would cost it all its other images too.
     */
    private void checkNoStranger() throws IOException {
        Set<String> hosts = HostAddresses.all(rados);
        for (String watcher : watchers()) {
            if (!hosts.contains(Rados.addressOf(watcher))) {
                throw new IOException(
                        "image " + name + " is in use by " + watcher + "; end that client, and try again after 30 s");
            }
        }
    }

    /** Looks at all before the first one goes. */
    private void removeSnapshots() throws IOException {
        MemorySegment entries = arena.allocate(MOST_ENTRIES * ENTRY_BYTES, Long.BYTES);
        int count =
                LibCeph.call("rbd_snap_list", image, entries, arena.allocateFrom(ValueLayout.JAVA_INT, MOST_ENTRIES));
        rados.check("list the snapshots of " + name, count);
        List<String> snapshots = texts(entries, count, SNAPSHOT_NAME_AT);
        long[] ids = IntStream.range(0, count)
                .mapToLong(index -> entries.get(ValueLayout.JAVA_LONG, index * ENTRY_BYTES))
                .toArray();
        LibCeph.call("rbd_snap_list_end", entries);
        List<String> removable = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            String snapshot = snapshots.get(index);
            int kind = ofSnapshot("rbd_snap_get_namespace_type", ids[index]);
            if (kind == GROUP_SNAPSHOT) {
                throw new IOException("image " + name
                        + " has a snapshot of its group; first take it out with rbd group image remove");
            }
            if (kind == USER_SNAPSHOT) {
                if (ofSnapshot("rbd_snap_is_protected", snapshot) != 0) {
                    throw new IOException("image " + name + " has a protected snapshot; first type: rbd snap unprotect "
                            + rados.pool() + "/" + name + "@" + snapshot);
                }
                removable.add(snapshot);
            }
        }
        for (String snapshot : removable) {
            rados.check("remove snapshot " + snapshot, LibCeph.call("rbd_snap_remove", image, snapshot));
        }
    }

    private int ofSnapshot(String function, Object idOrName) throws IOException {
        MemorySegment value = arena.allocate(ValueLayout.JAVA_INT);
        rados.check("read a snapshot of " + name, LibCeph.call(function, image, idOrName, value));
        return value.get(ValueLayout.JAVA_INT, 0);
    }

    /** Gives fewer bytes at the end of the image. */
    public byte[] read(long offset, long length) throws IOException {
        try (Arena reading = Arena.ofConfined()) {
            MemorySegment data = reading.allocate(length);
            int count = LibCeph.call("rbd_read", image, offset, length, data);
            rados.check("read image " + name, count);
            return data.asSlice(0, count).toArray(ValueLayout.JAVA_BYTE);
        }
    }

    public long sizeBytes() throws IOException {
        return number("rbd_get_size");
    }

    /** What a guest sees of it. */
    long diskBytes() throws IOException {
        return sizeBytes() - Encryption.headerBytes(name);
    }

    /** Throws if a living client writes to the image, or if its writers could not be found. */
    public void checkFree() throws IOException {
        checkLocking();
        if (!locks().isEmpty() && clientAnswers()) {
            throw new IOException("image " + name + " is in use");
        }
    }

    /** With this feature every writer names itself in the image's lock before its first write. */
    public void checkLocking() throws IOException {
        if ((number("rbd_get_features") & EXCLUSIVE_LOCK) == 0) {
            throw new IOException("image " + name + " has no lock; if no VMs share it, type: rbd feature enable "
                    + rados.pool() + "/" + name + " exclusive-lock");
        }
    }

    /** Throws unless several clients can write side by side. */
    void checkShareable() throws IOException {
        if ((number("rbd_get_features") & EXCLUSIVE_LOCK) != 0) {
            throw new IOException("image " + name
                    + " has an exclusive lock, so it can't be shared; while no VM uses it, type: rbd feature disable "
                    + rados.pool() + "/" + name + " object-map fast-diff exclusive-lock");
        }
    }

    /**
     * Blocklists every client that has the image open or locked, and then breaks the lock. A client that connects
     * afterwards brings that OSD map to each object that it touches, so no older write can land after its own.
     */
    public void evictClients() throws IOException {
        List<Lock> locks = locks();
        Set<String> clients = new TreeSet<>(watchers());
        locks.forEach(lock -> clients.add(lock.address()));
        for (String client : clients) {
            Blocklist.evict(rados, client);
        }
        rados.awaitLatestMap();
        for (Lock lock : locks) {
            int result = LibCeph.call("rados_break_lock", rados.io(), header(), LOCK, lock.client(), lock.cookie());
            if (result != Rados.NOT_FOUND) {
                rados.check("break the lock of " + name, result);
            }
        }
    }

    /** Ceph lists a killed client for 30 s more. An empty notification is harmless, and only a living one answers. */
    private boolean clientAnswers() throws IOException {
        MemorySegment reply = arena.allocate(ValueLayout.ADDRESS);
        MemorySegment length = arena.allocate(ValueLayout.JAVA_LONG);
        int result = LibCeph.call("rados_notify2", rados.io(), header(), "", 0, ANSWER_MILLIS, reply, length);
        byte[] answers = Rados.bytes(reply, length);
        if (result != Rados.TIMED_OUT || answers.length == 0) {
            rados.check("ask the clients of " + name, result);
        }
        // The reply begins with the number of answers.
        return answers.length > 0 && ByteBuffer.wrap(answers).getInt() != 0;
    }

    List<String> watchers() throws IOException {
        MemorySegment entries = arena.allocate(MOST_ENTRIES * ENTRY_BYTES, Long.BYTES);
        MemorySegment size = arena.allocateFrom(ValueLayout.JAVA_LONG, MOST_ENTRIES);
        rados.check("list the clients of " + name, LibCeph.call("rbd_watchers_list", image, entries, size));
        long count = size.get(ValueLayout.JAVA_LONG, 0);
        List<String> addresses = texts(entries, (int) count, 0);
        LibCeph.call("rbd_watchers_list_cleanup", entries, count);
        return addresses;
    }

    private static List<String> texts(MemorySegment entries, int count, long at) {
        return IntStream.range(0, count)
                .mapToObj(index -> Foreign.string(entries.get(ValueLayout.ADDRESS, index * ENTRY_BYTES + at)))
                .toList();
    }

    private List<Lock> locks() throws IOException {
        MemorySegment clients = arena.allocate(TEXT_BYTES);
        MemorySegment cookies = arena.allocate(TEXT_BYTES);
        MemorySegment addresses = arena.allocate(TEXT_BYTES);
        int count = LibCeph.call(
                "rados_list_lockers",
                rados.io(),
                header(),
                LOCK,
                arena.allocate(ValueLayout.JAVA_INT),
                arena.allocate(TEXT_BYTES),
                room(),
                clients,
                room(),
                cookies,
                room(),
                addresses,
                room());
        rados.check("read the lock of " + name, count);
        return IntStream.range(0, count)
                .mapToObj(index -> new Lock(
                        LibCeph.strings(clients, TEXT_BYTES).get(index),
                        LibCeph.strings(cookies, TEXT_BYTES).get(index),
                        LibCeph.strings(addresses, TEXT_BYTES).get(index)))
                .toList();
    }

    private MemorySegment room() {
        return arena.allocateFrom(ValueLayout.JAVA_LONG, TEXT_BYTES);
    }

    /** The object that clients watch and lock. */
    String header() throws IOException {
        MemorySegment id = arena.allocate(TEXT_BYTES);
        rados.check("read the id of " + name, LibCeph.call("rbd_get_id", image, id, TEXT_BYTES));
        return "rbd_header." + id.getString(0);
    }

    private long number(String function) throws IOException {
        MemorySegment value = arena.allocate(ValueLayout.JAVA_LONG);
        rados.check("read image " + name, LibCeph.call(function, image, value));
        return value.get(ValueLayout.JAVA_LONG, 0);
    }

    @Override
    public void close() {
        LibCeph.call("rbd_close", image);
    }
}
