package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** VMware's simulator, which Debian's Go builds from {@code vcsim.go}. */
final class VsphereSimulator implements AutoCloseable {
    static final String PASSWORD = "s<&>t";

    final String address;
    final String thumbprint;
    private final Process process;

    VsphereSimulator() throws IOException {
        // Without the optimiser the first build takes half as long; later ones come from the cache.
        ProcessBuilder go = new ProcessBuilder(
                "go",
                "run",
                "-gcflags=github.com/...=-N -l -dwarf=false",
                "-ldflags=-s -w",
                "src/test/resources/vcsim.go");
        String cache =
                Path.of("../.tools/go-cache").toAbsolutePath().normalize().toString();
        go.environment().putAll(Map.of("GO111MODULE", "off", "GOPATH", "/usr/share/gocode", "GOCACHE", cache));
        Path log = Path.of("target/vcsim.log");
        process = go.redirectError(log.toFile()).start();
        String said = process.inputReader().readLine();
        assertThat(said).as(Files.readString(log)).isNotNull();
        address = said.split(" ", -1)[0];
        thumbprint = said.split(" ", -1)[1];
    }

    /** Brings the VM "old shop" into this state. */
    void source(String state) throws IOException {
        process.outputWriter().append(state + "\n").flush();
        assertThat(process.inputReader().readLine()).isEqualTo("done");
    }

    @Override
    public void close() throws IOException, InterruptedException {
        process.getOutputStream().close();
        process.waitFor();
    }
}
