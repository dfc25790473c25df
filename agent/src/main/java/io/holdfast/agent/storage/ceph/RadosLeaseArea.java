package io.holdfast.agent.storage.ceph;

import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.protocol.agent.CephPool;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A lease area in RADOS objects of a Ceph pool. They are no RBD image, so no VM can get them as a disk. */
final class RadosLeaseArea implements LeaseArea {
    /** Sixteen slots. An OSD carries out the writes to one object one after another. */
    private static final int OBJECT_BYTES = 1 << 16;

    /** An idle client hears of no new OSD map. Its next request, as for a failover, would wait for a dead OSD. */
    private static final long IDLE_NANOS = 10_000_000_000L;

    private final CephPool pool;
    private final String hostId;
    private final int timeoutSeconds;
    private @Nullable Rados rados;
    private boolean addressRecorded;
    private long usedNanos = System.nanoTime();

    RadosLeaseArea(CephPool pool, String hostId, int timeoutSeconds) {
        this.pool = pool;
        this.hostId = hostId;
        this.timeoutSeconds = timeoutSeconds;
    }

    @Override
    public synchronized byte[] read(long offset, int length) throws IOException {
        if (System.nanoTime() - usedNanos > IDLE_NANOS) {
            close();
        }
        ByteBuffer bytes = ByteBuffer.allocate(length);
        try {
            while (bytes.hasRemaining()) {
                long at = offset + bytes.position();
                int within = (int) (at % OBJECT_BYTES);
                bytes.put(connected().read(object(at), within, Math.min(bytes.remaining(), OBJECT_BYTES - within)));
            }
            usedNanos = System.nanoTime();
            return bytes.array();
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    @Override
    public synchronized void write(long offset, byte[] data, Durability durability) throws IOException {
        if (offset % OBJECT_BYTES + data.length > OBJECT_BYTES) {
            throw new IllegalArgumentException("a record at " + offset + " would lie in two objects");
        }
        long slot = Math.floorDiv(offset - LeaseAreaLayout.slotOffset(0), LeaseAreaLayout.SECTOR_BYTES);
        try {
            if (!addressRecorded && slot >= 0 && slot < LeaseAreaLayout.SLOTS && !ofAnotherHost(data)) {
                HostAddresses.record(connected(), hostId, (int) slot);
                addressRecorded = true;
            }
            connected().write(object(offset), offset % OBJECT_BYTES, data);
            usedNanos = System.nanoTime();
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** An import ends the leases of former hosts. */
    private boolean ofAnotherHost(byte[] slot) {
        return HostSlot.decode(slot) instanceof Decoded.Present<HostSlot>(HostSlot found)
                && !found.hostId().equals(hostId);
    }

    @Override
    public synchronized void unlay() throws IOException {
        connected().remove(object(LeaseAreaLayout.HEADER_OFFSET));
    }

    private static String object(long offset) {
        return "holdfast.leases." + offset / OBJECT_BYTES;
    }

    private Rados connected() throws IOException {
        Rados open = rados;
        if (open == null) {
            open = Rados.connect(pool, timeoutSeconds);
            open.writeEvenIfFull();
            rados = open;
        }
        return open;
    }

    @Override
    public synchronized void close() {
        if (rados != null) {
            rados.close();
        }
        rados = null;
        addressRecorded = false;
    }
}
