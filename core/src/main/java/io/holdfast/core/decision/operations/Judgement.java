package io.holdfast.core.decision.operations;

import io.holdfast.core.Rejected;
import org.jspecify.annotations.Nullable;

/**
 * What the table says of one operation on one VM.
 *
 * @param condition the one that decides; null: the operation is plainly allowed
 * @param refusal null: it is not refused
 */
public record Judgement(
        Outcome outcome,
        @Nullable VmCondition condition,
        @Nullable Rejected refusal) {
    static final Judgement ALLOWED = new Judgement(Outcome.ALLOWED, null, null);

    /** A later one outweighs an earlier one. */
    public enum Outcome {
        ALLOWED,
        /** The disk or snapshot that the request names decides. */
        DEPENDS,
        /** It is accepted, and goes on when the condition has passed. */
        WAITS,
        /** It is accepted, and the work that is under way fails. */
        ENDS_WORK,
        REFUSED
    }
}
