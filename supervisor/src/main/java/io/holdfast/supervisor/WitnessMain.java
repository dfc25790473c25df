package io.holdfast.supervisor;

import io.holdfast.protocol.site.LeaseWire;
import io.holdfast.protocol.site.SiteWitness;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code holdfast-supervisor witness}: the site witness, on a machine at a third site. */
final class WitnessMain {
    private static final Logger LOG = LoggerFactory.getLogger(WitnessMain.class);
    private static final String USAGE = "usage: holdfast-supervisor witness [--listen ADDRESS:PORT] [--state FOLDER]";

    private WitnessMain() {}

    static void run(List<String> arguments) throws IOException, InterruptedException {
        Path state = Path.of("/var/lib/holdfast-witness");
        InetSocketAddress listen = new InetSocketAddress(LeaseWire.WITNESS_PORT);
        for (int index = 0; index < arguments.size(); index += 2) {
            switch (index + 1 < arguments.size() ? arguments.get(index) : "") {
                case "--state" -> state = Path.of(arguments.get(index + 1));
                case "--listen" -> listen = address(arguments.get(index + 1));
                default -> throw new IllegalArgumentException(USAGE);
            }
        }
        // Connections that a broken link has left behind must not fill the small heap.
        System.setProperty("sun.net.httpserver.maxReqTime", "10");
        System.setProperty("sun.net.httpserver.maxReqHeaderSize", "8192");
        System.setProperty("jdk.httpserver.maxConnections", "600");
        try (SiteWitness witness = new SiteWitness(state, listen, System::nanoTime, LOG::info)) {
            LOG.info("the site witness listens on port {}; its code is in {}", witness.port(), state.resolve("code"));
            Thread.currentThread().join();
        } catch (SocketException e) {
            throw new IOException("can't listen on " + listen + ": " + e.getMessage(), e);
        } catch (FileSystemException e) {
            throw new IOException("can't write " + e.getFile() + "; name a writable folder with --state", e);
        }
    }

    private static InetSocketAddress address(String text) {
        if (!text.matches(".+:\\d{1,5}")) {
            throw new IllegalArgumentException("--listen is '" + text + "', but must be ADDRESS:PORT");
        }
        int colon = text.lastIndexOf(':');
        return new InetSocketAddress(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }
}
