package io.holdfast.agent.lease;

import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.agent.system.LibC;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.LeaseStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * The agent's side of one lease area: the observer of the other hosts' slots, the mailbox, and a connection for
 * commands.
 */
public final class DatastoreLease implements OwnLease, AutoCloseable {
    /** Something done with the lease area on behalf of a command. */
    @FunctionalInterface
    public interface Use<T> {
        T with(LeaseArea area) throws IOException;
    }

    private static final long LEAST_PATIENCE_NANOS = 15_000_000_000L;

    private final Identity identity;
    private final Datastore datastore;
    private final boolean reserved;
    private final LeaseTimes times;
    private final KeeperView keeper;
    private final LeaseObserver observer;
    private final LeaseLoop observing;
    private final LeaseArea forCommands;
    private final StrangerWatch strangers;
    private final LeaseLoop sweeping;
    private final CopyGuard copies;
    private final LeaseLoop comparing;
    private volatile long mailboxAcknowledged;
    private volatile long forgedUntilNanos = Long.MIN_VALUE;

    DatastoreLease(
            Identity identity,
            Datastore datastore,
            LeaseTimes times,
            LeaseAreas areas,
            KeeperView keeper,
            SlotChoice choice,
            Leases.Listener listener) {
        this.identity = identity;
        this.datastore = datastore;
        reserved = areas.registersPaths(datastore);
        this.times = times;
        this.keeper = keeper;
        LeaseArea observed = areas.open(datastore, times);
        forCommands = areas.open(datastore, times);
        observer = new LeaseObserver(
                this, observed, choice, LibC::bootNanos, letter -> listener.mail(this, letter), listener::changed);
        observing = new LeaseLoop("observe-" + identity.datastoreId(), observer::step, observed);
        strangers =
                new StrangerWatch(this, (offset, length) -> use(area -> area.read(offset, length)), LibC::bootNanos);
        sweeping = new LeaseLoop("strangers-" + identity.datastoreId(), strangers::step, forCommands);
        CopyGuard.Way way = new CopyGuard.Way(
                () -> areas.open(datastore, times),
                !areas.costly(datastore),
                Duration.ofNanos(Math.max(LEAST_PATIENCE_NANOS, times.lossNanos())),
                Duration.ofSeconds(3),
                () -> List.of(observed, forCommands).forEach(LeaseArea::followAddress));
        copies = new CopyGuard(this, () -> keeper.lease(identity.datastoreId()).build(), way);
        comparing = new LeaseLoop("copies-" + identity.datastoreId(), copies::step, null);
    }

    void start() {
        observing.start();
        sweeping.start();
        comparing.start();
    }

    void lookNow() {
        observing.hurry();
    }

    boolean reserved() {
        return reserved;
    }

    boolean madeOf(Identity who, Datastore where, LeaseTimes when) {
        return identity.equals(who) && datastore.equals(where) && times.equals(when);
    }

    @Override
    public Identity identity() {
        return identity;
    }

    @Override
    public LeaseTimes times() {
        return times;
    }

    @Override
    public boolean storageHeld() {
        return KeeperView.storageHeld(keeper.lease(identity.datastoreId()));
    }

    /** For the report. */
    public LeaseStatus.Builder status() {
        return keeper.lease(identity.datastoreId())
                .setForgedMail(LibC.bootNanos() < forgedUntilNanos)
                .setLeadsElsewhere(copies.elsewhere());
    }

    public CopyGuard copies() {
        return copies;
    }

    public LeaseObserver observer() {
        return observer;
    }

    public StrangerWatch strangers() {
        return strangers;
    }

    /** The mailbox holds a command that no manager has signed. Reports say so for an hour. */
    public void mailForged() {
        forgedUntilNanos = LibC.bootNanos() + Duration.ofHours(1).toNanos();
    }

    /** The slot shall tell that this mailbox command has been carried out. */
    public void acknowledgeMailbox(long commandId) {
        mailboxAcknowledged = commandId;
    }

    /** The last command that was acknowledged; 0: none. */
    public long mailboxAcknowledged() {
        return mailboxAcknowledged;
    }

    /** One command at a time uses the connection for commands. */
    public <T> T use(Use<T> use) throws IOException {
        synchronized (forCommands) {
            return use.with(forCommands);
        }
    }

    @Override
    public void close() {
        observing.close();
        sweeping.close();
        comparing.close();
        // A command may hang there with its storage, and the caller's thread also brings the grants.
        Thread.ofPlatform().daemon().name("close-" + identity.datastoreId()).start(() -> {
            synchronized (forCommands) {
                forCommands.close();
            }
        });
    }
}
