package io.holdfast.agent.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.List;

/** The links on which this host reaches the servers of a storage. */
public final class StorageLinks {
    private static final int ANY_PORT = 3300;

    private StorageLinks() {}

    /**
     * The link towards each of these IP addresses is up and has no carrier. False in any doubt, and for a name. Sends
     * nothing, and never waits.
     */
    public static boolean noCarrier(List<String> addresses) {
        return !addresses.isEmpty() && addresses.stream().allMatch(StorageLinks::noCarrier);
    }

    private static boolean noCarrier(String address) {
        // Connecting a datagram socket only asks the kernel for its route.
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(InetAddress.ofLiteral(address), ANY_PORT));
            NetworkInterface link = NetworkInterface.getByInetAddress(socket.getLocalAddress());
            return link != null && Uplinks.of(link.getName()).equals(new Uplinks.State(false, true));
        } catch (IOException | UncheckedIOException | IllegalArgumentException unknown) {
            return false;
        }
    }
}
