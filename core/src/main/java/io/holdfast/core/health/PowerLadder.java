package io.holdfast.core.health;

import io.holdfast.core.leadership.OperationId;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The questions to a suspect host's BMC. Instants are monotonic nanoseconds, 0 where not yet.
 *
 * @param asked the read that has not been answered yet, or null
 * @param askedNanos when the latest read was asked
 * @param last the latest answer, or null
 * @param reached the BMC has answered some read
 * @param answeredNanos when it came
 * @param firstOffAskedNanos when the first of an unbroken row of reads that said off was asked; 0: the last did not say
 *     off
 * @param offReads how many reads in that row
 * @param offSinceNanos when the first of its latest answers that all said off was asked, whatever spoke against them;
 *     0: the last did not say off
 * @param lateRenewalNanos when a renewal of the host's lease was first seen long after that; 0: none was
 * @param doubted the read that was asked last was asked after a sign of life that speaks against the row of offs
 * @param wrong the latest answer said off although it was doubted: the BMC errs, or speaks of another machine
 * @param offCommand the forced power-off that has not been answered yet, or null
 * @param offSentNanos when the latest one was sent
 * @param offAcceptedNanos when the BMC had carried it out; 0: not
 */
@RecordBuilder
public record PowerLadder(
        @Nullable OperationId asked,
        long askedNanos,
        @Nullable PowerState last,
        boolean reached,
        long answeredNanos,
        long firstOffAskedNanos,
        int offReads,
        long offSinceNanos,
        long lateRenewalNanos,
        boolean doubted,
        boolean wrong,
        @Nullable OperationId offCommand,
        long offSentNanos,
        long offAcceptedNanos)
        implements PowerLadderBuilder.With {
    /** Nothing asked yet. */
    public static final PowerLadder NEW =
            new PowerLadder(null, 0, null, false, 0, 0, 0, 0, 0, false, false, null, 0, 0);

    /** A read has been asked. */
    public PowerLadder ask(OperationId operation, boolean doubted, long nowNanos) {
        return with().asked(operation).askedNanos(nowNanos).doubted(doubted).build();
    }

    /** The read that was asked has been answered. */
    public PowerLadder answer(PowerState power, long nowNanos) {
        boolean off = power == PowerState.OFF;
        long first = !off ? 0 : offReads == 0 ? askedNanos : firstOffAskedNanos;
        long since = !off ? 0 : offSinceNanos == 0 ? askedNanos : offSinceNanos;
        return new PowerLadder(
                null,
                askedNanos,
                power,
                reached || power != PowerState.UNREACHABLE,
                nowNanos,
                first,
                off ? offReads + 1 : 0,
                since,
                off ? lateRenewalNanos : 0,
                doubted,
                off && doubted,
                offCommand,
                offSentNanos,
                offAcceptedNanos);
    }

    /** The host showed a sign of life after the first of these reads was asked. None of them counts. */
    public PowerLadder contradicted() {
        return with().firstOffAskedNanos(0).offReads(0).build();
    }

    /** A forced power-off has been sent. */
    public PowerLadder switchOff(OperationId operation, long nowNanos) {
        return with().offCommand(operation)
                .offSentNanos(nowNanos)
                .offAcceptedNanos(0)
                .build();
    }

    /** The BMC has answered the power-off. Only reads that are asked from now on can prove that it worked. */
    public PowerLadder switchedOff(boolean accepted, long nowNanos) {
        return new PowerLadder(
                null,
                askedNanos,
                last,
                reached,
                answeredNanos,
                0,
                0,
                0,
                0,
                false,
                false,
                null,
                offSentNanos,
                accepted ? nowNanos : 0);
    }

    /** The BMC has said "off" twice in a row. One answer alone may be wrong, also after a power-off. */
    public boolean seenOff() {
        return offReads >= 2;
    }

    /** The present row of reads began after the power-off had been carried out. */
    public boolean readBack() {
        return offAcceptedNanos != 0 && firstOffAskedNanos >= offAcceptedNanos;
    }
}
