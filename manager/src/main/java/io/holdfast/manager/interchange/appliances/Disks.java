package io.holdfast.manager.interchange.appliances;

import io.holdfast.api.Api;
import io.holdfast.manager.storage.volumes.Checksum;
import io.holdfast.manager.storage.volumes.Packed;
import io.holdfast.manager.storage.volumes.UploadForm;
import io.holdfast.protocol.disk.FileKind;
import io.holdfast.protocol.disk.FixedVhd;
import io.holdfast.protocol.disk.Vmdk;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the files of a disk, and says how they are uploaded. It refuses what their first bytes show to be no whole. */
record Disks(Parts parts, Folder folder, Manifest manifest, Set<String> used) {
    private static final long MIB = 1 << 20;

    /** More than any datastore takes, and far from an overflow. */
    private static final long LARGEST = 1L << 60;

    private static final int LARGEST_DESCRIPTOR = 256 << 10;
    private static final int LARGEST_EMBEDDED = 16 << 10;
    private static final int CHUNKS_AT_ONCE = 64;

    private static final int VDI_UNDO = 3;

    /** A file without a mark and without whole sectors passes for a raw disk only under such a name. */
    private static final Pattern RAW_NAME = Pattern.compile("(?is).*\\.(raw|img|iso)");

    private static final List<String> FIRST_EXTENTS = List.of("-flat.vmdk", "-f001.vmdk", "-s001.vmdk");

    /** Sectors, kind, file, and the sector in that file where it begins. */
    private static final Pattern EXTENT = Pattern.compile(
            "(?m)^\\h*+(?:RW|RDONLY|NOACCESS)\\h++(\\d{1,13})\\h++(\\w++)(?:\\h++\"([^\"\\n]*+)\"(?:\\h++(\\d{1,13}))?)?");

    Disks(Parts parts, Folder folder, Manifest manifest) {
        this(parts, folder, manifest, new HashSet<>());
    }

    static Api.ApplianceDisk empty(long sizeBytes) {
        return view("", sizeBytes, List.of(), new UploadForm("", List.of(), "", ""));
    }

    private static Api.ApplianceDisk view(String file, long sizeBytes, List<Stretch> pieces, UploadForm form) {
        long size = sizeBytes > 0 ? sizeBytes : length(pieces);
        return new Api.ApplianceDisk()
                .file(ApplianceText.printable(file))
                .sizeBytes(Math.ceilDiv(Math.clamp(size, 1, LARGEST), MIB) * MIB)
                .pieces(pieces.stream().map(Stretch::view).toList())
                .query(form.query());
    }

    private static long length(List<Stretch> pieces) {
        return pieces.stream().mapToLong(Stretch::length).sum();
    }

    /** One disk of a backup or an export, which a host takes out of the whole file. */
    static Api.ApplianceDisk inArchive(String name, Stretch file, String format, UploadForm.Member member) {
        if (!member.name().matches(UploadForm.Member.NAME) || member.sizeBytes() <= 0) {
            throw ApplianceText.CUT_OFF.refusal(name);
        }
        UploadForm form = new UploadForm(format, List.of(), "", "", member);
        return view(name + ": " + member.name(), member.sizeBytes(), List.of(file), form)
                .plainOnly(true);
    }

    /** Records that a file is accounted for. */
    void use(String name) {
        used.add(Folder.inside(name).toLowerCase(Locale.ROOT));
        used.add(Folder.inside(Folder.decoded(name)).toLowerCase(Locale.ROOT));
    }

    /**
     * The disks in the folder that nothing has used.
     *
     * @param described false: descriptions count too, since they may hold the settings of the disk's VM
     */
    List<String> unused(boolean described) {
        return folder.names().stream()
                .filter(name -> !used.contains(name.toLowerCase(Locale.ROOT)))
                .filter(name -> !name.matches("(?is)(.*/)?\\._.*|.*(\\.iso|-ctk\\.vmdk)"))
                .filter(name -> FileKind.isDiskName(name)
                        || name.matches("(?s)(.*/)?(vm|base)-\\d+-disk-\\d+")
                        || (!described && name.matches("(?is).*\\.(ovf|vmx|conf|xml|vbox)")))
                .sorted()
                .toList();
    }

    private Stretch require(String name) {
        use(name);
        return folder.require(name);
    }

    /**
     * A disk in one file, with a descriptor, or with its parents.
     *
     * @param capacity what the guest sees; 0: unknown
     */
    Api.ApplianceDisk inFile(String name, long capacity) {
        Stretch file = require(name);
        Api.ApplianceDisk disk = inFile(name, file, capacity);
        new Snapshots(parts, folder).requireNone(name, file);
        return disk;
    }

    /** A file that its description calls raw. Its guest may have written the header of any format into it. */
    Api.ApplianceDisk inRawFile(String name, long capacity) {
        Stretch file = require(name);
        if (file.length() < Math.max(1, capacity)) {
            throw ApplianceText.CUT_OFF.refusal(name);
        }
        new Snapshots(parts, folder).requireNone(name, file);
        return view(name, 0, List.of(file), new UploadForm(UploadForm.RAW, List.of(), manifest.of(name), ""));
    }

    private Api.ApplianceDisk inFile(String name, Stretch file, long capacity) {
        FileKind kind = parts.kind(file);
        if (file.length() <= LARGEST_DESCRIPTOR && kind == FileKind.VMDK_DESCRIPTOR) {
            return described(name, file);
        }
        if (file.length() == 0) {
            throw ApplianceText.CUT_OFF.refusal(name);
        }
        long told = requireWhole(name, file);
        requireEnd(name, file);
        List<String> chain = new Layers(parts, folder).chain(name);
        if (chain.size() > 1) {
            List<Stretch> layers = chain.stream().map(this::require).toList();
            requireWhole(chain.getFirst(), layers.getFirst());
            return view(name, told, layers, form(UploadForm.CHAIN, name, "", chain, layers))
                    .plainOnly(true);
        }
        Stretch data = file.part(0, Math.max(0, file.length() - FixedVhd.FOOTER_BYTES));
        if ((kind == FileKind.PARTITIONED || kind == FileKind.UNMARKED)
                && manifest.of(name).isEmpty()
                && FixedVhd.isFooter(parts.bytes(file.part(data.length(), FixedVhd.FOOTER_BYTES)), file.length())) {
            return view(name, 0, List.of(data), new UploadForm(UploadForm.RAW, List.of(), "", ""));
        }
        if (kind == FileKind.UNMARKED
                && file.length() % Vmdk.SECTOR != 0
                && !RAW_NAME.matcher(name).matches()) {
            throw Packed.refusal(name, kind);
        }
        UploadForm form = new UploadForm("", List.of(), manifest.of(name), "");
        return view(name, told > 0 ? told : capacity, List.of(file), form)
                .plainOnly(kind.isPacked() || kind == FileKind.TAR ? true : null);
    }

    /** A file that was cut into chunks, which are numbered from 000000000. */
    Api.ApplianceDisk inChunks(String name, long capacity, long length, long chunkLength) {
        if (folder.find(chunk(name, 0)) == null) {
            return inFile(name, capacity); // Somebody has joined them.
        }
        List<String> names = new ArrayList<>();
        List<Stretch> chunks = new ArrayList<>();
        while (chunks.isEmpty() || chunks.getLast().length() == chunkLength) {
            int next = chunks.size();
            if (next % CHUNKS_AT_ONCE == 0) {
                folder.ask(IntStream.range(next, next + CHUNKS_AT_ONCE)
                        .mapToObj(number -> chunk(name, number))
                        .toList());
            }
            Stretch found = folder.find(chunk(name, next));
            if (found == null || found.length() == 0) {
                break;
            }
            names.add(chunk(name, next));
            chunks.add(found);
        }
        String next = chunk(name, chunks.size());
        if (chunks.isEmpty() || length(chunks) < length || !manifest.of(next).isEmpty() || hasData(next)) {
            boolean lastIsWhole = !chunks.isEmpty() && chunks.getLast().length() == chunkLength;
            throw lastIsWhole ? ApplianceText.LACKS_FILE.refusal(next) : ApplianceText.CUT_OFF.refusal(name);
        }
        if (hasData(chunk(name, chunks.size() + 1))) {
            throw ApplianceText.LACKS_FILE.refusal(next);
        }
        long told = requireWhole(name, chunks.getFirst());
        return view(name, told > 0 ? told : capacity, chunks, form("", name, manifest.of(name), names, chunks));
    }

    private boolean hasData(String name) {
        return folder.find(name) instanceof Stretch file && file.length() > 0;
    }

    private static String chunk(String name, int number) {
        return String.format(Locale.ROOT, "%s.%09d", name, number);
    }

    /** Returns the capacity where the header tells it, else 0. The host looks deeper, when the file has come. */
    private long requireWhole(String name, Stretch file) {
        FileKind content = Packed.requireDisk(name, parts.beginning(file, FileKind.HEAD_BYTES), file.length());
        if (content == FileKind.VMDK_DELTA) {
            throw ApplianceText.SNAPSHOT.refusal(name);
        }
        FileKind kind = parts.kind(file);
        byte[] head = parts.bytes(file.part(0, Vmdk.SECTOR));
        if (head.length < Vmdk.SECTOR) {
            return 0;
        }
        ByteBuffer big = ByteBuffer.wrap(head);
        ByteBuffer little = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN);
        return switch (kind) {
            case QCOW2 -> {
                boolean dataFile = big.getInt(4) >= 3 && (big.getLong(72) & 4) != 0;
                if (big.getInt(32) != 0 || dataFile) {
                    throw ApplianceText.QCOW2_KIND.refusal(name);
                }
                yield big.getLong(24);
            }
            case VHD, VHDX -> new Layers(parts, folder).ofHyperV(name, file).sizeBytes();
            case VDI -> {
                if (little.getInt(0x4c) >= VDI_UNDO) {
                    throw ApplianceText.SNAPSHOT.refusal(name);
                }
                yield little.getLong(0x170);
            }
            case VMDK_SPARSE -> requireWholeVmdk(name, file, little);
            default -> 0;
        };
    }

    private long requireWholeVmdk(String name, Stretch file, ByteBuffer header) {
        String descriptor =
                text(file.part(bytes(header.getLong(28)), Math.min(LARGEST_EMBEDDED, bytes(header.getLong(36)))));
        if (!descriptor.contains("CID")) {
            throw (file.length() <= bytes(header.getLong(28)) ? ApplianceText.CUT_OFF : ApplianceText.PIECE)
                    .refusal(name);
        }
        if (Vmdk.hasParent(descriptor)) {
            throw ApplianceText.SNAPSHOT.refusal(name);
        }
        return bytes(header.getLong(12));
    }

    /** A VMDK that was written as a stream, as every export is, ends with a copy of its header and an empty sector. */
    private void requireEnd(String name, Stretch file) {
        String head = text(file.part(0, Vmdk.SECTOR));
        if (head.startsWith(Vmdk.SPARSE_MARK) && head.startsWith("\377".repeat(Long.BYTES), 56)) {
            long copy = Math.max(1, Math.ceilDiv(file.length(), Vmdk.SECTOR) - 2) * Vmdk.SECTOR;
            if (!text(file.part(copy, 4)).equals(Vmdk.SPARSE_MARK)) {
                throw ApplianceText.CUT_OFF.refusal(name);
            }
        }
    }

    private static long bytes(long sectors) {
        return Math.clamp(sectors, 0, LARGEST / Vmdk.SECTOR) * Vmdk.SECTOR;
    }

    private Api.ApplianceDisk described(String name, Stretch file) {
        byte[] content = parts.bytes(file);
        manifest.require(name, content);
        String descriptor = VmwareText.of(name, content);
        if (Vmdk.hasParent(descriptor)) {
            throw ApplianceText.SNAPSHOT.refusal(name);
        }
        List<MatchResult> extents = EXTENT.matcher(descriptor).results().toList();
        Set<String> kinds = extents.stream()
                .map(extent -> extent.group(3) == null ? "" : extent.group(2).replace("VMFS", "FLAT"))
                .collect(Collectors.toSet());
        boolean flat = kinds.equals(Set.of("FLAT"));
        if (descriptor.contains("encryption.") || !(flat || kinds.equals(Set.of("SPARSE")))) {
            throw ApplianceText.DISK_KIND.refusal(name);
        }
        if (extents.size() > UploadForm.MOST_EXTENTS) {
            throw ApplianceText.TOO_MANY.refusal(name, UploadForm.MOST_EXTENTS);
        }
        List<String> names = extents.stream()
                .map(extent -> Folder.beside(name, extent.group(3)))
                .toList();
        folder.ask(names);
        requireOwnData(name, names);
        List<Stretch> pieces = new ArrayList<>();
        long capacity = 0;
        for (MatchResult extent : extents) {
            String called = names.get(pieces.size());
            Stretch whole = require(called);
            long length = bytes(Long.parseLong(extent.group(1)));
            long from = extent.group(4) == null ? 0 : bytes(Long.parseLong(extent.group(4)));
            Stretch piece = flat ? whole.part(from, length) : whole;
            if (piece.length() < (flat ? Math.max(1, length) : Vmdk.SECTOR)) {
                throw ApplianceText.CUT_OFF.refusal(called);
            }
            if (!piece.equals(whole) && !manifest.of(called).isEmpty()) {
                throw ApplianceText.DISK_KIND.refusal(name);
            }
            pieces.add(piece);
            capacity += length;
        }
        if (flat) {
            requireAllUsed(name, names, pieces);
        }
        return view(
                        name,
                        capacity,
                        pieces,
                        form(flat ? UploadForm.RAW : UploadForm.SPLIT_VMDK, name, "", names, pieces))
                .plainOnly(flat ? null : true);
    }

    /** Who renames the files of a disk leaves their former names in its descriptor. */
    private void requireOwnData(String descriptor, List<String> named) {
        String stem = Appliance.stem(Folder.inside(descriptor));
        List<String> usual = FIRST_EXTENTS.stream().map(ending -> stem + ending).toList();
        if (usual.stream().anyMatch(own -> named.stream().anyMatch(own::equalsIgnoreCase))) {
            return;
        }
        folder.ask(usual);
        for (String own : usual) {
            if (hasData(own)) {
                throw ApplianceText.RENAMED.refusal(descriptor, named.getFirst(), own);
            }
        }
    }

    /** A flat file may end with a footer, as a VHD does. With more left over, it belongs to another descriptor. */
    private void requireAllUsed(String descriptor, List<String> names, List<Stretch> pieces) {
        for (String name : names) {
            Stretch whole = folder.require(name);
            long end = pieces.stream()
                    .filter(whole::overlaps)
                    .mapToLong(piece -> piece.offset() + piece.length())
                    .max()
                    .orElse(0);
            if (whole.offset() + whole.length() - end >= MIB) {
                throw ApplianceText.LONGER_FILE.refusal(descriptor, name);
            }
        }
    }

    private UploadForm form(String format, String disk, String ofAll, List<String> names, List<Stretch> pieces) {
        if (pieces.size() > UploadForm.MOST_PIECES) {
            throw ApplianceText.TOO_MANY.refusal(disk, UploadForm.MOST_PIECES);
        }
        List<String> sums = names.stream().map(manifest::of).toList();
        int digits = sums.getFirst().length();
        if (sums.stream().anyMatch(sum -> sum.length() != digits)) {
            throw ApplianceText.MANIFEST_DAMAGED.refusal(disk);
        }
        String ofPieces = digits == 0 ? "" : Checksum.of(HexFormat.of().parseHex(String.join("", sums)), digits);
        return new UploadForm(format, pieces.stream().map(Stretch::length).toList(), ofAll, ofPieces);
    }

    private String text(Stretch stretch) {
        return new String(parts.bytes(stretch), StandardCharsets.ISO_8859_1);
    }
}
