package io.holdfast.lab.failover;

import io.holdfast.lab.Cluster;
import io.holdfast.lab.Fault;
import io.holdfast.lab.Lab;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.machines.StalledSwitch;
import io.holdfast.lab.system.Waiting;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A switch keeps the last writes of a host's guests to their single LUNs, and the host is switched off. The switch
 * delivers them shortly before the default wait for writes in flight ends.
 */
record LateLunWrites(Lab lab, Cluster cluster) {
    /** Each guest begins a write in this time. */
    private static final long STALL_MILLIS = 1_000;

    /** The lab has set 0 in its place. */
    private static final int DEFAULT_BOUND_MILLIS = 30_000;

    private static final long WITHIN_BOUND_MILLIS = 5_000;

    TrialResult run(LabHost host) {
        setBound(DEFAULT_BOUND_MILLIS);
        StalledSwitch stalled = new StalledSwitch(Network.STORAGE);
        TrialResult result = new Trial(lab, cluster, _ -> {})
                .run(
                        List.of(new Fault.Call(Fault.POWER_CUT, Optional.of(host.name()), Optional.empty())),
                        () -> {
                            stalled.take(host.port());
                            Waiting.pause(STALL_MILLIS);
                        },
                        () -> {
                            Waiting.pause(DEFAULT_BOUND_MILLIS - WITHIN_BOUND_MILLIS);
                            StalledSwitch.releaseWrites(List.of(stalled));
                        });
        setBound(0);
        return result;
    }

    private void setBound(int millis) {
        lab.client().patch("/datastores/" + Cluster.DATASTORE, Map.of("inFlightMillis", millis));
    }
}
