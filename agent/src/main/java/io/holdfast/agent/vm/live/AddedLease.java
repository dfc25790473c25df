package io.holdfast.agent.vm.live;

import io.holdfast.agent.qemu.VmLocks;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.system.LibC;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.RunGuard;
import java.io.IOException;
import java.util.List;

/** The lease of one more datastore for a run that lives. The run has it before QEMU opens anything there. */
record AddedLease(VmCommands.Parts parts, LocalRun run, String datastore) {
    /** So long the manager may take to store a hot-added disk. If it never does, it asks for the lease back. */
    private static final long HOLD_NANOS = 20_000_000_000L;

    /** The first step of a hot-add. */
    CommandResult await(Disk disk, String operationId) {
        try {
            if (!parts.leases().storageHeld(datastore) || parts.leases().frozen(run.vmId(), run.run())) {
                throw new IOException("the host holds no lease on that datastore, or has parked the run");
            }
            parts.drivers().copies().refuse(datastore);
            long until = LibC.bootNanos() + HOLD_NANOS;
            parts.localRuns().awaits(run.vmId(), disk, until);
            return Results.done(operationId).toBuilder()
                    .setGuard(RunGuard.newBuilder().setGeneration(take()).setHeldUntilNanos(until))
                    .build();
        } catch (IOException e) {
            return Results.refused(operationId, "not-guarded", String.valueOf(e.getMessage()));
        }
    }

    /** In the order of a start: the journal, the keeper, and only then the look at the lease. Gives its generation. */
    long take() throws IOException {
        try (VmLocks.Held _ = parts.localRuns().locks().hold(VmLocks.Kind.DEVICES, run.vmId())) {
            parts.localRuns().leased(run.vmId());
            parts.journal().guard(run.vmId(), run.run(), datastore);
            parts.localRuns().change(run.vmId(), run.run(), r -> r.guardedOn(List.of(datastore)));
        }
        long generation = generation();
        if (generation == 0) {
            throw new IOException("the host has lost its lease on the target's datastore");
        }
        return generation;
    }

    /** A later generation begins only after every announced run is parked or has ended, so this one is the run's. */
    long generation() {
        boolean announced = parts.localRuns()
                        .find(run.vmId())
                        .filter(r -> r.run() == run.run() && r.datastores().contains(datastore))
                        .isPresent()
                && parts.leases().guardRuns();
        return parts.leases()
                .find(datastore)
                .map(lease -> lease.status().build())
                .filter(lease -> announced && lease.getHeld())
                .map(lease -> lease.getGeneration())
                .orElse(0L);
    }
}
