package io.holdfast.manager.protection.backups;

import io.holdfast.api.Api;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.backup.BackupHistory;
import io.holdfast.core.backup.JobKind;
import io.holdfast.core.backup.Lineage;
import io.holdfast.core.backup.Repository;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.inventory.Boot;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.availability.readiness.AdmissionControl;
import io.holdfast.manager.compute.vmdefinition.Inheritance;
import io.holdfast.manager.compute.vmdefinition.VmDefinition;
import io.holdfast.manager.compute.vms.MacPool;
import io.holdfast.manager.compute.vms.StaticAddresses;
import io.holdfast.manager.compute.vms.VmText;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.Doorkeeper;
import io.holdfast.manager.frame.http.Rights;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.SecretVolumes;
import io.holdfast.manager.frame.http.VmOperations;
import io.holdfast.manager.frame.http.WriteRequest;
import io.holdfast.manager.frame.http.Writes;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.view.DisplayNames;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.frame.view.References;
import io.holdfast.manager.storage.volumes.CopyRoom;
import io.holdfast.manager.storage.volumes.VolumeTask;
import io.holdfast.manager.storage.volumes.VolumeWorks;
import io.holdfast.protocol.agent.StoredBackup;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes, lists, restores, tests and deletes backups of VMs. */
public record BackupRoutes(
        Directory directory,
        Writes writes,
        AdmissionControl admission,
        BackupTasks tasks,
        AskedJobs asked,
        VolumeWorks works,
        StaticAddresses addresses) {
    private static final String BACKUP = "/backup-repositories/{repository}/backups/{backup}";

    /** Its operations. */
    public List<Route> routes() {
        return List.of(
                Route.post("/vms/{vm}/backups", this::create),
                Route.get("/backup-repositories/{repository}/backups", this::list),
                Route.post("/backup-repositories/{repository}/actions/prune", this::prune),
                Route.post("/backup-repositories/{repository}/actions/check", this::check),
                Route.post(BACKUP + "/actions/restore", this::restore),
                Route.post(BACKUP + "/actions/test", this::test),
                Route.post(BACKUP + "/actions/delete", this::delete),
                Route.get("/backup-jobs", this::jobs),
                Route.get("/backup-jobs/{job}", context -> Answers.json(context, job(context))),
                Route.delete("/backup-jobs/{job}", this::cancel));
    }

    Repository repository(Context context) {
        return tasks.records().repository(context.pathParam("repository"));
    }

    /** A program may name a backup by its job, whose id is the backup's unless a new leader has repeated it. */
    String backupId(Context context) {
        String id = BackupSettingsRoutes.formed(
                "backup", context.pathParam("backup"), "[0-9a-f-]{24,36}", "6f9619ff-8b86-4d01-b42d-00c04fc964ff");
        return tasks.queue()
                .task(id)
                .map(job -> BackupJob.backupId(id, job.task().references()))
                .orElse(id);
    }

    /** Names the backup of a request's path for people: by its VM and its time. A host reads the repository for it. */
    public String title(Context context) {
        StoredBackup backup = stored(context);
        return backup.getVmName() + " " + Instant.ofEpochSecond(backup.getTakenWallMillis() / 1000);
    }

    private StoredBackup stored(Context context) {
        String id = backupId(context);
        return tasks
                .client()
                .ask(
                        repository(context),
                        list -> list.all(backup -> backup.getBackupId().equals(id)))
                .stream()
                .findFirst()
                .orElseThrow(() -> ProblemException.of(ProblemText.NOT_FOUND, "backup", id));
    }

    private void jobs(Context context) {
        Locale language = BackupText.language(context);
        Map<String, Api.BackupJob> all = new LinkedHashMap<>();
        tasks.queue().all().forEach(job -> all.put(job.id, job.view(language)));
        tasks.queue()
                .tasks()
                .forEach(status -> all.computeIfAbsent(status.task().id(), _ -> BackupJob.view(status, language)));
        BackupSettingsRoutes.items(
                context,
                all.values().stream()
                        .sorted(Comparator.comparing((Api.BackupJob job) -> job.queuedAt())
                                .reversed()));
    }

    private Api.BackupJob job(Context context) {
        String id = context.pathParam("job");
        Locale language = BackupText.language(context);
        return tasks.queue()
                .find(id)
                .map(job -> job.view(language))
                .or(() -> tasks.queue().task(id).map(status -> BackupJob.view(status, language)))
                .orElseThrow(() -> ProblemException.of(ProblemText.NOT_FOUND, "job", id));
    }

    ClusterLoop cluster(Fields fields) {
        return directory.clusterOf(fields);
    }

    /** The job begins when its task is stored, together with the answer and the entry of the audit. */
    void begin(Context context, BackupJob job, Object... arguments) {
        BackupJob _ = job.askedWith(Stream.of(arguments).map(String::valueOf).toList());
        Answer answer = new Answer(202, job.view(Locale.ENGLISH).toString());
        submit(
                context,
                WriteRequest.of("BackupJob", _ -> List.of(), _ -> answer)
                        .begins(state -> tasks.queue().asked(job, () -> asked.run(job), state.epoch())));
    }

    private void submit(Context context, WriteRequest write) {
        writes.submit(context, tasks.clusters().all().iterator().next(), write);
    }

    private void create(Context context) {
        var found = directory.vm(context.pathParam("vm"));
        VmOperations.require(found.loop().state(), VmOperation.BACKUP, found.thing());
        Fields fields = Fields.of(context.body());
        Repository repository = tasks.records().repository(fields.text("repository"));
        boolean full = fields.flag("full", false);
        fields.end();
        BackupJob job = new BackupJob(JobKind.BACKUP, repository, found.thing());
        begin(context, job, found.loop().cluster().value(), full);
    }

    private void cancel(Context context) {
        String id = job(context).id();
        submit(context, WriteRequest.of("BackupJob", _ -> List.of(), _ -> new Answer(204, "")));
        tasks.queue().cancel(id, Doorkeeper.name(context));
    }

    private void list(Context context) {
        String vm = context.queryParam("vm");
        Repository repository = repository(context);
        List<Vm> living = tasks.vms();
        List<StoredBackup> all =
                tasks
                        .client()
                        .ask(repository, list -> vm == null ? list.all(_ -> true) : list.ofVm(vm, living))
                        .stream()
                        .filter(backup -> !SiteBackups.isOne(backup))
                        .toList();
        BackupHistory history = tasks.history(repository, all);
        long readBefore = new RepositoryChecks(tasks).of(repository).wholeBefore();
        Predicate<BackupHistory.Backup> wanted = vm == null ? backup -> true : history.of(vm, living);
        Map<String, Vm> present =
                living.stream().collect(Collectors.toMap(Lineage::of, each -> each, (one, other) -> one));
        BackupSettingsRoutes.items(
                context,
                IntStream.range(0, all.size())
                        .filter(index -> wanted.test(history.newestFirst().get(index)))
                        .mapToObj(index -> {
                            BackupHistory.Backup backup = history.newestFirst().get(index);
                            Vm now = present.get(backup.lineage());
                            return view(all.get(index))
                                    .verified(backup.verified())
                                    .readBack(!backup.damaged() && backup.takenMillis() < readBefore)
                                    .lineage(backup.lineage())
                                    .presentName(now == null ? "" : now.name())
                                    .presentDisplayName(now == null ? "" : now.title());
                        }));
    }

    private static Api.VmBackup view(StoredBackup backup) {
        return new Api.VmBackup()
                .id(backup.getBackupId())
                .takenAt(Texts.instant(backup.getTakenWallMillis()))
                .policy(backup.getPolicy())
                .frozen(backup.getFrozen())
                .incremental(backup.getIncremental())
                .damaged(backup.getDamaged())
                .encrypted(backup.getEncrypted())
                .readBytes(backup.getReadBytes())
                .vm(References.of(backup.getVmId(), backup.getVmName()))
                .disks(backup.getDisksList().stream()
                        .map(disk -> new Api.VmBackup.DisksItem()
                                .id(disk.getDiskId())
                                .sizeBytes(disk.getSizeBytes()))
                        .toList());
    }

    private Repository deletable(Context context) {
        Repository repository = repository(context);
        Fields.of(context.body()).end();
        if (repository.appendOnly()) {
            throw ProblemException.of(ProblemText.BACKUP_APPEND_ONLY, repository.name());
        }
        return repository;
    }

    private void prune(Context context) {
        BackupJob job = new BackupJob(JobKind.PRUNE, deletable(context), null);
        begin(context, job);
    }

    private void check(Context context) {
        BackupJob job = new BackupJob(JobKind.CHECK, repository(context), null);
        Fields fields = Fields.of(context.body());
        boolean repair = fields.flag("repair", true);
        fields.end();
        begin(context, job, repair);
    }

    private void delete(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        Repository repository = deletable(context);
        String id = backupId(context);
        tasks.requireNotRestored(repository, id);
        if (!tasks.client()
                .ask(repository, list -> list.any(backup -> backup.getBackupId().equals(id)))) {
            throw ProblemException.of(ProblemText.NOT_FOUND, "backup", id);
        }
        BackupJob job = new BackupJob(JobKind.PRUNE, repository, null);
        begin(context, job, id);
    }

    private void test(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        Repository repository = repository(context);
        Fields fields = Fields.of(context.body());
        ClusterLoop loop = cluster(fields);
        fields.end();
        StoredBackup backup = stored(context);
        Task.Subject vm = new Task.Subject("vm", backup.getVmId(), backup.getVmName());
        begin(
                context,
                new BackupJob(JobKind.TEST, repository, null, vm),
                loop.cluster().value(),
                backup.getBackupId());
    }

    private void restore(Context context) {
        if (writes.replayed(context)) {
            return;
        }
        Repository repository = repository(context);
        Fields fields = Fields.of(context.body());
        ClusterLoop loop = cluster(fields);
        String displayName = DisplayNames.read(fields, "");
        String wished = displayName.isEmpty()
                ? fields.text("name", "")
                : DisplayNames.name(
                        fields, "vm", Writes.id(context), tasks.vms().stream().map(Vm::name));
        String folder = fields.has("folder") ? Directory.destination(loop.state(), fields, "folder") : null;
        String disk = SecretVolumes.refuseInBackup(fields.text("disk", ""));
        String datastore = fields.text("datastore", "");
        String network = fields.text("network", "");
        boolean disconnected = fields.flag("disconnected", false);
        boolean unverified = fields.flag("unverified", false);
        boolean atOnce = fields.flag("startAtOnce", false);
        fields.end();
        if (atOnce && !disk.isEmpty()) {
            throw ProblemException.about("disk", ProblemText.RESTORE_AT_ONCE);
        }
        VmDefinition definition = tasks.client().definition(repository, backupId(context), unverified);
        String name = wished.isEmpty() ? definition.name() : wished;
        Function<String, Datastore> target = former -> target(loop.state(), datastore.isEmpty() ? former : datastore);
        Api.RestoreVmBackupAnswer answer = new Api.RestoreVmBackupAnswer();
        List<Request> asStored;
        NewSeed seed = null;
        List<Words> warnings = new ArrayList<>();
        if (disk.isEmpty()) {
            VmId id = Lineage.ofRestored(
                    Writes.id(context), definition.vmId(), name.equals(definition.name()), tasks.vms());
            VmDefinition.Restored restored = definition.vm(loop.state(), id, name, target);
            if (!restored.vm().boot().equals(Boot.FROM_DISK)) {
                // A kernel is any file of a host, and the guest can read it.
                Rights.present().requireAdministrator("boot");
            }
            Vm linked = connected(restored.vm(), definition.name(), network, disconnected);
            boolean reseeded = linked.usesCloudInit() && !macs(linked).equals(macs(restored.vm()));
            // A new seed replaces the static address by DHCP. Every other guest comes up with it.
            Vm former = reseeded ? linked.withOrigin(linked.origin().withAddress("")) : linked;
            if (addresses.findOwner(tasks.clusters().states(), former) instanceof String owner) {
                former = connected(restored.vm(), definition.name(), network, true);
                warnings.add(
                        BackupText.RESTORED_UNLINKED.of(name, linked.origin().address(), owner));
            }
            Vm vm = former.but()
                    .displayName(displayName.isEmpty() ? former.displayName() : displayName)
                    .folder(folder == null ? former.folder() : folder)
                    .build();
            asStored = atOnce
                    ? restored.atOnce().requests(vm.withRequested(RequestedState.STARTED))
                    : restored.requests(vm);
            if (!vm.folder().isEmpty() && Rights.present().folders().get().find(loop.state(), vm.folder()) == null) {
                warnings.add(BackupText.FOLDER.of(name));
            }
            if (name.equals(definition.name()) && !macs(vm).equals(macs(restored.vm()))) {
                warnings.add(BackupText.NEW_MAC.of(name));
            }
            if (reseeded) {
                seed = NewSeed.replaceIn(loop.state(), asStored);
            }
            CopyRoom.require(loop.state(), restored.volumes(), definition.dataBytes());
            answer.vm(References.of(restored.vm().id().value(), name));
        } else {
            asStored = List.of(new Request.AddVolume(definition.disk(Writes.id(context), name, disk, target)));
        }
        List<Request> requests = seed == null ? asStored : seed.requests();
        List<Volume> made = requests.stream()
                .flatMap(request ->
                        request instanceof Request.AddVolume(Volume volume) ? Stream.of(volume) : Stream.empty())
                .toList();
        answer.volumes(made.stream()
                .map(volume -> References.of(volume.id().value(), volume.name()))
                .toList());
        Task.Subject subject = requests.getLast() instanceof Request.AddVm(Vm vm)
                ? Task.Subject.of(vm)
                : Task.Subject.of(made.getFirst());
        // The switches are read when the request has its turn, so that no change of them is overwritten.
        List<Inheritance> inherited = new ArrayList<>();
        Function<State, List<Request>> all = state -> {
            if (requests.getLast() instanceof Request.AddVm(Vm vm)) {
                inherited.add(new Inheritance(state, definition, vm, !unverified));
            }
            return Stream.concat(inherited.stream().flatMap(one -> one.requests().stream()), requests.stream())
                    .toList();
        };
        Function<State, Answer> render = state -> {
            inherited.forEach(one -> warnings.addAll(0, one.warnings(state)));
            return new Answer(
                    202,
                    answer.warnings(warnings.stream().map(Words::text).toList()).toString());
        };
        Runnable store = () -> writes.submit(
                context,
                loop,
                WriteRequest.of("Restore", all, render)
                        .begins(_ -> VolumeTask.of(TaskKind.RESTORE, subject, repository.name(), made)));
        Runnable admitted = atOnce && requests.getLast() instanceof Request.AddVm add
                ? () -> admission.admit(loop, add.vm(), add, warning -> store.run())
                : store;
        if (seed == null) {
            admitted.run();
        } else {
            warnings.add(VmText.NEW_SEED.of(name));
            seed.makeBefore(admitted, works, works.store(context, loop), loop);
        }
    }

    private static List<String> macs(Vm vm) {
        return vm.nics().stream().map(Nic::mac).toList();
    }

    private static Datastore target(State state, String name) {
        Datastore datastore = Directory.datastoreIn(state, "datastore", name);
        if (datastore.location() instanceof Datastore.Location.Iscsi) {
            throw ProblemException.about("datastore", ProblemText.RESTORE_TARGET);
        }
        return datastore;
    }

    /** Under its own name a VM keeps the addresses that are free. */
    private Vm connected(Vm vm, String formerName, String network, boolean disconnected) {
        MacPool macs = new MacPool(tasks.clusters().states());
        List<Nic> nics = new ArrayList<>();
        for (Nic nic : vm.nics()) {
            String mac =
                    vm.name().equals(formerName) && macs.take(nic.mac()) ? nic.mac() : macs.next(vm.id(), nics.size());
            nics.add(new Nic(
                    network.isEmpty() ? nic.network() : network, mac, nic.connected() && !disconnected, nic.model()));
        }
        // A passed card would reach the original's network.
        Vm apart = disconnected || !network.isEmpty()
                ? vm.withHardware(vm.hardware().withPassthrough(List.of()))
                : vm;
        boolean uuidTaken = tasks.clusters().states().stream()
                .flatMap(state -> state.vms().values().stream())
                .anyMatch(other -> other.guestUuid().equals(vm.biosUuid()));
        return apart.withNics(nics).withBiosUuid(uuidTaken ? "" : vm.biosUuid());
    }
}
