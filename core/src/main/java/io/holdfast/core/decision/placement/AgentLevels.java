package io.holdfast.core.decision.placement;

import io.holdfast.core.StepDraft;
import io.holdfast.core.health.Hello;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.GuestDevices;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Slot;
import io.holdfast.core.inventory.Vm;
import java.util.List;

/**
 * Which agents may run a VM during an upgrade. An agent passes over what it does not know, and would start another
 * computer. So each agent tells its level, and what is new in a start names here the level that has brought it.
 */
public final class AgentLevels {
    /** Of release 0.4.0, which tells none. */
    private static final int ANY = 0;

    /** Of release 0.5.0: the hardware of imported guests, the generation id, and an encrypted seed. */
    public static final int FIRST = 1;

    private AgentLevels() {}

    /** The hosts whose agents are too old for this VM. */
    public static List<HostId> lacking(StepDraft turn, Vm vm) {
        int needed = needed(turn, vm);
        return needed == ANY
                ? List.of()
                : turn.health.values().stream()
                        .filter(host -> isBelow(host, needed))
                        .map(HostHealth::host)
                        .toList();
    }

    /** This host is one of {@link #lacking}. */
    public static boolean lacks(StepDraft turn, Vm vm, HostId host) {
        return isBelow(turn.health(host), needed(turn, vm));
    }

    /**
     * This host can't take an encrypted guest live from that one. A newer agent keeps its serial log in a folder that
     * an older one does not make.
     */
    static boolean lacksLogFolder(StepDraft turn, HostId source, HostId target) {
        return isBelow(turn.health(target), FIRST) && !isBelow(turn.health(source), FIRST);
    }

    /** False for a host that has not told its level. */
    public static boolean isBelow(HostHealth host, int level) {
        return host.hello() instanceof Hello hello && hello.level() < level;
    }

    /** No switch has a default, so a new kind of device must be decided. */
    private static int needed(StepDraft turn, Vm vm) {
        GuestDevices devices = vm.hardware().devices();
        int bus = switch (devices.diskBus()) {
            case VIRTIO_BLK, VIRTIO_SCSI, SATA -> ANY;
            case IDE, LSI, MEGASAS, PVSCSI, MPTSAS -> FIRST;
        };
        int card = switch (devices.nicModel()) {
            case VIRTIO, E1000E -> ANY;
            case E1000, RTL8139, VMXNET3 -> FIRST;
        };
        boolean laidOutElsewhere = !devices.diskBuses().isEmpty()
                || vm.slots().stream()
                        .anyMatch(slot -> slot.device().equals(Slot.DMI_BRIDGE) || slot.pci() > Slot.BRIDGED);
        if (laidOutElsewhere || !vm.biosUuid().isEmpty() || vm.nics().stream().anyMatch(nic -> nic.model() != null)) {
            return FIRST;
        }
        // Windows that was made or reverted since the upgrade. It runs without its id rather than nowhere.
        int generation = devices.windows() && vm.generation() != 0 && isOffered(turn, FIRST) ? FIRST : ANY;
        return Math.max(generation, Math.max(bus, card));
    }

    private static boolean isOffered(StepDraft turn, int level) {
        return turn.hosts().values().stream()
                .anyMatch(host ->
                        !isBelow(turn.health(host.id()), level) && HostCapacity.whyNotEligible(turn, host) == null);
    }
}
