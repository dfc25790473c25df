package io.holdfast.core.guests;

import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.placement.Placement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What programs may be told about the end of a VM's guest (safety argument, section 3, "Proofs for guests"). A live
 * move ends a run but not its guest, so it changes nothing here.
 *
 * @param lastRun no run up to this one can write, and no guest goes on from its memory
 * @param endedRun none up to this one can answer on its network either. It never goes down
 * @param proof the last one that {@code endedRun} waited for; null: no run has ended yet
 * @param strays runs that can write no more, but may still answer. Each is kept as it was placed
 * @param order what a program has asked for; null: nothing
 */
public record GuestFence(
        VmId vm,
        long lastRun,
        long endedRun,
        @Nullable Proof proof,
        List<Placement> strays,
        @Nullable Order order) {
    public GuestFence {
        strays = List.copyOf(strays);
    }

    /**
     * What is to happen to the guest of one run, wherever it moves.
     *
     * @param kills its power is cut
     * @param holds after its end the VM is not started until somebody releases it
     * @param restarts the hold has kept a start back, which the release makes up for
     */
    public record Order(long run, boolean kills, boolean holds, String actor, boolean restarts) {
        public Order restarting(boolean wanted) {
            return new Order(run, kills, holds, actor, wanted);
        }
    }

    /**
     * The stored record, brought up to date: an older version, an adoption and an import end runs without it.
     *
     * @param stored null: there is none
     * @param placement null: the VM has never run
     */
    public static GuestFence of(VmId vm, @Nullable GuestFence stored, @Nullable Placement placement) {
        GuestFence known = stored != null ? stored : new GuestFence(vm, 0, 0, null, List.of(), null);
        if (placement == null || placement.live() || placement.lastKnownRun() <= known.lastRun) {
            return known;
        }
        // Without a lease it was never placed: a person has said that every host that could have it is off.
        boolean placed = !placement.generations().isEmpty();
        return (placed ? known.after(placement, placement.ended()) : known)
                .over(placement.lastKnownRun(), placement.ended());
    }

    /** Whether the guest can't answer after this proof. A person may only have cut the host from its storage. */
    public static boolean silences(Proof proof) {
        return switch (proof) {
            case Proof.PoweredOff _, Proof.ProcessEnded _ -> true;
            case Proof.LeaseExpired expired -> expired.watchdogArmed();
            case Proof.LockedOut _, Proof.OperatorConfirmed _ -> false;
        };
    }

    /** This process can write no more, by these proofs. */
    public GuestFence after(Placement run, List<Proof> proofs) {
        if (proofs.stream().anyMatch(GuestFence::silences)) {
            return this;
        }
        List<Placement> more = new ArrayList<>(strays);
        more.add(run.endedBy(List.of()));
        return new GuestFence(vm, lastRun, endedRun, proof, more, order);
    }

    /**
     * The guest has no process left that could write or take it over. A start that was refused, and a hand-over, end no
     * guest: it may live where an old database does not know it. Only an order needs their number.
     */
    public GuestFence over(long run, List<Proof> proofs) {
        if (order == null
                && proofs.getFirst() instanceof Proof.ProcessEnded ended
                && (ended.how() == Proof.ProcessEnded.How.START_REFUSED || ended.cause() == EndCause.MIGRATED)) {
            return this;
        }
        Proof best = proofs.stream().filter(GuestFence::silences).findFirst().orElse(proofs.getFirst());
        long last = strays.stream().mapToLong(Placement::run).reduce(Math.max(run, lastRun), Math::max);
        return new GuestFence(vm, last, endedRun, proof, strays, order).settled(best);
    }

    /** A stray is silent for good. */
    public GuestFence without(Placement stray, Proof by) {
        List<Placement> left =
                strays.stream().filter(each -> !each.equals(stray)).toList();
        return new GuestFence(vm, lastRun, endedRun, proof, left, order).settled(by);
    }

    private GuestFence settled(Proof by) {
        if (endedRun >= lastRun || strays.stream().anyMatch(stray -> stray.run() <= lastRun)) {
            return this;
        }
        boolean done = order != null && !order.holds() && order.run() <= lastRun;
        return new GuestFence(vm, lastRun, lastRun, by, strays, done ? null : order);
    }

    public GuestFence with(@Nullable Order other) {
        return new GuestFence(vm, lastRun, endedRun, proof, strays, other);
    }

    /** The VM must not be started. */
    public boolean held() {
        return order != null && order.holds() && order.run() <= lastRun;
    }

    /** The present guest is to be killed. */
    public boolean doomed() {
        return order != null && order.kills() && order.run() > lastRun;
    }
}
