package io.holdfast.agent.storage.nfs;

import io.holdfast.agent.system.LibC;
import io.holdfast.agent.system.RawSocket;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/** Resets TCP connections that no process has open, such as those of the kernel's NFS client: see sock_diag(7). */
final class KernelConnections {
    private static final short SOCK_DIAG_BY_FAMILY = 20;
    private static final short SOCK_DESTROY = 21;
    private static final byte AF_INET = 2;
    private static final byte AF_INET6 = 10;
    private static final byte TCP = 6;

    /** ESTABLISHED, FIN_WAIT1, CLOSE_WAIT, LAST_ACK and CLOSING: the states in which a connection may send data. */
    private static final int SENDING_STATES = 1 << 1 | 1 << 4 | 1 << 8 | 1 << 9 | 1 << 11;

    private static final int ID_AT = 4;
    private static final int ID_BYTES = 48;
    private static final int PEER_PORT_AT = 2;
    private static final int PEER_AT = 20;
    private static final int UNACKNOWLEDGED_AT = 60;

    /** A long listing can skip an entry while others go. */
    private static final int LISTINGS = 2;

    private KernelConnections() {}

    /** Whether this kernel can do it. One without CONFIG_INET_DIAG_DESTROY does not even look for the socket. */
    static boolean possible() {
        try (RawSocket kernel = RawSocket.ofSockets()) {
            list(kernel, AF_INET, 0);
            destroy(kernel, AF_INET, ByteBuffer.allocate(ID_BYTES));
            return true;
        } catch (IOException unable) {
            return false;
        }
    }

    /** Resets each connection to this peer that holds data, and so discards the data. Gives whether there was one. */
    static boolean reset(InetSocketAddress peer) throws IOException {
        byte[] address = peer.getAddress().getAddress();
        byte family = peer.getAddress() instanceof Inet6Address ? AF_INET6 : AF_INET;
        boolean found = false;
        try (RawSocket kernel = RawSocket.ofSockets()) {
            for (int listing = 0; listing < LISTINGS; listing++) {
                for (ByteBuffer socket : list(kernel, family, SENDING_STATES)) {
                    ByteBuffer id = socket.slice(ID_AT, ID_BYTES).order(ByteOrder.BIG_ENDIAN);
                    if (id.getChar(PEER_PORT_AT) == peer.getPort()
                            && id.slice(PEER_AT, address.length).equals(ByteBuffer.wrap(address))
                            && socket.getInt(UNACKNOWLEDGED_AT) != 0) {
                        destroy(kernel, family, id);
                        found = true;
                    }
                }
            }
        }
        return found;
    }

    private static List<ByteBuffer> list(RawSocket kernel, byte family, int states) throws IOException {
        return kernel.ask(
                SOCK_DIAG_BY_FAMILY, RawSocket.NLM_F_DUMP, request(family, states, ByteBuffer.allocate(ID_BYTES)));
    }

    private static void destroy(RawSocket kernel, byte family, ByteBuffer id) throws IOException {
        try {
            kernel.ask(SOCK_DESTROY, RawSocket.NLM_F_ACK, request(family, 0, id));
        } catch (LibC.NativeException e) {
            if (e.errno() != LibC.ENOENT) {
                throw e;
            }
        }
    }

    private static ByteBuffer request(byte family, int states, ByteBuffer id) {
        return ByteBuffer.allocate(Long.BYTES + ID_BYTES)
                .order(ByteOrder.nativeOrder())
                .put(family)
                .put(TCP)
                .putShort((short) 0)
                .putInt(states)
                .put(id)
                .flip();
    }
}
