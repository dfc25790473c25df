package io.holdfast.core.decision.recovery;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.About;
import io.holdfast.core.Command;
import io.holdfast.core.LeaderMemory;
import io.holdfast.core.LeaseView;
import io.holdfast.core.RunKey;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.Grants;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.LockOut;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.VmState;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Wakes the runs that a host has parked (safety argument, section 4). The placement gets the host's new generations
 * first, and then the command names them. So a proof of before that can't meet a run that has been woken.
 */
public final class ParkedRuns {
    /** By then a keeper has named the ends of the runs that it has killed, so a listed one is parked. */
    private static final long UNMARKED_NANOS = 30_000_000_000L;

    private ParkedRuns() {}

    /** A report names these placed runs as parked. The commands go out with each such report. */
    public static void reported(StepDraft turn, Report report, List<Placement> parked) {
        for (Placement run : toWake(turn, parked, report::renewed, _ -> null)) {
            turn.commands.add(new Command.WakeVm(
                    turn.nextOperation(), turn.epoch(), run.host(), run.vm(), run.run(), run.generations()));
        }
    }

    /** The same for a host that is out of reach, by its slots. Gives the runs to wake through its mailbox. */
    public static List<Placement> inSlots(StepDraft turn, HostId host, LeaseView leases) {
        int lossMillis = LeaseInForce.of(turn, host).lossMillis();
        ToLongFunction<DatastoreId> renewed = datastore -> leases.renewed(datastore, lossMillis);
        LeaseView runs = LeaseView.withRuns(turn, host);
        List<Placement> live =
                turn.liveOn(host).stream().map(vm -> turn.liveHere(vm, host)).toList();
        List<Placement> parked = live.stream().filter(runs::marksParked).toList();
        if (parked.isEmpty() && live.stream().allMatch(run -> run.renewedBy(renewed))) {
            turn.clear(Message.ALARM_PARKED, host.value());
            turn.clear(Message.ALARM_STAYS_PARKED, host.value());
        } else if (parked.isEmpty()
                && Grants.parks(turn, host)
                && turn.health(host).silentLong(turn.nanos(), UNMARKED_NANOS)) {
            live.stream()
                    .filter(runs::listsUnderLaterGeneration)
                    .findFirst()
                    .ifPresent(run -> stays(turn, host, run.vm(), Phrase.PARKED_NO_MAIL.asArgument()));
        }
        // The host itself can't show an old database, so the wake waits for what a start waits for.
        return toWake(
                turn,
                parked,
                renewed,
                vm -> leases.withoutAgent()
                        ? Phrase.PARKED_NO_AGENT
                        : ForgottenRuns.wouldShow(turn, vm) ? null : Phrase.PARKED_HOSTS_UNHEARD);
    }

    /** An old database does not know which runs were given up or placed anew, so it only says what to do. */
    public static void underOldDatabase(StepDraft turn, HostId host, Report report) {
        report.vms().stream()
                .filter(status -> status.state() == VmState.PARKED)
                .findFirst()
                .ifPresent(status -> stays(turn, host, status.vm(), Phrase.PARKED_OLD_DATABASE.asArgument()));
    }

    private static List<Placement> toWake(
            StepDraft turn,
            List<Placement> parked,
            ToLongFunction<DatastoreId> renewed,
            Function<Vm, @Nullable Phrase> doubt) {
        List<Placement> due = new ArrayList<>();
        boolean told = false;
        for (Placement run : parked) {
            HostId host = run.host();
            turn.raise(Message.ALARM_PARKED, host.value(), List.of(turn.name(host)));
            String why = obstacle(turn, run, renewed, doubt.apply(turn.vm(run.vm())));
            if (why == null && !WritesInFlight.holdWake(turn, run)) {
                due.add(turn.liveHere(run.vm(), host));
                why = WritesInFlight.wakeOverdue(turn, run) ? Phrase.PARKED_WAKE_FAILS.asArgument() : null;
            }
            long since = requireNonNull(turn.alarm(Message.ALARM_PARKED, host.value()))
                    .sinceWallMillis();
            if (why != null && !told && turn.wall() - since >= WritesInFlight.WAKE_MILLIS) {
                stays(turn, host, run.vm(), why);
                told = true;
            }
        }
        return due;
    }

    private static void stays(StepDraft turn, HostId host, VmId vm, String why) {
        turn.raise(Message.ALARM_STAYS_PARKED, host.value(), List.of(turn.name(vm), turn.name(host), why));
    }

    /** Says why this run is not woken, or stores the generations under which it will be. */
    private static @Nullable String obstacle(
            StepDraft turn, Placement here, ToLongFunction<DatastoreId> renewed, @Nullable Phrase doubt) {
        LeaderMemory.Stop stop = turn.stops.get(RunKey.of(here));
        boolean reports = turn.health(here.host()).suspicion() == null;
        // A guest that is only asked to shut down must be awake for it. So must one whose kill was lost and taken back.
        boolean killed =
                stop != null && stop.force() && (reports || turn.vm(here.vm()).requested() != RequestedState.STARTED);
        if (killed || leaves(turn, here.vm()) || GuestFences.doomed(turn, here.vm())) {
            return Phrase.PARKED_TO_END.asArgument();
        }
        if (turn.vm(here.vm()).sharesDisks()) {
            // No keeper parks it. If one has, its partners may have evicted it, and its open writes must never land.
            if (reports) {
                turn.stop(here, true, 0);
            }
            return Phrase.PARKED_TO_END.asArgument();
        }
        if (turn.placement(here.vm()).migrating()) {
            giveUpMove(turn, here);
            return Phrase.PARKED_TO_END.asArgument();
        }
        DatastoreId lacking = here.lacking(renewed);
        // An adoption only presumes a lock-out. A renewal shows that there is none.
        if (lockOut(turn, here) instanceof LockOut lockOut && (lacking != null || lockedOut(turn, here))) {
            // The storage lets the host in only when nothing of what it locked out is left.
            if (reports && lockedOut(turn, here)) {
                turn.stop(here, true, 0);
            }
            return Phrase.PARKED_LOCKED_OUT.asArgument(turn.name(lockOut.datastore()));
        }
        if (reports || (lacking == null && doubt == null)) {
            Recoveries.kept(turn, here.vm());
        }
        if (lacking != null) {
            return Phrase.PARKED_NO_STORAGE.asArgument(turn.name(lacking));
        }
        if (HostCapacity.copies(turn).missed(turn.vm(here.vm()), here.host()) instanceof DatastoreId copy) {
            return Phrase.PARKED_ON_A_COPY.asArgument(turn.name(copy));
        }
        if (DiskWork.awaitsHome(turn, turn.vm(here.vm())) instanceof Waiting why) {
            return why.reason().message().asArgument(why.arguments());
        }
        if (doubt == null && !here.renewedBy(renewed)) {
            turn.renew(here.vm(), here.generationsBy(renewed));
            beginWait(turn, here);
        }
        return doubt == null ? null : doubt.asArgument();
    }

    /** A report does not say when the run was parked, but no new generation begins before that. */
    private static void beginWait(StepDraft turn, Placement here) {
        int millis = WritesInFlight.parked(turn, here);
        About about = About.of(here.host(), here.vm());
        String vm = turn.name(here.vm());
        if (millis == 0) {
            turn.tell(Message.VM_WOKEN, about, vm, turn.name(here.host()));
        } else {
            turn.tell(Message.VM_WAKE_WAITS, about, vm, turn.name(here.host()), String.valueOf(millis));
        }
    }

    /** A failover takes this VM off its host, so its parked run there is never woken. Its next run is. */
    public static boolean leaves(StepDraft turn, VmId vm) {
        return turn.recoveries.get(vm) instanceof Recovery recovery
                && recovery.leaving()
                && Recoveries.isolating(recovery)
                && recovery.failover() != null;
    }

    private static void giveUpMove(StepDraft turn, Placement here) {
        Move move = turn.moves().get(here.vm());
        if (move != null && move.stage() != Move.Stage.ABORTING) {
            LiveMigrations.abort(turn, move.failed(Message.MOVE_PARKED.asArgument()));
        }
    }

    /** A lock-out was asked for while this run lived, so it is never woken. */
    static boolean lockedOut(StepDraft turn, Placement here) {
        return lockOut(turn, here) instanceof LockOut lockOut
                && lockOut.bootId().equals(here.hostBootId());
    }

    private static @Nullable LockOut lockOut(StepDraft turn, Placement here) {
        HostFacts facts = turn.facts().get(here.host());
        for (LockOut lockOut : facts == null ? List.<LockOut>of() : facts.lockOuts()) {
            long generation = here.generationOn(lockOut.datastore());
            // The storage may have let the host in without an answer. A run that began since is not locked out.
            boolean since =
                    generation > lockOut.generation() && lockOut.bootId().equals(here.hostBootId());
            if (generation != 0 && !since) {
                return lockOut;
            }
        }
        return null;
    }
}
