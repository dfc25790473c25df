package io.holdfast.core.decision.recovery;

import io.holdfast.core.About;
import io.holdfast.core.Alarm;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.DatastoreSpace;
import io.holdfast.core.decision.placement.UnfinishedDisks;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Message;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * Guests that QEMU paused because a disk answered with an error. Each is an alarm, and does not count as running. The
 * host's agent lets such a guest go on by itself while the host's leases are held; one that stays paused for
 * {@link #LIMIT_MILLIS} is treated as the policy table says of a host without its storage: ended there, and started
 * elsewhere. Not so when the storage itself errs, a full one for example: no other host would help, and the guest goes
 * on by itself when there is space again. So a guest stays where it is while one on another host is paused on the same
 * datastore, while a datastore of it is nearly full, and while it reads from a backup. It leaves only once until it has
 * run well.
 */
public final class IoErrors {
    /** An array whose other controller takes over, or a path that comes back, needs less. */
    static final long LIMIT_MILLIS = 60_000;

    /** A guest on a full datastore runs until it writes: only a longer run without an error says that all is well. */
    static final long WELL_NANOS = 600_000_000_000L;

    private IoErrors() {}

    /** A report names this run as alive. */
    public static void reported(StepDraft turn, Placement placement, VmStatus status) {
        if (status.state() == VmState.IO_ERROR && StorageLoss.holdsUp(turn, placement.vm(), placement.host())) {
            // The datastore has the alarm, and the time for this guest begins when it is back.
            ended(turn, placement.vm());
        } else if (status.state() == VmState.IO_ERROR) {
            notYetWell(turn, placement.vm());
            paused(turn, placement);
        } else if (status.state() == VmState.NO_ROOM) {
            // No other host has more room, and an end would lose the writes that wait in QEMU.
            alarm(turn, placement, Message.ALARM_GUEST_NO_ROOM, Message.ALARM_GUEST_IO_ERROR);
        } else if (status.state() == VmState.RUNNING) {
            Long left = turn.leftOnIoError.get(placement.vm());
            if (left != null && turn.nanos() - left >= WELL_NANOS) {
                turn.leftOnIoError = turn.leftOnIoError.minus(placement.vm());
            }
            if (lasts(turn, placement.vm())) {
                ended(turn, placement.vm());
                String host = turn.name(placement.host());
                tell(turn, placement, Message.VM_IO_ERROR_OVER, host);
            }
        }
    }

    /** The guest has only just been started, or has an error: the time that it must run well begins anew. */
    static void notYetWell(StepDraft turn, VmId vm) {
        if (turn.leftOnIoError.containsKey(vm)) {
            turn.leftOnIoError = turn.leftOnIoError.plus(vm, turn.nanos());
        }
    }

    /** The guest of this VM is known to be paused on an I/O error. */
    static boolean lasts(StepDraft turn, VmId vm) {
        return turn.alarmed(Message.ALARM_GUEST_IO_ERROR, vm.value())
                || turn.alarmed(Message.ALARM_GUEST_NO_ROOM, vm.value());
    }

    /** The guest runs again, or its run has ended. */
    static void ended(StepDraft turn, VmId vm) {
        turn.clear(Message.ALARM_GUEST_IO_ERROR, vm.value());
        turn.clear(Message.ALARM_GUEST_NO_ROOM, vm.value());
    }

    /** A paused guest has one of the two alarms. */
    private static void alarm(StepDraft turn, Placement placement, Message alarm, Message other) {
        VmId vm = placement.vm();
        String host = turn.name(placement.host());
        boolean isNew = !lasts(turn, vm);
        turn.clear(other, vm.value());
        turn.raise(alarm, vm.value(), List.of(turn.name(vm), host));
        if (isNew) {
            tell(turn, placement, Message.VM_IO_ERROR, host);
        }
    }

    private static void paused(StepDraft turn, Placement placement) {
        alarm(turn, placement, Message.ALARM_GUEST_IO_ERROR, Message.ALARM_GUEST_NO_ROOM);
        long since = Objects.requireNonNull(
                        turn.alarm(Message.ALARM_GUEST_IO_ERROR, placement.vm().value()))
                .sinceWallMillis();
        if (turn.wall() - since >= LIMIT_MILLIS && mayLeave(turn, placement)) {
            leave(turn, placement);
        }
    }

    private static boolean mayLeave(StepDraft turn, Placement placement) {
        Vm vm = turn.vms().get(placement.vm());
        return vm != null
                && !turn.leftOnIoError.containsKey(vm.id())
                && UnfinishedDisks.overlay(turn, vm.disks()) == null
                && vm.writableDatastores().stream().noneMatch(datastore -> DatastoreSpace.refuses(turn, datastore, 0))
                && !storageErrs(turn, vm, placement.host());
    }

    /** A guest on another host is paused as well, and has a datastore in common with this VM. */
    private static boolean storageErrs(StepDraft turn, Vm vm, HostId host) {
        for (Alarm alarm : turn.alarms().values()) {
            if (alarm.message() == Message.ALARM_GUEST_IO_ERROR) {
                Vm other = turn.vms().get(new VmId(alarm.subject()));
                Placement placement = turn.placements().get(new VmId(alarm.subject()));
                if (other != null
                        && placement != null
                        && placement.live()
                        && !placement.servingHost().equals(host)
                        && !Collections.disjoint(other.datastores(), vm.datastores())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static void leave(StepDraft turn, Placement placement) {
        VmId vm = placement.vm();
        List<Vm> guest = List.of(turn.vm(vm));
        if (!ForcedRelocation.begin(turn, placement.host(), guest, _ -> true, Message.SEEN_IO_ERROR, turn.name(vm))
                .isEmpty()) {
            turn.leftOnIoError = turn.leftOnIoError.plus(vm, turn.nanos());
            String seconds = String.valueOf(LIMIT_MILLIS / 1000);
            tell(turn, placement, Message.VM_IO_ERROR_LEAVES, turn.name(placement.host()), seconds);
        }
    }

    private static void tell(StepDraft turn, Placement placement, Message message, String... more) {
        String[] arguments = new String[more.length + 1];
        arguments[0] = turn.name(placement.vm());
        System.arraycopy(more, 0, arguments, 1, more.length);
        turn.tell(message, About.of(placement.host(), placement.vm()), arguments);
    }
}
