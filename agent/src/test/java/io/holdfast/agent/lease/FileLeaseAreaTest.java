package io.holdfast.agent.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.system.LibC;
import io.holdfast.agent.system.StorageFullException;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.LeaseHeader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real ext4 on a loop device, which fails, fills up and is mounted anew. */
class FileLeaseAreaTest {
    private static final long EXT4_IOC_SHUTDOWN = 0x8004587DL;
    private static final int SECTOR = LeaseAreaLayout.SECTOR_BYTES;
    private static final long SLOT = LeaseAreaLayout.slotOffset(3);

    @TempDir
    private Path folder;

    private Path shared;
    private FileLeaseArea area;

    @BeforeEach
    void mounted() throws IOException {
        shared = Files.createDirectory(folder.resolve("shared"));
        mountNew("ds-1");
        area = new FileLeaseArea(shared, "ds-1");
        renew(1);
    }

    @AfterEach
    void unmount() throws IOException {
        area.close();
        shell("! mountpoint -q shared || umount -l shared");
    }

    private void shell(String script) throws IOException {
        Process shell = new ProcessBuilder("sh", "-ec", "PATH=$PATH:/usr/sbin; " + script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.onExit().join().exitValue()).as(said).isZero();
    }

    private void mountNew(String datastore) throws IOException {
        shell("mkfs.ext4 -q -m 0 -b 4096 %1$s 16M; mount -o loop %1$s shared".formatted(datastore));
        FileLeaseArea.create(shared);
        try (FileLeaseArea blank = new FileLeaseArea(shared, datastore)) {
            LeaseHeader header = new LeaseHeader("cluster", datastore, 500, 3000, 500, 3000, 1000, 8000, 10_000);
            blank.write(LeaseAreaLayout.HEADER_OFFSET, header.encode(), LeaseArea.Durability.FLUSHED);
        }
    }

    /** From now on each open file of it fails, as with a stale handle of NFS. */
    private void breakFileSystem() throws IOException {
        int root = LibC.open(shared.toString(), 0);
        LibC.ioctlInt(root, EXT4_IOC_SHUTDOWN, 0);
        LibC.close(root);
    }

    private void renew(int value) throws IOException {
        byte[] sector = new byte[SECTOR];
        Arrays.fill(sector, (byte) value);
        area.write(SLOT, sector, LeaseArea.Durability.ACKNOWLEDGED);
    }

    @Test
    void afterAnErrorItLetsTheMountGoAndComesBackWithTheNextOne() throws IOException {
        breakFileSystem();
        assertThatThrownBy(() -> renew(2)).isInstanceOf(IOException.class);
        shell("umount -l shared");

        assertThatThrownBy(() -> renew(3)).hasMessageContaining("No such file");
        assertThat(shared).as("the bare mount point").isEmptyDirectory();

        shell("cp ds-1 again; mount -o loop again shared");
        assertThat(area.read(SLOT, SECTOR)).containsOnly(1);
        renew(4);
        assertThat(area.read(SLOT, SECTOR)).containsOnly(4);
    }

    /** A file system can't become read-only while one of its files is open for writing. */
    @Test
    void aLunIsOpenedForWritingOnlyByAWrite() throws IOException {
        area.close();
        area = new FileLeaseArea("the LUN", () -> FileLeaseArea.file(shared), 0);
        assertThat(area.read(SLOT, SECTOR)).containsOnly(1);

        shell("mount -o remount,ro shared");
        assertThatThrownBy(() -> renew(2)).hasMessageContaining("Read-only");
        assertThat(area.read(SLOT, SECTOR)).containsOnly(1);

        shell("mount -o remount,rw shared");
        renew(3);
        assertThat(area.read(SLOT, SECTOR)).containsOnly(3);
    }

    @Test
    void anIdleAreaReadsAtOnceAfterANewMount() throws IOException {
        breakFileSystem();
        shell("umount -l shared; cp ds-1 again; mount -o loop again shared");

        assertThat(area.read(SLOT, SECTOR)).containsOnly(1);
    }

    @Test
    void anotherDatastoreAtThePathIsNeitherWrittenNorBelieved() throws IOException {
        breakFileSystem();
        shell("umount -l shared");
        mountNew("ds-2");

        assertThatThrownBy(() -> area.read(SLOT, SECTOR)).hasMessageContaining("lease area of datastore ds-1");
        assertThatThrownBy(() -> renew(2)).hasMessageContaining("lease area of datastore ds-1");
        try (FileLeaseArea other = new FileLeaseArea(shared, "ds-2")) {
            assertThat(other.read(SLOT, SECTOR)).containsOnly(0);
        }
    }

    @Test
    void fullStorageIsToldApart() throws IOException {
        // A hole needs room, as every write does on copy-on-write storage.
        shell("fallocate -p -o " + SLOT + " -l " + SECTOR + " shared/.holdfast-leases; sync -f shared;"
                + " ! dd if=/dev/zero of=shared/filler bs=4k oflag=direct");

        assertThatThrownBy(() -> renew(2)).isInstanceOf(StorageFullException.class);

        shell("rm shared/filler; sync -f shared");
        renew(3);
    }
}
