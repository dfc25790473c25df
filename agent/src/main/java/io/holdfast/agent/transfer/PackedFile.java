package io.holdfast.agent.transfer;

import io.holdfast.agent.system.Program;
import io.holdfast.protocol.agent.Packing;
import io.holdfast.protocol.disk.FileKind;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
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

    /** How gzip, xz, bzip2, zstd and tar say it. */
    private static final Pattern CUT_OFF = Pattern.compile("(?i)unexpected (end|EOF)|ends unexpectedly|premature end");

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

    /** Makes the content of a new file of what a stream holds. */
    interface Extractor {
        /** @throws EOFException the stream ends too early */
        void extract(InputStream content, ThinFile into) throws IOException;
    }

    /**
     * Replaces the file by what it holds.
     *
     * @throws IncompleteDisk it is cut off
     */
    static void unpack(Path file, Packing packing) throws IOException {
        unpack(file, packing, maxBytes(file));
    }

    static void unpack(Path file, Packing packing, long maxBytes) throws IOException {
        replace(file, tool(packing), maxBytes, PackedFile::copy);
    }

    private static long maxBytes(Path file) throws IOException {
        return BASE_BYTES + MAX_RATIO * Files.size(file);
    }

    /** Replaces the file by what the extractor takes from its unpacked content. */
    static void unpack(Path file, Packing packing, Extractor extractor) throws IOException {
        replace(
                file,
                packing == Packing.PACKING_NONE ? new Tool("coreutils", List.of("cat")) : tool(packing),
                maxBytes(file),
                extractor);
    }

    /**
     * Replaces a tar file by its only member. Tar writes to its output, so a name in the archive leads nowhere.
     *
     * @throws IncompleteDisk it is cut off, or holds other files too
     */
    static void untar(Path file) throws IOException {
        Process lister = Program.endingWithAgent("KILL", List.of("tar", "-tvf", "-"))
                .inputFrom(file)
                .dropErrors()
                .start();
        try (BufferedReader listing = lister.inputReader(StandardCharsets.ISO_8859_1)) {
            if (listing.lines().filter(line -> !line.startsWith("d")).limit(2).count() > 1) {
                throw IncompleteDisk.noDisk(FileKind.ARCHIVE);
            }
        } finally {
            Program.reap(lister);
        }
        replace(file, new Tool("tar", List.of("tar", "-xOf", "-")), maxBytes(file), PackedFile::copy);
    }

    private static void replace(Path file, Tool tool, long maxBytes, Extractor extractor) throws IOException {
        Path made = file.resolveSibling(file.getFileName() + "-unpacked");
        Process unpacker = Program.endingWithAgent("KILL", tool.command())
                .untranslated()
                .inputFrom(file)
                .start();
        try {
            boolean whole = store(new Limited(unpacker.getInputStream(), maxBytes), made, extractor);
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
            if (!whole) {
                throw IncompleteDisk.cutOff();
            }
            Files.move(made, file, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Program.reap(unpacker);
            Files.deleteIfExists(made);
        }
    }

    /** Reads to the end, where the tool compares its checksum. False: the content ended early. */
    private static boolean store(InputStream content, Path file, Extractor extractor) throws IOException {
        try (ThinFile thin = new ThinFile(file)) {
            extractor.extract(content, thin);
            thin.finish();
            content.transferTo(OutputStream.nullOutputStream());
            return true;
        } catch (EOFException early) {
            return false;
        }
    }

    private static void copy(InputStream content, ThinFile thin) throws IOException {
        byte[] piece = new byte[PIECE];
        int read;
        while ((read = content.readNBytes(piece, 0, PIECE)) > 0) {
            thin.append(ByteBuffer.wrap(piece, 0, read));
        }
    }

    /** Ends the unpacking of a file that was made to keep a host busy. */
    private static final class Limited extends FilterInputStream {
        private final long maxBytes;
        private long total;

        Limited(InputStream content, long maxBytes) {
            super(content);
            this.maxBytes = maxBytes;
        }

        @Override
        public int read(byte[] into, int at, int length) throws IOException {
            int read = super.read(into, at, length);
            total += Math.max(0, read);
            if (total > maxBytes) {
                throw new IOException("unpacked, the file has more than " + (maxBytes >> 30)
                        + " GiB, which is the limit for its packed size; convert the disk to QCOW2, and upload that");
            }
            return read;
        }
    }
}
