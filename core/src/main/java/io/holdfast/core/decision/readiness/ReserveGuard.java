package io.holdfast.core.decision.readiness;

import io.holdfast.core.placement.Recommendation;
import io.holdfast.core.readiness.Reserve;
import java.util.List;
import java.util.Map;

/**
 * Proves the reserve anew for each move of a series. A reserve that holds must go on holding. A reserve with gaps must
 * get no further gap and endanger no further VM: otherwise one VM that is pinned to its host would end all balancing.
 */
final class ReserveGuard {
    private long workLeft = 3 * ReserveProof.MOST_WORK;
    private Occupancy occupancy;
    private Reserve reserve;

    ReserveGuard(Occupancy occupancy) {
        this.occupancy = occupancy;
        reserve = prove(occupancy);
    }

    boolean exhausted() {
        return workLeft <= 0;
    }

    /** True: the move keeps the reserve, and later moves count on it. A swap must keep it after each of its moves. */
    boolean accept(Recommendation move) {
        Occupancy occupancyBefore = occupancy;
        Reserve reserveBefore = reserve;
        if (move.moves().stream().allMatch(this::make)) {
            return true;
        }
        occupancy = occupancyBefore;
        reserve = reserveBefore;
        return false;
    }

    private boolean make(Recommendation move) {
        Occupancy moved = occupancy.moved(
                List.of(move.vm()), Map.of(move.vm().id(), move.to().host()));
        Reserve after = prove(moved);
        if (!after.complete() || !after.gaps().stream().allMatch(this::known)) {
            return false;
        }
        occupancy = moved;
        reserve = after;
        return true;
    }

    private boolean known(Reserve.Gap gap) {
        return reserve.gaps().stream()
                .anyMatch(old -> old.hosts().size() == gap.hosts().size()
                        && old.hosts().containsAll(gap.hosts())
                        && (old.certain() || !gap.certain())
                        && old.down().keySet().containsAll(gap.down().keySet()));
    }

    private Reserve prove(Occupancy asked) {
        ReserveProof proof = new ReserveProof(asked, ReserveProof.MOST_WORK, Integer.MAX_VALUE);
        Reserve result = proof.run();
        workLeft -= proof.work();
        return result;
    }
}
