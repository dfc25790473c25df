package io.holdfast.agent.libvirt;

import io.holdfast.agent.system.Foreign;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/**
 * Tells whether libvirtd answers, by a connection that carries no calls. When a keepalive ends a connection on which
 * two threads wait, libvirt 9 uses the first one's stack after it has returned, and the process crashes.
 */
final class Keepalive {
    private static final int SECONDS = 2;
    private static final int COUNT = 5;

    private final String uri;
    private final MemorySegment closedStub;
    private MemorySegment connection = MemorySegment.NULL;

    Keepalive(String uri, MemorySegment closedStub) {
        this.uri = uri;
        this.closedStub = closedStub;
    }

    /** Dials anew, and waits for as long as the daemon stands still. False: there is no daemon. */
    boolean open() throws Throwable {
        MemorySegment opened;
        try (Arena arena = Arena.ofConfined()) {
            opened = (MemorySegment) LibVirt.OPEN.invokeExact(arena.allocateFrom(uri));
        }
        if (opened.address() == 0) {
            return false;
        }
        int ignored =
                (int) LibVirt.REGISTER_CLOSE.invokeExact(opened, closedStub, MemorySegment.NULL, MemorySegment.NULL);
        ignored = (int) LibVirt.SET_KEEPALIVE.invokeExact(opened, SECONDS, COUNT);
        MemorySegment former;
        synchronized (this) {
            former = connection;
            connection = opened;
        }
        if (former.address() != 0) {
            ignored = (int) LibVirt.UNREGISTER_CLOSE.invokeExact(former, closedStub);
            ignored = (int) LibVirt.CLOSE.invokeExact(former);
        }
        return true;
    }

    /** Never waits. */
    synchronized boolean answered() {
        try {
            return connection.address() != 0 && (int) LibVirt.IS_ALIVE.invokeExact(connection) == 1;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }
}
