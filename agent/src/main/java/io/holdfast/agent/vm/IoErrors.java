package io.holdfast.agent.vm;

import io.holdfast.agent.qemu.OneAtATime;
import io.holdfast.agent.storage.WriterGroup;
import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.agent.vm.LocalRun.Transfer;
import java.io.IOException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Guests that QEMU has paused because a disk answered with an error: they are let run again while the storage leg of
 * every lease of their disks holds. QEMU then repeats the writes that failed, so a guest whose lease was lost is not
 * let run, but parked or killed by the self-fence. One that has run for a while without a new error counts as running
 * again. {@link #run} belongs to a thread of its own, the calls to workers: one that hangs doesn't delay the others.
 */
public final class IoErrors implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(IoErrors.class);
    private static final long PERIOD_MILLIS = 1000;
    private static final long STEADY_NANOS = 2_000_000_000L;
    private static final long NEVER = Long.MIN_VALUE;

    private record Key(String vmId, long run) {}

    private final LocalRuns localRuns;
    private final Hypervisor hypervisor;
    private final Predicate<String> leaseHeld;
    private final Predicate<LocalRun> frozen;
    private final OneAtATime workers;
    private final Runnable changed;
    /** When each was let run last. */
    private final ConcurrentMap<Key, Long> paused = new ConcurrentHashMap<>();

    /** @param leaseHeld by datastore: whether VMs may write there now */
    public IoErrors(
            LocalRuns localRuns,
            Hypervisor hypervisor,
            Predicate<String> leaseHeld,
            Predicate<LocalRun> frozen,
            Executor workers,
            Runnable changed) {
        this.localRuns = localRuns;
        this.hypervisor = hypervisor;
        this.leaseHeld = leaseHeld;
        this.frozen = frozen;
        this.workers = new OneAtATime(workers);
        this.changed = changed;
    }

    /** Libvirt says that QEMU has paused this one. */
    void happened(LocalRun localRun) {
        if (paused.putIfAbsent(key(localRun), NEVER) == null) {
            LOG.warn("VM {} run {} is paused: a disk answered with an error", localRun.vmId(), localRun.run());
        }
    }

    /** It's paused because of an error, or was a moment ago. */
    public boolean concern(String vmId, long run) {
        return paused.containsKey(new Key(vmId, run));
    }

    private static Key key(LocalRun localRun) {
        return new Key(localRun.vmId(), localRun.run());
    }

    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(PERIOD_MILLIS);
                round(System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void round(long nowNanos) {
        paused.keySet().forEach(key -> workers.hand(key, () -> look(key, nowNanos)));
    }

    /** One look at a guest, and what is to be done with it now. */
    private void look(Key key, long nowNanos) {
        LocalRun localRun =
                localRuns.find(key.vmId()).filter(r -> r.run() == key.run()).orElse(null);
        if (localRun == null || !localRun.lasting()) {
            paused.remove(key);
            return;
        }
        if (frozen.test(localRun)) {
            return;
        }
        try {
            look(key, localRun, nowNanos);
        } catch (Hypervisor.Failure e) {
            LOG.warn("VM {} run {} can't be let run after an I/O error: {}", key.vmId(), key.run(), e.getMessage());
        }
    }

    private void look(Key key, LocalRun localRun, long nowNanos) throws Hypervisor.Failure {
        switch (hypervisor.pause(localRun.uuid())) {
            case IO_ERROR -> {
                if (localRun.transfer() == Transfer.NONE
                        && localRun.datastores().stream().allMatch(leaseHeld)) {
                    paused.put(key, nowNanos);
                    restoreGroup(localRun);
                    hypervisor.resume(localRun.uuid());
                }
            }
            case NOT -> {
                long since = paused.getOrDefault(key, NEVER);
                if (since == NEVER) {
                    paused.put(key, nowNanos);
                } else if (nowNanos - since >= STEADY_NANOS) {
                    LOG.info("VM {} run {} runs again after an I/O error", key.vmId(), key.run());
                    over(key, Phase.RUNNING, "");
                }
            }
            case WISHED -> over(key, Phase.PAUSED, "paused");
            case MIGRATION, OTHER -> {}
        }
    }

    private static void restoreGroup(LocalRun localRun) {
        try {
            WriterGroup.restore(localRun.pid());
        } catch (IOException e) {
            LOG.debug("the files of VM {} can't be looked at", localRun.vmId(), e);
        }
    }

    private void over(Key key, Phase phase, String detail) {
        paused.remove(key);
        localRuns.change(
                key.vmId(),
                key.run(),
                r -> r.phase() == Phase.PAUSED ? r.in(phase).saying(detail) : r);
        changed.run();
    }
}
