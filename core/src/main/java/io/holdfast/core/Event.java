package io.holdfast.core;

import io.holdfast.core.guests.Probe;
import io.holdfast.core.health.HardwareFault;
import io.holdfast.core.health.Hello;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.PeerAnswer;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostCpu;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.leadership.OperationId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Something that the manager learned, with the instant at which it did. */
public sealed interface Event {
    /** When the manager took it in; never goes back within one process. */
    Now now();

    /**
     * This manager leads from now on. The epoch must be higher than any used before, by any manager: operation ids rely
     * on it.
     */
    record BecameLeader(Now now, long epoch) implements Event {}

    /** It leads no longer: nothing is decided or commanded until it leads again; health goes on being followed. */
    record LostLeadership(Now now) implements Event {}

    /**
     * Time has passed. Send one at least every 100 ms.
     *
     * @param readNanos all that had reached this machine by then was told before. Later reports may still be unread
     */
    record Tick(Now now, long readNanos) implements Event {
        /** Of a manager that is not behind. */
        public Tick(Now now) {
            this(now, now.monotonicNanos());
        }
    }

    /** An agent has opened its connection. */
    record HostConnected(Now now, HostId host, Hello hello) implements Event {}

    /**
     * A machine that {@code Core.admits} does not take for this host has said Hello under its name; its connection was
     * refused, and the host's own goes on. Also told of a host that no cluster has.
     */
    record HostClaimed(Now now, HostId host, Hello hello) implements Event {}

    /** A BMC has told the GUID of its machine: 32 small hexadecimal digits, in the order in which it sent the bytes. */
    record BmcIdentified(Now now, HostId host, Bmc bmc, String guid) implements Event {}

    /** Ceph has told whether a pool in stretch mode rests on one site. That lasts until the other has caught up. */
    record PoolRead(Now now, DatastoreId datastore, boolean siteLost) implements Event {}

    /** Ceph has told which of a pool's two hosts alone has its current data; null: both have it. */
    record CopiesRead(
            Now now, DatastoreId datastore, @Nullable HostId only) implements Event {}

    /**
     * The storage hosts have told which of them is kept out of their Ceph.
     *
     * @param host null: none
     * @param cutOffSinceNanos since when it has not reached another of them; 0: it reaches all now
     */
    record WithdrawalRead(
            Now now, DatastoreId datastore, @Nullable HostId host, long cutOffSinceNanos) implements Event {}

    /** The ids of all keys that VMs of this cluster need, and that this manager can't open now. */
    record KeysLocked(Now now, List<String> keys) implements Event {}

    /** A BMC has told all that is wrong with its host's hardware. */
    record HardwareRead(Now now, HostId host, List<HardwareFault> faults) implements Event {}

    /**
     * The shell has checked the seals of the lease slots in a host's last report.
     *
     * @param slotKey number of the key with which that host seals its own slots; 0: none
     * @param forged the datastores with a forged record
     */
    record SealsChecked(Now now, HostId host, long slotKey, List<DatastoreId> forged) implements Event {}

    /** The host's last report named a CPU that {@link HostFacts#isNews is news}. It is too large for every report. */
    record CpuTold(Now now, HostId host, HostCpu cpu) implements Event {}

    /**
     * A service's probe has asked the guest of this run.
     *
     * @param detail why it gave no answer
     */
    record GuestProbed(Now now, String service, VmId vm, long run, Probe.Result result, String detail)
            implements Event {}

    /** An agent's connection has broken. */
    record HostDisconnected(Now now, HostId host) implements Event {}

    /** An agent has reported; its lease observations are in the report. */
    record HostReported(Now now, HostId host, Report report) implements Event {}

    /**
     * Answer to a command to an agent other than a probe.
     *
     * @param nothingRunning for a refused or failed start: it is certain that no process of that run lives, and the
     *     agent will never start it
     */
    record CommandResult(
            Now now, HostId host, OperationId operation, Outcome outcome, String message, boolean nothingRunning)
            implements Event {}

    /** A live move from this host took the management network, because the network for moves did not answer. */
    record MoveFellBack(Now now, HostId host, String why) implements Event {}

    /** Answer to {@link Command.ProbePeer}. */
    record PeerProbed(Now now, HostId prober, HostId target, OperationId operation, PeerAnswer answer)
            implements Event {}

    /**
     * Answer to {@link Command.ReadPower}; or, under {@link OperationId#NOBODY}, what the shell's own regular reads
     * say: "off" only when two in a row said so of a host that reported all the while.
     *
     * @param sign the host's sign of life: a value in the BMC that changes only while the lease keeper works
     */
    record PowerRead(
            Now now, HostId host, OperationId operation, PowerState power, String detail, int sign, long tookMillis)
            implements Event {
        /** The BMC shows no sign of life, or was not asked for one. */
        public static final int NO_SIGN = -1;

        /** Of a read that may have taken any time. */
        public PowerRead(Now now, HostId host, OperationId operation, PowerState power, String detail, int sign) {
            this(now, host, operation, power, detail, sign, Long.MAX_VALUE);
        }

        /** Without a sign of life. */
        public PowerRead(Now now, HostId host, OperationId operation, PowerState power, String detail) {
            this(now, host, operation, power, detail, NO_SIGN);
        }
    }

    /** Answer to {@link Command.PowerOn}. */
    record PowerOnDone(Now now, HostId host, OperationId operation, boolean accepted, String detail) implements Event {}

    /** Answer to {@link Command.PowerOff}; whether the power is off is read back afterwards in any case. */
    record PowerOffDone(Now now, HostId host, OperationId operation, boolean accepted, String detail)
            implements Event {}

    /**
     * Answer to {@link Command.LockOut}.
     *
     * @param confirmed the storage refuses the host, and nothing of it is carried out beyond the datastore's bound
     * @param drained a SAN has also ended the writes that it had taken from the host
     * @param detail what was done, or what went wrong
     */
    record LockOutDone(
            Now now,
            HostId host,
            DatastoreId datastore,
            OperationId operation,
            boolean confirmed,
            boolean drained,
            String detail)
            implements Event {}

    /** Answer to {@link Command.LetIn}. */
    record LetInDone(Now now, HostId host, DatastoreId datastore, OperationId operation, boolean done, String detail)
            implements Event {}

    /**
     * A person, or a program in a person's name, asks for something. Answered by the step: {@link Step#rejected} or
     * done.
     */
    record Requested(Now now, String actor, Request request) implements Event {}

    /** How a command went. */
    enum Outcome {
        DONE,
        REFUSED,
        FAILED
    }
}
