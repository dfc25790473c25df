package io.holdfast.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.agent.system.Program;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.ExportDisks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real nbdcopy in front of the gate, and the real qemu-nbd behind it. */
class NbdGateTest {
    private static final String CERTIFICATES = """
            set -e
            key() { openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out "$1"; }
            for site in own foreign; do
              mkdir $site; key $site/ca-key.pem
              openssl req -x509 -key $site/ca-key.pem -subj /CN=authority -out $site/ca-cert.pem
              for end in server client; do
                key $site/$end-key.pem
                openssl req -x509 -key $site/$end-key.pem -subj /CN=$end -CA $site/ca-cert.pem -CAkey $site/ca-key.pem \\
                  -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1 -out $site/$end-cert.pem
              done
            done
            mkdir none; cp own/ca-cert.pem none; cp own/ca-cert.pem foreign
            head -c 3M /dev/urandom >disk
            """;

    @TempDir
    Path folder;

    private Program.Ended shell(String script) throws Exception {
        return Program.of("sh", "-c", script).in(folder).capture(process -> Program.await(process, 120));
    }

    private ByteString der(String file) throws Exception {
        return ByteString.copyFrom(Base64.getMimeDecoder()
                .decode(Files.readString(folder.resolve("own/" + file)).replaceAll("-----[A-Z ]+-----", "")));
    }

    @Test
    void onlyAClientWithTheCertificateOfThisExportReads() throws Exception {
        assertThat(shell(CERTIFICATES).failed()).isFalse();
        Job job = new Job(folder);
        Path socket = folder.resolve("nbd");
        DiskServer.listen(
                job,
                Datastore.getDefaultInstance(),
                socket,
                List.of(
                        "qemu-nbd",
                        "-r",
                        "-t",
                        "-e8",
                        "-fraw",
                        "-xdisk0",
                        folder.resolve("disk").toString()));
        ExportDisks asked = ExportDisks.newBuilder()
                .setAddress("127.0.0.1")
                .setAuthority(der("ca-cert.pem"))
                .setCertificate(der("server-cert.pem"))
                .setKey(der("server-key.pem"))
                .build();
        try (NbdGate gate = new NbdGate(asked, socket)) {
            gate.open();
            String disk = "://127.0.0.1:" + gate.port() + "/disk0";

            Program.Ended copied = shell("nbdcopy 'nbds" + disk + "?tls-certificates=own' copy && cmp disk copy");

            assertThat(copied.failed()).as(copied.said()).isFalse();
            for (String uri : List.of(
                    "nbd" + disk,
                    "nbds" + disk + "?tls-certificates=none",
                    "nbds" + disk + "?tls-certificates=foreign")) {
                assertThat(shell("nbdinfo --size '" + uri + "'").failed())
                        .as(uri)
                        .isTrue();
            }
        } finally {
            job.stopProcesses();
        }
    }
}
