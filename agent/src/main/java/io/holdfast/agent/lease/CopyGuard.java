package io.holdfast.agent.lease;

import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.Renewal;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets this host open a disk only where it renews its lease. The keeper renews through a connection that it keeps,
 * while a disk is opened by the datastore's address, which may lead to a copy by now. A copy has the header too. So the
 * guard reads by the address what has just been written.
 */
public final class CopyGuard {
    private static final Logger LOG = LoggerFactory.getLogger(CopyGuard.class);
    private static final Duration PERIOD = Duration.ofSeconds(2);
    private static final long POLL_MILLIS = 20;
    private static final int TRIES = 3;
    /** A restarted keeper skips at least so many numbers. */
    private static final long RESTART_GAP = 1000;
    /** Each read of a dead NFS server keeps its thread. */
    private static final int MOST_READS = 32;

    /** The address leads to storage that lacks a renewal. */
    public static final class Copy extends IOException {
        Copy(String message) {
            super(message);
        }
    }

    /**
     * The way to a lease area.
     *
     * @param fresh a new connection by the address
     * @param cheap see {@link LeaseAreas#costly}
     * @param patience for the storage's answers
     * @param settling the keeper takes a new address a moment after the agent
     * @param moved has the agent's lasting connections follow the address
     */
    record Way(Supplier<LeaseArea> fresh, boolean cheap, Duration patience, Duration settling, Runnable moved) {}

    private final OwnLease own;
    private final Supplier<LeaseStatus> status;
    private final Way way;
    private final AtomicInteger reads = new AtomicInteger();
    private final long madeNanos = System.nanoTime();
    private volatile boolean elsewhere;
    private volatile @Nullable LeaseStatus passed;
    private volatile long passedNanos;

    CopyGuard(OwnLease own, Supplier<LeaseStatus> status, Way way) {
        this.own = own;
        this.status = status;
        this.way = way;
    }

    /** The latest look has found a copy. */
    boolean elsewhere() {
        return elsewhere;
    }

    /** Throws unless the address leads to where the keeper renews. Whoever needs the lease itself asks for it too. */
    public void require() throws IOException {
        // The starts of a failover share one login.
        if (way.cheap() || elsewhere || passed == null || System.nanoTime() - passedNanos > PERIOD.toNanos()) {
            look();
        }
        if (elsewhere) {
            throw new Copy("there are two copies of datastore " + own.identity().datastoreId()
                    + ": its address leads this host to one on which it does not renew its lease;"
                    + " mount the right storage here");
        }
    }

    /** Throws unless the address leads to where the host of that slot has made this renewal. */
    public void require(int slot, Renewal renewal) throws IOException {
        // A read may meet a write, and a write that landed late lasts until the next renewal.
        long end = System.nanoTime() + 3 * own.times().renewNanos();
        while (!shows(slot, renewal.getGeneration(), renewal.getSequence())) {
            if (System.nanoTime() - end > 0) {
                throw new Copy("there are two copies of datastore "
                        + own.identity().datastoreId()
                        + ": this host does not see what the source has just written; mount the same storage on both");
            }
            pause(own.times().renewNanos() / 4_000_000);
        }
    }

    /** One look for the report, so that the manager knows before it sends a VM. Gives the time to wait. */
    Duration step() {
        try {
            if ((way.cheap() || elsewhere) && reads.get() < MOST_READS / 4) {
                look();
            }
        } catch (IOException e) {
            LOG.debug("{}: no look by its address: {}", own.identity().datastoreId(), e.getMessage());
        }
        return PERIOD;
    }

    /** Without renewals there is nothing to compare, and the latest finding stands. */
    private void look() throws IOException {
        LeaseStatus first = status.get();
        long begun = System.nanoTime();
        int misses = 0;
        while (true) {
            // The clock first: a pause of this process must not make a renewal look later than it was.
            long waited = System.nanoTime() - begun;
            LeaseStatus now = status.get();
            if (!KeeperView.storageHeld(first) || !KeeperView.storageHeld(now) || now.getFull()) {
                return;
            }
            // The first number may be of a write under way, or of one that failed. A renewal that began later has it.
            boolean written = 1_000_000 * (now.getAgeMillis() + POLL_MILLIS) < waited;
            if (shows(own.identity().slot(), first.getGeneration(), first.getSequence())) {
                pass(now);
                return;
            }
            if (written && System.nanoTime() - madeNanos > way.settling().toNanos() && ++misses > 1) {
                if (!elsewhere) {
                    LOG.error("{}: its address leads to a copy", own.identity().datastoreId());
                }
                elsewhere = true;
                return;
            }
            if (waited > way.patience().toNanos()) {
                throw silent();
            }
            pause(way.cheap() ? POLL_MILLIS : 5 * POLL_MILLIS);
        }
    }

    private void pass(LeaseStatus now) {
        LeaseStatus before = passed;
        if (elsewhere
                || (before != null
                        && (before.getGeneration() != now.getGeneration()
                                || now.getSequence() - before.getSequence() >= RESTART_GAP))) {
            way.moved().run();
        }
        elsewhere = false;
        passedNanos = System.nanoTime();
        passed = now;
    }

    private boolean shows(int slot, long generation, long sequence) throws IOException {
        byte[] sector = bounded(() -> {
            for (int tried = 1; ; tried++) {
                try (LeaseArea area = way.fresh().get()) {
                    return area.read(LeaseAreaLayout.slotOffset(slot), LeaseAreaLayout.SECTOR_BYTES);
                } catch (IOException e) {
                    // A monitor or a controller may have died with the host whose VMs start here.
                    if (tried == TRIES || !own.storageHeld()) {
                        throw e;
                    }
                }
            }
        });
        return HostSlot.decode(sector) instanceof Decoded.Present<HostSlot>(HostSlot found)
                && (found.generation() > generation
                        || (found.generation() == generation && found.sequence() >= sequence));
    }

    /** Does what may hang with the storage, and gives up on it in time. */
    public <T> T bounded(Callable<T> read) throws IOException {
        if (reads.incrementAndGet() > MOST_READS) {
            reads.decrementAndGet();
            throw silent();
        }
        FutureTask<T> task = new FutureTask<>(read);
        Thread.ofPlatform().daemon().name("by-address").start(() -> {
            task.run();
            reads.decrementAndGet();
        });
        try {
            return task.get(way.patience().toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw silent();
        } catch (ExecutionException e) {
            throw new IOException(
                    "datastore " + own.identity().datastoreId() + " can't be read by its address: "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage()
                            + "; mount the shared storage there, or see `holdfast datastore set` and `forget`",
                    e);
        } catch (InterruptedException e) {
            throw stopped();
        }
    }

    private IOException silent() {
        return new IOException("datastore " + own.identity().datastoreId() + " does not answer this host");
    }

    private static void pause(long millis) throws IOException {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw stopped();
        }
    }

    private static IOException stopped() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("the agent is being stopped");
    }
}
