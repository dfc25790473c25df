package io.holdfast.agent.testing;

import io.holdfast.protocol.agent.LeaseProfile;
import io.holdfast.protocol.agent.Peer;
import io.holdfast.protocol.agent.Welcome;

/** The beginnings of a played manager's welcome, with leases that outlast the pauses of a busy machine. */
public final class Welcomes {
    private Welcomes() {}

    public static Welcome.Builder ofOnlyHost(int slot) {
        return of(slot, 400, 20_000, 40_000);
    }

    /** @param number 1 or 2 */
    public static Welcome.Builder ofOneOfTwo(int number) {
        return of(number, 500, 40_000, 60_000)
                .addPeers(Peer.newBuilder().setHostId("host-" + (3 - number)).setLeaseSlot(3 - number));
    }

    private static Welcome.Builder of(int slot, int renewMillis, int lossMillis, int expiryMillis) {
        return Welcome.newBuilder()
                .setClusterId("cluster-1")
                .setLeaseSlot(slot)
                .setReportIntervalMillis(200)
                .setLease(LeaseProfile.newBuilder()
                        .setRenewMillis(renewMillis)
                        .setLossMillis(lossMillis)
                        .setKillMillis(500)
                        .setWatchdogMillis(3000)
                        .setInFlightMillis(1000)
                        .setExpiryMillis(expiryMillis)
                        .setClockRateErrorPpm(10_000));
    }
}
