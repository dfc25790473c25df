package io.holdfast.core.health;

import io.holdfast.core.inventory.VmId;

/**
 * One VM as a host's lease slot shows it.
 *
 * @param handedOver the run has ended because a live move took its guest completely
 * @param parked the run is parked, and its agent takes a wake from the mailbox. An older agent never says so
 * @param killed its process is dying, and has no write left but those that its host may retain
 */
public record SlotVm(VmId vm, long run, boolean ended, boolean handedOver, boolean parked, boolean killed) {
    public SlotVm(VmId vm, long run, boolean ended, boolean handedOver, boolean parked) {
        this(vm, run, ended, handedOver, parked, false);
    }

    public SlotVm(VmId vm, long run, boolean ended, boolean handedOver) {
        this(vm, run, ended, handedOver, false);
    }

    public SlotVm(VmId vm, long run, boolean ended) {
        this(vm, run, ended, false);
    }
}
