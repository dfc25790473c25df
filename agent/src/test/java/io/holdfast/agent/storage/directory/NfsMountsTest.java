package io.holdfast.agent.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.system.Program;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.NfsExport;
import io.holdfast.protocol.agent.NfsMount;
import io.holdfast.protocol.agent.SharedPath;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Mount.nfs is played, with its real words. {@code lab bench sizes --cases nfs-power-cut} has a real server. */
class NfsMountsTest {
    private static final long S = 1_000_000_000L;

    private final Played machine = new Played();
    private long now;
    private Path root;
    private NfsMounts mounts;

    private static final class Played implements NfsClient.Machine {
        final Map<String, String> mounted = new ConcurrentHashMap<>();
        final Map<String, String> refusals = new HashMap<>();
        final Set<Integer> ports = new HashSet<>(Set.of(111, 2049));
        final CompletableFuture<Void> slowServer = new CompletableFuture<>();
        boolean installed = true;
        boolean portMapper = true;
        boolean busy;

        @Override
        public String table(String name) {
            return mounted.entrySet().stream()
                    .map(mount -> "36 26 0:30 / " + mount.getKey() + " rw - nfs nas:/vms rw," + mount.getValue() + "\n")
                    .collect(Collectors.joining());
        }

        @Override
        public InetAddress dial(String server, int port) throws IOException {
            if (server.equals("slow")) {
                slowServer.join();
            } else if (server.equals("unknown")) {
                throw new UnknownHostException(server);
            } else if (port == 111 && !portMapper) {
                throw new java.net.ConnectException("Connection refused");
            } else if (!ports.contains(port)) {
                throw new java.net.SocketTimeoutException();
            }
            return InetAddress.getLoopbackAddress();
        }

        @Override
        public Program.Ended run(List<String> command) {
            if (command.getFirst().equals("umount")) {
                assertThat(command).doesNotContain("-f", "--force", "-l", "--lazy");
                return busy || mounted.remove(command.getLast()) == null
                        ? new Program.Ended(32, "target is busy")
                        : new Program.Ended(0, "");
            }
            String refusal = refusals.get(command.getLast().replaceAll("vers=(.).*", "$1"));
            if (refusal != null) {
                return new Program.Ended(32, "mount.nfs: " + refusal);
            }
            assertThat(Path.of(command.get(2))).isDirectory();
            mounted.put(command.get(2), command.getLast());
            return new Program.Ended(0, "");
        }

        @Override
        public boolean has(String program) {
            return installed;
        }
    }

    @BeforeEach
    void aHost(@TempDir Path folder) throws IOException {
        root = folder.toRealPath().resolve("mounts");
        mounts = agent();
    }

    private NfsMounts agent() {
        return new NfsMounts(root, machine, Runnable::run, () -> now);
    }

    private SharedPath export(String server) {
        return SharedPath.newBuilder()
                .setPath(root.resolve(server).toString())
                .setNfs(NfsExport.newBuilder().setServer(server).setExport("/vms"))
                .build();
    }

    private void look(long seconds, String... servers) {
        now = seconds * S;
        mounts.look(Stream.of(servers)
                .map(server ->
                        Datastore.newBuilder().setSharedPath(export(server)).build())
                .toList());
    }

    private LeaseStatus.Builder status() {
        LeaseStatus.Builder status = LeaseStatus.newBuilder();
        mounts.addTo(export("nas"), status);
        return status;
    }

    private List<String> options() {
        return List.of(machine.mounted.getOrDefault(root + "/nas", "").split(",", -1));
    }

    @Test
    void aServerThatComesLateIsMountedAndUntilThenThereIsNoDirectoryToWriteTo() {
        machine.ports.clear();
        look(0, "nas");
        assertThat(status().getError()).startsWith("the server of nas:/vms does not answer");
        assertThat(status().getUnboundedWrites()).isTrue();
        assertThat(root.resolve("nas")).doesNotExist();

        machine.ports.addAll(Set.of(111, 2049));
        look(3, "nas");
        assertThat(options()).contains("vers=3", "nolock", "hard", "proto=tcp");
        assertThat(status().getError()).isEmpty();
        assertThat(status().getNfs())
                .isEqualTo(NfsMount.newBuilder().setVersion("3").build());
    }

    @Test
    void aServerWithoutVersion3GetsVersion4() throws IOException {
        machine.refusals.put("3", "requested NFS version or transport protocol is not supported");
        mounts.reach(export("nas"));
        assertThat(options()).contains("vers=4", "hard");
    }

    @Test
    void aServerThatIsSilentForVersion3GetsNoVersion4() throws IOException {
        machine.ports.remove(111);
        assertThatThrownBy(() -> mounts.reach(export("nas"))).hasMessageStartingWith("nfs-silent-3: ");
        machine.ports.add(111);
        machine.refusals.put("3", "Connection timed out");
        assertThatThrownBy(() -> mounts.reach(export("nas"))).hasMessageContaining("or name a version of NFS 4");
        assertThat(machine.mounted).isEmpty();

        machine.refusals.clear();
        mounts.reach(export("nas"));
        assertThat(options()).contains("vers=3");
    }

    @Test
    void eachRefusalSaysWhatToDoAndLeavesNoDirectory() {
        machine.refusals.put("3", "access denied by server while mounting nas:/vms");
        machine.refusals.put("4", "mounting nas:/vms failed, reason given by server: No such file or directory");
        assertThatThrownBy(() -> mounts.reach(export("nas"))).hasMessageStartingWith("nfs-denied: nas:/vms is not");
        machine.portMapper = false;
        assertThatThrownBy(() -> mounts.reach(export("nas"))).hasMessageStartingWith("nfs-no-export: ");
        assertThatThrownBy(() -> mounts.reach(export("unknown"))).hasMessageStartingWith("nfs-name: ");
        machine.installed = false;
        assertThatThrownBy(() -> mounts.reach(export("nas"))).hasMessageContaining("apt-get install nfs-common");
        assertThat(root).isEmptyDirectory();
    }

    @Test
    void nothingIsMountedOverTheHostsOwnFiles() {
        for (String path : List.of(root.getParent() + "/other", root + "/..")) {
            assertThatThrownBy(() ->
                            mounts.reach(export("nas").toBuilder().setPath(path).build()))
                    .hasMessageContaining("right below");
        }
        assertThat(machine.mounted).isEmpty();
    }

    @Test
    void aMountGoesWithItsDatastoreWhenNoFileIsOpenAlsoAfterARestartOfTheAgent() {
        look(0, "nas", "other");
        mounts = agent();
        machine.busy = true;
        look(3, "other");
        assertThat(machine.mounted).hasSize(2);
        machine.busy = false;
        look(6, "other");
        assertThat(machine.mounted).containsOnlyKeys(root + "/other");
        assertThat(root.resolve("nas")).doesNotExist();
    }

    @Test
    void theMountOfAnAddThatWasGivenUpGoesAfterAMinute() throws IOException {
        mounts.reach(export("nas"));
        look(59);
        assertThat(machine.mounted).hasSize(1);
        look(62);
        assertThat(machine.mounted).isEmpty();
    }

    @Test
    @Timeout(20)
    void aServerThatHangsHoldsUpNoOther() throws IOException {
        mounts = new NfsMounts(root, machine, Thread::startVirtualThread, () -> now);
        try {
            look(0, "slow");
            look(3, "slow");
            mounts.reach(export("nas"));
            assertThat(machine.mounted).containsOnlyKeys(root + "/nas");
        } finally {
            machine.slowServer.completeExceptionally(new IllegalStateException("the test is over"));
        }
    }
}
