package io.holdfast.core.decision.recovery;

import io.holdfast.core.About;
import io.holdfast.core.Change;
import io.holdfast.core.Event;
import io.holdfast.core.Now;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.guests.Probe;
import io.holdfast.core.guests.ProbeSight;
import io.holdfast.core.guests.Service;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Failover;
import io.holdfast.core.recovery.FailoverId;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Follows whether each service answers, and measures its starts and its outages. The shell makes the probes. */
public final class Services {
    /** Until the alarm about a service that has no recovery time. */
    private static final long PATIENCE_MILLIS = 120_000;
    /** A first answer that comes later than this was not waiting for a boot. */
    private static final long LONGEST_BOOT_MILLIS = 1_800_000;
    /** Whoever waits for an answer learns of it within half a second. After ten minutes nobody does. */
    private static final long HURRY_MILLIS = 600_000;

    /** An outage that begins with a guest's end is noticed by the tick after its proof. */
    private static final long NOTICE_MILLIS = 1000;

    private Services() {}

    /** What is known of one VM of a service. */
    public enum Standing {
        ANSWERS,
        SILENT,
        UNKNOWN,
        /** It was stopped on purpose. */
        OFF
    }

    /** The services that have this VM. */
    public static List<Service> of(StepDraft turn, VmId vm) {
        return turn.stored().services().values().stream()
                .filter(service -> service.member(vm) != null)
                .toList();
    }

    private static ProbeSight sight(StepDraft turn, Service service, VmId vm) {
        return turn.probes.getOrDefault(ProbeSight.key(service.name(), vm), ProbeSight.NONE);
    }

    public static Standing standing(State state, Now now, Service service, VmId vm) {
        return standing(new StepDraft(state, now), service, vm);
    }

    public static Standing standing(State state, Now now, Service service) {
        return standing(new StepDraft(state, now), service);
    }

    public static Standing standing(StepDraft turn, Service service, VmId id) {
        Vm vm = turn.vms().get(id);
        Placement placement = turn.placements().get(id);
        boolean live = placement != null && placement.live();
        if (vm == null
                || !(vm.requested() == RequestedState.STARTED || (live && vm.requested() == RequestedState.IGNORED))) {
            return GuestFences.of(turn, id).held() ? Standing.SILENT : Standing.OFF;
        }
        if (placement == null || !live || lost(turn, placement)) {
            return DiskWork.underWay(turn, id) ? Standing.OFF : Standing.SILENT;
        }
        ProbeSight sight = sight(turn, service, id);
        if (!sight.boots() && !sight.fresh(turn.nanos())) {
            return Standing.UNKNOWN;
        }
        return sight.boots() || sight.fails() ? Standing.SILENT : Standing.ANSWERS;
    }

    /** Its guest has yet to start, or its host is dead. */
    private static boolean lost(StepDraft turn, Placement placement) {
        return turn.recoveries.get(placement.vm()) instanceof Recovery recovery
                && (recovery.stage() == Stage.STARTING
                        || turn.health(placement.servingHost()).hasVerdict(Verdict.DEAD));
    }

    /** Whether somebody waits for the answer of this guest, so that it is to be asked often. */
    public static boolean hurries(State state, Now now, Service service, VmId vm) {
        ProbeSight sight = state.working.probes().getOrDefault(ProbeSight.key(service.name(), vm), ProbeSight.NONE);
        Service.Status status = service.status();
        boolean awaited = status.stage() == Service.Stage.DOWN || status.stage() == Service.Stage.STARTING;
        return (awaited && now.wallMillis() - status.sinceWallMillis() < HURRY_MILLIS)
                || (sight.boots() && now.millisSince(sight.startedNanos()) < HURRY_MILLIS)
                || (sight.answered() && sight.failures() == 1);
    }

    /** The VM's process runs: its boot begins. */
    static void started(StepDraft turn, VmId vm) {
        for (Service service : of(turn, vm)) {
            turn.probes = turn.probes.plus(ProbeSight.key(service.name(), vm), ProbeSight.started(turn.nanos()));
        }
    }

    /** Its guest is gone. Called while its recovery still names the failover. */
    static void ended(StepDraft turn, VmId vm) {
        for (Service service : of(turn, vm)) {
            turn.probes = turn.probes.minus(ProbeSight.key(service.name(), vm));
            if (!turn.recoveries.containsKey(vm)) {
                continue; // The next tick knows whether the guest has shut itself down.
            }
            review(turn, service);
        }
    }

    /** Takes the result of a probe in. */
    public static void probed(StepDraft turn, Event.GuestProbed event) {
        if (!(turn.leading
                && turn.stored().services().get(event.service()) instanceof Service service
                && service.member(event.vm()) instanceof Service.Member member
                && turn.placements().get(event.vm()) instanceof Placement placement
                && placement.live()
                && placement.servingRun() == event.run())) {
            return;
        }
        ProbeSight before = sight(turn, service, event.vm());
        ProbeSight sight = before.after(event.result(), event.detail(), turn.nanos());
        turn.probes = turn.probes.plus(ProbeSight.key(service.name(), event.vm()), sight);
        Service measured = service;
        if (event.result() == Probe.Result.ANSWERS) {
            GuestHeartbeats.probeAnswered(turn, event.vm());
            measured = measured(turn, service, member, before);
            store(turn, measured);
        } else if (event.result() == Probe.Result.FAILS) {
            ProbeResets.consider(turn, service, placement, before, sight);
        }
        review(turn, measured);
    }

    /** The service with what a guest's answer shows: how long it has booted, or has taken to stand in for another. */
    private static Service measured(StepDraft turn, Service service, Service.Member member, ProbeSight before) {
        Service.Status status = service.status();
        long age = before.startedNanos() == 0 ? Long.MAX_VALUE : turn.now.millisSince(before.startedNanos());
        long outage = turn.wall() - status.sinceWallMillis();
        if (status.stage() == Service.Stage.DOWN && service.needs() == Service.Needs.ANY && age > outage) {
            for (Service.Member other : service.members()) {
                if (!other.equals(member)
                        && GuestFences.of(turn, other.vm()).proof() instanceof Proof proof
                        && proof.wallMillis() >= status.sinceWallMillis() - NOTICE_MILLIS) {
                    return service.with(
                            status.tookOverIn(Math.clamp(turn.wall() - proof.wallMillis(), 0, Integer.MAX_VALUE)));
                }
            }
        }
        return before.boots() && age <= LONGEST_BOOT_MILLIS ? service.with(member.booted((int) age)) : service;
    }

    public static void tick(StepDraft turn) {
        turn.stored().services().values().forEach(service -> review(turn, service));
    }

    /** Brings the stage of a service, and its alarms, up to date. */
    public static void review(StepDraft turn, Service service) {
        Standing standing = standing(turn, service);
        Service.Status before = service.status();
        Service.Status status = switch (standing) {
            case ANSWERS -> reach(turn, service, Service.Stage.UP);
            case OFF -> reach(turn, service, Service.Stage.OFF);
            case SILENT -> silent(turn, service);
            case UNKNOWN ->
                before.stage() == Service.Stage.OFF ? before.to(Service.Stage.STARTING, turn.wall(), null) : before;
        };
        if (!status.equals(before)) {
            store(turn, service.with(status));
        }
        long patience = service.recoveryMillis() > 0 ? service.recoveryMillis() : PATIENCE_MILLIS;
        long age = turn.wall() - status.sinceWallMillis();
        alarm(
                turn,
                Message.ALARM_SERVICE_DOWN,
                service,
                switch (status.stage()) {
                    case DOWN -> age > patience;
                    case STARTING -> age > Math.max(patience, PATIENCE_MILLIS);
                    case UP, OFF -> false;
                });
        boolean hadTime = turn.nanos() - turn.leases.ledSinceNanos() > ProbeSight.FRESH_NANOS
                && age > ProbeSight.FRESH_NANOS / 1_000_000;
        if (standing != Standing.UNKNOWN || hadTime) {
            alarm(
                    turn,
                    Message.ALARM_SERVICE_UNSEEN,
                    service,
                    standing == Standing.UNKNOWN && status.stage() == Service.Stage.UP && asked(turn, service));
        }
    }

    /** Each VM that nothing is known of has had the time for a probe. */
    private static boolean asked(StepDraft turn, Service service) {
        return service.members().stream()
                .filter(member -> standing(turn, service, member.vm()) == Standing.UNKNOWN)
                .anyMatch(member -> !sight(turn, service, member.vm()).equals(ProbeSight.NONE));
    }

    /** Of the service as a whole. */
    public static Standing standing(StepDraft turn, Service service) {
        Set<Standing> members = EnumSet.noneOf(Standing.class);
        service.members().forEach(member -> members.add(standing(turn, service, member.vm())));
        List<Standing> strongestFirst = service.needs() == Service.Needs.ALL
                ? List.of(Standing.OFF, Standing.SILENT, Standing.UNKNOWN, Standing.ANSWERS)
                : List.of(Standing.ANSWERS, Standing.UNKNOWN, Standing.SILENT, Standing.OFF);
        return strongestFirst.stream().filter(members::contains).findFirst().orElseThrow();
    }

    private static Service.Status reach(StepDraft turn, Service service, Service.Stage stage) {
        Service.Status before = service.status();
        if (before.stage() == stage) {
            return before;
        }
        if (before.stage() == Service.Stage.DOWN) {
            long millis = Math.max(0, turn.wall() - before.sinceWallMillis());
            boolean late = service.recoveryMillis() > 0 && millis > service.recoveryMillis();
            Message back = late ? Message.SERVICE_BACK_LATE : Message.SERVICE_BACK;
            List<String> arguments =
                    List.of(service.name(), String.valueOf(millis), String.valueOf(service.recoveryMillis()));
            Message message = stage == Service.Stage.UP ? back : Message.SERVICE_GIVEN_UP;
            turn.tell(
                    message,
                    About.CLUSTER.in(before.failover()),
                    arguments.subList(0, message.arity()).toArray(String[]::new));
        } else if (stage == Service.Stage.UP) {
            turn.tell(Message.SERVICE_UP, About.CLUSTER, service.name());
        }
        return before.to(stage, turn.wall(), null);
    }

    private static Service.Status silent(StepDraft turn, Service service) {
        Service.Status before = service.status();
        if (before.stage() == Service.Stage.OFF) {
            return before.to(Service.Stage.STARTING, turn.wall(), null);
        }
        Failover failover = failover(turn, service);
        boolean begins = before.stage() == Service.Stage.UP;
        boolean explained = before.stage() == Service.Stage.DOWN && before.failover() == null && failover != null;
        if (!begins && !explained) {
            return before;
        }
        FailoverId id = failover == null ? null : failover.id();
        turn.tell(Message.SERVICE_DOWN, About.CLUSTER.in(id), service.name(), why(turn, service));
        return before.to(Service.Stage.DOWN, begins ? began(turn, service, failover) : before.sinceWallMillis(), id);
    }

    private static @Nullable Failover failover(StepDraft turn, Service service) {
        for (Service.Member member : service.members()) {
            if (turn.recoveries.get(member.vm()) instanceof Recovery recovery && recovery.failover() != null) {
                return turn.failovers.get(recovery.failover());
            }
        }
        return null;
    }

    /** The first sign of the outage. A host that was only cut off may have been suspect for hours while it served. */
    private static long began(StepDraft turn, Service service, @Nullable Failover failover) {
        long began = turn.wall();
        if (failover != null) {
            boolean dead = failover.verdict() == Verdict.DEAD || failover.verdict() == Verdict.REBOOTED;
            began = dead ? failover.suspectedWallMillis() : turn.wall();
        } else {
            long shortest = Long.MAX_VALUE;
            for (Service.Member member : service.members()) {
                ProbeSight sight = sight(turn, service, member.vm());
                shortest = sight.answered() && sight.fails()
                        ? Math.min(shortest, turn.now.millisSince(sight.failingNanos()))
                        : shortest;
            }
            began -= shortest > ProbeSight.FRESH_NANOS / 1_000_000 ? 0 : shortest;
        }
        return Math.max(began, service.status().sinceWallMillis());
    }

    /** What the first VM that gives no answer shows. */
    public static String why(StepDraft turn, Service service) {
        for (Service.Member member : service.members()) {
            Standing standing = standing(turn, service, member.vm());
            String detail = sight(turn, service, member.vm()).detail();
            if (standing == Standing.SILENT || standing == Standing.UNKNOWN) {
                String vm = turn.name(member.vm());
                return detail.isEmpty()
                        ? Phrase.SERVICE_VM_AWAY.asArgument(vm)
                        : Phrase.SERVICE_VM_SAYS.asArgument(vm, detail);
            }
        }
        return "";
    }

    /** The reason is that of the alarm's beginning: each other one would cost a transaction and a mail. */
    private static void alarm(StepDraft turn, Message alarm, Service service, boolean stands) {
        if (!stands) {
            turn.clear(alarm, service.name());
        } else if (!turn.alarmed(alarm, service.name())) {
            turn.raise(alarm, service.name(), List.of(service.name(), why(turn, service)));
        }
    }

    private static void store(StepDraft turn, Service service) {
        if (!service.equals(turn.stored().services().get(service.name()))) {
            turn.change(new Change.PutService(service));
        }
    }
}
