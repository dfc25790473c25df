package io.holdfast.protocol.lease;

import io.holdfast.protocol.agent.SlotVm;
import java.util.List;

/**
 * Says in a lease slot that a run's process is dying, and has no write left but those that its host may retain. The run
 * is listed a second time, as with {@link ParkedMarks}, under a negative number of a range of its own.
 */
public final class KilledMarks {
    private KilledMarks() {}

    public static SlotVm of(String vmId, long run) {
        return ParkedMarks.of(vmId, number(run));
    }

    /** Whether this entry of a slot is a living run, and the slot has the mark for it. */
    public static boolean marked(SlotVm listed, List<SlotVm> slot) {
        return ParkedMarks.has(listed, number(listed.getRun()), slot);
    }

    private static long number(long run) {
        return Long.MAX_VALUE / 2 + run;
    }
}
