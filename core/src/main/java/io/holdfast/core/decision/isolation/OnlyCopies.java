package io.holdfast.core.decision.isolation;

import io.holdfast.core.About;
import io.holdfast.core.Event;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.text.Message;
import java.util.Optional;

/** The host that alone has the current data of a Ceph pool. A stored alarm names it, so a new leader knows it too. */
public final class OnlyCopies {
    private OnlyCopies() {}

    public static void read(StepDraft turn, Event.CopiesRead read) {
        if (!turn.leading || !turn.datastores().containsKey(read.datastore())) {
            return;
        }
        for (Host host : turn.hosts().values()) {
            String subject = subject(host.id(), read.datastore());
            if (host.id().equals(read.only())) {
                turn.announce(
                        Message.ALARM_CEPH_ONLY_COPY,
                        subject,
                        About.of(host.id()),
                        turn.name(read.datastore()),
                        host.name());
            } else {
                turn.clear(Message.ALARM_CEPH_ONLY_COPY, subject);
            }
        }
    }

    /** As it is stored. */
    public static Optional<Host> of(State state, DatastoreId datastore) {
        return state.hosts().values().stream()
                .filter(host -> state.alarms()
                        .containsKey(Message.ALARM_CEPH_ONLY_COPY.name() + "/" + subject(host.id(), datastore)))
                .findFirst();
    }

    /** Its disks may serve although it is silent. Switched off, it would stop every guest of that pool. */
    static boolean areOn(StepDraft turn, HostId host) {
        return turn.datastores().keySet().stream()
                .anyMatch(datastore -> turn.alarmed(Message.ALARM_CEPH_ONLY_COPY, subject(host, datastore)));
    }

    /** The host or the datastore of such an alarm has been removed. */
    public static boolean gone(StepDraft turn, String subject) {
        String[] parts = subject.split("/", 2);
        return !turn.hosts().containsKey(new HostId(parts[0]))
                || !turn.datastores().containsKey(new DatastoreId(parts[parts.length - 1]));
    }

    private static String subject(HostId host, DatastoreId datastore) {
        return host.value() + "/" + datastore.value();
    }
}
