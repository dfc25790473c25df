package io.holdfast.agent.backup;

import io.holdfast.agent.state.TpmStore;
import io.holdfast.agent.storage.QemuUser;
import io.holdfast.agent.vm.Overlays;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;

/**
 * The socket of a {@link BackupServer}, under a name that AppArmor allows to one QEMU (docs/decisions/vm-backup.md).
 * That name can be too long for a socket's address. So the server binds a short one, and QEMU follows a link.
 *
 * @param key of the overlay
 */
record ServedSocket(String key) {
    /** Libvirt's profile of a domain allows the file DOMAIN.pid in any folder below /run/libvirt. */
    private static final Path FOLDERS = Path.of("/run/libvirt/holdfast-served");

    /** The address in the domain's definition. */
    Path link() {
        return Overlays.socket(key);
    }

    private Path folder() {
        return FOLDERS.resolve(key);
    }

    /** Makes the folder, and gives the address that a new server is to bind. */
    Path prepare() throws IOException {
        Files.createDirectories(folder());
        for (Path passage : List.of(FOLDERS, folder())) {
            Files.setPosixFilePermissions(passage, PosixFilePermissions.fromString("rwx--x--x"));
        }
        return folder().resolve("socket");
    }

    /** For a server that listens at this address now. */
    void publish(Path bound) throws IOException {
        Files.setPosixFilePermissions(bound, PosixFilePermissions.fromString("rw-------"));
        QemuUser.ofThisHost().own(bound);
        linkTo(bound);
    }

    /** Release 0.3 and older ones have bound the socket in the link's place, where it can't get another name. */
    boolean ofFormerRelease() {
        return Files.exists(link()) && !Files.isSymbolicLink(link());
    }

    /** Lets the QEMU of this domain connect, and no other. */
    void allow(String domain) throws IOException {
        String allowed = domain + ".pid";
        // The link is not asked, because QEMU's user can replace it.
        for (String name : Objects.requireNonNullElse(folder().toFile().list(), new String[0])) {
            if (!name.equals(allowed)) {
                linkTo(Files.move(folder().resolve(name), folder().resolve(allowed)));
            }
        }
    }

    private void linkTo(Path socket) throws IOException {
        Files.deleteIfExists(link());
        Files.createSymbolicLink(link(), socket);
    }

    void remove() throws IOException {
        Files.deleteIfExists(link());
        TpmStore.deleteTree(folder());
    }
}
