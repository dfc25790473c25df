package io.holdfast.manager.frame.engine;

import io.holdfast.core.Event;
import io.holdfast.core.Now;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.HostId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What waits for the loop of one cluster, in order. Any thread puts things in.
 *
 * <p>A report says everything anew, so of a host's reports between two ticks only two wait. The first ends a suspicion,
 * and the last shows the next tick that the host is not silent. Only one tick waits. So reports never fill the inbox.
 */
final class Inbox {
    private static final Logger LOG = LoggerFactory.getLogger(Inbox.class);
    private static final int LIMIT = 20_000;
    private static final int DROPS_A_LINE = 1000;

    sealed interface Item {
        record Learned(Event event) implements Item {}

        record Asked(
                Now now,
                Submission submission,
                CompletableFuture<Answer> answer,
                @Nullable JointCommit joint) implements Item {}

        /** The loop stands still, while that of another cluster commits for both. */
        record Pause(JointCommit joint) implements Item {}

        /** @param stored null: nothing has moved since it was followed last */
        record TakeOver(Now now, long epoch, @Nullable StoredState stored) implements Item {}

        record Follow(StoredState stored) implements Item {}

        /** It is completed when everything before it has been dealt with. */
        record Mark(CompletableFuture<Boolean> reached) implements Item {}

        record Stop() implements Item {}
    }

    private final ClusterId cluster;
    private final Supplier<Now> clock;
    private final Predicate<Event> mayWait;
    /** By a number that grows. */
    private final LinkedHashMap<Long, Item> items = new LinkedHashMap<>();

    private final Set<HostId> heard = new HashSet<>();
    private final Map<HostId, Long> lastReports = new HashMap<>();
    private long numbers;
    private boolean tickWaits;
    private long dropped;

    /** @param mayWait such an event wakes nobody, so it is taken with the next tick at the latest */
    Inbox(ClusterId cluster, Supplier<Now> clock, Predicate<Event> mayWait) {
        this.mayWait = mayWait;
        this.cluster = cluster;
        this.clock = clock;
    }

    /** When the inbox is full, the event is dropped, as a network may do too. */
    synchronized void learn(Function<Now, Event> what) {
        Event event = what.apply(clock.get());
        if (!offer(new Item.Learned(event))) {
            // A line for each would fill the disk, and slow the manager down further.
            if (dropped++ % DROPS_A_LINE == 0) {
                LOG.warn("Cluster {} is more than {} events behind: {} dropped so far", cluster, LIMIT, dropped);
            }
        } else if (event instanceof Event.HostReported report) {
            if (!heard.add(report.host()) && lastReports.put(report.host(), numbers) instanceof Long outdated) {
                items.remove(outdated);
            }
        } else if (event instanceof Event.Tick) {
            tickWaits = true;
            heard.clear();
            lastReports.clear();
        } else if (event instanceof Event.HostDisconnected broken) {
            heard.remove(broken.host());
            lastReports.remove(broken.host());
        }
    }

    synchronized void tick(long readNanos) {
        if (!tickWaits) {
            learn(now -> new Event.Tick(now, readNanos));
        }
    }

    /** False: the inbox is full. */
    synchronized boolean ask(Submission submission, CompletableFuture<Answer> answer, @Nullable JointCommit joint) {
        return offer(new Item.Asked(clock.get(), submission, answer, joint));
    }

    /** For what comes seldom and must not be lost: the oldest item makes room. */
    synchronized void put(Item item) {
        while (!offer(item)) {
            if (first() instanceof Item.Asked asked) {
                asked.answer().completeExceptionally(new BusyException());
            }
        }
    }

    private boolean offer(Item item) {
        if (items.size() >= LIMIT) {
            return false;
        }
        items.put(++numbers, item);
        if (!(item instanceof Item.Learned(Event event) && mayWait.test(event))) {
            notifyAll();
        }
        return true;
    }

    synchronized Item take() throws InterruptedException {
        while (items.isEmpty()) {
            wait();
        }
        return first();
    }

    /** The first item, if it is such an event. Never waits. */
    synchronized @Nullable Event takeIf(Predicate<Event> wanted) {
        if (!items.isEmpty()
                && items.firstEntry().getValue() instanceof Item.Learned(Event event)
                && wanted.test(event)) {
            first();
            return event;
        }
        return null;
    }

    /** Undoes {@link #takeIf}. */
    synchronized void giveBack(Event event) {
        items.putFirst(++numbers, new Item.Learned(event));
    }

    private Item first() {
        Item item = items.pollFirstEntry().getValue();
        tickWaits &= !(item instanceof Item.Learned(Event.Tick _));
        return item;
    }

    /** As {@link #stop}, and tells each request that nothing was done. */
    synchronized void refuseAll() {
        for (Item item : items.values()) {
            if (item instanceof Item.Asked asked) {
                asked.answer().completeExceptionally(new BusyException());
            }
        }
        stop();
    }

    /** Drops all that waits. */
    synchronized void stop() {
        items.clear();
        put(new Item.Stop());
    }
}
