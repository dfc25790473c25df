package io.holdfast.agent.keeper;

import io.holdfast.protocol.agent.GuardedRun;

/** One run of one VM. */
record RunId(String vmId, long run) {
    static RunId of(GuardedRun run) {
        return new RunId(run.getVmId(), run.getRun());
    }
}
