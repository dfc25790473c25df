package io.holdfast.agent.fence;

import io.holdfast.agent.lease.DatastoreLease;
import io.holdfast.agent.lease.Leases;
import io.holdfast.agent.state.RunJournal;
import io.holdfast.agent.state.StatusBoard;
import io.holdfast.agent.state.WelcomeMemory;
import io.holdfast.agent.storage.nfs.NfsParking;
import io.holdfast.agent.system.LibC;
import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.agent.vm.RunEnds;
import io.holdfast.agent.vm.Waking;
import io.holdfast.protocol.agent.AgentStatus;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.ProcessId;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.HandOverMarks;
import io.holdfast.protocol.lease.KilledMarks;
import io.holdfast.protocol.lease.ParkedMarks;
import io.holdfast.protocol.lease.PlaneView;

/** Tells the lease keeper which leases to keep, which runs to guard, and what to write into this host's slots. */
public final class AgentStatusWriter {
    private final StatusBoard board;
    private final WelcomeMemory welcomes;
    private final LocalRuns localRuns;
    private final RunJournal journal;
    private final Leases leases;
    private final Waking waking;
    private final RunEnds ends;
    private final NfsParking nfs;
    private final ProcessId self;

    public AgentStatusWriter(
            StatusBoard board,
            WelcomeMemory welcomes,
            LocalRuns localRuns,
            RunJournal journal,
            Leases leases,
            Waking waking,
            RunEnds ends,
            NfsParking nfs) {
        this.nfs = nfs;
        this.board = board;
        this.welcomes = welcomes;
        this.localRuns = localRuns;
        this.journal = journal;
        this.leases = leases;
        this.waking = waking;
        this.ends = ends;
        int pid = (int) ProcessHandle.current().pid();
        self = ProcessId.newBuilder()
                .setPid(pid)
                .setStartTicks(QemuProcesses.startTicks(pid).orElse(0L))
                .build();
    }

    /**
     * Reads the runs and posts them in one turn, so that an older list never replaces a newer one. Waits for no disk.
     */
    public synchronized void post(boolean admitted, PlaneView management, PlaneView business) {
        AgentStatus.Builder status = AgentStatus.newBuilder()
                .setWrittenNanos(LibC.bootNanos())
                .setProcess(self)
                .addAllSending(ends.sending())
                .setAdmitted(admitted)
                .setManagement(management.state())
                .setBusiness(business.state());
        Welcome welcome = welcomes.last();
        // An agent that has lost its Welcome must not take the leases away.
        if (welcome.hasLease()) {
            status.getWelcomeBuilder()
                    .setClusterId(welcome.getClusterId())
                    .setLease(welcome.getLease())
                    .setLeaseSlot(welcome.getLeaseSlot())
                    .setSlotKey(welcome.getSlotKey())
                    .setMailboxKey(welcome.getMailboxKey())
                    .setSignUnread(welcome.getSignUnread())
                    .setSignMayBeSlow(welcome.getSignMayBeSlow())
                    .addAllDatastores(welcome.getDatastoresList());
        }
        for (DatastoreLease lease : leases.all()) {
            if (lease.mailboxAcknowledged() != 0) {
                status.putMailboxAcknowledged(lease.identity().datastoreId(), lease.mailboxAcknowledged());
            }
        }
        for (LocalRun run : localRuns.all()) {
            if (run.phase() != LocalRun.Phase.REAPED) {
                status.addRunsBuilder()
                        .setVmId(run.vmId())
                        .setRun(run.run())
                        .addAllDatastores(run.datastores())
                        .setProcess(ProcessId.newBuilder().setPid(run.pid()).setStartTicks(run.startTicks()))
                        .setParkable(run.parkable() && leases.grants().leaderWakes())
                        .setMember(run.neverFrozen())
                        .addAllWake(waking.askedFor(run))
                        .setOwnershipIndex(journal.find(run.vmId(), run.run())
                                .map(RunJournal.Entry::ownershipIndex)
                                .orElse(RunJournal.NO_INDEX));
            }
        }
        leases.grants().addTo(status.addAllHarmless(ends.harmless()));
        leases.sites().addTo(status);
        status.addAllCancellableExports(nfs.cancellable(
                welcome.getDatastoresList(),
                localRuns.all().stream().map(LocalRun::pid).toList(),
                board.keeper(),
                status.getWrittenNanos()));
        status.setParksOnNfs(
                status.getCancellableExportsCount() > 0 && !board.keeper().getCancelsEachExport());
        status.addAllRuns(leases.tools().living());
        for (RunJournal.Entry end : journal.unacknowledgedEnds()) {
            status.addEndedBuilder().setVmId(end.vmId()).setRun(end.run());
            if (end.cause() == EndCause.END_CAUSE_MIGRATED) {
                status.addEnded(HandOverMarks.of(end.vmId(), end.run()));
            }
        }
        markKilled(status);
        markParked(status);
        board.post(status);
    }

    private void markKilled(AgentStatus.Builder status) {
        board.keeper().getKilledRetainingList().stream()
                .filter(killed -> status.getRetainingExportsList().containsAll(killed.getRetainedList()))
                .limit(roomForMarks(status))
                .forEach(killed -> status.addEnded(KilledMarks.of(
                        killed.getRun().getVmId(), killed.getRun().getRun())));
    }

    private static int roomForMarks(AgentStatus.Builder status) {
        return Math.max(0, ParkedMarks.SLOT_ENTRIES - status.getRunsCount() - status.getEndedCount());
    }

    /** The runs that find no room get their marks when the first ones have been woken. */
    private void markParked(AgentStatus.Builder status) {
        status.getRunsList().stream()
                .filter(run -> run.getParkable() && leases.parked(run.getVmId(), run.getRun()))
                .limit(roomForMarks(status))
                .toList()
                .forEach(run -> status.addEnded(ParkedMarks.of(run.getVmId(), run.getRun())));
    }
}
