package io.holdfast.core.readiness;

import io.holdfast.core.TimelineEntry;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Sentence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the core did when changes and an outage were played on a copy of the state.
 *
 * @param zeroWallMillis the instant of the outage in the timeline; without an outage, that of the changes
 * @param vms those that were down or changed their host
 * @param reserve after the changes and before the outage; null without changes, or where no reserve is kept
 * @param complete false: the play reached its limit while things still happened
 */
public record Prediction(
        long zeroWallMillis,
        List<TimelineEntry> timeline,
        List<OfVm> vms,
        @Nullable Check reserve,
        boolean complete) {
    public Prediction {
        timeline = List.copyOf(timeline);
        vms = List.copyOf(vms);
    }

    /**
     * What becomes of one VM. It is down while it has no process, or lacks a disk or a network.
     *
     * @param to null: it stays down
     * @param downMillis until it runs again, without the boot of its guest
     * @param why it stays down; null if it does not
     * @param runsOn it counts as down only because its guest lacks a network
     */
    public record OfVm(
            VmId vm,
            HostId from,
            @Nullable HostId to,
            long downMillis,
            @Nullable Sentence why,
            boolean runsOn) {}
}
