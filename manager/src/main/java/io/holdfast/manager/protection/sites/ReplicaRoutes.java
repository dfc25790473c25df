package io.holdfast.manager.protection.sites;

import io.holdfast.api.Api;
import io.holdfast.core.State;
import io.holdfast.core.decision.request.ReplicaGuard;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.WriteRequest;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.tasks.Progress;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.tasks.Tasks;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.frame.work.Jobs;
import io.holdfast.manager.protection.backups.RecoveryPlanJson;
import io.holdfast.manager.protection.sites.retention.Retention;
import io.holdfast.manager.protection.sites.seeds.ReplicaSeeds;
import io.holdfast.manager.storage.volumes.VolumeTask;
import io.holdfast.manager.storage.volumes.VolumeWorks;
import io.holdfast.protocol.agent.PointEdit;
import io.holdfast.protocol.agent.ReceiverStatus;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists replicas, and takes the orders to recover one and to keep or delete its points. */
final class ReplicaRoutes {
    static final String RECOVER = "/vms/{vm}/actions/recover";

    private static final Duration LOOK = Duration.ofMillis(200);
    private static final Duration CONFIRMATION = Duration.ofSeconds(60);

    private final Sites sites;
    private final Map<String, Progress> shown = new ConcurrentHashMap<>();

    private final ReplicaSeeds seeds;

    private ReplicaRoutes(Sites sites, ReplicaSeeds seeds) {
        this.seeds = seeds;
        this.sites = sites;
    }

    static void add(Sites sites, Reports reports, ReplicaSeeds seeds, VolumeWorks works) {
        ReplicaRoutes routes = new ReplicaRoutes(sites, seeds);
        Tasks tasks = sites.frame().tasks();
        Jobs<String> jobs = sites.frame().workers().jobs("replica-recovery");
        tasks.follow(
                TaskKind.REPLICA_RECOVERY,
                (task, _) -> routes.shown.getOrDefault(task.id(), Progress.RUNNING.cancellableIf(true)));
        tasks.drive(
                TaskKind.REPLICA_RECOVERY,
                task -> jobs.begin(task.id(), () -> {
                    try {
                        new ReplicaRecovery(sites, works, task)
                                .drive(reports, progress -> routes.shown.put(task.id(), progress));
                    } finally {
                        routes.shown.remove(task.id());
                    }
                }));
        sites.frame()
                .serve(List.of(
                        Route.get("/replicas", routes::list),
                        Route.post(RECOVER, routes::order),
                        Route.post("/vms/{vm}/actions/seed", routes::seed),
                        Route.post("/vms/{vm}/points", routes::namePoint),
                        Route.delete("/vms/{vm}/points/{point}", routes::deletePoint),
                        Route.get("/replica-retention", routes::retention),
                        Route.patch("/replica-retention", routes::changeRetention)));
    }

    private void list(Context context) {
        sites.records().current();
        Answers.json(
                context,
                new Api.ListReplicasAnswer()
                        .items(Directory.asked(
                                        context,
                                        sites.frame().clusters(),
                                        sites.frame().directory())
                                .stream()
                                .flatMap(state -> state.stored().replicated().values().stream())
                                .filter(Vm::onStandby)
                                .sorted(Comparator.comparing(Vm::name))
                                .map(this::view)
                                .toList()));
    }

    private Api.Replica view(Vm vm) {
        ReceiverStatus status = sites.sights().receiver(vm);
        return new Api.Replica()
                .allSince(ReplicaPoints.allSince(sites, vm))
                .history(
                        status.hasHistory()
                                ? new Api.Replica.History()
                                        .points(status.getHistory().getPoints())
                                        .sizeBytes(status.getHistory().getSizeBytes())
                                        .budgetBytes(sites.retention().get().budgetOf(vm))
                                : null)
                .id(vm.id().value())
                .name(vm.name())
                .plan(sites.plan(vm.part().plan()) instanceof Plan plan ? plan.name() : "")
                .site(ReplicaRecovery.peer(sites, vm))
                .whole(!ReplicaGuard.torn(vm)
                        || !ReplicaPoints.newestOrUnsent(sites, vm).isEmpty())
                .kept(kept(vm))
                .points(ReplicaPoints.known(sites, vm).stream()
                        .flatMap(point -> Stream.ofNullable(Texts.instant(point.wallMillis())))
                        .distinct()
                        .toList());
    }

    private List<Api.KeptPoint> kept(Vm vm) {
        ReceiverStatus status = sites.sights().receiver(vm);
        Map<String, String> names = ReplicaPoints.names(sites, vm);
        return status.getPort() != 0
                ? Sights.kept(status).stream().map(ReplicaRoutes::pointView).toList()
                : ReplicaPoints.known(sites, vm).stream()
                        .filter(point -> !point.byInstant())
                        .map(point -> new Api.KeptPoint()
                                .id(point.id())
                                .at(Texts.instant(point.wallMillis()))
                                .name(names.getOrDefault(point.id(), "")))
                        .toList();
    }

    private static Api.KeptPoint pointView(ReplicaPoint point) {
        return new Api.KeptPoint()
                .id(point.getId())
                .at(Texts.instant(point.getCutWallMillis()))
                .name(point.getName());
    }

    private void retention(Context context) {
        Retention now = sites.retention().get();
        Answers.json(
                context,
                new Api.ReplicaRetention()
                        .hours(now.hours())
                        .days(now.days())
                        .minutes(now.minutes())
                        .budgetBytes(now.budgetBytes()));
    }

    private void changeRetention(Context context) {
        sites.retention().set(sites.retention().get().changedBy(Fields.of(context.body())));
        retention(context);
    }

    private Vm receiving(Context context) {
        Directory.Found<Vm> found = sites.frame().directory().vm(context.pathParam("vm"));
        Vm vm = found.thing();
        if (!vm.onStandby()) {
            throw SiteText.NO_REPLICA.refusal(vm.name());
        }
        if (vm.part().role() != Replica.Role.RECEIVING
                || sites.sights().receiver(vm).getPort() == 0) {
            throw SiteText.NOT_RECEIVING.refusal(vm.name());
        }

        return vm;
    }

    private static Optional<ReplicaPoint> find(
            ReceiverStatus status, Function<ReplicaPoint, String> field, String value) {
        return Sights.kept(status).stream()
                .filter(point -> field.apply(point).equals(value))
                .findFirst();
    }

    private void namePoint(Context context) throws InterruptedException {
        Vm vm = receiving(context);
        Fields fields = Fields.of(context.body());
        String name = fields.text("name");
        String id = fields.text("point", "");
        fields.end();
        RecoveryPlanJson.require(name.matches("[A-Za-z][A-Za-z0-9._-]{0,30}"), "name", "before-patch");
        ReceiverStatus status = sites.sights().receiver(vm);
        ReplicaPoint point = find(
                        status,
                        ReplicaPoint::getId,
                        id.isEmpty() ? status.getPoint().getId() : id)
                .orElse(ReplicaPoint.getDefaultInstance());
        if (!status.hasPoint() || (!id.isEmpty() && point.getTag().isEmpty())) {
            throw SiteText.POINT_UNKNOWN.refusal(vm.name());
        }
        if (find(status, ReplicaPoint::getName, name).isPresent()) {
            throw SiteText.POINT_NAME_TAKEN.refusal(vm.name(), name);
        }
        if (!point.getName().isEmpty()) {
            throw SiteText.POINT_NAMED.refusal(vm.name(), point.getName());
        }
        if (ReplicaPoints.names(sites, vm).size() >= Retention.MOST_NAMED) {
            throw SiteText.MANY_NAMED.refusal(vm.name(), Retention.MOST_NAMED);
        }
        PointEdit.Builder edit = PointEdit.newBuilder().setName(name).setTag(id.isEmpty() ? "" : point.getTag());
        ReceiverStatus after =
                carryOut(vm, edit, now -> find(now, ReplicaPoint::getName, name).isPresent());
        Answers.json(context, pointView(find(after, ReplicaPoint::getName, name).orElseThrow()));
    }

    /** The newest point can only lose its name. */
    private void deletePoint(Context context) throws InterruptedException {
        Vm vm = receiving(context);
        ReceiverStatus status = sites.sights().receiver(vm);
        ReplicaPoint point = find(status, ReplicaPoint::getId, context.pathParam("point"))
                .orElseThrow(() -> SiteText.refusalWith(404, SiteText.POINT_UNKNOWN.of(vm.name())));
        boolean newest = point.getId().equals(status.getPoint().getId());
        boolean held = status.getKeptList().stream()
                .anyMatch(its -> its.getId().equals(point.getId()) && its.getHoldersCount() > 0);
        if (held || (newest && point.getName().isEmpty())) {
            throw SiteText.POINT_IN_USE.refusal(vm.name());
        }
        var _ = carryOut(
                vm,
                PointEdit.newBuilder().setTag(point.getTag()),
                now -> find(now, ReplicaPoint::getTag, point.getTag())
                        .map(its -> newest && its.getName().isEmpty())
                        .orElse(true));
        context.status(204);
    }

    /** An edit is not stored: done much later, it would name another point than the person has meant. */
    private ReceiverStatus carryOut(Vm vm, PointEdit.Builder edit, Predicate<ReceiverStatus> done)
            throws InterruptedException {
        if (sites.sights().edits.putIfAbsent(vm.id(), edit.build()) != null) {
            throw SiteText.POINTS_BUSY.refusal(vm.name());
        }
        try {
            for (long looks = CONFIRMATION.dividedBy(LOOK); looks > 0 && sites.leads(); looks--) {
                sites.frame().workers().sleep(LOOK);
                ReceiverStatus now = sites.sights().receiver(vm);
                if (now.hasPoint() && done.test(now)) {
                    return now;
                }
            }
            throw SiteText.POINT_UNCONFIRMED.refusal(vm.name());
        } finally {
            sites.sights().edits.remove(vm.id());
        }
    }

    private void order(Context context) {
        if (sites.frame().writes().replayed(context)) {
            return;
        }
        Directory.Found<Vm> found = sites.frame().directory().vm(context.pathParam("vm"));
        Vm vm = found.thing();
        Fields fields = Fields.of(context.body());
        ReplicaRecovery.Order order = new ReplicaRecovery.Order(
                RecoveryPlanJson.before(fields),
                fields.text("newName", ""),
                fields.flag("withoutProof", false),
                fields.flag("start", false));
        fields.end();
        RecoveryPlanJson.require(order.newName().matches("|[A-Za-z0-9][A-Za-z0-9._-]{0,62}"), "newName", "db1-friday");
        sites.records().current();
        ReplicaRecovery.requirePossible(sites, found.loop().state(), vm, order);
        if (sites.recovering().contains(vm.id())) {
            throw SiteText.RECOVERING.refusal(vm.name());
        }
        Answer answer = new Answer(202, view(vm).toString());
        sites.frame()
                .writes()
                .submit(
                        context,
                        found.loop(),
                        WriteRequest.of("RecoverReplica", _ -> List.of(), _ -> answer)
                                .begins(_ -> order.task(vm)));
    }

    private void seed(Context context) {
        if (sites.frame().writes().replayed(context)) {
            return;
        }
        Directory.Found<Vm> found = sites.frame().directory().vm(context.pathParam("vm"));
        Vm vm = awaitsSeed(found.loop().state(), found.thing()) ? found.thing() : receiving(context);
        Plan plan = Optional.ofNullable(sites.plan(vm.part().plan()))
                .orElseThrow(() -> SiteText.NOT_RECEIVING.refusal(vm.name()));
        Fields fields = Fields.of(context.body());
        String repository = fields.text("repository");
        String backup = fields.text("backup");
        fields.end();
        requireBlank(plan.state(), vm);
        Map<String, Volume> volumes = seeds.volumes(plan.state(), vm, plan.excluded(vm), repository, backup);
        if (volumes.isEmpty()) {
            throw SiteText.OTHER_BACKUP.refusal(vm.name());
        }
        Answer answer = new Answer(202, view(vm).toString());
        List<Volume> made = List.copyOf(volumes.values());
        sites.frame()
                .writes()
                .submit(
                        context,
                        plan.loop(),
                        WriteRequest.of(
                                        "SeedReplica",
                                        state -> {
                                            requireBlank(state, vm);
                                            return ReplicaSeeds.requests(vm, volumes);
                                        },
                                        _ -> answer)
                                .begins(_ -> VolumeTask.of(
                                        TaskKind.RESTORE, Task.Subject.of(made.getFirst()), repository, made)));
    }

    /** No receiver runs meanwhile that could tell of its points. */
    private static boolean awaitsSeed(State state, Vm vm) {
        return vm.onStandby()
                && vm.part().role() == Replica.Role.RECEIVING
                && state.volumes().values().stream().anyMatch(volume -> volume.restore() != null && volume.usedBy(vm));
    }

    /** A seed deletes its volumes. A former primary may have no point, but has its unsent writes in a snapshot. */
    private void requireBlank(State state, Vm vm) {
        if (sites.sights().receiver(vm).hasPoint()
                || state.snapshots().values().stream()
                        .anyMatch(snapshot -> snapshot.vm().equals(vm.id()))) {
            throw SiteText.NEEDS_NO_SEED.refusal(vm.name());
        }
    }
}
