package io.holdfast.agent.storage.nfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.protocol.agent.AgentStatus;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.KeeperStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NfsParkingTest {
    @TempDir
    Path folder;

    private Datastore export() {
        Datastore.Builder store = Datastore.newBuilder().setDatastoreId("export");
        store.getSharedPathBuilder().setPath(folder + "/store").getNfsBuilder().setServer("nas");
        return store.build();
    }

    private String mounted(String options) {
        return "1 0 8:1 / / rw - ext4 /dev/sda1 rw\n2 1 0:9 / /mnt/other rw - nfs other:/ rw,vers=3\n" + "3 1 0:10 / "
                + folder + "/store rw - nfs nas:/vms rw,hard," + options + "\n";
    }

    /** The version lies across two chunks of the reader. */
    private Path qemu(String version) throws IOException {
        return Files.writeString(
                folder.resolve(version), "x".repeat(65536 - 28) + "QEMU emulator version " + version + " (Debian)");
    }

    private boolean parks(String version, boolean keeperCancels, List<Integer> running, Datastore... stores)
            throws IOException {
        KeeperStatus keeper =
                KeeperStatus.newBuilder().setCancelsNfs(keeperCancels).build();
        return !cancellable(version, keeper, running, stores).isEmpty();
    }

    private List<String> cancellable(String version, KeeperStatus keeper, List<Integer> running, Datastore... stores)
            throws IOException {
        return new NfsParking(qemu(version), Runnable::run, AgentStatus.getDefaultInstance())
                .cancellable(List.of(stores), running, keeper, 1);
    }

    private static Datastore directory(String path) {
        Datastore.Builder store = Datastore.newBuilder().setDatastoreId("directory");
        store.getSharedPathBuilder().setPath(path);
        return store.build();
    }

    @Test
    void onlyAQemuThatRepeatsShortReadsIsParked() throws IOException {
        for (String old : List.of("7.2.22", "10.0.8", "10.1.0", "unknown")) {
            assertThat(parks(old, true, List.of(), export())).as(old).isFalse();
        }
        for (String corrected : List.of("10.0.10", "10.0.13", "11.1.0", "12.0.0")) {
            assertThat(parks(corrected, true, List.of(0), export()))
                    .as(corrected)
                    .isTrue();
        }
    }

    @Test
    void aGuestFromBeforeTheUpdateOfQemuKeepsTheGrace() throws IOException {
        Path program = Files.copy(Path.of("/bin/sleep"), folder.resolve("qemu-system-old"));
        Process old = new ProcessBuilder(program.toString(), "600").start();
        try {
            Files.delete(program);
            assertThat(parks("10.0.13", true, List.of((int) old.pid()), export()))
                    .isFalse();
        } finally {
            old.destroyForcibly();
        }
    }

    @Test
    void anOlderKeeperParksOnAllSharedPathsOrOnNone() throws IOException {
        assertThat(parks("10.0.13", false, List.of(), export())).isFalse();
        assertThat(parks("10.0.13", true, List.of(), export(), directory(folder.toString())))
                .isFalse();
    }

    @Test
    void aDirectoryThatIsNotOnNfsChangesNothingForAnExport() throws IOException {
        KeeperStatus keeper = KeeperStatus.newBuilder()
                .setCancelsNfs(true)
                .setCancelsEachExport(true)
                .build();
        assertThat(cancellable("10.0.13", keeper, List.of(), export(), directory(folder.toString())))
                .containsExactly("export");
    }

    @Test
    void aDirectoryInAMountOfTheOperatorIsAnExportToo() throws IOException {
        List<Datastore> below = List.of(directory(folder + "/store/vms"));
        assertThat(Export.of(below, mounted("vers=3,proto=tcp,addr=192.0.2.3")))
                .containsExactly(new Export(folder + "/store", new InetSocketAddress("192.0.2.3", 2049)));
        assertThatThrownBy(() -> Export.of(List.of(directory("/srv")), mounted("vers=3,proto=tcp,addr=192.0.2.3")))
                .hasMessageContaining("NFS 3");
    }

    @Test
    void aNewAgentKeepsTheAnswerUntilItHasLooked() throws IOException {
        AgentStatus.Builder released = AgentStatus.newBuilder().setParksOnNfs(true);
        released.getWelcomeBuilder().addDatastores(export());
        for (AgentStatus.Builder before :
                List.of(released, AgentStatus.newBuilder().addCancellableExports("export"))) {
            NfsParking parking = new NfsParking(qemu("10.0.13"), _ -> {}, before.build());
            assertThat(parking.cancellable(List.of(export()), List.of(), KeeperStatus.getDefaultInstance(), 1))
                    .containsExactly("export");
        }
    }

    @Test
    void theServerIsTheOneThatTheKernelDials() throws IOException {
        assertThat(Export.of(List.of(export()), mounted("vers=3,proto=tcp6,port=2050,mountport=9,addr=2001:db8::3")))
                .containsExactly(new Export(folder + "/store", new InetSocketAddress("2001:db8::3", 2050)));
        assertThatThrownBy(() -> Export.of(List.of(export()), mounted("vers=4.2,proto=tcp,addr=192.0.2.3")))
                .hasMessageContaining("NFS 3");
    }

    @Test
    void aDiskThatLeadsToAnotherServerHasNoProof() throws IOException {
        FileWrites.Mounts table = new FileWrites.Mounts(mounted("vers=3,proto=tcp,addr=192.0.2.3"));
        List<Datastore> stores = List.of(export());
        assertThat(FileWrites.files(Map.of(4, "/dev/kvm", 5, folder + "/store/a", 6, "/var/scratch"), stores, table))
                .containsExactly(5);
        assertThatThrownBy(() -> FileWrites.files(Map.of(5, "/mnt/other/a"), stores, table))
                .hasMessageContaining("outside its datastores");
        assertThatThrownBy(() -> FileWrites.files(Map.of(5, "/a"), stores, new FileWrites.Mounts("")))
                .hasMessageContaining("unmounted");
    }

    @Test
    void onlyAConnectionThatHoldsDataIsReset() throws IOException {
        assertThat(Export.cancellable())
                .as("it needs root, and a kernel with CONFIG_INET_DIAG_DESTROY")
                .isTrue();
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.INET);
                SocketChannel client = SocketChannel.open(StandardProtocolFamily.INET)) {
            InetSocketAddress address = (InetSocketAddress)
                    server.bind(new InetSocketAddress("127.0.0.1", 0)).getLocalAddress();
            client.connect(address);
            assertThat(KernelConnections.reset(address)).isFalse();
            client.configureBlocking(false);
            ByteBuffer data = ByteBuffer.allocate(1 << 20);
            while (client.write(data) > 0) {
                data.clear();
            }
            assertThat(KernelConnections.reset(address)).isTrue();
            assertThatThrownBy(() -> client.write(data)).isInstanceOf(IOException.class);
        }
    }
}
