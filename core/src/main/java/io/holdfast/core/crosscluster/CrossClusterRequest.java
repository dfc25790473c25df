package io.holdfast.core.crosscluster;

import io.holdfast.core.health.HostFacts;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import java.util.List;

/**
 * A step of a migration between two clusters, inside a {@code Request.CrossCluster}. A release and its receipt must be
 * stored in one transaction (safety argument, "Between clusters").
 */
public sealed interface CrossClusterRequest {
    /**
     * @param discardsMemory snapshots may lose their saved memory
     * @param together all VMs of the hand-over, this one included; empty: it has no ties, and goes alone
     */
    record Begin(VmId vm, String attempt, String cluster, boolean discardsMemory, List<VmId> together)
            implements CrossClusterRequest {
        public Begin {
            together = List.copyOf(together);
        }
    }

    /** Shuts the guest down, if it is to run. */
    record Stop(VmId vm, String attempt) implements CrossClusterRequest {}

    /**
     * In place of a {@link Stop}: begins to suspend the guest, so that its memory goes along.
     *
     * @param suspend its id begins with {@link Departure#PAUSE_PREFIX}
     */
    record Pause(VmId vm, String attempt, SnapshotId suspend) implements CrossClusterRequest {}

    /** Refused until every run is proven to have ended. */
    record Seal(VmId vm, String attempt) implements CrossClusterRequest {}

    /** The VM stays, and starts again if the departure has stopped it. */
    record Cancel(VmId vm) implements CrossClusterRequest {}

    /**
     * The source's half of the hand-over.
     *
     * @param copied the snapshots that the copies hold
     */
    record Release(Shipment shipment, String attempt, List<DiskCopy> copies, List<SnapshotId> copied)
            implements CrossClusterRequest {
        public Release {
            copies = List.copyOf(copies);
            copied = List.copyOf(copied);
        }
    }

    /** The target's half. */
    record Receive(Shipment shipment, String attempt, List<DiskCopy> copies, Destination destination)
            implements CrossClusterRequest {
        public Receive {
            copies = List.copyOf(copies);
        }
    }

    /** Frees sealed VMs of their ties, just before their release. */
    record ReleaseTies(Ties ties) implements CrossClusterRequest {}

    /** Ties them again just after their receipt, and starts those that are to run. */
    record ReceiveTies(Ties ties, List<VmId> starts) implements CrossClusterRequest {
        public ReceiveTies {
            starts = List.copyOf(starts);
        }
    }

    /** The source's half of the hand-over of a template. */
    record ReleaseTemplate(VolumeId image, List<DiskCopy> copies) implements CrossClusterRequest {
        public ReleaseTemplate {
            copies = List.copyOf(copies);
        }
    }

    /**
     * The target's half.
     *
     * @param originals the image, and then its parts; the copies have the same order
     */
    record ReceiveTemplate(List<Volume> originals, String attempt, List<DiskCopy> copies, Destination destination)
            implements CrossClusterRequest {
        public ReceiveTemplate {
            originals = List.copyOf(originals);
            copies = List.copyOf(copies);
        }
    }

    /** The source's half of the hand-over of an empty host. */
    record ReleaseHost(Host host) implements CrossClusterRequest {}

    /**
     * The target's half.
     *
     * @param heardCommit the latest commit of the source that the host has reported
     * @param lastCommit the latest that it can have heard of
     * @param unfilteredNetworks of the source; one that is new to the target gets no anti-spoofing there either
     */
    record ReceiveHost(Host host, HostFacts facts, long heardCommit, long lastCommit, List<String> unfilteredNetworks)
            implements CrossClusterRequest {}
}
