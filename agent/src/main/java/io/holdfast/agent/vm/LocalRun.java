package io.holdfast.agent.vm;

import io.holdfast.agent.system.QemuProcess;
import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.protocol.agent.EndCause;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A run of a VM that lives on this host, or may live.
 *
 * @param pid 0: not known (yet); the process may exist all the same while the phase is STARTING
 * @param startTicks start time of the process, see {@code QemuProcess}
 * @param intended why the agent itself is ending it; NONE while it isn't
 * @param startCommandedNanos CLOCK_MONOTONIC at the call that started QEMU; 0: not started by this agent process
 * @param unknownOutcome the start broke off: whether QEMU runs has still to be found out
 * @param transfer what live migration has to do with it
 * @param member its QEMU was started with a shared disk, so it must never stand still and go on later
 * @param devices the addresses of the host's devices that are its own, from their choice until its end
 */
public record LocalRun(
        String vmId,
        long run,
        String name,
        String uuid,
        Set<String> datastores,
        Phase phase,
        int pid,
        long startTicks,
        EndCause intended,
        String detail,
        long startCommandedNanos,
        boolean unknownOutcome,
        Transfer transfer,
        boolean member,
        List<String> devices) {
    public static final String NEVER_PAUSED =
            "the VM was started with a shared disk, so its guest must not be paused; shut it down first";

    public static final String TIED_TO_DEVICE =
            "the VM was started with a device of its host, whose state can't be saved or moved; shut it down first";

    /** As reported. REAPED: the process has ended, the end is being written down. */
    public enum Phase {
        STARTING,
        RUNNING,
        PAUSED,
        STOPPING,
        REAPED
    }

    /**
     * What live migration has to do with the run. Kept apart from the phase: a guest is paused and ends in each of
     * them.
     */
    public enum Transfer {
        NONE,
        /** It's being handed over to another host; the guest runs here, or is paused for the last moment. */
        OUTGOING,
        /** It comes from another host and has not been let run. */
        INCOMING,
        /** It came from another host and may run; that it does has not been seen yet. */
        RELEASED
    }

    public LocalRun {
        datastores = Set.copyOf(datastores);
    }

    public LocalRun in(Phase next) {
        return with(next, pid, startTicks, intended, detail, startCommandedNanos, unknownOutcome, transfer);
    }

    public LocalRun process(int newPid, long newStartTicks) {
        return with(phase, newPid, newStartTicks, intended, detail, startCommandedNanos, unknownOutcome, transfer);
    }

    /** With the QEMU that was found for it. */
    LocalRun process(QemuProcess qemu) {
        return new LocalRun(
                vmId,
                run,
                name,
                uuid,
                datastores,
                phase,
                qemu.pid(),
                qemu.startTicks(),
                intended,
                detail,
                startCommandedNanos,
                unknownOutcome,
                transfer,
                qemu.member(),
                qemu.devices());
    }

    public LocalRun holding(List<String> addresses) {
        return new LocalRun(
                vmId,
                run,
                name,
                uuid,
                datastores,
                phase,
                pid,
                startTicks,
                intended,
                detail,
                startCommandedNanos,
                unknownOutcome,
                transfer,
                member,
                addresses);
    }

    public LocalRun ending(EndCause cause, String why) {
        return with(phase, pid, startTicks, cause, why, startCommandedNanos, unknownOutcome, transfer);
    }

    LocalRun commandedAt(long nanos) {
        return with(phase, pid, startTicks, intended, detail, nanos, unknownOutcome, transfer);
    }

    LocalRun saying(String text) {
        return with(phase, pid, startTicks, intended, text, startCommandedNanos, unknownOutcome, transfer);
    }

    LocalRun withUnknownOutcome() {
        return with(phase, pid, startTicks, intended, detail, startCommandedNanos, true, transfer);
    }

    public LocalRun moving(Transfer next) {
        return with(phase, pid, startTicks, intended, detail, startCommandedNanos, unknownOutcome, next);
    }

    /** This run, guarded by the leases of these datastores too. */
    public LocalRun guardedOn(Collection<String> more) {
        Set<String> all = new HashSet<>(datastores);
        all.addAll(more);
        return guardedOnlyOn(all);
    }

    /** This run, guarded by the leases of these datastores and no others. */
    public LocalRun guardedOnlyOn(Set<String> all) {
        return new LocalRun(
                vmId,
                run,
                name,
                uuid,
                all,
                phase,
                pid,
                startTicks,
                intended,
                detail,
                startCommandedNanos,
                unknownOutcome,
                transfer,
                member,
                devices);
    }

    /** A member would wake with writes from before its partners have evicted it. A device would not stop at all. */
    public boolean neverFrozen() {
        return member || !devices.isEmpty();
    }

    public boolean parkable() {
        return hasGuest() && !neverFrozen();
    }

    /** Its process is a guest's QEMU that has run, and is to run on or to shut down in order. */
    public boolean hasGuest() {
        boolean wanted = phase == Phase.STOPPING
                ? intended == EndCause.END_CAUSE_COMMANDED
                : lasting() && phase != Phase.STARTING;
        return wanted && pid != 0 && transfer != Transfer.INCOMING;
    }

    /** Its process is known, and has not begun to end. */
    public boolean processLives() {
        return QemuProcesses.startTicks(pid).equals(Optional.of(startTicks)) && !QemuProcesses.dying(pid);
    }

    /** Its QEMU may not have its memory yet. */
    boolean awaited() {
        return phase == Phase.STARTING || transfer == Transfer.INCOMING;
    }

    /** The agent itself isn't ending it, and it hasn't ended. */
    public boolean lasting() {
        return intended == EndCause.END_CAUSE_NONE && phase != Phase.REAPED;
    }

    private LocalRun with(
            Phase newPhase,
            int newPid,
            long newStartTicks,
            EndCause newIntended,
            String newDetail,
            long newStartCommandedNanos,
            boolean newUnknownOutcome,
            Transfer newTransfer) {
        return new LocalRun(
                vmId,
                run,
                name,
                uuid,
                datastores,
                newPhase,
                newPid,
                newStartTicks,
                newIntended,
                newDetail,
                newStartCommandedNanos,
                newUnknownOutcome,
                newTransfer,
                member,
                devices);
    }

    /** A run that is just being prepared. */
    public static LocalRun starting(String vmId, long run, String name, Set<String> datastores) {
        return new LocalRun(
                vmId,
                run,
                name,
                DomainXml.uuid(vmId),
                datastores,
                Phase.STARTING,
                0,
                0,
                EndCause.END_CAUSE_NONE,
                "",
                0,
                false,
                Transfer.NONE,
                false,
                List.of());
    }
}
