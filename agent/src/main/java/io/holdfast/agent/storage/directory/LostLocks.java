package io.holdfast.agent.storage.directory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server of NFS 4 may drop the locks of a host that was silent. Linux then fails all I/O on each file that was
 * locked, and QEMU locks every disk. Leases keep a second writer out, so the kernel may take those locks again.
 */
final class LostLocks {
    /** Of the kernel's NFS client. It holds for the whole host, and for files that are open already. */
    static final Path PARAMETER = Path.of("/sys/module/nfs/parameters/recover_lost_locks");

    private static final Logger LOG = LoggerFactory.getLogger(LostLocks.class);

    private LostLocks() {}

    /** Switches the recovery on, and tells whether it is on. The manager raises the alarm if it is not. */
    static boolean recover(Path parameter) {
        try {
            if (!Files.readString(parameter).startsWith("Y")) {
                Files.writeString(parameter, "Y");
                LOG.info("{} is switched on", parameter);
            }
            return true;
        } catch (IOException e) {
            LOG.debug("{} can't be switched on", parameter, e);
            return false;
        }
    }
}
