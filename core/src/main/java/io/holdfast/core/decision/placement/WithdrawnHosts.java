package io.holdfast.core.decision.placement;

import io.holdfast.core.About;
import io.holdfast.core.Event;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.text.Message;

/**
 * A host that is kept out of a Ceph for a broken path has lost that datastore, although its lease may renew: the lease
 * is one object, and a disk is spread over all hosts. A stored alarm names it, so a new leader knows it too.
 */
public final class WithdrawnHosts {
    private WithdrawnHosts() {}

    public static void read(StepDraft turn, Event.WithdrawalRead read) {
        if (!turn.leading || !turn.datastores().containsKey(read.datastore())) {
            return;
        }
        for (Host host : turn.hosts().values()) {
            String subject = HostCapacity.key(host.id(), read.datastore());
            if (host.id().equals(read.host())) {
                turn.announce(
                        Message.ALARM_CEPH_WITHDRAWN,
                        subject,
                        About.of(host.id()),
                        turn.name(read.datastore()),
                        host.name());
            } else if (isOut(turn, host.id(), read.datastore())) {
                turn.clear(Message.ALARM_CEPH_WITHDRAWN, subject);
                turn.planDue = true;
            }
        }
    }

    /** As it is stored. */
    public static boolean any(State state, DatastoreId datastore) {
        return state.hosts().keySet().stream()
                .anyMatch(host -> state.alarms()
                        .containsKey(Message.ALARM_CEPH_WITHDRAWN.name() + "/" + HostCapacity.key(host, datastore)));
    }

    public static boolean isOut(StepDraft turn, HostId host, DatastoreId datastore) {
        return !turn.alarms().isEmpty()
                && turn.alarmed(Message.ALARM_CEPH_WITHDRAWN, HostCapacity.key(host, datastore));
    }
}
