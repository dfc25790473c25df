package io.holdfast.agent.storage;

import io.holdfast.agent.system.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The user as whom libvirt runs QEMU. The agent gives shared files to that user itself. Libvirt would give them back to
 * root after a run, and a host that was cut off does so late: under the next run, whose writes NFS then refuses.
 */
public record QemuUser(int uid, int gid) {
    private static final Logger LOG = LoggerFactory.getLogger(QemuUser.class);
    /** Libvirtd gives this folder to the user of its qemu.conf whenever it starts. */
    private static final Path HOME = Path.of("/var/lib/libvirt/qemu");

    public static QemuUser ofThisHost() throws IOException {
        return ownerOf(HOME);
    }

    public static QemuUser ownerOf(Path file) throws IOException {
        Map<String, Object> ids = Files.readAttributes(file, "unix:uid,gid");
        return new QemuUser((int) ids.getOrDefault("uid", 0), (int) ids.getOrDefault("gid", 0));
    }

    /** A failure is only logged: QEMU may be let in all the same, and says so if it is not. */
    public static void give(Path file) {
        try {
            ofThisHost().own(file);
        } catch (IOException e) {
            LOG.warn("{} is not given to QEMU's user: {}", file, e.toString());
        }
    }

    /** Leaves a file alone that is this user's already. A guest may be writing to it on another host. */
    public void own(Path file) throws IOException {
        if (ownerOf(file).uid != uid) {
            Files.setAttribute(file, "unix:uid", uid);
            Files.setAttribute(file, "unix:gid", gid);
        }
    }

    /** Asks the storage itself, because modes do not tell what a filer's access lists allow. */
    public boolean mayWrite(Path file) throws IOException {
        return !Program.of(
                        "setpriv", "--reuid=" + uid, "--regid=" + gid, "--clear-groups", "test", "-w", file.toString())
                .mergeErrors()
                .run()
                .failed();
    }
}
