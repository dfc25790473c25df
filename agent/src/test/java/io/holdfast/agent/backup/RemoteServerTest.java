package io.holdfast.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.holdfast.agent.system.Program;
import io.holdfast.protocol.agent.RemoteDisk;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** QEMU's own client in front of the server, and behind it a file service that does not announce its ranges. */
class RemoteServerTest {
    private static final String CERTIFICATES = """
            set -e
            for name in own other; do
              openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout $name.key -out $name.pem \\
                -subj /CN=vc -addext subjectAltName=IP:127.0.0.1
            done
            openssl pkcs12 -export -inkey own.key -in own.pem -passout pass:store -out own.p12
            """;
    /** Not a status: the answer breaks off in its middle. */
    private static final int BREAK = 0;

    @TempDir
    Path folder;

    private final byte[] content = new byte[(24 << 20) + 512];
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger signIns = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();
    private final Queue<Integer> mishaps = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Job> jobs = new ArrayList<>();
    private volatile String password = "first";
    private volatile String cookie = "vmware_soap_session=1";
    private HttpsServer vsphere;
    private RemoteDisk disk;

    @BeforeEach
    void start() throws Exception {
        assertThat(shell(CERTIFICATES).failed()).isFalse();
        new Random(1).nextBytes(content);
        char[] secret = "store".toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(folder.resolve("own.p12").toFile(), secret), secret);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        vsphere = HttpsServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        vsphere.setHttpsConfigurator(new HttpsConfigurator(tls));
        vsphere.setExecutor(threads);
        vsphere.createContext("/folder/", this::answer);
        vsphere.start();
        disk = RemoteDisk.newBuilder()
                .setUrl("https://127.0.0.1:" + vsphere.getAddress().getPort() + "/folder/web-flat.vmdk")
                .setUser("mover")
                .setPassword(password)
                .setCertificate(Files.readString(folder.resolve("own.pem")))
                .build();
    }

    @AfterEach
    void stop() throws IOException {
        for (Job job : jobs) {
            ProcessHandle.of(Long.parseLong(Files.readString(job.folder().resolve(DiskServer.PID_FILE))
                            .strip()))
                    .ifPresent(ProcessHandle::destroyForcibly);
        }
        vsphere.stop(0);
        threads.shutdownNow();
    }

    private boolean admits(HttpExchange exchange) {
        String basic = exchange.getRequestHeaders().getFirst("Authorization");
        if (basic == null) {
            return cookie.equals(exchange.getRequestHeaders().getFirst("Cookie"));
        }
        byte[] right = ("mover:" + password).getBytes(StandardCharsets.UTF_8);
        if (!basic.endsWith(" " + Base64.getEncoder().encodeToString(right))) {
            refused.incrementAndGet();
            return false;
        }
        signIns.incrementAndGet();
        exchange.getResponseHeaders().add("Set-Cookie", cookie + "; Path=/");
        return true;
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            requests.incrementAndGet();
            Integer mishap = admits(exchange) ? mishaps.poll() : Integer.valueOf(401);
            if (exchange.getRequestURI().getQuery() != null) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            if (mishap != null && mishap != BREAK) {
                exchange.sendResponseHeaders(mishap, -1);
                return;
            }
            String range = exchange.getRequestHeaders().getFirst("Range");
            if (range == null) {
                exchange.getResponseHeaders().add("Content-Length", String.valueOf(content.length));
                exchange.sendResponseHeaders(200, -1);
                return;
            }
            String[] ends = range.substring("bytes=".length()).split("-", 2);
            int from = Integer.parseInt(ends[0]);
            int bytes = Integer.parseInt(ends[1]) + 1 - from;
            exchange.getResponseHeaders().add("Content-Range", range.replace('=', ' ') + "/" + content.length);
            exchange.sendResponseHeaders(206, bytes);
            exchange.getResponseBody().write(content, from, mishap == null ? bytes : bytes / 2);
        }
    }

    private Program.Ended shell(String script) throws Exception {
        return Program.of("sh", "-c", script).in(folder).capture(process -> Program.await(process, 120));
    }

    /** Gives the address of the disk for QEMU. */
    private String serve(String name, RemoteDisk remote) throws Exception {
        Job job = new Job(Files.createDirectories(folder.resolve("served").resolve(name)));
        Path socket = job.folder().resolve("nbd");
        assertThat(RemoteServer.start(job, socket, remote)).isEqualTo(content.length);
        jobs.add(job);
        return "nbd+unix://?socket=" + socket;
    }

    private boolean reads(String address, int mebibyte) throws Exception {
        return !shell("qemu-io -r -f raw -c 'read " + mebibyte + "M 4k' " + address)
                .failed();
    }

    @Test
    void aCopyInSmallReadsTakesFewRequestsAndOutlastsErrors() throws Exception {
        String address = serve(
                "web",
                disk.toBuilder().setVcenterUrl(disk.getUrl() + "?dsName=twice").build());
        requests.set(0);

        assertThat(shell("qemu-img dd -f raw -O raw bs=512k of=copy 'if=" + address + "'")
                        .said())
                .isEmpty();

        assertThat(folder.resolve("copy")).hasBinaryContent(content);
        assertThat(requests).hasValueLessThan(10);
        mishaps.addAll(List.of(503, BREAK, 500, BREAK));
        assertThat(shell("qemu-img convert -m 8 -W -f raw " + address + " second")
                        .said())
                .isEmpty();
        assertThat(folder.resolve("second")).hasBinaryContent(content);
        assertThat(mishaps).isEmpty();
    }

    @Test
    void allDisksOfAHostShareOneSessionAndOneRefusal() throws Exception {
        List<String> disks = List.of(serve("web", disk), serve("db", disk));
        cookie = "vmware_soap_session=2";
        assertThat(reads(disks.getFirst(), 0) && reads(disks.getLast(), 0)).isTrue();
        assertThat(signIns).hasValue(2);

        password = "second";
        RemoteServer.session(
                        jobs.getFirst().folder(),
                        disk.toBuilder().setLoginRefused(true).build())
                .hear();
        assertThat(reads(disks.getFirst(), 5)).as("the session lasts").isTrue();
        cookie = "vmware_soap_session=3";
        assertThat(reads(disks.getFirst(), 10)).isFalse();
        assertThat(refused).as("the manager has forbidden it").hasValue(0);

        RemoteServer.session(jobs.getFirst().folder(), disk).hear();
        for (String address : disks) {
            assertThat(reads(address, 10) || reads(address, 15)).isFalse();
        }
        assertThatThrownBy(() -> serve("third", disk)).hasMessageContaining("refused the password");
        assertThat(refused).hasValue(1);
        assertThat(RemoteServer.problem(jobs.getLast().folder())).contains("import resume");
    }

    @Test
    void thePasswordGoesToNoOtherServer() throws Exception {
        RemoteDisk other = disk.toBuilder()
                .setCertificate(Files.readString(folder.resolve("other.pem")))
                .build();

        assertThatThrownBy(() -> serve("web", other)).hasMessageContaining("another certificate");

        assertThat(requests).hasValue(0);
    }
}
