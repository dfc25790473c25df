package io.holdfast.agent.transfer;

import io.holdfast.agent.qemu.Image;
import io.holdfast.protocol.disk.FileKind;
import io.holdfast.protocol.disk.HyperVDisk;
import io.holdfast.protocol.disk.Vmdk;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Merges a base disk and its overlays, which lie in one file, oldest first. The parents that their headers name are
 * never opened.
 */
final class DiskChain {
    /** The offset and the length of the name, in the header of a QCOW2. */
    private static final int PARENT_NAME_AT = 8;

    private static final int PARENT_NAME_FIELD_BYTES = 12;

    private DiskChain() {}

    /** Replaces the file by a QCOW2 with what the guest saw last. */
    static void merge(Path file, List<Long> layerBytes) throws IOException, InterruptedException {
        Path merged = file.resolveSibling(file.getFileName() + "-merged");
        try {
            Image top;
            // Closed before the conversion: NFS keeps a file that is replaced while it is open.
            try (DiskFile all = new DiskFile(file)) {
                List<DiskFile> layers = new ArrayList<>();
                long begin = 0;
                for (long size : layerBytes) {
                    layers.add(all.part(begin, size));
                    begin += size;
                }
                top = ForeignDisk.kind(layers.getLast()).isOfHyperV()
                        ? writeCheckpoints(layers, merged)
                        : stack(file, layers);
            }
            if (Files.exists(merged)) {
                Files.delete(file); // The conversion needs its room.
            }
            ForeignDisk.replace(file, top);
        } finally {
            Files.deleteIfExists(merged);
        }
    }

    /** QEMU reads QCOW2 overlays itself. */
    private static Image stack(Path file, List<DiskFile> layers) throws IOException {
        // QEMU takes only whole sectors of a file, and a QCOW2 may end within one.
        Files.write(file, new byte[Vmdk.SECTOR], StandardOpenOption.APPEND);
        DiskFile base = layers.getFirst();
        boolean qcow2 = ForeignDisk.kind(base) == FileKind.QCOW2;
        String format = Objects.requireNonNullElse(ForeignDisk.format(base), qcow2 ? "qcow2" : "raw");
        if (qcow2) {
            WholeQcow2.requireSelfContained(base);
        } else if (base.size() % Vmdk.SECTOR != 0) {
            throw IncompleteDisk.cutOff();
        }
        Image image = ForeignDisk.node(format, slice(file, 0, base));
        long begin = base.size();
        for (DiskFile overlay : layers.subList(1, layers.size())) {
            if (ForeignDisk.kind(overlay) != FileKind.QCOW2) {
                throw new IOException("an overlay of this disk is no QCOW2; merge the disk where it comes from");
            }
            WholeQcow2.requireSelfContained(overlay);
            WholeQcow2.requireOverlay(overlay);
            forgetParent(file, begin);
            image = slice(file, begin, overlay).as("qcow2").with("backing", image);
            begin += overlay.size();
        }
        return image;
    }

    /** QEMU goes by the name in the header unless the options name a whole file, and a slice is none. */
    private static void forgetParent(Path file, long overlayAt) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(overlayAt + PARENT_NAME_AT);
            open.write(new byte[PARENT_NAME_FIELD_BYTES]);
        }
    }

    private static Image slice(Path file, long begin, DiskFile layer) {
        return Image.of("file", file).slice(begin, Math.ceilDiv(layer.size(), Vmdk.SECTOR) * Vmdk.SECTOR);
    }

    /** Writes Hyper-V's disk and its checkpoints as one raw disk. */
    private static Image writeCheckpoints(List<DiskFile> layers, Path raw) throws IOException {
        List<HyperVDisk> chain = new ArrayList<>();
        for (DiskFile layer : layers) {
            HyperVDisk disk = HyperVDisk.of(layer::bytes, layer.size());
            if (disk.logPending()) {
                throw new IOException("a file of this disk was not closed; shut the VM down, and export it again");
            }
            if (chain.isEmpty() ? disk.differencing() : !disk.follows(chain.getLast())) {
                throw IncompleteDisk.snapshot();
            }
            chain.add(disk);
        }
        long size = chain.getLast().sizeBytes();
        try (ThinFile thin = new ThinFile(raw)) {
            for (long offset = 0; offset < size; offset += HyperVDisk.STEP_BYTES) {
                byte[] data = HyperVDisk.read(chain, offset, (int) Math.min(HyperVDisk.STEP_BYTES, size - offset));
                thin.seek(offset);
                thin.append(ByteBuffer.wrap(data));
            }
            thin.seek(size);
            thin.finish();
        }
        return Image.of("file", raw).as("raw");
    }
}
