package io.holdfast.core.recovery;

import io.holdfast.core.text.Message;
import java.util.List;

/** Why a VM waits: a reason of the closed set with its arguments for people. */
public record Waiting(Reason reason, List<String> arguments) {
    public Waiting {
        arguments = List.copyOf(arguments);
    }

    /** No host that could take a VM has a free device for each of these labels. */
    public static Waiting noDevice(List<String> labels) {
        return new Waiting(Reason.NO_DEVICE, List.of(String.join(", ", labels)));
    }

    /** The closed set. */
    public enum Reason {
        NO_PROOF(Message.WAIT_NO_PROOF),
        /** Its host may only be cut off. */
        PATIENCE(Message.WAIT_PATIENCE),
        /** Its guest may be parked, and HA would not start it again. Arguments: the host, the VM. */
        NOT_RESTARTED(Message.WAIT_NOT_RESTARTED),
        WRITES_IN_FLIGHT(Message.WAIT_WRITES_IN_FLIGHT),
        /** A host may still send writes of a former run, and this start would not lock it out. Argument: that host. */
        RETAINED_WRITES(Message.WAIT_RETAINED_WRITES),
        FILE_LOCKS(Message.WAIT_FILE_LOCKS),
        NO_HEALTHY_HOST(Message.WAIT_NO_HEALTHY_HOST),
        NO_HOST_REACHES_DATASTORE(Message.WAIT_NO_HOST_REACHES_DATASTORE),
        /** The host holds its leases, but has not yet shown this leader what the other hosts run. */
        HOST_READS_LEASES(Message.WAIT_HOST_READS_LEASES),
        /** The host would open another copy of the VM's disks. Arguments: the host, the datastore. */
        TWO_COPIES(Message.WAIT_TWO_COPIES),
        NO_HOST_HAS_NETWORK(Message.WAIT_NO_HOST_HAS_NETWORK),
        NO_CAPACITY(Message.WAIT_NO_CAPACITY),
        NO_DEVICE(Message.WAIT_NO_DEVICE),
        RULES(Message.WAIT_RULES),
        /** Argument: the host. */
        AGENT_TOO_OLD(Message.WAIT_AGENT_TOO_OLD),
        MACHINE_VERSION(Message.WAIT_MACHINE_VERSION),
        START_FAILED_EVERYWHERE(Message.WAIT_START_FAILED_EVERYWHERE),
        START_OVERDUE(Message.WAIT_START_OVERDUE),
        HOSTS_BOOT(Message.WAIT_HOSTS_BOOT),
        BOOT_STORM(Message.WAIT_BOOT_STORM),
        DEPENDENCY(Message.WAIT_DEPENDENCY),
        HIGHER_PRIORITY(Message.WAIT_HIGHER_PRIORITY),
        HA_PAUSED(Message.WAIT_HA_PAUSED),
        /** Its host is shut down or rebooted in an orderly way. */
        FROZEN(Message.WAIT_FROZEN),
        /** Another VM has a disk in common with it, and runs. */
        VOLUME_IN_USE(Message.WAIT_VOLUME_IN_USE),
        /** The lease slot of a host that is not in the inventory lists it. */
        ON_STRANGER(Message.WAIT_ON_STRANGER),
        NOT_AT_HOME(Message.WAIT_NOT_AT_HOME),
        /** The peer site may have taken its plan over. */
        HOME_UNCONFIRMED(Message.WAIT_HOME_UNCONFIRMED),
        KEY_LOCKED(Message.WAIT_KEY_LOCKED),
        NO_SITE_LEASE(Message.WAIT_NO_SITE_LEASE),
        /** One of its disks is still being made. */
        DISK_UNFINISHED(Message.WAIT_DISK_UNFINISHED),
        /** The disks hold neither what they did nor what a snapshot did. */
        HALF_REVERTED(Message.WAIT_HALF_REVERTED),
        /** Another volume is being made of one of its disks. */
        DISK_COPIED(Message.WAIT_DISK_COPIED),
        /** Its QEMU lives, its guest does not run. */
        IO_ERROR(Message.WAIT_IO_ERROR),
        // Of moves: the VM runs meanwhile.
        MOVE_FAILED(Message.WAIT_MOVE_FAILED),
        MOVE_NOT_LIVE(Message.MOVE_NOT_LIVE),
        MOVE_NOT_RUNNING(Message.MOVE_NOT_RUNNING),
        MOVE_DISK_MOVES(Message.MOVE_DISK_MOVES),
        /** Work on its host waits, because live moves fail and it may not be stopped. Arguments: why, the VM. */
        MOVE_NEEDS_STOP(Message.WAIT_MOVE_NEEDS_STOP),
        /** A host's CPU can't take the running guest. Arguments: the host, why, the VM. */
        CPU(Message.WAIT_CPU),
        /** The host has not told its CPU since its boot, or not yet the guest's. */
        CPU_UNREAD(Message.WAIT_CPU_UNREAD),
        SHARED_DISK(Message.WAIT_SHARED_DISK),
        PASSTHROUGH(Message.WAIT_PASSTHROUGH),
        LSI(Message.WAIT_LSI),
        MOVES_AT_A_TIME(Message.WAIT_MOVES_AT_A_TIME),
        OTHERS_MOVE_FIRST(Message.WAIT_OTHERS_MOVE_FIRST),
        RECOVERY_FIRST(Message.WAIT_RECOVERY_FIRST);

        private final Message message;

        Reason(Message message) {
            this.message = message;
        }

        /** The sentence for people. */
        public Message message() {
            return message;
        }
    }
}
