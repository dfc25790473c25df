package io.holdfast.agent;

import io.holdfast.agent.arbiter.ArbiterKeeper;
import io.holdfast.agent.lease.Leases;
import io.holdfast.agent.state.WelcomeMemory;
import io.holdfast.agent.storage.ceph.WorkingLogins;
import io.holdfast.protocol.agent.Arbiter;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;

/** Stores the leader's Welcome, and has the leases and the arbiter follow it. */
final class LeaderWord {
    private final WelcomeMemory welcomes;
    private final ArbiterKeeper arbiter;
    private final Leases leases;
    private final Runnable tellKeeper;

    LeaderWord(WelcomeMemory welcomes, ArbiterKeeper arbiter, Leases leases, Runnable tellKeeper) {
        this.welcomes = welcomes;
        this.arbiter = arbiter;
        this.leases = leases;
        this.tellKeeper = tellKeeper;
        if (welcomes.last().hasArbiter()) {
            arbiter.remember(welcomes.last().getArbiter());
        }
    }

    /**
     * One that says nothing of the arbiter, or what a later one has said otherwise already, leaves what is known of
     * that.
     */
    synchronized void take(Welcome welcome) throws IOException {
        Arbiter told =
                welcome.getArbiter().toBuilder().setEpoch(welcome.getEpoch()).build();
        boolean later = welcome.hasArbiter() && arbiter.accepts(told);
        Welcome.Builder kept = welcome.toBuilder().clearArbiter().clearCommit();
        if (later) {
            kept.setArbiter(told);
        } else if (welcomes.last().hasArbiter()) {
            kept.setArbiter(welcomes.last().getArbiter());
        }
        WorkingLogins.keep(welcomes.last(), kept);
        if (welcomes.store(kept.build())) {
            tellKeeper.run();
            leases.configure(welcomes.last());
        }
        if (later) {
            arbiter.told(told);
        }
    }
}
