package io.holdfast.agent.vm.live;

import io.holdfast.agent.qemu.OneAtATime;
import io.holdfast.agent.qemu.Qmp;
import io.holdfast.agent.vm.GuestHeartbeats;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.agent.vm.LocalRun.Transfer;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.agent.vm.StorageWaits;
import io.holdfast.agent.vm.VmCommands;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets the clock of a guest that a pause has left behind, through its guest agent. A clock is never set back, and one
 * that is further behind than its pause explains is somebody's wish. {@link #run} belongs to a thread of its own.
 *
 * <p>It sends the two commands of virDomainSetTime itself: that call waits for a guest without a time limit.
 */
public final class GuestClocks implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(GuestClocks.class);
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration LEAST_LAG = Duration.ofSeconds(1);
    /** By so much a guest may have been wrong before its pause. */
    private static final Duration DRIFT = Duration.ofMinutes(5);

    private static final long AGAIN_NANOS = 5_000_000_000L;
    /** A guest agent may be slow after a pause, and refuses while it has frozen the file systems. */
    private static final long PATIENCE_NANOS = 120_000_000_000L;

    private static final int ANSWER_SECONDS = 2;
    private static final Pattern TIME = Pattern.compile("\"return\"\\s*:\\s*(\\d{1,19})\\s*}");

    /**
     * @param lastNanos when the guest was last seen to stand still
     * @param dueNanos when its clock is looked at next
     */
    private record Standstill(long run, long firstNanos, long lastNanos, long dueNanos) {}

    private final LocalRuns localRuns;
    private final Hypervisor hypervisor;
    private final Predicate<LocalRun> waits;
    private final Predicate<LocalRun> answers;
    private final OneAtATime workers;
    private final InstantSource wall;
    private final Map<String, Standstill> byVm = new ConcurrentHashMap<>();

    public GuestClocks(VmCommands.Parts parts, GuestHeartbeats heartbeats, Executor workers) {
        this(
                parts.localRuns(),
                parts.hypervisor(),
                new StorageWaits(parts.leases())::excused,
                heartbeats::answers,
                workers,
                InstantSource.system());
    }

    /**
     * @param waits the run is parked or waits for its storage
     * @param answers its guest has a guest agent
     */
    GuestClocks(
            LocalRuns localRuns,
            Hypervisor hypervisor,
            Predicate<LocalRun> waits,
            Predicate<LocalRun> answers,
            Executor workers,
            InstantSource wall) {
        this.localRuns = localRuns;
        this.hypervisor = hypervisor;
        this.waits = waits;
        this.answers = answers;
        this.workers = new OneAtATime(workers);
        this.wall = wall;
    }

    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(PERIOD);
                round(System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The guest of this run goes on from memory that was saved at that instant. */
    void resumed(LocalRun run, Instant saved, long nanos) {
        long age = Math.max(0, Duration.between(saved, wall.instant()).toNanos());
        byVm.put(run.vmId(), new Standstill(run.run(), nanos - age, nanos, nanos));
    }

    void round(long nanos) {
        byVm.entrySet()
                .removeIf(entry -> localRuns
                        .find(entry.getKey())
                        .filter(run -> run.run() == entry.getValue().run())
                        .isEmpty());
        for (LocalRun run : localRuns.all()) {
            Standstill seen = byVm.get(run.vmId());
            if (run.phase() == Phase.PAUSED || run.transfer() != Transfer.NONE || waits.test(run)) {
                byVm.put(run.vmId(), new Standstill(run.run(), seen == null ? nanos : seen.firstNanos(), nanos, nanos));
            } else if (seen != null && nanos - seen.lastNanos() > PATIENCE_NANOS) {
                byVm.remove(run.vmId());
            } else if (seen != null && nanos - seen.dueNanos() >= 0 && answers.test(run)) {
                Standstill asked = new Standstill(run.run(), seen.firstNanos(), seen.lastNanos(), nanos + AGAIN_NANOS);
                byVm.put(run.vmId(), asked);
                workers.hand(run.vmId(), () -> look(run, asked));
            }
        }
    }

    /** Only a clock that was read counts as done: a guest agent may set it and answer with an error all the same. */
    private void look(LocalRun run, Standstill pause) {
        try {
            Instant before = wall.instant();
            Matcher time =
                    TIME.matcher(hypervisor.askGuest(run.uuid(), "{\"execute\":\"guest-get-time\"}", ANSWER_SECONDS));
            if (!time.find()) {
                return;
            }
            Duration lag = Duration.between(Instant.EPOCH.plusNanos(Long.parseLong(time.group(1))), before);
            if (lag.compareTo(LEAST_LAG) <= 0) {
                byVm.remove(run.vmId(), pause);
            } else if (lag.compareTo(DRIFT.plusNanos(pause.lastNanos() - pause.firstNanos())) > 0) {
                LOG.warn("VM {}: its clock is {} s behind, more than its pause: left so", run.vmId(), lag.toSeconds());
                byVm.remove(run.vmId(), pause);
            } else {
                LOG.info("VM {}: its clock is {} ms behind after a pause, and is set", run.vmId(), lag.toMillis());
                set(run);
            }
        } catch (Hypervisor.Failure | NumberFormatException e) {
            LOG.debug("the clock of VM {} can't be read or set: {}", run.vmId(), e.getMessage());
        }
    }

    private void set(LocalRun run) throws Hypervisor.Failure {
        long nanos = Duration.between(Instant.EPOCH, wall.instant()).toNanos();
        String command = "{\"execute\":\"guest-set-time\",\"arguments\":{\"time\":" + nanos + "}}";
        hypervisor.askGuest(run.uuid(), command, ANSWER_SECONDS);
        // Else QEMU still delivers the ticks that the guest has missed, and its clock runs ahead.
        Qmp.Answer _ = Qmp.of(hypervisor, run.uuid()).send("rtc-reset-reinjection");
    }
}
