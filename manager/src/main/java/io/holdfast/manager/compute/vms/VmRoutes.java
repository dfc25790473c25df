package io.holdfast.manager.compute.vms;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.guests.Loans;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Shutdown;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.availability.moves.MoveTask;
import io.holdfast.manager.availability.readiness.AdmissionControl;
import io.holdfast.manager.compute.customization.Customizer;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.Page;
import io.holdfast.manager.frame.http.Rights;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.UnseenPartners;
import io.holdfast.manager.frame.http.WriteRequest;
import io.holdfast.manager.frame.http.Writes;
import io.holdfast.manager.frame.problem.InventoryProblem;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.store.AuditedRequest;
import io.holdfast.manager.frame.tasks.TaskText;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.frame.view.TuningFields;
import io.holdfast.manager.frame.view.VmSettings;
import io.holdfast.manager.frame.view.VmView;
import io.holdfast.manager.storage.volumes.RunChanges;
import io.holdfast.manager.storage.volumes.SnapshotWorks;
import io.holdfast.manager.storage.volumes.VolumeWorks;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Virtual machines. */
public final class VmRoutes {
    private final Clusters clusters;
    private final Directory directory;
    private final Writes writes;
    private final VmView view;
    private final DiskLook look;
    private final VolumeWorks works;
    private final RunChanges runs;
    private final CloneSnapshots clones;
    private final Customizer customizer;
    private final VmCreations creations;
    private final GuestStarts starts;
    private final AdmissionControl admission;
    private final LastPolicy lastPolicy;
    private final StaticAddresses addresses;
    /** Hears of each VM that a person has deleted. */
    private final Consumer<VmId> deleted;

    VmRoutes(
            Clusters clusters,
            Directory directory,
            Writes writes,
            VmView view,
            DiskLook look,
            LastPolicy lastPolicy,
            VolumeWorks works,
            AdmissionControl admission,
            RunChanges runs,
            Customizer customizer,
            CloneSnapshots clones,
            VmCreations creations,
            GuestStarts starts,
            Consumer<VmId> deleted) {
        this.deleted = deleted;
        this.creations = creations;
        this.starts = starts;
        this.customizer = customizer;
        this.clones = clones;
        this.runs = runs;
        this.admission = admission;
        this.works = works;
        this.clusters = clusters;
        this.directory = directory;
        this.writes = writes;
        this.view = view;
        this.look = look;
        this.lastPolicy = lastPolicy;
        addresses = new StaticAddresses(view.samples(), customizer::unfinished, customizer::withLinks);
    }

    /** Its operations. */
    public List<Route> routes() {
        return List.of(
                Route.get("/vms", this::list),
                Route.post("/vms", context -> creations.serve(context, id -> create(context, id))),
                Route.post("/vms/preview", this::preview),
                Route.get("/vms/{vm}", this::show),
                Route.patch("/vms/{vm}", this::change),
                Route.delete("/vms/{vm}", this::remove),
                Route.get("/vms/{vm}/deletion", this::previewRemoval),
                Route.post("/vms/{vm}/actions/start", this::start),
                Route.post("/vms/{vm}/actions/stop", this::stop),
                Route.post("/vms/{vm}/actions/disc", this::disc),
                Route.post("/vms/{vm}/actions/move", this::move));
    }

    private void list(Context context) {
        VmFilter filter = new VmFilter(context, directory, clusters.states());
        Page page = new Page(context);
        for (State state : Directory.asked(context, clusters, directory)) {
            boolean all = filter.takesAll(state);
            int left = state.vms().size();
            for (Vm vm : state.vms().values()) {
                if (all && page.skips(left--)) {
                    break;
                }
                if (filter.takes(state, vm)) {
                    page.offer(state, vm.id().value(), vm.name(), vm.title(), () -> shown(state, vm));
                }
            }
        }
        Answers.json(context, page.json());
    }

    private void show(Context context) {
        var found = directory.vm(context.pathParam("vm"));
        State state = found.loop().state();
        Api.Vm vm = new Api.Vm(shown(state, found.thing()));
        long started = vm.state().equals("running")
                ? starts.wallMillis(state, found.thing().id())
                : 0;
        Answers.json(context, started == 0 ? vm : vm.since(Texts.instant(started)));
    }

    private ObjectNode shown(State state, Vm vm) {
        return UnseenPartners.hide(Rights.present(), state, view.vm(state, vm));
    }

    private void create(Context context, VmId id) {
        Fields fields = Fields.of(context.body());
        ClusterLoop loop = directory.clusterOf(fields, "folder");
        NewVm asked = new NewVm(id, fields, loop.state(), clusters.states());
        boolean mayBeTaken = fields.flag(StaticAddresses.OVERRIDE, false);
        fields.end();
        if (mayBeTaken) {
            add(context, loop, asked);
        } else {
            addresses.claim(clusters::states, asked.withLinks(), () -> add(context, loop, asked));
        }
    }

    private void add(Context context, ClusterLoop loop, NewVm asked) {
        VmId id = asked.vm().id();
        creations.finishLeftovers(context, loop, asked);
        Request.AddSnapshot snapshot = asked.snapshot();
        if (snapshot != null && !loop.state().snapshots().containsKey(snapshot.id())) {
            directory.operations().requireBesideBackup(loop.state(), VmOperation.CLONE, snapshot.vm());
        }
        refuse(loop, snapshot == null ? loop.state() : CloneSnapshots.after(loop.state(), snapshot), asked);
        works.requireRoom(loop.state(), asked.copies());
        Vm seen = look.at(loop.state(), asked.vm(), asked.files());
        // Only now the sizes of its disks are known.
        loop.previewLimits(List.of(new Request.AddVm(seen)));
        // The entry of the audit must go with the VM itself, not with what is stored ahead of it.
        Vm vm = AuditedRequest.aside(() -> {
            Vm keyed = asked.needsKey() ? asked.useKey(works.keys().create(id.value()), seen) : seen;
            customizer.expect(id, asked.customization());
            return keyed;
        });
        List<Words> warnings = asked.warnings(customizer::unfinished);
        if (snapshot == null) {
            creations.add(context, loop, vm, asked, warnings);
        } else {
            SnapshotWorks.Store store = (cause, request) -> writes.carryOut(context, loop, cause, request);
            clones.with(loop, store, snapshot, () -> {
                List<Words> all = new ArrayList<>(warnings);
                if (SnapshotWorks.freezeFailed(loop.state(), snapshot.id())) {
                    all.add(VmText.GUEST_NOT_FROZEN.of());
                }
                creations.add(context, loop, vm, asked, all);
            });
        }
    }

    /** Lets a client ask before it uploads disks for hours. */
    private void preview(Context context) {
        Fields fields = Fields.of(context.body());
        ClusterLoop loop = directory.clusterOf(fields, "folder");
        State state = loop.state();
        NewVm asked = new NewVm(new VmId(UUID.randomUUID().toString()), fields, state, clusters.states());
        boolean mayBeTaken = fields.flag(StaticAddresses.OVERRIDE, false);
        fields.end();
        if (!mayBeTaken) {
            addresses.requireFree(clusters.states(), asked.withLinks());
        }
        if (asked.needsKey()) {
            works.keys().requireReady();
        }
        Request.AddSnapshot snapshot = asked.snapshot();
        refuse(loop, snapshot == null ? state : CloneSnapshots.after(state, snapshot), asked);
        // An import uploads a disk for each of these names.
        List<String> volumes = asked.vm().guestDisks().stream()
                .filter(disk -> !disk.id().equals(NewVm.SEED) || !fields.has(CopySeed.FIELD))
                .map(disk -> volumeName(asked, disk))
                .toList();
        String firmware = asked.vm().firmwareDisk() instanceof Disk disk ? volumeName(asked, disk) : null;
        Answers.json(
                context,
                new Api.PreviewVmAnswer()
                        .name(asked.vm().name())
                        .volumes(volumes)
                        .firmwareVolume(firmware));
    }

    private static String volumeName(NewVm asked, Disk disk) {
        return Stream.concat(asked.made().keySet().stream(), asked.copies().stream())
                .filter(volume -> volume.is(disk))
                .map(Volume::name)
                .findFirst()
                .orElse(disk.volume());
    }

    /** Before anything is made: bad input changes nothing. */
    public static void refuse(ClusterLoop loop, State state, NewVm asked) {
        List<Request> requests = new ArrayList<>();
        asked.made().keySet().stream()
                .filter(volume -> !state.volumes().containsKey(volume.id()))
                .forEach(volume -> requests.add(new Request.AddVolume(volume)));
        asked.copies().forEach(volume -> requests.add(new Request.AddVolume(volume)));
        requests.add(new Request.AddVm(asked.vm()));
        for (Request request : requests) {
            Rejected rejected = RequestPreview.refusal(state, request);
            if (rejected != null) {
                throw ProblemException.of(rejected);
            }
        }
        loop.previewLimits(List.of(requests.getLast()));
    }

    /** What is asked for is read before the VM is known; it is applied to what the VM is when its turn comes. */
    private void change(Context context) {
        var found = directory.vm(context.pathParam("vm"));
        VmId id = found.thing().id();
        Fields fields = Fields.of(context.body());
        changed(fields, found.loop().state(), found.thing());
        String folder =
                fields.has("folder") ? Directory.destination(found.loop().state(), fields, "folder") : null;
        fields.end();
        Function<State, List<Request>> change = state -> {
            Vm present = state.vms().get(id);
            if (present == null) {
                return List.of();
            }
            Vm next = changed(fields, state, present);
            return List.of(new Request.ChangeVm(
                    folder == null ? next : next.but().folder(folder).build()));
        };
        Function<State, Api.Vm> result = state -> new Api.Vm(view.vm(state, present(state, id)))
                .warnings(lastPolicy.warnings(found.thing(), present(state, id)));
        if (!LiveTuning.concerns(fields, found.thing())) {
            writes.submit(
                    context,
                    found.loop(),
                    WriteRequest.of(
                            "ChangeVm",
                            change,
                            state -> new Answer(200, result.apply(state).toString())));
        } else if (!writes.replayed(context)) {
            Api.Vm warnings = new LiveTuning(context, found.loop(), writes, runs, admission)
                    .carryOut(fields, found.thing(), change);
            writes.submit(context, found.loop(), WriteRequest.of("VmTuned", _ -> List.of(), state -> {
                Api.Vm vm = result.apply(state);
                vm.setAll(warnings);
                return new Answer(200, vm.toString());
            }));
        }
    }

    private Vm changed(Fields fields, State state, Vm present) {
        Vm next = VmSettings.apply(fields, present.atNextStart())
                .but()
                .limits(TuningFields.OF_REQUEST.limits(fields, present.limits()))
                .build();
        VmSettings.checkPatience(state.cluster().settings(), present.ha(), next.ha());
        Fields hardware = fields.object("hardware");
        return hardware == null
                ? next
                : HardwareFields.withKnownDisks(
                        next.withHardware(HardwareFields.changed(hardware, next.hardware(), state)), next.hardware());
    }

    private void remove(Context context) {
        if (writes.replayed(context)) {
            return; // Repeated after a failover: it is gone because of this very request.
        }
        var found = directory.vm(context.pathParam("vm"));
        Vm vm = found.thing();
        boolean withDisks = Boolean.TRUE.equals(Page.flag(context, "disks"));
        if (!withDisks
                && !Rights.present().allows(found.loop().state())
                && !ownVolumes(found.loop().state(), vm.id()).isEmpty()) {
            throw ProblemException.about("disks", InventoryProblem.FOLDER_LEAVES_DISKS, vm.name());
        }
        boolean keepsFirmware = Objects.requireNonNullElseGet(
                Page.flag(context, "keepFirmware"),
                () -> leavesDiskOfTpm(found.loop().state(), vm, withDisks));
        if (keepsFirmware) {
            works.firmware().keep(context, found.loop(), vm);
        }
        List<Volume> given = new ArrayList<>();
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of(
                        "RemoveVm",
                        state -> {
                            List<Request> requests =
                                    new ArrayList<>(List.of(new Request.RemoveVm(vm.id(), keepsFirmware)));
                            if (withDisks) {
                                given.addAll(ownVolumes(state, vm.id()));
                            }
                            given.forEach(volume -> requests.add(new Request.DeleteVolume(volume.id())));
                            return requests;
                        },
                        state -> new Answer(204, "")));
        if (!found.loop().state().vms().containsKey(vm.id())) {
            deleted.accept(vm.id());
            starts.forget(vm.id());
        }
        if (!keepsFirmware) {
            works.firmware().remove(context, found.loop(), vm);
        }
        works.discard(context, found.loop(), given);
    }

    private void previewRemoval(Context context) {
        var found = directory.vm(context.pathParam("vm"));
        State state = found.loop().state();
        Vm vm = found.thing();
        List<Volume> own = ownVolumes(state, vm.id());
        List<Api.VmDeletion.DisksItem> disks = vm.guestDisks().stream()
                .map(disk -> new Api.VmDeletion.DisksItem()
                        .id(disk.id())
                        .volume(own.stream()
                                .filter(volume -> volume.is(disk))
                                .map(Volume::name)
                                .findFirst()
                                .orElse(null)))
                .toList();
        List<String> detached = detachedVolumes(state, vm)
                .filter(Rights.present().seenVolumes(state))
                .map(Volume::name)
                .sorted()
                .toList();
        Answers.json(context, new Api.VmDeletion().disks(disks).detached(detached));
    }

    /** Those that no VM has, and that were made for this one or are in its snapshots. A revert leaves such volumes. */
    private static Stream<Volume> detachedVolumes(State state, Vm vm) {
        Pattern made = Pattern.compile(Pattern.quote(vm.name()) + "-disk\\d+(-\\d+)?");
        List<Disk> former = state.snapshots().values().stream()
                .filter(snapshot -> snapshot.vm().equals(vm.id()))
                .flatMap(snapshot -> snapshot.disks().stream())
                .toList();
        return state.volumes().values().stream()
                .filter(volume ->
                        made.matcher(volume.name()).matches() || former.stream().anyMatch(volume::is))
                .filter(volume -> state.vms().values().stream()
                        .noneMatch(other -> other.disks().stream().anyMatch(volume::is)));
    }

    /** A disk that stays may open only with the keys in the TPM. */
    private static boolean leavesDiskOfTpm(State state, Vm vm, boolean withDisks) {
        // A role on a folder may leave no volume behind, so only a LUN or a plain file counts for it.
        Collection<Volume> notKept = !Rights.present().allows(state)
                ? state.volumes().values()
                : withDisks ? ownVolumes(state, vm.id()) : List.of();
        return vm.hardware().tpm()
                && vm.guestDisks().stream()
                        .anyMatch(disk -> !disk.readOnly() && notKept.stream().noneMatch(volume -> volume.is(disk)));
    }

    /** Those that it writes to, and its seed, unless another VM has them too. Its firmware is not among them. */
    private static List<Volume> ownVolumes(State state, VmId id) {
        Vm vm = state.vms().get(id);
        List<Disk> disks = vm == null
                ? List.of()
                : vm.guestDisks().stream()
                        .filter(disk -> !disk.readOnly() || disk.id().equals(NewVm.SEED))
                        .filter(disk -> Loans.findLender(state.vms().values(), disk) == null)
                        .toList();
        return state.volumes().values().stream()
                .filter(volume -> !volume.image() && disks.stream().anyMatch(volume::is))
                .filter(volume -> state.vms().values().stream()
                        .allMatch(other ->
                                other.id().equals(id) || other.disks().stream().noneMatch(volume::is)))
                .toList();
    }

    private void disc(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        var found = directory.vm(context.pathParam("vm"));
        VmId id = found.thing().id();
        Fields fields = Fields.of(context.body());
        boolean force = fields.flag("force", false);
        boolean second = fields.flag("drivers", false);
        Fields asked = fields.object("disc");
        Hardware.Disc disc =
                asked == null ? null : HardwareFields.disc(asked, found.loop().state());
        fields.end();
        runs.changeDisc(context, found.loop(), new RunChanges.Drive(id, second, force), disc);
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of("DiscChanged", state -> List.of(), state -> answer(state, id, 200)));
    }

    private void start(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        var found = directory.vm(context.pathParam("vm"));
        VmId id = found.thing().id();
        Fields fields = Fields.of(context.body());
        HostId host =
                fields.has("host") ? directory.host(fields.text("host")).thing().id() : null;
        boolean keepReserve = fields.flag("keepReserve", false);
        fields.end();
        Request start = host == null ? new Request.StartVm(id) : new Request.StartVmOn(id, host);
        writes.submit(
                context,
                found.loop(),
                keepReserve,
                WriteRequest.of("StartVm", _ -> List.of(start), state -> answer(state, id, 202))
                        .begins(state -> host == null ? StartTask.of(state, id) : StartTask.of(state, id, host)));
    }

    private void stop(Context context) {
        var found = directory.vm(context.pathParam("vm"));
        VmId id = found.thing().id();
        Fields fields = Fields.of(context.body());
        boolean force = fields.flag("force", false);
        boolean kill = fields.flag("kill", force || found.thing().ha().mayPowerOff());
        int grace = fields.integer("graceMillis", found.thing().ha().shutdownGraceMillis());
        String sequence = fields.text("sequence", "");
        if (sequence.length() > Shutdown.Sequence.MAX_ID_LENGTH) {
            throw ProblemException.said(
                    400, "sequence", TaskText.TOO_LONG.of("sequence", Shutdown.Sequence.MAX_ID_LENGTH));
        }
        fields.end();
        Restarts.requireStart(context, admission, found.loop().state(), found.thing());
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of(
                                "StopVm",
                                state -> List.of(new Request.StopVm(id, force, grace, kill, sequence)),
                                state -> answer(state, id, 202))
                        .begins(state -> ShutdownTask.of(state, id)));
    }

    private void move(Context context) {
        var found = directory.vm(context.pathParam("vm"));
        VmId id = found.thing().id();
        Fields fields = Fields.of(context.body());
        String named = fields.text("host");
        boolean live = fields.flag("live", true);
        fields.end();
        HostId host = directory.host(named).thing().id();
        Api.Text warning = MoveTargetRoutes.warning(found.loop().state(), id, host);
        writes.submit(
                context,
                found.loop(),
                WriteRequest.of(
                                "MoveVm",
                                state -> List.of(new Request.MoveVm(id, host, live)),
                                state -> new Answer(
                                        202,
                                        new Api.Vm(view.vm(state, present(state, id)))
                                                .warnings(warning == null ? null : List.of(warning))
                                                .toString()))
                        .begins(state -> MoveTask.of(state, id, host)));
    }

    private Answer answer(State state, VmId id, int status) {
        return answer(view, state, id, status);
    }

    /** A VM as it is after a write. */
    static Answer answer(VmView view, State state, VmId id, int status) {
        return new Answer(status, view.vm(state, present(state, id)).toString());
    }

    static Vm present(State state, VmId id) {
        Vm vm = state.vms().get(id);
        if (vm == null) {
            throw ProblemException.of(ProblemText.NOT_FOUND, "virtual machine", id.value());
        }
        return vm;
    }
}
