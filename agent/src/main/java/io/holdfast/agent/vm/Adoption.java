package io.holdfast.agent.vm;

import io.holdfast.agent.encryption.CoreDumps;
import io.holdfast.agent.state.RunJournal;
import io.holdfast.agent.system.HostProcesses;
import io.holdfast.agent.system.QemuProcess;
import io.holdfast.agent.system.QemuProcess.Placement;
import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.agent.vm.LocalRun.Transfer;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.ProcessId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What an agent does about runs that it finds when it starts. A run with a living process is taken over, by QEMU's
 * command line alone, unless it was reported as ended or was never accepted here: then the process is killed. A run of
 * an older boot has ended. A run of this boot without a process has ended, too, unless it was just being started: then
 * libvirt is asked.
 */
public final class Adoption {
    private static final Logger LOG = LoggerFactory.getLogger(Adoption.class);

    private final HostProcesses processes;
    private final LocalRuns localRuns;
    private final RunJournal journal;
    private final RunEnds ends;
    private final String bootId;

    public Adoption(HostProcesses processes, LocalRuns localRuns, RunJournal journal, RunEnds ends, String bootId) {
        this.processes = processes;
        this.localRuns = localRuns;
        this.journal = journal;
        this.ends = ends;
        this.bootId = bootId;
    }

    /** Takes in every process there is. Called at the start, before anything else, and again from time to time. */
    public void scan() {
        for (QemuProcess process : processes.scan()) {
            process.placement().ifPresent(placement -> adopt(process, placement));
        }
    }

    private void adopt(QemuProcess process, Placement placement) {
        Optional<LocalRun> here = localRuns.find(placement.vmId()).filter(r -> r.run() == placement.run());
        if (here.isPresent()) {
            if (here.get().pid() == 0) {
                found(here.get(), process);
            }
            return;
        }
        if (placement.run() <= journal.highestEnded(placement.vmId())) {
            LOG.error(
                    "a QEMU of VM {} run {} lives, which has been reported as ended: killed",
                    placement.vmId(),
                    placement.run());
            QemuProcesses.kill(process.pid(), process.startTicks());
            return;
        }
        RunJournal.Phase known = journal.find(placement.vmId(), placement.run())
                .map(RunJournal.Entry::phase)
                .orElse(null);
        if (process.incoming() && known == null) {
            LOG.error(
                    "an incoming QEMU of VM {} run {} lives, which hasn't been accepted here: killed",
                    placement.vmId(),
                    placement.run());
            QemuProcesses.kill(process.pid(), process.startTicks());
            return;
        }
        LocalRun localRun = new LocalRun(
                placement.vmId(),
                placement.run(),
                DomainNames.vm(process.name(), process.uuid()),
                process.uuid(),
                Set.copyOf(placement.datastores()),
                known == RunJournal.Phase.STARTING ? Phase.STARTING : Phase.RUNNING,
                process.pid(),
                process.startTicks(),
                EndCause.END_CAUSE_NONE,
                "",
                0,
                false,
                transfer(known),
                process.member(),
                process.devices());
        // The command line names the datastores of the start. Disks may have moved or gone since.
        localRun = localRun.guardedOnlyOn(journal.find(placement.vmId(), placement.run())
                .map(entry -> Set.copyOf(entry.datastores()))
                .filter(datastores -> !datastores.isEmpty())
                .orElse(localRun.datastores()));
        if (localRuns.add(localRun)) {
            LOG.info("VM {} run {} adopted, process {}", localRun.vmId(), localRun.run(), localRun.pid());
            writeDown(localRun);
            ends.follow(localRun);
            CoreDumps.omitMemoryIfEncrypted(process.pid());
        }
    }

    /**
     * One that was being handed over when an earlier agent process died runs here until it's seen to have ended:
     * {@code MigrationSource#settle}.
     */
    private static Transfer transfer(RunJournal.@Nullable Phase known) {
        if (known == RunJournal.Phase.INCOMING) {
            return Transfer.INCOMING;
        }
        return known == RunJournal.Phase.RELEASED ? Transfer.RELEASED : Transfer.NONE;
    }

    /** The process of a run that is being started has shown up. Its guest does not run yet: {@link #guestRuns}. */
    Optional<LocalRun> found(LocalRun starting, QemuProcess process) {
        Optional<LocalRun> running = localRuns.change(
                starting.vmId(),
                starting.run(),
                r -> r.pid() == 0
                        ? r.process(process)
                                .in(
                                        r.phase() == Phase.STARTING && r.transfer() != Transfer.NONE
                                                ? Phase.RUNNING
                                                : r.phase())
                        : r);
        running.filter(r -> r.pid() == process.pid()).ifPresent(r -> {
            writeDown(r);
            ends.follow(r);
            if (r.intended() != EndCause.END_CAUSE_NONE) {
                // Killed or fenced between the last check and the birth of its process.
                ends.kill(r, r.intended(), r.detail());
            }
        });
        return running;
    }

    /** Libvirt says that the guest of a run has begun to run. A process alone may hang before that for ever. */
    void guestRuns(LocalRun starting) {
        localRuns
                .change(
                        starting.vmId(),
                        starting.run(),
                        r -> r.phase() == Phase.STARTING && r.pid() != 0 ? r.in(Phase.RUNNING) : r)
                .filter(r -> r.phase() == Phase.RUNNING)
                .ifPresent(this::writeDown);
    }

    private void writeDown(LocalRun r) {
        if (r.phase() == Phase.STARTING) {
            return;
        }
        try {
            journal.running(RunJournal.Entry.open(
                    r.vmId(),
                    r.run(),
                    r.name(),
                    r.datastores(),
                    bootId,
                    RunJournal.Phase.RUNNING,
                    RunJournal.NO_INDEX));
        } catch (IOException e) {
            LOG.error("VM {} run {} can't be written down: {}", r.vmId(), r.run(), e.getMessage());
        }
    }

    /**
     * Settles what the journal holds of earlier agent processes. Called once, after the first scan.
     *
     * @param announced what the former agent told the keeper. A process that is dying has no command line any more, so
     *     no scan finds it
     */
    public void settleJournal(List<GuardedRun> announced) {
        for (RunJournal.Entry entry : journal.entries()) {
            boolean open = entry.phase() != RunJournal.Phase.ENDED
                    && localRuns
                            .find(entry.vmId())
                            .filter(r -> r.run() == entry.run())
                            .isEmpty();
            if (!open) {
                continue;
            }
            Optional<ProcessId> dying = announced.stream()
                    .filter(run -> run.getVmId().equals(entry.vmId()) && run.getRun() == entry.run())
                    .map(GuardedRun::getProcess)
                    .filter(process ->
                            QemuProcesses.startTicks(process.getPid()).equals(Optional.of(process.getStartTicks())))
                    .findFirst();
            if (!entry.bootId().equals(bootId)) {
                ends.writeDown(
                        entry.vmId(),
                        entry.run(),
                        new RunEnds.Verdict(EndCause.END_CAUSE_NEW_BOOT, "the host has been booted since"));
            } else if (dying.isPresent()) {
                LocalRun run = localRun(entry)
                        .process(dying.get().getPid(), dying.get().getStartTicks())
                        .in(Phase.STOPPING)
                        .ending(EndCause.END_CAUSE_CRASHED, "QEMU ended while the agent was down");
                if (localRuns.add(run)) {
                    ends.follow(run);
                }
            } else if (entry.phase() == RunJournal.Phase.STARTING) {
                localRuns.add(localRun(entry).withUnknownOutcome());
            } else {
                LocalRun gone = entry.phase() == RunJournal.Phase.INCOMING
                        ? localRun(entry)
                                .ending(EndCause.END_CAUSE_START_FAILED, "no QEMU came before the agent was restarted")
                        : localRun(entry).ending(EndCause.END_CAUSE_CRASHED, "QEMU ended while the agent was down");
                if (localRuns.add(gone)) {
                    ends.gone(gone);
                }
            }
        }
    }

    private static LocalRun localRun(RunJournal.Entry entry) {
        return LocalRun.starting(entry.vmId(), entry.run(), entry.name(), Set.copyOf(entry.datastores()));
    }
}
