package io.holdfast.core.decision.readiness;

import io.holdfast.core.inventory.HostId;
import io.holdfast.core.placement.AmpleRoom;
import io.holdfast.core.placement.PlanVm;
import io.holdfast.core.readiness.Reserve;
import io.holdfast.core.settings.ReservePolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Goes through every failure for which the cluster keeps room. {@link AmpleRoom} settles the easy ones, and the planner
 * of failovers settles the others. This can take a second, so no step of the core may call it.
 */
public final class ReserveProof {
    /** In the unit of {@link FailurePlans#work}. Times: docs/reference/benchmarks.md. */
    static final long MOST_WORK = 8_000_000;

    /** People read no more. */
    private static final int MOST_GAPS = 10;

    private static final int WORK_OF_AMPLE_ROOM = 40;

    private final Occupancy occupancy;
    private final FailurePlans plans;
    private final AmpleRoom ample;
    private final long mostWork;
    private final int mostGaps;
    private final List<Reserve.Gap> certain = new ArrayList<>();
    private final List<Reserve.Gap> possible = new ArrayList<>();
    private int checked;

    /** @param mostGaps the search ends at so many certain gaps; 1: at any gap */
    ReserveProof(Occupancy occupancy, long mostWork, int mostGaps) {
        this.occupancy = occupancy;
        this.mostWork = mostWork;
        this.mostGaps = mostGaps;
        plans = new FailurePlans(occupancy);
        ample = new AmpleRoom(occupancy.cluster());
    }

    /** The reserve with its gaps, and what would close them. */
    public static Reserve of(Occupancy occupancy) {
        Reserve found = new ReserveProof(occupancy, MOST_WORK, MOST_GAPS).run();
        List<Reserve.Remedy> remedies =
                found.gaps().isEmpty() || !occupancy.unplaced().isEmpty()
                        ? List.of()
                        : new ReserveRemedies(occupancy, found.gaps().getFirst()).all();
        return new Reserve(found.checked(), found.complete(), found.gaps(), remedies, occupancy.anchors());
    }

    long work() {
        return plans.work()
                + (long) checked * WORK_OF_AMPLE_ROOM
                + (long) occupancy.cluster().vms().size() * occupancy.racks().size();
    }

    Reserve run() {
        if (!occupancy.unplaced().isEmpty()) {
            certain.add(new Reserve.Gap(List.of(), true, occupancy.unplaced()));
        }
        // The fullest hosts go first: a search that is cut short has then seen the likeliest gaps.
        List<HostId> hosts = occupancy.racks().keySet().stream()
                .sorted(Comparator.comparingLong(host -> -plans.vmsOn(List.of(host)).stream()
                        .mapToLong(PlanVm::memoryBytes)
                        .sum()))
                .toList();
        ReservePolicy policy = occupancy.settings().reserve();
        boolean complete =
                (!policy.site() || occupancy.sites().values().stream().allMatch(this::check))
                        && (!policy.rack() || checkRacks());
        for (int size = 1; complete && size <= policy.hosts(); size++) {
            complete = checkCombinations(new ArrayList<>(), hosts, size);
        }
        return new Reserve(
                checked,
                complete,
                Stream.concat(certain.stream(), possible.stream())
                        .limit(mostGaps)
                        .toList(),
                List.of(),
                List.of());
    }

    private boolean checkRacks() {
        Map<String, List<HostId>> racks = new TreeMap<>();
        occupancy
                .racks()
                .forEach((host, rack) -> racks.computeIfAbsent(
                                rack.isEmpty() ? "/" + host.value() : rack, key -> new ArrayList<>())
                        .add(host));
        return racks.values().stream().allMatch(this::check);
    }

    private boolean checkCombinations(List<HostId> chosen, List<HostId> others, int size) {
        if (chosen.size() == size) {
            return check(List.copyOf(chosen));
        }
        for (int at = 0; at < others.size(); at++) {
            chosen.add(others.get(at));
            if (!checkCombinations(chosen, others.subList(at + 1, others.size()), size)) {
                return false;
            }
            chosen.removeLast();
        }
        return true;
    }

    /** False: the search is over, and this failure was not checked. */
    private boolean check(List<HostId> lost) {
        if (certain.size() >= mostGaps || (mostGaps == 1 && !possible.isEmpty()) || work() > mostWork) {
            return false;
        }
        checked++;
        boolean told = certain.stream().anyMatch(gap -> !gap.hosts().isEmpty() && lost.containsAll(gap.hosts()));
        Reserve.Gap gap = told || ample.without(lost) ? null : plans.gap(lost);
        if (gap != null) {
            (gap.certain() ? certain : possible).add(gap);
        }
        return true;
    }
}
