package io.holdfast.protocol.disk;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a file is, by its first bytes. A preview, the manager and a host all judge by this one list. */
public enum FileKind {
    QCOW2,
    VMDK_SPARSE,
    VMDK_DESCRIPTOR,
    /** One of ESXi's two formats for what is written after a snapshot. */
    VMDK_DELTA,
    VHDX,
    /** A dynamic or differencing VHD. A fixed one begins as a raw disk does. */
    VHD,
    VDI,
    /** A raw disk with a boot record or a partition table. */
    PARTITIONED,
    /** It has no known mark. A raw disk with a bare file system looks so, and so does an ISO. */
    UNMARKED,
    /** A tar file that may hold one disk, as cloud images do. */
    TAR,
    GZIP,
    XZ,
    BZIP2,
    ZSTD,
    OVA,
    /** An export of XCP-ng or XenServer. */
    XVA,
    /** A backup of Proxmox VE. */
    VMA,
    ARCHIVE,
    /** Compressed by a program that hosts lack. */
    OTHER_PACKING,
    /** A disk in a format that Holdfast does not convert. */
    OTHER_DISK,
    TEXT,
    /** A program, a document, a picture, or a part of some backup. */
    OTHER_FILE;

    /** So many bytes tell the kind. */
    public static final int HEAD_BYTES = 512;

    private static final int BOOT_MARK_AT = 510;
    private static final int VDI_MARK_AT = 64;
    private static final int TAR_MARK_AT = 257;
    private static final int TAR_NAME_BYTES = 100;
    private static final int TAR_TYPE_AT = 156;

    private static final Pattern DISK_NAME =
            Pattern.compile("(?is).*\\.(raw|img|iso|qcow2?|vmdk|a?vhdx?|vdi)(\\.(gz|xz|bz2|zst))?");
    private static final Pattern BZIP2_MARK = Pattern.compile("BZh[1-9]1AY&SY");
    private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x08\\x0e-\\x19\\x1c-\\x1f]");
    private static final Pattern LINES_OR_MARKUP = Pattern.compile("[\\r\\n]|^(\357\273\277)?\\s*+[<{\\[]");

    /** @param head the first {@link #HEAD_BYTES} of a file, or all of a shorter one */
    public static FileKind of(byte[] head) {
        String text = new String(head, 0, Math.min(head.length, HEAD_BYTES), StandardCharsets.ISO_8859_1);
        FileKind kind = ofDiskFormat(text);
        if (kind == UNMARKED) {
            kind = ofWrapper(text);
        }
        if (kind != UNMARKED) {
            return kind;
        }
        return hasBootRecord(head) ? PARTITIONED : ofOtherContent(text);
    }

    public static boolean hasBootRecord(byte[] sector) {
        return sector.length >= HEAD_BYTES && sector[BOOT_MARK_AT] == 0x55 && sector[BOOT_MARK_AT + 1] == (byte) 0xAA;
    }

    /** Whether people name a disk or an ISO so. */
    public static boolean isDiskName(String name) {
        return DISK_NAME.matcher(name).matches();
    }

    /** Whether a host unpacks a file of this kind. */
    public boolean isPacked() {
        return this == GZIP || this == XZ || this == BZIP2 || this == ZSTD;
    }

    /** Such a file may be a checkpoint. A fixed VHD begins as a raw disk does, and is never one. */
    public boolean isOfHyperV() {
        return this == VHD || this == VHDX;
    }

    private static FileKind ofDiskFormat(String text) {
        int descriptorAt = text.indexOf(Vmdk.DESCRIPTOR_MARK);
        if (descriptorAt >= 0 && descriptorAt < 4) { // A byte order mark may come first.
            return VMDK_DESCRIPTOR;
        }
        if (text.startsWith("QFI\373")) {
            return text.startsWith("\0\0\0\1", 4) ? OTHER_DISK : QCOW2;
        }
        if (text.startsWith(Vmdk.SPARSE_MARK)) {
            return VMDK_SPARSE;
        }
        if (beginsWith(text, "COWD", "\276\272\376\312\0\0\0\0")) {
            return VMDK_DELTA;
        }
        if (text.startsWith("vhdxfile")) {
            return VHDX;
        }
        if (text.startsWith("conectix")) {
            return VHD;
        }
        if (text.startsWith("\177\020\332\276", VDI_MARK_AT)) {
            return VDI;
        }
        // QED, Parallels in two versions, Bochs, Android's sparse images, EWF, Partclone, and Apple's sparse images.
        return beginsWith(
                        text,
                        "QED\0",
                        "WithoutFreeSpace",
                        "WithouFreSpacExt",
                        "Bochs Virtual HD",
                        ":\377&\355",
                        "EVF\t\r\n",
                        "partclone-image",
                        "sprs\0")
                ? OTHER_DISK
                : UNMARKED;
    }

    private static FileKind ofWrapper(String text) {
        if (text.startsWith("\037\213\010")) {
            return GZIP;
        }
        if (text.startsWith("\3757zXZ\0")) {
            return XZ;
        }
        if (BZIP2_MARK.matcher(text).lookingAt()) {
            return BZIP2;
        }
        // pzstd begins with a frame that readers skip.
        if (beginsWith(text, "(\265/\375", "P*M\030")) {
            return ZSTD;
        }
        // lzop, LZ4 in two versions, lzip, compress, and LZMA alone.
        if (beginsWith(
                text, "\211LZO\0", "\4\"M\030", "\2!L\030", "LZIP\1", "\037\235\220", "]\0\0\200\0", "]\0\0\0\4")) {
            return OTHER_PACKING;
        }
        if (text.startsWith("VMA\0")) {
            return VMA;
        }
        // XAPI writes the oldest form of tar, which has no mark.
        if (text.startsWith("ova.xml\0")) {
            return XVA;
        }
        if (text.startsWith("ustar", TAR_MARK_AT)) {
            return ofTar(text);
        }
        // ZIP, 7z, RAR, ar, RPM, cpio in three forms, Windows images and cabinets.
        return beginsWith(
                        text,
                        "PK\3\4",
                        "7z\274\257\047\034",
                        "Rar!\032\007",
                        "!<arch>\n",
                        "\355\253\356\333",
                        "070701",
                        "070702",
                        "070707",
                        "MSWIM\0",
                        "MSCF\0")
                ? ARCHIVE
                : UNMARKED;
    }

    /** Only the first member shows here. A folder or an extended header tells nothing yet. */
    private static FileKind ofTar(String header) {
        String name = header.substring(0, TAR_NAME_BYTES).split("\0", 2)[0];
        if ("0\0S".indexOf(header.charAt(TAR_TYPE_AT)) < 0 || isDiskName(name)) {
            return TAR;
        }
        return name.matches("(?is).*\\.(ovf|mf)") ? OVA : ARCHIVE;
    }

    private static FileKind ofOtherContent(String text) {
        if (beginsWith(
                text,
                "\177ELF",
                "MZ\220\0",
                "%PDF-",
                "\211PNG",
                "\377\330\377",
                "\320\317\021\340",
                "QEVM\0",
                "LibvirtQemud",
                "SQLite format",
                "Salted__",
                "age-encryption.org",
                "PGDMP")) {
            return OTHER_FILE;
        }
        boolean utf16 = beginsWith(text, "\377\376", "\376\377") && text.indexOf('\0') > 0;
        boolean lines =
                !CONTROL.matcher(text).find() && LINES_OR_MARKUP.matcher(text).find();
        return utf16 || lines ? TEXT : UNMARKED;
    }

    private static boolean beginsWith(String text, String... marks) {
        return Stream.of(marks).anyMatch(text::startsWith);
    }

    /**
     * The kind of a file of this length. A raw disk has whole sectors, and its first one may well hold text.
     *
     * @param sizeBytes of the whole file
     */
    public static FileKind of(byte[] head, long sizeBytes) {
        FileKind kind = of(head);
        return kind == TEXT && sizeBytes % Vmdk.SECTOR == 0 && sizeBytes >= 1 << 16 ? UNMARKED : kind;
    }
}
