package io.holdfast.protocol.lease;

import java.util.Optional;

/**
 * A BMC's watchdog timer (IPMI 2.0, chapter 27), and how a lease keeper leaves its sign of life there: as the initial
 * countdown of a timer that is stopped and has no action. Such a timer never expires, so the BMC logs nothing.
 *
 * @param use whose timer it is: 1 to 3 the firmware's, 4 the operating system's, 5 a manufacturer's program
 * @param acts it resets, switches or interrupts the host
 * @param presentMillis what is left of the countdown; -1: the BMC does not tell
 */
public record BmcTimer(int use, boolean running, boolean acts, int initialMillis, int presentMillis) {
    /** Set Watchdog Timer, of the network function App. */
    public static final int SET = 0x24;
    /** Get Watchdog Timer. */
    public static final int GET = 0x25;
    /** So seldom a keeper changes its sign while its manager answers. Some BMCs log each write. */
    public static final long SLOW_SIGN_NANOS = 10_000_000_000L;

    private static final int SMS_OS = 4;
    private static final int DO_NOT_LOG = 0x80;
    private static final int RUNNING = 0x40;
    private static final int ACTIONS = 0x77;
    private static final int TICK_MILLIS = 100;

    /** Signs are whole seconds, which a coarse BMC keeps too. No watchdog waits as long as the least of them. */
    private static final int LEAST_SIGN_SECONDS = 1200;

    private static final int SIGNS = 5000;
    private static final long SIGN_NANOS = 200_000_000;
    private static final int NO_SIGN_MILLIS = 300_000;

    /** @param answer to {@link #GET}, after the completion code. Empty: it is too short. */
    public static Optional<BmcTimer> of(byte[] answer) {
        return answer.length < 6
                ? Optional.empty()
                : Optional.of(new BmcTimer(
                        answer[0] & 7,
                        (answer[0] & RUNNING) != 0,
                        (answer[1] & ACTIONS) != 0,
                        millis(answer, 4),
                        answer.length < 8 ? -1 : millis(answer, 6)));
    }

    private static int millis(byte[] answer, int at) {
        return ((answer[at] & 0xff) | (answer[at + 1] & 0xff) << 8) * TICK_MILLIS;
    }

    /** The sign of this instant. It comes again after 1000 s, also if the keeper restarts meanwhile. */
    public static BmcTimer sign(long bootNanos) {
        return stopped((LEAST_SIGN_SECONDS + Math.floorMod(bootNanos / SIGN_NANOS, SIGNS)) * 1000);
    }

    /** What a keeper leaves when it gives no sign any more. Its last sign would look like a hang. */
    public static BmcTimer noSign() {
        return stopped(NO_SIGN_MILLIS);
    }

    private static BmcTimer stopped(int millis) {
        return new BmcTimer(SMS_OS, false, false, millis, millis);
    }

    /** The data of a {@link #SET} that stops the timer at this countdown. It clears no record of an earlier expiry. */
    public byte[] setting() {
        int ticks = initialMillis / TICK_MILLIS;
        return new byte[] {(byte) (DO_NOT_LOG | use), 0, 0, 0, (byte) ticks, (byte) (ticks >> 8)};
    }

    /** It holds a keeper's sign of life. */
    public boolean showsSign() {
        return use == SMS_OS && !running && !acts && initialMillis >= LEAST_SIGN_SECONDS * 1000;
    }

    /** It runs, or a program has set it up and may start it. What the firmware has stopped, it needs no more. */
    public boolean inUse() {
        return running || (acts && use >= SMS_OS);
    }

    /** It runs as Linux' {@code ipmi_watchdog} runs it, and tells how far it has come. */
    public boolean guardsSystem() {
        return use == SMS_OS && running && acts && presentMillis >= 0 && presentMillis <= initialMillis;
    }
}
