package io.holdfast.manager.vsphere;

import io.holdfast.api.Api;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.inventory.CpuBaseline;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.engine.Answer;
import io.holdfast.manager.engine.ClusterLoop;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.http.Answers;
import io.holdfast.manager.http.Directory;
import io.holdfast.manager.http.Doorkeeper;
import io.holdfast.manager.http.Route;
import io.holdfast.manager.http.WriteRequest;
import io.holdfast.manager.http.Writes;
import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.ProblemText;
import io.holdfast.manager.problem.Texts;
import io.holdfast.manager.tasks.NewTask;
import io.holdfast.manager.tasks.Progress;
import io.holdfast.manager.tasks.Task;
import io.holdfast.manager.tasks.TaskKind;
import io.holdfast.manager.tasks.TaskStatus;
import io.holdfast.manager.tasks.TaskText;
import io.holdfast.manager.view.Fields;
import io.holdfast.manager.vms.DiskLook;
import io.holdfast.manager.vms.NewVm;
import io.holdfast.manager.vms.VmRoutes;
import io.holdfast.manager.volumes.GuestConverter;
import io.holdfast.manager.volumes.Reception;
import io.holdfast.manager.volumes.VolumeNames;
import io.holdfast.manager.volumes.VolumeRoutes;
import io.holdfast.manager.volumes.VolumeWorks;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Imports from a vCenter or an ESXi host, and those that install drivers. They are for administrators, who choose where
 * the manager connects to, and whose disks virt-v2v opens.
 */
public final class ImportRoutes {
    private static final int MOST_RUNNING = 8;

    private final Directory directory;
    private final VolumeWorks works;
    private final DiskLook look;
    private final Reception reception;
    private final GuestConverter converter;
    private final Function<State, List<CpuBaseline.HostCpu>> cpus;
    private final Frame frame;

    public ImportRoutes(
            Frame frame,
            VolumeWorks works,
            DiskLook look,
            GuestConverter converter,
            Function<State, List<CpuBaseline.HostCpu>> cpus) {
        this.frame = frame;
        directory = frame.directory();
        this.works = works;
        this.look = look;
        this.converter = converter;
        reception = new Reception(converter.sessions());
        this.cpus = cpus;
    }

    /** Its operations. */
    public List<Route> routes() {
        return List.of(
                Route.post("/vsphere/vms/preview", ImportRoutes::vms),
                Route.post("/vsphere/rules/preview", this::rules),
                Route.get("/imports", this::list),
                Route.post("/imports", this::beginFromVsphere),
                Route.post("/imports/uploaded", this::beginUploaded),
                Route.post("/imports/drivers/preview", this::previewDrivers),
                Route.get("/imports/{import}", context -> Answers.json(context, view(find(context)))),
                Route.post("/imports/{import}/actions/cancel", this::cancel));
    }

    private static void vms(Context context) {
        Fields fields = Fields.of(context.body());
        VsphereLogin login = VsphereLogin.of(fields);
        String vm = fields.text("vm", "");
        fields.end();
        List<Api.VsphereVm> items = vm.isEmpty() ? VsphereVm.list(login) : List.of(new VsphereVm(login, vm).shown());
        Answers.json(context, new Api.ListVsphereVmsAnswer().items(items));
    }

    private void rules(Context context) {
        Fields fields = Fields.of(context.body());
        VsphereLogin login = VsphereLogin.of(fields);
        State state = cluster(fields).state();
        String from = fields.text("from", "");
        Map<String, String> renamed = new LinkedHashMap<>();
        for (Fields pair : fields.objects("names")) {
            renamed.put(pair.text("there"), pair.text("here"));
            pair.end();
        }
        fields.end();
        Locale language = Texts.language(context.header("Accept-Language"));
        List<Api.VsphereSetting> items = VsphereRules.preview(login, from, renamed, state, language);
        Answers.json(context, new Api.PreviewVsphereRulesAnswer().items(items));
    }

    private ClusterLoop cluster(Fields fields) {
        return directory.clusterOf(fields);
    }

    /** Everything that would keep the VM from being added is refused before the first byte is copied. */
    private void beginFromVsphere(Context context) {
        if (frame.writes().replayed(context)) {
            return;
        }
        Fields fields = Fields.of(context.body());
        VsphereLogin login = VsphereLogin.of(fields);
        ClusterLoop loop = cluster(fields);
        String vm = fields.text("vm");
        String name = fields.text("name", "");
        String datastore = Directory.datastoreIn(loop.state(), "datastore", fields.text("datastore"))
                .name();
        List<String> networks = fields.texts("networks");
        Volume virtioWin = virtioWin(fields, loop.state());
        String folder = fields.text("folder", "");
        boolean drivers = fields.flag("installDrivers", false) || virtioWin != null;
        fields.end();
        VsphereVm source = new VsphereVm(login, vm);
        Api.NewVm definition = source.definition(name, datastore, networks).folder(folder);
        State state = loop.state();
        NewVm asked = new NewVm(newId(), Fields.of(definition.toString()), state, cpus.apply(state)).imported();
        VmRoutes.refuse(loop, state, asked);
        List<Volume> volumes = List.copyOf(asked.made().keySet());
        GuestConverter.Order conversion = drivers ? conversion(state, asked.vm(), volumes, virtioWin) : null;
        begin(
                context,
                loop,
                new VmImport.Order(Doorkeeper.name(context), volumes, asked.copies(), asked.vm(), conversion),
                source);
    }

    private void beginUploaded(Context context) {
        if (frame.writes().replayed(context)) {
            return;
        }
        Fields fields = Fields.of(context.body());
        ClusterLoop loop = cluster(fields);
        State state = loop.state();
        Volume virtioWin = virtioWin(fields, state);
        NewVm asked = new NewVm(newId(), fields, state, cpus.apply(state)).imported();
        fields.end();
        List<Volume> volumes = asked.vm().guestDisks().stream()
                .map(disk -> uploaded(state, disk))
                .toList();
        if (volumes.isEmpty()) {
            throw ProblemException.about("disks", ProblemText.FIELD_REQUIRED, "disks");
        }
        VmRoutes.refuse(loop, state, asked);
        Vm vm = look.at(state, asked.vm(), asked.files());
        GuestConverter.Order conversion = conversion(state, vm, volumes, virtioWin);
        begin(
                context,
                loop,
                new VmImport.Order(Doorkeeper.name(context), volumes, asked.copies(), vm, conversion),
                null);
    }

    /** The import deletes the volume in the end, so it takes none that was made here. */
    private static Volume uploaded(State state, Disk disk) {
        return state.volumes().values().stream()
                .filter(volume -> volume.datastore().equals(disk.datastore())
                        && volume.file().equals(disk.volume()))
                .filter(volume ->
                        !disk.readOnly() && !volume.image() && !volume.sha256().isEmpty())
                .findFirst()
                .orElseThrow(() -> ProblemException.refused(
                        "import-not-uploaded",
                        "Disk " + disk.volume() + " is no uploaded, writable volume. Upload each disk, and name it.",
                        "磁盘 " + disk.volume() + " 不是已上传的可写卷。请先上传每块磁盘，再指定它们。"));
    }

    private static VmId newId() {
        return new VmId(UUID.randomUUID().toString());
    }

    private static @Nullable Volume virtioWin(Fields fields, State state) {
        return fields.has("virtioWin") ? Directory.volumeIn(state, "virtioWin", fields.text("virtioWin")) : null;
    }

    /** Refuses what would fail only after the copy. */
    private GuestConverter.Order conversion(State state, Vm vm, List<Volume> sources, @Nullable Volume virtioWin) {
        List<Volume> targets = new ArrayList<>();
        for (Volume source : sources) {
            Volume target = VolumeWorks.volume(
                    UUID.randomUUID().toString(),
                    source.datastore(),
                    VolumeNames.free(state, vm.name(), "v2v" + targets.size(), ""),
                    false,
                    VolumeRoutes.datastore(state, source).formatFor(DiskFormat.QCOW2),
                    source.sizeBytes());
            if (RequestPreview.refusal(state, new Request.AddVolume(target)) instanceof Rejected rejected) {
                throw ProblemException.of(rejected);
            }
            targets.add(target);
        }
        GuestConverter.Order order = new GuestConverter.Order(sources, targets, virtioWin);
        Host _ = converter.host(state, virtioWin != null, order.datastores(state));
        return order;
    }

    /** Lets a client ask before it uploads for hours. */
    private void previewDrivers(Context context) {
        Fields fields = Fields.of(context.body());
        State state = cluster(fields).state();
        Datastore datastore = Directory.datastoreIn(state, "datastore", fields.text("datastore"));
        boolean windows = virtioWin(fields, state) != null;
        fields.end();
        String host = converter.host(state, windows, datastore).name();
        Answers.json(context, new Api.PreviewDriversAnswer().host(host));
    }

    private synchronized void begin(
            Context context, ClusterLoop loop, VmImport.Order order, @Nullable VsphereVm source) {
        if (frame.writes().replayed(context)) {
            return; // It was sent twice at once.
        }
        Task.Subject vm = Task.Subject.of(order.vm());
        List<TaskStatus> running = all().stream().filter(each -> !each.over()).toList();
        if (running.stream().anyMatch(each -> each.task().subject().name().equals(vm.name()))) {
            throw ProblemException.about("name", ProblemText.NAME_TAKEN, vm.name());
        }
        if (running.size() >= MOST_RUNNING) {
            throw ProblemException.of(ProblemText.BUSY);
        }
        VmImport job = new VmImport(loop, order, reception, converter, volume -> works.removeFile(loop, volume));
        NewTask task = job.task(frame.tasks(), frame.workers(), source);
        Answer answer = new Answer(202, view(vm, job.progress()).toString());
        frame.writes()
                .submit(
                        context,
                        loop,
                        WriteRequest.of("Import", _ -> List.of(), _ -> answer).begins(_ -> task));
    }

    /** The latest under each name, oldest first. */
    private Collection<TaskStatus> all() {
        Map<String, TaskStatus> byName = new LinkedHashMap<>();
        frame.tasks()
                .list(task -> task.kind() == TaskKind.IMPORT)
                .forEach(each -> byName.putIfAbsent(each.task().subject().name(), each));
        return byName.values().stream()
                .sorted(Comparator.comparingLong(each -> each.task().startedMillis()))
                .toList();
    }

    private void list(Context context) {
        Answers.json(
                context,
                new Api.ListImportsAnswer()
                        .items(all().stream().map(ImportRoutes::view).toList()));
    }

    private void cancel(Context context) {
        TaskStatus found = find(context);
        if (found.cancellable()) {
            frame.tasks().cancel(found.task().id(), Doorkeeper.name(context));
        }
        Writes.answer(context, new Answer(202, view(found).toString()));
    }

    private TaskStatus find(Context context) {
        String name = context.pathParam("import");
        return all().stream()
                .filter(each -> each.task().subject().name().equals(name))
                .findFirst()
                .orElseThrow(() -> ProblemException.of(ProblemText.NOT_FOUND, "job", name));
    }

    private static Api.Import view(TaskStatus status) {
        return view(status.task().subject(), status.progress());
    }

    private static Api.Import view(Task.Subject vm, Progress progress) {
        Progress.Stage stage =
                progress.stage() == Progress.Stage.INTERRUPTED ? Progress.Stage.FAILED : progress.stage();
        Api.Import result = new Api.Import()
                .name(vm.name())
                .vmId(vm.id())
                .state(Texts.code(stage))
                .step(
                        progress.step() != null && progress.step().code().equals(TaskText.DRIVERS.code())
                                ? "drivers"
                                : "copy")
                .percent(Math.max(0, progress.percent()));
        Api.Text note = progress.note() == null ? null : progress.note().text();
        return result.warning(stage == Progress.Stage.DONE ? note : null)
                .failure(stage == Progress.Stage.FAILED ? note : null);
    }
}
