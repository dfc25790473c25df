package io.holdfast.manager.storage.volumes;

import io.holdfast.api.Api;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Succession;
import io.holdfast.core.volumes.Template;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.CodedContent;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.Doorkeeper;
import io.holdfast.manager.frame.http.Page;
import io.holdfast.manager.frame.http.Rights;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.SecretVolumes;
import io.holdfast.manager.frame.http.VolumeAliases;
import io.holdfast.manager.frame.http.WriteRequest;
import io.holdfast.manager.frame.http.Writes;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.tasks.Tasks;
import io.holdfast.manager.frame.view.DisplayNames;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.frame.view.Sharing;
import io.holdfast.manager.storage.usage.VolumeUsage;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Volumes that the platform makes, and images to install from. */
public final class VolumeRoutes {
    private final Clusters clusters;
    private final Directory directory;
    private final Writes writes;
    private final VolumeWorks works;
    private final VolumeMaker maker;
    private final RunChanges runs;
    private final Tasks tasks;
    private final VolumeUsage usage;

    public VolumeRoutes(
            Clusters clusters,
            Directory directory,
            Writes writes,
            VolumeWorks works,
            VolumeMaker maker,
            RunChanges runs,
            Tasks tasks,
            VolumeUsage usage) {
        this.usage = usage;
        this.tasks = tasks;
        this.runs = runs;
        this.maker = maker;
        this.clusters = clusters;
        this.directory = directory;
        this.writes = writes;
        this.works = works;
    }

    /** Its operations. */
    public List<Route> routes() {
        return List.of(
                Route.get("/volumes", this::list),
                Route.post("/volumes", this::create),
                Route.get("/volumes/{volume}", this::show),
                Route.patch("/volumes/{volume}", this::change),
                Route.get("/volumes/{volume}/content", this::download),
                Route.put("/volumes/{volume}/content", this::upload),
                Route.post("/volumes/{volume}/actions/resume-upload", this::resumeUpload),
                Route.post("/volumes/{volume}/actions/resize", this::resize),
                Route.post("/volumes/{volume}/actions/move", this::move),
                Route.delete("/volumes/{volume}", this::remove));
    }

    private void list(Context context) {
        Boolean image = Page.flag(context, "image");
        Boolean template = Page.flag(context, "template");
        DatastoreId on = context.queryParam("datastore") instanceof String name
                ? directory.datastore(name).thing().id()
                : null;
        Vm user = context.queryParam("vm") instanceof String name
                ? directory.vm(name).thing()
                : null;
        Page page = new Page(context);
        for (State state : Directory.asked(context, clusters, directory)) {
            Predicate<Volume> seen = Rights.present().seenVolumes(state);
            state.volumes().values().stream()
                    .filter(volume -> image == null || image == volume.image())
                    .filter(volume -> template == null || template == (volume.template() != null))
                    .filter(volume -> on == null || volume.datastore().equals(on))
                    .filter(volume -> user == null || volume.usedBy(user))
                    .filter(seen)
                    .forEach(volume -> page.offer(
                            state,
                            volume.id().value(),
                            searched(volume),
                            volume.title(),
                            () -> view(state, volume).json()));
        }
        Api.ListVolumesAnswer answer = new Api.ListVolumesAnswer(page.json());
        if (Boolean.TRUE.equals(Page.flag(context, "usage"))) {
            usage.tell(clusters.states(), answer.items());
        }
        Answers.json(context, answer);
    }

    /** No name has a line break. */
    private static String searched(Volume volume) {
        return volume.name() + "\n" + String.join("\n", VolumeAliases.formerNames(volume));
    }

    private void show(Context context) {
        var found = directory.volume(context.pathParam("volume"));
        Answers.json(context, view(found.loop().state(), found.thing()));
    }

    private void create(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        Fields fields = Fields.of(context.body());
        ClusterLoop loop = directory.clusterOf(fields);
        State state = loop.state();
        if (fields.has(NewTemplate.FIELD)) {
            createTemplate(context, loop, fields);
            return;
        }
        if (ImageCopy.read(Writes.id(context), fields, state) instanceof ImageCopy copy) {
            fields.end();
            copyImage(context, loop, copy);
            return;
        }
        DatastoreId datastore = Directory.datastoreIn(state, "datastore", fields.text("datastore"))
                .id();
        boolean image = fields.flag("image", false);
        boolean later = fields.flag("upload", image)
                || fields.has("copyOf")
                || fields.object("replaces") != null
                || fields.has("url");
        Fields replaces = fields.object("replaces");
        Volume plain = replaces != null
                ? replacement(Writes.id(context), datastore, fields, replaces, state)
                : volume(Writes.id(context), datastore, image, fields, state);
        boolean zeroed = !later
                && plain.format().shared()
                && datastore(state, plain).location() instanceof Datastore.Location.San;
        Volume titled = (zeroed ? plain.madeOf(new Volume.Source.Zeros()) : plain)
                .withDisplayName(DisplayNames.read(fields, "", plain.name()));
        Volume named = replaces != null && !fields.has("name") ? Succession.unnamed(titled) : titled;
        String sourceKey = named.copiedFrom() instanceof Volume.Source.Copy copy ? copy.keyId() : "";
        boolean encrypted = fields.flag("encrypted", !sourceKey.isEmpty());
        fields.end();
        Volume volume = MoveTargets.keepIdentity(
                state, encrypted ? named.encryptedWith(key(state, named, replaces == null ? "" : sourceKey)) : named);
        if (later || zeroed) {
            works.requireRoom(state, List.of(volume));
            works.firmware().moveAhead(context, loop, volume);
            boolean added = works.firmware().addTemplate(context, loop, volume);
            writes.submit(
                    context,
                    loop,
                    WriteRequest.of(
                                    "AddVolume",
                                    now -> added ? List.of() : List.of(new Request.AddVolume(volume)),
                                    now -> answer(now, volume.id(), 201))
                            .begins(now -> VolumeTask.of(now, volume)));
        } else {
            Request.FinishVolume made = works.make(context, loop, volume, Map.of());
            writes.submit(
                    context,
                    loop,
                    WriteRequest.of("FinishVolume", now -> List.of(made), now -> answer(now, volume.id(), 201)));
        }
    }

    /** @param kept of a disk that moves; empty: the volume gets a key of its own */
    private String key(State state, Volume volume, String kept) {
        return kept.isEmpty() ? works.newKey(state, volume.id().value(), List.of(volume)) : kept;
    }

    /** One transaction adds all parts, so that no half template is ever stored. */
    private void copyImage(Context context, ClusterLoop loop, ImageCopy copy) {
        Volume image = copy.volumes().getFirst();
        works.requireRoom(loop.state(), copy.volumes());
        String key = copy.encrypted() ? works.newKey(loop.state(), image.id().value(), copy.volumes()) : "";
        List<Volume> volumes =
                copy.volumes().stream().map(volume -> volume.encryptedWith(key)).toList();
        writes.submit(
                context,
                loop,
                WriteRequest.of(
                                "AddVolume",
                                _ -> volumes.stream()
                                        .<Request>map(Request.AddVolume::new)
                                        .toList(),
                                now -> answer(now, image.id(), 201))
                        .begins(_ -> VolumeTask.of(TaskKind.COPY, Task.Subject.of(image), "", volumes)));
    }

    private void createTemplate(Context context, ClusterLoop loop, Fields fields) {
        NewTemplate plain = NewTemplate.of(Writes.id(context), fields, loop.state(), works);
        boolean encrypted = fields.flag("encrypted", plain.vm().encrypted());
        Template.Description description = NewTemplate.readDescription(fields, Template.Description.NONE);
        fields.end();
        works.requireRoom(loop.state(), plain.volumes());
        NewTemplate asked = encrypted
                ? plain.encryptedWith(
                        works.newKey(loop.state(), plain.image().id().value(), plain.volumes()))
                : plain;
        works.firmware().addTemplate(context, loop, asked.vm(), asked.volumes(), asked.whole(), description);
        Volume image = asked.image();
        writes.submit(
                context,
                loop,
                WriteRequest.of("AddVolume", _ -> List.of(), now -> answer(now, image.id(), 201))
                        .begins(_ -> VolumeTask.of(TaskKind.COPY, Task.Subject.of(image), "", asked.volumes())));
    }

    static String name(String id, String kind, Fields fields, State state) {
        return DisplayNames.name(
                fields,
                kind,
                id,
                state.volumes().values().stream()
                        .filter(other -> !other.id().value().equals(id))
                        .map(Volume::name));
    }

    private static Volume volume(String id, DatastoreId datastore, boolean image, Fields fields, State state) {
        String name = name(id, image ? "image" : "volume", fields, state);
        Sharing sharing = Sharing.asked(fields);
        DiskFormat thin =
                Objects.requireNonNull(state.datastores().get(datastore)).formatFor(sharing.format(DiskFormat.QCOW2));
        if (fields.has("copyOf")) {
            Volume source =
                    SecretVolumes.refuse(state, "copyOf", Directory.volumeIn(state, "copyOf", fields.text("copyOf")));
            return VolumeWorks.volume(id, datastore, name, image, thin, fields.number("sizeBytes", source.sizeBytes()))
                    .madeOf(new Volume.Source.Copy(source.datastore(), source.file(), source.format()));
        }
        if (fields.has("url")) {
            return download(id, datastore, name, image, fields);
        }
        // What an image holds is seen when it has come.
        DiskFormat usual = image ? DiskFormat.RAW : thin;
        DiskFormat[] offered = sharing == Sharing.NONE
                ? new DiskFormat[] {DiskFormat.RAW, DiskFormat.QCOW2}
                : new DiskFormat[] {DiskFormat.RAW};
        DiskFormat format = fields.has("format") ? fields.constant("format", offered) : usual;
        return VolumeWorks.volume(id, datastore, name, image, sharing.format(format), fields.number("sizeBytes"));
    }

    /** The volume to which a disk moves. */
    private Volume replacement(String id, DatastoreId datastore, Fields fields, Fields replaces, State state) {
        Vm vm = Directory.vmIn(state, replaces.path("vm"), replaces.text("vm"));
        String asked = replaces.text("disk");
        boolean discardMemory = replaces.flag("discardMemory", false);
        replaces.end();
        Disk disk = vm.disks().stream()
                .filter(each -> each.id().equals(asked))
                .findFirst()
                .orElseThrow(() -> ProblemException.of(new Rejected(
                        Rejected.Code.NOT_FOUND,
                        "replaces.disk",
                        Refusal.REJECT_UNKNOWN_DEVICE,
                        List.of(vm.name(), asked))));
        directory.operations().requireBesideBackup(state, VmOperation.STORAGE_MIGRATION, vm.id());
        Datastore target = Objects.requireNonNull(state.datastores().get(datastore));
        String name = fields.text("name", VolumeNames.free(state, vm.name(), asked + "-" + target.name(), id));
        Volume volume = MoveTargets.forDisk(state, id, name, vm, disk, target);
        if (!discardMemory) {
            MoveTargets.requireMemoryKept(state, volume);
        }
        return works.sized(state, volume);
    }

    /** The server is asked at once, so that a wrong address is known at once. */
    private static Volume download(String id, DatastoreId datastore, String name, boolean image, Fields fields) {
        // The manager fetches it, and reaches servers that the caller may not.
        Rights.present().requireGlobal("url");
        String url = fields.text("url");
        String sha256 = fields.text("sha256", "");
        if (!sha256.matches("([0-9a-fA-F]{64})?")) {
            throw ProblemException.about("sha256", ProblemText.SHA256, sha256);
        }
        if (!sha256.isEmpty() && fields.has("checksum")) {
            throw ProblemException.about("sha256", ProblemText.FIELD_UNKNOWN, "sha256", "checksum");
        }
        String checksum = new Checksum("checksum", fields.text("checksum", sha256)).digits();
        try (WebFile file = WebFile.open(url)) {
            return VolumeWorks.volume(
                            id, datastore, name, image, Sharing.asked(fields).format(DiskFormat.RAW), file.size())
                    .madeOf(new Volume.Source.Download(url, checksum));
        }
    }

    private void download(Context context) throws IOException, InterruptedException {
        var found = directory.volume(context.pathParam("volume"));
        works.download(context, found.loop(), SecretVolumes.refuse(found.loop().state(), "volume", found.thing()));
    }

    private void upload(Context context) {
        var found = directory.volume(context.pathParam("volume"));
        UploadTask task = new UploadTask(
                tasks,
                Doorkeeper.name(context),
                found,
                Math.max(0, UploadForm.offset(context)) + CodedContent.length(context));
        task.during(() -> {
            Request.FinishVolume received = works.receive(context, found.loop(), found.thing(), task::sent);
            writes.submit(
                    context,
                    found.loop(),
                    WriteRequest.of(
                            "FinishVolume",
                            state -> List.of(received),
                            state -> answer(state, found.thing().id(), 200)));
        });
    }

    private void resumeUpload(Context context) {
        var found = directory.volume(context.pathParam("volume"));
        BrokenUploads.Held held = works.held(found.loop(), found.thing());
        Answers.json(context, new Api.ResumeUploadAnswer().offset(held == null ? 0 : held.offset()));
    }

    private void change(Context context) {
        var found = directory.volume(context.pathParam("volume"));
        Volume volume = found.thing();
        Fields fields = Fields.of(context.body());
        Request _ = readChange(fields, volume);
        fields.end();
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of(
                        "DescribeVolume",
                        state -> List.of(readChange(fields, state.volumes().getOrDefault(volume.id(), volume))),
                        state -> answer(state, volume.id(), 200)));
    }

    /** What the body does not name stays as it is when the request's turn comes. */
    private static Request readChange(Fields fields, Volume present) {
        return new Request.DescribeVolume(
                present.id(),
                DisplayNames.read(fields, present.displayName(), present.name()),
                present.template() instanceof Template template
                        ? NewTemplate.readDescription(fields, template.description())
                        : null);
    }

    /** One transaction begins to move all parts of a template. */
    private void move(Context context) {
        if (writes.replayed(context)) {
            return;
        }

        var found = directory.volume(context.pathParam("volume"));
        Volume volume = found.thing();
        State state = found.loop().state();
        Fields fields = Fields.of(context.body());
        Datastore target = Directory.datastoreIn(state, "datastore", fields.text("datastore"));
        boolean discardMemory = fields.flag("discardMemory", false);
        fields.end();

        List<Volume> targets = Stream.concat(Stream.of(volume), volume.parts(state.volumes()).stream())
                .filter(each -> !each.datastore().equals(target.id()))
                .map(each ->
                        MoveTargets.forVolume(state, ImageCopy.partId(Writes.id(context), each.id()), each, target))
                .toList();
        if (targets.isEmpty()) {
            throw VolumeText.VOLUME_IS_THERE.refusal(volume.name(), target.name());
        }
        if (!discardMemory) {
            targets.forEach(each -> MoveTargets.requireMemoryKept(state, each));
        }
        works.requireRoom(state, targets);
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of(
                                "AddVolume",
                                _ -> targets.stream()
                                        .<Request>map(Request.AddVolume::new)
                                        .toList(),
                                now -> answer(now, volume.id(), 202))
                        .begins(_ ->
                                VolumeTask.of(TaskKind.DISK_MOVE, Task.Subject.of(volume), target.name(), targets)));
    }

    private void resize(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        var found = directory.volume(context.pathParam("volume"));
        VolumeId id = found.thing().id();
        Fields fields = Fields.of(context.body());
        long size = fields.number("sizeBytes");
        fields.end();
        State before = found.loop().state();
        before.vms().values().stream()
                .filter(vm -> vm.disks().stream().anyMatch(found.thing()::is))
                .forEach(vm -> directory.operations().requireBesideBackup(before, VmOperation.RESIZE_DISK, vm.id()));
        runs.resize(context, found.loop(), found.thing(), size);
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of("VolumeResized", state -> List.of(), state -> answer(state, id, 200)));
    }

    private void remove(Context context) {
        if (writes.replayed(context)) {
            return; // Repeated after a failover: it is gone because of this very request.
        }
        var found = directory.volumeToDelete(context);
        writes.carryOut(
                context,
                found.loop(),
                "DeleteVolume",
                new Request.DeleteVolume(found.thing().id()));
        maker.mirrors().letGo(found.loop(), found.thing());
        works.broken().drop(found.loop().state(), found.thing());
        if (!works.removeFileSoon(found.loop(), found.thing())) {
            // The parts of a template are given up too, so the timer for leftovers removes them.
            Answer deleting = new Answer(
                    202, view(found.loop().state(), found.thing().deleting()).toString());
            writes.submit(context, found.loop(), WriteRequest.of("VolumeDeleting", _ -> List.of(), _ -> deleting));
            return;
        }
        if (found.thing().template() instanceof Template template) {
            template.parts().forEach(part -> works.firmware().remove(context, found.loop(), part));
        }
        VolumeId id = found.thing().id();
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of(
                        "ForgetVolume",
                        // After a slow removal, the timer for leftovers may have been first.
                        state -> state.volumes().containsKey(id) ? List.of(new Request.ForgetVolume(id)) : List.of(),
                        state -> new Answer(204, "")));
    }

    private Answer answer(State state, VolumeId id, int status) {
        return new Answer(
                status,
                view(state, Objects.requireNonNull(state.volumes().get(id))).toString());
    }

    private Api.Volume view(State state, Volume volume) {
        if (volume.source() == null) {
            return VolumeView.volume(state, volume, null);
        }
        VolumeMaker.Progress made = maker.progress(state, volume);
        Api.Volume.Progress progress = new Api.Volume.Progress()
                .percent(made == null ? 0 : made.percent())
                .usable(volume.readsBackup())
                .failure(
                        made == null || made.failure() == null
                                ? null
                                : new Api.Volume.Progress.Failure(made.failure().asRefusal()));
        return VolumeView.volume(state, volume, progress);
    }

    public static Datastore datastore(State state, Volume volume) {
        return Objects.requireNonNull(state.datastores().get(volume.datastore()));
    }
}
