package io.holdfast.lab.pauses;

import io.holdfast.lab.Cluster;
import io.holdfast.lab.Lab;
import io.holdfast.lab.evidence.WriterCheck;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.Network;
import java.util.List;
import java.util.Map;

/** A cluster as a {@link PauseTrial} breaks it and sees it. Nothing here is the manager's word. */
interface PausedCluster extends AutoCloseable {

    Lab lab();

    /** The networks over which hosts reach the storage. */
    List<Network> storageNetworks();

    /** Takes the storage from all hosts. Trials take turns at the ways in which that can happen. */
    Outage storageAway(int trial);

    /** So many of the hosts that run most guests. Of a host with a kernel of its own, only ports and BMC are these. */
    default List<LabHost> busiest(int count) {
        return new Cluster(lab()).busiest(count);
    }

    /** Whether this host's BMC gets a sign of life from now on. Returns when the manager knows of one that it gets. */
    void signOfLife(LabHost host, boolean given);

    /** Gives the guests work that the fault is to interrupt. */
    default void beforeFault() {}

    /** For each host, what changes when it is reset or switched off. */
    Map<String, String> hostBoots();

    /** For each guest, what changes when it is started anew. */
    Map<String, String> guestBoots();

    /** For each guest, how many of its writes have reached the storage. */
    Map<String, Long> writes();

    /** Signs of two writers and of lost writes, since the lab began. */
    WriterCheck check();

    /** Switches on what a trial has left off, and waits until all guests write. */
    void mend();

    @Override
    void close();
}
