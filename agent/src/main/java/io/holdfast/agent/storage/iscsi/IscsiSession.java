package io.holdfast.agent.storage.iscsi;

import io.holdfast.agent.system.Foreign;
import io.holdfast.agent.system.LibC;
import io.holdfast.protocol.agent.Iscsi;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/** A session of libiscsi with one LUN. It never connects again by itself. One thread at a time uses it. */
public final class IscsiSession implements AutoCloseable {
    private static final int SYN_RETRIES = 1;

    private final Iscsi iscsi;
    private final int lun;
    private final String initiator;
    private final int timeoutSeconds;
    private MemorySegment context = MemorySegment.NULL;

    /** Does not connect yet. */
    public IscsiSession(Iscsi iscsi, int lun, String initiator, int timeoutSeconds) {
        this.iscsi = iscsi;
        this.lun = lun;
        this.initiator = initiator;
        this.timeoutSeconds = timeoutSeconds;
    }

    /** Logs in. */
    public void connect() throws IOException {
        try (Arena call = Arena.ofConfined()) {
            context = (MemorySegment) LibIscsi.CREATE.invokeExact(call.allocateFrom(initiator));
            if (context.address() == 0) {
                throw new IOException("libiscsi refuses the initiator name " + initiator);
            }
            int result = (int) LibIscsi.SET_TARGET.invokeExact(context, call.allocateFrom(iscsi.getTarget()));
            if (!iscsi.getChapUser().isEmpty()) {
                result |= (int) LibIscsi.SET_CHAP.invokeExact(
                        context, call.allocateFrom(iscsi.getChapUser()), call.allocateFrom(iscsi.getChapPassword()));
            }
            result |= (int) LibIscsi.SET_SESSION_TYPE.invokeExact(context, LibIscsi.SESSION_NORMAL);
            result |= (int) LibIscsi.SET_TIMEOUT.invokeExact(context, timeoutSeconds);
            LibIscsi.SET_NO_RECONNECT.invokeExact(context, 1);
            LibIscsi.SET_TCP_USER_TIMEOUT.invokeExact(context, timeoutSeconds * 1000);
            LibIscsi.SET_TCP_SYN_COUNT.invokeExact(context, SYN_RETRIES);
            if (result != 0) {
                throw broken("set up a session", error());
            }
            if ((int) LibIscsi.CONNECT.invokeExact(context, call.allocateFrom(iscsi.getPortal()), lun) != 0) {
                throw broken("connect", error());
            }
            LibC.discardOnClose((int) LibIscsi.GET_DESCRIPTOR.invokeExact(context));
        } catch (IOException e) {
            close();
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    /** Returns when the target has ended all commands of this LUN, whoever has sent them. */
    public void resetUnit() throws IOException {
        try {
            if ((int) LibIscsi.RESET_UNIT.invokeExact(context, lun) != 0) {
                throw broken("end all commands", error());
            }
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    boolean connected() {
        return context.address() != 0;
    }

    MemorySegment context() {
        return context;
    }

    String error() throws Throwable {
        return Foreign.string((MemorySegment) LibIscsi.GET_ERROR.invokeExact(context));
    }

    /** Closes the session, and gives the exception that tells of it. */
    IOException broken(String what, String error) {
        close();
        return new IOException(
                "asked to " + what + " of " + name() + ": " + (error.isBlank() ? "no answer" : error.strip()));
    }

    String name() {
        return "iscsi://" + iscsi.getPortal() + "/" + iscsi.getTarget() + "/" + lun;
    }

    /** Discards what it has not sent yet. It can connect again afterwards. */
    @Override
    public void close() {
        if (!connected()) {
            return;
        }
        MemorySegment old = context;
        context = MemorySegment.NULL;
        try {
            int ignored = (int) LibIscsi.DESTROY.invokeExact(old);
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }
}
