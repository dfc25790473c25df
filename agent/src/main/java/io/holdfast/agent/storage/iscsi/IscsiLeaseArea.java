package io.holdfast.agent.storage.iscsi;

import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.system.Foreign;
import io.holdfast.agent.system.StorageFullException;
import io.holdfast.protocol.agent.Iscsi;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * A lease area on an iSCSI LUN by libiscsi, in user space: a hung path never leaves this thread in the kernel's D
 * state. On any error or time-out the context is destroyed with its queue discarded, and the next use connects anew.
 *
 * <p>libiscsi looks at its time-outs once a second, so an access takes up to {@code timeoutSeconds} + 1; a connection
 * to nowhere up to 3 s.
 */
public final class IscsiLeaseArea implements LeaseArea {
    private static final int CHUNK = 1 << 16;
    private static final long IOVEC_BYTES = 16;
    /** A request that fails sooner was refused, and did not time out. */
    private static final long RESET_NANOS = 500_000_000;
    /** The additional sense code of a thin LUN without room, as libiscsi prints it. */
    private static final String SPACE_ALLOCATION_FAILED = "(0x2707)";

    /**
     * The target answered with news instead of doing the command. Mostly the news is "LUNs have changed" (a unit
     * attention), so the command is sent once more.
     */
    private static final class CheckCondition extends IOException {
        CheckCondition(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    private final IscsiSession session;
    private final int lun;
    private final Arena arena = Arena.ofShared();
    private final MemorySegment buffer = arena.allocate(CHUNK, LeaseAreaLayout.SECTOR_BYTES);
    private int blockBytes;

    public IscsiLeaseArea(Iscsi iscsi, String initiator, int timeoutSeconds) {
        lun = iscsi.getLeaseLun();
        session = new IscsiSession(iscsi, lun, initiator, timeoutSeconds);
    }

    @Override
    public synchronized byte[] read(long offset, int length) throws IOException {
        byte[] bytes = new byte[length];
        for (int done = 0; done < length; done += CHUNK) {
            int part = Math.min(CHUNK, length - done);
            boolean connected = session.connected();
            long begun = System.nanoTime();
            try {
                readChunk(offset + done, part);
            } catch (CheckCondition told) {
                readChunk(offset + done, part);
            } catch (IOException e) {
                // An idle session learns only now that its server has restarted.
                if (!connected || System.nanoTime() - begun > RESET_NANOS) {
                    throw e;
                }
                readChunk(offset + done, part);
            }
            MemorySegment.copy(buffer, ValueLayout.JAVA_BYTE, 0, bytes, done, part);
        }
        return bytes;
    }

    private void readChunk(long offset, int length) throws IOException {
        int block = block(offset, length);
        try (Arena call = Arena.ofConfined()) {
            MemorySegment vector = call.allocate(IOVEC_BYTES, 8);
            vector.set(ValueLayout.ADDRESS, 0, buffer);
            vector.set(ValueLayout.JAVA_LONG, 8, length);
            MemorySegment task = (MemorySegment) LibIscsi.READ.invokeExact(
                    session.context(), lun, block, length, blockBytes, 0, 0, 0, 0, 0, vector, 1);
            finish(task, "read " + length + " bytes at " + offset);
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    @Override
    public synchronized void write(long offset, byte[] data, Durability durability) throws IOException {
        try {
            writeOnce(offset, data, durability);
        } catch (CheckCondition told) {
            writeOnce(offset, data, durability);
        }
    }

    private void writeOnce(long offset, byte[] data, Durability durability) throws IOException {
        int block = block(offset, data.length);
        MemorySegment.copy(data, 0, buffer, ValueLayout.JAVA_BYTE, 0, data.length);
        int forceUnitAccess = durability == Durability.FLUSHED ? 1 : 0;
        try {
            MemorySegment task = (MemorySegment) LibIscsi.WRITE.invokeExact(
                    session.context(), lun, block, buffer, data.length, blockBytes, 0, 0, forceUnitAccess, 0, 0);
            finish(task, "write " + data.length + " bytes at " + offset);
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    private int block(long offset, int length) throws IOException {
        if (!session.connected()) {
            connect();
        }
        if (offset % blockBytes != 0 || length % blockBytes != 0) {
            throw new IOException("asked for " + length + " bytes at " + offset + " of " + session.name()
                    + ", whose blocks are " + blockBytes + " bytes; use a LUN with 512-byte blocks for the lease area");
        }
        return (int) (offset / blockBytes);
    }

    private void finish(MemorySegment task, String what) throws Throwable {
        if (task.address() == 0) {
            throw session.broken(what, session.error());
        }
        int status = (int) LibIscsi.TASK_STATUS.invokeExact(task, MemorySegment.NULL);
        String error = status == LibIscsi.STATUS_GOOD ? "" : "status " + status + " " + session.error();
        LibIscsi.FREE_TASK.invokeExact(task);
        if (status == LibIscsi.STATUS_CHECK_CONDITION && error.contains(SPACE_ALLOCATION_FAILED)) {
            throw new StorageFullException("the array has no room for " + session.name() + "; make room there");
        }
        if (status == LibIscsi.STATUS_CHECK_CONDITION) {
            throw new CheckCondition(session.broken(what, error));
        }
        if (status != LibIscsi.STATUS_GOOD) {
            throw session.broken(what, error);
        }
    }

    private void connect() throws IOException {
        session.connect();
        try {
            blockBytes = capacity();
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    /** Checks the LUN's size and gives its block size. */
    private int capacity() throws Throwable {
        MemorySegment task = (MemorySegment) LibIscsi.READ_CAPACITY.invokeExact(session.context(), lun, 0, 0);
        if (task.address() == 0) {
            throw session.broken("read the capacity", session.error());
        }
        int status = (int) LibIscsi.TASK_STATUS.invokeExact(task, MemorySegment.NULL);
        MemorySegment capacity = status == LibIscsi.STATUS_GOOD
                ? (MemorySegment) LibIscsi.UNMARSHALL.invokeExact(task)
                : MemorySegment.NULL;
        boolean good = capacity.address() != 0;
        MemorySegment numbers = good ? capacity.reinterpret(LibIscsi.CAPACITY_BYTES) : capacity;
        long blocks = good ? Integer.toUnsignedLong(numbers.get(ValueLayout.JAVA_INT, 0)) + 1 : 0;
        int size = good ? numbers.get(ValueLayout.JAVA_INT, 4) : 0;
        LibIscsi.FREE_TASK.invokeExact(task);
        if (!good) {
            throw session.broken("read the capacity", "status " + status);
        }
        if (blocks * size < LeaseAreaLayout.AREA_BYTES) {
            throw session.broken(
                    "use it as a lease area",
                    "it has " + blocks * size + " bytes, " + LeaseAreaLayout.AREA_BYTES + " are needed");
        }
        return size;
    }

    @Override
    public synchronized void close() {
        session.close();
        if (arena.scope().isAlive()) {
            arena.close();
        }
    }
}
