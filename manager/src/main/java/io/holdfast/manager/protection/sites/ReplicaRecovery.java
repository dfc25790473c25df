package io.holdfast.manager.protection.sites;

import io.holdfast.core.Alarm;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.backup.Lineage;
import io.holdfast.core.decision.placement.HomeGuard;
import io.holdfast.core.decision.placement.Unverified;
import io.holdfast.core.decision.request.ReplicaGuard;
import io.holdfast.core.derivation.Derivation;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.sites.SiteRequest;
import io.holdfast.manager.compute.vmdefinition.Inheritance;
import io.holdfast.manager.compute.vmdefinition.VmDefinition;
import io.holdfast.manager.compute.vms.MacPool;
import io.holdfast.manager.compute.vms.RecoveredSeed;
import io.holdfast.manager.compute.vms.VmText;
import io.holdfast.manager.frame.commit.Commits;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.tasks.NewTask;
import io.holdfast.manager.frame.tasks.Progress;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.tasks.TaskStatus;
import io.holdfast.manager.frame.tasks.TaskText;
import io.holdfast.manager.frame.tasks.Tasks;
import io.holdfast.manager.frame.view.VmView;
import io.holdfast.manager.protection.sites.peers.PeerSite;
import io.holdfast.manager.storage.volumes.SnapshotWorks;
import io.holdfast.manager.storage.volumes.VolumeWorks;
import io.holdfast.protocol.peersite.VmWord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes an ordinary VM of one replica. The stage is stored with its task, so any leader takes the next step. */
final class ReplicaRecovery {
    private static final Duration LOOK = Duration.ofMillis(200);
    /** For the peer's answer, and for a receiver to tell a new leader its points. */
    private static final Duration ANSWER = Duration.ofSeconds(15);
    /** What a person has seen of the other site does not hold for long. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(15);

    private static final Duration START = Duration.ofMinutes(5);

    /** The names are stored. */
    private enum Step {
        ORDERED,
        SETTLING,
        RELEASED
    }

    /**
     * @param beforeMillis 0: the newest point
     * @param newName empty: it takes the place of its original
     */
    record Order(long beforeMillis, String newName, boolean withoutProof, boolean start) {
        NewTask task(Vm vm) {
            return NewTask.of(
                    TaskKind.REPLICA_RECOVERY,
                    Task.Subject.byName(vm),
                    "",
                    references(Step.ORDERED, null, 0).toArray());
        }

        private List<String> references(Step step, @Nullable Words warning, long pointMillis) {
            return Stream.of(step, beforeMillis, newName, withoutProof, start, pointMillis, SiteText.told(warning))
                    .map(String::valueOf)
                    .toList();
        }

        private static Order of(List<String> stored) {
            return new Order(
                    Long.parseLong(stored.get(1)),
                    stored.get(2),
                    Boolean.parseBoolean(stored.get(3)),
                    Boolean.parseBoolean(stored.get(4)));
        }
    }

    private final Sites sites;
    private final VolumeWorks works;
    private final Tasks tasks;
    private final ClusterLoop loop;
    private final Order order;
    private Task task;
    private long sinceNanos;
    /** For the start. Only once, so that a person can stop it. */
    private boolean asked;

    private boolean keepsSeed;

    ReplicaRecovery(Sites sites, VolumeWorks works, Task task) {
        this.sites = sites;
        this.works = works;
        keepsSeed = Order.of(task.references()).newName().isEmpty();
        this.task = task;
        tasks = sites.frame().tasks();
        loop = tasks.loop(task);
        order = Order.of(task.references());
        sinceNanos = sites.frame().workers().nanos();
    }

    /** The site of its original; empty: not known. */
    static String peer(Sites sites, Vm replica) {
        if (sites.plan(replica.part().plan()) instanceof Plan plan) {
            return plan.peer();
        }
        return sites.left(replica) instanceof ReplicaPoints.Left left ? left.peer() : "";
    }

    /** @throws ProblemException no wait would help */
    static void requirePossible(Sites sites, State state, Vm vm, Order order) {
        if (state.stored().old()) {
            throw SiteText.OLD_DATABASE.refusal();
        }
        if (!vm.onStandby()) {
            throw SiteText.NO_REPLICA.refusal(vm.name());
        }
        if (Unverified.mark(state.stored(), vm.id()) instanceof Alarm mark) {
            throw SiteText.refusalWith(409, Words.ofArgument(mark.message().asArgument(mark.arguments())));
        }
        if (state.cluster().homeOf(vm) instanceof Home home) {
            if (sites.records().runs(home.plan()).stream().anyMatch(run -> !run.over())) {
                throw SiteText.BUSY.refusal(home.name());
            }
            if (home.here()) {
                throw sites.plan(home.plan()) instanceof Plan plan
                                && plan.leavers().contains(vm)
                        ? SiteText.LEAVING.refusal(vm.name(), plan.name(), plan.peer())
                        : SiteText.REPEAT_FAILOVER.refusal(vm.name(), peer(sites, vm));
            }
        }
        if (state.vms().values().stream().anyMatch(other -> other.name().equalsIgnoreCase(order.newName()))) {
            throw SiteText.VM_NAME_TAKEN.refusal(order.newName());
        }
        vm.disks().forEach(disk -> sites.frame().keys().require(disk.keyId()));
    }

    void drive(Reports reports, Consumer<Progress> show) throws InterruptedException {
        long epoch = sites.frame().leadership().epoch();
        while (tasks.leadsIn(epoch)
                && tasks.get(task.id()).orElse(null) instanceof TaskStatus status
                && !status.over()) {
            task = status.task();
            Progress now;
            try {
                now = step(loop.state());
            } catch (ProblemException refused) {
                now = PlanStart.passes(refused) ? Progress.RUNNING : Progress.failed(Words.of(refused));
            }
            if (now.over() && tasks.leadsIn(epoch)) {
                reports.end(task, report(now), now);
                return;
            }
            if (!now.over()) {
                show.accept(now);
            }
            sites.frame().workers().sleep(LOOK);
        }
    }

    /** The loss counts from the point until the order. */
    private PlanRun report(Progress end) {
        boolean done = end.stage() == Progress.Stage.DONE;
        long pointMillis = pointMillis();
        long started = done && order.start() ? sites.frame().wallMillis() : 0;
        PlanRun.Line line = new PlanRun.Line(
                order.newName().isEmpty() ? task.subject().name() : order.newName(),
                Lineage.of(task.subject().id()),
                0,
                null,
                false,
                pointMillis == 0
                        ? null
                        : new PlanRun.Point(
                                "", pointMillis, Math.max(0, task.startedMillis() - pointMillis), List.of()),
                0,
                started,
                0,
                null);
        return new PlanRun(
                task.id(),
                "",
                PlanRun.Kind.RECOVERY,
                0,
                task.actor(),
                task.startedMillis(),
                PlanRun.Stage.OVER,
                task.cancelledBy(),
                Home.Got.NONE,
                done ? null : Objects.requireNonNullElse(end.note(), TaskText.INTERRUPTED.of()),
                List.of(line));
    }

    /** 0: none is chosen yet, or it goes on from its own disks. */
    private long pointMillis() {
        return Long.parseLong(task.references().get(5));
    }

    private Progress step(State state) {
        sites.records().current();
        Step step = Step.valueOf(task.references().getFirst());
        VmId id = new VmId(
                step == Step.RELEASED && !order.newName().isEmpty()
                        ? task.id()
                        : task.subject().id());
        if (!(state.vms().get(id) instanceof Vm vm)) {
            return task.gone();
        }
        if (step == Step.RELEASED) {
            if (!keepsSeed && RecoveredSeed.of(state, vm) instanceof RecoveredSeed seed) {
                replace(seed);
                return Progress.RUNNING;
            }
            return start(state, vm);
        }
        if (!task.cancelledBy().isEmpty()) {
            if (step == Step.SETTLING) {
                Commits.store(loop, "RecoverReplica", List.of(new Request.Site(new SiteRequest.Leave(id))));
            }
            return Progress.cancelled(TaskText.CANCELLED.of(task.cancelledBy()));
        }
        if (!HomeGuard.mayTell(state) && !state.stored().old()) {
            return Progress.waiting(SiteText.AWAITS_HOSTS.of()).cancellableIf(true);
        }
        requirePossible(sites, state, vm, order);
        return (step == Step.ORDERED ? begin(vm) : settle(state, vm)).cancellableIf(true);
    }

    private boolean waited(Duration span) {
        return sites.frame().workers().nanos() - sinceNanos > span.toNanos();
    }

    private void advance(Step next, Vm vm, @Nullable Words warning, List<Request> requests) {
        long pointMillis = vm.part().settled() instanceof Replica.Point point ? point.cutWallMillis() : 0;
        tasks.advance(task, order.references(next, warning, pointMillis), "RecoverReplica", _ -> requests);
        sinceNanos = sites.frame().workers().nanos();
    }

    private Progress begin(Vm vm) {
        if (sites.frame().wallMillis() - task.startedMillis() > LONGEST_WAIT.toMillis()) {
            throw SiteText.ORDER_OLD.refusal();
        }
        if (order.newName().isEmpty() && !originalIsOff(vm)) {
            return Progress.running(SiteText.AWAITS_PEER.of(peer(sites, vm)));
        }
        ReplicaPoints points =
                sites.plan(vm.part().plan()) instanceof Plan plan ? new ReplicaPoints(sites, plan) : null;
        if (points == null || !points.awaited(vm) || waited(ANSWER)) {
            Request recover = new Request.Site(new SiteRequest.Recover(vm.id(), point(vm)));
            sites.records().alone(() -> {
                if (points != null) {
                    points.noteLeaving(List.of(vm));
                }
                advance(Step.SETTLING, vm, null, List.of(recover));
            });
        }
        return Progress.running(SiteText.SETTLING.of());
    }

    /** With an instant it is never just "the newest", for one may have followed that is infected. */
    private String point(Vm vm) {
        long upTo = ReplicaPoints.meant(ReplicaPoints.known(sites, vm), order.beforeMillis());
        if (order.beforeMillis() == 0
                || (vm.part().settled() instanceof Replica.Point its && its.cutWallMillis() <= upTo)) {
            return ReplicaPoints.newestOrUnsent(sites, vm);
        }
        if (ReplicaPoints.lastUpTo(ReplicaPoints.known(sites, vm), upTo) instanceof PlanRun.Point point) {
            return point.id();
        }
        throw SiteText.NO_SUCH_POINT.refusal(vm.name());
    }

    /**
     * False: the peer may yet answer.
     *
     * @throws ProblemException it may run at the peer
     */
    private boolean originalIsOff(Vm vm) {
        Twins twins = new Twins(sites);
        String peer = peer(sites, vm);
        VmWord answer = twins.answer(peer, vm, sinceNanos);
        boolean silent = order.withoutProof()
                && sites.sights().word(peer) != null
                && !sites.sights().fresh(sites.sights().word(peer));
        if (answer == null && !silent && !waited(ANSWER)) {
            return false;
        }
        for (PeerSite each : sites.records().peers()) {
            if (twins.runningAt(each.name()).contains(Lineage.of(vm))) {
                throw SiteText.ORIGINAL_RUNS.refusal(vm.name(), each.name());
            }
        }
        if (order.withoutProof()) {
            return true;
        }
        if (answer == null) {
            throw SiteText.ORIGINAL_UNKNOWN.refusal(vm.name());
        }
        if (SiteText.heard(answer.getProblem()) instanceof Words why) {
            throw SiteText.PEER_SAYS.refusal(peer, why);
        }
        return true;
    }

    private Progress settle(State state, Vm vm) {
        Words problem = SiteText.heard(vm.part().problem());
        boolean live = state.placements().get(vm.id()) instanceof Placement run && run.live();
        if (vm.part().role() != Replica.Role.SETTLING
                && !live
                && !state.stored().inDiskWork(vm.id())) {
            if (ReplicaGuard.torn(vm)) {
                throw SiteText.refusalWith(
                        409,
                        problem == null
                                ? SiteText.NO_SUCH_POINT.of(vm.name())
                                : SiteText.NOT_RECOVERED.of(vm.name(), problem));
            }
            release(state, vm);
        }
        return Progress.running(SiteText.SETTLING.of()).noting(problem);
    }

    /** With the settings and firewall rules of its point. Those that this site refuses must not keep the data away. */
    private void release(State state, Vm vm) {
        Words warning = null;
        if (vm.part().settled() instanceof Replica.Point point
                && sites.definitions().find(point.definition()) instanceof VmDefinition definition) {
            try {
                Datastore any = Objects.requireNonNull(
                        state.datastores().get(vm.disks().getFirst().datastore()));
                Vm then =
                        definition.derive(Derivation.REPLICA, vm, _ -> any).vm().withNics(vm.nics());
                Vm wanted = ReplicaShape.withSettings(vm, then);
                List<Request> requests = new ArrayList<>(List.of(releaseAs(wanted)));
                if (order.newName().isEmpty()) {
                    requests.addAll(new Inheritance(state, definition, wanted, true).requests());
                }
                advance(Step.RELEASED, vm, null, requests);
                return;
            } catch (ProblemException refused) {
                if (PlanStart.passes(refused)) {
                    throw refused;
                }
                warning = Words.of(refused);
            }
        }
        advance(Step.RELEASED, vm, warning, List.of(releaseAs(vm)));
    }

    private Request releaseAs(Vm vm) {
        return new Request.Site(new SiteRequest.Release(vm.id(), order.newName().isEmpty() ? vm : asNew(vm)));
    }

    /** Nothing takes it for its original: it has the task's id, other MAC addresses, and no link. */
    private Vm asNew(Vm vm) {
        VmId id = new VmId(task.id());
        MacPool macs = new MacPool(sites.frame().clusters().states());
        List<Nic> nics = vm.nics().stream()
                .map(nic -> new Nic(nic.network(), macs.next(id, 0), false, nic.model()))
                .toList();
        return vm.but()
                .id(id)
                .name(order.newName())
                .displayName("")
                .biosUuid("")
                .build()
                .withNics(nics);
    }

    /** A seed that can't be replaced must not keep the data away. */
    private void replace(RecoveredSeed seed) {
        SnapshotWorks.Store store = (cause, request) -> Commits.store(loop, task.actor(), cause, List.of(request));
        try {
            seed.make(works, store, loop);
            tasks.advance(task, withWarning(VmText.NEW_SEED.of(order.newName())), "RecoverReplica", seed::exchange);
        } catch (ProblemException refused) {
            if (PlanStart.passes(refused)) {
                throw refused;
            }
            keepsSeed = true;
            works.discard(store, loop, seed.volume());
            Words why = SiteText.SEED_KEPT.of(order.newName(), Words.of(refused));
            tasks.advance(task, withWarning(why), "RecoverReplica", _ -> List.of());
        }
    }

    private List<String> withWarning(Words more) {
        Words all = SiteText.heard(task.references().getLast()) instanceof Words former
                ? Words.joined(List.of(former, more))
                : more;
        return order.references(Step.RELEASED, all, pointMillis());
    }

    private Progress start(State state, Vm vm) {
        if (!order.start() || VmView.runs(state, vm)) {
            Words result = Texts.instant(pointMillis()) instanceof String instant
                    ? SiteText.FROM_POINT.of(instant)
                    : SiteText.FROM_DISKS.of();
            return Progress.running(result)
                    .endedAs(
                            Progress.Stage.DONE,
                            SiteText.heard(task.references().getLast()));
        }
        if (waited(START)) {
            throw SiteText.NOT_STARTED.refusal(START.toSeconds());
        }
        if (!asked) {
            Commits.store(loop, task.actor(), "StartVm", List.of(new Request.StartVm(vm.id())));
            asked = true;
        }
        return Progress.running(SiteText.STARTING_VM.of(vm.name()));
    }
}
