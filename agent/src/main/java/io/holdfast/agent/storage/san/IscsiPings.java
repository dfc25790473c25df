package io.holdfast.agent.storage.san;

import io.holdfast.agent.system.RawSocket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Changes the ping times of a session of the kernel's iSCSI initiator while it carries I/O. They are read-only in /sys,
 * and iscsiadm applies a change only at the next login. The request is that of Linux' {@code scsi/iscsi_if.h}.
 */
final class IscsiPings {
    private static final short SET_PARAMETER = 16;
    private static final int PING_TIMEOUT = 30;
    private static final int PING_INTERVAL = 31;
    /** Of struct iscsi_uevent. The value follows it, as text. */
    private static final int EVENT_BYTES = 56;

    private IscsiPings() {}

    /**
     * Sets interval and time-out. /sys shows whether the kernel has taken them.
     *
     * @param transport the handle of the session's transport, as in /sys/class/iscsi_transport
     */
    static void set(long transport, int session, int seconds) throws IOException {
        byte[] value = (seconds + "\0").getBytes(StandardCharsets.US_ASCII);
        try (RawSocket kernel = RawSocket.ofIscsi()) {
            for (int parameter : new int[] {PING_INTERVAL, PING_TIMEOUT}) {
                ByteBuffer event = ByteBuffer.allocate(EVENT_BYTES + value.length)
                        .order(ByteOrder.nativeOrder())
                        .putInt(SET_PARAMETER)
                        .putInt(/* error */ 0)
                        .putLong(transport)
                        .putInt(session)
                        .putInt(/* connection */ 0)
                        .putInt(parameter)
                        .putInt(value.length)
                        .put(EVENT_BYTES, value);
                kernel.request(SET_PARAMETER, (short) 0, event.rewind());
            }
        }
    }
}
