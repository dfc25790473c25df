package io.holdfast.core.volumes;

import io.holdfast.core.inventory.Slot;
import java.util.List;

/**
 * The guest's memory in a {@link Snapshot}. To load it also takes the disks back to the snapshot. So it is due only
 * while no guest can have run since the disks were at that instant.
 *
 * @param cpu of the guest, in the words of its host; empty: the memory is not saved yet
 * @param slots where the guest's devices sat
 * @param suspend it was saved to suspend the VM, and its snapshot goes when it is loaded
 * @param dueAfterRun the first guest after this run goes on from it; 0: it is not due
 */
public record Memory(String cpu, List<Slot> slots, boolean suspend, long dueAfterRun) {
    public Memory {
        slots = List.copyOf(slots);
    }

    /** What a new snapshot is to do about the guest's memory. */
    public enum Wish {
        NONE,
        SAVE,
        SUSPEND
    }

    /** What a start is told. With {@code once}, its host deletes the snapshot before the guest runs. */
    public record Load(String tag, String cpu, boolean once) {}

    public Memory saved(String guestCpu) {
        return new Memory(guestCpu, slots, suspend, 0);
    }

    public Memory dueAfter(long run) {
        return new Memory(cpu, slots, suspend, run);
    }

    /** Only a person's revert loads it. */
    public Memory shelved() {
        return new Memory(cpu, slots, false, 0);
    }
}
