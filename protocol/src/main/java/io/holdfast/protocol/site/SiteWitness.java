package io.holdfast.protocol.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;

/**
 * Grants site leases until a standby revokes them. Code and revocations lie in one file. So a witness that has lost the
 * latter has a new code too, and nobody believes it.
 */
public final class SiteWitness implements AutoCloseable {
    private static final String FORMAT = "holdfast-witness 1";

    private final Path file;
    private final LongSupplier nanos;
    private final FileChannel lock;
    private final WitnessCode code;
    private final long startNanos;
    private final Map<String, Long> grantedNanos = new HashMap<>();
    private final Map<String, Standing> plans = new TreeMap<>();
    private final Consumer<String> log;
    private final HttpServer server;
    private boolean unsaved;

    /** Listens when it returns. */
    public SiteWitness(Path folder, InetSocketAddress address, LongSupplier nanos, Consumer<String> log)
            throws IOException {
        this.nanos = nanos;
        this.log = log;
        file = Files.createDirectories(folder).resolve("state");
        lock = FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (lock.tryLock() == null) {
                throw new IOException("another site witness runs on " + folder);
            }
            // The process before this one may have given a grant in its last instant.
            startNanos = nanos.getAsLong();
            Optional<byte[]> stored = DurableFile.read(file);
            code = stored.isPresent() ? load(new String(stored.get(), UTF_8)) : WitnessCode.random();
            save();
            server = HttpServer.create(address, 0);
            DurableFile.replacePrivate(folder.resolve("code"), code.text() + "\n");
        } catch (IOException e) {
            lock.close();
            throw e;
        }
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext(LeaseWire.PATH, this::serve);
        server.start();
    }

    public WitnessCode code() {
        return code;
    }

    public int port() {
        return server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            try {
                String lines = String.valueOf(exchange.getRequestURI().getQuery())
                        .replaceFirst("^lines=", "")
                        .replace('+', ' ');
                String answers = LeaseWire.answer(
                        lines,
                        line -> Question.answer(line, _ -> Optional.of(code), asked -> Optional.of(answer(asked))));
                byte[] body = ("{\"lines\":\"" + answers + "\"}").getBytes(UTF_8);
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, body.length);
                exchange.getResponseBody().write(body);
            } catch (UncheckedIOException e) {
                log.accept(file + " can't be written: " + e.getMessage());
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_INTERNAL_ERROR, -1);
            }
        }
    }

    private synchronized Question.Answer answer(Question asked) {
        long now = nanos.getAsLong();
        Standing before = plans.getOrDefault(asked.plan(), Standing.NONE);
        if (asked.kind() == Question.Kind.GRANT) {
            if (before.grants(asked.standing().home())) {
                grantedNanos.put(asked.plan(), now);
            }
            return new Question.Answer(before, 0);
        }
        long quietMillis = (now - grantedNanos.getOrDefault(asked.plan(), startNanos)) / 1_000_000;
        Standing after = before.told(asked.standing(), quietMillis);
        if (!after.equals(before)) {
            plans.put(asked.plan(), after);
            unsaved = true;
            log.accept("plan " + asked.plan() + ": home " + after.home()
                    + (after.revoked() ? " is revoked" : " gets grants"));
        }
        if (unsaved) {
            try {
                save();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return new Question.Answer(after, quietMillis);
    }

    private void save() throws IOException {
        DurableFile.replacePrivate(file, content(code));
        unsaved = false;
    }

    private String content(WitnessCode of) {
        StringBuilder text = new StringBuilder(FORMAT + "\n" + of.text() + "\n");
        plans.forEach((plan, standing) -> text.append(plan + " " + standing.home() + " " + standing.turn() + "\n"));
        CRC32C sum = new CRC32C();
        sum.update(text.toString().getBytes(UTF_8));
        return text.append(sum.getValue()).append('\n').toString();
    }

    private WitnessCode load(String text) throws IOException {
        List<String> lines = text.lines().toList();
        if (text.startsWith("holdfast-witness ") && !lines.getFirst().equals(FORMAT)) {
            throw new IOException(file + " was written by a newer Holdfast; install that one");
        }
        String damaged = file + " is damaged; delete it, and give both sites the new code";
        try {
            WitnessCode stored = new WitnessCode(lines.get(1));
            for (String line : lines.subList(2, lines.size() - 1)) {
                String[] parts = line.split(" ", -1);
                plans.put(parts[0], new Standing(Long.parseLong(parts[1]), Long.parseLong(parts[2])));
            }
            if (!content(stored).equals(text)) {
                throw new IOException(damaged);
            }
            return stored;
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException(damaged, e);
        }
    }

    @Override
    public void close() throws IOException {
        server.stop(0);
        lock.close();
    }
}
