package io.holdfast.manager.compute.customization;

import io.holdfast.api.Api;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Message;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import io.holdfast.manager.compute.customization.Customization.Stage;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.commit.Commits;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.http.Answers;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.records.RecordKind;
import io.holdfast.manager.frame.records.Records;
import io.holdfast.manager.frame.store.Ledger;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.tasks.TaskStatus;
import io.holdfast.manager.frame.work.Jobs;
import io.holdfast.manager.frame.work.StandingAlarms;
import io.holdfast.manager.storage.volumes.RunChanges;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.ProbeGuest;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sees each stored customization through, under any leader. Only the VM's own run writes to its disks: Linux runs a
 * script of its guest agent, and Windows reads an ISO, which is deleted afterwards.
 */
public final class Customizer {
    private static final Logger LOG = LoggerFactory.getLogger(Customizer.class);
    private static final RecordKind<Customization> KIND = new RecordKind<>("guest-customization", Customization.class);
    /** As the agent tells it for a {@code ProbeGuest}. */
    private static final Pattern EXIT_CODE = Pattern.compile("has ended with (-?\\d{1,9})$");

    private static final Duration SCRIPT_LIMIT = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofSeconds(3);
    /** The record is stored before its VM, which may first wait for a snapshot. */
    private static final Duration CREATION = Duration.ofHours(6);

    private static final Duration SUCCESS_SHOWN = Duration.ofHours(1);

    private final Frame frame;
    private final RunChanges runs;
    private final Records records;
    private final StandingAlarms alarms;
    /** One at a time on each host, whose probes of services share the way to the guest agents. */
    private final Jobs<HostId> scripts;

    private final Jobs<VmId> removals;
    private final Jobs<VmId> disconnections;
    private final Map<VmId, Watch> watches = new ConcurrentHashMap<>();

    /** What this process has seen of a VM. */
    private static final class Watch {
        private volatile long nextTryNanos;
        /** Only the worker's thread writes it. Null: it does not run. */
        private volatile @Nullable Long runsSinceNanos;

        private volatile String lastAnswer = "";

        Watch(long nowNanos) {
            nextTryNanos = nowNanos;
        }
    }

    private Customizer(Frame frame, RunChanges runs) {
        this.frame = frame;
        this.runs = runs;
        records = new Records(frame.ledger(), frame.leadership()::epoch, List.of(KIND));
        alarms = frame.alarms().standing();
        scripts = frame.workers().jobs("guest-customization");
        removals = frame.workers().jobs("answer-file-removal");
        disconnections = frame.workers().jobs("reverted-guest-links");
    }

    public static Customizer add(Frame frame, RunChanges runs) {
        Customizer customizer = new Customizer(frame, runs);
        frame.workers().every("customizations", Duration.ofSeconds(1), customizer::look);
        frame.serve(List.of(
                Route.get("/vms/{vm}/customization", customizer::show),
                Route.delete("/vms/{vm}/customization", customizer::dismiss)));
        return customizer;
    }

    /** Call it before the VM is stored. Null takes back what a refused request with the same key has asked for. */
    public synchronized void expect(VmId vm, @Nullable Customization wanted) {
        if (wanted != null || find(vm).isPresent()) {
            records.store(List.of(
                    KIND.row(vm.value(), wanted == null ? null : wanted.at(Stage.WAITING, frame.wallMillis(), null))));
        }
    }

    /** For other features. It reads the database. */
    public static boolean unfinished(Ledger ledger, VmId vm) {
        return KIND.read(ledger).get(vm.value()) instanceof Customization stored && stored.unfinished();
    }

    public boolean unfinished(VmId vm) {
        return find(vm).filter(Customization::unfinished).isPresent();
    }

    /** This VM with the links that it has after its customization. */
    public Vm withLinks(Vm vm) {
        return find(vm.id())
                .filter(Customization::unfinished)
                .map(wanted -> wanted.withLinks(vm))
                .orElse(vm);
    }

    private Optional<Customization> find(VmId vm) {
        return records.current().find(KIND, vm.value());
    }

    private synchronized void change(VmId vm, UnaryOperator<Customization> change) {
        find(vm).ifPresent(present -> records.store(List.of(KIND.row(vm.value(), change.apply(present)))));
    }

    private void end(VmId vm, @Nullable Words failure) {
        Stage end = failure == null ? Stage.DONE : Stage.FAILED;
        change(vm, now -> now.stage() == Stage.WAITING ? now.at(end, frame.wallMillis(), failure) : now);
    }

    private void look() {
        List<ClusterLoop> loops = List.copyOf(frame.clusters().all());
        Set<String> alarmed = new HashSet<>();
        if (loops.isEmpty() || !loops.stream().allMatch(loop -> loop.state().leading())) {
            watches.clear();
        } else {
            Map<String, Customization> all = records.current().all(KIND);
            List<TaskStatus> reverts =
                    all.isEmpty() ? List.of() : frame.tasks().list(task -> task.kind() == TaskKind.REVERT);
            all.forEach((id, wanted) -> {
                VmId vm = new VmId(id);
                ClusterLoop home = frame.clusters().statesByLoop().entrySet().stream()
                        .filter(cluster -> cluster.getValue().vms().containsKey(vm))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(null);
                if (home == null) {
                    orphan(loops, vm, wanted);
                } else if (home.state().vms().get(vm) instanceof Vm present
                        && look(home, present, wanted, reverts) instanceof Words trouble) {
                    alarmed.add(id);
                    alarms.raise(Message.ALARM_GUEST_CUSTOMIZATION, id, List.of(present.name(), trouble.asArgument()));
                }
            });
        }
        alarms.clearExcept(alarmed);
    }

    private void orphan(List<ClusterLoop> loops, VmId vm, Customization wanted) {
        if (wanted.stage() == Stage.WAITING && !watches.containsKey(vm) && !older(wanted, CREATION)) {
            return;
        }
        ClusterLoop holding = loops.stream()
                .filter(loop -> wanted.iso() != null && loop.state().volumes().containsKey(wanted.iso()))
                .findFirst()
                .orElse(null);
        if (holding == null) {
            forget(vm);
        } else {
            removeIso(holding, vm, wanted);
        }
    }

    private void forget(VmId vm) {
        expect(vm, null);
        watches.remove(vm);
    }

    /** Takes the next step, and gives what an alarm must say; null: nothing. */
    private @Nullable Words look(ClusterLoop loop, Vm vm, Customization wanted, List<TaskStatus> reverts) {
        Watch watch = watch(vm.id());
        if (wanted.stage() == Stage.WAITING) {
            advance(loop.state(), vm, wanted, watch);
        } else if (wanted.iso() != null) {
            removeIso(loop, vm.id(), wanted);
        } else if (wanted.stage() == Stage.DISMISSED) {
            forget(vm.id());
        } else if (wanted.stage() == Stage.DONE) {
            followReverts(loop.state(), vm.id(), wanted, reverts);
        }
        return trouble(wanted, watch);
    }

    /**
     * A success is kept while a revert can undo it. The script for Linux does nothing where its work is still there.
     */
    private void followReverts(State state, VmId vm, Customization done, List<TaskStatus> reverts) {
        List<TaskStatus> undoing = reverts.stream()
                .filter(revert -> undoes(state, revert.task(), vm, done))
                .toList();
        if (undoing.stream().anyMatch(TaskStatus::over)) {
            if (state.vms().get(vm) instanceof Vm reverted
                    && !done.heldAdapters(reverted, true).isEmpty()) {
                disconnect(vm, done);
                return;
            }
            Customization next = done.windows()
                    ? done.at(Stage.FAILED, frame.wallMillis(), CustomizationText.REVERTED.of())
                    : done.at(Stage.WAITING, frame.wallMillis(), null);
            watches.remove(vm);
            change(vm, now -> now.equals(done) ? next : now);
        } else if (undoing.isEmpty()
                && older(done, SUCCESS_SHOWN)
                && state.snapshots().values().stream()
                        .noneMatch(each -> each.vm().equals(vm) && precedes(each, done))) {
            forget(vm);
        }
    }

    /** The guest boots with the addresses of its original again. */
    private void disconnect(VmId vm, Customization done) {
        disconnections.begin(vm, () -> {
            try {
                setLinks(vm, done, false);
            } catch (ProblemException later) {
                LOG.info("The adapters of {} are disconnected later: {}", vm, later.getMessage());
            }
        });
    }

    /** A task that a wrong clock has dated ahead would undo each success again. */
    private boolean undoes(State state, Task revert, VmId vm, Customization done) {
        return revert.subject().id().equals(vm.value())
                && revert.startedMillis() > done.sinceMillis()
                && revert.startedMillis() <= frame.wallMillis()
                && mayPrecede(state, vm, revert.detail(), done);
    }

    /** A task that has ended keeps only the title of its snapshot, which may be deleted by now. */
    private static boolean mayPrecede(State state, VmId vm, String title, Customization done) {
        return state.snapshots().values().stream()
                .filter(each -> each.vm().equals(vm) && each.title().equals(title))
                .min(Snapshot.IN_ORDER)
                .map(oldest -> precedes(oldest, done))
                .orElse(true);
    }

    private static boolean precedes(Snapshot snapshot, Customization done) {
        return snapshot.takenWallMillis() <= done.sinceMillis();
    }

    private void advance(State state, Vm vm, Customization wanted, Watch watch) {
        GuestRun run = GuestRun.of(state, vm.id());
        if (run == null) {
            watch.runsSinceNanos = null;
        } else if (watch.runsSinceNanos == null) {
            watch.runsSinceNanos = frame.workers().nanos();
        }
        if (wanted.windows() && trouble(wanted, watch) instanceof Words overdue) {
            // Its passwords must not stay in the drive for ever.
            end(vm.id(), overdue);
        } else if (run != null && (run.hasGuestAgent() || awaitsLinksToJoin(vm, wanted, watch)) && due(watch)) {
            scripts.begin(run.host().id(), () -> {
                try {
                    if (run.hasGuestAgent()) {
                        runScript(state, vm, wanted, run, watch);
                    }
                    if (awaitsLinksToJoin(vm, wanted, watch)
                            && find(vm.id()).filter(wanted::equals).isPresent()) {
                        setLinks(vm.id(), wanted, true);
                    }
                } catch (ProblemException later) {
                    watch.lastAnswer = String.valueOf(later.getMessage());
                } finally {
                    pause(watch);
                }
            });
        }
    }

    private boolean awaitsLinksToJoin(Vm vm, Customization wanted, Watch watch) {
        return watch.runsSinceNanos instanceof Long since
                && Deadlines.needsLinks(wanted, Duration.ofNanos(frame.workers().nanos() - since))
                && !wanted.heldAdapters(vm, false).isEmpty();
    }

    private void runScript(State state, Vm vm, Customization wanted, GuestRun run, Watch watch) {
        ProbeGuest.Builder script = ProbeGuest.newBuilder()
                .setVmId(vm.id().value())
                .setRun(run.number())
                .setTimeoutMillis((int) SCRIPT_LIMIT.toMillis())
                .addAllCommand(GuestScript.command(vm, wanted));
        CommandResult answer = frame.calls()
                .answer(state, run.host(), Command.newBuilder().setProbeGuest(script), SCRIPT_LIMIT.plusSeconds(10));
        if (answer != null && answer.getOutcome() == Outcome.DONE) {
            if (wanted.heldAdapters(vm, false).isEmpty()) {
                end(vm.id(), null);
                return;
            }
            // The script's next run brings the new settings into use, and checks them.
            setLinks(vm.id(), wanted, true);
            return;
        }
        watch.lastAnswer = String.valueOf(frame.calls().failure(answer));
        Matcher code = EXIT_CODE.matcher(watch.lastAnswer);
        if (code.find() && GuestScript.failure(wanted, Integer.parseInt(code.group(1))) instanceof Words failure) {
            if (wanted.windows() && Integer.parseInt(code.group(1)) == GuestScript.NOT_GENERALIZED) {
                setLinks(vm.id(), wanted, false);
            }
            end(vm.id(), failure);
        }
    }

    private void setLinks(VmId id, Customization wanted, boolean connected) {
        for (ClusterLoop loop : frame.clusters().all()) {
            if (loop.state().vms().get(id) instanceof Vm vm) {
                wanted.heldAdapters(vm, !connected).forEach(nic -> runs.setLink(loop, id, nic.mac(), connected));
            }
        }
    }

    /** A Linux guest that is late is still customized when its guest agent answers. */
    private @Nullable Words trouble(Customization wanted, Watch watch) {
        if (wanted.stage() != Stage.WAITING) {
            return wanted.failure();
        }
        Duration running = watch.runsSinceNanos instanceof Long since
                ? Duration.ofNanos(frame.workers().nanos() - since)
                : null;
        Duration age = Duration.ofMillis(frame.wallMillis() - wanted.sinceMillis());
        return Deadlines.missed(wanted.windows(), age, running, watch.lastAnswer);
    }

    /** {@code LeftoverTimer} removes the file. */
    private void removeIso(ClusterLoop loop, VmId vm, Customization wanted) {
        Watch watch = watch(vm);
        if (!(wanted.iso() instanceof VolumeId id) || !due(watch)) {
            return;
        }
        removals.begin(vm, () -> {
            try {
                if (loop.state().volumes().get(id) instanceof Volume iso && iso.stage() != Volume.Stage.DELETING) {
                    if (loop.state().vms().containsKey(vm)) {
                        runs.eject(loop, vm, new Hardware.Disc(iso.datastore(), iso.file()));
                    }
                    Commits.store(loop, "DeleteVolume", List.of(new Request.DeleteVolume(id)));
                }
                change(vm, now -> now.withIso(null));
            } catch (ProblemException later) {
                LOG.info("The answer file of {} is removed later: {}", vm, later.getMessage());
            } finally {
                pause(watch);
            }
        });
    }

    private Watch watch(VmId vm) {
        return watches.computeIfAbsent(vm, _ -> new Watch(frame.workers().nanos()));
    }

    private boolean due(Watch watch) {
        return frame.workers().nanos() - watch.nextTryNanos >= 0;
    }

    private void pause(Watch watch) {
        watch.nextTryNanos = frame.workers().nanos() + PAUSE.toNanos();
    }

    private boolean older(Customization wanted, Duration time) {
        return frame.wallMillis() - wanted.sinceMillis() > time.toMillis();
    }

    private void show(Context context) {
        var found = frame.directory().vm(context.pathParam("vm"));
        VmId vm = found.thing().id();
        Customization wanted = find(vm).orElse(null);
        if (wanted == null || wanted.stage() == Stage.DISMISSED) {
            Answers.json(context, new Api.CustomizationState().state("none"));
            return;
        }
        Words trouble = trouble(wanted, watch(vm));
        CustomizationText usual = wanted.stage() == Stage.DONE
                ? CustomizationText.DONE
                : GuestRun.of(found.loop().state(), vm) == null
                        ? CustomizationText.AT_START
                        : wanted.windows()
                                        && !wanted.heldAdapters(found.thing(), false)
                                                .isEmpty()
                                ? CustomizationText.UNDER_WAY_UNLINKED
                                : CustomizationText.UNDER_WAY;
        Answers.json(
                context,
                new Api.CustomizationState()
                        .state(trouble != null && wanted.stage() == Stage.WAITING ? "late" : Texts.code(wanted.stage()))
                        .text((trouble == null ? usual.of(wanted.hostName()) : trouble).text()));
    }

    private void dismiss(Context context) {
        VmId vm = frame.directory().vm(context.pathParam("vm")).thing().id();
        find(vm).filter(Customization::unfinished).ifPresent(wanted -> setLinks(vm, wanted, true));
        change(vm, now -> now.at(Stage.DISMISSED, frame.wallMillis(), null));
        context.status(204);
    }
}
