package io.holdfast.core.isolation;

import io.holdfast.core.inventory.HostId;
import io.holdfast.core.text.Message;
import java.util.List;

/**
 * One way to a proof that was tried for a failover, with its latest outcome. All ways are tried side by side, and the
 * first proof wins.
 *
 * @param wallMillis when the outcome was last updated
 */
public record ProofAttempt(
        HostId host, Kind kind, Outcome outcome, long wallMillis, Message message, List<String> arguments) {
    public ProofAttempt {
        arguments = List.copyOf(arguments);
    }

    /** An attempt that has brought no proof yet. Its message tells which one it is, and how it stands. */
    public static ProofAttempt of(HostId host, long wallMillis, Message message, String... arguments) {
        Kind kind = switch (message) {
            case RUNG_POWER_ASKED,
                    RUNG_POWER_CONTRADICTED,
                    RUNG_POWER_NO_BMC,
                    RUNG_POWER_ON,
                    RUNG_POWER_NO_ANSWER,
                    RUNG_POWER_WRONG_PASSWORD,
                    RUNG_POWER_ERROR -> Kind.POWER_SEEN_OFF;
            case RUNG_POWER_OFF_COMMANDED, RUNG_POWER_OFF_BRAKED, RUNG_POWER_OFF_FAILED -> Kind.POWER_OFF_COMMAND;
            case RUNG_LEASE_WATCHED, RUNG_LEASE_NO_WATCHDOG -> Kind.LEASE_EXPIRED;
            case RUNG_MAILBOX_ASKED -> Kind.PROCESS_ENDED;
            case RUNG_LOCK_OUT_ASKED, RUNG_LOCK_OUT_FAILED -> Kind.LOCKED_OUT;
            default -> throw new IllegalArgumentException(message + " tells of no attempt at a proof");
        };
        Outcome outcome = switch (message) {
            case RUNG_POWER_NO_BMC, RUNG_POWER_OFF_BRAKED, RUNG_LEASE_NO_WATCHDOG -> Outcome.NOT_POSSIBLE;
            case RUNG_POWER_ON,
                    RUNG_POWER_NO_ANSWER,
                    RUNG_POWER_WRONG_PASSWORD,
                    RUNG_POWER_ERROR,
                    RUNG_POWER_OFF_FAILED,
                    RUNG_LOCK_OUT_FAILED -> Outcome.FAILED;
            default -> Outcome.ASKED;
        };
        return new ProofAttempt(host, kind, outcome, wallMillis, message, List.of(arguments));
    }

    /** What was tried. */
    public enum Kind {
        POWER_SEEN_OFF,
        POWER_OFF_COMMAND,
        LEASE_EXPIRED,
        PROCESS_ENDED,
        LOCKED_OUT,
        OPERATOR
    }

    /** How it stands. */
    public enum Outcome {
        ASKED,
        /** Does not apply here, for a reason that the message tells. */
        NOT_POSSIBLE,
        FAILED,
        PROVEN
    }
}
