package io.holdfast.manager.interchange.vsphere;

import io.holdfast.api.Api;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.compute.vms.DiskLook;
import io.holdfast.manager.compute.vms.NewVm;
import io.holdfast.manager.compute.vms.VmRoutes;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.Doorkeeper;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.SecretVolumes;
import io.holdfast.manager.frame.http.WriteRequest;
import io.holdfast.manager.frame.http.Writes;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.tasks.Progress;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.tasks.TaskStatus;
import io.holdfast.manager.frame.tasks.TaskText;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.storage.volumes.GuestConverter;
import io.javalin.http.Context;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Imports from a vCenter or an ESXi host, and those that install drivers. They are for administrators, who choose where
 * the manager connects to, and whose disks virt-v2v opens.
 */
final class ImportRoutes {
    private static final Map<String, String> STEPS = Map.of(
            TaskText.DRIVERS.code(),
            "drivers",
            TaskText.SOURCE_STOPS.code(),
            "shutdown",
            TaskText.COPYING_BEHIND.code(),
            "copy-behind");

    private final Frame frame;
    private final Directory directory;
    private final Imports imports;
    private final ImportPlans plans;

    ImportRoutes(Imports imports, ImportPlans plans) {
        this.imports = imports;
        this.plans = plans;
        frame = plans.parts().frame();
        directory = frame.directory();
    }

    /** Its operations. */
    List<Route> routes() {
        return List.of(
                Route.post("/vsphere/vms/preview", this::vms),
                Route.post("/vsphere/rules/preview", this::rules),
                Route.get("/imports", this::list),
                Route.post("/imports", this::beginFromVsphere),
                Route.post("/imports/uploaded", this::beginUploaded),
                Route.post("/imports/drivers/preview", this::previewDrivers),
                Route.get("/imports/{import}", context -> Answers.json(context, view(find(context)))),
                Route.post("/imports/{import}/actions/cancel", this::cancel),
                Route.post("/imports/{import}/actions/resume", this::resume));
    }

    private void vms(Context context) throws InterruptedException {
        Fields fields = Fields.of(context.body());
        VsphereLogin login = VsphereLogin.of(fields);
        String vm = fields.text("vm", "");
        ImportOrder.Release release = release(fields);
        boolean estimates = fields.flag("estimate", false);
        boolean mayRun = fields.flag("mayRun", false);
        Target target = fields.has("datastore") ? new Target(fields) : null;
        fields.end();
        try (VsphereInventory inventory = new VsphereInventory(login)) {
            if (vm.isEmpty()) {
                Answers.json(context, new Api.ListVsphereVmsAnswer().items(inventory.items()));
                return;
            }
            VsphereVm source = inventory.vm(vm);
            // Without a target a wave may yet copy it in full, so the server need not serve parts of its files.
            boolean parts = target != null && release == ImportOrder.Release.SHUT_DOWN;
            Preflight preflight = new Preflight(inventory.client());
            List<Words> notes =
                    mayRun ? preflight.preview(source, release, parts) : preflight.pass(source, release, parts);
            if (target != null) {
                plans.parts().records().signIns().allow(login);
                StoredLogin stored = StoredLogin.of(login, inventory.client().certificate(), frame.box());
                imports.requireFree(target.order(context, source, stored, release, true));
            }
            Api.VsphereVm shown = source.shown().notes(Preflight.texts(notes));
            if (estimates) {
                shown.estimate(new CopyEstimate(inventory.client(), frame.workers()).of(List.of(source)));
            }
            Answers.json(context, new Api.ListVsphereVmsAnswer().items(List.of(shown)));
        }
    }

    private static ImportOrder.Release release(Fields fields) {
        return fields.flag("startAtOnce", false) ? ImportOrder.Release.SHUT_DOWN : ImportOrder.Release.OFF;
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
    private void beginFromVsphere(Context context) throws InterruptedException {
        if (frame.writes().replayed(context)) {
            return;
        }
        Fields fields = Fields.of(context.body());
        VsphereLogin login = VsphereLogin.of(fields);
        String vm = fields.text("vm");
        ImportOrder.Release release = release(fields);
        Target target = new Target(fields);
        fields.end();
        try (VsphereInventory inventory = new VsphereInventory(login)) {
            VsphereVm source = inventory.vm(vm);
            List<Words> notes =
                    new Preflight(inventory.client()).pass(source, release, release == ImportOrder.Release.SHUT_DOWN);
            plans.parts().records().signIns().allow(login);
            StoredLogin stored = StoredLogin.of(login, inventory.client().certificate(), frame.box());
            begin(context, target.loop, target.order(context, source, stored, release, false), notes);
        }
    }

    /** What a VM of vSphere is to become here. */
    private final class Target {
        private final ClusterLoop loop;
        private final String name;
        private final String datastore;
        private final List<String> networks;
        private final @Nullable Volume virtioWin;
        private final String folder;
        private final boolean drivers;
        private final boolean encrypted;
        private final String diskBus;
        private final String nicModel;

        Target(Fields fields) {
            loop = cluster(fields);
            name = fields.text("name", "");
            datastore = Directory.datastoreIn(loop.state(), "datastore", fields.text("datastore"))
                    .name();
            networks = fields.texts("networks");
            virtioWin = virtioWin(fields, loop.state());
            folder = fields.text("folder", "");
            drivers = fields.flag("installDrivers", false) || virtioWin != null;
            encrypted = fields.flag("encrypted", false);
            diskBus = fields.text("diskBus", "");
            nicModel = fields.text("nicModel", "");
        }

        /** A preview changes nothing. */
        ImportOrder order(
                Context context, VsphereVm source, StoredLogin login, ImportOrder.Release release, boolean preview)
                throws InterruptedException {
            if (!source.shared().isEmpty()) {
                throw VsphereText.SHARED_NEEDS_WAVE.asDiskKind(
                        source.name(), source.group().names());
            }
            boolean atOnce = release == ImportOrder.Release.SHUT_DOWN;
            Api.NewVm definition = source.definition(name, _ -> datastore, networks)
                    .folder(folder)
                    .encrypted(encrypted ? true : null);
            State state = loop.state();
            ImportOrder order = plans.order(
                    loop,
                    state,
                    source.original(login),
                    ImportPlans.withDevices(definition, diskBus, nicModel),
                    new ImportPlans.Way(
                            Doorkeeper.name(context), release, atOnce, atOnce, drivers, virtioWin, preview));
            if (atOnce) {
                plans.requireStart(state, Map.of(order, source));
            }
            return order;
        }
    }

    private void beginUploaded(Context context) {
        if (frame.writes().replayed(context)) {
            return;
        }
        Fields fields = Fields.of(context.body());
        ClusterLoop loop = cluster(fields);
        State state = loop.state();
        Volume virtioWin = virtioWin(fields, state);
        NewVm asked = plans.read(fields, state);
        fields.end();
        List<Volume> volumes = asked.vm().guestDisks().stream()
                .map(disk -> uploaded(state, disk))
                .toList();
        if (volumes.isEmpty()) {
            throw ProblemException.about("disks", ProblemText.FIELD_REQUIRED, "disks");
        }
        VmRoutes.refuse(loop, state, asked);
        Vm vm = new DiskLook(frame.calls()).at(state, asked.vm(), asked.files());
        GuestConverter.Order conversion = plans.conversion(state, vm, volumes, virtioWin);
        begin(
                context,
                loop,
                new ImportOrder(
                        UUID.randomUUID().toString(),
                        loop.cluster(),
                        Doorkeeper.name(context),
                        frame.wallMillis(),
                        volumes,
                        asked.copies(),
                        vm,
                        conversion,
                        null,
                        ImportOrder.Release.OFF,
                        false),
                List.of());
    }

    /** The import deletes the volume in the end, so it takes none that was made here. */
    private static Volume uploaded(State state, Disk disk) {
        return state.volumes().values().stream()
                .filter(volume -> volume.datastore().equals(disk.datastore())
                        && volume.file().equals(disk.volume()))
                .filter(volume ->
                        !disk.readOnly() && !volume.image() && !volume.sha256().isEmpty())
                .findFirst()
                .orElseThrow(() -> VsphereText.refusing(
                        VsphereText.NOT_UPLOADED.of(disk.volume()).withCode("import-not-uploaded")));
    }

    private static @Nullable Volume virtioWin(Fields fields, State state) {
        return fields.has("virtioWin")
                ? SecretVolumes.refuse(
                        state, "virtioWin", Directory.volumeIn(state, "virtioWin", fields.text("virtioWin")))
                : null;
    }

    /** Lets a client ask before it uploads for hours. */
    private void previewDrivers(Context context) {
        Fields fields = Fields.of(context.body());
        State state = cluster(fields).state();
        Datastore datastore = Directory.datastoreIn(state, "datastore", fields.text("datastore"));
        boolean windows = virtioWin(fields, state) != null;
        fields.end();
        var answer = new Api.PreviewDriversAnswer();
        var host =
                plans.parts().converter().host(state, windows, why -> answer.warnings(List.of(why.text())), datastore);
        Answers.json(context, answer.host(host.name()));
    }

    private synchronized void begin(Context context, ClusterLoop loop, ImportOrder order, List<Words> notes) {
        if (frame.writes().replayed(context)) {
            return; // It was sent twice at once.
        }
        imports.requireFree(order);
        if (!order.atOnce() && imports.busy()) {
            throw ProblemException.of(ProblemText.BUSY);
        }
        imports.begin(loop, order, (task, progress) -> {
            Api.Import begun = view(task.subject(), progress).notes(notes.isEmpty() ? null : Preflight.texts(notes));
            Answer answer = new Answer(202, begun.toString());
            frame.writes()
                    .submit(
                            context,
                            loop,
                            WriteRequest.of("Import", _ -> List.of(), _ -> answer)
                                    .begins(_ -> task));
        });
    }

    /** For an import that is held up by its login, or by a start of its original. */
    private void resume(Context context) {
        TaskStatus found = find(context);
        Fields fields = Fields.of(context.body());
        VsphereLogin login = fields.has("url") ? VsphereLogin.of(fields) : null;
        boolean vouched = fields.flag("unchanged", false);
        fields.end();
        ImportRecords records = plans.parts().records();
        ImportOrder order = records.order(found.task().id())
                .filter(each -> each.original() != null)
                .orElseThrow(() ->
                        VsphereText.NOT_WATCHED.refusal(found.task().subject().name()));
        Original proven = login == null ? order.source() : proven(login, order.source(), vouched);
        records.change(order.id(), now -> {
            Original placed = login == null ? now : now.at(proven.datacenterPath(), proven.disks());
            return placed.with(vouched ? Original.Trust.VOUCHED_FOR : now.trust());
        });
        if (login != null) {
            records.replace(order.source().login(), proven.login());
        }
        records.signIns().allow(proven.login().open(frame.box()));
        imports.nudge();
        Writes.answer(context, new Answer(202, view(found).toString()));
    }

    /** Another server could have another VM under the same id. A person may vouch for disks that have new UUIDs. */
    private Original proven(VsphereLogin login, Original original, boolean vouched) {
        try (VsphereInventory inventory = new VsphereInventory(login)) {
            VsphereInventory.Listed listed = inventory.find(original.id());
            VsphereDisks now = new VsphereDisks(inventory
                    .client()
                    .object(VsphereVm.TYPE, listed.id(), VsphereDisks.PROPERTIES.toArray(String[]::new)));
            boolean known = original.disks().stream().allMatch(disk -> now.find(disk) != null);
            if (!known
                    && !(vouched
                            && listed.name().equals(original.name())
                            && sizes(now.flat()).equals(sizes(original.disks())))) {
                throw VsphereText.OTHER_DISKS.refusal(original.name());
            }
            return original.with(StoredLogin.of(login, inventory.client().certificate(), frame.box()))
                    .at(inventory.datacenterPath(listed), known ? now.followed(original.disks()) : now.flat());
        }
    }

    private static List<Long> sizes(List<VsphereVm.FlatDisk> disks) {
        return disks.stream().map(VsphereVm.FlatDisk::sizeBytes).toList();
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
        // An import has fewer states than its task, and its clients wait only while it runs.
        Progress.Stage stage = switch (progress.stage()) {
            case WAITING -> Progress.Stage.RUNNING;
            case INTERRUPTED -> Progress.Stage.FAILED;
            case RUNNING, DONE, FAILED, CANCELLED -> progress.stage();
        };
        Api.Import result = new Api.Import()
                .name(vm.name())
                .vmId(vm.id())
                .state(Texts.code(stage))
                .step(STEPS.getOrDefault(
                        progress.step() == null ? "" : progress.step().code(), "copy"))
                .percent(Math.max(0, progress.percent()));
        Api.Text note = progress.note() == null ? null : progress.note().text();
        return result.warning(stage == Progress.Stage.DONE ? note : null)
                .failure(stage == Progress.Stage.FAILED ? note : null)
                .note(stage == Progress.Stage.RUNNING || stage == Progress.Stage.CANCELLED ? note : null);
    }
}
