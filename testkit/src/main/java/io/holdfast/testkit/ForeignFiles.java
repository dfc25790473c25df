package io.holdfast.testkit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.zip.CRC32C;

/** Writes the files of other platforms that QEMU's tools can't, by their makers' specifications. */
public final class ForeignFiles {
    private static final int MIB = 1 << 20;
    private static final int CLUSTER = 1 << 16;
    private static final int BLOCK = 4096;

    private ForeignFiles() {}

    /** A backup of Proxmox VE. The clusters of its disks are mixed, and come last first. */
    public static byte[] vma(String configuration, List<Map.Entry<String, byte[]>> disks) {
        ByteBuffer header = ByteBuffer.allocate(16384);
        header.put(latin("VMA\0")).putInt(1).putInt(48, 12288).putInt(52, 4096).putInt(56, 16384);
        header.position(12289);
        header.putInt(2044, blob(header, "qemu-server.conf\0")).putInt(3068, blob(header, configuration));
        int clusters = 0;
        for (int id = 1; id <= disks.size(); id++) {
            byte[] disk = disks.get(id - 1).getValue();
            header.putInt(4096 + 32 * id, blob(header, disks.get(id - 1).getKey() + "\0"));
            header.putLong(4096 + 32 * id + 8, disk.length);
            clusters = Math.max(clusters, Math.ceilDiv(disk.length, CLUSTER));
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(header.put(32, digest("MD5", header.array())).array());
        for (int cluster = clusters - 1; cluster >= 0; cluster--) {
            ByteBuffer extent = ByteBuffer.allocate(512).put(latin("VMAE")).position(40);
            ByteArrayOutputStream data = new ByteArrayOutputStream();
            for (int id = 1; id <= disks.size(); id++) {
                byte[] disk = disks.get(id - 1).getValue();
                long mask = 0;
                for (int block = 0, at = cluster * CLUSTER; block < 16 && at < disk.length; block++, at += BLOCK) {
                    byte[] bytes = Arrays.copyOfRange(disk, at, at + BLOCK);
                    if (!Arrays.equals(bytes, new byte[BLOCK])) {
                        mask |= 1L << block;
                        data.writeBytes(bytes);
                    }
                }
                if (cluster * CLUSTER < disk.length) {
                    extent.putLong(mask << 48 | (long) id << 32 | cluster);
                }
            }
            extent.putShort(6, (short) (data.size() / BLOCK));
            all.writeBytes(extent.put(24, digest("MD5", extent.array())).array());
            all.writeBytes(data.toByteArray());
        }
        return all.toByteArray();
    }

    private static int blob(ByteBuffer header, String text) {
        int offset = header.position() - 12288;
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        header.put((byte) bytes.length).put((byte) (bytes.length >> 8)).put(bytes);
        return offset;
    }

    /** A member of the oldest form of tar, as in an export of XCP-ng. */
    public static byte[] tarMember(String name, byte[] content) {
        ByteBuffer member = ByteBuffer.allocate(512 + Math.ceilDiv(content.length, 512) * 512);
        member.put(latin(name)).put(124, latin(String.format(Locale.ROOT, "%011o", content.length)));
        return member.put(512, content).array();
    }

    /** A chunk of a disk in such an export, and its SHA-1. */
    public static byte[] xvaChunk(String disk, int number, byte[] content) {
        String name = String.format(Locale.ROOT, "%s/%08d", disk, number);
        return joined(
                tarMember(name, content),
                tarMember(name + ".checksum", latin(HexFormat.of().formatHex(digest("SHA-1", content)))));
    }

    public static byte[] joined(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }

    /**
     * A differencing VHDX with blocks of 1 MiB, below 4 GiB.
     *
     * @param parent a VHDX, whose name and present data it names
     * @param sectors what was written, by the numbers of the sectors
     * @param trimmed numbers of blocks that the guest has zeroed
     */
    public static void checkpoint(Path file, Path parent, long sizeBytes, Map<Integer, byte[]> sectors, int... trimmed)
            throws IOException {
        int blocks = (int) (sizeBytes / MIB);
        ByteBuffer out = ByteBuffer.allocate((5 + blocks) * MIB).order(ByteOrder.LITTLE_ENDIAN);
        out.put(latin("vhdxfile"));
        out.put(64 << 10, latin("head")).putLong((64 << 10) + 8, 1);
        out.put((64 << 10) + 32, digest("MD5", latin(file.toString())));
        CRC32C sum = new CRC32C();
        sum.update(out.array(), 64 << 10, BLOCK);
        out.putInt((64 << 10) + 4, (int) sum.getValue());

        out.position(192 << 10).put(latin("regi")).putInt(0).putInt(2).putInt(0);
        out.putInt(0x2DC27766).put(new byte[12]).putLong(3 * MIB).putInt(MIB).putInt(1);
        out.putInt(0x8B7CA206).put(new byte[12]).putLong(2 * MIB).putInt(MIB).putInt(1);
        out.position(2 * MIB)
                .put(latin("metadata"))
                .putShort((short) 0)
                .putShort((short) 4)
                .put(new byte[20]);
        int[] items = {0xCAA16737, 0x2FA54224, 0x8141BF1D, 0xA8D35F2D};
        for (int index = 0; index < items.length; index++) {
            out.putInt(items[index]).put(new byte[12]).putInt(CLUSTER + 8 * index);
            out.putInt(index == 3 ? 1024 : 8).putLong(0);
        }
        out.position(2 * MIB + CLUSTER).putInt(MIB).putInt(2).putLong(sizeBytes).putLong(512);
        locator(out, List.of("parent_linkage", dataId(parent), "relative_path", ".\\" + parent.getFileName()));

        out.putLong(3 * MIB + 8 * 4096, 4L * MIB | 6);
        Arrays.stream(trimmed).forEach(block -> out.putLong(3 * MIB + 8 * block, 2));
        sectors.forEach((sector, data) -> {
            out.putLong(3 * MIB + 8 * (sector / 2048), (5L + sector / 2048) * MIB | 7);
            out.put(4 * MIB + sector / 8, (byte) (out.get(4 * MIB + sector / 8) | 1 << sector % 8));
            out.put(5 * MIB + 512 * sector, data);
        });
        Files.write(file, out.array());
    }

    /**
     * A differencing VHD with blocks of 512 KiB, of its parent's size.
     *
     * @param sectors what was written, by the numbers of the sectors
     */
    public static void vhdCheckpoint(Path file, Path parent, Map<Integer, byte[]> sectors) throws IOException {
        byte[] former = Files.readAllBytes(parent);
        byte[] parentFooter = Arrays.copyOfRange(former, former.length - 512, former.length);
        ByteBuffer footer = ByteBuffer.wrap(parentFooter.clone());
        footer.putLong(16, 512).putInt(60, 4).put(68, digest("MD5", latin(file.toString())));
        int blocks = (int) Math.ceilDiv(footer.getLong(48), MIB / 2);
        ByteBuffer out = ByteBuffer.allocate((6 + blocks * 1025) * 512);
        out.put(footer.array()).put(latin("cxsparse")).putLong(-1).putLong(1536).putInt(1 << 16);
        out.putInt(blocks).putInt(MIB / 2).putInt(0).put(parentFooter, 68, 16);
        byte[] path = (".\\" + parent.getFileName()).getBytes(StandardCharsets.UTF_16LE);
        out.position(512 + 576)
                .put(latin("W2ru"))
                .putInt(512)
                .putInt(path.length)
                .putInt(0)
                .putLong(2048);
        out.put(2048, path).put(out.limit() - 512, footer.array());
        Arrays.fill(out.array(), 1536, 2048, (byte) -1);
        sectors.forEach((sector, data) -> {
            int block = 5 + sector / 1024 * 1025;
            int bitsAt = 512 * block + sector % 1024 / 8;
            out.putInt(1536 + 4 * (sector / 1024), block);
            out.put(bitsAt, (byte) (out.get(bitsAt) | (0x80 >> (sector % 8))));
            out.put(512 * (block + 1 + sector % 1024), data);
        });
        Files.write(file, out.array());
    }

    private static void locator(ByteBuffer out, List<String> keysAndValues) {
        int begin = out.position();
        out.put(new byte[18]).putShort((short) (keysAndValues.size() / 2));
        for (int index = 0; index < keysAndValues.size(); index += 2) {
            byte[] key = keysAndValues.get(index).getBytes(StandardCharsets.UTF_16LE);
            byte[] value = keysAndValues.get(index + 1).getBytes(StandardCharsets.UTF_16LE);
            int at = 100 + 200 * index;
            out.putInt(at).putInt(at + 50).putShort((short) key.length).putShort((short) value.length);
            out.put(begin + at, key).put(begin + at + 50, value);
        }
    }

    /** From the header with the higher sequence number. */
    private static String dataId(Path vhdx) throws IOException {
        ByteBuffer file = ByteBuffer.wrap(Files.readAllBytes(vhdx)).order(ByteOrder.LITTLE_ENDIAN);
        int header = file.getLong((128 << 10) + 8) > file.getLong((64 << 10) + 8) ? 128 << 10 : 64 << 10;
        StringBuilder id = new StringBuilder();
        for (int at : new int[] {3, 2, 1, 0, -1, 5, 4, -1, 7, 6, -1, 8, 9, -1, 10, 11, 12, 13, 14, 15}) {
            id.append(at < 0 ? "-" : HexFormat.of().withUpperCase().toHexDigits(file.get(header + 32 + at)));
        }
        return "{" + id + "}";
    }

    private static byte[] latin(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static byte[] digest(String algorithm, byte[] bytes) {
        try {
            return MessageDigest.getInstance(algorithm).digest(bytes);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
