package io.holdfast.agent.transfer;

import io.holdfast.protocol.disk.Vma;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * One disk of a backup of Proxmox VE. The clusters of all disks are mixed, and those of a running guest come in any
 * order. Each cluster is listed once, also if it holds only zeros.
 *
 * @param name of the device, such as {@code drive-scsi0}
 */
record VmaDisk(String name) implements PackedFile.Extractor {
    private static final int BLOCK_BYTES = 4096;
    private static final int BLOCKS_PER_CLUSTER = 16;
    private static final int CLUSTER_BYTES = BLOCKS_PER_CLUSTER * BLOCK_BYTES;
    private static final int EXTENT_HEADER_BYTES = 512;
    private static final int SUM_AT = 24;
    private static final int CLUSTERS_AT = 40;

    @Override
    public void extract(InputStream content, ThinFile into) throws IOException {
        DataInputStream in = new DataInputStream(content);
        Vma.Device device = Vma.read(in).devices().get(name);
        if (device == null) {
            throw new IOException("the backup holds no disk " + name);
        }
        long clusters = Math.ceilDiv(device.sizeBytes(), CLUSTER_BYTES);
        byte[] header = new byte[EXTENT_HEADER_BYTES];
        byte[] data = new byte[CLUSTER_BYTES];
        long seen = 0;
        while (in.readNBytes(header, 0, header.length) == header.length) {
            Vma.requireSum(header, SUM_AT);
            ByteBuffer extent = ByteBuffer.wrap(header);
            for (int at = CLUSTERS_AT; at < header.length; at += Long.BYTES) {
                int stored = extent.getChar(at);
                in.readFully(data, 0, Integer.bitCount(stored) * BLOCK_BYTES);
                if (Byte.toUnsignedInt(header[at + 3]) == device.id()) {
                    write(into, Integer.toUnsignedLong(extent.getInt(at + 4)) * CLUSTER_BYTES, stored, data, device);
                    seen++;
                }
            }
        }
        if (seen < clusters) {
            throw new EOFException();
        }
        into.seek(device.sizeBytes());
    }

    /** @param stored has a bit for each block of the cluster that is not zero; the data hold just these */
    private static void write(ThinFile into, long offset, int stored, byte[] data, Vma.Device device)
            throws IOException {
        int from = 0;
        for (int block = 0; block < BLOCKS_PER_CLUSTER; block++) {
            int run = Integer.numberOfTrailingZeros(~(stored >> block));
            if (run > 0) {
                long begin = offset + (long) block * BLOCK_BYTES;
                into.seek(begin);
                into.append(ByteBuffer.wrap(data, from, Math.clamp(device.sizeBytes() - begin, 0, run * BLOCK_BYTES)));
                from += run * BLOCK_BYTES;
                block += run;
            }
        }
    }
}
