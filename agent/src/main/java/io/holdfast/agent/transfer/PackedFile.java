package io.holdfast.agent.transfer;

import io.holdfast.agent.system.Program;
import io.holdfast.protocol.agent.Packing;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Pattern;

/** Unpacks a file that has arrived, with the host's own tools. */
final class PackedFile {
    private static final int PIECE = 64 << 10;

    /** How gzip, xz, bzip2 and zstd say it. */
    private static final Pattern CUT_OFF = Pattern.compile("(?i)unexpected end|ends unexpectedly|premature end");

    /** How xz and zstd say it. */
    private static final Pattern NEEDS_MEMORY = Pattern.compile("Memory usage limit|requires too much memory");

    private static final int NOT_FOUND = 127;

    /** Zeros take no room, but time: a few KiB of bzip2 could keep a host busy for days. */
    private static final long BASE_BYTES = 1L << 40;

    /** More than gzip can reach. */
    private static final long MAX_RATIO = 1100;

    private record Tool(String debianPackage, List<String> command) {}

    private PackedFile() {}

    private static Tool tool(Packing packing) throws IOException {
        return switch (packing) {
            case PACKING_GZIP -> new Tool("gzip", List.of("gzip", "-dc"));
            // A file may ask for gigabytes, which belong to the guests. xz -9 needs 65 MiB.
            case PACKING_XZ -> new Tool("xz-utils", List.of("xz", "-dc", "--memlimit-decompress=256MiB"));
            case PACKING_BZIP2 -> new Tool("bzip2", List.of("bzip2", "-dc"));
            case PACKING_ZSTD -> new Tool("zstd", List.of("zstd", "-dc"));
            case PACKING_NONE, UNRECOGNIZED -> throw new IOException("this agent can't unpack the file; upgrade it");
        };
    }

    /**
     * Replaces the file by what it holds.
     *
     * @throws IncompleteDisk it is cut off
     */
    static void unpack(Path file, Packing packing) throws IOException {
        unpack(file, packing, BASE_BYTES + MAX_RATIO * Files.size(file));
    }

    static void unpack(Path file, Packing packing, long maxBytes) throws IOException {
        Tool tool = tool(packing);
        Path made = file.resolveSibling(file.getFileName() + "-unpacked");
        Process unpacker = Program.endingWithAgent("KILL", tool.command())
                .untranslated()
                .inputFrom(file)
                .start();
        try {
            store(unpacker.getInputStream(), made, maxBytes);
            String said = new String(unpacker.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            int code = unpacker.onExit().join().exitValue();
            if (code == NOT_FOUND) {
                throw new IOException("the file is packed; on this host type: apt-get install " + tool.debianPackage());
            }
            if (code != 0 && NEEDS_MEMORY.matcher(said).find()) {
                throw new IOException(
                        "to unpack the file would take too much of the host's memory; unpack it yourself, or pack it again with the usual options, without --long");
            }
            if (code != 0) {
                throw CUT_OFF.matcher(said).find()
                        ? IncompleteDisk.cutOff()
                        : new IOException("the file can't be unpacked: " + said);
            }
            Files.move(made, file, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Program.reap(unpacker);
            Files.deleteIfExists(made);
        }
    }

    private static void store(InputStream content, Path file, long maxBytes) throws IOException {
        try (ThinFile thin = new ThinFile(file)) {
            byte[] piece = new byte[PIECE];
            int read;
            for (long total = 0; (read = content.readNBytes(piece, 0, PIECE)) > 0; total += read) {
                if (total + read > maxBytes) {
                    throw new IOException(
                            "unpacked, the file has more than " + (maxBytes >> 30)
                                    + " GiB, which is the limit for its packed size; convert the disk to QCOW2, and upload that");
                }
                thin.append(ByteBuffer.wrap(piece, 0, read));
            }
            thin.finish();
        }
    }
}
