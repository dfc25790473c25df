package io.holdfast.core.decision.report;

import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.text.Message;
import java.util.List;

/**
 * The system disk of each host holds the key of its Ceph pools. Only Ceph's administrator can change that key, so an
 * alarm stands from a machine's leaving until the datastore has another one.
 */
public final class KnownKeys {
    private KnownKeys() {}

    /** Follows each request that was carried out. A host that changes its cluster is still Holdfast's. */
    public static void follow(StepDraft turn, StoredState former, Request request) {
        if (request instanceof Request.RemoveHost remove) {
            left(turn, former, remove.host());
        } else if (request instanceof Request.ReplaceHost replace) {
            left(turn, former, replace.host());
        } else if (request instanceof Request.ChangeDatastore(Datastore now)
                && former.datastores().get(now.id()) instanceof Datastore then
                && then.location() instanceof Datastore.Location.Ceph old
                && now.location() instanceof Datastore.Location.Ceph next
                && !old.user().equals(next.user())) {
            turn.clear(Message.ALARM_CEPH_OLD_KEY, now.id().value());
        }
    }

    /** A host without facts has never connected. */
    private static void left(StepDraft turn, StoredState former, HostId id) {
        if (!(former.hosts().get(id) instanceof Host host) || !former.facts().containsKey(id)) {
            return;
        }
        for (Datastore datastore : former.datastores().values()) {
            if (datastore.location() instanceof Datastore.Location.Ceph
                    && host.datastores().contains(datastore.id())) {
                turn.raise(Message.ALARM_CEPH_OLD_KEY, datastore.id().value(), List.of(datastore.name(), host.name()));
            }
        }
    }
}
