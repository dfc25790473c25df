package io.holdfast.agent.keeper;

import io.holdfast.agent.system.OwnBmc;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.BmcTimer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leaves a changing value in the host's BMC, by which a manager tells a hung host from one without networks. It has a
 * thread of its own and shares no lock, so a BMC that hangs holds nothing else up.
 *
 * <p>A sign that stands still is taken for a hang. So one that can't be kept moving is taken back. Some BMCs log each
 * write, so it moves fast only while a manager may be watching it.
 */
final class SignOfLife implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(SignOfLife.class);
    private static final long PERIOD_NANOS = 250_000_000;
    private static final long RETRY_NANOS = 1_000_000_000;
    /** A manager takes 1.5 s without a change for a hang. */
    private static final long SLOW_NANOS = 750_000_000;
    /** So long a BMC that is slow or forgetful gives no sign. */
    static final long REST_NANOS = 60_000_000_000L;

    /** Two reports in a row have got no answer. */
    private static final long MISSED_NANOS = 1_250_000_000;
    /** A manager looks for a new sign so long. */
    private static final long STAYS_FAST_NANOS = 5_000_000_000L;

    private static final Duration FAREWELL = Duration.ofMillis(300);

    /** Where the BMC is found. */
    interface Source {
        OwnBmc open() throws IOException;

        boolean present();
    }

    private final Source source;
    private final Supplier<Welcome> welcome;
    private final LongSupplier answeredNanos;
    private final LongSupplier passes;
    private final LongSupplier bootNanos;
    private volatile boolean stopping;
    private volatile @Nullable Thread thread;
    private @Nullable OwnBmc bmc;
    private @Nullable BmcTimer written;
    private long seenPasses;
    private long writtenNanos;
    private long fastUntilNanos;
    private boolean takenBack;
    private long restUntilNanos = Long.MIN_VALUE;
    private long slowNanos = Long.MIN_VALUE;
    private String told = "";

    /**
     * @param answeredNanos when the latest report was sent that the leader has answered
     * @param passes grows while the keeper's loops go round
     */
    SignOfLife(
            Source source,
            Supplier<Welcome> welcome,
            LongSupplier answeredNanos,
            LongSupplier passes,
            LongSupplier bootNanos) {
        this.source = source;
        this.welcome = welcome;
        this.answeredNanos = answeredNanos;
        this.passes = passes;
        this.bootNanos = bootNanos;
    }

    /** The BMC behind this file, which may come and go. Empty: none. */
    static Source at(String path) {
        return new Source() {
            @Override
            public OwnBmc open() throws IOException {
                return OwnBmc.open(Path.of(path));
            }

            @Override
            public boolean present() {
                return !path.isEmpty() && Files.exists(Path.of(path));
            }
        };
    }

    @Override
    public void run() {
        thread = Thread.currentThread();
        while (!stopping) {
            LockSupport.parkNanos(round());
        }
        round();
        close();
    }

    /** Takes the sign back, but waits only a moment for the BMC. */
    void stop() {
        stopping = true;
        Thread running = thread;
        if (running != null) {
            LockSupport.unpark(running);
            try {
                running.join(FAREWELL);
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Gives the pause until the next round. It never throws: a thread that fails would end the keeper. */
    long round() {
        try {
            if (!source.present()) {
                close();
                return RETRY_NANOS;
            }
            if (!due()) {
                closeDevice();
                return PERIOD_NANOS;
            }
            if (bmc == null) {
                bmc = source.open();
            }
            return renew(bmc) ? PERIOD_NANOS : RETRY_NANOS;
        } catch (IOException | RuntimeException e) {
            close();
            tell("no sign of life: " + e.getMessage());
            return RETRY_NANOS;
        }
    }

    private boolean read() {
        Welcome last = welcome.get();
        return last.hasLease() && !last.getSignUnread();
    }

    private boolean due() {
        if (!read()) {
            if (takenBack) {
                tell("no sign of life: no manager reads this BMC by IPMI");
            }
            return !takenBack;
        }
        long now = bootNanos.getAsLong();
        if (written == null || !welcome.get().getSignMayBeSlow() || now - answeredNanos.getAsLong() > MISSED_NANOS) {
            fastUntilNanos = now + STAYS_FAST_NANOS;
        }
        return stopping || now < fastUntilNanos || now - writtenNanos >= BmcTimer.SLOW_SIGN_NANOS;
    }

    /** False: no sign is given for now. */
    private boolean renew(OwnBmc own) throws IOException {
        BmcTimer last = written;
        written = null;
        // The driver only restarts the timer when it is fed. It would never notice that its action is gone.
        if (own.kernelOwnsTimer()) {
            tell("ipmi_watchdog is loaded, so the BMC's timer is left to it");
            return false;
        }
        long begun = bootNanos.getAsLong();
        BmcTimer timer = BmcTimer.of(ask(own, BmcTimer.GET))
                .orElseThrow(() -> new IOException("the BMC does not tell its watchdog timer"));
        if (timer.inUse()) {
            tell("no sign of life: the firmware or another program uses the BMC's watchdog timer");
            return false;
        }
        if (last != null && (!timer.showsSign() || timer.initialMillis() != last.initialMillis())) {
            rest("the BMC does not keep the value");
        }
        boolean gives = !stopping && read() && begun >= restUntilNanos;
        long now = passes.getAsLong();
        // The answer may have taken seconds.
        if (own.kernelOwnsTimer()) {
            return false;
        }
        if (!gives) {
            if (timer.showsSign()) {
                ask(own, BmcTimer.SET, BmcTimer.noSign().setting());
            }
            takenBack = true;
        } else if (now == seenPasses) {
            written = last;
        } else {
            seenPasses = now;
            BmcTimer sign = BmcTimer.sign(bootNanos.getAsLong());
            ask(own, BmcTimer.SET, sign.setting());
            written = sign;
            writtenNanos = begun;
            takenBack = false;
            tell("the sign of life is left in the BMC");
            noteSpeed(begun);
        }
        return gives;
    }

    /** One slow round may be the host's own pause. */
    private void noteSpeed(long begun) {
        long now = bootNanos.getAsLong();
        if (now - begun > SLOW_NANOS) {
            if (slowNanos > now - REST_NANOS) {
                rest("the BMC answers too slowly");
            }
            slowNanos = now;
        }
    }

    private void rest(String why) {
        restUntilNanos = bootNanos.getAsLong() + REST_NANOS;
        tell("no sign of life for a minute: " + why);
    }

    private static byte[] ask(OwnBmc own, int command, byte... data) throws IOException {
        byte[] answer = own.ask(command, data);
        if (answer[0] != 0) {
            throw new IOException("the BMC answers command 0x%02x with code 0x%02x".formatted(command, answer[0]));
        }
        return Arrays.copyOfRange(answer, 1, answer.length);
    }

    private void tell(String news) {
        if (!news.equals(told)) {
            told = news;
            LOG.info("{}", news);
        }
    }

    private void close() {
        closeDevice();
        written = null;
    }

    private void closeDevice() {
        if (bmc != null) {
            bmc.close();
        }
        bmc = null;
    }
}
