package io.holdfast.core.decision.report;

import io.holdfast.core.StepDraft;
import io.holdfast.core.datastores.CopySearch;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.renewals.UnseenRenewals;
import io.holdfast.core.text.Message;
import java.util.List;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The alarm about a datastore that exists as two copies. It is looked for once a second. */
final class DatastoreCopies {
    private DatastoreCopies() {}

    static void tick(StepDraft turn) {
        if (turn.now.millisSince(turn.leases.unseen().lookedNanos()) < 1000) {
            return;
        }
        PSortedMap<DatastoreId, UnseenRenewals.Unseen> first = TreePMap.empty();
        for (Datastore datastore : turn.datastores().values()) {
            CopySearch search = new CopySearch(HostCapacity.copies(turn), datastore);
            var unseen = search.unseen(turn.leases.unseen().first().get(datastore.id()), turn.nanos());
            first = unseen == null ? first : first.plus(datastore.id(), unseen);
            List<String> alarm = search.alarm(unseen);
            var before = turn.alarms();
            if (alarm.isEmpty()) {
                turn.clear(Message.ALARM_DATASTORE_COPIES, datastore.id().value());
            } else {
                turn.raise(Message.ALARM_DATASTORE_COPIES, datastore.id().value(), alarm);
            }
            turn.planDue |= !before.equals(turn.alarms());
        }
        turn.leases = turn.leases.with(new UnseenRenewals(turn.nanos(), first));
    }
}
