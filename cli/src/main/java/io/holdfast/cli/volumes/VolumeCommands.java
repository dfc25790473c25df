package io.holdfast.cli.volumes;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.ListFormat;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.output.Sentence;
import io.holdfast.cli.tasks.TaskCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast volume …}. */
@Command(name = "volume", description = "Disks that Holdfast makes in a shared directory or on Ceph")
public final class VolumeCommands implements Runnable {
    private final Holdfast root;
    private final VolumeWork work;

    public VolumeCommands(Holdfast root) {
        this.root = root;
        work = new VolumeWork(root);
    }

    @Override
    public void run() {
        throw root.wrong("volume.whatToDo");
    }

    @Command(name = "list", description = "All disks and ISOs that Holdfast has made, and which VMs have them")
    int list(
            @Option(names = "--cluster", paramLabel = "NAME", defaultValue = "") String cluster,
            @Option(names = "--datastore", paramLabel = "NAME", defaultValue = "") String datastore,
            @Mixin ListFormat format) {
        return work.list(cluster, datastore, false, format);
    }

    @Command(
            name = "create",
            description = "Makes an empty disk",
            footer = {"", "Example: volume create web1-data 20GiB --datastore store"})
    int create(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "SIZE", description = "For example 20GiB") String size,
            @Option(names = "--datastore", paramLabel = "NAME", required = true) String datastore,
            @Option(names = "--format", paramLabel = "qcow2|raw", description = "Default: qcow2, and raw on Ceph")
                    @Nullable
                    String format,
            @Mixin SharingOption sharing,
            @Mixin EncryptionOption encryption) {
        long bytes;
        try {
            bytes = Bytes.ofDevice(size);
        } catch (IllegalArgumentException wrong) {
            throw root.wrong("about", "SIZE", Sentence.reason(wrong));
        }
        Session session = root.session();
        Api.NewVolume body = new Api.NewVolume()
                .datastore(datastore)
                .name(name)
                .sizeBytes(bytes)
                .format(format)
                .sharing(sharing.mode)
                .encrypted(encryption.given());
        String answer = session.api().post("/volumes", body.json());
        Api.Volume begun = Json.parse(answer, Api.Volume::new);
        return begun.stage().equals("creating")
                ? VolumeProgress.end(session, VolumeProgress.follow(session, begun.id(), name), name)
                : session.done(answer, "volume.created", name);
    }

    @Command(
            name = "copy",
            description = "Copies a disk, a template or an ISO; VMs that write to it must be off, and wait",
            footer = {"", "Example: volume copy web1-data web2-data"})
    int copy(
            @Parameters(paramLabel = "VOLUME", description = "Name or id") String volume,
            @Parameters(paramLabel = "NAME", description = "Of the new one") String name,
            @Option(names = "--datastore", paramLabel = "NAME", description = "Default: where the other one is")
                    @Nullable
                    String datastore,
            @Option(
                            names = "--as-disk",
                            description = "Of a template or an ISO: a writable disk; of a template, its first")
                    boolean asDisk,
            @Mixin SharingOption sharing,
            @Mixin EncryptionOption encryption) {
        Session session = root.session();
        String where = datastore != null
                ? datastore
                : session.api()
                        .read(ApiClient.path("volumes", volume), Api.Volume::new)
                        .datastore()
                        .id();
        Api.NewVolume body = new Api.NewVolume()
                .datastore(where)
                .name(name)
                .copyOf(volume)
                .image(asDisk ? false : null)
                .sharing(sharing.mode)
                .encrypted(encryption.given());
        Api.Volume copy = Json.parse(session.api().post("/volumes", body.json()), Api.Volume::new);
        return VolumeProgress.end(session, VolumeProgress.followWithParts(session, copy, name), name);
    }

    @Command(
            name = "move",
            aliases = "migrate",
            description = "Migrates a disk with its snapshots, a template or an ISO to another datastore, also in use",
            footer = {
                "",
                "Examples: volume migrate web1 disk0 --datastore fast",
                "          volume migrate rescue.iso --datastore fast",
                "The old copy of a disk stays as NAME-old.",
                "To cancel, delete the new volume: volume delete web1-disk0-fast"
            })
    int move(
            @Parameters(index = "0", paramLabel = "VM|VOLUME", description = "Name or id") String vm,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "DISK",
                            description = "Of the VM; for example disk0, or firmware")
                    @Nullable
                    String disk,
            @Option(names = "--datastore", paramLabel = "NAME", required = true) String datastore,
            @Option(
                            names = "--name",
                            paramLabel = "NAME",
                            description = "Of the new volume; default: it takes the name of the old one")
                    @Nullable
                    String named,
            @Option(
                            names = "--discard-memory",
                            description = "Lets snapshots lose their saved memory, which a SAN and Ceph cannot hold")
                    boolean discardMemory) {
        Session session = root.session();
        Boolean discard = discardMemory ? true : null;
        if (disk == null) {
            if (named != null) {
                throw root.wrong("volume.nameAlone");
            }
            String answer = session.api()
                    .post(
                            ApiClient.path("volumes", vm) + "/actions/move",
                            new Api.MoveVolumeRequest()
                                    .datastore(datastore)
                                    .discardMemory(discard)
                                    .json());
            return TaskCommands.follow(
                    session, Json.parse(answer, Api.Volume::new).taskId(), null);
        }

        Api.Vm owner = session.api().read(ApiClient.path("vms", vm), Api.Vm::new);
        Api.NewVolume body = new Api.NewVolume()
                .cluster(owner.cluster().name())
                .datastore(datastore)
                .name(named)
                .replaces(new Api.NewVolume.Replaces().vm(vm).disk(disk).discardMemory(discard));
        Api.Volume begun = Json.parse(session.api().post("/volumes", body.json()), Api.Volume::new);
        String name = begun.name();
        String answer = VolumeProgress.follow(session, begun.id(), name);
        boolean moved = VolumeProgress.made(answer);
        String now = Json.parse(answer, Api.Volume::new).name();
        int code = session.done(answer, moved ? "volume.moved" : "volume.notMoved", vm, now);
        return moved ? code : ExitCode.FAILED;
    }

    @Command(
            name = "resize",
            description = "Makes a disk larger, also while its VM runs",
            footer = {"", "Example: volume resize web1-disk0 100GiB"})
    int resize(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Parameters(paramLabel = "SIZE", description = "For example 100GiB") String size) {
        long bytes;
        try {
            bytes = Bytes.ofDevice(size);
        } catch (IllegalArgumentException wrong) {
            throw root.wrong("about", "SIZE", Sentence.reason(wrong));
        }
        Session session = root.session();
        String answer = session.api()
                .post(
                        ApiClient.path("volumes", name) + "/actions/resize",
                        new Api.ResizeVolumeRequest().sizeBytes(bytes).json());
        return session.done(answer, "volume.resized", name);
    }

    @Command(name = "clone", hidden = true, description = "The same as copy")
    int clone(
            @Parameters(paramLabel = "VOLUME") String volume,
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--datastore", paramLabel = "NAME") @Nullable String datastore,
            @Mixin SharingOption sharing,
            @Mixin EncryptionOption encryption) {
        return copy(volume, name, datastore, false, sharing, encryption);
    }

    @Command(name = "show", description = "One disk or ISO")
    int show(@Parameters(paramLabel = "NAME", description = "Name or id") String name) {
        return work.show(name);
    }

    @Command(name = "upload", description = "Makes a disk of a file: QCOW2, raw, VMDK, VHDX, VHD or VDI")
    int upload(
            @Parameters(paramLabel = "NAME", description = "Of the new volume") String name,
            @Parameters(paramLabel = "FILE") Path file,
            @Option(names = "--datastore", paramLabel = "NAME", defaultValue = "") String datastore,
            @Option(
                            names = "--checksum",
                            paramLabel = "DIGITS",
                            defaultValue = "",
                            description = "The SHA-1, SHA-256 or SHA-512 that the file must have")
                    String checksum,
            @Mixin SharingOption sharing,
            @Mixin EncryptionOption encryption)
            throws IOException {
        work.requireReadable(file);
        Session session = root.session();
        Api.NewVolume kind =
                new Api.NewVolume().image(false).sharing(sharing.mode).encrypted(encryption.given());
        String answer = work.sendFile(session, file, checksum, datastore, name, kind);
        return session.done(answer, "volume.sent", name);
    }

    @Command(
            name = "download",
            description = "Saves a volume as a file; its VM must be off",
            footer = {"", "Example: volume download web1-disk0 web1.qcow2"})
    int download(
            @Parameters(paramLabel = "NAME", description = "Name or id") String name,
            @Parameters(paramLabel = "FILE") Path file)
            throws IOException {
        Session session = root.session();
        Api.Volume volume = work.download(session, name, file);
        return session.done(
                volume.toString(),
                volume.encrypted() ? "volume.downloadedEncrypted" : "volume.downloaded",
                file,
                volume.format());
    }

    @Command(
            name = "delete-snapshots",
            description = "Deletes snapshots that a deleted VM has left in it; it is copied for that, also in use",
            footer = {"", "Example: volume delete-snapshots web1-disk0 before-upgrade"})
    int deleteSnapshots(
            @Parameters(index = "0", paramLabel = "NAME", description = "Name or id") String name,
            @Parameters(index = "1..*", paramLabel = "SNAPSHOT", description = "Default: all that volume show names")
                    @Nullable
                    List<String> snapshots) {
        Session session = root.session();
        String path = ApiClient.path("volumes", name);
        Api.DeleteLeftoverSnapshotsRequest body = new Api.DeleteLeftoverSnapshotsRequest()
                .snapshots(
                        snapshots != null
                                ? snapshots
                                : session.api().read(path, Api.Volume::new).leftoverSnapshots());
        String answer = session.api().post(path + "/actions/delete-snapshots", body.json());
        return TaskCommands.follow(session, Json.parse(answer, Api.Volume::new).taskId(), null);
    }

    @Command(name = "delete", description = "Deletes it with all that it holds; refused while a VM has it")
    int delete(@Parameters(paramLabel = "NAME", description = "Name or id") String name) {
        return work.delete(name);
    }
}
