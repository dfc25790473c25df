package io.holdfast.manager.interchange.appliances;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Takes the disks of a folder that Hyper-V has exported, each with its checkpoints. Microsoft does not document the
 * file with the settings.
 */
record HyperV(Disks disks, List<String> names) {
    private static final Pattern DISK = Pattern.compile("(?is)(?!(.*/)?\\._).*\\.a?vhdx?");
    private static final Pattern IN_DISK_FOLDER = Pattern.compile("(?is)(.*/)?Virtual Hard Disks/[^/]+");
    private static final Pattern SETTINGS = Pattern.compile("(?is)(?!(.*/)?Snapshots/).*\\.vmcx");
    private static final Pattern CHECKPOINT = Pattern.compile("(?is).*\\.avhdx?");
    private static final int MAX_FILES = 200;
    private static final int MAX_SETTINGS_BYTES = 1 << 20;

    static boolean isExport(List<String> names) {
        return names.size() > 1
                ? names.stream().anyMatch(DISK.asMatchPredicate())
                        && names.stream()
                                .anyMatch(IN_DISK_FOLDER
                                        .asMatchPredicate()
                                        .or(SETTINGS.asMatchPredicate())
                                        .or(CHECKPOINT.asMatchPredicate()))
                        && names.stream().noneMatch(name -> name.matches("(?is)[^/]*\\.ovf"))
                : IN_DISK_FOLDER.matcher(names.getFirst()).matches();
    }

    Machine machine() {
        // The data of a VHD Set lie in AVHDX files, which would pass for a disk of this VM alone.
        names.stream()
                .filter(name -> name.matches("(?is).*\\.vhds"))
                .findFirst()
                .ifPresent(set -> {
                    throw ApplianceText.SHARED.refusal(set);
                });
        List<String> files =
                names.stream().filter(DISK.asMatchPredicate()).sorted().toList();
        List<String> settings =
                names.stream().filter(SETTINGS.asMatchPredicate()).toList();
        long folders =
                files.stream().map(file -> Folder.beside(file, "")).distinct().count();
        if (settings.size() > 1 || folders != 1) {
            throw ApplianceText.WHICH_EXPORT.refusal(ApplianceText.some(settings.size() > 1 ? settings : names));
        }
        if (files.size() > MAX_FILES) {
            throw ApplianceText.TOO_MANY.refusal(files.getFirst(), MAX_FILES);
        }
        disks.folder().ask(files);
        List<List<String>> chains = disks.parts().together(files, new Layers(disks.parts(), disks.folder())::chain);
        Set<String> parents = chains.stream()
                .flatMap(chain -> chain.stream().limit(chain.size() - 1L))
                .collect(Collectors.toSet());
        // The newest files of each base disk. A VM that was reverted to a checkpoint has several.
        Map<String, List<String>> newest = new TreeMap<>();
        chains.stream()
                .filter(chain -> !parents.contains(chain.getLast()))
                .forEach(chain -> newest.computeIfAbsent(chain.getFirst(), _ -> new ArrayList<>())
                        .add(chain.getLast()));
        List<String> current =
                newest.values().stream().map(tops -> current(tops, settings)).toList();
        Machine machine = Machine.undescribed(
                Appliance.stem(Folder.lastPart(newest.keySet().iterator().next())));
        disks.parts().together(current, file -> disks.inFile(file, 0)).forEach(machine::add);
        machine.note(ApplianceText.HYPER_V);
        if (!parents.isEmpty()) {
            machine.note(ApplianceText.CHECKPOINTS);
        }
        machine.guessFirmware(disks.parts());
        return machine;
    }

    /** The settings hold the path of each attached disk in UTF-16. */
    private String current(List<String> tops, List<String> settings) {
        if (tops.size() == 1) {
            return tops.getFirst();
        }
        String content = settings.stream()
                .map(disks.folder()::require)
                .filter(file -> file.length() <= MAX_SETTINGS_BYTES)
                .map(file -> new String(disks.parts().bytes(file), StandardCharsets.ISO_8859_1))
                .collect(Collectors.joining());
        List<String> named = tops.stream()
                .filter(top -> content.contains(new String(
                        Folder.lastPart(top).getBytes(StandardCharsets.UTF_16LE), StandardCharsets.ISO_8859_1)))
                .toList();
        if (named.size() != 1) {
            throw ApplianceText.WHICH_CHECKPOINT.refusal(ApplianceText.some(tops));
        }
        return named.getFirst();
    }
}
