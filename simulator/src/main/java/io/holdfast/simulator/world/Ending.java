package io.holdfast.simulator.world;

import io.holdfast.core.health.EndCause;

/** By whose hand a guest loses its memory. */
public enum Ending {
    /** A power cut, a crash, a person at the machine, or the guest itself. */
    FAULT,
    /** A leader has had it killed, has switched its host off, or has given its run up. */
    DECISION,
    /** Its host kills it, because a lease is lost. */
    SELF_FENCE,
    /** The watchdog resets its host. */
    WATCHDOG;

    static Ending of(EndCause cause) {
        return switch (cause) {
            case COMMANDED -> DECISION;
            case CRASHED, GUEST_SHUTDOWN -> FAULT;
            default -> SELF_FENCE;
        };
    }
}
