package io.holdfast.manager.interchange.appliances;

import io.holdfast.api.Api;
import io.holdfast.protocol.disk.FileKind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what kind of file was chosen, and has it read.
 *
 * @param taken the MAC addresses and the BIOS UUIDs that are in use
 */
record Appliance(Parts parts, String size, Set<String> taken) {
    static final int LARGEST_TEXT = 4 << 20;

    private static final String PACKING = "(\\.(gz|xz|bz2|zst|lzo))?";

    /** Of several chosen files, one of the first kind that is among them describes the others. */
    private static final List<Predicate<String>> DESCRIBING = Stream.concat(
                    Stream.of("ovf", "vmx", "ova", "xva" + PACKING, "vma" + PACKING, "conf", "xml", "vmdk")
                            .map(ending ->
                                    Pattern.compile("(?is).*\\." + ending).asMatchPredicate()),
                    Stream.<Predicate<String>>of(FileKind::isDiskName))
            .toList();

    /**
     * @param chosen names of the caller's files; at least one
     * @param neighbours names of the files that lie beside them
     */
    Api.Appliance read(List<String> chosen, List<String> neighbours) {
        return answer(chosen, neighbours, folder -> {
            List<String> names = chosen.stream().map(Folder::inside).toList();
            if (HyperV.isExport(names)) {
                Disks disks = new Disks(parts, folder, Manifest.NONE);
                return view(List.of(new HyperV(disks, names).machine()), disks);
            }
            return read(describing(chosen), folder);
        });
    }

    /** The same for a file that is to become a volume or an image. */
    Api.Appliance readDisk(List<String> chosen, List<String> neighbours) {
        return answer(chosen, neighbours, folder -> {
            String name = describing(chosen);
            Machine machine = new Machine(stem(name));
            machine.described = false;
            machine.add(new Disks(parts, folder, Manifest.NONE).inFile(name, 0));
            return new Api.Appliance()
                    .sizes(List.of())
                    .vms(List.of(machine.view(taken).notes(List.of())));
        });
    }

    private Api.Appliance answer(List<String> chosen, List<String> neighbours, Function<Folder, Api.Appliance> reader) {
        List<String> all = Stream.concat(chosen.stream(), neighbours.stream())
                .map(Folder::inside)
                .distinct()
                .toList();
        try {
            return reader.apply(new Folder.Loose(parts, all)).wanted(List.of());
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
        List<String> found = DESCRIBING.stream()
                .map(kind -> chosen.stream()
                        .filter(name -> kind.test(name) && !name.startsWith("._"))
                        .filter(name -> !name.contains("/")
                                || Ovirt.DESCRIPTOR.matcher(name).matches())
                        .filter(name -> !name.matches("(?i).*-(flat|[sf]\\d{3})\\.vmdk"))
                        .sorted()
                        .toList())
                .filter(names -> !names.isEmpty())
                .findFirst()
                .orElse(chosen);
        if (found.size() != 1) {
            throw ApplianceText.WHICH_FILE.refusal(ApplianceText.some(found));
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
        boolean packed = parts.kind(file).isPacked();
        byte[] head = parts.content(file, FileKind.HEAD_BYTES);
        FileKind kind = packed ? FileKind.of(head) : FileKind.of(head, file.length());
        boolean tar = new String(head, StandardCharsets.ISO_8859_1).startsWith("ustar", 257) && kind != FileKind.XVA;
        if (kind == FileKind.ARCHIVE && !tar) {
            throw ApplianceText.ARCHIVE.refusal(name);
        }
        if (packed && (tar || name.matches("(?is).*\\.(ova|tgz|(ova|tar)\\.\\w+)"))) {
            throw ApplianceText.UNPACK.refusal(name);
        }
        if (tar || (endsWith(name, ".ova") && kind != FileKind.TEXT && kind != FileKind.XVA)) {
            Ova ova = new Ova(parts, file);
            return ovf(ova.descriptor(), ova, ova.manifest());
        }
        boolean isText = !packed && kind == FileKind.TEXT && file.length() <= LARGEST_TEXT;
        String text = isText ? VmwareText.legible(text(name, file)) : "";
        if (endsWith(name, ".ovf") || Ovf.isDescriptor(text)) {
            Stretch manifest = folder.file(stem(name) + (name.endsWith(".OVF") ? ".MF" : ".mf"));
            return ovf(name, folder, manifest);
        }
        if (!size.isEmpty()) {
            throw ApplianceText.ONE_SIZE.refusal(name);
        }
        Disks disks = new Disks(parts, folder, Manifest.NONE);
        disks.use(name);
        return view(List.of(machine(name, kind, text, disks)), disks);
    }

    /** @param text empty: the file is none */
    private Machine machine(String name, FileKind kind, String text, Disks disks) {
        Stretch file = disks.folder().require(name);
        if (kind == FileKind.VMA) {
            return Proxmox.ofBackup(name, file, disks);
        }
        if (kind == FileKind.XVA) {
            return new Xva(name, file, parts).machine();
        }
        if (endsWith(name, ".vmx") || endsWith(name, ".vmtx")) {
            return new Vmx(name, text(name, file), disks).machine();
        }
        if (Libvirt.isDomain(text)) {
            return new Libvirt(name, text(name, file), disks).machine();
        }
        if (Proxmox.isConfiguration(text)) {
            return Proxmox.ofConfiguration(name, VmwareText.of(name, text(name, file)), disks);
        }
        Machine machine = Machine.undescribed(stem(name));
        machine.fromKvm = name.matches("(?is).*\\.(qcow2|raw|img)(\\.(gz|xz|bz2|zst))?");
        machine.add(disks.inFile(name, 0));
        machine.guessFirmware(parts);
        return machine;
    }

    private Api.Appliance ovf(String name, Folder folder, @Nullable Stretch sums) {
        Manifest manifest = sums == null ? Manifest.NONE : new Manifest(VmwareText.legible(text(name, sums)));
        byte[] descriptor = text(name, folder.require(name));
        manifest.require(name, descriptor);
        Disks disks = new Disks(parts, folder, manifest);
        disks.use(name);
        Ovf ovf = new Ovf(name, descriptor, disks, size);
        return view(ovf.machines(), disks).sizes(ovf.sizes()).size(ovf.size().isEmpty() ? null : ovf.size());
    }

    private byte[] text(String name, Stretch file) {
        if (file.length() > LARGEST_TEXT) {
            throw ApplianceText.LONG_TEXT.refusal(name);
        }
        return parts.bytes(file);
    }

    private Api.Appliance view(List<Machine> machines, Disks disks) {
        machines.forEach(machine -> machine.requireBootRecord(parts));
        List<String> others = disks.unused(machines.getFirst().described);
        if (!others.isEmpty()) {
            machines.getFirst().note(ApplianceText.OTHER_FILES, ApplianceText.some(others));
        }
        List<Api.ApplianceVm> vms =
                machines.stream().map(machine -> machine.view(taken)).toList();
        DiskOwners.requireApart(vms);
        return new Api.Appliance().sizes(List.of()).vms(vms);
    }
}
