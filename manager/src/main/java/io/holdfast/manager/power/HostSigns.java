package io.holdfast.manager.power;

import io.holdfast.core.Event;
import io.holdfast.core.State;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.Watchdog;
import io.holdfast.core.inventory.HostId;
import io.holdfast.protocol.lease.BmcTimer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes a host's sign of life of its BMC's watchdog timer. Either the lease keeper has left the value there. Or the
 * timer is the host's watchdog: its countdown also changes in a hang, so the sign counts the feeds that were seen.
 */
public final class HostSigns {
    /** Above every value of a keeper. */
    private static final int FIRST_COUNT = 1 << 24;

    /**
     * @param changedNanos when the read was answered that changed the count
     * @param hungerMillis since the last feed, at the latest read
     */
    private record Feeds(int count, long changedNanos, int hungerMillis) {}

    private final Map<HostId, Feeds> feeds = new HashMap<>();

    /** What {@link Event.PowerRead#sign} gets. */
    public int of(State state, HostId host, PowerReading reading) {
        return of(host, watchdog(state, host), reading.timer());
    }

    /** As the host last reported it to this manager. */
    private static Watchdog watchdog(State state, HostId host) {
        return state.health().get(host) instanceof HostHealth health && health.report() instanceof Report report
                ? report.watchdog()
                : Watchdog.NONE;
    }

    synchronized int of(HostId host, Watchdog watchdog, PowerReading.@Nullable Timer read) {
        if (read == null) {
            return Event.PowerRead.NO_SIGN;
        }
        BmcTimer timer = read.timer();
        if (timer.showsSign()) {
            return timer.initialMillis() / 1000;
        }
        if (!isWatchdog(timer, watchdog)) {
            return Event.PowerRead.NO_SIGN;
        }
        int hunger = timer.initialMillis() - timer.presentMillis();
        Feeds before = feeds.getOrDefault(host, new Feeds(FIRST_COUNT, read.askedNanos(), Integer.MAX_VALUE));
        // Without a feed, the hunger grows with the time. The second test finds a feed that the reads keep step with.
        boolean fed = hunger < before.hungerMillis() || hunger * 1_000_000L < read.askedNanos() - before.changedNanos();
        Feeds after = fed
                ? new Feeds(FIRST_COUNT + (before.count() + 1) % FIRST_COUNT, read.answeredNanos(), hunger)
                : new Feeds(before.count(), before.changedNanos(), hunger);
        feeds.put(host, after);
        return after.count();
    }

    /**
     * The keeper feeds this timer. Another program may feed one only every few seconds, which would look like a hang.
     * Linux' ipmi_watchdog has no identity, and a keeper that systemd does not back reports twice its time.
     */
    private static boolean isWatchdog(BmcTimer timer, Watchdog watchdog) {
        return timer.guardsSystem()
                && watchdog.armed()
                && watchdog.identity().isEmpty()
                && (watchdog.timeoutMillis() == timer.initialMillis()
                        || watchdog.timeoutMillis() == 2 * timer.initialMillis());
    }

    /** Forgets the hosts that are gone. */
    public synchronized void forget(Predicate<HostId> gone) {
        feeds.keySet().removeIf(gone);
    }
}
