package io.holdfast.agent.storage.drivers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.Iscsi;
import io.holdfast.protocol.agent.SharedPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The host refuses to open a lease area as a disk, whatever the manager says. */
class VolumeNamesTest {
    private static final Datastore SAN = iscsi("san", "iqn.2026-11.io.holdfast:san", 1);

    @TempDir
    Path directory;

    private static Datastore iscsi(String id, String target, int leaseLun) {
        return Datastore.newBuilder()
                .setDatastoreId(id)
                .setIscsi(Iscsi.newBuilder()
                        .setPortal("10.0.0.1:3260")
                        .setTarget(target)
                        .setLeaseLun(leaseLun))
                .build();
    }

    private static Datastore folder(String id, Path path) {
        return Datastore.newBuilder()
                .setDatastoreId(id)
                .setSharedPath(SharedPath.newBuilder().setPath(path.toString()))
                .build();
    }

    private static Disk disk(String volume) {
        return Disk.newBuilder().setDiskId("disk0").setVolume(volume).build();
    }

    private static String name(Disk disk, Datastore datastore, List<Datastore> all) {
        return Drivers.of(datastore).checkedName(disk, all);
    }

    @Test
    void lunIsANumber() {
        assertThat(name(disk("013"), SAN, List.of(SAN))).isEqualTo("13");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "01", "", "-1", "1/2", "16385"})
    void leaseLunAndWhatIsNoLunAreRefused(String volume) {
        assertThatThrownBy(() -> name(disk(volume), SAN, List.of(SAN))).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void leaseLunOfAnotherDatastoreOnTheSameTargetIsRefused() {
        Datastore twin = iscsi("twin", "IQN.2026-11.io.holdfast:SAN", 7);
        assertThatThrownBy(() -> name(disk("7"), SAN, List.of(SAN, twin)))
                .hasMessageContaining("lease area of datastore twin");
    }

    @ParameterizedTest
    @ValueSource(strings = {"../a.img", "/etc/passwd", "..", "", ".holdfast-leases"})
    void pathsAndTheLeaseFileAreRefused(String volume) {
        Datastore store = folder("store", directory);
        assertThatThrownBy(() -> name(disk(volume), store, List.of(store)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/var/lib/holdfast-manager/pki", "/srv/../etc/holdfast", "/proc/self/root/etc", "/dev"})
    void theHostsOwnFoldersHoldNoVolumes(String path) {
        Datastore store = folder("store", Path.of(path));
        assertThatThrownBy(() -> name(disk("secrets.key"), store, List.of(store)))
                .hasMessageContaining("the host's own files");
    }

    @Test
    void linkToTheHostsOwnFilesIsRefused() throws IOException {
        Files.createSymbolicLink(directory.resolve("a.img"), Path.of("/etc/passwd"));
        Datastore store = folder("store", directory);
        assertThatThrownBy(() -> name(disk("a.img"), store, List.of(store)))
                .hasMessageContaining("the host's own files");
    }

    @Test
    void linkToALeaseAreaIsRefused() throws IOException {
        Path other = Files.createDirectory(directory.resolve("other"));
        Files.createFile(other.resolve(".holdfast-leases"));
        Path store = Files.createDirectory(directory.resolve("store"));
        Files.createFile(store.resolve("a.img"));
        Files.createSymbolicLink(store.resolve("b.img"), other.resolve(".holdfast-leases"));
        List<Datastore> all = List.of(folder("store", store), folder("other", other));
        assertThat(name(disk("a.img"), all.getFirst(), all)).isEqualTo("a.img");
        assertThatThrownBy(() -> name(disk("b.img"), all.getFirst(), all))
                .hasMessageContaining("lease area of datastore other");
        Files.createLink(store.resolve("c.img"), other.resolve(".holdfast-leases"));
        assertThatThrownBy(() -> name(disk("c.img"), all.getFirst(), all))
                .hasMessageContaining("lease area of datastore other");
    }

    /** Any call of the file system with this path throws, as it would hang on a dead mount. */
    @Test
    void anOrdinaryFileNeedsNoLookAtAnotherDirectory() throws IOException {
        Datastore untouchable = Datastore.newBuilder()
                .setSharedPath(SharedPath.newBuilder().setPath("/srv/\0"))
                .build();
        Datastore store = folder("store", directory);
        Files.createFile(directory.resolve("a.img"));
        for (String volume : List.of("a.img", "missing.img")) {
            assertThat(name(disk(volume), store, List.of(untouchable, store))).isEqualTo(volume);
        }
    }
}
