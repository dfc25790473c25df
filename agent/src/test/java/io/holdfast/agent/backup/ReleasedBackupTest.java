package io.holdfast.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.testing.Releases;
import io.holdfast.protocol.agent.PruneBackups;
import io.holdfast.protocol.agent.RepositoryAccess;
import io.holdfast.protocol.disk.Sha256;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A full and an incremental backup that each release has really made give the disk back. With the real restic. */
class ReleasedBackupTest {
    @TempDir
    private Path folder = Path.of("");

    static List<Path> repositories() throws IOException {
        return Releases.archives("vm-backup.tar.gz");
    }

    private Restic open(Path archive, Job job) throws Exception {
        RepositoryAccess access = RepositoryAccess.newBuilder()
                .setLocation(
                        Releases.unpack(archive, folder).resolve("repository").toString())
                .setPassword("a made-up password")
                .build();
        return new Restic(access, job, folder.resolve("cache"));
    }

    private static Catalogue.Entry latest(Catalogue catalogue) {
        return catalogue.entries().stream()
                .max(Comparator.comparingLong(entry -> entry.backup().getTakenWallMillis()))
                .orElseThrow();
    }

    @ParameterizedTest
    @MethodSource("repositories")
    void theDiskComesBackByteForByte(Path archive) throws Exception {
        Job job = new Job(folder);
        Restic restic = open(archive, job);
        String id = latest(Catalogue.read(restic, Catalogue.MANIFEST)).backup().getBackupId();
        Catalogue catalogue = Catalogue.around(restic, id);
        Catalogue.Entry entry = catalogue.findWhole(id, "disk0");

        byte[] disk = restored(catalogue, entry, job);

        assertThat(entry.layersOf("disk0")).hasSize(2);
        assertThat(Sha256.of(new ByteArrayInputStream(disk)))
                .isEqualTo(Files.readString(folder.resolve("disk.sha256")).strip());
        assertThat(catalogue.manifest(entry).get("definition").toString()).contains("\"memoryBytes\":67108864");
    }

    @Test
    void aListIsReusedOnlyForTheSameSnapshotsAndPassword() throws Exception {
        Restic restic = open(repositories().getLast(), new Job(folder));
        Path log = folder.resolve("restic.log");
        int count = SnapshotList.readOrReuse(restic).count();
        Files.delete(log);

        assertThat(SnapshotList.readOrReuse(restic).count()).isEqualTo(count);
        assertThat(log).as("restic was not run").doesNotExist();

        RepositoryAccess wrong = RepositoryAccess.newBuilder()
                .setLocation(restic.location())
                .setPassword("another one")
                .build();
        assertThatThrownBy(() -> SnapshotList.readOrReuse(new Restic(wrong, new Job(folder), folder.resolve("cache"))))
                .hasMessageContaining("wrong password");
        restic.run(List.of(
                "forget", latest(Catalogue.read(restic, Catalogue.MANIFEST)).snapshot()));
        assertThat(SnapshotList.readOrReuse(restic).count()).isEqualTo(count - 1);
    }

    /** Releases with encryption have also left a datastore. */
    static List<Path> withEncryption() throws IOException {
        return Releases.archives("datastore.tar.gz").stream()
                .map(datastore -> datastore.resolveSibling("vm-backup.tar.gz"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("withEncryption")
    void anEncryptedVmComesBackWithoutItsKey(Path archive) throws Exception {
        Job job = new Job(folder);
        Restic restic = open(archive, job);
        String id = Catalogue.read(restic, Catalogue.MANIFEST).entries().stream()
                .filter(entry -> entry.backup().getEncrypted())
                .findFirst()
                .orElseThrow()
                .backup()
                .getBackupId();
        Catalogue catalogue = Catalogue.around(restic, id);

        byte[] disk = restored(catalogue, catalogue.findWhole(id, "disk0"), job);

        assertThat(Arrays.copyOf(disk, 4096)).containsOnly(68);
    }

    private static byte[] restored(Catalogue catalogue, Catalogue.Entry entry, Job job) throws Exception {
        byte[] disk = new byte[(int) entry.sizeOf("disk0")];
        catalogue.restore(
                entry,
                "disk0",
                (data, offset) -> MemorySegment.ofArray(disk).asSlice(offset).copyFrom(data),
                job);
        return disk;
    }

    @Test
    void aBackupOfANewerVersionIsNeitherRestoredNorPruned() throws Exception {
        Job job = new Job(folder);
        Restic restic = open(repositories().getFirst(), job);
        restic.run(List.of("tag", "--add", "format=3", "--tag", Catalogue.MANIFEST));
        Catalogue catalogue = Catalogue.read(restic, Catalogue.MANIFEST);

        assertThatThrownBy(() -> catalogue.find(latest(catalogue).backup().getBackupId()))
                .hasMessageContaining("a newer version of Holdfast made");
        assertThatThrownBy(() -> Catalogue.prune(restic, job, PruneBackups.getDefaultInstance(), Instant.now()))
                .hasMessageContaining("backups of a newer version");
    }
}
