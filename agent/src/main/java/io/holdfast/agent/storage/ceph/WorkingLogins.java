package io.holdfast.agent.storage.ceph;

import io.holdfast.protocol.agent.CephPool;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Welcome;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A manager that was restored from a backup may know only a key that has been revoked since. With it every host would
 * lose its lease at once. So a host takes no other login that Ceph refuses.
 */
public final class WorkingLogins {
    private static final Logger LOG = LoggerFactory.getLogger(WorkingLogins.class);

    private WorkingLogins() {}

    /** Asks Ceph only about a login that has changed. */
    public static void keep(Welcome last, Welcome.Builder next) {
        for (Datastore known : last.getDatastoresList()) {
            for (Datastore.Builder told : next.getDatastoresBuilderList()) {
                if (told.hasCeph() && known.hasCeph() && told.getDatastoreId().equals(known.getDatastoreId())) {
                    keep(known.getCeph(), told);
                }
            }
        }
    }

    private static void keep(CephPool known, Datastore.Builder told) {
        CephPool pool = told.getCeph();
        CephPool kept =
                pool.toBuilder().setUser(known.getUser()).setKey(known.getKey()).build();
        if (!kept.equals(pool) && Rados.refuses(pool)) {
            LOG.warn("Ceph refuses the manager's user {}, so this host stays {}", pool.getUser(), known.getUser());
            told.setCeph(kept);
        }
    }
}
