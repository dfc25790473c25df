package io.holdfast.manager.appliances;

import io.holdfast.api.Api;
import io.holdfast.manager.volumes.Packed;
import io.holdfast.protocol.agent.Packing;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out what kind of file was chosen, and has it read. */
record Appliance(Parts parts, String size, Set<String> macs) {
    static final int LARGEST_TEXT = 4 << 20;

    private static final int TAR_MARK_AT = 257;

    /**
     * @param chosen names of the caller's files; at least one
     * @param neighbours names of the files that lie beside them
     */
    Api.Appliance read(List<String> chosen, List<String> neighbours) {
        List<String> all = Stream.concat(chosen.stream(), neighbours.stream())
                .map(Folder::inside)
                .toList();
        try {
            return read(describing(chosen), new Folder.Loose(parts, all)).wanted(List.of());
        } catch (Parts.Wanted more) {
            return new Api.Appliance()
                    .wanted(more.stretches.stream().map(Stretch::view).toList())
                    .sizes(List.of())
                    .vms(List.of());
        }
    }

    /** The file that names the others. */
    private static String describing(List<String> chosen) {
        if (chosen.size() == 1) {
            return chosen.getFirst();
        }
        List<String> found = Stream.of(".ovf", ".vmx", ".ova", ".vmdk")
                .map(ending -> chosen.stream()
                        .filter(name -> endsWith(name, ending) && !name.startsWith("._"))
                        .filter(name -> !name.matches("(?i).*-(flat|[sf]\\d{3})\\.vmdk"))
                        .sorted()
                        .toList())
                .filter(names -> !names.isEmpty())
                .findFirst()
                .orElse(chosen);
        if (found.size() != 1) {
            throw ApplianceText.WHICH_FILE.refusal(String.join(", ", found.subList(0, Math.min(10, found.size()))));
        }
        return found.getFirst();
    }

    private static boolean endsWith(String name, String ending) {
        return name.toLowerCase(Locale.ROOT).endsWith(ending);
    }

    /** A file's name without its endings. */
    static String stem(String file) {
        return file.replaceFirst("(?i)\\.(gz|xz|bz2|zst)$", "").replaceFirst("(?<=.)\\.[^.]*$", "");
    }

    private Api.Appliance read(String name, Folder folder) {
        Stretch file = folder.require(name);
        byte[] head = parts.bytes(file.part(0, Parts.HEAD));
        String beginning = new String(head, StandardCharsets.ISO_8859_1);
        if (Packed.isArchive(head)) {
            throw ApplianceText.ARCHIVE.refusal(name);
        }
        if (Packed.of(head) != Packing.PACKING_NONE && name.matches("(?is).*\\.(ova|tgz|(ova|tar)\\.\\w+)")) {
            throw ApplianceText.UNPACK.refusal(name);
        }
        if (endsWith(name, ".ova") || beginning.startsWith("ustar", TAR_MARK_AT)) {
            Ova ova = new Ova(parts, file);
            return ovf(ova.descriptor(), ova, ova.manifest());
        }
        if (endsWith(name, ".ovf")) {
            Stretch manifest = folder.file(stem(name) + (name.endsWith(".OVF") ? ".MF" : ".mf"));
            return ovf(name, folder, manifest);
        }
        if (!size.isEmpty()) {
            throw ApplianceText.ONE_SIZE.refusal(name);
        }
        Disks disks = new Disks(parts, folder, Manifest.NONE);
        boolean vmx = endsWith(name, ".vmx") || endsWith(name, ".vmtx");
        return view(List.of(vmx ? new Vmx(name, text(name, file), disks).machine() : ofDisk(name, disks)));
    }

    private static Machine ofDisk(String name, Disks disks) {
        Machine machine = new Machine(stem(name));
        machine.described = false;
        machine.cpuCores = 2;
        machine.memoryBytes = 2L << 30;
        machine.fromKvm = name.matches("(?is).*\\.(qcow2|raw|img)(\\.(gz|xz|bz2|zst))?");
        machine.add(disks.inFile(name, 0));
        return machine;
    }

    private Api.Appliance ovf(String name, Folder folder, @Nullable Stretch sums) {
        Manifest manifest = sums == null ? Manifest.NONE : new Manifest(VmwareText.of(text(name, sums)));
        byte[] descriptor = text(name, folder.require(name));
        manifest.require(name, descriptor);
        Ovf ovf = new Ovf(name, descriptor, new Disks(parts, folder, manifest), size);
        return view(ovf.machines()).sizes(ovf.sizes()).size(ovf.size().isEmpty() ? null : ovf.size());
    }

    private byte[] text(String name, Stretch file) {
        if (file.length() > LARGEST_TEXT) {
            throw ApplianceText.LONG_TEXT.refusal(name);
        }
        return parts.bytes(file);
    }

    private Api.Appliance view(List<Machine> machines) {
        List<Api.ApplianceVm> vms =
                machines.stream().map(machine -> machine.view(macs)).toList();
        DiskOwners.requireApart(vms);
        return new Api.Appliance().sizes(List.of()).vms(vms);
    }
}
