package io.holdfast.core.availability;

import io.holdfast.core.RunKey;
import io.holdfast.core.State;
import io.holdfast.core.TimelineEntry;
import io.holdfast.core.drill.DrillReview;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Failover;
import io.holdfast.core.recovery.RestartLine;
import io.holdfast.core.recovery.VmOutcome;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads the timeline and the failovers of one cluster, and keeps only what says whether a VM ran. */
public final class AvailabilityMeter {
    private static final Set<String> GIVING_UP = Set.of(
            Phrase.DID_STOP_VM.asArgument(), Phrase.DID_DISABLE_VM.asArgument(), Phrase.DID_IGNORE_VM.asArgument());
    private static final String REMOVAL = Phrase.DID_REMOVE_VM.asArgument();

    private final State state;
    private final Map<VmId, List<VmHistory.Moment>> moments = new HashMap<>();
    private final Map<VmId, Boolean> ranAtFirst = new HashMap<>();
    private final Map<VmId, String> names = new HashMap<>();
    private final Map<RunKey, Long> drilledAt = new HashMap<>();
    private final Map<String, VmId> ids = new HashMap<>();
    private final List<Absence> absences = new ArrayList<>();

    /** Begins with the present state, which must not be newer than the last line that will be read. */
    public AvailabilityMeter(State state) {
        this.state = state;
        state.vms().values().forEach(vm -> ids.put(vm.name(), vm.id()));
    }

    /** Takes the next line of the timeline, oldest first. */
    public void read(TimelineEntry line) {
        if (line.message() == Message.OPERATOR_DID) {
            readDeed(line);
            return;
        }
        VmId vm = line.vm();
        if (vm != null && (line.message() == Message.DRILL_KILLS || line.message() == Message.DRILL_CUTS_POWER)) {
            drilledAt.put(new RunKey(vm, Long.parseLong(line.arguments().get(1))), line.wallMillis());
        }
        if (vm != null && line.message() == Message.VM_PLACED) {
            ranAtFirst.putIfAbsent(vm, line.failover() != null);
        }
        VmHistory.Moment moment = moment(line);
        if (vm == null || moment == null) {
            return;
        }
        String name = line.arguments().getFirst();
        names.put(vm, name);
        ids.put(name, vm);
        boolean start = switch (line.message()) {
            case VM_RUNNING, VM_WAITS, VM_START_FAILED -> line.failover() == null;
            default -> false;
        };
        ranAtFirst.putIfAbsent(vm, !start);
        // A failover's own record says whether the VM was down while it waited: it may have run on.
        if (line.failover() == null || !(moment instanceof VmHistory.Down)) {
            of(vm).add(moment);
        }
    }

    /** Takes a time without a manager, before all failovers. */
    public void read(Absence absence) {
        absences.add(absence);
    }

    /** Takes a failover, open or closed, once, and after all lines. */
    public void read(Failover failover) {
        long since = switch (failover.verdict()) {
            case DEAD, REBOOTED -> lastSign(failover.suspectedWallMillis());
            default -> RestartLine.downSince(failover);
        };
        for (VmOutcome outcome : failover.vms()) {
            if (outcome.result() == VmOutcome.Result.KEPT) {
                continue;
            }
            ranAtFirst.putIfAbsent(outcome.vm(), true);
            List<VmHistory.Moment> its = of(outcome.vm());
            long until = outcome.done()
                    ? Math.max(failover.openedWallMillis(), outcome.runningWallMillis())
                    : Long.MAX_VALUE;
            Long drilled = drilledAt.get(new RunKey(outcome.vm(), outcome.fromRun()));
            Downtime.Cause cause = drilled != null && since - drilled < DrillReview.ACT_MILLIS
                    ? Downtime.Cause.DRILL
                    : cause(failover.verdict());
            // First, because a crash comes before what follows from it in the same millisecond.
            its.addFirst(new VmHistory.Down(since, cause, failover.id(), until));
            if (outcome.result() == VmOutcome.Result.RUNNING) {
                its.add(new VmHistory.Runs(Math.max(since, until)));
            } else if (outcome.result() == VmOutcome.Result.NOT_RESTARTED && !failover.open()) {
                its.add(new VmHistory.GivenUp(Math.max(since, failover.closedWallMillis()), failover.id()));
            }
        }
    }

    private long lastSign(long missedMillis) {
        return absences.stream()
                .filter(absence -> absence.hides(missedMillis))
                .mapToLong(Absence::fromMillis)
                .min()
                .orElse(missedMillis);
    }

    /** What was read, within this period of wall-clock milliseconds. The timeline must cover the period. */
    public Availability between(long fromMillis, long toMillis) {
        Set<VmId> all = new TreeSet<>(ranAtFirst.keySet());
        all.addAll(state.vms().keySet());
        List<Availability.OfVm> vms = new ArrayList<>();
        for (VmId id : all) {
            Vm vm = state.vms().get(id);
            Placement placement = state.guestPlacement(id);
            boolean ran = ranAtFirst.getOrDefault(id, placement != null && placement.live());
            String name = vm == null ? names.getOrDefault(id, id.value()) : vm.name();
            vms.add(new VmHistory(id, fromMillis, Math.max(fromMillis, toMillis)).walk(name, ran, of(id)));
        }
        return new Availability(vms.stream()
                .filter(vm -> vm.sum().serviceMillis() > 0)
                .sorted(Comparator.comparingLong(
                                (Availability.OfVm vm) -> -vm.sum().unplannedMillis())
                        .thenComparing(Availability.OfVm::name))
                .toList());
    }

    /** A VM that is down already gets no line of its own when a person stops or removes it. */
    private void readDeed(TimelineEntry line) {
        String deed = line.arguments().get(1);
        String subject = line.arguments().get(2);
        VmId named = ids.get(subject);
        if (deed.equals(REMOVAL)) {
            of(new VmId(subject)).add(new VmHistory.Off(line.wallMillis()));
        } else if (named != null && GIVING_UP.contains(deed)) {
            of(named).add(new VmHistory.GivenUp(line.wallMillis(), null));
        }
    }

    private List<VmHistory.Moment> of(VmId vm) {
        return moments.computeIfAbsent(vm, key -> new ArrayList<>());
    }

    private static VmHistory.@Nullable Moment moment(TimelineEntry line) {
        long at = line.wallMillis();
        return switch (line.message()) {
            case VM_RUNNING, VM_IO_ERROR_OVER -> new VmHistory.Runs(at);
            case VM_STOPPED, VM_GUEST_SHUTDOWN, VM_NOT_RESTARTED, VM_LEFT_STOPPED, VM_HELD -> new VmHistory.Off(at);
            case VM_IO_ERROR -> new VmHistory.Down(at, Downtime.Cause.DISK_ERROR, null, at);
            case VM_RESET, VM_RESET_BY_PROBE -> new VmHistory.Down(at, Downtime.Cause.GUEST_HUNG, null, at);
            case MOVE_COLD -> new VmHistory.Down(at, Downtime.Cause.COLD_MOVE, null, at);
            case VM_WAITS, VM_START_FAILED -> new VmHistory.Down(at, Downtime.Cause.START_DELAYED, null, at);
            default -> null;
        };
    }

    private static Downtime.Cause cause(Verdict verdict) {
        return switch (verdict) {
            case DEAD, REBOOTED, OPERATOR, AGENT_DOWN, MANAGER_SIDE -> Downtime.Cause.HOST_FAILED;
            case STORAGE_LOST -> Downtime.Cause.STORAGE_LOST;
            case UPLINK_LOST, PARTITIONED -> Downtime.Cause.NETWORK_LOST;
            case VM_ENDED -> Downtime.Cause.VM_CRASHED;
        };
    }
}
