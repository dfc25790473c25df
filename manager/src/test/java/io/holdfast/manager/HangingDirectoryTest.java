package io.holdfast.manager;

import static io.holdfast.manager.DirectorySignInTest.GOOD;
import static io.holdfast.manager.DirectorySignInTest.signIn;
import static io.holdfast.manager.DirectorySignInTest.use;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.manager.RestClient.Answer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The time limits for a directory, in real time. */
class HangingDirectoryTest {
    @TempDir
    Path folder;

    /** It takes connections and never says a word, which is worse than a dead one. */
    @Test
    void aDirectoryThatHangsKeepsNoLocalAdministratorOut() throws Exception {
        try (RealDirectory directory = new RealDirectory(folder.resolve("ldap"));
                TwinAgents agents = new TwinAgents();
                TestManager root = TestManager.start(folder.resolve("state"), agents, new TestManager.Panel());
                RestClient anybody = new RestClient(root.manager.restPort(), "")) {
            root.post(
                    "/accounts",
                    "{\"name\": \"admin\", \"roles\": [\"administrator\"], \"password\": \"" + GOOD + "\"}");
            use(root, directory, "ldaps://localhost:" + directory.tlsPort);
            try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
                String both = "ldaps://localhost:" + silent.getLocalPort() + "\", \"ldap://localhost:" + directory.port;
                use(root, directory, both);
                assertThat(signIn(anybody, "li.na", GOOD).status())
                        .as("by the second server")
                        .isEqualTo(200);
            }
            use(root, directory, "ldaps://localhost:" + directory.tlsPort);
            directory.stop();
            try (ServerSocket silent = new ServerSocket(directory.tlsPort, 50, InetAddress.getByName("127.0.0.1"));
                    ExecutorService crowd = Executors.newVirtualThreadPerTaskExecutor()) {
                List<Future<Answer>> waiting = new ArrayList<>();
                for (int one = 0; one < 20; one++) {
                    waiting.add(crowd.submit(() -> signIn(anybody, "li.na", GOOD)));
                }
                silent.accept();
                long begun = System.nanoTime();
                assertThat(signIn(anybody, "admin", GOOD).status()).isEqualTo(200);
                assertThat(root.get("/hosts").status()).isEqualTo(200);
                assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(3));
                for (Future<Answer> one : waiting) {
                    assertThat(one.get().code()).isIn("directory-away", "sign-in-crowded");
                }
            }
            directory.start();
            assertThat(signIn(anybody, "li.na", GOOD).status())
                    .as("every turn was given back")
                    .isEqualTo(200);
        }
    }
}
