package io.holdfast.agent.transfer;

import com.google.gson.JsonArray;
import io.holdfast.agent.qemu.Image;
import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.storage.Qcow2;
import io.holdfast.agent.storage.UnknownDriver;
import io.holdfast.protocol.disk.FileKind;
import io.holdfast.protocol.disk.FixedVhd;
import io.holdfast.protocol.disk.Vmdk;
import java.io.IOException;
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
    static final String QCOW_MARK = "QFI\373";

    private ForeignDisk() {}

    /**
     * Makes this file a QCOW2 when it is a disk of another platform; else leaves it as it is.
     *
     * @throws IncompleteDisk it holds only a part of a disk, or none
     */
    static void adopt(Path file) throws IOException, InterruptedException {
        String format;
        try (DiskFile disk = new DiskFile(file)) {
            format = format(disk);
        }
        if (format != null) {
            convert(file, format);
        }
    }

    /** Whether a file that begins so is a raw disk with a boot record or a partition table, and no disc. */
    static boolean plainlyRaw(byte[] first) {
        String head = new String(first, StandardCharsets.ISO_8859_1);
        return FileKind.of(first) == FileKind.PARTITIONED && !head.startsWith("\1CD001", WholeDisk.ISO_DESCRIPTOR_AT);
    }

    /** Makes this file a QCOW2. The format is QEMU's name, and is never guessed. */
    static void convert(Path file, String format) throws IOException, InterruptedException {
        replace(file, node(format, Image.of("file", file)));
    }

    /** QEMU's node that reads another one in this format. */
    static Image node(String format, Image file) {
        if (format.equals("vpc")) {
            // Else QEMU rounds the disk of a maker that it does not know down to whole cylinders, and drops its end.
            return file.as(format).withoutBacking().with("force_size_calc", "current_size");
        }
        // Without "backing": null a disk could bring along any file of this host as its parent.
        return format.equals("raw") ? file.as(format) : file.as(format).withoutBacking();
    }

    /**
     * Makes a QCOW2 of the extents of a split VMDK, which lie in this file one after the other. The descriptor is
     * written here, and names nothing but this file.
     */
    static void join(Path file, List<Long> extentBytes) throws IOException, InterruptedException {
        StringBuilder descriptor = new StringBuilder(Vmdk.DESCRIPTOR_MARK
                + "\nversion=1\nCID=fffffffe\nparentCID=ffffffff\ncreateType=\"twoGbMaxExtentSparse\"\n");
        JsonArray extents = new JsonArray();
        long begin = 0;
        for (long size : extentBytes) {
            try (DiskFile extent = new DiskFile(file, begin, size)) {
                descriptor.append("RW " + WholeDisk.vmdkExtent(extent) + " SPARSE \"" + file.getFileName() + "\"\n");
            }
            extents.add(Image.of("file").slice(begin, size).options());
            begin += size;
        }
        Path described = file.resolveSibling(file.getFileName() + "-vmdk");
        try {
            Files.writeString(described, descriptor);
            replace(file, node("vmdk", Image.of("file", described)).with("extents", extents));
        } finally {
            Files.deleteIfExists(described);
        }
    }

    static void replace(Path file, Image source) throws IOException, InterruptedException {
        Path made = file.resolveSibling(file.getFileName() + "-qcow2");
        // qemu-img info opens no parent, and refuses the options for one.
        long sizeBytes = DiskTools.virtualBytes(source.isQcow2() ? source.withoutBacking() : source);
        try {
            DiskTools.work(
                    List.of(
                            "qemu-img",
                            "convert",
                            "-t",
                            "none",
                            "-O",
                            "qcow2",
                            "-o",
                            "cluster_size=" + Qcow2.clusterBytes(sizeBytes),
                            source.argument(),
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
    static @Nullable String format(DiskFile file) throws IOException {
        FileKind kind = kind(file);
        return switch (kind) {
            case VMDK_DESCRIPTOR -> throw IncompleteDisk.piece();
            case VMDK_DELTA -> throw IncompleteDisk.snapshot();
            case VMDK_SPARSE -> {
                WholeDisk.vmdk(file);
                yield "vmdk";
            }
            case VHDX -> {
                WholeDisk.vhdx(file);
                yield "vhdx";
            }
            case VHD -> {
                WholeDisk.vhd(file);
                yield "vpc";
            }
            case VDI -> {
                WholeDisk.vdi(file);
                yield "vdi";
            }
            case QCOW2 -> {
                WholeQcow2.require(file);
                yield null;
            }
            case PARTITIONED, UNMARKED -> {
                WholeDisk.raw(file);
                yield isFixedVhd(file) ? "vpc" : null;
            }
            case TAR, GZIP, XZ, BZIP2, ZSTD, OVA, XVA, VMA, ARCHIVE, OTHER_PACKING, OTHER_DISK, TEXT, OTHER_FILE ->
                throw IncompleteDisk.noDisk(kind);
        };
    }

    static FileKind kind(DiskFile file) throws IOException {
        return FileKind.of(file.bytes(0, (int) Math.min(file.size(), FileKind.HEAD_BYTES)), file.size());
    }

    private static boolean isFixedVhd(DiskFile file) throws IOException {
        long footerAt = file.size() - FixedVhd.FOOTER_BYTES;
        return footerAt > 0 && FixedVhd.isFooter(file.bytes(footerAt, FixedVhd.FOOTER_BYTES), file.size());
    }
}
