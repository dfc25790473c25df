package io.holdfast.agent.vm.migration;

import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.protocol.agent.MemoryCopy;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the copy of one guest's memory to another host. A guest that changes its memory faster than the network
 * carries it is allowed a longer last pause, step by step.
 */
final class CopyWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CopyWatch.class);
    private static final long EVERY_MILLIS = 1000;
    /** So many passes in a row must gain nothing. Meanwhile QEMU slows the guest, which is often enough. */
    private static final int PASSES_PER_STEP = 3;

    private final Hypervisor hypervisor;
    private final String uuid;
    private final long longestPauseMillis;
    private volatile boolean closed;
    private volatile @Nullable MemoryCopy seen;
    private long pauseMillis = Hypervisor.FIRST_PAUSE_MILLIS;
    private int passes;
    /** What the smallest pass so far had to copy. */
    private long leastBytes = Long.MAX_VALUE;

    CopyWatch(Hypervisor hypervisor, String uuid, long longestPauseMillis) {
        this.longestPauseMillis = longestPauseMillis;
        this.hypervisor = hypervisor;
        this.uuid = uuid;
    }

    /** Looks every second from now on, on a thread of its own: libvirt may take long to answer. */
    CopyWatch start() {
        Thread.ofPlatform().daemon().name("migration-watch").start(() -> {
            try {
                for (Thread.sleep(EVERY_MILLIS); !closed; Thread.sleep(EVERY_MILLIS)) {
                    look();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        return this;
    }

    void look() {
        try {
            Optional<MemoryCopy> now = hypervisor.memoryCopy(uuid);
            if (now.isEmpty()) {
                return;
            }
            MemoryCopy before = seen;
            seen = now.get();
            long rest = now.get().getRemainingBytes();
            // Within a pass the rest always falls. Only the beginnings of passes tell whether the copy gains.
            if (before == null || rest <= before.getRemainingBytes()) {
                return;
            }
            passes = rest < leastBytes - leastBytes / 10 ? 0 : passes + 1;
            leastBytes = Math.min(leastBytes, rest);
            if (passes >= PASSES_PER_STEP && pauseMillis < longestPauseMillis && !closed) {
                long longer = Math.min(longestPauseMillis, 2 * pauseMillis);
                hypervisor.allowPause(uuid, longer);
                pauseMillis = longer;
                passes = 0;
                LOG.info("the guest of domain {} is busy: its last pause may take {} ms", uuid, longer);
            }
        } catch (Hypervisor.Failure e) {
            LOG.debug("the migration of domain {} can't be followed: {}", uuid, e.getMessage());
        }
    }

    Optional<MemoryCopy> seen() {
        return Optional.ofNullable(seen);
    }

    @Override
    public void close() {
        closed = true;
    }
}
