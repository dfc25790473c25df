package io.holdfast.core.sites;

import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Volume;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the manager asks about the {@link Home} of a plan and its replicas, inside a {@code Request.Site}. Each may be
 * repeated, and then changes nothing. A plan is named by its id.
 */
public sealed interface SiteRequest {

    /** A plan begins at this site. A home that exists stays as it is. */
    record OpenHome(String plan, String name, long number, boolean here) implements SiteRequest {}

    /** All its VMs leave, as by {@link Leave}. */
    record CloseHome(String plan) implements SiteRequest {}

    /** Only for the home of this number, here. Each new home begins without a witness. */
    record SetWitnessed(String plan, long number, boolean witnessed) implements SiteRequest {}

    /** At the primary, an ordinary VM becomes PRIMARY. At the standby, a replica without a plan becomes AWAY. */
    record Join(String plan, VmId vm) implements SiteRequest {}

    /** A PRIMARY becomes an ordinary VM. A replica becomes AWAY, also in the middle of a {@link Recover}. */
    record Leave(VmId vm) implements SiteRequest {}

    /** At the standby: a new VM, RECEIVING once its volumes are made. Its last disk is the journal. */
    record AddReplica(String plan, Vm vm) implements SiteRequest {}

    /**
     * A VM that is AWAY becomes RECEIVING, with the base that {@link GiveAway} has stored. Refused while a run of it
     * lives or a snapshot is being taken, so that the caller sees whether the unsent writes are safe.
     *
     * @param journal its volume may be unfinished. A VM that has a journal keeps it
     */
    record BeginReceiving(VmId vm, Disk journal) implements SiteRequest {}

    /**
     * A replica that is RECEIVING gets this record. It keeps its journal, named or not, which can only grow. Other
     * disks wait in {@link Replica#nextDisks} for the end of its receiver. The volume of a larger disk grows, and that
     * of a removed one stays. That of a replaced one is deleted.
     */
    record Reshape(Vm vm) implements SiteRequest {}

    /** Begins a switch-over from the home of this number, or calls it off. */
    record SetLeaving(String plan, long number, boolean leaving) implements SiteRequest {}

    /**
     * The leaving home of this number goes to the peer, with the next number. Its VMs become AWAY.
     *
     * @param sent for each of its VMs
     */
    record GiveAway(String plan, long number, Map<VmId, Sent> sent) implements SiteRequest {
        public GiveAway {
            sent = Collections.unmodifiableSortedMap(new TreeMap<>(sent));
        }
    }

    /**
     * The peer has acknowledged this point, which has all writes of this run.
     *
     * @param run of the VM's placement; 0: it has none
     * @param point as the base of ReplicaWork in replication.proto
     */
    record Sent(long run, String point) {}

    /**
     * The standby becomes the primary. Each replica is SETTLING, and then a stopped PRIMARY or UNSETTLED.
     *
     * @param number the new one: one more than the present
     * @param proof the caller has checked it
     * @param points empty text: the newest, which GIVEN_AWAY does not allow. A replica that is left out is UNSETTLED
     */
    record TakeHome(String plan, long number, Home.Got proof, String actor, Map<VmId, String> points)
            implements SiteRequest {
        public TakeHome {
            points = Collections.unmodifiableSortedMap(new TreeMap<>(points));
        }
    }

    /** A replica that is UNSETTLED tries again. An empty point is the newest. */
    record Settle(VmId vm, String point) implements SiteRequest {}

    /**
     * The peer's word. A higher home there ends this site's guests at once. A home that the peer has given away still
     * needs {@link TakeHome}. The same home ends {@link Home#alone}, and the hold that is named.
     *
     * @param atPeer the peer calls itself the primary
     * @param hold {@link Home#hold} as it was before the peer was asked; 0: this word releases nothing
     */
    record HeardOfHome(String plan, long number, boolean atPeer, long hold) implements SiteRequest {}

    /** A person says that the peer has not taken over. Refused while no host serves. */
    record ConfirmHome(String plan) implements SiteRequest {}

    /** A datastore's definitions have this record of a VM, with a later home than the database knows. */
    record Recall(Vm vm, List<Volume> volumes) implements SiteRequest {
        public Recall {
            volumes = List.copyOf(volumes);
        }
    }

    /**
     * A replica leaves its plan, if it has one, and settles on this point. It ends AWAY: whole, or with a problem.
     *
     * @param point empty: the newest
     */
    record Recover(VmId vm, String point) implements SiteRequest {}

    /**
     * A whole replica without a plan becomes this stopped, ordinary VM. With the same id, the caller has checked that
     * the peer can't run it. Another id takes its volumes and snapshots.
     */
    record Release(VmId replica, Vm vm) implements SiteRequest {}

    /** The standby has recovered this VM of the primary. So it becomes a replica without a plan here. */
    record Surrender(VmId vm) implements SiteRequest {}
}
