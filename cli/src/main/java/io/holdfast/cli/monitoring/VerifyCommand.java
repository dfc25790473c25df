package io.holdfast.cli.monitoring;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Sentence;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.output.Words;
import io.holdfast.replay.Header;
import io.holdfast.replay.RecordFile;
import io.holdfast.replay.SigningKey;
import io.holdfast.replay.Start;
import io.holdfast.replay.Verification;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast verify}: checks the record of a failover, without a manager. */
@Command(
        name = "verify",
        description = "Repeats the decisions of a failover's record, and checks that a proof came before each start",
        footer = {"", "Needs no manager. Exit code 6: the record does not hold. See: holdfast help replay"})
public final class VerifyCommand implements Callable<Integer> {
    private final Holdfast root;

    @Parameters(paramLabel = "FILE", description = "From holdfast failover save, or from a support bundle")
    private Path file = Path.of("");

    @Option(
            names = "--key",
            paramLabel = "SHA-256",
            description = "The cluster's key, as holdfast failover records shows it")
    private @Nullable String key;

    /** What {@code --json} prints. */
    record Report(
            String result,
            String key,
            long repeatedSteps,
            String detail,
            @Nullable Header record,
            List<Start> starts) {}

    public VerifyCommand(Holdfast root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        String expected = key == null ? null : key.replaceAll("[\\s:]", "").toLowerCase(Locale.ROOT);
        if (expected != null && !expected.matches("[0-9a-f]{64}")) {
            throw root.wrong("verify.keyForm");
        }
        Session session = root.session();
        byte[] content = read();
        Verification found = session.waitingFor(file.toString(), () -> Verification.of(content));
        Header header = found.header();
        String signer = header == null ? "" : SigningKey.fingerprint(header.key());
        String result = header != null && expected != null && !expected.equals(signer)
                ? "other-key"
                : found.result().name().toLowerCase(Locale.ROOT).replace('_', '-');
        if (session.json()) {
            Report report = new Report(result, signer, found.repeated(), found.detail(), header, found.starts());
            session.terminal().line(new JsonMapper().valueToTree(report).toString());
        } else {
            print(session, found, result, signer);
        }
        return switch (result) {
            case "sound" -> ExitCode.OK;
            case "other-version" -> ExitCode.OTHER_VERSION;
            default -> ExitCode.NOT_WELL;
        };
    }

    private byte[] read() {
        try (InputStream content = Files.newInputStream(file)) {
            return content.readNBytes(RecordFile.MOST_BYTES + 1);
        } catch (NoSuchFileException missing) {
            throw root.wrong("file.missing", file);
        } catch (IOException unreadable) {
            throw root.wrong("file.unreadable", file, Sentence.reason(unreadable));
        }
    }

    private void print(Session session, Verification found, String result, String signer) {
        Words words = session.words();
        Header header = found.header();
        if (header != null) {
            session.details()
                    .add("cluster", header.cluster())
                    .add("failover", String.join(" ", header.failovers()))
                    .add("time", time(header.fromWallMillis()) + " – " + time(header.toWallMillis()))
                    .add("version", header.version() + " (" + header.node() + ")")
                    .add("signingKey", signer)
                    .print();
            session.terminal().line("");
            starts(session, found.starts());
            session.terminal().line("");
        }
        String version = header == null ? "" : header.version();
        String verdict =
                words.of("verify." + result, found.repeated(), found.starts().size(), version, found.detail());
        Style style = switch (result) {
            case "sound" -> Style.GOOD;
            case "other-version" -> Style.WARNING;
            default -> Style.BAD;
        };
        session.terminal().line(session.terminal().paint(style, verdict));
        if (header != null && !header.complete()) {
            session.terminal().line(words.of("verify.cut"));
        }
        if (header != null && key == null) {
            session.terminal().line(words.of("verify.compare"));
        }
    }

    private static void starts(Session session, List<Start> starts) {
        Table table = session.table("vm", ">run", "from", "to", "proof", "proven", "started");
        for (Start start : starts) {
            String proofs = start.proofs().stream().map(session.words()::code).collect(Collectors.joining(", "));
            table.row(
                    View.value(start.vm()),
                    View.value(start.run()),
                    View.value(start.former()),
                    View.value(start.host()),
                    start.covered()
                            ? View.value(proofs)
                            : new Cell(session.words().of("verify.noProof"), Style.BAD),
                    View.value(time(start.provenWallMillis())),
                    View.value(time(start.wallMillis())));
        }
        table.print(session.terminal(), session.words().of("verify.noStart"));
    }

    private static String time(long wallMillis) {
        return wallMillis == 0
                ? ""
                : View.instant(Instant.ofEpochMilli(wallMillis).toString());
    }
}
