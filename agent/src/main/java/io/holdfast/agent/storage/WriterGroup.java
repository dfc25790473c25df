package io.holdfast.agent.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The group by which a run writes its files on NFS. The server checks the credentials of each write, so a file that
 * gets a new group refuses every former writer but root (docs/decisions/nfs.md). The group is drawn at random and
 * stored nowhere, so a restored database can't give it out again.
 */
public record WriterGroup(int gid) {
    private static final Logger LOG = LoggerFactory.getLogger(WriterGroup.class);

    /** Above the ids that SSSD gives to the groups of a directory, and below those that systemd reserves. */
    private static final int FIRST = 2_001_000_000;

    private static final int END = 2_147_000_000;

    /** For a tool's keys and logins, which lie in the agent's own files. A server never hears of capabilities. */
    private static final String CAPABILITIES = "+dac_override,+dac_read_search,+sys_ptrace";

    private static final SecureRandom RANDOM = new SecureRandom();

    public static WriterGroup draw() {
        return new WriterGroup(RANDOM.nextInt(FIRST, END));
    }

    /** The group that a file has been given; empty: it has an ordinary one. */
    public static Optional<WriterGroup> of(Path file) throws IOException {
        // Only an open makes the NFS client ask the server, and another host may have changed the group.
        FileChannel.open(file).close();
        return cached(file);
    }

    private static Optional<WriterGroup> cached(Path file) throws IOException {
        int gid = QemuUser.ownerOf(file).gid();
        return gid >= FIRST && gid < END ? Optional.of(new WriterGroup(gid)) : Optional.empty();
    }

    /**
     * Makes this group the only writer of the file. The owner becomes root, because a server lets a file's owner write
     * whatever its mode says, and all QEMU processes have one user.
     */
    public void take(Path file) throws IOException {
        Files.setAttribute(file, "unix:gid", gid);
        Files.setAttribute(file, "unix:uid", 0);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw----"));
    }

    /** Libvirt's label for a QEMU in this group. A primary group reaches every server, also with --manage-gids. */
    public String label(QemuUser user) {
        return "+" + user.uid() + ":+" + gid;
    }

    /** The words before a command that is to write as a member of this group. */
    public List<String> launcher(QemuUser user) {
        return List.of(
                "setpriv",
                "--reuid=" + user.uid(),
                "--regid=" + gid,
                "--clear-groups",
                "--inh-caps=" + CAPABILITIES,
                "--ambient-caps=" + CAPABILITIES,
                "--");
    }

    /**
     * Gives a QEMU's files back to its group. The change by an earlier start may itself have arrived late, after this
     * run's. Only for a run whose leases hold.
     */
    public static void restore(int pid) throws IOException {
        Path process = Path.of("/proc", Integer.toString(pid));
        WriterGroup own = cached(process).orElse(null);
        if (own == null) {
            return;
        }
        try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
            for (Path descriptor : descriptors.toList()) {
                try {
                    own.restore(descriptor);
                } catch (NoSuchFileException closed) {
                    LOG.debug("{} was closed meanwhile", descriptor);
                }
            }
        }
    }

    private void restore(Path descriptor) throws IOException {
        if (Files.isRegularFile(descriptor) && cached(descriptor).isPresent()) {
            Path file = Files.readSymbolicLink(descriptor);
            if (of(file).filter(present -> !present.equals(this)).isPresent()) {
                LOG.warn("{} had the group of another run, and gets that of its guest again", file);
                take(file);
            }
        }
    }
}
