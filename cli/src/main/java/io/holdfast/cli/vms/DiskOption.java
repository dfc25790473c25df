package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.output.Bytes;
import java.util.ArrayList;
import java.util.List;

/** The value of {@code --disk}. */
final class DiskOption {

    private static final List<String> MODES = List.of("ro", "multi-writer", "scsi-reservations");

    private DiskOption() {}

    static Api.NewDisk read(Holdfast root, String text, boolean allowReplaced) {
        List<String> parts = new ArrayList<>(List.of(text.split(":", -1)));
        String mode = parts.size() > 2 && MODES.contains(parts.getLast()) ? parts.removeLast() : "";
        if (parts.size() < 2 || parts.size() > 3 || (parts.size() == 3 && isWord(parts.getLast()))) {
            throw root.wrong("vm.diskForm", text);
        }
        boolean readOnly = mode.equals("ro");
        Api.NewDisk disk =
                new Api.NewDisk().datastore(parts.getFirst()).sharing(mode.isEmpty() || readOnly ? null : mode);
        boolean lun = !mode.isEmpty() && parts.get(1).matches("[0-9]+");
        // What only looks like a size, as 20GB does, gets the error of a size.
        if (parts.size() == 2 && !isWord(parts.get(1)) && !readOnly && !lun) {
            return disk.sizeBytes(root.size("--disk", parts.get(1), Bytes::ofDevice));
        }
        disk.volume(parts.get(1))
                .sizeBytes(parts.size() == 2 ? null : Long.valueOf(root.size("--disk", parts.get(2), Bytes::parse)))
                .readOnly(readOnly);
        return allowReplaced ? disk.allowReplaced(true) : disk;
    }

    private static boolean isWord(String part) {
        return part.matches("[A-Za-z].*");
    }
}
