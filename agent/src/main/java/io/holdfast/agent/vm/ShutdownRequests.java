package io.holdfast.agent.vm;

import io.holdfast.agent.rule.Heartbeat;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks a guest to shut down in both ways that it may understand. Some guests ignore the power button, and others have
 * no guest agent. One that still boots hears neither, so the request is repeated.
 */
final class ShutdownRequests {
    /** As often as the manager repeats a shutdown that never kills. */
    static final long AGAIN_MILLIS = 20_000;

    private static final Logger LOG = LoggerFactory.getLogger(ShutdownRequests.class);
    private static final String SHUT_DOWN = "{\"execute\":\"guest-shutdown\"}";

    /** A guest agent that obeys sends no answer, so the wait for one is short. */
    private static final int ANSWER_SECONDS = 1;

    private final Hypervisor hypervisor;
    private final long againMillis;

    ShutdownRequests(Hypervisor hypervisor, long againMillis) {
        this.hypervisor = hypervisor;
        this.againMillis = againMillis;
    }

    /** Asks once. Fails only if the button can't be pressed. */
    void send(String uuid) throws Hypervisor.Failure {
        hypervisor.shutdown(uuid);
        try {
            // A guest agent that hangs gets no order. It might obey much later, when the shutdown has been taken back.
            if (hypervisor.askGuest(uuid) == Heartbeat.Answer.ANSWERED) {
                hypervisor.askGuest(uuid, SHUT_DOWN, ANSWER_SECONDS);
            }
        } catch (Hypervisor.Failure e) {
            LOG.info("the agent of guest {} can't be asked to shut it down: {}", uuid, e.getMessage());
        }
    }

    /**
     * Asks again and again, until the grace is over or the shutdown is no longer awaited.
     *
     * @param frozen its QEMU is frozen now, so a request would hang
     */
    void repeat(String uuid, long graceMillis, BooleanSupplier awaited, BooleanSupplier frozen)
            throws InterruptedException {
        sendOrLog(uuid);
        long askedNanos = System.nanoTime();
        long deadlineNanos = askedNanos + graceMillis * 1_000_000L;
        while (awaited.getAsBoolean() && System.nanoTime() - deadlineNanos < 0) {
            if (System.nanoTime() - askedNanos >= againMillis * 1_000_000L && !frozen.getAsBoolean()) {
                sendOrLog(uuid);
                askedNanos = System.nanoTime();
            }
            Thread.sleep(10);
        }
    }

    private void sendOrLog(String uuid) {
        try {
            send(uuid);
        } catch (Hypervisor.Failure e) {
            LOG.warn("guest {} can't be asked to shut down, it's killed after its grace: {}", uuid, e.getMessage());
        }
    }
}
