package io.holdfast.agent.link;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The interfaces through which this host reaches its managers, by its routing table. A thread of its own looks them up,
 * because a name may have to be resolved.
 */
public final class ManagementInterfaces implements Runnable {
    private static final long PERIOD_MILLIS = 5000;

    private final Supplier<List<String>> managers;
    private volatile List<String> names = List.of();
    private volatile String address = "";

    /** @param managers address:port of each */
    public ManagementInterfaces(Supplier<List<String>> managers) {
        this.managers = managers;
    }

    /** Names as last looked up; empty: unknown. */
    public List<String> names() {
        return names;
    }

    /** This host's own address on such an interface, when it last had one; empty: unknown. */
    public String address() {
        return address;
    }

    @Override
    public void run() {
        try {
            while (true) {
                look();
                Thread.sleep(PERIOD_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void look() {
        TreeSet<String> found = new TreeSet<>();
        for (String manager : managers.get()) {
            int colon = manager.lastIndexOf(':');
            // Connecting a datagram socket sends nothing: the kernel only chooses the route.
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(new InetSocketAddress(
                        manager.substring(0, colon), Integer.parseInt(manager.substring(colon + 1))));
                NetworkInterface own = NetworkInterface.getByInetAddress(socket.getLocalAddress());
                if (own != null && !own.isLoopback()) {
                    address = found.isEmpty() ? socket.getLocalAddress().getHostAddress() : address;
                    found.add(own.getName());
                }
            } catch (IOException | RuntimeException noRoute) {
                // Without a route there's no interface to watch; the connection to the manager fails by itself.
                continue;
            }
        }
        names = List.copyOf(found);
    }
}
