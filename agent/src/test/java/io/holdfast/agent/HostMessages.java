package io.holdfast.agent;

import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.Iscsi;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.LeaseProfile;
import io.holdfast.protocol.agent.Network;
import io.holdfast.protocol.agent.Nic;
import io.holdfast.protocol.agent.Peer;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.Welcome;

/** What the manager of {@link HostTest} says. */
final class HostMessages {
    static final String VM = "6f9619ff-8b86-4d01-b42d-00c04fc964ff";
    static final int OWNERSHIP = 7;
    static final int PEER_SLOT = 4;
    static final int LOSS_MILLIS = 2500;
    static final int EXPIRY_MILLIS = 7500;

    private HostMessages() {}

    static Datastore datastore() {
        return Datastore.newBuilder()
                .setDatastoreId("san-1")
                .setIscsi(Iscsi.newBuilder()
                        .setPortal("10.99.2.2:3260")
                        .setTarget("iqn.2026-01.test:san")
                        .setLeaseLun(2))
                .build();
    }

    static Welcome welcome() {
        return Welcome.newBuilder()
                .setClusterId("cluster-1")
                .setLeaseSlot(3)
                .setReportIntervalMillis(200)
                .setLease(LeaseProfile.newBuilder()
                        .setRenewMillis(400)
                        .setLossMillis(LOSS_MILLIS)
                        .setKillMillis(500)
                        .setWatchdogMillis(3000)
                        .setInFlightMillis(1000)
                        .setExpiryMillis(EXPIRY_MILLIS)
                        .setClockRateErrorPpm(10_000))
                .addDatastores(datastore())
                .addPeers(Peer.newBuilder().setHostId("host-2").setLeaseSlot(PEER_SLOT))
                .addNetworks(Network.newBuilder()
                        .setName("guests")
                        .setBridge("vmbr0")
                        .addUplinks("s0"))
                .build();
    }

    static Command.Builder startCommand(long ofRun, long ofGeneration) {
        return Command.newBuilder()
                .setStartVm(StartVm.newBuilder()
                        .setVmId(VM)
                        .setVmName("vm1")
                        .setRun(ofRun)
                        .setCpuCores(1)
                        .setMemoryBytes(32L << 20)
                        .addDisks(Disk.newBuilder()
                                .setDiskId("disk-1")
                                .setDatastoreId("san-1")
                                .setVolume("1"))
                        .addNics(Nic.newBuilder().setNetwork("guests").setMac("52:54:00:00:00:01"))
                        .addGenerations(LeaseGeneration.newBuilder()
                                .setDatastoreId("san-1")
                                .setGeneration(ofGeneration))
                        .setOwnershipIndex(OWNERSHIP));
    }
}
