package io.holdfast.agent.vm;

import io.holdfast.agent.lease.DatastoreLease;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.state.RunJournal;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.WakeVm;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.OwnershipRecord;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Lets parked runs go on (docs/decisions/parking.md). A wake is judged like a start: epoch, generations, copies,
 * ownership records. Then the lease keeper is asked to thaw the run, and it checks the leases once more.
 */
public final class Waking {
    private static final long THAW_NANOS = 3_000_000_000L;
    private static final long POLL_MILLIS = 10;

    private final VmCommands.Parts parts;
    private final Supplier<Welcome> welcome;
    private final Admission admission;
    /** By VM: what the keeper is being asked for. */
    private final Map<String, WakeVm> asked = new ConcurrentHashMap<>();

    public Waking(VmCommands.Parts parts, Supplier<Welcome> welcome) {
        this.parts = parts;
        this.welcome = welcome;
        admission = new Admission(parts);
    }

    /** The generations under which the keeper shall thaw this run; empty: it shall not. */
    public List<LeaseGeneration> askedFor(LocalRun run) {
        WakeVm wake = asked.get(run.vmId());
        return wake != null && wake.getRun() == run.run() ? wake.getGenerationsList() : List.of();
    }

    public CommandResult wake(Command command) {
        return wake(command.getOperationId(), command.getEpoch(), command.getWakeVm());
    }

    /** The same for a wake that has come by any way. */
    public CommandResult wake(String id, long epoch, WakeVm wake) {
        String what =
                "asked to wake VM " + wake.getVmId() + " run " + wake.getRun() + " on host " + parts.hostId() + ": ";
        LocalRun run = parts.localRuns()
                .find(wake.getVmId())
                .filter(r -> r.run() == wake.getRun() && frozen(r))
                .orElse(null);
        if (run == null) {
            return Results.done(id);
        }
        try {
            admission.checkStillAllowed(epoch, wake.getGenerationsList(), run.datastores());
            admission.checkNotSiteFrozen(run);
            for (String datastore : run.datastores()) {
                // A parked QEMU has lost its connections, and dials the address anew.
                parts.drivers().copies().refuse(datastore);
                checkOwner(run, datastore);
            }
            admission.checkStillAllowed(epoch, wake.getGenerationsList(), run.datastores());
            return thawed(run, wake)
                    ? Results.done(id)
                    : Results.failed(id, what + "the lease keeper has not thawed it");
        } catch (Admission.Refusal e) {
            return Results.refused(id, e.code(), what + e.text());
        } catch (IOException e) {
            return Results.failed(id, what + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(id, "the agent is being stopped");
        }
    }

    private boolean frozen(LocalRun run) {
        return parts.leases().frozen(run.vmId(), run.run());
    }

    /** The record of a move's target is no start. As with the owner's look, only a signed start kills. */
    private void checkOwner(LocalRun run, String datastore) throws IOException, Admission.Refusal {
        int index = parts.journal()
                .find(run.vmId(), run.run())
                .map(RunJournal.Entry::ownershipIndex)
                .orElse(RunJournal.NO_INDEX);
        if (index == RunJournal.NO_INDEX) {
            return;
        }
        DatastoreLease lease = parts.leases()
                .find(datastore)
                .orElseThrow(() -> new IOException("the lease on " + datastore + " is gone"));
        Decoded<OwnershipRecord> found = OwnershipRecord.decode(
                lease.use(area -> area.read(LeaseAreaLayout.ownershipOffset(index), LeaseAreaLayout.OWNERSHIP_BYTES)));
        if (found instanceof Decoded.Unreadable<OwnershipRecord>(String why)) {
            throw new Admission.Refusal("ownership", "ownership record on " + datastore + " is unreadable: " + why);
        }
        if (found instanceof Decoded.Present<OwnershipRecord>(OwnershipRecord owner)
                && owner.supersedes(run.vmId(), run.run())) {
            String why = "the ownership record shows run " + owner.run() + " of host " + owner.hostId();
            Welcome keys = welcome.get();
            if (keys.getSlotKey().getNumber() == 0
                    || owner.signedBy(keys.getMailboxKey().toByteArray())) {
                parts.ends().kill(run, EndCause.END_CAUSE_SELF_FENCED, why);
            }
            throw new Admission.Refusal("ownership", why);
        }
    }

    private boolean thawed(LocalRun run, WakeVm wake) throws InterruptedException {
        long deadline = System.nanoTime() + THAW_NANOS;
        asked.put(run.vmId(), wake);
        try {
            boolean keeperRuns = parts.leases().guardRuns();
            while (keeperRuns && frozen(run) && System.nanoTime() - deadline < 0) {
                Thread.sleep(POLL_MILLIS);
            }
            return !frozen(run);
        } finally {
            asked.remove(run.vmId(), wake);
            parts.changed().run();
        }
    }
}
