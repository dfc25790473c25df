package io.holdfast.cli.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.holdfast.cli.RecordedServer;
import io.holdfast.cli.Run;
import io.holdfast.cli.client.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Uploads and downloads whose connection breaks. */
class TransferTest {
    private static final int SIZE = 3_000_000;
    private static final String PUT = "PUT /volumes/new/content";
    private static final String RESUME = "POST /volumes/new/actions/resume-upload";

    @TempDir
    Path folder;

    private final RecordedServer manager = new RecordedServer()
            .text("POST /volumes", 201, "{\"id\": \"new\"}")
            .text("DELETE /volumes/new", 204, "")
            .text("GET /vms/web", 200, "{\"id\": \"1\", \"name\": \"web\"}");
    private final byte[] bytes = new byte[SIZE];
    private final ByteArrayOutputStream held = new ByteArrayOutputStream();
    private final List<String> queries = new CopyOnWriteArrayList<>();
    private String ready = "";

    @BeforeEach
    void makeFile() throws IOException, NoSuchAlgorithmException {
        new Random(1).nextBytes(bytes);
        Files.write(folder.resolve("disk"), bytes);
        String sum =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        manager.text(
                "POST /imports/files/preview", 200, "{\"vms\": [{\"disks\": [{\"pieces\": [{\"file\": \"disk\"}]}]}]}");
        ready = "{\"stage\": \"ready\", \"sha256\": \"" + sum + "\"}";
    }

    @AfterEach
    void stopManager() {
        manager.close();
    }

    private Run upload() {
        return Run.of(manager, "image upload " + folder.resolve("disk") + " --datastore nfs --checksum abc");
    }

    private void serve(String path, HttpHandler handler) {
        manager.http().createContext("/api/v1" + path, handler);
    }

    private static String problem(String code) {
        return "{\"code\": \"" + code + "\", \"detail\": \"" + code + "\"}";
    }

    private List<String> asked() {
        return manager.requests().stream().map(RecordedServer.Request::what).toList();
    }

    /** The first request is cut after so many bytes. */
    private void receive(HttpExchange exchange, int kept) throws IOException {
        queries.add(exchange.getRequestURI().getQuery());
        if (queries.size() == 1) {
            held.write(exchange.getRequestBody().readNBytes(kept));
            throw new IOException("the cable is pulled");
        }
        exchange.getRequestBody().transferTo(held);
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(ready.getBytes(StandardCharsets.UTF_8));
        exchange.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_000_001, SIZE})
    void anUploadGoesOnWhereItBrokeOff(int kept) {
        serve("/volumes/new/content", exchange -> receive(exchange, kept));
        manager.first(RESUME, 503, problem("not-leader")).text(RESUME, 200, "{\"offset\": " + kept + "}");
        Run run = upload();

        assertThat(run.exitCode()).as("%s", run).isZero();
        assertThat(queries).containsExactly("checksum=abc&offset=0", "checksum=abc&offset=" + kept);
        assertThat(held.toByteArray()).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({"503, not-leader", "409, upload-broke-off", "409, volume-no-host"})
    void aRefusalThatPassesIsBorne(int status, String code) {
        manager.first(PUT, status, problem(code)).text(PUT, 200, ready).text(RESUME, 200, "{\"offset\": 5}");

        assertThat(upload().exitCode()).isZero();
        assertThat(manager.requests().getLast().query()).endsWith("offset=5");
    }

    @Test
    void anUploadWhoseAnswerWasLostIsStillCompared() {
        manager.text(PUT, 503, problem("not-leader"))
                .text(RESUME, 409, problem("volume-done"))
                .text("GET /volumes/new", 200, ready);
        assertThat(upload().exitCode()).isZero();
        assertThat(asked()).doesNotContain("DELETE /volumes/new");

        manager.text("GET /volumes/new", 200, "{\"stage\": \"ready\", \"sha256\": \"00\"}");
        assertThat(upload().err()).contains("another checksum");
        assertThat(asked()).endsWith("DELETE /volumes/new");
    }

    @Test
    void joinedFilesAreSkippedAcrossTheirEnds() throws IOException {
        Path file = Files.writeString(folder.resolve("pieces"), "0123456789");
        try (JoinedFiles joined =
                new JoinedFiles(List.of(new JoinedFiles.Piece(file, 1, 3), new JoinedFiles.Piece(file, 6, 3)))) {
            joined.skipNBytes(4);
            assertThat(joined).hasContent("78");
        }
    }

    @Test
    void theDisksOfAnImportGoSideBySideAndOneThatFailsEndsTheOthers() {
        String disk = "{\"file\": \"disk\", \"pieces\": [{\"file\": \"disk\", \"length\": 1000}]}";
        manager.text(
                        "POST /imports/files/preview",
                        200,
                        "{\"vms\": [{\"name\": \"web\", \"settings\": {}, \"hardware\": {}, \"disks\": [" + disk + ", "
                                + disk + "]}]}")
                .text("GET /hosts", 200, "{\"items\": []}")
                .text("POST /vms/preview", 200, "{\"name\": \"web\", \"volumes\": [\"one\", \"two\"]}");
        AtomicInteger arrived = new AtomicInteger();
        serve("/volumes/new/content", exchange -> {
            exchange.getRequestBody().readAllBytes();
            // The first one is never answered.
            if (arrived.incrementAndGet() == 2) {
                exchange.sendResponseHeaders(422, 0);
                exchange.getResponseBody().write(problem("file-cut-off").getBytes(StandardCharsets.UTF_8));
                exchange.close();
            }
        });
        manager.text(RESUME, 200, "{\"offset\": 0}");

        Run run = Run.of(manager, "import " + folder.resolve("disk") + " --datastore nfs");

        assertThat(run.err()).contains("file-cut-off");
        assertThat(asked()).filteredOn("DELETE /volumes/new"::equals).hasSize(2);
    }

    @Test
    void aBadFileIsNotSentAgain() {
        manager.text(PUT, 422, problem("file-cut-off"));

        assertThat(upload().exitCode()).isEqualTo(ExitCode.REFUSED);
        assertThat(asked()).containsExactly("POST /imports/files/preview", "POST /volumes", PUT, "DELETE /volumes/new");
    }

    @Test
    void aManagerThatCannotResumeLeavesTheFirstReason() {
        manager.text(PUT, 409, problem("volume-no-host"));

        assertThat(upload().err()).contains("volume-no-host");
    }

    @Test
    void aFileThatShrinksIsNoLostConnection() {
        serve("/volumes/new/content", exchange -> {
            exchange.getRequestBody().readAllBytes();
            Files.write(folder.resolve("disk"), new byte[10]);
            throw new IOException("the cable is pulled");
        });
        manager.text(RESUME, 200, "{\"offset\": 5}");

        assertThat(upload().err()).contains("became shorter");
        assertThat(asked()).containsOnlyOnce(RESUME).endsWith("DELETE /volumes/new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOvaOfUnknownLengthIsSavedOnlyWhole(boolean whole) {
        manager.text(
                "GET /vms/1/ova",
                200,
                "{\"notes\": [{\"code\": \"a\", \"text\": {\"en\": \"lacks its seed\", \"zh\": \"缺\"}}]}");
        serve("/vms/1/ova/content", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(bytes);
            exchange.getResponseBody().flush();
            if (!whole) {
                throw new IOException("the VM has started");
            }
            exchange.close();
        });
        Path ova = folder.resolve("web.ova");
        Run run = Run.of(manager, "vm export web " + ova);

        assertThat(run.exitCode()).as("%s", run).isEqualTo(whole ? ExitCode.OK : ExitCode.FAILED);
        assertThat(folder).isDirectoryNotContaining("glob:**.part");
        if (whole) {
            assertThat(ova).hasBinaryContent(bytes);
            assertThat(run.err()).contains("lacks its seed");
            assertThat(Run.of(manager, "vm export web " + ova).exitCode()).isEqualTo(ExitCode.USAGE);
        } else {
            assertThat(ova).doesNotExist();
        }
    }
}
