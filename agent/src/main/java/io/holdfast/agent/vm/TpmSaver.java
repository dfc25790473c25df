package io.holdfast.agent.vm;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves each change of a TPM on the datastore: ten times a second, and once more before the end of the run is reported.
 * Each TPM has a thread, so a datastore that hangs holds up no other. {@link #run} needs a thread, too.
 */
public final class TpmSaver implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(TpmSaver.class);
    private static final long LOOK_MILLIS = 100;
    /** For new runs: a host without a TPM shall stay idle. */
    private static final long SEARCH_MILLIS = 500;

    private static final int LOOKS_PER_SWEEP = 4;
    /**
     * The end of a run is a proof that others wait for. A write that lands later harms nobody: see {@link TpmStore}.
     */
    private static final long LAST_SAVE_MILLIS = 3000;
    /** Libvirt deletes the working copy of a run that has moved away a moment before the run ends. That is no alarm. */
    private static final long ALARM_NANOS = 3_000_000_000L;

    private record Key(String vmId, long run) {}

    private final VmCommands.Parts parts;
    /** Empty for a run without a TPM. */
    private final Map<Key, Optional<Saving>> savings = new ConcurrentHashMap<>();

    TpmSaver(VmCommands.Parts parts) {
        this.parts = parts;
    }

    @Override
    public void run() {
        try {
            for (long look = 0; ; look++) {
                parts.localRuns().all().forEach(this::follow);
                if (look % LOOKS_PER_SWEEP == 0) {
                    sweep();
                }
                Thread.sleep(SEARCH_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void sweep() {
        savings.keySet().removeIf(key -> find(key).isEmpty());
        try {
            TpmWorkingCopy.removeEnded(parts.journal(), parts.localRuns());
        } catch (IOException | RuntimeException e) {
            LOG.warn("the TPM of an ended run can't be removed from this host: {}", e.toString());
        }
    }

    private Optional<LocalRun> find(Key key) {
        return parts.localRuns().find(key.vmId()).filter(localRun -> localRun.run() == key.run());
    }

    /** Before QEMU exists the TPM may be half made. An incoming run may be given up, and its source run on. */
    private synchronized void follow(LocalRun localRun) {
        Key key = new Key(localRun.vmId(), localRun.run());
        if (localRun.pid() == 0 || localRun.transfer() == LocalRun.Transfer.INCOMING || savings.containsKey(key)) {
            return;
        }
        try {
            Optional<Saving> saving = TpmWorkingCopy.of(localRun).map(copy -> new Saving(localRun, copy));
            saving.ifPresent(each ->
                    Thread.ofPlatform().daemon().name("tpm-" + localRun.name()).start(each));
            savings.put(key, saving);
        } catch (IOException | RuntimeException e) {
            LOG.error("can't tell whether VM {} has a TPM; it's tried again: {}", localRun.name(), e.toString());
        }
    }

    /** Waits for the last save of a run whose process has been reaped. */
    void finish(LocalRun reaped) {
        Key key = new Key(reaped.vmId(), reaped.run());
        find(key).ifPresent(this::follow);
        savings.getOrDefault(key, Optional.empty()).ifPresent(Saving::finish);
    }

    /** Why a TPM has not been saved for some seconds, by the name of its VM. */
    Map<String, String> unsaved() {
        Map<String, String> result = new HashMap<>();
        for (Optional<Saving> saving : savings.values()) {
            saving.filter(each -> !each.error.isEmpty() && System.nanoTime() - each.savedNanos > ALARM_NANOS)
                    .ifPresent(each -> result.put(each.localRun.name(), each.error));
        }
        return result;
    }

    private final class Saving implements Runnable {
        private final LocalRun localRun;
        private final TpmWorkingCopy copy;
        private final CountDownLatch reaped = new CountDownLatch(1);
        private final CountDownLatch finished = new CountDownLatch(1);
        private byte[] saved = new byte[0];
        private volatile long savedNanos = System.nanoTime();
        private volatile String error = "";

        Saving(LocalRun localRun, TpmWorkingCopy copy) {
            this.localRun = localRun;
            this.copy = copy;
        }

        @Override
        public void run() {
            try {
                do {
                    save();
                } while (!reaped.await(LOOK_MILLIS, TimeUnit.MILLISECONDS) && here());
                save();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                error = "";
                finished.countDown();
            }
        }

        private boolean here() {
            return find(new Key(copy.vmId(), copy.run())).isPresent();
        }

        private boolean leased() {
            return localRun.datastores().stream().allMatch(parts.leases()::storageHeld);
        }

        private void save() {
            try {
                byte[] state = copy.read();
                // Asked after the read: once the run is gone, the working copy may be the next run's.
                if (!Arrays.equals(state, saved) && here() && leased()) {
                    copy.store().save(copy.run(), state);
                    saved = state;
                }
                savedNanos = System.nanoTime();
                error = "";
            } catch (IOException | RuntimeException e) {
                if (error.isEmpty()) {
                    LOG.info("the TPM of VM {} can't be saved now: {}", localRun.name(), e.toString());
                }
                error = e.getClass().getSimpleName() + " " + e.getMessage();
            }
        }

        void finish() {
            reaped.countDown();
            try {
                if (leased() && !finished.await(LAST_SAVE_MILLIS, TimeUnit.MILLISECONDS)) {
                    LOG.warn(
                            "VM {} has ended, and its datastore has not yet taken the TPM's last state",
                            localRun.name());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
