package io.holdfast.cli.volumes;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Failure;
import io.holdfast.cli.output.Progress;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files of an appliance on this machine. The manager reads them, by asking for one stretch after the other. */
public final class ApplianceFiles implements AutoCloseable {
    private static final int MOST_NEIGHBOURS = 10_000;
    private static final int SUBFOLDER_LEVELS = 3;

    private Path folder;
    private List<String> chosen;

    /** The folder into which an archive was unpacked. */
    private @Nullable Path made;

    public ApplianceFiles(Path given) throws IOException {
        Path whole = given.toAbsolutePath().normalize();
        if (Files.isDirectory(whole)) {
            folder = whole;
            chosen = names(whole);
        } else {
            folder = whole.resolveSibling(".").normalize();
            chosen = List.of(String.valueOf(whole.getFileName()));
        }
    }

    /** Hyper-V and oVirt keep their disks in subfolders. */
    private static List<String> names(Path folder) throws IOException {
        List<String> names = new ArrayList<>();
        collect(folder, "", SUBFOLDER_LEVELS, names);
        if (names.isEmpty()) {
            throw new Failure("file.emptyFolder", folder);
        }
        return names;
    }

    private static void collect(Path place, String prefix, int levels, List<String> names) throws IOException {
        List<Path> entries;
        try (Stream<Path> all = Files.list(place)) {
            entries = all.filter(Files::isReadable).sorted().toList();
        }
        entries.stream()
                .filter(Files::isRegularFile)
                .limit(MOST_NEIGHBOURS - names.size())
                .forEach(file -> names.add(prefix + file.getFileName()));
        for (Path entry : entries) {
            if (levels > 0 && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                collect(entry, prefix + entry.getFileName() + "/", levels - 1, names);
            }
        }
    }

    /** @param size empty: the default one */
    public Api.Appliance read(Session session, String datastore, String size) throws IOException {
        var question = new Api.PreviewApplianceRequest().datastore(datastore).size(size);
        try {
            return converse(session, question);
        } catch (ApiException refused) {
            if (!refused.problem().code().matches("appliance-(unpack|no-descriptor)") || chosen.size() > 1) {
                throw refused;
            }
            unpack(session);
            return converse(session, question);
        }
    }

    /** Has the manager judge a file that is to become a volume or an image. */
    Api.ApplianceDisk readDisk(Session session, String datastore) throws IOException {
        var question = new Api.PreviewApplianceRequest().datastore(datastore).diskOnly(true);
        return converse(session, question).vms().getFirst().disks().getFirst();
    }

    /** What is uploaded for a disk. */
    public VolumeWork.Content content(Api.ApplianceDisk disk) {
        long length = disk.pieces().stream().mapToLong(Api.FileStretch::length).sum();
        return new VolumeWork.Content(() -> open(disk.pieces()), length, disk.query());
    }

    private Api.Appliance converse(Session session, Api.PreviewApplianceRequest question) throws IOException {
        List<Api.FilePart> parts = new ArrayList<>();
        List<String> neighbours = neighbours();
        while (true) {
            question.files(chosen).neighbours(neighbours).parts(parts);
            Api.Appliance answer =
                    Json.parse(session.api().post(ApiClient.APPLIANCE, question.json()), Api.Appliance::new);
            if (answer.wanted().isEmpty()) {
                return answer;
            }
            for (Api.FileStretch wanted : answer.wanted()) {
                parts.add(part(wanted));
            }
        }
    }

    /** Among these the manager looks for snapshots. VirtualBox keeps its own in a subfolder. */
    private List<String> neighbours() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path place : List.of(folder, folder.resolve("Snapshots"))) {
            if (Files.isDirectory(place) && Files.isReadable(place)) {
                try (Stream<Path> all = Files.list(place)) {
                    all.filter(file -> Files.isRegularFile(file) && Files.isReadable(file))
                            .limit(MOST_NEIGHBOURS)
                            .map(file -> folder.relativize(file).toString())
                            .sorted()
                            .forEach(found::add);
                }
            }
        }
        return found;
    }

    private Api.FilePart part(Api.FileStretch wanted) throws IOException {
        Api.FilePart part = new Api.FilePart().file(wanted.file());
        Path file = file(wanted.file());
        if (file == null) {
            return part;
        }
        try (InputStream content = open(List.of(wanted))) {
            return part.sizeBytes(Files.size(file))
                    .offset(wanted.offset())
                    .data(Base64.getEncoder().encodeToString(content.readAllBytes()));
        }
    }

    /** Null: there is none in the folder. A link in a stranger's archive leads nowhere else. */
    private @Nullable Path file(String name) throws IOException {
        Path file;
        try {
            file = folder.resolve(name).normalize();
        } catch (InvalidPathException noName) {
            return null;
        }
        boolean there = file.startsWith(folder) && Files.isRegularFile(file);
        return there && (made == null || file.toRealPath().startsWith(made.toRealPath())) ? file : null;
    }

    private InputStream open(List<Api.FileStretch> pieces) throws IOException {
        List<JoinedFiles.Piece> found = new ArrayList<>();
        for (Api.FileStretch piece : pieces) {
            Path file = file(piece.file());
            if (file == null) {
                throw new Failure("file.gone", piece.file());
            }
            found.add(new JoinedFiles.Piece(file, piece.offset(), piece.length()));
        }
        return new JoinedFiles(found);
    }

    /** Nobody can jump into a packed archive. /tmp is often memory. */
    private void unpack(Session session) throws IOException {
        Path archive = folder.resolve(chosen.getFirst());
        Path temporary = Path.of(Objects.requireNonNullElse(System.getenv("TMPDIR"), "/var/tmp"));
        folder = Files.createTempDirectory(temporary, "holdfast-import-");
        Path whole = folder;
        made = whole;
        Runtime.getRuntime().addShutdownHook(new Thread(() -> remove(whole)));
        try (Progress progress = session.progress()) {
            Progress.Step step = progress.begin(session.words().of("import.unpacking", archive.getFileName(), folder));
            Process tar = new ProcessBuilder(
                            "tar",
                            "--extract",
                            "--no-same-owner",
                            "--file",
                            archive.toString(),
                            "--directory",
                            folder.toString())
                    .redirectErrorStream(true)
                    .start();
            String said = new String(tar.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (tar.onExit().join().exitValue() != 0) {
                throw new Failure("file.notUnpacked", archive, temporary, said);
            }
            step.done();
        }
        try (Stream<Path> all = Files.walk(folder, 2)) {
            folder = all.filter(file -> file.toString().matches("(?is).*\\.ovf"))
                    .map(file -> file.resolveSibling(".").normalize())
                    .findFirst()
                    .orElse(folder);
        }
        chosen = names(folder);
    }

    private static void remove(Path folder) {
        try (Stream<Path> all = Files.walk(folder)) {
            all.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (IOException gone) {
            // It has been removed before.
        }
    }

    @Override
    public void close() {
        if (made != null) {
            remove(made);
        }
    }
}
