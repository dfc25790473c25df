package io.holdfast.agent.keeper;

import io.holdfast.agent.state.WatchdogTrialFiles;
import io.holdfast.agent.state.WatchdogTrialFiles.Outcome;
import io.holdfast.agent.state.WatchdogTrialFiles.Stage;
import io.holdfast.agent.system.WatchdogDevice;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the watchdog reset an empty host, and writes signs of life to the disk until it does. No run begins meanwhile,
 * and the watchdog is fed again as soon as one is announced all the same.
 */
final class WatchdogTrial {
    private static final Logger LOG = LoggerFactory.getLogger(WatchdogTrial.class);
    private static final long SIGN_MILLIS = 50;
    /** A watchdog that has not struck after three times its time and this, never will. */
    private static final long SPARE_MILLIS = 10_000;

    private static final long LONGEST_TIMEOUT_MILLIS = 120_000;
    private static final long STOP_MILLIS = 2000;

    private final KeptLeases.Host host;
    private final WatchdogTrialFiles files;
    private final WatchdogDevice device;
    private final WatchdogFeeder feeder;
    private final BooleanSupplier empty;
    private final Runnable changed;
    private volatile boolean underWay;
    private volatile @Nullable Thread thread;

    /** @param changed posts the keeper's status, which bars every start while {@link #underWay} */
    WatchdogTrial(
            KeptLeases.Host host,
            WatchdogDevice device,
            WatchdogFeeder feeder,
            BooleanSupplier empty,
            Runnable changed) {
        this.host = host;
        this.device = device;
        this.feeder = feeder;
        this.empty = empty;
        this.changed = changed;
        files = new WatchdogTrialFiles(host.stateDirectory(), host.runDirectory());
    }

    boolean underWay() {
        return underWay;
    }

    /** This keeper feeds. So a later boot must not take the signs of a former keeper for a reset. */
    void disownFormer() {
        try {
            if (files.outcome()
                    .filter(last ->
                            last.stage() == Stage.STARVING && last.bootId().equals(host.bootId()))
                    .isPresent()) {
                write(Stage.BROKEN_OFF, 0);
            }
        } catch (IOException e) {
            LOG.warn("the last trial of the watchdog can't be ended: {}", e.getMessage());
        }
    }

    /** Begins if the agent has asked. Waits for no disk. */
    void look() {
        try {
            if (!underWay && files.take(now())) {
                underWay = true;
                thread = Thread.ofPlatform().daemon().name("watchdog-trial").start(this::run);
            }
        } catch (IOException e) {
            LOG.debug("the request for a trial of the watchdog can't be read", e);
        }
    }

    private void run() {
        try {
            // Before the look at the runs: either the agent sees this and starts nothing, or its new run is seen here.
            changed.run();
            long timeout = device.timeoutMillis();
            if (empty.getAsBoolean() && device.armed() && timeout <= LONGEST_TIMEOUT_MILLIS) {
                starve(3 * timeout + SPARE_MILLIS);
            } else {
                write(Stage.REFUSED, 0);
            }
        } catch (IOException | InterruptedException e) {
            LOG.warn("the trial of the watchdog is broken off: {}", e.toString());
            feeder.endStarving();
            disownFormer();
        } finally {
            underWay = false;
            changed.run();
        }
    }

    private void starve(long limitMillis) throws IOException, InterruptedException {
        LOG.warn("the watchdog is tried: it gets no food for {} ms, and should reset this host", limitMillis);
        long until = now() + limitMillis * 1_000_000;
        long fed = feeder.starveWhile(() -> now() < until && empty.getAsBoolean());
        while (feeder.starving()) {
            write(Stage.STARVING, (now() - fed) / 1_000_000);
            Thread.sleep(SIGN_MILLIS);
        }
        Stage end = now() < until ? Stage.BROKEN_OFF : Stage.NEVER_RESET;
        LOG.warn("the trial of the watchdog is over: {}", end);
        write(end, (now() - fed) / 1_000_000);
    }

    /** After the feeder has stopped. An orderly reboot must not pass for a reset. */
    void awaitEnd() {
        try {
            if (thread instanceof Thread running) {
                running.join(STOP_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(Stage stage, long aliveMillis) throws IOException {
        files.write(new Outcome(stage, host.bootId(), aliveMillis));
    }

    private long now() {
        return host.bootNanos().getAsLong();
    }
}
