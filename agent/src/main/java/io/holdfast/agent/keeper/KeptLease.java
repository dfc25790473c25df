package io.holdfast.agent.keeper;

import io.holdfast.agent.lease.LeaseLoop;

/** One lease with its two threads: the renewal, and the owner's look. */
record KeptLease(LeaseRenewal renewal, LeaseLoop renewing, LeaseLoop looking) {
    void start() {
        renewing.start();
        looking.start();
    }

    void close() {
        renewing.close();
        looking.close();
    }
}
