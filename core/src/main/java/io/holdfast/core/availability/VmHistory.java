package io.holdfast.core.availability;

import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.FailoverId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Walks through what happened to one VM, and adds up the part that lies within a period. */
final class VmHistory {
    /** Something that happened to the VM, at a wall-clock instant in milliseconds. */
    sealed interface Moment {
        long at();
    }

    /** The guest was started, or goes on after a pause. */
    record Runs(long at) implements Moment {}

    /** The VM is down, at least until {@code until}. A failover is dated back, so an older start may follow it. */
    record Down(long at, Downtime.Cause cause, @Nullable FailoverId failover, long until) implements Moment {}

    /** The VM is off, and is meant to be. */
    record Off(long at) implements Moment {}

    /** If the VM is down, nobody waits for it any more; with a failover, only if it is down in that one. */
    record GivenUp(long at, @Nullable FailoverId failover) implements Moment {}

    private final VmId vm;
    private final long from;
    private final long to;
    private final List<Downtime> downtimes = new ArrayList<>();
    private boolean inService;
    private @Nullable Down down;
    private long serviceMillis;

    VmHistory(VmId vm, long from, long to) {
        this.vm = vm;
        this.from = from;
        this.to = to;
    }

    /** @param ranAtFirst the VM was in service when the records began */
    Availability.OfVm walk(String name, boolean ranAtFirst, List<Moment> moments) {
        inService = ranAtFirst;
        long last = from;
        for (Moment moment : moments.stream()
                .filter(each -> each.at() <= to)
                .sorted(Comparator.comparingLong(Moment::at))
                .toList()) {
            long at = Math.max(from, moment.at());
            serviceMillis += inService ? at - last : 0;
            last = at;
            take(moment);
        }
        serviceMillis += inService ? to - last : 0;
        end(to, Downtime.Ending.STILL_DOWN);
        long all = downtimes.stream().mapToLong(Downtime::millis).sum();
        long planned = downtimes.stream()
                .filter(each -> each.cause().planned())
                .mapToLong(Downtime::millis)
                .sum();
        return new Availability.OfVm(
                vm, name, new Availability.Sum(serviceMillis, all - planned, planned), List.copyOf(downtimes));
    }

    private void take(Moment moment) {
        switch (moment) {
            case Runs runs -> {
                inService = true;
                if (down != null && runs.at() >= down.until()) {
                    end(runs.at(), Downtime.Ending.RUNNING);
                }
            }
            case Down next -> {
                boolean firstStart = next.cause() == Downtime.Cause.START_DELAYED && !inService;
                if (!firstStart
                        && (down == null || next.failover() != null || down.cause() == Downtime.Cause.COLD_MOVE)) {
                    end(next.at(), Downtime.Ending.STILL_DOWN);
                    down = next;
                    inService = true;
                }
            }
            case Off off -> leaveOff(off.at());
            case GivenUp given -> {
                if (down != null
                        && (given.failover() == null || given.failover().equals(down.failover()))) {
                    leaveOff(given.at());
                }
            }
        }
    }

    private void leaveOff(long at) {
        end(at, Downtime.Ending.LEFT_OFF);
        inService = false;
    }

    private void end(long at, Downtime.Ending ending) {
        if (down != null && at > from) {
            downtimes.add(new Downtime(vm, Math.max(from, down.at()), at, down.cause(), ending, down.failover()));
        }
        down = null;
    }
}
