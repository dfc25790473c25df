package io.holdfast.core.placement;

import io.holdfast.core.inventory.HostId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A live move that evens out the load of two hosts.
 *
 * @param back the move in the other direction that has to follow, if this one begins a swap
 */
public record Recommendation(
        PlanVm vm, Side from, Side to, @Nullable Recommendation back) {
    /** One of the two hosts, with its {@link HostLoad#highest} before and after the move. */
    public record Side(HostId host, double before, double after) {}

    /** By how much the load of the fuller of the two hosts falls, as a share. The first move of a swap may lose. */
    public double gain() {
        return from.before() - Math.max(from.after(), to.after());
    }

    /** This move, and the one that has to follow. */
    public List<Recommendation> moves() {
        return back == null ? List.of(this) : List.of(this, back);
    }
}
