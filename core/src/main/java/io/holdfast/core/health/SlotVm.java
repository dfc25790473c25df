package io.holdfast.core.health;

import io.holdfast.core.inventory.VmId;

/**
 * One VM as a host's lease slot shows it.
 *
 * @param handedOver the run has ended because a live move took its guest completely
 * @param parked the run is parked, and its agent takes a wake from the mailbox. An older agent never says so
 */
public record SlotVm(VmId vm, long run, boolean ended, boolean handedOver, boolean parked) {
    public SlotVm(VmId vm, long run, boolean ended, boolean handedOver) {
        this(vm, run, ended, handedOver, false);
    }

    public SlotVm(VmId vm, long run, boolean ended) {
        this(vm, run, ended, false);
    }
}
