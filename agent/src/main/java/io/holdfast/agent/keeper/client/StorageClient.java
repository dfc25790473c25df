package io.holdfast.agent.keeper.client;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The processes that reach the lease area of one datastore, one after another. The next one starts only when the former
 * one is gone, so two never write the slot. No method waits.
 */
final class StorageClient {
    /** A process that ends sooner may end again at once, and each start takes processor time from the guests. */
    private static final Duration SHORT_LIFE = Duration.ofSeconds(30);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final int MOST_DOUBLINGS = 5;

    private final String datastoreId;
    private final List<String> command;
    private @Nullable ClientProcess latest;
    private int users;
    /** How many processes in a row had a short life. */
    private int shortLives;
    /** How many in a row answered no request. */
    private int silentLives;

    StorageClient(String datastoreId, List<String> command) {
        this.datastoreId = datastoreId;
        this.command = command;
    }

    synchronized void addUser() {
        users++;
    }

    /** Gives the process that nobody needs any more, for the caller to kill. */
    synchronized @Nullable ClientProcess removeUser() {
        return --users == 0 ? latest : null;
    }

    /**
     * The process that runs, or a new one.
     *
     * @throws IOException none may start yet
     */
    synchronized ClientProcess process() throws IOException {
        ClientProcess former = latest;
        if (former != null) {
            if (former.usable()) {
                return former;
            }
            Duration sinceGone = former.sinceGone().orElseThrow(former::failure);
            boolean shortLife = former.age().minus(sinceGone).compareTo(SHORT_LIFE) < 0;
            if (shortLife && shortLives > 0 && sinceGone.compareTo(doubled(FIRST_PAUSE, shortLives - 1)) < 0) {
                throw former.failure();
            }
            shortLives = shortLife ? shortLives + 1 : 0;
            silentLives = former.hasServed() ? 0 : silentLives + 1;
        }
        ClientProcess next = ClientProcess.start(datastoreId, command);
        latest = next;
        return next;
    }

    /** On a very slow host, each process could be killed before its first answer. So the next one gets longer. */
    synchronized Duration lengthened(Duration limit) {
        return latest != null && latest.hasServed() ? limit : doubled(limit, silentLives);
    }

    private static Duration doubled(Duration time, int times) {
        return time.multipliedBy(1L << Math.min(times, MOST_DOUBLINGS));
    }
}
