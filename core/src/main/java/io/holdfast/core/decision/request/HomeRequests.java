package io.holdfast.core.decision.request;

import io.holdfast.core.About;
import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.crosscluster.Departure;
import io.holdfast.core.decision.crosscluster.Departures;
import io.holdfast.core.decision.placement.HomeGuard;
import io.holdfast.core.decision.recovery.DiskWork;
import io.holdfast.core.decision.recovery.GuestFences;
import io.holdfast.core.decision.recovery.HomeHolds;
import io.holdfast.core.decision.recovery.ReplicaRuns;
import io.holdfast.core.decision.recovery.Settling;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.sites.SiteRequest;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Moves the home of a plan between two sites (safety argument, "Two sites"). */
final class HomeRequests {
    /** Far from an overflow, whatever a peer says. */
    private static final long HIGHEST_NUMBER = 1L << 53;

    private HomeRequests() {}

    private interface OnHome {
        @Nullable
        Rejected apply(Home home);
    }

    static @Nullable Rejected apply(StepDraft turn, String actor, SiteRequest request) {
        return switch (request) {
            case SiteRequest.OpenHome open -> open(turn, open);
            case SiteRequest.CloseHome close -> close(turn, close.plan());
            case SiteRequest.SetWitnessed set -> on(turn, set.plan(), home -> witness(turn, home, set));
            case SiteRequest.SetLeaving set -> on(turn, set.plan(), home -> leaving(turn, home, set));
            case SiteRequest.GiveAway give -> on(turn, give.plan(), home -> giveAway(turn, home, give));
            case SiteRequest.TakeHome take -> on(turn, take.plan(), home -> take(turn, home, take));
            case SiteRequest.HeardOfHome word -> on(turn, word.plan(), home -> heard(turn, home, word));
            case SiteRequest.ConfirmHome word -> on(turn, word.plan(), home -> confirm(turn, home, actor));
            case SiteRequest.Join join -> on(turn, join.plan(), home -> ReplicaRequests.join(turn, home, join.vm()));
            case SiteRequest.AddReplica add -> on(turn, add.plan(), home -> ReplicaRequests.add(turn, home, add.vm()));
            case SiteRequest.Leave leave -> {
                ReplicaRequests.leave(turn, leave.vm());
                yield null;
            }
            case SiteRequest.BeginReceiving begin -> ReplicaRequests.receive(turn, begin);
            case SiteRequest.Reshape reshape -> ReplicaRequests.reshape(turn, reshape.vm());
            case SiteRequest.Settle settle -> ReplicaRequests.settle(turn, settle);
            case SiteRequest.Recover recover -> ReplicaRequests.recover(turn, recover);
            case SiteRequest.Release release -> ReplicaRequests.release(turn, release.replica(), release.vm());
            case SiteRequest.Surrender gone -> {
                ReplicaRequests.surrender(turn, gone.vm());
                yield null;
            }
            case SiteRequest.Recall found -> {
                ForgottenHomes.recall(turn, found);
                yield null;
            }
        };
    }

    private static @Nullable Rejected on(StepDraft turn, String plan, OnHome action) {
        return turn.cluster().home(plan) instanceof Home home
                ? action.apply(home)
                : Rejected.reject(
                        Rejected.Code.NOT_FOUND, "plan", Refusal.REJECT_PLAN, plan, Phrase.PLAN_UNKNOWN.asArgument());
    }

    static Rejected refuse(Home home, Phrase why, String... arguments) {
        return Rejected.reject(
                Rejected.Code.NOT_NOW, "plan", Refusal.REJECT_PLAN, home.name(), why.asArgument(arguments));
    }

    private static @Nullable Rejected open(StepDraft turn, SiteRequest.OpenHome open) {
        Rejected wrong = Rejected.first(
                Validation.range("plan", open.plan().length(), 1, 64),
                Validation.range("number", open.number(), 1, HIGHEST_NUMBER));
        if (wrong == null && turn.cluster().home(open.plan()) == null) {
            Home home = Home.of(open.plan(), open.name(), open.number(), open.here());
            HomeHolds.put(turn, home);
            if (!turn.stored().members(home.plan()).isEmpty()) {
                ForgottenHomes.reconcile(turn, home);
            }
        }
        return wrong;
    }

    private static @Nullable Rejected close(StepDraft turn, String plan) {
        if (turn.cluster().home(plan) != null) {
            turn.stored().members(plan).forEach(vm -> ReplicaRequests.leave(turn, vm.id()));
            turn.put(turn.cluster().withoutHome(plan));
            turn.clear(Message.ALARM_HOME_UNCONFIRMED, plan);
        }
        return null;
    }

    private static @Nullable Rejected witness(StepDraft turn, Home home, SiteRequest.SetWitnessed set) {
        if (!home.here() || home.number() != set.number()) {
            return refuse(home, Phrase.PLAN_MOVED);
        }
        Home next = home.withWitnessed(set.witnessed());
        HomeHolds.put(turn, next);
        for (Vm vm : turn.stored().members(home.plan())) {
            if (vm.part().home() == home.number() && vm.part().witnessed() != set.witnessed()) {
                turn.put(vm.withReplica(vm.part().in(next)));
            }
        }
        return null;
    }

    private static @Nullable Rejected leaving(StepDraft turn, Home home, SiteRequest.SetLeaving set) {
        if (!home.here() || home.number() != set.number()) {
            return refuse(home, Phrase.PLAN_MOVED);
        }
        // What would stop the hand-over, or the way back, is told before any guest is shut down.
        for (Vm vm : set.leaving() && !home.leaving() ? turn.stored().members(home.plan()) : List.<Vm>of()) {
            if (HomeGuard.why(turn, vm) instanceof Waiting why) {
                return refuse(
                        home,
                        Phrase.PLAN_VM_WAITS,
                        vm.name(),
                        why.reason().message().asArgument(why.arguments()));
            }
            if (!GuestFences.of(turn, vm.id()).strays().isEmpty()) {
                return refuse(home, Phrase.PLAN_VM_MAY_RUN, vm.name());
            }
            if (turn.stored().departures().get(vm.id()) instanceof Departure departure) {
                return Rejected.reject(
                        Rejected.Code.NOT_NOW, "vm", Refusal.REJECT_VM_LEAVES, vm.name(), departure.cluster());
            }
            if (turn.stored().suspended().containsKey(vm.id())) {
                return Rejected.reject(Rejected.Code.NOT_NOW, "vm", Refusal.REJECT_VM_SUSPENDED, vm.name());
            }
        }
        HomeHolds.put(turn, home.withLeaving(set.leaving()));
        return null;
    }

    private static @Nullable Rejected giveAway(StepDraft turn, Home home, SiteRequest.GiveAway give) {
        if (home.number() > give.number()) {
            return null;
        }
        if (!home.leaving() || home.number() != give.number()) {
            return refuse(home, Phrase.PLAN_MOVED);
        }
        for (Vm vm : turn.stored().members(home.plan())) {
            if (!silent(turn, vm)) {
                return refuse(home, Phrase.PLAN_VM_MAY_RUN, vm.name());
            }
            long last = turn.placements().get(vm.id()) instanceof Placement ended ? ended.run() : 0;
            if (!(give.sent().get(vm.id()) instanceof SiteRequest.Sent sent)
                    || sent.run() != last
                    || sent.point().isEmpty()) {
                return refuse(home, Phrase.PLAN_VM_UNSENT, vm.name());
            }
            turn.put(vm.withReplica(vm.part().withBase(sent.point())));
        }
        stepDown(turn, home.away(home.number() + 1));
        turn.tell(Message.HOME_GIVEN_AWAY, About.CLUSTER, home.name());
        return null;
    }

    /** No guest of it can write or answer, or go on from its memory. */
    private static boolean silent(StepDraft turn, Vm vm) {
        return turn.live(vm.id()) == null
                && vm.requested() != RequestedState.STARTED
                && !turn.stored().suspended().containsKey(vm.id())
                && GuestFences.of(turn, vm.id()).strays().isEmpty()
                && GuestFences.mayTell(turn, vm.id());
    }

    /** This site is the standby of that home from now on. */
    static void stepDown(StepDraft turn, Home away) {
        HomeHolds.put(turn, away);
        for (Vm vm : turn.stored().members(away.plan())) {
            boolean receives = vm.onStandby() && vm.disks().stream().anyMatch(Replica::isJournal);
            turn.put(vm.withReplica(vm.part().in(away).as(receives ? Replica.Role.RECEIVING : Replica.Role.AWAY)));
            endGuest(turn, vm.id());
        }
    }

    /** For a VM that has just become a replica. */
    static void endGuest(StepDraft turn, VmId vm) {
        Departures.forget(turn, vm);
        GuestFences.reorder(turn, vm, null);
        if (turn.live(vm) == null) {
            DiskWork.forget(turn, vm);
        }
        ReplicaRuns.tend(turn, vm);
    }

    private static @Nullable Rejected take(StepDraft turn, Home home, SiteRequest.TakeHome take) {
        if (home.here() && home.number() == take.number()) {
            return null;
        }
        if (home.here() || take.number() != home.number() + 1) {
            return refuse(home, Phrase.PLAN_MOVED);
        }
        Phrase proof = switch (take.proof()) {
            case GIVEN_AWAY -> take.points().containsValue("") ? null : Phrase.HOME_BY_PEER;
            case WITNESS -> Phrase.HOME_BY_WITNESS;
            case PERSON -> Phrase.HOME_BY_PERSON;
            case NONE, FIRST -> null;
        };
        if (proof == null) {
            return refuse(home, Phrase.PLAN_NO_PROOF);
        }
        if (turn.haFrozen()) {
            return Rejected.frozen(home.name());
        }
        Home taken = home.taken(take.number(), take.proof(), take.actor());
        HomeHolds.put(turn, taken);
        turn.tell(Message.HOME_TAKEN, About.CLUSTER, home.name(), take.actor(), proof.asArgument());
        for (Vm vm : turn.stored().members(home.plan())) {
            Settling.begin(
                    turn, vm.withReplica(vm.part().in(taken)), take.points().get(vm.id()));
        }
        return null;
    }

    private static @Nullable Rejected heard(StepDraft turn, Home home, SiteRequest.HeardOfHome word) {
        if (Validation.range("number", word.number(), 1, HIGHEST_NUMBER) instanceof Rejected wrong) {
            return wrong;
        }
        long lastAtPeer = word.atPeer() ? word.number() : word.number() - 1;
        if (lastAtPeer > home.number()) {
            stepDown(turn, home.away(lastAtPeer));
            turn.tell(Message.HOME_LOST, About.CLUSTER, home.name());
        } else if (home.here() && !word.atPeer() && word.number() == home.number()) {
            HomeHolds.put(turn, home.withHold(word.hold() == home.hold() ? 0 : home.hold()));
        }
        return null;
    }

    private static @Nullable Rejected confirm(StepDraft turn, Home home, String actor) {
        if (!home.here()) {
            return refuse(home, Phrase.PLAN_MOVED);
        }
        if (home.outage() != null) {
            return refuse(home, Phrase.PLAN_SITE_DOWN);
        }
        if (home.startsHeld()) {
            HomeHolds.put(turn, home.withHold(0));
            turn.tell(Message.HOME_CONFIRMED, About.CLUSTER, home.name(), actor);
        }
        return null;
    }
}
