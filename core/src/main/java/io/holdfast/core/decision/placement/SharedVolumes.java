package io.holdfast.core.decision.placement;

import io.holdfast.core.Alarm;
import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Message;
import io.holdfast.core.volumes.VolumeIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Volumes with two owners that are no shared disks. New ones are refused, but a database of an older version may hold
 * them: people are told, and of two such VMs only one is started at a time.
 */
public final class SharedVolumes {
    private record Owner(Vm vm, Disk disk) {}

    private SharedVolumes() {}

    /** Looks at all VMs: an alarm for each that shares a writable volume with another. */
    public static void review(StepDraft turn) {
        Map<VolumeIdentity, Owner> writers = new HashMap<>();
        TreeMap<VmId, List<String>> shared = new TreeMap<>();
        // Those that write go first, so that each reader finds them.
        for (boolean readOnly : new boolean[] {false, true}) {
            for (Vm vm : turn.vms().values()) {
                for (Disk disk : vm.disks()) {
                    VolumeIdentity identity = disk.readOnly() == readOnly ? identity(turn, disk) : null;
                    Owner first = identity == null ? null : writers.get(identity);
                    if (identity != null && first == null && !readOnly) {
                        writers.put(identity, new Owner(vm, disk));
                    } else if (first != null
                            && !first.vm().id().equals(vm.id())
                            && !first.disk().sharedLike(disk)) {
                        shared.putIfAbsent(vm.id(), about(turn, vm, first.vm(), disk));
                        shared.putIfAbsent(first.vm().id(), about(turn, first.vm(), vm, first.disk()));
                    }
                }
            }
        }
        shared.forEach((vm, arguments) -> turn.raise(Message.ALARM_VOLUME_SHARED, vm.value(), arguments));
        for (Alarm alarm : turn.alarms().values()) {
            if (alarm.message() == Message.ALARM_VOLUME_SHARED && !shared.containsKey(new VmId(alarm.subject()))) {
                turn.clear(Message.ALARM_VOLUME_SHARED, alarm.subject());
            }
        }
    }

    private static List<String> about(StepDraft turn, Vm vm, Vm other, Disk disk) {
        return List.of(vm.name(), other.name(), disk.volume(), turn.name(disk.datastore()));
    }

    /** A VM has been changed or removed: what it shared may be over. */
    public static void changed(StepDraft turn) {
        if (turn.alarms().values().stream().anyMatch(alarm -> alarm.message() == Message.ALARM_VOLUME_SHARED)) {
            review(turn);
        }
    }

    /** Another VM that may run, and has a writable volume in common with this one; null: none. */
    public static @Nullable Vm running(StepDraft turn, Vm vm) {
        if (!turn.alarmed(Message.ALARM_VOLUME_SHARED, vm.id().value())) {
            return null;
        }
        for (Vm other : turn.vms().values()) {
            boolean runs = !other.id().equals(vm.id()) && turn.live(other.id()) != null;
            if (runs && vm.disks().stream().anyMatch(disk -> has(turn, other, disk))) {
                return other;
            }
        }
        return null;
    }

    /** What a disk is; null: its datastore is not known, or has no such volume. */
    public static @Nullable VolumeIdentity identity(StepDraft turn, Disk disk) {
        Datastore datastore = turn.datastores().get(disk.datastore());
        return datastore == null ? null : VolumeIdentity.of(datastore.location(), disk.volume());
    }

    /** Whether a VM has this disk too, and one of them writes to it, unless both have declared that. */
    public static boolean has(StepDraft turn, Vm vm, Disk disk) {
        VolumeIdentity identity = identity(turn, disk);
        for (Disk its : vm.disks()) {
            if (!(its.readOnly() && disk.readOnly())
                    && !its.sharedLike(disk)
                    && identity != null
                    && identity.equals(identity(turn, its))) {
                return true;
            }
        }
        return false;
    }
}
