package io.holdfast.manager.interchange.appliances;

import io.holdfast.protocol.disk.FileKind;
import io.holdfast.protocol.disk.HyperVDisk;
import io.holdfast.protocol.disk.Vhdx;
import io.holdfast.protocol.disk.Vmdk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the parents of a QCOW2 overlay or of a checkpoint of Hyper-V in its folder. */
record Layers(Parts parts, Folder folder) {
    private static final int MAX_LAYERS = 100;
    private static final int MAX_NAME_BYTES = 1023;

    /** The type of the extension, in the header of a QCOW2, that names its parent's format. */
    private static final int BACKING_FORMAT = 0xE2792ACA;

    private static final Set<FileKind> IMAGES =
            Set.of(FileKind.QCOW2, FileKind.VMDK_SPARSE, FileKind.VHD, FileKind.VHDX, FileKind.VDI);

    /** The names of the files of a disk, from its base to this one. */
    List<String> chain(String top) {
        List<String> chain = new ArrayList<>(List.of(top));
        for (String parent = parent(top); !parent.isEmpty(); parent = parent(parent)) {
            if (chain.contains(parent)) {
                throw ApplianceText.OWN_PARENT.refusal(chain.getFirst());
            }
            if (chain.size() == MAX_LAYERS) {
                throw ApplianceText.TOO_MANY.refusal(top, MAX_LAYERS);
            }
            chain.addFirst(parent);
        }
        return chain;
    }

    /** Empty: it has none. */
    private String parent(String child) {
        Stretch file = folder.require(child);
        FileKind kind = parts.kind(file);
        if (kind.isOfHyperV() && ofHyperV(child, file).differencing()) {
            return checkpointParent(child, ofHyperV(child, file));
        }
        String named = kind == FileKind.QCOW2 ? backingFile(parts, file) : "";
        if (named.isEmpty()) {
            return "";
        }
        String parent = find(child, named);
        FileKind parentKind = parts.kind(folder.require(parent));
        if (parentKind.isPacked() || parentKind == FileKind.VMDK_DESCRIPTOR || parentKind == FileKind.TAR) {
            throw ApplianceText.SNAPSHOT.refusal(child);
        }
        // Its guest has written that header, or somebody has converted the file since. Nothing tells which.
        if (IMAGES.contains(parentKind) && backingFormat(file).equals("raw")) {
            throw ApplianceText.RAW_PARENT.refusal(child, parent);
        }
        return parent;
    }

    private String checkpointParent(String child, HyperVDisk disk) {
        String name = find(child, disk.parentName());
        HyperVDisk parent = ofHyperV(name, folder.require(name));
        if (!disk.follows(parent)) {
            throw ApplianceText.OTHER_PARENT.refusal(child, name);
        }
        if (disk.logPending() || parent.logPending()) {
            throw ApplianceText.NOT_CLOSED.refusal(disk.logPending() ? child : name);
        }
        return name;
    }

    private String find(String child, String named) {
        String name = Folder.beside(child, Folder.lastPart(named));
        // Windows does not mind the case of a name.
        return Stream.concat(
                        Stream.of(Folder.beside(child, named), name),
                        folder.names().stream().filter(name::equalsIgnoreCase))
                .filter(each -> !named.isEmpty() && folder.file(each) != null)
                .findFirst()
                .orElseThrow(() -> ApplianceText.LACKS_PARENT.refusal(child, named));
    }

    /** What the header of a QCOW2 names; empty: nothing. */
    static String backingFile(Parts parts, Stretch qcow2) {
        ByteBuffer header = ByteBuffer.wrap(parts.bytes(qcow2.part(0, Vmdk.SECTOR)));
        if (header.limit() < 20 || header.getLong(8) <= 0) {
            return "";
        }
        Stretch name = qcow2.part(header.getLong(8), Math.clamp(header.getInt(16), 0, MAX_NAME_BYTES));
        return new String(parts.bytes(name), StandardCharsets.UTF_8);
    }

    /** Empty: the header does not say. */
    private String backingFormat(Stretch qcow2) {
        ByteBuffer header = ByteBuffer.wrap(Arrays.copyOf(parts.bytes(qcow2.part(0, Parts.HEAD)), Parts.HEAD));
        int at = header.getInt(4) >= 3 ? Math.clamp(header.getInt(100), 0, Parts.HEAD) : 72;
        while (at + 8 <= Parts.HEAD && header.getInt(at) != 0) {
            int length = Math.clamp(header.getInt(at + 4), 0, Parts.HEAD - at - 8);
            if (header.getInt(at) == BACKING_FORMAT) {
                return new String(header.array(), at + 8, length, StandardCharsets.ISO_8859_1);
            }
            at += 8 + Math.ceilDiv(length, 8) * 8;
        }
        return "";
    }

    static HyperVDisk open(Parts parts, Stretch file) throws IOException {
        return HyperVDisk.of((offset, length) -> parts.exactly(file, offset, length), file.length());
    }

    /** Null: it is no whole VHDX, and no VHD with a table. */
    static @Nullable HyperVDisk asHyperV(Parts parts, Stretch file) {
        try {
            return parts.kind(file).isOfHyperV() ? open(parts, file) : null;
        } catch (IOException damaged) {
            return null;
        }
    }

    HyperVDisk ofHyperV(String name, Stretch file) {
        HyperVDisk disk;
        try {
            disk = open(parts, file);
        } catch (IOException damaged) {
            throw ApplianceText.CUT_OFF.refusal(name);
        }
        if (disk instanceof Vhdx vhdx && vhdx.sectorBytes() != Vmdk.SECTOR) {
            throw ApplianceText.LARGE_SECTORS.refusal(name);
        }
        return disk;
    }
}
