package io.holdfast.agent.qemu;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** One reentrant lock for each VM and kind of work. A lock exists only while somebody holds it or waits for it. */
public final class VmLocks {
    /** Different kinds do not wait for each other. Who needs several takes them in this order. */
    public enum Kind {
        BITMAPS,
        /** A late deletion must find what it is to delete. */
        SNAPSHOTS,
        PULL_BACKUP,
        MIRROR,
        BLOCK_PULL,
        /** The guest gets or loses a device. */
        DEVICES,
        /** A thin volume is extended. */
        EXTENSION
    }

    /** Closed by the thread that has taken it. */
    public interface Held extends AutoCloseable {
        @Override
        void close();
    }

    private record Key(Kind kind, String vm) {}

    private record Entry(Lock lock, int users) {}

    private final Map<Key, Entry> table = new ConcurrentHashMap<>();

    /** @param vm its id or its UUID, but always the same for one kind */
    public Held hold(Kind kind, String vm) {
        Key key = new Key(kind, vm);
        Lock lock = enter(key);
        lock.lock();
        return held(key, lock);
    }

    /** Empty: another thread still holds it after this time. */
    public Optional<Held> tryHold(Kind kind, String vm, Duration patience) throws InterruptedException {
        Key key = new Key(kind, vm);
        Lock lock = enter(key);
        boolean taken = false;
        try {
            taken = lock.tryLock(patience.toNanos(), TimeUnit.NANOSECONDS);
            return taken ? Optional.of(held(key, lock)) : Optional.empty();
        } finally {
            if (!taken) {
                leave(key);
            }
        }
    }

    int size() {
        return table.size();
    }

    private Held held(Key key, Lock lock) {
        return () -> {
            lock.unlock();
            leave(key);
        };
    }

    private Lock enter(Key key) {
        return Objects.requireNonNull(table.merge(
                        key, new Entry(new ReentrantLock(), 1), (old, _) -> new Entry(old.lock(), old.users() + 1)))
                .lock();
    }

    private void leave(Key key) {
        table.computeIfPresent(key, (_, old) -> old.users() == 1 ? null : new Entry(old.lock(), old.users() - 1));
    }
}
