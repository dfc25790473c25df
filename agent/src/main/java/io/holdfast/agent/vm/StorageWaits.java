package io.holdfast.agent.vm;

import io.holdfast.agent.lease.Leases;

/** Which runs can't be expected to answer, because of their storage. Nothing may take such a run for hung. */
public record StorageWaits(Leases leases) {
    /** Its QEMU is frozen, so every call to it hangs until it is woken. */
    public boolean frozen(LocalRun run) {
        return leases.frozen(run.vmId(), run.run());
    }

    /** It is frozen, or one of its datastores stands still or has only just come back. */
    public boolean excused(LocalRun run) {
        return frozen(run) || !run.datastores().stream().allMatch(leases::steady);
    }
}
