package io.holdfast.agent.transfer;

import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.storage.Qcow2;
import io.holdfast.agent.storage.UnknownDriver;
import java.io.IOException;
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

    private static final int VDI_MARK_AT = 64;
    private static final String VDI_MARK = "\177\020\332\276";
    private static final String QCOW_MARK = "QFI\373";

    private ForeignDisk() {}

    /**
     * Makes this file a QCOW2 when it is a disk of another platform; else leaves it as it is.
     *
     * @throws IncompleteDisk it holds only a part of a disk
     */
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
                    + DiskTools.quoted(file.toString()) + "}}";
            DiskTools.work(
                    List.of(
                            "qemu-img",
                            "convert",
                            "-t",
                            "none",
                            "-O",
                            "qcow2",
                            "-o",
                            "cluster_size=" + Qcow2.clusterBytes(DiskTools.virtualBytes(source)),
                            source,
                            made.toString()),
                    UnknownDriver.NONE);
            Files.move(made, file, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(made);
        }
    }

    /**
     * As QEMU names it; null: it is none of them.
     *
     * @throws IncompleteDisk it is cut off, or others hold its contents
     */
    private static @Nullable String format(Path path) throws IOException {
        try (DiskFile file = new DiskFile(path)) {
            if (file.has(0, "# Disk DescriptorFile")) {
                throw IncompleteDisk.piece();
            }
            // ESXi's two formats for what is written after a snapshot.
            if (file.has(0, "COWD") || file.has(0, "\276\272\376\312\0\0\0\0")) {
                throw IncompleteDisk.snapshot();
            }
            if (file.has(0, "KDMV")) {
                WholeDisk.vmdk(file);
                return "vmdk";
            }
            if (file.has(0, "vhdxfile")) {
                WholeDisk.vhdx(file);
                return "vhdx";
            }
            if (file.has(0, "conectix")) {
                WholeDisk.vhd(file);
                return "vpc";
            }
            if (file.has(VDI_MARK_AT, VDI_MARK)) {
                WholeDisk.vdi(file);
                return "vdi";
            }
            if (file.has(0, QCOW_MARK)) {
                WholeQcow2.require(file);
            } else {
                WholeDisk.raw(file);
            }
            return null;
        }
    }
}
