package io.holdfast.manager.protection.backups;

import com.google.protobuf.ByteString;
import io.holdfast.api.Api;
import io.holdfast.core.State;
import io.holdfast.core.decision.operations.VmCondition;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.guests.Loans;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.commit.Commits;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.Doorkeeper;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.VmOperations;
import io.holdfast.manager.frame.http.Writes;
import io.holdfast.manager.frame.link.AgentCommands;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.tasks.NewTask;
import io.holdfast.manager.frame.tasks.Progress;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.tasks.TaskText;
import io.holdfast.manager.frame.tasks.Tasks;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.security.pki.OneTimeTls;
import io.holdfast.protocol.agent.ExportDisks;
import io.holdfast.protocol.agent.ExportedDisks;
import io.javalin.http.Context;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Changed blocks for other backup products. Nothing is stored but the task: an export ends with its leader. */
public final class DiskExportRoutes {
    /** A guest agent may take 70 s to freeze, and the command line gives up after 120 s. */
    private static final long ANSWER_SECONDS = 100;

    private final Frame frame;
    private final HostJobs jobs;
    /** The last one of each VM. */
    private final Map<VmId, DiskExport> exports = new ConcurrentHashMap<>();

    private DiskExportRoutes(Frame frame) {
        this.frame = frame;
        jobs = new HostJobs(frame.calls(), frame.workers());
    }

    public static DiskExportRoutes add(Frame frame) {
        DiskExportRoutes routes = new DiskExportRoutes(frame);
        frame.serve(List.of(
                Route.post("/vms/{vm}/disk-exports", routes::open),
                Route.post("/vms/{vm}/disk-exports/{checkpoint}/actions/close", routes::close)));
        return routes;
    }

    /** The VMs whose export a live move would end. */
    public Set<VmId> beingRead() {
        return exports.entrySet().stream()
                .filter(each -> !each.getValue().ended.isDone())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private void open(Context context) throws IOException, GeneralSecurityException, InterruptedException {
        var found = frame.directory().vm(context.pathParam("vm"));
        Fields fields = Fields.of(context.body());
        String client = name(fields, "client", fields.text("client"));
        String since = fields.has("since") ? name(fields, "since", fields.text("since")) : "";
        boolean decrypt = fields.flag("decrypt", false);
        fields.end();
        Vm vm = found.thing();
        State state = found.loop().state();
        Placement placement = state.placements().get(vm.id());
        // An open export is refused in begin, with its checkpoint.
        Set<VmCondition> work = frame.directory().operations().workOn(vm);
        VmOperations.require(
                state, VmOperation.DISK_EXPORT, vm, work.contains(VmCondition.IN_DISK_EXPORT) ? Set.of() : work);
        if (vm.encrypted() && !decrypt) {
            throw refusal("encrypted", BackupText.EXPORT_ENCRYPTED.of(vm.name()));
        }
        List<Disk> disks = Loans.withoutBorrowed(state.vms().values(), vm).guestDisks().stream()
                .filter(disk -> !disk.readOnly())
                .toList();
        if (placement == null || disks.isEmpty()) {
            throw refusal("not-running", BackupText.EXPORT_NOT_RUNNING.of(vm.name()));
        }
        Host host = Objects.requireNonNull(state.hosts().get(placement.host()));
        OneTimeTls tls = OneTimeTls.issue(host.managementAddress(), () -> Instant.ofEpochMilli(frame.wallMillis()));
        ExportDisks.Builder asked = ExportDisks.newBuilder()
                .setVmId(vm.id().value())
                .setRun(placement.run())
                .addAllDisks(disks.stream().map(AgentCommands::disk).toList())
                .setClient(client)
                .setSince(since)
                .setAddress(host.managementAddress())
                .setAuthority(ByteString.copyFrom(OneTimeTls.der(tls.authority())))
                .setCertificate(ByteString.copyFrom(OneTimeTls.der(tls.server().certificate())))
                .setKey(ByteString.copyFrom(OneTimeTls.der(tls.server().key())));
        DiskExport export = begin(context, found, host, asked);
        Answer answer =
                new Answer(201, view(export, host, served(export, vm), tls).toString());
        Writes.answer(context, Tasks.naming(answer, export.checkpoint));
    }

    private static String name(Fields fields, String field, String given) {
        if (!given.matches("[A-Za-z0-9._-]{1,64}")) {
            throw ProblemException.about(
                    fields.path(field), ProblemText.FIELD_VALUE, field, given, "[A-Za-z0-9._-]{1,64}");
        }
        return given;
    }

    private DiskExport begin(Context context, Directory.Found<Vm> found, Host host, ExportDisks.Builder asked) {
        Vm vm = found.thing();
        DiskExport export = new DiskExport();
        DiskExport present = exports.merge(vm.id(), export, (former, next) -> former.ended.isDone() ? next : former);
        if (!present.equals(export)) {
            throw refusal("open", BackupText.EXPORT_OPEN.of(vm.name(), present.checkpoint));
        }
        Runnable start = () -> frame.workers().once("disk-export", () -> {
            Progress end = Progress.failed(TaskText.FAILED.of());
            try {
                end = export.serve(jobs, found.loop(), host, asked);
            } finally {
                export.ended.complete(end);
                boolean _ = frame.tasks().end(export.checkpoint, end);
            }
        });
        NewTask task = NewTask.of(TaskKind.DISK_EXPORT, Task.Subject.of(vm), asked.getClient());
        String _ = frame.tasks()
                .begin(
                        task.runBy(export.checkpoint, export, start),
                        Doorkeeper.name(context),
                        found.loop().cluster());
        return export;
    }

    private static ExportedDisks served(DiskExport export, Vm vm) throws InterruptedException {
        await(CompletableFuture.anyOf(export.served, export.ended), export, vm);
        if (export.ended.isDone()) {
            throw failed(vm, export.ended.join().note());
        }
        return export.served.join();
    }

    private static void await(CompletableFuture<?> step, DiskExport export, Vm vm) throws InterruptedException {
        try {
            step.get(ANSWER_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException silent) {
            export.cancel(Commits.HOLDFAST);
            throw failed(vm, BackupText.NO_ANSWER.of(ANSWER_SECONDS));
        }
    }

    private static Api.DiskExport view(DiskExport export, Host host, ExportedDisks served, OneTimeTls tls) {
        String address = host.managementAddress();
        String server = "nbds://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + served.getPort();
        return new Api.DiskExport()
                .checkpoint(export.checkpoint)
                .frozen(served.getFrozen())
                .disks(served.getDisksList().stream()
                        .map(disk -> new Api.ExportedDisk()
                                .id(disk.getDiskId())
                                .sizeBytes(disk.getSizeBytes())
                                .uri(server + "/" + disk.getDiskId())
                                .changes(disk.getChanges().isEmpty() ? null : disk.getChanges()))
                        .toList())
                .authority(tls.authority())
                .certificate(tls.client().certificate())
                .key(tls.client().key());
    }

    private void close(Context context) throws InterruptedException {
        Vm vm = frame.directory().vm(context.pathParam("vm")).thing();
        DiskExport export = exports.get(vm.id());
        if (export == null || !export.checkpoint.equals(context.pathParam("checkpoint"))) {
            throw failed(vm, BackupText.EXPORT_UNKNOWN.of());
        }
        export.close();
        await(export.ended, export, vm);
        if (export.ended.join().stage() != Progress.Stage.DONE) {
            throw failed(vm, export.ended.join().note());
        }
        Writes.answer(context, new Answer(204, ""));
    }

    private static ProblemException failed(Vm vm, @Nullable Words why) {
        return refusal(
                "failed",
                BackupText.EXPORT_FAILED.of(vm.name(), Objects.requireNonNullElse(why, TaskText.FAILED.of())));
    }

    private static ProblemException refusal(String code, Words words) {
        return ProblemException.refused("disk-export-" + code, words.english(), words.chinese());
    }
}
