package io.holdfast.manager.engine;

import io.holdfast.core.Event;
import io.holdfast.core.inventory.HostId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets a loop that is behind catch up. A report says everything anew, so of a host's reports between two ticks only two
 * wait. The first ends a suspicion, and the last shows the next tick that the host is not silent. The caller keeps
 * other threads out.
 */
final class WaitingReports {
    /** A report's place in the queue. */
    static final class Place {
        private volatile Event.@Nullable HostReported report;

        Place(Event.HostReported report) {
            this.report = report;
        }

        /** Null: a later one has come. Any thread. */
        Event.@Nullable HostReported report() {
            return report;
        }
    }

    private final Set<HostId> heard = new HashSet<>();
    private final Map<HostId, Place> last = new HashMap<>();

    void queued(HostId host, Place place) {
        if (!heard.add(host) && last.put(host, place) instanceof Place earlier) {
            earlier.report = null;
        }
    }

    /** Any other event is about to be queued. */
    void before(Event event) {
        if (event instanceof Event.Tick) {
            heard.clear();
            last.clear();
        } else if (event instanceof Event.HostDisconnected broken) {
            heard.remove(broken.host());
            last.remove(broken.host());
        }
    }
}
