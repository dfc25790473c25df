package io.holdfast.agent.transfer;

import io.holdfast.protocol.agent.Packing;
import io.holdfast.protocol.agent.ReceiveVolume;
import java.io.IOException;
import java.nio.file.Path;

/** Takes a disk out of a file that holds more than that disk's own format. */
final class WrappedDisk {
    private WrappedDisk() {}

    /** Replaces the file by a disk that a VM can use. */
    static void unwrap(Path file, ReceiveVolume asked) throws IOException, InterruptedException {
        switch (asked.getWrapping()) {
            case WRAPPING_TAR -> {
                if (asked.getPacking() != Packing.PACKING_NONE) {
                    PackedFile.unpack(file, asked.getPacking());
                }
                PackedFile.untar(file);
                ForeignDisk.adopt(file);
            }
            case WRAPPING_VMA -> extract(file, asked, new VmaDisk(asked.getMember()));
            case WRAPPING_XVA -> extract(file, asked, new XvaDisk(asked.getMember(), asked.getMemberSizeBytes()));
            case WRAPPING_CHAIN -> DiskChain.merge(file, asked.getExtentBytesList());
            case WRAPPING_NONE, UNRECOGNIZED -> throw new IOException("this agent can't read the file; upgrade it");
        }
    }

    private static void extract(Path file, ReceiveVolume asked, PackedFile.Extractor disk)
            throws IOException, InterruptedException {
        PackedFile.unpack(file, asked.getPacking(), disk);
        ForeignDisk.convert(file, "raw");
    }
}
