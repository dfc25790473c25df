package io.holdfast.agent.lease;

import io.holdfast.agent.system.LibC;
import io.holdfast.agent.system.StorageFullException;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.LeaseHeader;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A lease area in a file of a shared directory, or on a shared block device, by O_DIRECT. The C library's calls are
 * used rather than {@code FileChannel}, whose direct mode demands the file system's block size (4096) where disks take
 * the 512 of an ownership record.
 *
 * <p>The descriptor of a shared path stays open while it works, because the guests' descriptors lead to the same file
 * system. After an error the path is opened anew, and may lead elsewhere by then. So the header must show the
 * datastore.
 */
public final class FileLeaseArea implements LeaseArea {
    public static final String FILE_NAME = ".holdfast-leases";
    private static final int CHUNK = 1 << 16;
    private static final int CLOSED = -1;

    /** On the LUN of a SAN, the area begins here. LVM keeps that part free, so a lease needs no LVM. */
    public static final long SAN_OFFSET = 16L << 20;

    /** Finds the file or device. */
    public interface Place {
        Path find() throws IOException;
    }

    private final String location;
    private final Place place;
    private final long base;
    /** Empty: the place always leads to the same bytes, so it is neither checked nor opened anew. */
    private final String datastoreId;

    /** It is opened for writing only by the first write, because udev probes a LUN whenever a writer closes it. */
    private final boolean onLun;

    private final Arena arena = Arena.ofShared();
    private final MemorySegment buffer = arena.allocate(CHUNK, LeaseAreaLayout.SECTOR_BYTES);
    private int descriptor = CLOSED;
    private boolean writable;
    private boolean reopened;
    private boolean headerChecked;
    private volatile boolean outdated;

    /** {@code location}: a directory or block device that every host sees under the same path. */
    public FileLeaseArea(Path location) {
        this(location, "");
    }

    /** The area of this datastore, which outlasts a new mount of its location. */
    public FileLeaseArea(Path location, String datastoreId) {
        this(location.toString(), () -> file(location), 0, datastoreId, false);
    }

    /** An area that begins {@code base} bytes into a LUN; {@code location} names it in errors. */
    public FileLeaseArea(String location, Place place, long base) {
        this(location, place, base, "", true);
    }

    private FileLeaseArea(String location, Place place, long base, String datastoreId, boolean onLun) {
        this.datastoreId = datastoreId;
        this.onLun = onLun;
        this.location = location;
        this.place = place;
        this.base = base;
    }

    /** What holds the leases of a shared location: a file in the directory, or the device itself. */
    public static Path file(Path location) {
        return Files.isDirectory(location) ? location.resolve(FILE_NAME) : location;
    }

    /**
     * Makes the file of a shared directory when it's missing; the directory itself must be there, or the storage isn't
     * mounted.
     */
    public static void create(Path location) throws IOException {
        if (!Files.exists(location)) {
            throw new IOException("asked to lay out a lease area at " + location
                    + ", which does not exist on this host; mount the shared storage there");
        }
        if (!Files.isDirectory(location)) {
            return;
        }
        int file = LibC.open(location.resolve(FILE_NAME).toString(), LibC.O_RDWR | LibC.O_CREAT);
        try {
            LibC.truncate(file, LeaseAreaLayout.AREA_BYTES);
            LibC.fsync(file);
        } finally {
            LibC.close(file);
        }
    }

    @Override
    public void followAddress() {
        outdated = true;
    }

    private void dropIfOutdated() {
        if (outdated) {
            outdated = false;
            drop();
        }
    }

    @Override
    public synchronized byte[] read(long offset, int length) throws IOException {
        dropIfOutdated();
        if (descriptor != CLOSED) {
            try {
                return readOnce(offset, length);
            } catch (IOException e) {
                // An idle descriptor learns only now that it went stale long ago.
                if (descriptor != CLOSED) {
                    throw e;
                }
            }
        }
        return readOnce(offset, length);
    }

    private byte[] readOnce(long offset, int length) throws IOException {
        try {
            if (reopened) {
                checkHeader(offset);
            }
            return bytes(offset, length);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private byte[] bytes(long offset, int length) throws IOException {
        byte[] bytes = new byte[length];
        for (int done = 0; done < length; done += CHUNK) {
            int part = Math.min(CHUNK, length - done);
            transferred(part, offset + done, "read", LibC.pread(opened(!onLun), buffer, part, base + offset + done));
            MemorySegment.copy(buffer, ValueLayout.JAVA_BYTE, 0, bytes, done, part);
        }
        return bytes;
    }

    @Override
    public synchronized void write(long offset, byte[] data, Durability durability) throws IOException {
        if (data.length > CHUNK) {
            throw new IllegalArgumentException("a record of " + data.length + " bytes, at most " + CHUNK);
        }
        dropIfOutdated();
        try {
            checkHeader(offset);
            MemorySegment.copy(data, 0, buffer, ValueLayout.JAVA_BYTE, 0, data.length);
            transferred(data.length, offset, "write", LibC.pwrite(opened(true), buffer, data.length, base + offset));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** Once for each descriptor, before anything but the header itself is touched. */
    private void checkHeader(long offset) throws IOException {
        if (headerChecked || datastoreId.isEmpty() || offset == LeaseAreaLayout.HEADER_OFFSET) {
            return;
        }
        byte[] sector = bytes(LeaseAreaLayout.HEADER_OFFSET, LeaseAreaLayout.SECTOR_BYTES);
        if (!(LeaseHeader.decode(sector) instanceof Decoded.Present<LeaseHeader>(LeaseHeader header))
                || !header.datastoreId().equals(datastoreId)) {
            throw new IOException(location + " does not hold the lease area of datastore " + datastoreId
                    + "; mount the right storage there");
        }
        headerChecked = true;
    }

    private IOException failed(IOException cause) {
        if (cause instanceof LibC.NativeException e && (e.errno() == LibC.ENOSPC || e.errno() == LibC.EDQUOT)) {
            return new StorageFullException(location + " is full (" + e.getMessage() + "); make room there");
        }
        drop();
        return cause;
    }

    private void drop() {
        if (!datastoreId.isEmpty() && descriptor != CLOSED) {
            LibC.close(descriptor);
            descriptor = CLOSED;
            reopened = true;
            headerChecked = false;
        }
    }

    private void transferred(int asked, long offset, String what, long done) throws IOException {
        if (done != asked) {
            throw new IOException("asked to " + what + " " + asked + " bytes at " + offset + " of " + location
                    + ", got " + done + "; the area is smaller than " + LeaseAreaLayout.AREA_BYTES + " bytes");
        }
    }

    private int opened(boolean forWriting) throws IOException {
        if (!arena.scope().isAlive()) {
            throw new IOException("the lease area of " + location + " has been closed");
        }
        if (descriptor == CLOSED || (forWriting && !writable)) {
            // Looked up anew each time: the storage may be mounted after this process has started.
            int fresh =
                    LibC.openDirect(place.find().toString(), forWriting ? LibC.O_RDWR | LibC.O_DSYNC : LibC.O_RDONLY);
            if (descriptor != CLOSED) {
                LibC.close(descriptor);
            }
            descriptor = fresh;
            writable = forWriting;
        }
        return descriptor;
    }

    @Override
    public synchronized void close() {
        if (descriptor != CLOSED) {
            LibC.close(descriptor);
            descriptor = CLOSED;
        }
        if (arena.scope().isAlive()) {
            arena.close();
        }
    }
}
