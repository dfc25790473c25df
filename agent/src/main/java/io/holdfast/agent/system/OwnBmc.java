package io.holdfast.agent.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The host's own BMC, asked in band: it needs no network and no password. Used by one thread, which it may block. */
public interface OwnBmc extends AutoCloseable {
    /** Linux' device of the first BMC. */
    String FIRST = "/dev/ipmi0";

    /** A socket leads to a simulated BMC. Anything else is taken for Linux' device. */
    static OwnBmc open(Path path) throws IOException {
        boolean socket = ((int) Files.getAttribute(path, "unix:mode") & 0xF000) == 0xC000;
        return socket ? new IpmiSocket(path) : new IpmiDevice(path);
    }

    /** Sends a command of the network function App. The answer begins with its completion code, so it is not empty. */
    byte[] ask(int command, byte... data) throws IOException;

    /** A driver of the kernel may arm the BMC's watchdog timer at any instant. */
    boolean kernelOwnsTimer();

    @Override
    void close();
}
