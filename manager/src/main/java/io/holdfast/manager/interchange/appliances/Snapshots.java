package io.holdfast.manager.interchange.appliances;

import io.holdfast.protocol.disk.FileKind;
import io.holdfast.protocol.disk.HyperVDisk;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Refuses a disk beside which a snapshot of it lies. All that the guest has written since is in that file, and the disk
 * itself looks whole.
 */
record Snapshots(Parts parts, Folder folder) {
    /** Of so many files the beginning is read, those with the disk's name first. */
    private static final int MOST_READ = 200;

    private static final Pattern DISK = Pattern.compile("(?is).*\\.(vmdk|qcow2|a?vhdx?|vdi)");
    private static final Pattern VMDK_PARENT = Pattern.compile("parentFileNameHint\\h*+=\\h*+\"([^\"]++)\"");

    /** Hyper-V's snapshots and the data of ESXi's are known by their names, which begin with that of the disk. */
    private static final Pattern SNAPSHOT_ENDING =
            Pattern.compile("(_[\\p{XDigit}-]{36})?\\.avhdx?|-\\d{6}-(delta|sesparse)\\.vmdk");

    private static final String VDI_MARK = "\177\020\332\276";
    private static final int VDI_MARK_AT = 64;
    private static final int VDI_ID_AT = 392;
    private static final int VDI_PARENT_ID_AT = 424;
    private static final int VDI_ID_BYTES = 16;

    void requireNone(String reference, Stretch disk) {
        String path = Folder.inside(reference).replaceFirst("(?i)-flat(\\.vmdk)$", "$1");
        String name = Folder.lastPart(path);
        String stem = Appliance.stem(name);
        // Where nobody has listed the files, the first snapshot of a VMDK is still found.
        Stream<String> guessed =
                name.endsWith(".vmdk") ? Stream.of(Appliance.stem(path) + "-000001.vmdk") : Stream.empty();
        List<String> candidates = Stream.concat(guessed, folder.names().stream())
                .distinct()
                .filter(other -> Folder.lastPart(other).startsWith(stem)
                        || DISK.matcher(other).matches())
                .sorted(Comparator.comparing(other -> !Folder.lastPart(other).startsWith(stem)))
                .limit(MOST_READ)
                .toList();
        folder.ask(candidates);
        parts.require(candidates.stream()
                .map(folder::file)
                .filter(Objects::nonNull)
                .map(Snapshots::head)
                .toList());
        byte[] own = parts.bytes(head(disk));
        boolean vhdx = FileKind.of(own) == FileKind.VHDX;
        var _ = parts.together(
                candidates, other -> folder.file(other) instanceof Stretch file ? parentName(file, vhdx) : "");
        for (String other : candidates) {
            if (folder.file(other) instanceof Stretch file && !file.equals(disk)) {
                byte[] head = parts.bytes(head(file));
                if (isNamedAsSnapshot(Folder.lastPart(other), stem)
                        || Folder.lastPart(parentName(file, vhdx)).equalsIgnoreCase(name)
                        || isVdiSnapshot(head, own)) {
                    boolean merges = vhdx || FileKind.of(head) == FileKind.VHD || FileKind.of(head) == FileKind.QCOW2;
                    throw (merges ? ApplianceText.OUTDATED_BASE : ApplianceText.OUTDATED).refusal(reference, other);
                }
            }
        }
    }

    private static Stretch head(Stretch file) {
        return file.part(0, Parts.HEAD);
    }

    private static boolean isNamedAsSnapshot(String name, String stem) {
        return name.startsWith(stem)
                && SNAPSHOT_ENDING
                        .matcher(name.substring(stem.length()).toLowerCase(Locale.ROOT))
                        .matches();
    }

    /**
     * Empty: it names none.
     *
     * @param ofVhdx only then a VHDX is read, whose parent stands far behind its beginning
     */
    private String parentName(Stretch file, boolean ofVhdx) {
        byte[] head = parts.bytes(head(file));
        if (FileKind.of(head) == FileKind.QCOW2) {
            return Layers.backingFile(parts, file);
        }
        if ((ofVhdx || FileKind.of(head) == FileKind.VHD) && Layers.asHyperV(parts, file) instanceof HyperVDisk child) {
            return child.parentName();
        }
        Matcher hint = VMDK_PARENT.matcher(VmwareText.legible(head));
        return hint.find() ? hint.group(1) : "";
    }

    private static boolean isVdiSnapshot(byte[] head, byte[] ofParent) {
        return isVdi(head)
                && isVdi(ofParent)
                && Arrays.equals(
                        head,
                        VDI_PARENT_ID_AT,
                        VDI_PARENT_ID_AT + VDI_ID_BYTES,
                        ofParent,
                        VDI_ID_AT,
                        VDI_ID_AT + VDI_ID_BYTES);
    }

    private static boolean isVdi(byte[] head) {
        return head.length >= VDI_PARENT_ID_AT + VDI_ID_BYTES
                && new String(head, StandardCharsets.ISO_8859_1).startsWith(VDI_MARK, VDI_MARK_AT);
    }
}
