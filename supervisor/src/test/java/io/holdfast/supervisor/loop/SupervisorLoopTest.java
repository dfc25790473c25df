package io.holdfast.supervisor.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.supervisor.node.PeerTls;
import io.holdfast.supervisor.node.SupervisorSettings;
import io.holdfast.supervisor.rule.GaleraRecovery;
import io.holdfast.supervisor.rule.SupervisionState;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a supervisor tells systemd while it starts. */
final class SupervisorLoopTest {
    @TempDir
    private Path folder = Path.of("");

    /** A replaced node starts no service, so this loop can run without any. */
    @Test
    void theWatchdogBeginsOnlyAfterThePeerHasBeenAsked() throws Exception {
        TestKeys keys = TestKeys.make(folder.resolve("keys"), "mn1=127.0.0.2", "former=127.0.0.5");
        int port = freePort();
        SupervisorSettings peer = settings(keys, "mn1", "127.0.0.2:" + port, "127.0.0.3:" + port);
        SupervisorSettings own = settings(keys, "former", "127.0.0.5:" + port, "127.0.0.2:" + port);
        SupervisionState state = SupervisionState.started("mn1", true, GaleraRecovery.PATIENCE, false, 0);
        StatusServer server = StatusServer.start(peer, PeerTls.of(peer.tls()), () -> state, Map::of, () -> {});
        Path socket = folder.resolve("notify");
        Process systemd = new ProcessBuilder("socat", "-u", "UNIX-RECV:" + socket, "STDOUT").start();
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try {
            while (!Files.exists(socket)) {
                TimeUnit.MILLISECONDS.sleep(10);
            }
            SupervisorLoop loop = new SupervisorLoop(own, PeerTls.of(own.tls()), SystemdNotify.of(socket.toString()));
            var unused = thread.submit(() -> {
                loop.run();
                return null;
            });

            assertThat(systemd.inputReader().readLine()).matches("(WATCHDOG=1){2,}READY=1");
        } finally {
            thread.shutdownNow();
            thread.close();
            systemd.destroyForcibly();
            server.stop();
        }
    }

    private SupervisorSettings settings(TestKeys keys, String node, String listen, String peer) throws IOException {
        String text = """
                node.name=%s
                listen=%s
                peer=%s
                status.listen=127.0.0.1:%d
                arbiter=127.0.0.4
                vip=127.0.0.9/24
                vip.interface=lo
                run.dir=%s
                manager.service=command:true
                console.service=command:true
                database.service=command:true
                keepalived.service=command:true
                """.formatted(node, listen, peer, freePort(), folder.resolve(node));
        return SupervisorSettings.read(
                Files.writeString(folder.resolve(node + ".properties"), text + keys.properties(node)));
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }
}
