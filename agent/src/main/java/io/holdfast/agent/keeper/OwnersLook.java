package io.holdfast.agent.keeper;

import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.OwnershipRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the ownership records of the runs on one datastore, once in each renewal period (safety argument, section 4). A
 * record that shows a later start means that a proof against this host was wrong. The run here is then killed, so the
 * mistake ends within r + K, whatever caused it. {@link LeaseRenewal} takes the same look at the host's own slot.
 */
public final class OwnersLook {
    private static final Logger LOG = LoggerFactory.getLogger(OwnersLook.class);

    /** The runs of this host. Both methods return at once. */
    public interface Runs {
        /** The living runs with a disk on this datastore, if the place of their record is known. */
        List<GuardedRun> on(String datastoreId);

        /** Kills a run, because this record shows a later one. */
        void superseded(GuardedRun run, OwnershipRecord by);
    }

    private final LeaseRenewal renewal;
    private final LeaseArea area;
    private final Runs runs;

    OwnersLook(LeaseRenewal renewal, LeaseArea area, Runs runs) {
        this.renewal = renewal;
        this.area = area;
        this.runs = runs;
    }

    /** One look at every run. Gives the time to wait. */
    Duration step() {
        String datastore = renewal.identity().datastoreId();
        try {
            for (GuardedRun run : runs.on(datastore)) {
                byte[] sector = area.read(
                        LeaseAreaLayout.ownershipOffset(run.getOwnershipIndex()), LeaseAreaLayout.OWNERSHIP_BYTES);
                if (OwnershipRecord.decode(sector) instanceof Decoded.Present<OwnershipRecord>(OwnershipRecord owner)
                        && owner.supersedes(run.getVmId(), run.getRun())
                        && renewal.believes(owner)) {
                    runs.superseded(run, owner);
                }
            }
        } catch (IOException e) {
            // The lease answers for storage that is away, and its loss is the alarm.
            LOG.debug("{}: the ownership records can't be read: {}", datastore, e.getMessage());
        }
        return Duration.ofNanos(renewal.times().renewNanos());
    }
}
