package io.holdfast.agent.storage.ceph;

import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;

/**
 * Tries the path to another storage host at its monitor's port. A refusal comes from a living host too. Ceph notices a
 * dead daemon on such a host at once.
 */
final class MonitorPort {
    static final int NUMBER = 3300;

    /** Long enough for a second SYN. */
    static final int THOROUGH_MILLIS = 1500;

    /** More than a jumbo frame holds. */
    private static final int LARGE_BYTES = 10_000;

    private MonitorPort() {}

    static boolean answers(String address, int millis) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(address, NUMBER), millis);
            return true;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    /**
     * The heartbeats of OSDs fill a frame, so Ceph also gives up a host that gets only small ones. A monitor hangs up
     * as soon as the first frame of a wrong greeting has arrived.
     */
    static boolean takesLargeFrames(String address) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(address, NUMBER), THOROUGH_MILLIS);
            return hangsUp(socket);
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    private static boolean hangsUp(Socket socket) {
        try {
            socket.setSoTimeout(THOROUGH_MILLIS);
            socket.getOutputStream().write(new byte[LARGE_BYTES]);
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            return true;
        } catch (IOException e) {
            return !(e instanceof SocketTimeoutException);
        }
    }
}
