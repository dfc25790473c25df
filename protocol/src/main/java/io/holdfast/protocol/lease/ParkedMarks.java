package io.holdfast.protocol.lease;

import io.holdfast.protocol.agent.SlotVm;
import java.util.List;

/**
 * Says in a lease slot that a run is parked, and that its agent takes a wake from the mailbox. The run is listed a
 * second time, as the end of a negative run that is no {@link HandOverMarks hand-over}. Older keepers and observers
 * pass that on under the seal.
 */
public final class ParkedMarks {
    /** So many entries fit into a slot. Ends are written first, so a mark beyond these would push a living run out. */
    public static final int SLOT_ENTRIES = 150;

    private ParkedMarks() {}

    public static SlotVm of(String vmId, long run) {
        return SlotVm.newBuilder()
                .setVmId(vmId)
                .setRun(Long.MIN_VALUE + run)
                .setEnded(true)
                .build();
    }

    /** Whether this entry of a slot is a living run, and the slot has the mark for it. */
    public static boolean marked(SlotVm listed, List<SlotVm> slot) {
        return has(listed, listed.getRun(), slot);
    }

    static boolean has(SlotVm listed, long number, List<SlotVm> slot) {
        if (listed.getEnded()) {
            return false;
        }
        // Ends come first, and most slots have none: so this costs nothing in a quiet cluster.
        for (SlotVm other : slot) {
            if (!other.getEnded()) {
                break;
            }
            if (other.getRun() == Long.MIN_VALUE + number && other.getVmId().equals(listed.getVmId())) {
                return true;
            }
        }
        return false;
    }
}
