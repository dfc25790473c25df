package io.holdfast.agent.link;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Disks of other platforms, which are made into QCOW2 when they come. Such a file can name others, which QEMU would
 * open as root: so it is recognised here, by the formats' own marks, before any tool of QEMU sees it.
 */
final class ForeignDisk {
    /** A disk of terabytes on a slow storage. */
    private static final long LIMIT_SECONDS = 24 * 3600;

    /** Of a VMDK (VMware's "Virtual Disk Format 5.0"), the size of the disk: 0 where others hold it. */
    private static final int VMDK_CAPACITY = 12;

    private static final int VDI_MARK = 64;
    private static final int VDI = 0xBEDA107F;
    private static final int HEADER = 512;

    private ForeignDisk() {}

    /** Makes this file a QCOW2 when it is a disk of another platform; else leaves it as it is. */
    static void adopt(Path file) throws IOException, InterruptedException {
        String format = format(file);
        if (format != null) {
            convert(file, format);
        }
    }

    /** Makes this file a QCOW2. The format is QEMU's name, and is never guessed. */
    static void convert(Path file, String format) throws IOException, InterruptedException {
        Path made = file.resolveSibling(file.getFileName() + "-qcow2");
        try {
            // Without "backing": null a disk could bring along any file of this host as its parent.
            String source = "json:{\"driver\":\"" + format
                    + (format.equals("raw") ? "\"" : "\",\"backing\":null")
                    + ",\"file\":{\"driver\":\"file\",\"filename\":"
                    + DiskInspection.quoted(file.toString()) + "}}";
            DiskInspection.run(
                    List.of(
                            "qemu-img",
                            "convert",
                            "-t",
                            "none",
                            "-O",
                            "qcow2",
                            "-o",
                            "cluster_size=" + VolumeFiles.clusterBytes(Files.size(file)),
                            source,
                            made.toString()),
                    LIMIT_SECONDS);
            Files.move(made, file, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(made);
        }
    }

    /**
     * As QEMU names it; null: it is none of them.
     *
     * @throws IOException it is not a disk by itself: others hold its contents
     */
    private static @Nullable String format(Path file) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER).order(ByteOrder.LITTLE_ENDIAN);
        try (FileChannel channel = FileChannel.open(file)) {
            while (header.hasRemaining() && channel.read(header) >= 0) {
                // Until it is full, or the file ends.
            }
        }
        String text = new String(header.array(), StandardCharsets.ISO_8859_1);
        boolean sparse = text.startsWith("KDMV");
        if (text.startsWith("# Disk DescriptorFile")
                || text.startsWith("COWD")
                || (sparse && header.getLong(VMDK_CAPACITY) == 0)) {
            throw new IOException(
                    "this VMDK only describes a disk that other files hold; export it as one file, such as an OVA");
        }
        if (sparse) {
            return "vmdk";
        }
        if (text.startsWith("vhdxfile")) {
            return "vhdx";
        }
        if (text.startsWith("conectix")) {
            return "vpc";
        }
        return header.getInt(VDI_MARK) == VDI ? "vdi" : null;
    }
}
