package io.holdfast.agent.state;

import io.holdfast.agent.state.RunJournal.Entry;
import io.holdfast.agent.state.RunJournal.Phase;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.file.DurableFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The file of the {@link RunJournal}: a line for each run, and a last line with the checksum. It is never in memory
 * whole.
 */
record RunJournalFile(Path file) {
    static IOException damaged(Path file) {
        return new IOException(file
                + " is damaged; the runs that have ended here are unknown, so nothing may be started. Remove this"
                + " host from the cluster and enrol it anew");
    }

    void write(List<Entry> entries) throws IOException {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        CRC32C crc = new CRC32C();
        try (Writer out = Files.newBufferedWriter(fresh)) {
            for (Entry entry : entries) {
                out.write(counted(line(entry), crc));
            }
            out.write(lastLine(crc) + "\n");
        }
        DurableFile.publish(fresh, file);
    }

    /** Gives no entry of a damaged file. */
    void read(Consumer<Entry> reader) throws IOException {
        if (Files.notExists(file)) {
            return;
        }
        CRC32C crc = new CRC32C();
        if (!readAllButLast(line -> counted(line, crc)).strip().equals(lastLine(crc))) {
            throw damaged(file);
        }
        readAllButLast(line -> reader.accept(parse(line)));
    }

    /** Returns the last line. */
    private String readAllButLast(Consumer<String> reader) throws IOException {
        // All fields are ASCII, and this charset also takes damaged bytes.
        try (BufferedReader in = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
            String last = Objects.requireNonNullElse(in.readLine(), "");
            for (String next = in.readLine(); next != null; next = in.readLine()) {
                reader.accept(last);
                last = next;
            }
            return last;
        }
    }

    private static String counted(String line, CRC32C crc) {
        String whole = line + "\n";
        crc.update(whole.getBytes(StandardCharsets.ISO_8859_1));
        return whole;
    }

    private static String lastLine(CRC32C crc) {
        return "end " + Long.toHexString(crc.getValue());
    }

    private static String line(Entry e) {
        List<String> fields = List.of(
                encode(e.vmId()),
                Long.toString(e.run()),
                encode(e.name()),
                encode(String.join(" ", e.datastores())),
                encode(e.bootId()),
                e.phase().name(),
                e.cause().name(),
                encode(e.detail()),
                Boolean.toString(e.acknowledged()),
                Long.toString(e.spentTarget()),
                Integer.toString(e.ownershipIndex()));
        return String.join("\t", fields);
    }

    private static Entry parse(String line) {
        String[] f = line.split("\t", -1);
        String datastores = decode(f[3]);
        return new Entry(
                decode(f[0]),
                Long.parseLong(f[1]),
                decode(f[2]),
                datastores.isEmpty() ? List.of() : List.of(datastores.split(" ")),
                decode(f[4]),
                Phase.valueOf(f[5]),
                EndCause.valueOf(f[6]),
                decode(f[7]),
                Boolean.parseBoolean(f[8]),
                f.length > 9 ? Long.parseLong(f[9]) : 0,
                f.length > 10 ? Integer.parseInt(f[10]) : RunJournal.NO_INDEX);
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }
}
