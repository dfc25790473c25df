package io.holdfast.agent.storage.directory;

import io.holdfast.agent.storage.QemuUser;
import io.holdfast.agent.system.Mount;
import io.holdfast.protocol.agent.NfsMount;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Whether guests are safe on an NFS mount, and whether this host may do there what it must. */
public final class NfsChecks {
    /** Of Linux' server, for a kernel that does not tell. */
    private static final int USUAL_LEASE_SECONDS = 90;

    private static final Pattern LEASE = Pattern.compile(
            "(?m)^device \\S+ mounted on (\\S+) with fstype nfs4.*\\n(?:\\t.*\\n){0,20}?\\tnfsv4:.*,lease_time=([0-9]{1,6})");

    private NfsChecks() {}

    /** Sets the kernel up for guests on this mount, whoever has made it, and describes it. Empty: it is no NFS. */
    public static Optional<NfsMount> prepare(Mount mount) throws IOException {
        return prepare(mount, LostLocks.PARAMETER);
    }

    static Optional<NfsMount> prepare(Mount mount, Path lostLocks) throws IOException {
        if (!mount.type().equals("nfs4")) {
            return describe(mount, "");
        }
        boolean recovers = LostLocks.recover(lostLocks);
        return describe(mount, Mount.table("mountstats"))
                .map(nfs -> nfs.toBuilder().setRecoversLocks(recovers).build());
    }

    static Optional<NfsMount> describe(Mount mount, String mountstats) {
        if (!mount.type().matches("nfs4?")) {
            return Optional.empty();
        }
        List<String> options = mount.options();
        String version = String.join("", mount.values("vers"));
        NfsMount.Builder nfs = NfsMount.newBuilder().setVersion(version);
        // QEMU takes locks of the kind that the kernel calls posix. Version 4 sends them to the server in any case.
        if (version.startsWith("4")) {
            nfs.setLockMillis(1000 * leaseSeconds(mount, mountstats));
        } else if (Stream.of("nolock", "local_lock=all", "local_lock=posix").noneMatch(options::contains)) {
            nfs.setFlaw(NfsMount.Flaw.LASTING_LOCKS);
        }
        if (options.contains("soft") || options.contains("softerr")) {
            nfs.setFlaw(NfsMount.Flaw.SOFT);
        }
        return Optional.of(nfs.build());
    }

    private static int leaseSeconds(Mount mount, String mountstats) {
        return LEASE.matcher(mountstats)
                .results()
                .filter(found -> Mount.unescaped(found.group(1)).equals(mount.point()))
                .map(found -> Integer.parseInt(found.group(2)))
                .filter(seconds -> seconds > 0)
                .findFirst()
                .orElse(USUAL_LEASE_SECONDS);
    }

    static void requireSafe(Mount mount) throws IOException {
        NfsMount.Flaw flaw = describe(mount, "").map(NfsMount::getFlaw).orElse(NfsMount.Flaw.SAFE);
        if (flaw != NfsMount.Flaw.SAFE) {
            throw (flaw == NfsMount.Flaw.SOFT ? NfsTrouble.SOFT : NfsTrouble.LOCKS).of(mount.point());
        }
    }

    /** Asks the server, and writes nothing. */
    static void requireWritable(Path directory, String source) throws IOException {
        try {
            directory.getFileSystem().provider().checkAccess(directory, AccessMode.WRITE, AccessMode.EXECUTE);
        } catch (FileSystemException e) {
            throw refusal(e, source);
        }
    }

    /** Does with a file of its own what will be done with each disk. */
    static void requireUsable(Path directory, String source, QemuUser qemu) throws IOException {
        Path file = directory.resolve(".holdfast-probe-" + UUID.randomUUID());
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (FileSystemException e) {
            throw refusal(e, source);
        }
        try {
            if (!handed(file, qemu)) {
                throw NfsTrouble.SQUASH.of(source);
            }
            if (!qemu.mayWrite(file)) {
                throw NfsTrouble.CLOSED.of(source);
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** A server that maps all users to one needs no change of owner. */
    private static boolean handed(Path file, QemuUser qemu) throws IOException {
        try {
            qemu.own(file);
            return true;
        } catch (FileSystemException refused) {
            return qemu.mayWrite(file);
        }
    }

    private static IOException refusal(FileSystemException cause, String source) {
        if (cause instanceof AccessDeniedException) {
            return NfsTrouble.SQUASH.of(source);
        }
        return String.valueOf(cause.getReason()).contains("Read-only") ? NfsTrouble.READ_ONLY.of(source) : cause;
    }
}
