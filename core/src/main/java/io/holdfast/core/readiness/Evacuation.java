package io.holdfast.core.readiness;

import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Sentence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the core did with the guests of some hosts when work on those hosts was played on a copy of the state.
 *
 * @param complete false: the play reached its limit while things still happened
 */
public record Evacuation(List<OfVm> vms, boolean complete) {
    public Evacuation {
        vms = List.copyOf(vms);
    }

    public enum Fate {
        MIGRATE,
        /** It is shut down, and started on another host. */
        COLD,
        /** It is shut down, and waits for its host. */
        FREEZE,
        /** It runs on where it is, so the work waits. */
        BLOCKS,
        /** It is shut down, and no host takes it. */
        DOWN
    }

    /** @param why it blocks the work or stays down; else null */
    public record OfVm(VmId vm, Fate fate, @Nullable Sentence why) {}
}
