package io.holdfast.manager;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** VMware's simulator, which Debian's Go builds from {@code vcsim.go}. */
final class VsphereSimulator implements AutoCloseable {
    static final String PASSWORD = "s<&>t";
    private static final String SOURCE = "../lab/src/main/resources/io/holdfast/lab/vsphere/";
    private static boolean built;

    final String address;
    final String thumbprint;
    private final Process process;

    VsphereSimulator() throws IOException {
        Path log = Files.createTempFile(Path.of("target"), "vcsim", ".log");
        process = new ProcessBuilder(built().toString(), "127.0.0.1")
                .redirectError(log.toFile())
                .start();
        String said = process.inputReader().readLine();
        assertThat(said).as(Files.readString(log)).isNotNull();
        address = said.split(" ", -1)[0];
        thumbprint = said.split(" ", -1)[1];
    }

    /** Linked once, not for each test. Another test JVM waits for the lock, and Go then finds nothing to do. */
    private static synchronized Path built() throws IOException {
        Path program = Path.of("target/vcsim").toAbsolutePath();
        if (built) {
            return program;
        }
        // Without the optimiser the first build takes half as long; later ones come from the cache.
        ProcessBuilder go = new ProcessBuilder(
                "go",
                "build",
                "-o",
                program.toString(),
                "-gcflags=github.com/...=-N -l -dwarf=false",
                "-ldflags=-s -w",
                SOURCE + "vcsim.go",
                SOURCE + "front.go");
        String cache =
                Path.of("../.tools/go-cache").toAbsolutePath().normalize().toString();
        go.environment().putAll(Map.of("GO111MODULE", "off", "GOPATH", "/usr/share/gocode", "GOCACHE", cache));
        try (FileChannel lock = FileChannel.open(Path.of("target/vcsim.lock"), CREATE, WRITE);
                var _ = lock.lock()) {
            Process build = go.redirectErrorStream(true).start();
            String said = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(build.onExit().join().exitValue()).as(said).isZero();
        }
        built = true;
        return program;
    }

    /** Brings the VM "old shop" into this state. */
    void source(String state) throws IOException {
        assertThat(ask(state)).isEqualTo("done");
    }

    /** One of the orders that {@code vcsim.go} lists. */
    String ask(Object... words) {
        try {
            process.outputWriter()
                    .append(Stream.of(words).map(String::valueOf).collect(Collectors.joining(",", "", "\n")))
                    .flush();
            return process.inputReader().readLine();
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }

    /** Shutdowns, starts and snapshots that were asked for since the last call, as WHAT:VM. */
    List<String> deeds() {
        return Stream.of(ask("deeds").split(","))
                .filter(deed -> !deed.isEmpty())
                .map(deed -> deed.replaceFirst(":\\d+$", ""))
                .toList();
    }

    /** The fields of a request that name it. */
    ObjectNode login() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("url", "https://" + address)
                .put("thumbprint", thumbprint)
                .put("user", "reader")
                .put("password", PASSWORD);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        process.getOutputStream().close();
        process.waitFor();
    }
}
