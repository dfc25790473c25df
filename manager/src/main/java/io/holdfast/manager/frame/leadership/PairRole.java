package io.holdfast.manager.frame.leadership;

import io.holdfast.core.About;
import io.holdfast.core.Change;
import io.holdfast.core.Event;
import io.holdfast.core.State;
import io.holdfast.core.StoredState;
import io.holdfast.core.TimelineEntry;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.leadership.LeadershipEnd;
import io.holdfast.core.text.Message;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.store.Database;
import io.holdfast.manager.frame.store.DeposedException;
import io.holdfast.manager.frame.store.Ledger;
import io.holdfast.manager.frame.store.StorageException;
import io.holdfast.manager.frame.store.SwitchOverRecord;
import io.holdfast.manager.frame.store.SwitchOverRecord.Cause;
import io.holdfast.manager.frame.store.Transaction;
import io.holdfast.manager.frame.view.EventHub;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What one of a pair does when it begins to lead, ends, or follows; called on one thread. */
public final class PairRole implements PairLeadership.RoleListener {
    private static final Logger LOG = LoggerFactory.getLogger(PairRole.class);
    private static final long NOTHING = -1;

    private final Parts parts;
    /** The journal's number up to which the loops have been given everything. */
    private long followed = NOTHING;

    private boolean rehearsed;
    private @Nullable SwitchOverRecord begun;
    private volatile boolean handingOver;

    /**
     * What it works on.
     *
     * @param holder id of this process in the leadership row
     * @param loop makes the loop of a cluster, not yet started
     * @param createFirst stores the first cluster of an empty database
     * @param migrate brings the schema up to date
     * @param succeedsAnother is run when this process begins to lead, unless it has also led last
     */
    public record Parts(
            String node,
            String holder,
            Ledger ledger,
            Clusters clusters,
            Function<State, ClusterLoop> loop,
            Runnable createFirst,
            Runnable migrate,
            Runnable succeedsAnother,
            EventHub hub,
            LongSupplier wallMillis) {}

    public PairRole(Parts parts) {
        this.parts = parts;
    }

    /** Nothing more is taken in until the leadership has been given up. */
    public void handOver() {
        handingOver = true;
    }

    public boolean handingOver() {
        return handingOver;
    }

    @Override
    public void begin(Takeover takeover) {
        Ledger ledger = parts.ledger();
        checkSchema();
        SwitchOverRecord record;
        try {
            record = record(takeover);
            ledger.lead(parts.holder(), record);
        } catch (DeposedException lost) {
            LOG.info("{}", lost.getMessage());
            return;
        }
        if (ledger.clusters().isEmpty()) {
            parts.createFirst().run();
        }
        boolean moved = ledger.journalSequence() != followed;
        followed = NOTHING;
        if (takeover.cause() != Cause.STALL) {
            parts.succeedsAnother().run();
            parts.hub().renew(UUID.randomUUID().toString().substring(0, 8));
        }
        List<ClusterId> all = ledger.clusters();
        for (ClusterId cluster : all) {
            ClusterLoop known = loop(cluster);
            ClusterLoop loop = known == null ? add(ledger.load(cluster)) : known;
            loop.takeOver(takeover.epoch(), moved ? ledger.load(cluster) : null);
        }
        parts.clusters().keepOnly(all);
        handingOver = false;
        begun = record;
    }

    @Override
    public void begun() {
        SwitchOverRecord record = begun;
        begun = null;
        if (record != null) {
            tell(record);
        }
    }

    /** A line in the timeline of every cluster. */
    private void tell(SwitchOverRecord record) {
        Message message = switch (record.cause()) {
            case FIRST -> null;
            case PLANNED -> Message.MANAGER_HANDED_OVER;
            case TAKEOVER -> Message.MANAGER_TOOK_OVER;
            case RESTART -> Message.MANAGER_RESTARTED;
            case STALL -> Message.MANAGER_STALLED;
        };
        if (message == null) {
            return;
        }
        List<String> arguments = switch (record.cause()) {
            case FIRST, RESTART, STALL -> List.of(record.to());
            case PLANNED -> List.of(record.from(), record.to());
            case TAKEOVER -> List.of(record.from(), record.to(), Long.toString(record.durationMillis()));
        };
        TimelineEntry line = TimelineEntry.of(record.atWallMillis(), message, About.CLUSTER, arguments);
        try {
            for (ClusterLoop loop : parts.clusters().all()) {
                parts.ledger()
                        .commit(new Transaction(
                                loop.cluster(),
                                "SwitchOver",
                                List.of(new Change.AppendTimeline(line)),
                                Map.of(),
                                null,
                                record.epoch()));
            }
        } catch (DeposedException lost) {
            LOG.info("{}", lost.getMessage());
        }
    }

    private void checkSchema() {
        int present = parts.ledger().schemaVersion();
        if (present > Database.SCHEMA_VERSION) {
            throw new IllegalStateException("The database's schema has version " + present
                    + ", this program knows up to " + Database.SCHEMA_VERSION + ": upgrade this node");
        }
        if (present < Database.SCHEMA_VERSION) {
            parts.migrate().run();
        }
    }

    private SwitchOverRecord record(Takeover takeover) {
        String from = takeover.from();
        Cause cause = takeover.cause();
        List<SwitchOverRecord> last = from.isEmpty() ? parts.ledger().switchOvers(1) : List.of();
        if (!last.isEmpty()) {
            from = last.getFirst().to();
            cause = cause == Cause.FIRST ? Cause.PLANNED : cause;
        }
        return new SwitchOverRecord(
                takeover.epoch(), parts.wallMillis().getAsLong(), cause, from, parts.node(), takeover.durationMillis());
    }

    @Override
    public void end(long epoch, LeadershipEnd reason) {
        followed = NOTHING;
        handingOver = false;
        parts.clusters().all().forEach(loop -> loop.learn(Event.LostLeadership::new));
        parts.hub().endStreams();
    }

    @Override
    public void follow() {
        long sequence = parts.ledger().journalSequence();
        if (sequence == followed) {
            return;
        }
        List<ClusterId> all = parts.ledger().clusters();
        for (ClusterId cluster : all) {
            StoredState stored = parts.ledger().load(cluster);
            ClusterLoop known = loop(cluster);
            if (known == null) {
                add(stored);
            } else {
                known.follow(stored);
            }
        }
        parts.clusters().keepOnly(all);
        followed = sequence;
        if (!rehearsed) {
            rehearsed = true;
            rehearse();
        }
    }

    private void rehearse() {
        try {
            parts.ledger().rehearse();
        } catch (StorageException collided) {
            // The leader's transactions come first; most of it has been done by then.
            LOG.debug("The rehearsal ended early: {}", collided.getMessage());
        }
    }

    private ClusterLoop add(StoredState stored) {
        ClusterLoop loop = parts.loop().apply(State.restore(stored));
        parts.clusters().add(loop);
        loop.start();
        return loop;
    }

    private @Nullable ClusterLoop loop(ClusterId cluster) {
        return parts.clusters().all().stream()
                .filter(loop -> loop.cluster().equals(cluster))
                .findFirst()
                .orElse(null);
    }
}
