package io.holdfast.cli.volumes;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.ListFormat;
import io.holdfast.cli.command.Names;
import io.holdfast.cli.command.SavedFile;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.NameOrder;
import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Sentence;
import io.holdfast.cli.output.Table;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.LongConsumer;

/** What {@code holdfast volume} and {@code holdfast image} have in common. */
public record VolumeWork(Holdfast root) {
    /** @param images only those */
    int list(String cluster, String datastore, boolean images, ListFormat output) {
        Session session = output.session(root);
        return session.show(
                session.api()
                        .get(ApiClient.query(
                                "/volumes", Map.of("cluster", cluster, "datastore", datastore, "usage", "true"))),
                Api.ListVolumesAnswer::new,
                answer -> {
                    Table table = session.table("name", "datastore", ">size", "format", "stage", "vms", ">onDatastore");
                    for (Api.Volume volume : NameOrder.byName(answer.items(), Api.Volume::name)) {
                        if (images && !volume.image()) {
                            continue;
                        }
                        String format = volume.image() ? "image" : volume.format();
                        table.row(
                                Names.both(volume.name(), volume.displayName()),
                                View.value(volume.datastore().name()),
                                View.size(volume.sizeBytes()),
                                View.code(session, shared(volume) ? volume.sharing() : format),
                                volume.progress().usable()
                                        ? Cell.of(session.words()
                                                .of(
                                                        "volume.copiedBack",
                                                        String.valueOf(volume.progress()
                                                                .percent())))
                                        : View.code(session, volume.stage()),
                                Cell.of((volume.replaced() ? oldCopy(session, volume) : users(volume))
                                        + (leftovers(volume).isEmpty()
                                                ? ""
                                                : " (" + session.words().of("volume.leftovers", leftovers(volume))
                                                        + ")")),
                                View.size(volume.usedBytes()));
                    }
                    output.print(session, table, "none.volumes");
                });
    }

    private static boolean shared(Api.Volume volume) {
        return volume.sharing().equals("multi-writer");
    }

    private static String users(Api.Volume volume) {
        StringBuilder names = new StringBuilder();
        volume.vms().forEach(vm -> names.append(names.isEmpty() ? "" : ", ").append(vm.name()));
        return names.isEmpty() ? View.NOTHING : names.toString();
    }

    private static String oldCopy(Session session, Api.Volume volume) {
        String heir = volume.replacedBy().name();
        return users(volume) + " (" + session.words().of(heir.isEmpty() ? "volume.outdated" : "volume.oldCopy", heir)
                + ")";
    }

    private static String leftovers(Api.Volume volume) {
        return String.join(", ", volume.leftoverSnapshots());
    }

    int show(String name) {
        Session session = root.session();
        return session.show(
                session.api().get(ApiClient.path("volumes", name)),
                Api.Volume::new,
                volume -> session.details()
                        .add("name", volume.name())
                        .add("displayName", Names.displayed(volume.name(), volume.displayName()))
                        .add("id", volume.id())
                        .add("datastore", volume.datastore().name())
                        .add("volumeFile", volume.file())
                        .add("size", Bytes.text(volume.sizeBytes()))
                        .add("format", volume.format())
                        .add("encrypted", volume.encrypted() ? session.words().of("yes") : "")
                        .add("sharing", shared(volume) ? session.words().code(volume.sharing()) : "")
                        .add(
                                "stage",
                                (session.words().code(volume.stage()) + " "
                                                + session.words()
                                                        .text(volume.progress()
                                                                .failure()
                                                                .text()))
                                        .strip())
                        .add("uploadSum", volume.sha256())
                        .add("vms", volume.replaced() ? oldCopy(session, volume) : users(volume))
                        .add("leftoverSnapshots", leftovers(volume))
                        .print());
    }

    /** Returns the volume's description. */
    Api.Volume download(Session session, String name, Path file) throws IOException {
        requireNew(file);
        Api.Volume volume = session.api().read(ApiClient.path("volumes", name), Api.Volume::new);
        download(session, ApiClient.path("volumes", volume.id(), "content"), volume.name(), file);
        return volume;
    }

    /** Saves a VM that is off as an OVA. */
    public int exportVm(String name, Path file, boolean decrypt, boolean withTpm) throws IOException {
        requireNew(file);
        Session session = root.session();
        Api.Vm vm = session.api().read(ApiClient.path("vms", name), Api.Vm::new);
        List<Api.Text> behind = session.api()
                .read(ApiClient.path("vms", vm.id(), "ova"), Api.PreviewExportAnswer::new)
                .notes();
        String query = ((decrypt ? "decrypt=true " : "") + (withTpm ? "withTpm=true" : ""))
                .strip()
                .replace(' ', '&');
        download(
                session,
                ApiClient.path("vms", vm.id(), "ova", "content") + (query.isEmpty() ? "" : "?" + query),
                vm.name(),
                file);
        behind.forEach(note -> root.warn(session.words().text(note)));
        if (vm.hardware().tpm()) {
            root.warn(session.words().of(withTpm ? "vm.exportedTpm" : "vm.exportedNoTpm", file));
        }
        return session.done(vm.toString(), "vm.exported", vm.name(), file, Bytes.text(Files.size(file)));
    }

    private void requireNew(Path file) {
        if (Files.exists(file)) {
            throw root.wrong("file.taken", file);
        }
        SavedFile.requireNew(root, file);
    }

    /** Fetches into a new file, which gets its name when it is whole. */
    private static void download(Session session, String path, String name, Path file) throws IOException {
        Path part = Files.createTempFile(file.toAbsolutePath().resolveSibling("."), "holdfast-", ".part");
        part.toFile().deleteOnExit();
        try (Progress progress = session.progress()) {
            Progress.Step step = progress.begin(session.words().of("volume.downloading", name));
            var answer = session.api().download(path);
            String ofAll = answer.header()
                    .apply("Content-Length")
                    .map(length -> " / " + Bytes.text(Long.parseLong(length)))
                    .orElse("");
            try (InputStream content = new Counted(answer.body(), got -> step.detail(Bytes.text(got) + ofAll))) {
                SparseFile.save(content, part);
            } catch (IOException brokenOff) {
                throw new IOException(
                        session.words().of("volume.brokeOff", name, Sentence.reason(brokenOff)), brokenOff);
            }
            Files.move(part, file);
            step.done();
        } finally {
            Files.deleteIfExists(part);
        }
    }

    int rename(String name, String displayName) {
        Session session = root.session();
        Api.VolumeChange body = new Api.VolumeChange().displayName(displayName);
        return session.done(session.api().patch(ApiClient.path("volumes", name), body.json()), "volume.changed", name);
    }

    int delete(String name) {
        Session session = root.session();
        String deleting = session.api().deleteAndRead(ApiClient.path("volumes", name));
        if (!deleting.isBlank()) {
            return session.done(deleting, "volume.deleting", name);
        }
        return session.removed(movedOn(session, name) ? "volume.oldCopyDeleted" : "volume.deleted", name);
    }

    /** The name was that of an old copy, and still finds the data. */
    private static boolean movedOn(Session session, String name) {
        try {
            return session.api()
                    .read(ApiClient.path("volumes", name), Api.Volume::new)
                    .moved();
        } catch (ApiException gone) {
            return false;
        }
    }

    /** Bytes that can be read again, from their beginning. */
    @FunctionalInterface
    public interface Source {
        InputStream open() throws IOException;
    }

    /** @param query what the manager is told of the bytes, such as their checksum; may be empty */
    public record Content(Source bytes, long size, String query) {
        String path(String volume, long offset) {
            return ApiClient.path("volumes", volume, "content") + "?" + (query.isEmpty() ? "" : query + "&") + "offset="
                    + offset;
        }

        /** @param checksum that the manager compares; empty: none is known */
        static Content of(Path file, String checksum) throws IOException {
            return new Content(
                    () -> Files.newInputStream(file),
                    Files.size(file),
                    "checksum=" + URLEncoder.encode(checksum, StandardCharsets.UTF_8));
        }
    }

    void requireReadable(Path file) {
        if (!Files.isRegularFile(file)) {
            throw root.wrong("file.missing", file);
        }
        if (!Files.isReadable(file)) {
            throw root.wrong("file.closed", file);
        }
    }

    /** Sends an image. */
    public int send(Path file, String datastore, String name, String checksum) throws IOException {
        requireReadable(file);
        Session session = root.session();
        String called = name.isEmpty() ? String.valueOf(file.getFileName()) : name;
        String answer = sendFile(session, file, checksum, datastore, called, new Api.NewVolume().image(true));
        return session.done(answer, "volume.sent", called);
    }

    /** Has the manager judge a file and its neighbours first, and then sends all that the disk consists of. */
    String sendFile(Session session, Path file, String checksum, String datastore, String called, Api.NewVolume kind)
            throws IOException {
        String store = datastore.isEmpty() ? onlyDirectory(session) : datastore;
        try (ApplianceFiles files = new ApplianceFiles(file)) {
            Api.ApplianceDisk disk = files.readDisk(session, store);
            requireEncryptable(disk, kind.encrypted());
            if (checksum.isEmpty()) {
                return send(session, files.content(disk), store, called, kind);
            }
            if (disk.pieces().stream().anyMatch(piece -> !file.endsWith(piece.file()))) {
                throw root.wrong("volume.checksumOfParts", file);
            }
            return send(session, Content.of(file, checksum), store, called, kind);
        }
    }

    /** A host would refuse it only after the upload. */
    public void requireEncryptable(Api.ApplianceDisk disk, boolean encrypted) {
        if (encrypted && disk.plainOnly()) {
            throw root.wrong("volume.plainWhileUnpacked", disk.file());
        }
    }

    /**
     * Announces a volume, sends it, and compares the checksums; what the manager says of it.
     *
     * @param kind whether it is an image, shared or encrypted
     */
    public String send(Session session, Content content, String datastore, String called, Api.NewVolume kind)
            throws IOException {
        try (Progress progress = session.progress()) {
            return send(session, progress, content, datastore, called, kind);
        }
    }

    /** The same beside other work. A volume whose upload fails or is interrupted is deleted. */
    String send(
            Session session, Progress progress, Content content, String datastore, String called, Api.NewVolume kind)
            throws IOException {
        Api.NewVolume body =
                newVolume(session, datastore, called).sizeBytes(content.size()).upload(true);
        body.setAll(kind);
        String id = Json.parse(session.api().post("/volumes", body.json()), Api.Volume::new)
                .id();
        Progress.Step step = progress.begin(session.words().of("volume.sending", called));
        Upload upload = new Upload(session, id, content, progress, step);
        String answer;
        try {
            answer = upload.send();
        } catch (ApiException | IOException | CancellationException failed) {
            boolean _ = Thread.interrupted(); // Else the request below could not be sent.
            discard(session, id, called);
            throw failed;
        }
        String own = upload.sha256();
        if (!own.equals(Json.parse(answer, Api.Volume::new).sha256())) {
            discard(session, id, called);
            throw new IOException(session.words().of("volume.differs", called));
        }
        step.done("SHA-256 " + own);
        return answer;
    }

    /** Removes what a failed command has made. Its failure must not hide that of the command. */
    public void discard(Session session, String id, String name) {
        try {
            session.api().delete(ApiClient.path("volumes", id));
        } catch (ApiException refused) {
            root.warn(session.words().of("volume.stays", name, refused.problem().detail()));
        }
    }

    private Api.NewVolume newVolume(Session session, String datastore, String called) {
        Api.NewVolume body = new Api.NewVolume().datastore(datastore.isEmpty() ? onlyDirectory(session) : datastore);
        return Names.isDisplayName(called) ? body.displayName(called) : body.name(called);
    }

    /** Has the manager fetch a file, and follows it. What can't be fetched is deleted again. */
    int fetch(String url, String datastore, String name, String checksum) {
        Session session = root.session();
        String called = name.isEmpty() ? url.replaceFirst("[?#].*", "").replaceFirst(".*/", "") : name;
        Api.NewVolume body = newVolume(session, datastore, called).image(true).url(url);
        if (checksum.length() == 64 || checksum.isEmpty()) {
            body.sha256(checksum);
        } else {
            body.checksum(checksum);
        }
        String id = Json.parse(session.api().post("/volumes", body.json()), Api.Volume::new)
                .id();
        String answer = VolumeProgress.follow(session, id, called);
        if (VolumeProgress.made(answer)) {
            return session.done(
                    session.api().warned(answer),
                    "volume.fetched",
                    called,
                    Json.parse(answer, Api.Volume::new).sha256());
        }
        discard(session, id, called);
        session.done(answer, "volume.notFetched", called);
        return ExitCode.FAILED;
    }

    /** @param name empty: the only one that could be meant */
    public Api.Datastore datastore(Session session, String name) {
        return session.api()
                .read(ApiClient.path("datastores", name.isEmpty() ? onlyDirectory(session) : name), Api.Datastore::new);
    }

    /** Of the shared directories, SANs and Ceph pools, when there is one. */
    public String onlyDirectory(Session session) {
        String found = "";
        for (Api.Datastore datastore :
                session.api().read("/datastores", Api.ListDatastoresAnswer::new).items()) {
            if (datastore.sharedPath().exists() || datastore.hasCeph() || datastore.hasSan()) {
                if (!found.isEmpty()) {
                    throw root.wrong("volume.whichDatastore");
                }
                found = datastore.name();
            }
        }
        if (found.isEmpty()) {
            throw root.wrong("volume.noDatastore");
        }
        return found;
    }

    /** Tells how much has been read, now and then. */
    private static final class Counted extends FilterInputStream {
        private static final long STEP = 8L << 20;
        private final LongConsumer told;
        private long read;
        private long next = STEP;

        Counted(InputStream from, LongConsumer told) {
            super(from);
            this.told = told;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int got = super.read(into, offset, length);
            read += Math.max(0, got);
            if (read >= next) {
                next = read + STEP;
                told.accept(read);
            }
            return got;
        }
    }
}
