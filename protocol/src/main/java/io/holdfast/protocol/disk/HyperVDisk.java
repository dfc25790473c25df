package io.holdfast.protocol.disk;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** A VHD or a VHDX. QEMU can't read a differencing one, which holds what was written after a checkpoint. */
public sealed interface HyperVDisk permits Vhd, Vhdx {
    /** No block of a VHDX is smaller, so a read of this length at a multiple of it stays in one. */
    int STEP_BYTES = 1 << 20;

    /** The content of a file. */
    interface Bytes {
        /** Returns exactly these bytes, or throws. */
        byte[] read(long offset, int length) throws IOException;
    }

    long sizeBytes();

    boolean differencing();

    /** It was not closed, so its log may hold changes of its tables. */
    boolean logPending();

    /** The name of its parent's file, without folders. Empty: it names none. */
    String parentName();

    /** Whether the other disk is its parent and, as far as the format tells, has not been written to since. */
    boolean follows(HyperVDisk other);

    /** As {@link #read}, within its own size. */
    byte[] readOver(List<HyperVDisk> below, long offset, int length) throws IOException;

    /** @throws IOException it is neither, or damaged */
    static HyperVDisk of(Bytes file, long fileBytes) throws IOException {
        return FileKind.of(file.read(0, Vmdk.SECTOR)) == FileKind.VHDX ? Vhdx.of(file) : Vhd.of(file, fileBytes);
    }

    /**
     * Reads what the guest saw.
     *
     * @param chain the base first, and then each child
     * @param offset a multiple of {@link #STEP_BYTES}
     * @param length whole sectors, and at most {@link #STEP_BYTES}
     * @return an empty array where no disk holds anything, so that the guest saw zeros
     */
    static byte[] read(List<HyperVDisk> chain, long offset, int length) throws IOException {
        if (chain.isEmpty() || offset >= chain.getLast().sizeBytes()) {
            return new byte[0];
        }
        HyperVDisk top = chain.getLast();
        int own = (int) Math.min(length, top.sizeBytes() - offset);
        byte[] data = top.readOver(chain.subList(0, chain.size() - 1), offset, own);
        return data.length == 0 || data.length == length ? data : Arrays.copyOf(data, length);
    }
}
